package import Schema

/// Plans the next command that brings the shards and their slots in line with the nodes. It has no
/// side effects. `ShardBalancer` decides when to ask, and `VoterAssignment` places the replicas.
///
/// 1. All missing shards are added, and all surplus ones chosen, before a slot moves. So each slot
///    moves at most once, to its final shard.
/// 2. A slot only leaves a shard that has more than its share, for one that has less.
/// 3. The oldest shard is never removed, because a node that starts looks for drives there first.
///    Nor is a shard that an operator has pinned to nodes, or given a preferred zone.
package struct ShardPlanner {
    /// The limit for the slots in one command. The rest waits if the cluster is degraded by then.
    static let slotCountMax = 1024

    private let nodes: [ClusterNodeInfo]
    package let target: Int
    /// The shards that should have slots, and the others.
    private let kept: [ShardInfo]
    private let surplus: [ShardInfo]
    /// The slots that are to be spread, each with its shard.
    private let slots: [(slot: Int, shard: UInt64)]

    /// A planner for each region, with only that region's nodes, shards and slots. A new region's
    /// slots are still in the default region's shards, so all of them move.
    package static func all(
        _ policy: ShardPolicy, nodes: [ClusterNodeInfo], shards: [ShardInfo], slots: SlotsAnswer,
        slotCount: Int = Int(HashSlots.count)
    ) -> [ShardPlanner] {
        let regions = slots.regions ?? .empty
        return regions.numbers.map { region in
            ShardPlanner(
                policy, nodes: nodes.inRegion(region),
                shards: shards.filter { $0.row.region == region },
                slots: slots.runs, slotCount: slotCount
            ) { regions.region(ofSlot: $0) == region }
        }
    }

    /// Only the first `slotCount` slots of the table are spread.
    package init(
        _ policy: ShardPolicy, nodes: [ClusterNodeInfo], shards: [ShardInfo], slots: [SlotRun],
        slotCount: Int = Int(HashSlots.count), includes: (_ slot: UInt32) -> Bool = { _ in true }
    ) {
        self.nodes = nodes
        self.slots = slots.flatMap { repeatElement($0.shard, count: Int($0.slotCount)) }
            .prefix(slotCount).enumerated().filter { includes(UInt32($0.offset)) }
            .map { ($0.offset, $0.element) }
        target = policy.shardCount(for: nodes)
        let shards = shards.filter { $0.shard != StateMachineFactory.control }
        let oldest = shards.map(\.shard).min()
        func rank(_ item: ShardInfo) -> Int {
            if item.shard == oldest || !item.row.homes.isEmpty { return 0 }  // Invariant 3.
            if item.row.preferredZone != nil { return 0 }
            return item.row.state == .serving && item.row.slotCount > 0 ? 1 : 2
        }
        let ranked = shards.sorted { (rank($0), $0.shard) < (rank($1), $1.shard) }
        let keptCount = max(target, ranked.count { rank($0) == 0 })
        kept = ranked.prefix(keptCount).sorted { $0.shard < $1.shard }
        surplus = Array(ranked.dropFirst(keptCount))
    }

    /// Whether the cluster has the right shards, each with its share of the slots.
    package var isSettled: Bool { !isStarting && next(mayShrink: true) == nil }

    private var isStarting: Bool { (kept + surplus).contains { $0.row.state == .starting } }

    /// The next command, provided that no slot is moving. Nil if there is nothing to do for now.
    /// Only with `mayShrink` does it begin to empty a shard.
    package func next(mayShrink: Bool) -> ControlCommandBody? {
        guard !isStarting else { return nil }
        if let item = kept.first(where: { $0.row.state == .emptying }) {
            return set(item, .serving)
        }
        if kept.count < target { return addition }
        if let item = surplus.first(where: { $0.row.slotCount == 0 }) {
            return .removeShard(RemoveShard(shard: item.shard, revision: item.row.revision))
        }
        if let item = surplus.first(where: { $0.row.state == .serving }) {
            return mayShrink ? set(item, .emptying) : nil
        }
        return moves
    }

    private func set(_ item: ShardInfo, _ state: ShardState) -> ControlCommandBody {
        .setShardState(SetShardState(shard: item.shard, revision: item.row.revision, state: state))
    }

    /// Adds a shard on the node with the fewest replicas. That node is also its first leader, so
    /// among equals the one that has founded the fewest shards is chosen.
    private var addition: ControlCommandBody? {
        func rank(_ item: ClusterNodeInfo) -> (Int, Int, UInt64) {
            let own = kept.map(\.row).filter { $0.members.contains { $0.node == item.node } }
            let foundedCount = own.count { row in
                row.founder.map { $0 == item.row.incarnation } ?? (row.members[0].node == item.node)
            }
            return (own.count, foundedCount, item.node)
        }
        return nodes.filter(\.row.takesShards).min { rank($0) < rank($1) }.map {
            .addShard(AddShard(members: [ShardMember(node: $0.node, role: .voter)]))
        }
    }

    /// Moves slots to the shard that lacks the most (invariant 2).
    private var moves: ControlCommandBody? {
        var excess: [UInt64: Int] = [:]
        for (_, shard) in slots { excess[shard, default: 0] += 1 }
        // The slots that can't be divided evenly stay with the fullest shards.
        let fullestFirst = kept.map(\.shard).sorted {
            (excess[$1] ?? 0, $0) < (excess[$0] ?? 0, $1)
        }
        for (place, shard) in fullestFirst.enumerated() {
            let share = slots.count / kept.count + (place < slots.count % kept.count ? 1 : 0)
            excess[shard, default: 0] -= share
        }
        guard let to = fullestFirst.min(by: { excess[$0] ?? 0 < excess[$1] ?? 0 }) else {
            return nil
        }
        var left = min(Self.slotCountMax, -(excess[to] ?? 0))
        var ranges: [SlotRange] = []
        // Taking adjacent slots keeps the slot table short.
        for (slot, shard) in slots.reversed() where left > 0 && excess[shard] ?? 0 > 0 {
            excess[shard]? -= 1
            left -= 1
            let count = ranges.last?.first == UInt32(slot + 1) ? ranges.removeLast().slotCount : 0
            ranges.append(SlotRange(first: UInt32(slot), slotCount: count + 1))
        }
        return ranges.isEmpty ? nil : .planMoves(PlanMoves(slots: ranges.reversed(), to: to))
    }
}
