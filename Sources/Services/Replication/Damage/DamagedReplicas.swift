/// The damaged replicas of a node, and how far the repair of each has come (`ReplicaHost.fence`).
struct DamagedReplicas {
    /// A damaged replica whose Raft core was stopped. Its repair continues once the journal has
    /// recorded which entries it had acknowledged.
    struct RetiringReplica {
        let isWiped: Bool
        /// The applier skips all further jobs of the replica.
        var isGivenUp: Bool
    }

    /// Replicas that are out of service because of damage.
    private(set) var fenced: Set<UInt64> = []
    /// Damaged replicas whose repair waits until the journal has recorded which entries they had
    /// acknowledged.
    var retiring: [UInt64: RetiringReplica] = [:]
    /// The damage of groups that have stopped applying entries, while it is unknown whether another
    /// copy exists.
    var givenUp: [UInt64: ReplicaDamage] = [:]
    /// The groups whose replica here was already reported as damaged with no other copy to repair
    /// it from.
    private(set) var onlyCopies: Set<UInt64> = []
    /// The last reported reason for each group whose rows contradict each other.
    private var inconsistencies: [UInt64: String] = [:]

    func isFenced(_ group: UInt64) -> Bool { fenced.contains(group) }

    mutating func fence(_ group: UInt64) { fenced.insert(group) }

    /// Marks a replica as back in service. Returns whether it was out of service for repair.
    mutating func unfence(_ group: UInt64) -> Bool { fenced.remove(group) != nil }

    func isOnlyCopy(_ group: UInt64) -> Bool { onlyCopies.contains(group) }

    /// Records that a damaged replica has no other copy. Returns whether that is new.
    @discardableResult
    mutating func noteOnlyCopy(_ group: UInt64) -> Bool { onlyCopies.insert(group).inserted }

    /// Call this when the damaged state is deleted.
    mutating func forgetOnlyCopy(_ group: UInt64) { onlyCopies.remove(group) }

    func isInconsistent(_ group: UInt64) -> Bool { inconsistencies[group] != nil }

    /// Records why a group's rows contradict each other. Returns whether the reason differs from
    /// the last one recorded.
    mutating func noteInconsistency(_ reason: String, of group: UInt64) -> Bool {
        inconsistencies.updateValue(reason, forKey: group) != reason
    }
}
