/// Recovery after a quorum is permanently lost. It is never automatic, since acknowledged entries
/// may be lost.
///
/// The operator collects `recoveryReport` from every survivor and sees which entries are at risk
/// (`atRisk`): those that may not have been committed, and those that were committed elsewhere and
/// are gone. The operator chooses the survivor with the highest last term and index, and gives it
/// `Input.recover`. That member then leads by appointment, in the first term of a new epoch, with
/// the named voters only.
///
/// The epoch is part of the term (`Term`). Former members can't act any more once they hear of it:
/// their votes and appends belong to an older term, and they vote again only after a leader has
/// sent them the new membership. A former member that has committed something else reports
/// `rebuildNeeded`.
struct RecoveryLeaderAppointment: Hashable, Sendable {
    let term: Term
    let membership: Membership
    let report: RecoveryReport
}

extension Replica {
    package var recoveryReport: RecoveryReport {
        RecoveryReport(
            id: id, incarnation: incarnation, term: term, lastIndex: log.last,
            lastTerm: log.lastTerm, commit: commit, membership: membership, abstains: abstains,
            damagedThrough: loss.through, leader: leaderHeard)
    }

    /// The leader that this member has recently heard from. Such a leader has a quorum, even if
    /// this member can't reach any other member.
    private var leaderHeard: NodeID? {
        role == .follower && leaderSilentTicks < settings.electionTicks ? leader : nil
    }

    mutating func recover(_ plan: RecoveryPlan, _ effects: inout Effects) {
        if let reason = refusal(of: plan) {
            return effects.notices.append(.recoveryRefused(reason))
        }
        let report = recoveryReport
        let voters = plan.voters.sorted { $0.id < $1.id }
        guard let founder = voters.firstIndex(where: { $0.id == id }),
            let configuration = try? Configuration(voters: NodeSet(voters.map(\.id)))
        else { return }
        becomeFollower(Term(epoch: plan.epoch, founder: founder), leader: nil, &effects)
        vote = id
        discardIncoming(&effects)
        isRebuildNeeded = false
        loss = LostLogEntries()
        let membership = Membership(
            configuration: configuration, members: voters, epoch: plan.epoch)
        appointment = RecoveryLeaderAppointment(term: term, membership: membership, report: report)
    }

    /// Starts to lead after an operator's recovery, once the new term is durable. If a crash lost
    /// the term, a second appointment in the same epoch could write different entries at the same
    /// indexes.
    mutating func leadAsAppointed(_ effects: inout Effects) {
        guard let appointment, isHardStateDurable else { return }
        self.appointment = nil
        guard appointment.term == term, role == .follower, leader == nil else { return }
        // The appointed leader's first entry is the new membership. Committing it also commits all
        // earlier entries.
        lead(with: .membership(appointment.membership), &effects)
        effects.notices.append(.recovered(appointment.report))
    }

    private func refusal(of plan: RecoveryPlan) -> String? {
        guard let own = plan.voters.first(where: { $0.id == id }) else {
            return "member \(id) is not among the recovered voters; ask one that is"
        }
        if own.isWitness || isWitness {
            return "member \(id) is a witness and has no data; recover with a full member"
        }
        if own.incarnation != nil && own.incarnation != incarnation {
            return "member \(id) has store \(incarnation), not the one named; report again"
        }
        if NodeSet(plan.voters.map(\.id)).count != plan.voters.count {
            return "a member is named twice; name each once"
        }
        if plan.epoch <= term.epoch {
            return "epoch \(plan.epoch) is not above \(term.epoch); collect the reports again"
        }
        if incoming?.isInstalling == true {
            return "a snapshot is being installed; wait until it is"
        }
        if role == .leader && commit >= leadership.termStart {
            return "member \(id) leads a working quorum; there is nothing to recover"
        }
        if let leaderHeard {
            return "member \(id) hears its leader, member \(leaderHeard); ask there"
        }
        return nil
    }
}
