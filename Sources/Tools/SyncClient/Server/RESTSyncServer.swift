package import Chunking
package import Client
package import Reconcile
package import Sync

/// The remote folder, through the REST API.
package final class RESTSyncServer: SyncServer {
    package let root = SyncID(1)
    private static let refusal = ServerError(.invalid, "this version can't sync yet")

    package init(_ login: Login, folder: String, device: String?, upLimit: Int?, downLimit: Int?)
        throws
    {}

    package static func resolveFolder(_ remote: String, creating: Bool, _ login: Login) throws
        -> String
    { throw refusal }
    package static func registerDevice(named name: String, _ login: Login) throws -> String {
        throw refusal
    }
    package func tree(below folder: SyncID, page: String?) async throws -> TreePage {
        throw Self.refusal
    }
    package func changes(since cursor: String, wait: Duration) async throws -> ChangePage {
        throw Self.refusal
    }
    package func commit(_: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    { throw Self.refusal }
    package func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        throw Self.refusal
    }
    package func fetch(_: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        throw Self.refusal
    }
    package func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        throw Self.refusal
    }
    package func versions(of id: SyncID) async throws -> [ServerVersion] { throw Self.refusal }
    package func beginUpload(of: [ChunkInfo], replacing: SyncID?) async throws -> PendingUpload {
        throw Self.refusal
    }
    package func uploadChunk(_: [UInt8], _: ChunkInfo, at: Int, of: String) async throws {
        throw Self.refusal
    }
    package func cancelUpload(_ upload: String) async throws {}
    package func reportSynced(cursor: String) async throws {}
    package func interruptWaiting() {}
}
