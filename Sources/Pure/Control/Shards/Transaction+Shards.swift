internal import KeyValue
internal import Schema

// Shards: the groups that hold drives, and the nodes of their replicas. Number 0 is the control
// group itself. It is listed only to record its members, and never has slots.
//
//     starting → serving ⇄ emptying
//
// 1. A shard's number is also its group's number, and is never reused.
// 2. Members are nodes with the metadata role that were not removed. A new member is joining or
//    active; an existing member may also be draining.
// 3. A shard row counts the slots that the table gives it.
// 4. A removed shard has no slots, and no move leads to it or away from it.
// 5. A new shard's first voter creates the first replica, in the store that the node has at that
//    time. If the node loses its disk meanwhile, it does not create another. The shard then never
//    starts, and has to be removed.
// 6. If an operator has chosen nodes for a shard, its replicas move there. Any further replicas are
//    placed on other nodes. The choice survives a node's absence, but not its removal.
extension Transaction {
    /// Adds a shard, and records which store on its first voter is to create the first replica
    /// (invariant 5).
    func addShard(_ add: AddShard) throws(Failure) -> ControlAnswer {
        let members = try checked(add.members, after: [])
        guard cluster.shardCount < limits.shardCountMax else {
            throw refusal(.tooManyShards, limit: UInt64(limits.shardCountMax))
        }
        let region = try node(members[0].node).region
        try require(members, in: region)
        let number = cluster.shardNext
        let first = members.first { $0.role == .voter }
        let founder = try first.map { (first) throws(Failure) in try node(first.node).incarnation }
        try putNew(
            ShardRow(
                state: .starting, members: members, slotCount: 0, revision: revision,
                founder: founder, region: region))
        return try record(.shardAdded, number, value: UInt64(members.count))
    }

    func setShardMembers(_ set: SetShardMembers) throws(Failure) -> ControlAnswer {
        var shard = try shard(set.shard)
        try check(set.revision, against: shard.revision, set.shard)
        shard.members = try checked(set.members, after: shard.members)
        if set.shard != 0 { try require(shard.members, in: shard.region) }
        shard.membershipIndex = set.membershipIndex
        try put(shard, set.shard)
        return try record(.shardMembers, set.shard, value: UInt64(shard.members.count))
    }

    /// Records the nodes that an operator has chosen for a shard (invariant 6).
    func placeShard(_ place: PlaceShard) throws(Failure) -> ControlAnswer {
        var shard = try dataShard(place.shard)
        try check(place.revision, against: shard.revision, place.shard)
        let members = place.nodes.map { ShardMember(node: $0.node, role: .voter) }
        shard.homes =
            members.isEmpty ? [] : try checked(members, after: []).map { ChosenNode(node: $0.node) }
        try require(members, in: shard.region)
        try put(shard, place.shard)
        return try record(.shardPlaced, place.shard, value: UInt64(shard.homes.count))
    }

    /// The preference outlives its zone, which is removed with its last node and may come back.
    func preferZone(_ prefer: PreferZone) throws(Failure) -> ControlAnswer {
        var shard = try shard(prefer.shard)
        shard.preferredZone = try prefer.zone.map(existingZone)
        try put(shard, prefer.shard)
        return try record(.zonePreferred, prefer.shard, name: shard.preferredZone)
    }

    /// Drops a removed node from each shard's list of operator-chosen nodes (invariant 6).
    func unpinShards(_ node: UInt64) throws(Failure) {
        var left: [(number: UInt64, shard: ShardRow)] = []
        try forEach(in: .shard) { (number, shard: ShardRow) throws(Failure) in
            if shard.homes.contains(ChosenNode(node: node)) { left.append((number, shard)) }
        }
        for (number, var shard) in left {
            shard.homes.removeAll { $0.node == node }
            try put(shard, number)
        }
    }

    func setShardState(_ set: SetShardState) throws(Failure) -> ControlAnswer {
        var shard = try dataShard(set.shard)
        try check(set.revision, against: shard.revision, set.shard)
        if shard.state == set.state { return ControlAnswer(number: set.shard) }
        switch (shard.state, set.state) {
        case (.starting, .serving), (.emptying, .serving): break
        case (.serving, .emptying): try requireNoMoves(to: set.shard)
        default:
            throw refusal(
                .shardState, set.shard, value: UInt64(shard.state.rawValue),
                limit: UInt64(set.state.rawValue))
        }
        shard.state = set.state
        try put(shard, set.shard)
        return try record(.shardState, set.shard, value: UInt64(set.state.rawValue))
    }

    /// Removes a shard that has no slots and no moves (invariant 4).
    func removeShard(_ remove: RemoveShard) throws(Failure) -> ControlAnswer {
        let shard = try dataShard(remove.shard)
        try check(remove.revision, against: shard.revision, remove.shard)
        guard shard.slotCount == 0 else {
            throw refusal(.shardNotEmpty, remove.shard, value: UInt64(shard.slotCount))
        }
        try requireNoMoves(to: remove.shard, orFrom: true)
        self.remove(ControlKeys.shard(remove.shard))
        cluster.shardCount -= 1
        return try record(.shardRemoved, remove.shard)
    }

    // MARK: Rows

    func shard(_ number: UInt64) throws(Failure) -> ShardRow {
        guard let shard = try row(ShardRow.self, at: ControlKeys.shard(number)) else {
            throw refusal(.noShard, number)
        }
        return shard
    }

    /// Loads a shard that may have slots, so not the control group.
    func dataShard(_ number: UInt64) throws(Failure) -> ShardRow {
        guard number != 0 else { throw refusal(.controlShard) }
        return try shard(number)
    }

    func putNew(_ shard: ShardRow) throws(Failure) {
        try put(shard, at: ControlKeys.shard(cluster.shardNext))
        cluster.shardNext += 1
        cluster.shardCount += 1
    }

    func put(_ shard: ShardRow, _ number: UInt64) throws(Failure) {
        var shard = shard
        shard.revision = revision
        try put(shard, at: ControlKeys.shard(number))
    }

    /// Updates a shard's count of slots (invariant 3). The shard row's revision stays the same,
    /// because planned changes to the shard don't depend on the count.
    func count(_ change: Int, slotsOf number: UInt64) throws(Failure) {
        var shard = try shard(number)
        shard.slotCount = UInt32(Int(shard.slotCount) + change)
        try put(shard, at: ControlKeys.shard(number))
    }

    // MARK: Checks

    /// Validates a shard's members (invariant 2), and returns them sorted by node.
    private func checked(
        _ members: [ShardMember], after before: [ShardMember]
    ) throws(Failure) -> [ShardMember] {
        let sorted = members.sorted { $0.node < $1.node }
        let isDistinct = zip(sorted, sorted.dropFirst()).allSatisfy { $0.node != $1.node }
        guard 1...ControlLimits.memberCountMax ~= members.count, isDistinct,
            members.contains(where: { $0.role == .voter })
        else {
            throw refusal(
                .membersMalformed, value: UInt64(members.count),
                limit: UInt64(ControlLimits.memberCountMax))
        }
        for member in sorted where !before.contains(where: { $0.node == member.node }) {
            let node = try node(member.node)
            guard node.roles.metadata else { throw refusal(.roleMissing, member.node) }
            guard node.state == .joining || node.state == .active else {
                throw refusal(.nodeNotReady, member.node, value: UInt64(node.state.rawValue))
            }
        }
        return sorted
    }

    private func require(_ members: [ShardMember], in region: UInt32?) throws(Failure) {
        for member in members { try requireRegion(node(member.node).region, toBe: region) }
    }

    private func requireNoMoves(to number: UInt64, orFrom: Bool = false) throws(Failure) {
        try forEach(in: .move) { (move, row: SlotMoveRow) throws(Failure) in
            guard row.to == number || orFrom && row.from == number else { return }
            throw refusal(.shardBusy, number, value: move)
        }
    }
}
