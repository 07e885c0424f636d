internal import Backup
internal import Crypto
internal import Drive
internal import NativeClient
internal import Schema
internal import Storage

/// Finds the file versions in one shard that need an unreadable chunk.
struct LostFileSearch {
    enum State: String {
        case lost
        /// A node or the cold store didn't return the chunk, but may have it.
        case unavailable
    }

    struct Cause {
        let chunk: Digest
        let state: State
    }

    typealias Finding = (version: LostFiles.Version, cause: Cause)

    let cluster: ClusterConnection
    let rows: ShardReader
    /// The chunks that the nodes report as lost.
    let reported: Set<Digest>
    /// If set, this node is asked for every other chunk.
    let checker: ClusterClient?

    /// Stops after the file with which it has found more than `countMax` versions.
    func search(_ drive: UInt64, countMax: Int) async throws -> (found: [Finding], isCut: Bool) {
        var manifests: [UInt64: Cause] = [:]
        try await rows.scan(.page, of: drive) { manifest, _, value in
            if manifests[manifest] == nil {
                manifests[manifest] = try await cause(in: ManifestPage(decoding: value).chunks)
            }
            return manifests.count <= countMax
        }
        var versions: [(file: UInt64, number: UInt64, cause: Cause)] = []
        var latest: [UInt64: UInt64] = [:]
        try await rows.scan(.version, of: drive) { file, number, value in
            guard versions.count <= countMax || versions.last?.file == file else { return false }
            let row = try VersionRow(decoding: value)
            let inline = try await cause(in: row.chunks ?? [])
            if let cause = inline ?? row.manifest.flatMap({ manifests[$0] }) {
                versions.append((file, number, cause))
            }
            if versions.last?.file == file { latest[file] = number }
            return true
        }
        let items = try await rows.items(versions.map(\.file), of: drive)
        let owner = versions.isEmpty ? "" : await cluster.owner(of: drive)
        let found = versions.compactMap { file, number, cause -> Finding? in
            var (path, top) = ("", file)
            for _ in 0..<items.count {
                guard let item = items[top] else { break }
                (path, top) = ("/" + item.name + path, item.parent)
            }
            // Any other file has been permanently deleted.
            guard top == WellKnownItem.root || top == WellKnownItem.trash else { return nil }
            let version = LostFiles.Version(
                owner: owner, path: path, number: number, isCurrent: number == latest[file],
                isInTrash: top == WellKnownItem.trash)
            return (version, cause)
        }
        return (Array(found.prefix(countMax)), max(manifests.count, versions.count) > countMax)
    }

    private func cause(in list: [UInt8]) async throws -> Cause? {
        let ids = ChunkList.decoded(list).map(\.id)
        if let id = ids.first(where: reported.contains) { return Cause(chunk: id, state: .lost) }
        guard let checker else { return nil }
        for id in ids {
            // With an offset past the end, the answer has only the length.
            let read = ClientReadChunks(chunks: id.array, offset: .max)
            guard case .contents(let found) = try await checker.ask(.readChunks(read)),
                let byteCount = found.chunks.first?.byteCount, byteCount != .max
            else { return Cause(chunk: id, state: .unavailable) }
            guard byteCount == 0 else { continue }
            // A majority of the owners is enough for that answer, but another may have a replica.
            let copies = try await checker.locate(FixedBytes(bytes: id.bytes)).copies
            let mayExist = copies.contains {
                ($0.isOwner && $0.state == nil) || $0.state?.byteCount != nil
            }
            return Cause(chunk: id, state: mayExist ? .unavailable : .lost)
        }
        return nil
    }
}
