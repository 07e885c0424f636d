import Chunks
import Crypto
import Placement
@testable import Storage
import Testing
import VirtualWorld
import World

/// Each test plays an order of events that would lose a chunk if one rule of conversions were broken.
@Suite struct ConversionRaceTests {
    private static func startConversion(
        to form: ChunkForm, of listed: ChunkPieces, in cluster: CodingCluster
    )
        throws
    {
        try cluster.run { maintenance, view in
            let lane = await maintenance.client.lane
            Task(executorPreference: lane) {
                _ = await maintenance.convert([listed], to: form, view) { old, _ in old.form != form
                }
            }
        }
    }

    @Test func `opposite conversions can't both have their new form confirmed`() throws {
        let cluster = try CodingCluster()
        try cluster.store(cluster.replicas + cluster.fragments)
        let listed = try cluster.pieces()
        // This node has a piece of each form, so both conversions wait for it in their first step.
        cluster.base.machines[cluster.replicas[1].node]?.freeze(for: .seconds(1))
        try Self.startConversion(to: CodingCluster.warm, of: listed, in: cluster)
        try Self.startConversion(to: .replicas, of: listed, in: cluster)
        cluster.base.simulator.run(for: .seconds(5))
        #expect(try cluster.has(cluster.replicas + cluster.fragments))
    }

    @Test func `a save keeps its replicas if a confirmed fragment is collected`() throws {
        let cluster = try CodingCluster()
        try cluster.store(cluster.replicas + cluster.fragments)
        let (listed, far) = (try cluster.pieces(), cluster.farFragments)
        cluster.base.machines[far[0].node]?.freeze(for: .seconds(5))
        try Self.startConversion(to: CodingCluster.warm, of: listed, in: cluster)
        cluster.base.simulator.run(for: .seconds(1))
        let collected = listed.filter { $0 == far[1] }
        try cluster.remove(cluster.run { await $0.condemnPieces(of: [collected], $1) })
        if try cluster.base.storedByteCount() == nil { try cluster.store(cluster.replicas) }
        cluster.base.simulator.run(for: .seconds(10))
        #expect(try cluster.pieces().isWhole(.replicas, cluster.view))
    }

    @Test func `a late deletion of a listed object spares the next move's object`() throws {
        let cluster = try ColdCluster()
        try cluster.move()
        let listed = cluster.store.names
        try cluster.run { _ in try await cluster.upload() }
        try cluster.move()
        for name in listed { cluster.store.objects[name] = nil }
        #expect(try cluster.replicaCount() == 0 && cluster.readError() == nil)
    }

    @Test func `a late move removes nothing once the holders know of the store's removal`() throws {
        let cluster = try ColdCluster()
        cluster.store.onPut = { bytes in
            // The store is still empty, and so can be forgotten under the next epoch.
            for node in cluster.view.owners(of: cluster.id) {
                await cluster.base.nodes[node]?.follow(cluster.view.epoch + 1)
            }
            return bytes
        }
        #expect(try !cluster.move() && cluster.replicaCount() == 3)
    }
}
