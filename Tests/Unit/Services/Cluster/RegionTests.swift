import Cluster
import Raft
import Requests
import Schema
import Testing

@Suite struct RegionTests {
    /// Shard 3 has the last slot, which belongs to region 1.
    private let table = SlotsAnswer(
        epoch: 9,
        runs: [
            SlotRun(slotCount: 4_000, shard: 1), SlotRun(slotCount: 95, shard: 2),
            SlotRun(slotCount: 1, shard: 3),
        ],
        regions: .empty, shardRegions: [ShardRegion(shard: 3, region: 1)])

    @Test func `a shard has too few voters rather than one in another region`() {
        let nodes = (1...5 as ClosedRange<UInt64>).map {
            ClusterView.Node(NodeID($0), .active, region: $0 > 3 ? 1 : nil)
        }
        var view = ClusterView(
            of: NodeID(1), nodes: nodes, members: [0: [NodeID(1)], 1: [NodeID(1)], 2: [NodeID(4)]],
            unlisted: nil, led: [])
        view.regions = [2: 1]
        let assignment = VoterAssignment(view, controlGroup: 0)
        #expect(assignment.voters(of: 1).map(\.rawValue) == [1, 2, 3])
        #expect(assignment.voters(of: 2).map(\.rawValue) == [4, 5])
        #expect(assignment.control.count == 5)
    }

    @Test func `a collector asks all shards of its region, and knows nothing if there are none`() {
        for (region, shards) in [(nil, [1, 2]), (1, [3]), (2, [])] as [(UInt32?, [UInt64])] {
            var check = ChunkReferenceCheck(chunks: [[UInt8](repeating: 1, count: 32)], in: region)
            var effects = ChunkReferenceCheck.Effects()
            check.step(.table(table), into: &effects)
            #expect(effects.shards == shards)
            #expect(effects.outcome == (shards.isEmpty ? .unknown : nil))
        }
    }

    @Test func `late answers don't lead a drive's commands out of its region`() {
        let drive = UInt64.max
        var slots = SlotMap { _ in 1 }
        slots.findRegion = { $1 == drive ? 1 : nil }
        #expect(!slots.staysInRegion(drive) && slots.staysInRegion(7))
        slots.take(table)
        slots.learn(drive, isIn: 2)
        slots.learn(7, isIn: 2)
        slots.take(SlotsAnswer(epoch: 1, runs: [SlotRun(slotCount: 4_096, shard: 1)]))
        #expect(slots.shard(of: drive) == 3 && slots.staysInRegion(drive))
        slots.learn(drive, isIn: 4)
        #expect(slots.shard(of: drive) == 4 && !slots.staysInRegion(drive))
    }
}
