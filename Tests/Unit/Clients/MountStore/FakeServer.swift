import Chunking
import Crypto
import Reconcile
import Sync
import Synchronization
import World

/// Serves the content of files from memory, and counts what it sends.
final class FakeServer: SyncServer {
    enum Behavior { case answers, refuses, hangs }

    struct State {
        var files: [SyncID: (bytes: [UInt8], chunks: [ChunkInfo])] = [:]
        var behavior = Behavior.answers
        /// Requests for these files hang, whatever the behavior.
        var stuck: Set<SyncID> = []
        /// How long requests for more than one byte take.
        var delay = Duration.zero
        var sentByteCount = 0
        var requestCount = 0
        var activeCount = 0
        var activeCountMax = 0
    }

    let root = SyncID(0)
    private let state = Mutex(State())

    subscript<Value: Sendable>(path: any WritableKeyPath<State, Value> & Sendable) -> Value {
        get { state.withLock { $0[keyPath: path] } }
        set { state.withLock { $0[keyPath: path] = newValue } }
    }

    func add(_ bytes: [UInt8], chunkByteCount: Int = 256 << 10) -> ServerItem {
        let chunks = stride(from: 0, to: bytes.count, by: chunkByteCount).map { start in
            let content = SyncItem.Content(of: Array(bytes[start...].prefix(chunkByteCount)))
            return ChunkInfo(hash: content.digest, byteCount: content.byteCount)
        }
        let id = state.withLock { state in
            let id = SyncID(UInt64(state.files.count + 1))
            state.files[id] = (bytes, chunks)
            return id
        }
        let item = SyncItem(
            kind: .file, place: .init(parent: root, name: "file"),
            content: .init(digest: Digest(ofChunks: chunks), byteCount: bytes.count), mode: 0o644,
            modified: WallTime(nanosecondsSince1970: 7))
        return ServerItem(id: id, item: item, revision: 1, version: 1, isWritable: true)
    }

    func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        let byteCount = ranges.reduce(0) { $0 + $1.range.count }
        guard byteCount <= SyncLimits.batchByteCountMax else { throw unsupported }
        state.withLock {
            $0.requestCount += 1
            $0.activeCount += 1
            $0.activeCountMax = max($0.activeCountMax, $0.activeCount)
        }
        defer { state.withLock { $0.activeCount -= 1 } }
        try await answer(about: ranges[0].id)
        if byteCount > 1 { try await Task.sleep(for: self[\.delay]) }
        return state.withLock { state in
            state.sentByteCount += byteCount
            return ranges.map { request in
                state.files[request.id].map { .success(Array($0.bytes[request.range])) }
                    ?? .failure(ServerError(.notFound, "no such version"))
            }
        }
    }

    func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        try await answer(about: id)
        return self[\.files][id]?.chunks ?? []
    }

    private func answer(about id: SyncID) async throws {
        let deadline = ContinuousClock.now + .seconds(10)
        while self[\.behavior] == .hangs || self[\.stuck].contains(id), .now < deadline {
            try await Task.sleep(for: .milliseconds(5))
        }
        guard self[\.behavior] == .answers else { throw ServerError(.unavailable, "refused") }
    }

    // The store only reads content.
    private var unsupported: ServerError { ServerError(.invalid, "unsupported") }
    func tree(below folder: SyncID, page: String?) throws -> TreePage { throw unsupported }
    func changes(since cursor: String, wait: Duration) throws -> ChangePage { throw unsupported }
    func commit(_ changes: [ServerChange], key: String, cursor: String) -> [ChangeOutcome] { [] }
    func outcomes(ofCommit key: String, cursor: String) -> [ChangeOutcome]? { nil }
    func versions(of id: SyncID) -> [ServerVersion] { [] }
    func deletedFiles() -> [DeletedFile] { [] }
    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) throws -> PendingUpload {
        throw unsupported
    }
    func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String) {}
    func cancelUpload(_ upload: String) {}
    func reportSynced(cursor: String) {}
    func interruptWaiting() {}
}
