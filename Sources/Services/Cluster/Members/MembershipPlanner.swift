package import Raft

/// One step that brings the groups' memberships in line with the cluster's table of nodes.
package enum MembershipStep: Equatable, Sendable {
    /// Changes the membership of a group that this node leads.
    case change(group: UInt64, to: NodeSet, learners: NodeSet = [], plannedOn: LogIndex)
    /// Transfers leadership to the best of these nodes, because this node is leaving the group.
    case handOver(group: UInt64, to: NodeSet)
    /// Records a shard's voters, and the index of that membership in the shard's log.
    case note(shard: UInt64, NodeSet, at: LogIndex)
    /// Allows drives to be placed on a new shard.
    case serve(shard: UInt64)
    /// Activates a new node that has joined all its groups.
    case activate(NodeID)
    /// Marks a leaving node as drained, because it no longer votes in any group.
    case declareDrained(NodeID)
}

/// Plans the steps that lead to the assigned members of each group (`VoterAssignment`). It has no
/// side effects. Each leader plans for its own groups, and the leader of the control group does the
/// rest. Plans name the configuration that they are based on, so repeated or concurrent ones do no
/// harm.
///
/// 1. Nodes with the metadata or the gateway role are members of the control group while it has
///    room. Those without a vote are learners, and so are leaving nodes. All other nodes follow it
///    from outside (`GroupReconciler`). Other groups have only voters.
/// 2. A group adds a node before it removes one, and changes one voter at a time. So at most one
///    new member has to catch up, new members never form a quorum, and a group has at most one
///    surplus member.
/// 3. A group never removes its last voter. It removes a voter only if most other voters respond
///    and have the leader's log: a node with a new disk responds, but its replicas are empty.
/// 4. A leaving node hands over leadership before it is removed.
/// 5. An unreachable new member is replaced by another node, if there is one.
package enum MembershipPlanner {
    /// Seven voters survive the loss of three. More would only slow each write.
    package static let voterCountMax = 7
    /// The most members that Raft supports.
    package static let memberCountMax = 64

    package static func steps(_ view: ClusterView, controlGroup: UInt64) -> [MembershipStep] {
        let assignment = VoterAssignment(view, controlGroup: controlGroup)
        guard !assignment.control.isEmpty else { return [] }  // Invariant 3: keep the last voter.
        var steps: [MembershipStep] = []
        for group in view.led {
            let wanted = assignment.voters(of: group.number)
            // If all nodes of a region are draining, its shards stay where they are.
            if wanted.isEmpty, !view.regions.isEmpty { continue }
            let away = NodeSet(view.nodes.filter(\.isAway).map(\.id))
            let heirs = group.present.intersection(wanted).subtracting(away)
            if !wanted.contains(view.own), !heirs.isEmpty {
                steps.append(.handOver(group: group.number, to: heirs))
                continue
            }
            var goal = Goal(voters: wanted, away: away, behind: group.behind, own: view.own)
            if group.number == controlGroup { goal.readers = assignment.readers }
            if group.takesPlans, let next = next(group, towards: goal) {
                steps.append(
                    .change(
                        group: group.number, to: next.voters, learners: next.learners,
                        plannedOn: group.plannedOn))
            }
            if let noted = view.members[group.number], group.takesPlans,
                group.present == group.voters,
                noted != group.present
                    || view.membershipIndexes[group.number] ?? group.plannedOn != group.plannedOn
            {
                steps.append(.note(shard: group.number, group.present, at: group.plannedOn))
            }
            if view.starting.contains(group.number), group.takesPlans, group.present == wanted {
                steps.append(.serve(shard: group.number))
            }
        }
        guard let control = view.led.first(where: { $0.number == controlGroup }),
            let unlisted = view.unlisted, !unlisted.isEmpty
        else { return steps }
        let present = control.present.union(control.learners)
        for node in view.nodes {
            switch node.state {
            case .joining:
                let isOutside =
                    !assignment.control.contains(node.id) && !assignment.readers.contains(node.id)
                let isThere =
                    (isOutside ? node.isReached : present.contains(node.id))
                    && (!assignment.control.contains(node.id) || unlisted.contains(node.id))
                    && view.members.allSatisfy { shard, members in
                        members.contains(node.id) || !assignment.voters(of: shard).contains(node.id)
                    }
                if isThere { steps.append(.activate(node.id)) }
            case .draining:
                let isGone =
                    !control.present.union(unlisted).contains(node.id)
                    && view.members.values.allSatisfy { !$0.contains(node.id) }
                if isGone { steps.append(.declareDrained(node.id)) }
            case .active, .drained, .removed: break
            }
        }
        return steps
    }

    private struct Goal {
        let voters: NodeSet
        var readers: NodeSet = []
        let away: NodeSet
        let behind: NodeSet
        /// This node, which leads the group and never removes itself.
        let own: NodeID

        func hasMajority(of voters: NodeSet) -> Bool {
            voters.subtracting(away).subtracting(behind).count > voters.count / 2
        }
    }

    /// The group's next membership (invariant 2). Nil if the group has reached the goal or is on
    /// its way.
    private static func next(
        _ group: ClusterView.Group, towards goal: Goal
    ) -> (voters: NodeSet, learners: NodeSet)? {
        func plan(_ voters: NodeSet) -> (voters: NodeSet, learners: NodeSet) {
            (voters, goal.readers.subtracting(voters))
        }
        let newcomers = goal.voters.subtracting(group.present).subtracting(goal.away)
        let underway = group.voters.subtracting(group.present)
        if !underway.isEmpty {
            let isWanted = underway.isSubset(of: goal.voters)
            let isHeard = underway.intersection(goal.away).isEmpty
            if isWanted && (isHeard || newcomers.isEmpty) { return nil }
            // Invariant 2: one voter changes at a time. Making a leaving node a voter again is
            // better than having too few voters.
            if newcomers.isEmpty {
                let isFull = goal.voters.isSubset(of: group.present)
                return isHeard && !isFull ? nil : plan(group.present)
            }
        }
        let isOneTooMany = group.present.count > goal.voters.count
        let leavers = group.present.subtracting(goal.voters).subtracting([goal.own])
        // Remove unreachable voters first: while they count toward the quorum, fewer of the others
        // may fail.
        let dead = leavers.intersection(goal.away)
        for leaver in Array(dead) + leavers.subtracting(dead) where isOneTooMany {
            let left = group.present.subtracting([leaver])
            // Invariant 3: the remaining voters need a quorum. Removing an unreachable voter costs
            // nothing.
            if goal.hasMajority(of: left) || goal.away.contains(leaver) { return plan(left) }
        }
        if let newcomer = newcomers.first { return plan(group.present.union([newcomer])) }
        let settled = plan(group.present)
        return settled.learners == group.learners ? nil : settled
    }
}
