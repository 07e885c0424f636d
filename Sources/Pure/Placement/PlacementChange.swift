/// The cost of going from one table to another, for an operator to review before a change.
package struct PlacementChange: Equatable, Sendable {
    /// The number of partition replicas that are assigned to a new node.
    package let moveCount: Int
    /// The lower bound on moves if any replica could go anywhere: the sum of the members' deficits.
    package let moveCountLeast: Int

    package init(from old: PlacementTable, to new: PlacementTable) {
        var moveCount = 0
        for partition in 0..<PlacementTable.partitionCount {
            let former = Set(old.owners(of: partition))
            for owner in new.owners(of: partition) where !former.contains(owner) { moveCount += 1 }
        }
        self.moveCount = moveCount
        var held: [UInt64: Int] = [:]
        for (member, load) in zip(old.members, old.loads) { held[member.node] = load }
        let loads = new.members.map { held[$0.node] ?? 0 }
        let lacking = zip(PartitionQuotas(of: new.members, holding: loads).ideal, loads).map {
            max(0, $0 - Double($1))
        }
        moveCountLeast = Int(lacking.reduce(0, +).rounded(.up))
    }
}

extension PlacementTable {
    /// The fraction by which each member exceeds its weighted share: 0.01 is 1 %.
    package var excesses: [Double] {
        zip(loads, PartitionQuotas(of: members, holding: loads).ideal).map { Double($0) / $1 - 1 }
    }

    /// How many partitions each other member takes over when this node is lost, in the order of
    /// `members`.
    package func burden(ofLosing node: UInt64) -> [Int] {
        let after = PlacementTable(for: members.filter { $0.node != node }, after: self)
        let before = zip(members, loads).filter { $0.0.node != node }.map(\.1)
        return zip(after.loads, before).map { $0 - $1 }
    }
}
