import Chunks
import Crypto
import Placement
import Schema
@testable import Storage
import Testing
import VirtualWorld
import World

/// Storage nodes with a cold store, and one collector whose steps a test calls by hand.
///
/// `@unchecked Sendable`: a simulation runs on one thread.
final class ColdCluster: @unchecked Sendable {
    final class Store: ObjectStore, @unchecked Sendable {
        struct Down: Error {}

        var objects: [String: [UInt8]] = [ColdBucket.marker: []]
        var isDown = false
        var hidden: Set<String> = []
        /// Returns what a write stores.
        var onPut: (([UInt8]) async throws -> [UInt8]?)?

        var names: [String] { objects.keys.filter { $0 != ColdBucket.marker }.sorted() }

        func put(_ name: String, _ bytes: [UInt8], until deadline: Instant) async throws {
            guard !isDown else { throw Down() }
            let stored =
                if let onPut = onPut.take() { try await onPut(bytes) } else { Optional(bytes) }
            objects[name] = stored
        }

        func get(_ name: String, until deadline: Instant) throws -> [UInt8]? {
            guard !isDown else { throw Down() }
            return objects[name]
        }

        func delete(_ name: String, until deadline: Instant) throws {
            guard !isDown else { throw Down() }
            objects[name] = nil
        }

        /// Each page has one object.
        func list(prefix: String, after: String?, until deadline: Instant) throws -> ObjectPage {
            guard !isDown else { throw Down() }
            let found = objects.filter {
                $0.key.hasPrefix(prefix) && $0.key > after ?? "" && !hidden.contains($0.key)
            }
            .map { (name: $0.key, byteCount: $0.value.count) }.sorted { $0.name < $1.name }
            return ObjectPage(objects: Array(found.prefix(1)), hasMore: found.count > 1)
        }
    }

    /// The shards and the control group.
    final class Metadata: @unchecked Sendable {
        var isReferenced: Bool? = true
        var days: ClosedRange<UInt64> = 0...0
        var steps: [ChangeColdStoreStep] = []
    }

    static let key = [UInt8](repeating: 7, count: 32)

    let base: ReadCluster
    let store = Store()
    let metadata = Metadata()
    let bucket: ColdBucket
    let collector: StorageMaintenance
    let content: [UInt8]
    let id: Digest
    var view: PlacementView

    /// The chunk starts with its replicas. Its collector is also the node that ends a removal.
    init() throws {
        base = try ReadCluster()
        view = base.view
        let own = try #require(view.collector(of: 0))
        let contents = (0...255).map { [UInt8](repeating: $0, count: 5_000) }
        content =
            contents.first { [view] in view.collector(of: ReadCluster.chunk($0).id.partition) == own
            } ?? []
        id = ReadCluster.chunk(content).id
        bucket = ColdBucket(store, key: Self.key, clock: base.world.clock)
        view.coldStore = ColdStore(number: 1, bucket: bucket) { [metadata] step in
            metadata.steps.append(step)
            return true
        }
        let references: @Sendable ([Digest]) async -> [Bool]? = { [metadata] ids in
            metadata.isReferenced.map { Array(repeating: $0, count: ids.count) }
        }
        let day: UInt64 = 86_400_000_000_000
        let groups = StorageMaintenance.Groups(
            confirm: { _, _ in true }, areReferenced: references,
            times: { [metadata] in metadata.days.lowerBound * day...metadata.days.upperBound * day
            },
            referencedChunks: { [id] in $0 == nil ? [id] : [] }, areInFiles: references)
        let client = StorageClient(
            own, local: nil, on: try base.run { await $0.lane }, over: base.world.messages,
            byteCountMax: 8 << 20,
            isForMaintenance: true, peerName: { _ in nil })
        collector = StorageMaintenance(of: try #require(base.nodes[own]), client, groups)
        base.view = view
        try run { _ in try await self.upload() }
    }

    func run<Value: Sendable>(
        _ step: @escaping @Sendable (isolated StorageMaintenance) async throws -> Value
    ) throws -> Value {
        try base.run { [self] _ in
            await collector.follow(view)
            return try await step(collector)
        }
    }

    func upload() async throws {
        try await collector.write(ReadCluster.chunk(content), as: .replicas, view)
    }

    func moveToCold() async -> Bool {
        var chunk = ChunkPieces(id: id)
        for holder in view.holders(of: .replicas, in: id.partition) {
            chunk.pieces[holder] = ListedPiece(
                id: id, byteCount: content.count, lastUse: 0, isCondemned: false)
        }
        return await collector.moveToCold([chunk], view) == [id]
    }

    @discardableResult func move() throws -> Bool { try run { _ in await self.moveToCold() } }

    func replicaCount() throws -> Int {
        try base.run { await $0.states(of: self.id).values.count { $0.byteCount != nil } }
    }

    /// Returns nil if the chunk can be read.
    func readError() -> StorageError.Kind? {
        do { _ = try base.run { try await $0.readChunk(self.id, until: self.base.deadline) } } catch
        {
            return (error as? StorageError)?.kind ?? .noPlacement
        }
        return nil
    }

    func collect(on days: ClosedRange<UInt64>) throws {
        metadata.days = days
        try run { _ = await $0.collectColdGarbage() }
    }

    func damageObjects() { for name in store.names { store.objects[name]?[55] ^= 1 } }
}
