import Control
import ControlModel
import Schema
import Testing

@Suite struct RegionTests {
    private var group: ControlGroup
    /// The node and the shard of region 1.
    private let node: UInt64
    private let shard: UInt64

    init() throws {
        var group = try ControlGroup()
        for number in 0..<50 { _ = try group.account("early\(number)") }
        try group.done(group.placing(after: 0))
        try group.done(Self.add("EU"))
        let token = CreateToken(
            hash: ControlGroup.bytes(5), roles: ControlGroup.all, useCount: 1,
            expires: group.time + ControlGroup.hour, notes: "", region: 1)
        try group.done(.createToken(token))
        let identity = ControlGroup.identity("paris", key: 2)
        let answer = try group.done(
            .registerNode(RegisterNode(tokenHash: token.hash, node: identity)))
        node = answer.number ?? 0
        try group.done(.state(node, .active))
        shard = try group.shard(on: [node])
        self.group = group
    }

    private static func add(_ name: String) -> ControlCommandBody {
        .addRegion(AddRegion(name: name))
    }

    private static func user(_ name: String, in region: UInt32?) -> ControlCommandBody {
        .createAccount(
            CreateAccount(name: name, displayName: name, isAdministrator: false, region: region))
    }

    private static func move(_ slot: UInt32, to shard: UInt64) -> ControlCommandBody {
        .planMoves(PlanMoves(slots: [SlotRange(first: slot, slotCount: 1)], to: shard))
    }

    private static func place(on nodes: [UInt64], after epoch: UInt64, in region: UInt32?)
        -> ControlCommandBody
    {
        let members = nodes.map { PlacementMember(node: $0, weight: 100) }
        return .beginPlacement(
            BeginPlacement(
                epoch: epoch, members: members, table: InitialClusterState.table(of: members),
                region: region))
    }

    private func regions() throws -> RegionTable { try group.slots()?.regions ?? .empty }

    private func slots(of region: UInt32?) throws -> [UInt32] {
        let regions = try regions()
        return (0..<HashSlots.count).filter { regions.region(ofSlot: $0) == region }
    }

    @Test mutating func `shards, slots and placements can't mix regions`() throws {
        let members = [1, node].map { ShardMember(node: $0, role: .voter) }
        let commands: [ControlCommandBody] = [
            .addShard(AddShard(members: members)),
            .setShardMembers(SetShardMembers(shard: 1, members: members)),
            .setShardMembers(SetShardMembers(shard: shard, members: members)),
            .placeShard(PlaceShard(shard: shard, nodes: [ChosenNode(node: 1)])),
            Self.move(try slots(of: nil)[0], to: shard),
            .splitShard(SplitShard(shard: 1, to: shard)),
        ]
        for command in commands { #expect(try group.refused(command) == .otherRegion) }
        try group.done(.setShardMembers(SetShardMembers(shard: 0, members: members)))
        #expect(
            try group.refused(Self.place(on: [1, node], after: 0, in: 1)) == .placementOutdated)
        #expect(
            try group.refused(Self.place(on: [1, node], after: 1, in: nil)) == .placementOutdated)
        #expect(try group.refused(Self.place(on: [node], after: 0, in: 2)) == .noRegion)
        try group.done(Self.place(on: [node], after: 0, in: 1))
        #expect(try group.placement()?.current?.members.map(\.node) == [1])
        let roles = NodeRoles(metadata: true, storage: false, gateway: true)
        #expect(try group.refused(.updateNode(UpdateNode(node: node, roles: roles))) == .nodeInUse)
        #expect(try group.problems() == [])
    }

    @Test mutating func `a region is refused when the empty slots run out`() throws {
        for name in ["eu", "default"] { #expect(try group.refused(Self.add(name)) == .nameTaken) }
        for number in 2...15 { try group.done(Self.add("r\(number)")) }
        #expect(try group.refused(Self.add("last")) == .noEmptySlots)
        _ = try group.account("late")
        let left = try slots(of: nil)
        #expect(left.count == 256)
        for item in try group.accounts() {
            #expect(
                left.contains(HashSlots.slot(of: SharedWithMeDrives.drive(ofAccount: item.account)))
            )
        }
    }

    @Test mutating func `drives wait for all slots, and stay in their region until a restore`()
        throws
    {
        try group.done(Self.place(on: [node], after: 0, in: 1))
        for slot in try slots(of: 1) {
            let move = try group.done(Self.move(slot, to: shard)).number ?? 0
            try group.advance(move, to: .begun, .frozen, .copied, .switched)
            #expect(try group.apply(Self.user("eva", in: 1)).refused?.code == .regionNotReady)
            #expect(try group.shards().backedUp(by: nil, regions()) == [0, 1, shard])
            try group.advance(move, to: .done)
        }
        #expect(try group.shards().backedUp(by: nil, regions()) == [0, 1])
        #expect(try group.shards().backedUp(by: 1, regions()) == [0, shard])
        #expect(try group.refused(Self.move(slots(of: 1)[0], to: 1)) == .otherRegion)
        for number in 0..<60 {
            let region: UInt32? = number < 5 ? 1 : nil
            let account = try group.done(Self.user("u\(number)", in: region)).number ?? 0
            #expect(RegionTable.empty.region(ofAccount: account) == region)
        }
        #expect(try group.problems() == [])

        let identity = ControlGroup.identity("restored", key: 77)
        try group.done(
            .restoreCluster(
                RestoreCluster(cluster: FixedBytes { _ in 9 }, node: identity, region: 1)))
        let active = try group.accounts().filter { $0.row.status == .active && $0.account != 1 }
        #expect(active.map(\.row.name) == ["u0", "u1", "u2", "u3", "u4"])
        #expect(try group.done(Self.add("eu")).number == 2)
        for item in active { #expect(try regions().region(ofAccount: item.account) == nil) }
        #expect(try group.problems() == [])
    }

    @Test mutating func `an emptied region leaves its slots to a new shard, and nothing else`()
        throws
    {
        try group.done(Self.place(on: [node], after: 0, in: 1))
        let moving = try group.done(Self.move(slots(of: 1)[0], to: shard)).number ?? 0
        try group.advance(moving, to: .begun)
        func remove(heir: UInt64?) -> ControlCommandBody {
            .removeRegion(RemoveRegion(region: 1, heir: heir))
        }
        #expect(try group.refused(remove(heir: nil)) == .shardBusy)
        try group.advance(moving, to: .frozen, .copied, .switched, .done)
        for slot in try slots(of: 1).dropFirst() {
            let move = try group.done(Self.move(slot, to: shard)).number ?? 0
            try group.advance(move, to: .begun, .frozen, .copied, .switched, .done)
        }
        let eva = try group.done(Self.user("eva", in: 1)).number ?? 0
        let heir = try group.shard(on: [1])
        #expect(try group.refused(remove(heir: heir)) == .regionInUse)
        try group.done(.setAccountStatus(SetAccountStatus(account: eva, status: .deleted)))
        #expect(try group.refused(remove(heir: 1)) == .shardNotEmpty)
        try group.done(remove(heir: heir))

        #expect(try group.shards().first { $0.shard == heir }?.row.slotCount == 256)
        #expect(try regions().region(ofAccount: eva) == nil && slots(of: nil).count == 4096)
        #expect(try group.apply(Self.user("late", in: 1)).refused?.code == .noRegion)
        try group.done(.setNodeState(SetNodeState(node: node, state: .removed, isForced: true)))
        #expect(try group.done(Self.add("eu")).number == 2)
        #expect(try group.problems() == [])
    }
}
