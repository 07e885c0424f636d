package import Raft

/// One member's view of its group.
package struct GroupStatus: Sendable {
    package let group: UInt64
    package let role: Role
    package let term: Term
    package let leader: NodeID?
    package let membership: Membership
    /// The index of the current membership. A `MembershipPlan` must name it.
    package let membershipIndex: LogIndex
    package let commit: LogIndex
    package let applied: LogIndex
    package let last: LogIndex
    package let isQuiescent: Bool
    /// The member neither grants nor refuses votes, because its log may have lost entries.
    package let abstains: Bool
    /// Whether this member is a voter with the incarnation that the membership names. In a joint
    /// configuration it must vote in both halves: a newcomer doesn't count until the old half is
    /// gone.
    package let isVoter: Bool
    /// The leader's view of the other members. Empty on a member that doesn't lead.
    package let members: [MemberStatus]
    /// The entry that this member doesn't apply, because it has crashed the node repeatedly.
    package let haltedAt: LogIndex?

    init(_ group: UInt64, _ core: Replica, haltedAt: LogIndex?) {
        self.group = group
        self.haltedAt = haltedAt
        role = core.role
        term = core.term
        leader = core.leader
        membership = core.membership
        membershipIndex = core.membershipIndex
        commit = core.commit
        applied = core.applied
        last = core.lastIndex
        isQuiescent = core.isQuiescent
        abstains = core.abstains
        let configuration = core.membership.configuration
        isVoter =
            core.membership.admits(core.id, core.incarnation)
            && configuration.incoming.voters.contains(core.id)
            && (!configuration.isJoint || configuration.outgoing.voters.contains(core.id))
        members = core.memberStatuses
    }

    /// True for a voter that knows no leader. Learners don't count, because a removed learner never
    /// hears from a leader again.
    package var isLeaderless: Bool { isVoter && leader == nil }

    /// Whether no membership change is in progress, and the last one is committed.
    package var isSettled: Bool {
        membership.target == nil && !membership.configuration.isJoint && membershipIndex <= commit
    }
}
