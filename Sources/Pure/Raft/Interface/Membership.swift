/// The members of a group, as recorded in a log entry: the configuration that decides quorums, each
/// member's properties, and the target configuration.
package struct Membership: Hashable, Sendable {
    package let configuration: Configuration
    /// Exactly the configuration's members, in ascending order.
    package let members: [Member]
    /// The configuration to reach once all its newcomers have caught up. Nil when it is reached,
    /// and during the final, joint step.
    package let target: Target?
    /// Grows when an operator recovers the group from a lost quorum. A member whose term has a
    /// newer epoch than its membership doesn't know that epoch's members yet. It neither votes nor
    /// campaigns.
    package let epoch: UInt16

    /// The bytes that each member adds to an entry's size, target included.
    package static let memberByteCount = 64

    package struct Target: Hashable, Sendable {
        package let voters: NodeSet
        package let learners: NodeSet

        package init(voters: NodeSet, learners: NodeSet) {
            self.voters = voters
            self.learners = learners
        }
    }

    /// The membership before the first member is added.
    package static let empty = Membership(configuration: .empty, members: [])

    package init(
        configuration: Configuration, members: [Member], target: Target? = nil, epoch: UInt16 = 0
    ) {
        self.configuration = configuration
        self.epoch = epoch
        self.members = members.sorted { $0.id < $1.id }
        self.target = target
        precondition(
            self.members.map(\.id) == configuration.members.map(\.self),
            "the members of \(configuration) are described once each, and no others")
    }

    /// A new group's first membership.
    package init(voters: [Member], learners: [Member] = []) throws(ConfigurationError) {
        self.init(
            configuration: try Configuration(
                voters: NodeSet(voters.map(\.id)), learners: NodeSet(learners.map(\.id))),
            members: voters + learners)
    }

    package subscript(id: NodeID) -> Member? {
        // A linear scan is enough for a handful of members.
        members.first { $0.id == id }
    }

    /// Whether this store counts in a quorum: the node is a voter, and the group has admitted this
    /// incarnation.
    package func admits(_ id: NodeID, _ incarnation: Incarnation) -> Bool {
        guard configuration.isVoter(id), let member = self[id] else { return false }
        return member.incarnation == nil || member.incarnation == incarnation
    }

    /// Whether no other voter has the group's data.
    package func isOnlyCopy(at id: NodeID) -> Bool {
        members.filter { configuration.isVoter($0.id) && !$0.isWitness }.map(\.id) == [id]
    }
}

/// The properties of one member, apart from whether it votes.
package struct Member: Hashable, Sendable {
    package let id: NodeID
    /// The store whose votes and acknowledgements count. A promotion always sets it.
    ///
    /// It is nil only before the member was first heard, for a learner, or for a founder of a group
    /// without incarnations. In the last case a wiped disk goes unnoticed.
    package var incarnation: Incarnation?
    /// Whether the member is a witness. A witness votes, and stores terms and indexes but no
    /// commands. It never leads.
    package var isWitness: Bool
    /// The preference for this member as leader. A higher priority campaigns sooner, and a leader
    /// hands over to a healthy member with a higher one. Priority 0 never leads.
    package var priority: UInt8
    /// The leader has promoted this member from learner, and demotes it if it falls behind again.
    package var isNewcomer: Bool

    package init(
        _ id: NodeID, incarnation: Incarnation? = nil, isWitness: Bool = false,
        priority: UInt8 = 1, isNewcomer: Bool = false
    ) {
        self.id = id
        self.incarnation = incarnation
        self.isWitness = isWitness
        self.priority = priority
        self.isNewcomer = isNewcomer
    }
}

/// A membership that an operator or the control plane requests. The plan names the whole target,
/// not a difference. It is refused if the configuration has changed since it was planned.
package struct MembershipPlan: Hashable, Sendable {
    /// Index of the latest membership entry that the planner saw.
    package let plannedOn: LogIndex
    package let voters: [Member]
    package let learners: [Member]

    package init(plannedOn: LogIndex, voters: [Member], learners: [Member] = []) {
        self.plannedOn = plannedOn
        self.voters = voters
        self.learners = learners
    }
}

extension Membership: CustomStringConvertible {
    /// Formats as `voters=(1 2 3) learners=(4) target=(1 2 4)`.
    package var description: String {
        var text = configuration.description
        if let target { text += " target=\(target.voters)" }
        let witnesses = NodeSet(members.filter(\.isWitness).map(\.id))
        if epoch > 0 { text += " epoch=\(epoch)" }
        if !witnesses.isEmpty { text += " witnesses=\(witnesses)" }
        return text
    }
}
