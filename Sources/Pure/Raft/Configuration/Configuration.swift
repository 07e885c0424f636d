/// The voters and learners of a group.
///
/// While `outgoing` is not empty the configuration is **joint** (section 6 of the Raft paper,
/// C-old,new): votes, commits and reads need a majority of `incoming` and one of `outgoing`.
///
/// Invariants, checked whenever a configuration is created:
/// 1. A learner is a voter in neither half.
/// 2. `learnersNext` are voters of `outgoing` and not of `incoming`: they can't be learners yet,
///    because their vote still counts, and become learners when the joint state is left.
/// 3. `learnersNext` and `autoLeave` are used in a joint configuration only.
/// 4. A joint configuration has incoming voters. Only the configuration before the first member
///    has no voters at all.
package struct Configuration: Hashable, Sendable {
    package let quorum: JointMajority
    /// Members that receive the log but count in no quorum.
    package let learners: NodeSet
    /// Voters that become learners when the joint state is left.
    package let learnersNext: NodeSet
    /// Whether the leader leaves the joint configuration automatically once that is committed.
    package let autoLeave: Bool

    /// The configuration before the first member is added.
    package static let empty = Configuration(
        uncheckedIncoming: [], outgoing: [], learners: [], learnersNext: [], autoLeave: false)

    /// Creates and validates a configuration that comes from a disk or a peer.
    package init(
        voters incoming: NodeSet, outgoing: NodeSet = [], learners: NodeSet = [],
        learnersNext: NodeSet = [], autoLeave: Bool = false
    ) throws(ConfigurationError) {
        self.init(
            uncheckedIncoming: incoming, outgoing: outgoing, learners: learners,
            learnersNext: learnersNext, autoLeave: autoLeave)
        if let flaw { throw flaw }
    }

    /// Creates a configuration that results from a change. An invalid configuration is a bug.
    init(
        changedIncoming incoming: NodeSet, outgoing: NodeSet, learners: NodeSet,
        learnersNext: NodeSet, autoLeave: Bool
    ) {
        self.init(
            uncheckedIncoming: incoming, outgoing: outgoing, learners: learners,
            learnersNext: learnersNext, autoLeave: autoLeave)
        precondition(flaw == nil, "a change broke the configuration's invariants")
    }

    private init(
        uncheckedIncoming incoming: NodeSet, outgoing: NodeSet, learners: NodeSet,
        learnersNext: NodeSet, autoLeave: Bool
    ) {
        quorum = JointMajority(incoming: Majority(incoming), outgoing: Majority(outgoing))
        self.learners = learners
        self.learnersNext = learnersNext
        self.autoLeave = autoLeave
    }

    private var flaw: ConfigurationError? {
        let both = learners.intersection(voters)
        if !both.isEmpty { return .learnersVote(both) }
        let misplaced = learnersNext.subtracting(outgoing.voters.subtracting(incoming.voters))
        if !misplaced.isEmpty { return .learnersNextNotLeaving(misplaced) }
        if autoLeave && !isJoint { return .nothingToLeave }
        if incoming.voters.isEmpty && (isJoint || !learners.isEmpty) { return .noVoters }
        return nil
    }
}

extension Configuration {
    package var isJoint: Bool { !outgoing.voters.isEmpty }

    /// The voters of the new configuration.
    package var incoming: Majority { quorum.incoming }

    /// The voters of the old configuration; empty unless the configuration is joint.
    package var outgoing: Majority { quorum.outgoing }

    /// The voters of both the old and the new configuration.
    package var voters: NodeSet { quorum.voters }

    /// All members that receive the log. `learnersNext` are among the outgoing voters.
    package var members: NodeSet { voters.union(learners) }

    package func isVoter(_ id: NodeID) -> Bool {
        incoming.voters.contains(id) || outgoing.voters.contains(id)
    }

    package func isMember(_ id: NodeID) -> Bool {
        isVoter(id) || learners.contains(id)
    }

    /// The highest index that a quorum has acknowledged. In joint consensus, that takes a majority
    /// of both the old and the new voters.
    package func committedIndex(_ acknowledged: (NodeID) -> LogIndex) -> LogIndex {
        quorum.committedIndex(acknowledged)
    }

    /// The result of a vote. In joint consensus, it is won when both the old and the new voters
    /// have a majority for it, and lost as soon as either set can't reach one.
    package func outcome(_ vote: (NodeID) -> Bool?) -> VoteOutcome {
        quorum.outcome(vote)
    }
}

extension Configuration: CustomStringConvertible {
    /// Formats as `voters=(2 3)&&(1) learners=(4) learners_next=(1) autoleave`.
    package var description: String {
        var text = "voters=\(quorum)"
        if !learners.isEmpty { text += " learners=\(learners)" }
        if !learnersNext.isEmpty { text += " learners_next=\(learnersNext)" }
        if autoLeave { text += " autoleave" }
        return text
    }
}

/// The reason why a set of members is not a valid configuration.
package enum ConfigurationError: Error, Hashable, Sendable {
    case learnersVote(NodeSet)
    case learnersNextNotLeaving(NodeSet)
    case nothingToLeave
    case noVoters
}

extension ConfigurationError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .learnersVote(let ids):
            "\(ids) are named as learners and as voters; name each member once"
        case .learnersNextNotLeaving(let ids):
            "\(ids) are to become learners later, but are not voters on their way out; "
                + "name them as learners"
        case .nothingToLeave:
            "the configuration is to leave its joint state by itself, but is not joint"
        case .noVoters:
            "the configuration has members but no voter; name at least one"
        }
    }
}
