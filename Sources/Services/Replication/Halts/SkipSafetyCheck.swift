package import Raft

/// Decides from the members' reports whether an entry may be skipped.
///
/// A replica that has applied the entry may have acknowledged it, and skipping would lose that
/// write. So every member has to be halted at the entry, unless the operator vouches for it.
package struct SkipSafetyCheck: Sendable {
    package enum UnsafeReason: Equatable, Sendable {
        /// No member is halted at the entry that the operator wants to skip.
        case notHalted
        /// These members have already applied the entry that the operator wants to skip.
        case applied(NodeSet)
        /// The halted members are not a majority of the voters.
        case noMajority
        /// These members aren't known to be halted, and the operator hasn't confirmed that they
        /// never applied the entry.
        case unconfirmed(NodeSet)
    }

    private let index: LogIndex
    package private(set) var halted = NodeSet()
    private var past = NodeSet()

    package init(of index: LogIndex) {
        self.index = index
    }

    package mutating func add(_ node: NodeID, applied: LogIndex, haltedAt: LogIndex?) {
        if applied >= index {
            past = past.union([node])
        } else if haltedAt == index {
            halted = halted.union([node])
        }
    }

    /// The reason why the entry can't be skipped, or nil if it can. The operator vouches that no
    /// member in `absent` applied it.
    package func obstacle(voters: NodeSet, members: NodeSet, without absent: NodeSet)
        -> UnsafeReason?
    {
        guard !halted.isEmpty else { return .notHalted }
        guard past.isEmpty else { return .applied(past) }
        guard voters.intersection(halted).count > voters.count / 2 else { return .noMajority }
        let unconfirmed = members.subtracting(halted)
        return unconfirmed.isSubset(of: absent) ? nil : .unconfirmed(unconfirmed)
    }
}
