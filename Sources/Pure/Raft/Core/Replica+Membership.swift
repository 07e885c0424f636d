/// Membership, by joint consensus only (Raft paper section 6).
///
/// A configuration takes effect when it is appended and is undone when it is truncated. The leader
/// approaches the target by itself, one committed entry at a time. A new leader finds in its log
/// how far the change has come:
///
/// 1. newcomers are added as learners, and the target is recorded;
/// 2. when all of them have kept up for a while, the joint configuration is entered;
/// 3. when that is committed, it is left. A last message notifies the removed members.
///
/// The same steps demote a voter that has lost its disk to a learner, and promote it again.
extension Replica {
    mutating func changeMembership(
        _ id: ProposalID, _ plan: MembershipPlan, _ effects: inout Effects
    ) {
        if let refusal = refusal(of: plan) {
            return effects.answers.append(ProposalAnswer(id: id, outcome: .refused(refusal)))
        }
        if isQuiescent { wake(&effects) }
        let voters = NodeSet(plan.voters.map(\.id))
        let learners = NodeSet(plan.learners.map(\.id))
        let target = Membership.Target(voters: voters, learners: learners)
        let described = describe(plan)
        if voters.isSubset(of: configuration.incoming.voters) {
            advance(to: target, described: described, &effects)
        } else {
            let added = voters.union(learners).subtracting(configuration.voters)
            change(
                configuration.simple, added.map(MemberChange.addLearner), described: described,
                target: target, &effects)
        }
        noteAppended(id)
        effects.answers.append(
            ProposalAnswer(id: id, outcome: .appended(membershipIndex, term)))
    }

    private func refusal(of plan: MembershipPlan) -> Refusal? {
        guard role == .leader else { return .notLeader(leader: leader) }
        guard commit >= leadership.termStart else { return .leaderTooNew }
        if let target = leadership.transfer?.target { return .transferring(to: target) }
        guard membershipIndex <= commit, !configuration.isJoint else {
            return .changeInFlight(membershipIndex)
        }
        guard plan.plannedOn == membershipIndex else {
            return .configurationMoved(to: membershipIndex)
        }
        guard !plan.voters.isEmpty else { return .noVoters }
        let all = plan.voters + plan.learners
        guard NodeSet(all.map(\.id)).count == all.count else {
            return .voterAndLearner(
                NodeSet(all.map(\.id).filter { id in all.count { $0.id == id } > 1 }))
        }
        let count = NodeSet(all.map(\.id)).union(configuration.members).count
        guard count <= settings.memberCountMax else {
            return .tooManyMembers(count: count, countMax: settings.memberCountMax)
        }
        guard plan.voters.contains(where: { !$0.isWitness && $0.priority > 0 }) else {
            return .onlyWitnesses
        }
        for member in all {
            if let known = membership[member.id], known.isWitness != member.isWitness {
                return .witnessChanged(member.id)
            }
        }
        return nil
    }

    /// The plan's members, with the known incarnations of the members that stay.
    private func describe(_ plan: MembershipPlan) -> [Member] {
        let planned = (plan.voters + plan.learners).map { member in
            var member = member
            if let known = membership[member.id] {
                member.incarnation = known.incarnation
                member.isNewcomer = known.isNewcomer
            }
            return member
        }
        let ids = NodeSet(planned.map(\.id))
        return planned + membership.members.filter { !ids.contains($0.id) }
    }

    // MARK: Steps toward the target

    /// Takes the next step towards the target membership, if the previous step is committed.
    mutating func continueMembership(_ effects: inout Effects) {
        guard leadership.checksMembership, membershipIndex <= commit,
            commit >= leadership.termStart, leadership.transfer == nil
        else { return }
        leadership.checksMembership = false
        if configuration.isJoint { return leaveJoint(&effects) }
        guard configuration.incoming.voters.contains(id) else { return leaveRemoved(&effects) }
        let membership = membership
        for peer in peers
        where configuration.isVoter(peer.id)
            && (peer.isDistrusted(in: membership) || hasFallenBehind(peer))
        {
            if demote(peer.id, &effects) { return }
        }
        if let target = membership.target, hasCaughtUp(target) {
            return advance(to: target, described: membership.members, &effects)
        }
        endProbation(&effects)
    }

    /// Ends the probation (during which lagging causes demotion) of new voters that have kept up
    /// long enough since their promotion. They then keep their vote through any outage. This is
    /// recorded in the log, or each new leader would restart the probation.
    private mutating func endProbation(_ effects: inout Effects) {
        let described = membership.members.map { member in
            var member = member
            if member.isNewcomer && hasProvenItself(member.id) { member.isNewcomer = false }
            return member
        }
        guard described != membership.members else { return }
        change(
            configuration.simple, [], described: described, target: membership.target, &effects)
    }

    private func hasProvenItself(_ member: NodeID) -> Bool {
        if member == id { return leadership.ticks >= settings.probationTicks }
        guard let position = position(of: member) else { return false }
        return peers[position].keptUpTicks >= settings.probationTicks
    }

    /// Enters the joint configuration that leads to the target. If no voter changes, enters the
    /// target directly.
    private mutating func advance(
        to target: Membership.Target, described: [Member], _ effects: inout Effects
    ) {
        let voters = configuration.incoming.voters
        let described = described.map { member in
            var member = member
            if target.voters.contains(member.id) && !voters.contains(member.id) {
                // Record the promoted member's incarnation, so that only votes from the store that
                // caught up count.
                member.incarnation = position(of: member.id).flatMap { peers[$0].incarnation }
                member.isNewcomer = true
            }
            return member
        }
        for newcomer in target.voters.subtracting(voters) {
            // Restart the count of ticks for which the promoted member has kept up: its probation
            // begins.
            if let position = position(of: newcomer) { peers[position].keptUpTicks = 0 }
        }
        let changes = configuration.changes(toVoters: target.voters, learners: target.learners)
        if target.voters == voters {
            change(configuration.simple, changes, described: described, target: nil, &effects)
        } else {
            enterJoint(changes, described: described, target: nil, &effects)
        }
    }

    private mutating func enterJoint(
        _ changes: [MemberChange], described: [Member], target: Membership.Target?,
        _ effects: inout Effects
    ) {
        let configuration = configuration
        change(
            { changes throws(ConfigurationChangeError) in
                try configuration.enteringJoint(changes, autoLeave: true)
            }, changes, described: described, target: target, &effects)
    }

    private mutating func leaveJoint(_ effects: inout Effects) {
        let configuration = configuration
        // A member that was demoted for a lost disk is now a learner, so it may rejoin with any
        // store incarnation.
        let described = membership.members.map { member in
            var member = member
            if member.incarnation == .void {
                member.incarnation = nil
                if let position = position(of: member.id) { peers[position].isRolledBack = false }
            }
            return member
        }
        change(
            { _ throws(ConfigurationChangeError) in try configuration.leavingJoint() }, [],
            described: described, target: membership.target, &effects)
    }

    /// Demotes a voter to a learner. The target still lists the member as a voter, so it is
    /// promoted again automatically.
    ///
    /// Returns false, and does nothing, if the group can't commit that. The entry alone would keep
    /// the voter out of later elections, and a group that needs its vote would never have a leader
    /// again.
    private mutating func demote(_ lost: NodeID, _ effects: inout Effects) -> Bool {
        let voters = configuration.incoming.voters
        guard
            membership.members.contains(where: {
                $0.id != lost && voters.contains($0.id) && !$0.isWitness
            })
        else { return false }
        let target =
            membership.target
            ?? Membership.Target(voters: voters, learners: configuration.learners)
        let hasLostItsStore = peers.contains { $0.id == lost && $0.isDistrusted(in: membership) }
        let described = membership.members.map { member in
            var member = member
            if member.id == lost {
                // The outgoing half of the joint configuration still counts the member. If the
                // member has lost its store, its vote is void: neither the old nor the new store
                // has all the member's votes and acknowledgements. A member that is only slow keeps
                // its vote, because one of two voters can't decide alone.
                if hasLostItsStore { member.incarnation = .void }
                member.isNewcomer = false
            }
            return member
        }
        let changes = [MemberChange.addLearner(lost)]
        guard let next = try? configuration.enteringJoint(changes, autoLeave: true).configuration,
            hearsQuorum(of: next)
        else { return false }
        enterJoint(changes, described: described, target: target, &effects)
        return true
    }

    /// Steps down, because the committed configuration no longer has this leader as a voter.
    private mutating func leaveRemoved(_ effects: inout Effects) {
        if let successor = bestSuccessor {
            send(.campaignNow, to: successor, &effects)
        }
        stepDown(.removed, &effects)
    }

    /// Stops a removed follower once its leader reports that the removal is committed. Its callers
    /// would otherwise wait for a leader that no longer contacts it. Receiving the entries isn't
    /// enough, because the old configuration may still need its acknowledgements.
    mutating func endIfRemoved(_ effects: inout Effects) {
        let configuration = configuration
        guard leader != nil, membershipIndex <= commit,
            configuration.outgoing.voters.contains(id),
            !configuration.incoming.voters.contains(id), !configuration.learnersNext.contains(id)
        else { return }
        loseProposals(&effects)
        becomeFollower(term, leader: nil, &effects)
    }

    private mutating func change(
        _ step: ([MemberChange]) throws(ConfigurationChangeError) -> ConfigurationChange,
        _ changes: [MemberChange], described: [Member], target: Membership.Target?,
        _ effects: inout Effects
    ) {
        let change: ConfigurationChange
        do { change = try step(changes) } catch {
            return fail("a change that was checked before is refused: \(error)")
        }
        guard membershipIndex <= commit else {
            return fail("change at \(log.last + 1) while \(membershipIndex) is in flight")
        }
        let next = Membership(
            configuration: change.configuration,
            members: described.filter { change.configuration.isMember($0.id) }, target: target,
            epoch: membership.epoch)
        appendMembership(next, &effects)
    }

    mutating func appendMembership(_ next: Membership, _ effects: inout Effects) {
        for position in peers.indices where next[peers[position].id] == nil {
            sendLast(to: position, &effects)
        }
        appendOwn(.membership(next), &effects)
        trackMembers()
        leadership.checksMembership = true
        effects.notices.append(.membershipChanged(membershipIndex))
        // Contact new members at once, so that they learn who leads.
        startHeartbeatRound(&effects)
    }

    // MARK: Keeping up

    /// A member keeps up if it has all entries that the leader had one election timeout ago. So
    /// bursts and slow moments don't count against it, and a member that never quite reaches the
    /// end doesn't count as caught up.
    mutating func updateCatchUpStatus() {
        if leadership.ticks % settings.electionTicks == 0 {
            leadership.lastBefore = leadership.lastNow
            leadership.lastNow = log.last
        }
        for position in peers.indices {
            let isKeepingUp =
                peers[position].silentTicks < settings.electionTicks
                && peers[position].mode == .replicate
                && peers[position].match >= leadership.lastBefore
            peers[position].keptUpTicks = isKeepingUp ? peers[position].keptUpTicks + 1 : 0
            peers[position].behindTicks = isKeepingUp ? 0 : peers[position].behindTicks + 1
        }
        leadership.checksMembership = true
    }

    private func hasCaughtUp(_ target: Membership.Target) -> Bool {
        target.voters.subtracting(configuration.incoming.voters).allSatisfy { newcomer in
            guard let position = position(of: newcomer) else { return false }
            return peers[position].keptUpTicks >= settings.promotionTicks
                && peers[position].incarnation != nil
        }
    }

    private func hasFallenBehind(_ peer: Progress) -> Bool {
        (membership[peer.id]?.isNewcomer ?? false) && peer.behindTicks >= settings.probationTicks
    }
}
