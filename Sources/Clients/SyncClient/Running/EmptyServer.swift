internal import Chunking
internal import Reconcile
internal import Sync

/// Stands in for a remote folder that a dry run doesn't create.
final class EmptyServer: SyncServer {
    let root = SyncID(1)
    private let refusal = ServerError(.notFound, "the remote folder doesn't exist yet")

    func tree(below folder: SyncID, page: String?) -> TreePage {
        TreePage(items: [], nextPage: nil, cursor: "empty")
    }

    func changes(since cursor: String, wait: Duration) -> ChangePage {
        ChangePage(items: [], gone: [], cursor: cursor, hasMore: false)
    }

    func commit(_: [ServerChange], key: String, cursor: String) throws -> [ChangeOutcome] {
        throw refusal
    }
    func outcomes(ofCommit key: String, cursor: String) -> [ChangeOutcome]? { nil }
    func fetch(_: [VersionRange]) throws -> [Result<[UInt8], ServerError>] { throw refusal }
    func chunks(of id: SyncID, version: UInt64) throws -> [ChunkInfo] { throw refusal }
    func versions(of id: SyncID) throws -> [ServerVersion] { throw refusal }
    func deletedFiles() -> [DeletedFile] { [] }
    func beginUpload(of: [ChunkInfo], replacing: SyncID?) throws -> PendingUpload { throw refusal }
    func uploadChunk(_: [UInt8], _: ChunkInfo, at: Int, of: String) throws { throw refusal }
    func cancelUpload(_ upload: String) {}
    func reportSynced(cursor: String) {}
    func interruptWaiting() {}
}
