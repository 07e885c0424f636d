import Control
import ControlModel
import Placement
import Schema
import Testing

@Suite struct FragmentPlacementTests {
    /// A group whose first placement has these many nodes.
    private func group(nodeCount: Int) throws -> ControlGroup {
        var group = try ControlGroup()
        for key in 2...nodeCount { _ = try group.node("n\(key)", key: key) }
        try group.done(group.placing(after: 0))
        return group
    }

    private func choosing(_ code: ErasureCode?, _ group: ControlGroup) throws -> ControlCommandBody
    {
        let placement = try #require(try group.placement())
        let row = try #require(placement.choosing(code))
        return .beginPlacement(
            BeginPlacement(
                epoch: placement.epochNext ?? placement.epoch, members: row.members,
                coding: row.coding, table: row.table))
    }

    @Test func `coding needs three nodes`() throws {
        var small = try group(nodeCount: 2)
        #expect(try small.refused(choosing(.twoPlusTwo, small)) == .malformed)
    }

    @Test func `a code keeps its table after it is turned off`() throws {
        var group = try group(nodeCount: 3)
        #expect(try group.done(choosing(.twoPlusTwo, group)).epoch == 2)
        #expect(try group.refused(choosing(.twoPlusTwo, group)) == .placementSame)
        #expect(try group.done(choosing(nil, group)).epoch == 3)
        try group.done(.finishPlacement(FinishPlacement(epoch: 3)))
        let row = try #require(try group.placement()?.current)
        #expect(row.code == nil && row.codes == [.twoPlusTwo])
        try group.done(.state(3, .draining))
        #expect(try group.refused(group.placing(after: 3)) == .malformed)
    }

    @Test func `a change waits for every node that gains a fragment`() throws {
        var group = try group(nodeCount: 4)
        try group.done(choosing(.twoPlusTwo, group))
        try group.done(.finishPlacement(FinishPlacement(epoch: 2)))
        let before = try #require(try group.placement())
        #expect(before.mayCode)
        try group.done(.state(4, .draining))
        guard case .beginPlacement(var begin) = try group.placing(after: 2) else {
            preconditionFailure()
        }
        begin.coding = before.coding(for: begin.members)
        try group.done(.beginPlacement(begin))
        #expect(try group.placement()?.mayCode == false)

        let replicas = try #require(before.current?.replicaTable)
        let fragments = try #require(try group.placement()?.next?.fragmentTables?[.twoPlusTwo])
        let found = (0..<4096).first { partition in
            replicas.owners(of: partition).contains(1)
                && fragments.holders(of: partition).count { $0 == 1 } == 2
        }
        // Node 1 gains only a fragment in this partition.
        let last = try #require(found)
        let all = [UInt8](repeating: 255, count: 512)
        var most = all
        most[last / 8] ^= 1 << UInt8(last % 8)
        for node: UInt64 in 1...3 {
            try group.done(
                .confirmPartitions(
                    ConfirmPartitions(epoch: 3, node: node, partitions: node == 1 ? most : all)))
        }
        #expect(
            try group.refused(.finishPlacement(FinishPlacement(epoch: 3))) == .placementUnfinished)
        #expect(try group.problems() == [])
        try group.done(.confirmPartitions(ConfirmPartitions(epoch: 3, node: 1, partitions: all)))
        try group.done(.finishPlacement(FinishPlacement(epoch: 3)))
    }

    @Test func `a lost node keeps its fragments until three other nodes can hold them`() throws {
        var group = try group(nodeCount: 3)
        func members(among nodes: [UInt64], lost: Set<UInt64>) throws -> [UInt64]? {
            let all = nodes.map { Schema.PlacementMember(node: $0, weight: 100) }
            return try group.placement()?.members(among: all, lost: lost, failed: [])?.map(\.node)
        }
        #expect(try members(among: [1, 2, 3], lost: [3]) == [1, 2])
        try group.done(choosing(.twoPlusTwo, group))
        #expect(try members(among: [1, 2, 3, 4], lost: [3, 4]) == [1, 2, 3])
        #expect(try members(among: [1, 2, 3, 4], lost: [3]) == [1, 2, 4])
        #expect(try members(among: [1, 2], lost: []) == nil)
        try group.done(choosing(nil, group))
        #expect(try members(among: [1, 2, 3], lost: [3]) == [1, 2, 3])
        #expect(try members(among: [1, 2], lost: []) == [1, 2])
    }

    @Test func `a node that is declared dead stays so until it returns to service`() throws {
        var group = try group(nodeCount: 2)
        let declare = SetNodeState(node: 2, state: .draining, isForced: false, isDead: true)
        try group.done(.state(2, .draining))
        try group.done(.setNodeState(declare))
        #expect(try group.isIdle(.setNodeState(declare)))
        #expect(try group.node(2)?.isDead == true)
        try group.done(.state(2, .active))
        #expect(try group.node(2)?.isDead == nil)
    }
}
