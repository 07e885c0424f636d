/// Leadership transfer: dissertation section 3.10.
///
/// The leader asks the target to campaign only after the target has acknowledged the whole log as
/// durable. So the target can win at once. Proposals are refused meanwhile, or the log would keep
/// growing. Once the target is asked, this term has no lease, because the target may win at any
/// time.
extension Replica {
    mutating func startTransfer(to wanted: NodeID?, _ effects: inout Effects) {
        guard role == .leader, let target = wanted ?? bestSuccessor, mayLead(target) else {
            if let wanted {
                effects.notices.append(.transferEnded(to: wanted, succeeded: wanted == leader))
            }
            return
        }
        guard leadership.transfer?.target != target else { return }
        if isQuiescent { wake(&effects) }
        endTransfer(succeeded: false, &effects)
        leadership.transfer = LeaderState.Transfer(target: target)
    }

    /// Asks the target to campaign as soon as it has the whole log.
    mutating func continueTransfer(_ effects: inout Effects) {
        guard let transfer = leadership.transfer, !transfer.isTargetTold else { return }
        guard let position = position(of: transfer.target), mayLead(transfer.target) else {
            return endTransfer(succeeded: false, &effects)
        }
        guard peers[position].match == log.last else { return }
        leadership.transfer?.isTargetTold = true
        leadership.isLeaseVoid = true
        send(.campaignNow, to: transfer.target, &effects)
    }

    mutating func tickTransfer(_ effects: inout Effects) {
        if let transfer = leadership.transfer {
            leadership.transfer?.elapsedTicks += 1
            if transfer.elapsedTicks >= settings.electionTicks {
                endTransfer(succeeded: false, &effects)
                leadership.checksMembership = true
                if isDiskStalled { return stepDown(.diskStalled, &effects) }
            }
        } else if !isDiskFit {
            // A recent disk fault, unlike a current stall, isn't urgent. So attempts to transfer
            // leadership are spaced out, because each failed one keeps callers waiting.
            let isDue = !disk.isOnProbation || isDiskStalled || isTransferPaced
            if let successor = bestSuccessor {
                guard isDue else { return }
                effects.notices.append(.leadershipGivenUp(unfitness))
                startTransfer(to: successor, &effects)
            } else if isDiskStalled, configuration.voters.contains(where: { mayLead($0) }) {
                stepDown(.diskStalled, &effects)
            }
        } else if isTransferPaced, let own = membership[id],
            let successor = bestSuccessor, let other = membership[successor],
            other.priority > own.priority, let position = position(of: successor),
            peers[position].keptUpTicks >= 2 * settings.electionTicks
        {
            effects.notices.append(.leadershipGivenUp(.priority(successor)))
            startTransfer(to: successor, &effects)
        }
    }

    private var isTransferPaced: Bool { leadership.ticks % (4 * settings.electionTicks) == 0 }

    private var unfitness: Notice.StepDownReason { disk.takesWrites ? .diskStalled : .diskFull }

    mutating func endTransfer(succeeded: Bool, _ effects: inout Effects) {
        guard let transfer = leadership.transfer else { return }
        leadership.transfer = nil
        effects.notices.append(.transferEnded(to: transfer.target, succeeded: succeeded))
    }

    /// Checks whether the new leader is the member that this one handed over to.
    mutating func noteSuccessor(_ effects: inout Effects) {
        guard let leader, let target = handedTo else { return }
        handedTo = nil
        effects.notices.append(.transferEnded(to: target, succeeded: leader == target))
    }

    private func mayLead(_ target: NodeID) -> Bool {
        guard target != id, configuration.incoming.voters.contains(target),
            let member = membership[target], !member.isWitness, member.priority > 0,
            let position = position(of: target)
        else { return false }
        return peers[position].counts(in: membership)
    }

    /// The best successor, excluding members whose disk was last reported as bad.
    var bestSuccessor: NodeID? {
        let unfit = peers.filter { $0.diskProbeAgeTicks >= settings.diskStallTicks }
        return bestSuccessor(avoiding: NodeSet(unfit.map(\.id)))
    }

    /// Among the members that could lead now, picks the highest priority, then the longest log.
    ///
    /// The caller names the members with bad disks. A quiescent leader gets no disk reports, so its
    /// own information may be out of date.
    package func bestSuccessor(avoiding unfit: NodeSet) -> NodeID? {
        var best: (id: NodeID, priority: UInt8, match: LogIndex)?
        for peer in peers where mayLead(peer.id) && !unfit.contains(peer.id) {
            guard let priority = membership[peer.id]?.priority, peer.mode == .replicate,
                peer.silentTicks < settings.electionTicks
            else { continue }
            if let best, (best.priority, best.match) >= (priority, peer.match) { continue }
            best = (peer.id, priority, peer.match)
        }
        return best?.id
    }
}
