package import Assembly
internal import JSON
internal import Platform
internal import Schema

extension StandbyFollower {
    /// Opens a standby's folder, or turns an empty folder into one.
    package convenience init(_ folder: DataFolder) throws {
        if try !folder.isStandby {
            try folder.requireEmpty()
            try StandbyStatus().write(in: folder.path)
        }
        try self.init(
            StandbyStatus(in: folder.path), copy: folder.standbyArchive(), disk: folder.onlyDisk(),
            clock: SystemClock.shared
        ) { try $0.write(in: folder.path) }
    }

    package func testRestore(every interval: Duration, in folder: DataFolder) async throws -> Bool {
        try await testRestore(every: interval) { try await ClusterRestore.test($0, $1, in: folder) }
    }
}

extension StandbyStatus {
    static let fileName = "standby.json"

    /// Reads the status of the standby in a folder. A damaged file counts as a standby without
    /// history, which the next round corrects.
    package init(in path: String) throws {
        self.init()
        let names = try SmallFile.names(in: path)
        if names.contains("node.json") { throw DataFolder.UnusableFolder.belongsTo(path) }
        guard names.contains(Self.fileName) else { throw DataFolder.UnusableFolder.noStandby(path) }
        let bytes = Array(try SmallFile.text(at: "\(path)/\(Self.fileName)").utf8)
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 2)
        guard let json = try? JSONValue(parsing: bytes, limits: limits) else { return }
        func time(_ name: String) -> UInt64? { json[name]?.integer.map { UInt64(clamping: $0) } }
        (cut, checked, tested) = (time("cut"), time("checked"), time("tested"))
        (error, testError) = (json["error"]?.string, json["test_error"]?.string)
        pendingCount = json["pending"]?.integer ?? 0
        missingCount = json["missing"]?.integer ?? 0
        damagedCount = json["damaged"]?.integer ?? 0
        scrubbed = json["scrubbed"]?.string
    }

    func write(in path: String) throws {
        let json = object([
            ("clusterVersion", number(Int(FormatVersion.current))),
            ("cut", cut.map { number($0) } ?? .null),
            ("checked", checked.map { number($0) } ?? .null),
            ("error", error.map { .string($0) } ?? .null),
            ("pending", number(pendingCount)), ("missing", number(missingCount)),
            ("damaged", number(damagedCount)),
            ("tested", tested.map { number($0) } ?? .null),
            ("test_error", testError.map { .string($0) } ?? .null),
            ("scrubbed", scrubbed.map { .string($0) } ?? .null),
        ])
        try SmallFile.write(json.text + "\n", to: "\(path)/\(Self.fileName)")
    }
}
