import Control
import ControlModel
import KeyValue
import Schema
import Testing

@Suite struct ShardTests {
    /// A cluster with a second shard, 2, and planned moves of slots 10 to 12 to it. The moves are
    /// numbered from 1.
    static func planned() throws -> ControlGroup {
        var group = try ControlGroup()
        let shard = try group.shard()
        let plan = PlanMoves(slots: [SlotRange(first: 10, slotCount: 3)], to: shard)
        let answer = try group.done(.planMoves(plan))
        #expect(answer.number == 1 && answer.count == 3)
        return group
    }

    @Test func `a move switches its slot in one step, and the table reports the change`() throws {
        var group = try Self.planned()
        try group.advance(1, to: .begun, .frozen, .copied)
        #expect(try group.table().allSatisfy { $0 == 1 })
        #expect(try group.slots(after: 1) == SlotsAnswer(epoch: 1))
        #expect(try group.done(.advance(1, .switched)).epoch == 2)
        #expect(try group.table()[10] == 2)
        #expect(try group.shards().map(\.row.slotCount) == [0, 4_095, 1])
        let change = SlotChangeRow(slot: 10, shard: 2)
        #expect(try group.slots(after: 1) == SlotsAnswer(epoch: 2, changes: [change]))
        #expect(try group.slots(after: 9)?.runs.count == 3)
        try group.advance(1, to: .done)
        #expect(try group.moves().map(\.move) == [2, 3])
        #expect(try group.problems() == [])
    }

    /// A move's driver may stop at any point, and the answer to any step may be lost.
    @Test func `a late or repeated step changes nothing, and no step is skipped`() throws {
        var group = try Self.planned()
        let way: [MoveState] = [.planned, .begun, .frozen, .copied, .switched, .done]
        for place in way.indices.dropFirst() {
            for ahead in way[place...].dropFirst() {
                #expect(try group.refused(.advance(1, ahead)) == .moveStep)
            }
            #expect(try group.refused(.advance(1, .aborted)) == .moveStep)
            try group.advance(1, to: way[place])
            for behind in way[...place] {
                let before = try group.rows.pairs()
                #expect(try group.apply(.advance(1, behind)).moveState == way[place])
                let isUnchanged = try group.rows.pairs() == before
                #expect(isUnchanged)
            }
        }
        #expect(try group.isIdle(.abortMove(AbortMove(move: 1))))
        #expect(try group.refused(.advance(0, .begun)) == .noMove)
        #expect(try group.refused(.advance(4, .begun)) == .noMove)
    }

    @Test(
        arguments: [[], [.begun], [.begun, .frozen], [.begun, .frozen, .copied]] as [[MoveState]])
    func `a move can be aborted before the switch, and its late steps change nothing`(
        _ steps: [MoveState]
    ) throws {
        var group = try Self.planned()
        for step in steps { try group.advance(1, to: step) }
        let abort = ControlCommandBody.abortMove(AbortMove(move: 1))
        try group.done(abort)
        #expect(try group.isIdle(abort))
        for late in [MoveState.begun, .frozen, .copied, .switched, .done] {
            #expect(try group.isIdle(.advance(1, late)))
        }
        if !steps.isEmpty { try group.advance(1, to: .aborted) }
        #expect(try group.isIdle(.advance(1, .aborted)))
        #expect(try group.moves().map(\.move) == [2, 3])
        #expect(try group.slots()?.epoch == 1)
        #expect(try group.cluster()?.moveActiveCount == 0)
        // The slot can be planned again.
        let again = PlanMoves(slots: [SlotRange(first: 10, slotCount: 1)], to: 2)
        #expect(try group.done(.planMoves(again)).number == 4)
        #expect(try group.problems() == [])
    }

    @Test func `a move can't be aborted after the switch`() throws {
        var group = try Self.planned()
        try group.advance(1, to: .begun, .frozen, .copied, .switched)
        #expect(try group.refused(.abortMove(AbortMove(move: 1))) == .moveSwitched)
    }

    @Test func `concurrent moves are limited by the setting, and to one per slot`() throws {
        var group = try Self.planned()
        try group.done(.set("slot.max-concurrent-moves", 2))
        try group.advance(1, to: .begun)
        try group.advance(2, to: .begun)
        #expect(try group.refused(.advance(3, .begun)) == .tooManyMoves)
        try group.advance(1, to: .frozen, .copied, .switched)
        #expect(try group.refused(.advance(3, .begun)) == .tooManyMoves)
        try group.advance(1, to: .done)
        try group.advance(3, to: .begun)
        #expect(try group.moves(isActive: true).map(\.move) == [2, 3])
        let taken = PlanMoves(slots: [SlotRange(first: 8, slotCount: 4)], to: 2)
        #expect(try group.refused(.planMoves(taken)) == .slotThere)
        let moving = PlanMoves(slots: [SlotRange(first: 11, slotCount: 1)], to: 2)
        #expect(try group.refused(.planMoves(moving)) == .slotMoving)
        let twice = PlanMoves(
            slots: [SlotRange(first: 1, slotCount: 2), SlotRange(first: 2, slotCount: 1)], to: 2)
        #expect(try group.refused(.planMoves(twice)) == .slotMoving)
    }

    @Test func `the steps of a move aren't audited`() throws {
        var group = try Self.planned()
        let before = try #require(try group.cluster()).changeNext
        try group.advance(1, to: .begun, .frozen, .copied, .switched, .done)
        #expect(try group.cluster()?.changeNext == before)
        #expect(try group.problems() == [])
    }

    @Test func `the nodes that stay confirm a smaller placement`() throws {
        var group = try ControlGroup()
        _ = try group.node("n2", key: 2)
        for (epoch, count) in [(0, 2), (1, 1)] as [(UInt64, UInt64)] {
            let members = (1...count).map { PlacementMember(node: $0, weight: 100) }
            let table = InitialClusterState.table(of: members)
            try group.done(
                .beginPlacement(BeginPlacement(epoch: epoch, members: members, table: table)))
        }
        let finish = ControlCommandBody.finishPlacement(FinishPlacement(epoch: 2))
        #expect(try group.refused(finish) == .placementUnfinished)
        let all = [UInt8](repeating: .max, count: 512)
        try group.done(.confirmPartitions(ConfirmPartitions(epoch: 2, node: 1, partitions: all)))
        try group.done(finish)
    }

    @Test func `a split plans to move the upper half of the remaining slots`() throws {
        var group = try Self.planned()
        let answer = try group.done(.splitShard(SplitShard(shard: 1, to: 2)))
        #expect(answer.count == 2_046)
        let slots = try group.moves().dropFirst(3).map(\.row.slot)
        #expect(slots == Array(2_050..<4_096))
        // Allow all moves to run at once, and finish them.
        try group.done(.set("slot.max-concurrent-moves", 64))
        for item in try group.moves() {
            try group.advance(item.move, to: .begun, .frozen, .copied, .switched, .done)
        }
        #expect(try group.shards().map(\.row.slotCount) == [0, 2_047, 2_049])
        #expect(try group.slots()?.runs.count == 4)
        #expect(try group.slots(after: 1_100)?.changes.count == 950)
        #expect(try group.slots(after: 1_000)?.runs.count == 4)
        #expect(try group.problems() == [])
    }

    @Test func `a split leaves at least one slot in the shard`() throws {
        var group = try Self.planned()
        let none = ControlCommandBody.splitShard(SplitShard(shard: 2, to: 2))
        #expect(try group.refused(none) == .shardTooSmall)
        #expect(try group.refused(.splitShard(SplitShard(shard: 1, to: 1))) == .slotThere)
    }

    @Test func `a fragmented slot table takes six bytes per run`() throws {
        var group = try ControlGroup()
        let shard = try group.shard()
        let every = stride(from: 0 as UInt32, to: 200, by: 2)
            .map { SlotRange(first: $0, slotCount: 1) }
        try group.done(.planMoves(PlanMoves(slots: every, to: shard)))
        for item in try group.moves() {
            try group.advance(item.move, to: .begun, .frozen, .copied, .switched, .done)
        }
        let query = ControlQuery(actor: 0, question: .slots(SlotsQuery()))
        let answer = try group.machine.answer(query.encoded(), from: group.rows)
        #expect(try group.slots()?.runs.count == 200)
        #expect(answer.count <= 6 * 200 + 16)
    }

    @Test func `a shard can be removed once it is empty and no move targets it`() throws {
        var group = try Self.planned()
        #expect(try group.refused(.removeShard(RemoveShard(shard: 0))) == .controlShard)
        #expect(try group.refused(.removeShard(RemoveShard(shard: 1))) == .shardNotEmpty)
        #expect(try group.refused(.removeShard(RemoveShard(shard: 2))) == .shardBusy)
        let emptying = SetShardState(shard: 2, state: .emptying)
        #expect(try group.refused(.setShardState(emptying)) == .shardBusy)
        for move in 1...3 as ClosedRange<UInt64> {
            try group.done(.abortMove(AbortMove(move: move)))
        }
        try group.done(.setShardState(emptying))
        let plan = PlanMoves(slots: [SlotRange(first: 0, slotCount: 1)], to: 2)
        #expect(try group.refused(.planMoves(plan)) == .shardState)
        try group.done(.removeShard(RemoveShard(shard: 2)))
        // The shard's number is not reused.
        #expect(try group.shard() == 3)
    }

    @Test func `members need the metadata role, and at least one is a voter`() throws {
        var group = try ControlGroup()
        let node = try group.node("n2", key: 2)
        func set(_ members: (UInt64, MemberRole)...) -> ControlCommandBody {
            .setShardMembers(
                SetShardMembers(
                    shard: 1, members: members.map { ShardMember(node: $0.0, role: $0.1) }))
        }
        #expect(try group.refused(set()) == .membersMalformed)
        #expect(try group.refused(set((1, .learner))) == .membersMalformed)
        #expect(try group.refused(set((1, .voter), (1, .learner))) == .membersMalformed)
        #expect(try group.refused(set((9, .voter))) == .noNode)
        try group.done(set((node, .voter), (1, .learner)))
        #expect(try group.shards(on: node).map(\.shard) == [1])
        // A draining node keeps its memberships, but gets no new ones.
        try group.done(.state(node, .draining))
        try group.done(set((node, .learner), (1, .voter)))
        try group.done(set((1, .voter)))
        #expect(try group.refused(set((1, .voter), (node, .voter))) == .nodeNotReady)
    }

    // MARK: Placement

    @Test func `a placement becomes current when every partition is confirmed`() throws {
        var group = try ControlGroup()
        let early = try group.placing(after: 0)
        #expect(try group.done(early).epoch == 1)
        #expect(try group.refused(group.placing(after: 1)) == .placementSame)
        let second = try group.node("n2", key: 2)
        #expect(try group.refused(early) == .changed)
        #expect(try group.done(group.placing(after: 1)).epoch == 2)
        let both = try #require(try group.placement())
        #expect(both.current?.members.map(\.node) == [1] && both.next?.members.count == 2)

        var half = [UInt8](repeating: 0, count: 512)
        for place in 0..<256 { half[place] = 255 }
        func confirm(
            _ epoch: UInt64, _ bits: [UInt8], by node: UInt64 = second
        ) -> ControlCommandBody {
            .confirmPartitions(ConfirmPartitions(epoch: epoch, node: node, partitions: bits))
        }
        let finish = ControlCommandBody.finishPlacement(FinishPlacement(epoch: 2))
        // The first node has its chunks already.
        #expect(try group.isIdle(confirm(2, half, by: 1)))
        #expect(try group.done(confirm(2, half)).count == 4_096 + 2_048)
        #expect(try group.isIdle(confirm(2, half)))
        #expect(try group.refused(finish) == .placementUnfinished)
        #expect(try group.refused(confirm(3, half)) == .noPlacement)
        #expect(try group.done(confirm(2, half.map { ~$0 })).count == 2 * 4_096)
        try group.done(finish)
        #expect(try group.isIdle(finish))
        #expect(try group.isIdle(confirm(2, half)))
        #expect(try group.isIdle(confirm(1, half)))
        let after = try #require(try group.placement())
        #expect(after.epoch == 2 && after.current == both.next && after.next == nil)
        #expect(try group.problems() == [])
    }

    @Test func `a newer plan replaces an unfinished one`() throws {
        var group = try ControlGroup()
        try group.done(group.placing(after: 0))
        let second = try group.node("n2", key: 2)
        try group.done(group.placing(after: 1))
        try group.done(.state(second, .draining))
        _ = try group.node("n3", key: 3)
        #expect(try group.done(group.placing(after: 2)).epoch == 3)
        let placement = try #require(try group.placement())
        #expect(placement.epoch == 1 && placement.epochNext == 3)
        #expect(placement.next?.members.map(\.node) == [1, 3])
        // No placement refers to the node that left.
        try group.done(.state(second, .drained))
        let all = [UInt8](repeating: 255, count: 512)
        let late = ConfirmPartitions(epoch: 2, node: second, partitions: all)
        #expect(try group.isIdle(.confirmPartitions(late)))
        #expect(try group.problems() == [])
    }

    @Test func `a node gets chunks only if it is active and has a weight and the storage role`()
        throws
    {
        var group = try ControlGroup()
        try group.done(.updateNode(UpdateNode(node: 1, weight: 0)))
        #expect(try group.refused(group.placing(after: 0)) == .placementEmpty)
        try group.done(.updateNode(UpdateNode(node: 1, weight: 1)))
        try group.done(group.placing(after: 0))
        let roles = NodeRoles(metadata: true, storage: false, gateway: true)
        #expect(try group.refused(.updateNode(UpdateNode(node: 1, roles: roles))) == .nodeInUse)
    }

    // MARK: The auditor

    /// Removes or empties each row in turn. The auditor must report it, or reading the row must
    /// fail.
    @Test func `the auditor detects every missing row`() throws {
        var group = try Self.planned()
        try group.advance(1, to: .begun, .frozen, .copied, .switched)
        _ = try group.token(9)
        try group.done(.putZone(PutZone(name: "west", notes: "")))
        _ = try group.node("n2", key: 2, zone: "west")
        try group.done(group.placing(after: 0))
        try group.done(.state(2, .draining))
        try group.done(group.placing(after: 1))
        let account = try group.account("ann", email: "ann@x.org")
        let factor = SecondFactor(secret: [1], recoveryCodes: [])
        try group.done(
            .setSecondFactor(SetSecondFactor(account: account, secondFactor: factor)))
        try group.done(.token(account, 5))
        let team = try group.userGroup("team")
        try group.done(
            .addMembers(AddMembers(group: team, accounts: [AccountNumber(account: account)])))
        try group.done(.putDomain(PutDomain(name: "x.org", notes: "")))
        #expect(try group.problems() == [])
        let all = try group.rows.pairs()
        #expect(Set(all.map { $0.key[0] }).isSuperset(of: Set(0...31).subtracting([21, 27])))
        // Nothing refers to the log of alerts, or to a notification that waits for its delivery.
        for pair in all where ![121, 125].contains(pair.key[0]) {
            group.spoil(pair.key, nil)
            let problems = try group.problems()
            #expect(!problems.isEmpty, "without \(pair.key)")
            group.spoil(pair.key, pair.value)
        }
        for key in [[2, 65], [13] + [UInt8](repeating: 0, count: 8), [99]] as [[UInt8]] {
            group.spoil(key, [UInt8](repeating: 0, count: 8))
            #expect(try !group.problems().isEmpty, "with \(key)")
            group.spoil(key, nil)
        }
        #expect(try group.problems() == [])
    }

    @Test func `a group prefers an existing zone`() throws {
        let prefer = ControlCommandBody.preferZone(PreferZone(shard: 1, zone: "Bern"))
        var group = try ControlGroup()
        #expect(try group.refused(prefer) == .noZone)
        try group.done(.putZone(PutZone(name: "bern", notes: "")))
        try group.done(prefer)
        #expect(try group.shards().last?.row.preferredZone == "bern")
        try group.done(.preferZone(PreferZone(shard: 1)))
        #expect(try group.shards().last?.row.preferredZone == nil)
    }

    @Test func `a shard stays pinned to its nodes until they are removed`() throws {
        var group = try ControlGroup()
        let other = try group.node("other", key: 7)
        let third = try group.node("third", key: 8)
        func place(_ nodes: [UInt64], _ shard: UInt64 = 1) -> ControlCommandBody {
            .placeShard(PlaceShard(shard: shard, nodes: nodes.map { ChosenNode(node: $0) }))
        }
        #expect(try group.refused(place([1], 0)) == .controlShard)
        #expect(try group.refused(place([1, 99])) == .noNode)
        #expect(try group.refused(place([1, 1])) == .membersMalformed)
        try group.done(place([third, other]))
        #expect(try group.shards().last?.row.homes.map(\.node) == [other, third])
        #expect(try group.shards().last?.row.members.map(\.node) == [1])
        for state in [.draining, .drained, .removed] as [NodeState] {
            try group.done(.state(other, state))
        }
        #expect(try group.shards().last?.row.homes.map(\.node) == [third])
        #expect(try group.problems() == [])
        try group.done(place([]))
        #expect(try group.shards().last?.row.homes.map(\.node) == [])
    }
}
