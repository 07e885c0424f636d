internal import JSON
internal import Platform
internal import Schema

/// The file `standby.json`: what a standby has done so far. It marks the folder as a standby's, and
/// other processes read it without the folder's lock or key. Times are in nanoseconds since 1970.
package struct StandbyStatus: Equatable, Sendable {
    /// The point in time of the backup that a promotion would restore.
    package internal(set) var cut: UInt64?
    /// When the archive was last read successfully.
    package internal(set) var checked: UInt64?
    /// Why the last round failed.
    package var error: String?
    /// The number of chunks that the current round has yet to copy.
    package internal(set) var pendingCount = 0
    /// The number of needed chunks that neither the standby nor the archive has intact.
    package internal(set) var missingCount = 0
    /// The number of chunks that scrubs have found damaged on the standby's disk, and dropped.
    package internal(set) var damagedCount = 0
    package internal(set) var tested: UInt64?
    package internal(set) var testError: String?
    /// The last chunk that the running scrub has read, in hex. Empty at the start of a scrub.
    var scrubbed: String?

    static let fileName = "standby.json"

    init() {}

    /// Reads the status of the standby in a folder. A damaged file counts as a standby without
    /// history, which the next round corrects.
    package init(in path: String) throws {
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
