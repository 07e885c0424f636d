internal import Crypto
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import Storage
internal import World

/// A file or folder, as a story's requests must have left it.
struct ExpectedItem {
    /// Nil for a copy, until it has been found in the drive.
    var id: ItemID?
    /// The contents by version. A folder has none.
    var versions: [UInt64: [UInt8]] = [:]
    /// The tags of the versions that have been found in the drive, oldest first.
    var tags: [EntityTag] = []
    /// These values are checked only if a request has stated them.
    var modified: WallTime?
    var mode: UInt32?
    var description: String?
    /// The drive's owner may state a false checksum for the current version.
    var mayHaveFalseChecksum = false

    var version: UInt64 { versions.keys.max() ?? 0 }
    var bytes: [UInt8] { versions[version] ?? [] }
    var isFolder: Bool { versions.isEmpty }

    mutating func add(_ bytes: [UInt8], as file: UploadRequest? = nil) {
        versions[version + 1] = bytes
        modified = file?.modified
        mode = file?.mode ?? mode
        description = file?.description ?? description
        mayHaveFalseChecksum = false
    }
}

// Comparing the expected items with the drives' models. `ShardChecker` compares the models with
// the shards, so these checks need no requests.
extension FileStory {
    func model(_ side: Int) -> Model? { user.shards.model(of: user.accounts[side].drive.rawValue) }

    func stored(_ id: ItemID) -> Model.Item? {
        user.shards.model(of: id.drive.rawValue)?.items[id.number]
    }

    func id(of path: String) throws -> ItemID {
        guard let id = expected[path]?.id else { throw Flaw("\(path) is unknown") }
        return id
    }

    /// The expected paths at and below a path, in order.
    func paths(from top: String) -> [String] { expected.keys.filter { $0.isWithin(top) }.sorted() }

    /// The items that the story's folders have now.
    var storedItems: [String: ItemID] {
        var found: [String: ItemID] = [:]
        for side in 0...1 {
            guard let top = expected["\(side)"]?.id, let model = model(side) else { continue }
            var waiting = [("\(side)", top.number)]
            while let (path, number) = waiting.popLast() {
                found[path] = ItemID(drive: top.drive, number: number)
                waiting += model.children(of: number).map { ("\(path)/\($0.item.name)", $0.number) }
            }
        }
        return found
    }

    /// Checks invariant 2, except at and below `ignored`.
    func verify(ignoring ignored: String? = nil) throws {
        let found = storedItems
        for path in Set(found.keys).union(expected.keys).sorted() {
            if let ignored, path.isWithin(ignored) { continue }
            guard var item = expected[path] else { throw Flaw("no request has made \(path)") }
            guard let id = found[path], let stored = stored(id) else {
                throw Flaw("\(path) is gone")
            }
            try check(item.id ?? id == id, "\(path) was replaced by another item")
            try check(item.isFolder == (stored.kind == .folder), "\(path) is of another kind")
            try verifyVersions(of: stored, item, at: path)
            try check(
                item.modified.map { $0.nanosecondsSince1970 == stored.modified } ?? true
                    && item.mode ?? stored.mode == stored.mode
                    && item.description ?? stored.details.description == stored.details.description,
                "\(path) has lost its time, mode or description")
            item.id = id
            if let current = stored.versions.last,
                let tag = EntityTag("\"\(id.number)-\(current.number)-\(current.created)\""),
                tag != item.tags.last
            {
                item.tags.append(tag)
            }
            expected[path] = item
        }
    }

    private func verifyVersions(of stored: Model.Item, _ item: ExpectedItem, at path: String) throws
    {
        let (numbers, wanted) = (stored.versions.map(\.number), item.versions.keys.sorted())
        try check(
            numbers == wanted || numbers.last == wanted.last && mayHaveExpired,
            "\(path) has the versions \(numbers), and its requests have made \(wanted)")
        guard let current = stored.versions.last else { return }
        try check(current.holds(item.bytes), "\(path) has bytes that weren't sent for it")
        if let checksum = current.checksum, !item.mayHaveFalseChecksum {
            try check(checksum == Sample.hash(item.bytes).fixed, "\(path) has a false checksum")
        }
    }

    /// Checks, at the moment of a version's acknowledgement, that its chunks have two replicas.
    func checkReplicas(of id: ItemID, version: UInt64) throws {
        let name = "version \(version) of \(id)"
        guard acknowledged.insert(name).inserted,
            let chunks = stored(id)?.versions.first(where: { $0.number == version })?.chunks,
            let flaw = user.cluster.replicasFlaw(of: chunks)
        else { return }
        throw Flaw("\(name) \(flaw)")
    }
}

extension Model.ModelFileVersion {
    /// Whether the version's data or chunk list describes exactly these bytes.
    func holds(_ bytes: [UInt8]) -> Bool {
        guard byteCount == bytes.count else { return false }
        guard !chunks.isEmpty else { return data ?? [] == bytes }
        var rest = bytes[...]
        return zip(chunks, lengths).allSatisfy { id, length in
            defer { rest = rest.dropFirst(Int(length)) }
            return Sample.hash(Array(rest.prefix(Int(length)))).array == id
        }
    }
}

// The paths of a story.
extension String {
    var side: Int { first == "0" ? 0 : 1 }
    var name: String { String(split(separator: "/").last ?? "") }
    var parent: String { split(separator: "/").dropLast().joined(separator: "/") }

    func isWithin(_ top: String) -> Bool { self == top || hasPrefix(top + "/") }
}
