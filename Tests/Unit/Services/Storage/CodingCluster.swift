import Chunks
import Crypto
import Placement
import Schema
@testable import Storage
import Testing
import VirtualWorld
import World

/// Storage nodes with one chunk. A test calls the steps of their maintenance by hand.
///
/// `@unchecked Sendable`: a simulation runs on one thread.
final class CodingCluster: @unchecked Sendable {
    static let warm = ChunkForm.fragments(ReadCluster.code)
    /// The node that no current table names.
    static let outsider: UInt64 = 7

    let base: ReadCluster
    let metadata = ColdCluster.Metadata()
    var view: PlacementView
    var settings = StorageMaintenance.Settings()
    private var maintenances: [UInt64: StorageMaintenance] = [:]

    var id: Digest { base.id }
    var collector: UInt64 { view.collector(of: id.partition) ?? 0 }
    var replicas: [PieceHolder] { view.holders(of: .replicas, in: id.partition) }
    var fragments: [PieceHolder] { view.holders(of: Self.warm, in: id.partition) }
    /// The fragments on nodes that own no replica.
    var farFragments: [PieceHolder] { fragments.filter { !replicas.map(\.node).contains($0.node) } }

    init() throws {
        base = try ReadCluster()
        view = base.view
        view.code = ReadCluster.code
        settings.warmAfter = .seconds(100)
        settings.garbageCollectionInterval = .seconds(1)
        settings.limits.codedByteCountMin = base.content.count
        let references: @Sendable ([Digest]) async -> [Bool]? = { [metadata] ids in
            metadata.isReferenced.map { Array(repeating: $0, count: ids.count) }
        }
        let day: UInt64 = 86_400_000_000_000
        let groups = StorageMaintenance.Groups(
            confirm: { _, _ in true }, areReferenced: references,
            times: { [metadata] in metadata.days.lowerBound * day...metadata.days.upperBound * day
            },
            referencedChunks: { _ in [] }, areInFiles: references)
        let lane = try base.run { await $0.lane }
        for (number, node) in base.nodes {
            let client = StorageClient(
                number, local: nil, on: lane, over: base.world.messages, byteCountMax: 8 << 20,
                isForMaintenance: true, peerName: { _ in nil })
            maintenances[number] = StorageMaintenance(of: node, client, groups)
        }
    }

    @discardableResult func run<Value: Sendable>(
        on node: UInt64? = nil,
        _ step:
            @escaping @Sendable (isolated StorageMaintenance, PlacementView) async throws -> Value
    ) throws -> Value {
        let maintenance = try #require(maintenances[node ?? collector])
        return try base.run { [view, settings] _ in
            await maintenance.follow(view)
            await maintenance.change { $0 = settings }
            return try await step(maintenance, view)
        }
    }

    /// Stores pieces whose last use was this many seconds ago.
    func store(_ holders: some Sequence<PieceHolder>, age: UInt32 = 1_000) throws {
        for holder in holders {
            try run { [base] maintenance, view in
                let chunk = ReadCluster.chunk(base.content)
                chunk.lastUse =
                    await UInt32(maintenance.client.lane.clock.time / 1_000_000_000) - age
                try await maintenance.client.storePiece(
                    maintenance.pieces(of: chunk, for: [holder])[0].1, holder.kind, at: holder.node,
                    view.epoch)
            }
        }
    }

    /// The pieces on all nodes that are up.
    func pieces() throws -> ChunkPieces {
        try base.run { [self] client in
            var chunk = ChunkPieces(id: id)
            for node in 1...Self.outsider where !stopped.contains(node) {
                for kind in base.nodes[node]?.kinds ?? [] {
                    let page = try await client.listPieces(
                        kind, after: nil, through: nil, at: node, 1)
                    chunk.pieces[PieceHolder(kind: kind, node: node)] = page.pieces.first
                }
            }
            return chunk
        }
    }

    func has(_ holders: some Sequence<PieceHolder>) throws -> Bool {
        try Set(pieces().pieces.keys) == Set(holders)
    }

    func makeBusy() {
        for node in base.nodes.values {
            for _ in 0..<20 { node.demand.countRequest() }
        }
    }

    private var stopped: Set<UInt64> = []

    func stop(_ node: UInt64) {
        stopped.insert(node)
        base.machines[node]?.crash()
    }

    @discardableResult func condemn(_ holders: [PieceHolder]) throws
        -> StorageMaintenance.PieceMarks
    {
        let chunk = try pieces().filter(holders.contains)
        return try run { await $0.condemnPieces(of: [chunk], $1) }
    }

    func remove(_ marks: StorageMaintenance.PieceMarks) throws {
        try run { [id] in await $0.removePieces(marks, of: [id], $1) }
    }

    /// Returns the round's obstacle.
    @discardableResult func round() throws -> String? {
        try run { maintenance, _ in
            _ = await maintenance.runTierRound()
            return await maintenance.report().tierObstacle
        }
    }

    @discardableResult func repair(on node: UInt64? = nil) throws -> StorageReport {
        try run(on: node) { maintenance, _ in
            _ = await maintenance.compareFragments()
            return await maintenance.report()
        }
    }

    /// Begins to move a fragment to the outsider, and returns its new holder.
    func move(_ fragment: PieceHolder) -> PieceHolder {
        let (code, members) = (ReadCluster.code, ReadCluster.members(1...Self.outsider))
        view.next = view.current
        view.nextFragmentTables[code] = FragmentTable(
            code, for: members.filter { $0.node != fragment.node }, after: view.fragmentTables[code]
        )
        return PieceHolder(kind: fragment.kind, node: Self.outsider)
    }

    /// Whether the outsider may confirm the chunk's partition.
    func takeOver() throws -> Bool {
        try run(on: Self.outsider) { [id] in
            await $0.takeOverFragments(in: [id.partition], $0.summarize($1), $1) == [id.partition]
        }
    }

    func handOff() throws { try run(on: Self.outsider) { await $0.handOff($1) } }

    func deleteGarbage(on node: UInt64? = nil, day: UInt64) throws {
        metadata.days = day...day
        try run(on: node) { maintenance, _ in _ = await maintenance.deleteDueGarbage() }
    }
}
