/// A step from one configuration to the next, and its effect on the progress that the leader
/// tracks.
///
/// This value has no side effects: the caller appends the configuration to its log. Before that it
/// has made sure that no other change is in flight, and that the leader has committed an entry of
/// its own term. Without that entry, changes of two leaders could pass each other. This flaw was
/// found in single-server changes in 2015; `ConcurrentChangesSlowTests` shows it.
package struct ConfigurationChange: Hashable, Sendable {
    package let configuration: Configuration
    /// Members whose progress is reset. This includes members that the same change removes and adds
    /// again, because the old progress says nothing about the new log.
    package let started: NodeSet
    /// Members whose progress the leader no longer tracks.
    package let dropped: NodeSet
}

/// A change to one member. Each is idempotent: adding an existing voter, or removing a non-member,
/// changes nothing.
package enum MemberChange: Hashable, Sendable {
    /// Adds a voter, or promotes a learner, which keeps its progress.
    case addVoter(NodeID)
    /// Adds a learner, or demotes a voter, which keeps its progress.
    case addLearner(NodeID)
    case remove(NodeID)
}

extension Configuration {
    /// Changes one voter, or none, in one step. Any number of learners may change with it.
    ///
    /// This is safe without a joint state because majorities of sets that differ by one voter
    /// intersect.
    package func simple(
        _ changes: [MemberChange]
    ) throws(ConfigurationChangeError) -> ConfigurationChange {
        guard !isJoint else { throw .joint(self) }
        var draft = ConfigurationDraft(of: self)
        for change in changes { draft.apply(change) }
        guard !draft.incoming.isEmpty else { throw .noVoterLeft }
        let changed = incoming.voters.subtracting(draft.incoming)
            .union(draft.incoming.subtracting(incoming.voters))
        guard changed.count <= 1 else { throw .severalVoters(changed) }
        return draft.change(autoLeave: false)
    }

    /// Enters joint consensus. The changes apply to the new set of voters, and the current voters
    /// keep their vote until `leavingJoint`.
    package func enteringJoint(
        _ changes: [MemberChange], autoLeave: Bool
    ) throws(ConfigurationChangeError) -> ConfigurationChange {
        guard !isJoint else { throw .joint(self) }
        guard !incoming.voters.isEmpty else { throw .noVoterYet }
        var draft = ConfigurationDraft(of: self)
        draft.outgoing = draft.incoming
        for change in changes { draft.apply(change) }
        guard !draft.incoming.isEmpty else { throw .noVoterLeft }
        return draft.change(autoLeave: autoLeave)
    }

    /// Leaves joint consensus: only the new voters remain. The members in `learnersNext` become
    /// learners.
    package func leavingJoint() throws(ConfigurationChangeError) -> ConfigurationChange {
        guard isJoint else { throw .notJoint(self) }
        var draft = ConfigurationDraft(of: self)
        draft.outgoing = []
        draft.learners = learners.union(learnersNext)
        draft.learnersNext = []
        return draft.change(autoLeave: false)
    }

    /// The changes that lead to exactly these voters and learners.
    package func changes(toVoters voters: NodeSet, learners: NodeSet) -> [MemberChange] {
        precondition(voters.intersection(learners).isEmpty, "a member either votes or learns")
        return members.subtracting(voters).subtracting(learners).map(MemberChange.remove)
            + voters.subtracting(incoming.voters).map(MemberChange.addVoter)
            + learners.subtracting(self.learners).map(MemberChange.addLearner)
    }
}

/// A configuration while it is being changed.
private struct ConfigurationDraft {
    let original: Configuration
    var incoming: NodeSet
    var outgoing: NodeSet
    var learners: NodeSet
    var learnersNext: NodeSet
    private var started: NodeSet = []

    init(of original: Configuration) {
        self.original = original
        incoming = original.incoming.voters
        outgoing = original.outgoing.voters
        learners = original.learners
        learnersNext = original.learnersNext
    }

    mutating func apply(_ change: MemberChange) {
        switch change {
        case .addVoter(let id):
            if !isTracked(id) { started.insert(id) }
            remove(id)
            incoming.insert(id)
        case .addLearner(let id):
            if !isTracked(id) { started.insert(id) }
            remove(id)
            // A voter of the old configuration still votes during joint consensus, and so can't be
            // a learner at the same time.
            if outgoing.contains(id) { learnersNext.insert(id) } else { learners.insert(id) }
        case .remove(let id):
            remove(id)
            if !isTracked(id) { started.remove(id) }
        }
    }

    private mutating func remove(_ id: NodeID) {
        incoming.remove(id)
        learners.remove(id)
        learnersNext.remove(id)
    }

    private func isTracked(_ id: NodeID) -> Bool {
        incoming.contains(id) || outgoing.contains(id) || learners.contains(id)
    }

    func change(autoLeave: Bool) -> ConfigurationChange {
        let configuration = Configuration(
            changedIncoming: incoming, outgoing: outgoing, learners: learners,
            learnersNext: learnersNext, autoLeave: autoLeave)
        return ConfigurationChange(
            configuration: configuration, started: started,
            dropped: original.members.subtracting(configuration.members))
    }
}

/// The reason why a change was refused. The configuration is unchanged.
package enum ConfigurationChangeError: Error, Hashable, Sendable {
    case joint(Configuration)
    case notJoint(Configuration)
    case noVoterYet
    case noVoterLeft
    case severalVoters(NodeSet)
}

extension ConfigurationChangeError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .joint(let configuration):
            "another change is in flight (\(configuration)); wait until the joint state is left"
        case .notJoint(let configuration):
            "there is no joint state to leave (\(configuration)); the change has already ended"
        case .noVoterYet:
            "the group has no voters yet; add the first one with a simple change"
        case .noVoterLeft:
            "no voter would be left, and with it nobody to decide; keep or add at least one"
        case .severalVoters(let ids):
            "voters \(ids) would change in one step, which is safe for one voter only; "
                + "enter a joint state"
        }
    }
}
