import Cluster
import Crypto
import Files
import Identity
import KeyValue
import Schema
import StorageMachines
import Testing
import VirtualWorld
import World

/// Answers the garbage collector's queries from the real shard.
final class ShardReferences: ChunkReferences, Sendable {
    private let groups: LocalClient
    private let lane: any Lane
    private let table = SlotsAnswer(
        epoch: 1, runs: [SlotRun(slotCount: HashSlots.count, shard: 1)])

    init(_ groups: LocalClient, on lane: any Lane) { (self.groups, self.lane) = (groups, lane) }

    func areReferenced(
        _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void
    ) {
        let ids = chunks.map(\.array)
        run { [self] in
            answer(await groups.areReferenced(ids, isOfFiles: isOfFiles, by: table, until: $0))
        }
    }

    func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void) {
        let last = last.map { id in FixedBytes<32> { id.bytes[$0] } }
        run { [self] deadline in
            let ids = await groups.referencedChunks(after: last, by: table, until: deadline)
            answer(ids?.map { id in Digest(bytes: .init { id[$0] }) })
        }
    }

    func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void) {
        run { [self] in answer(await groups.shardTimes(by: table, until: $0)) }
    }

    private func run(_ body: @escaping @Sendable (_ deadline: Instant) async -> Void) {
        lane.run { [lane] in
            Task(executorPreference: lane) { await body(lane.clock.now() + .seconds(2)) }
        }
    }
}

extension VirtualFiles {
    /// A saved version of a file.
    struct Sample {
        let content: FileContent
        let bytes: [UInt8]

        var chunks: [Digest] {
            stride(from: 0, to: bytes.count, by: VirtualFiles.chunkByteCount).map { start in
                let chunk = Array(bytes[start...].prefix(VirtualFiles.chunkByteCount))
                return unsafe SHA256.digest(of: chunk.span.bytes)
            }
        }
    }

    /// Unlike the caller from `addUser`, this one has a session and knows the cluster's settings.
    func logIn(_ name: String) throws -> Caller {
        let authenticator = try #require(authenticator)
        return try run { _ in
            var credentials = Credentials(from: "test")
            credentials.token = try await authenticator.logIn(
                LoginRequest(name: name, password: name), for: Caller(guestFrom: "test")
            ).token
            return try await authenticator.admit(
                credentials, needing: AuthRequirement(.session, writes: true))
        }
    }

    /// Saves a version that shares no chunk with any other.
    func save(_ path: [String], chunkCount: Int, for caller: Caller) throws -> Sample {
        var random = SeededGenerator(seed: simulator.now.nanoseconds, for: "content")
        let bytes = (0..<chunkCount * Self.chunkByteCount - 1).map { _ in
            UInt8(truncatingIfNeeded: random.next())
        }
        return try run {
            let root = ItemID.root(of: caller.drive)
            var file = UploadRequest(.path(path, in: root))
            file.byteCount = bytes.count
            _ = try await $0.uploads.upload(file, from: InMemoryByteSource(bytes), for: caller)
            return Sample(
                content: try await $0.content(of: root, path: path, for: caller), bytes: bytes)
        }
    }
}

extension Files {
    /// Downloads a version, and calls `afterChunk` after each of its chunks.
    func downloadAll(
        _ content: FileContent, for caller: Caller, afterChunk: () async -> Void = {}
    ) async throws -> [UInt8] {
        var bytes: [UInt8] = []
        try await download(content, for: caller).read { buffer, range in
            bytes += buffer.withBytes { [UInt8](copying: $0.extracting(range)) }
            await afterChunk()
        }
        return bytes
    }
}
