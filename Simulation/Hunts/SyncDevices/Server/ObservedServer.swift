internal import Chunking
package import Reconcile
package import Sync

/// Passes each call of the engine by its device, which may let a user act or kill the process.
final class ObservedServer: SyncServer {
    private let server: any SyncServer
    private let process: EngineProcess

    init(_ server: any SyncServer, of process: EngineProcess) {
        self.server = server
        self.process = process
    }

    var root: SyncID { server.root }

    func tree(below folder: SyncID, page: String?) async throws -> TreePage {
        try enter("tree below #\(folder.rawValue)")
        return try await server.tree(below: folder, page: page)
    }

    func changes(since cursor: String, wait: Duration) async throws -> ChangePage {
        try enter("changes")
        return try await server.changes(since: cursor, wait: wait)
    }

    func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    {
        try enter("commit of \(changes.count)", isChange: true)
        process.device.changeCount += changes.count
        return try await server.commit(changes, key: key, cursor: cursor)
    }

    func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        try enter("outcomes")
        return try await server.outcomes(ofCommit: key, cursor: cursor)
    }

    func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        try enter("fetch of \(ranges.map(\.id.rawValue))")
        return try await server.fetch(ranges)
    }

    func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        try enter("chunks of #\(id.rawValue)")
        return try await server.chunks(of: id, version: version)
    }

    func versions(of id: SyncID) async throws -> [ServerVersion] {
        try enter("versions of #\(id.rawValue)")
        return try await server.versions(of: id)
    }

    func deletedFiles() async throws -> [DeletedFile] {
        try enter("deletedFiles")
        return try await server.deletedFiles()
    }

    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws -> PendingUpload {
        try enter("beginUpload", isChange: true)
        return try await server.beginUpload(of: chunks, replacing: id)
    }

    func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String)
        async throws
    {
        try enter("uploadChunk \(index)", isChange: true)
        try await server.uploadChunk(bytes, chunk, at: index, of: upload)
    }

    func cancelUpload(_ upload: String) async throws {
        try enter("cancelUpload", isChange: true)
        try await server.cancelUpload(upload)
    }

    func reportSynced(cursor: String) async throws {
        try enter("reportSynced", isChange: true)
        try await server.reportSynced(cursor: cursor)
    }

    func isShared(drive: UInt64) async throws -> Bool { try await server.isShared(drive: drive) }

    func sharing(of id: SyncID) async throws -> ServerSharing? {
        try enter("sharing")
        return try await server.sharing(of: id)
    }

    func interruptWaiting() { server.interruptWaiting() }

    func retryShares() { server.retryShares() }

    private func enter(_ call: @autoclosure () -> String, isChange: Bool = false) throws {
        guard process.enter(call(), isChange: isChange) else {
            throw ServerError(.unavailable, "the process has ended")
        }
        process.device.requestCount += 1
    }
}

extension ServerChange {
    /// Describes the change for a run's history.
    package func text(naming path: (SyncID) -> String) -> String {
        func text(_ item: SyncItem, _ source: ContentSource?) -> String {
            let place = [path(item.place.parent), item.place.name].filter { !$0.isEmpty }
            let content =
                switch source {
                case nil: ""
                case .bytes(let bytes, _): " " + summary(of: bytes)
                case .upload: " from an upload"
                case .version(let id, let number): " from version \(number) of #\(id.rawValue)"
                }
            return "\(place.joined(separator: "/")) \(String(item.mode, radix: 8))\(content)"
        }
        let change =
            switch action {
            case .create(let item, let source, let restoring):
                "create \(item.kind) \(text(item, source))"
                    + (restoring.map { " restoring #\($0.rawValue)" } ?? "")
            case .update(let id, _, let item, let source):
                "update \(path(id)) to \(text(item, source))"
            case .trash(let id, _): "trash \(path(id))"
            }
        return isJoined ? "and \(change)" : change
    }
}

extension ChangeOutcome {
    package var text: String {
        switch self {
        case .applied(let item): item.map { "#\($0.id.rawValue) v\($0.version)" } ?? "done"
        case .refused(let error): "refused (\(error))"
        }
    }
}
