/// Idle groups. When everything is replicated, committed, applied and acknowledged everywhere, the
/// leader asks all members to become quiescent. They then count no ticks until something happens.
/// So a node that hosts thousands of groups spends nothing on the idle ones.
///
/// This is safe in any interleaving, because quiescent members only *wait*: a member that missed
/// the request times out and asks for votes, which wakes the others. The caller wakes a group whose
/// leader's node it believes dead (`Input.wake`).
extension Replica {
    mutating func tickQuiescence(_ effects: inout Effects) {
        guard role == .leader, settings.quiescenceTicks > 0 else { return }
        idleTicks = isIdle ? idleTicks + 1 : 0
        guard idleTicks >= settings.quiescenceTicks else { return }
        startHeartbeatRound(&effects, asksQuiescence: true)
        isQuiescent = true
        releaseBuilt(&effects)
        // The leader's clock stops now, so drop the lease, which would otherwise never expire.
        leadership.leaseStartTick = nil
        leadership.rounds.removeAll(keepingCapacity: true)
        effects.notices.append(.quiesced)
    }

    private var isIdle: Bool {
        guard commit == log.last, applied == log.last, log.durable == log.last, readers.isEmpty,
            leadership.transfer == nil, incoming == nil, !membership.configuration.isJoint,
            membership.target == nil,
            // Don't become quiescent while a new voter is on probation: the probation is timed by
            // the leader's ticks, which would stop.
            !membership.members.contains(where: \.isNewcomer)
        else { return false }
        return peers.allSatisfy {
            $0.match == log.last && $0.mode == .replicate && $0.commitSent == commit
                && $0.silentTicks < settings.electionTicks && !$0.isDistrusted(in: membership)
        }
    }

    mutating func followIntoQuiescence(_ heartbeat: Heartbeat, _ effects: inout Effects) {
        guard settings.quiescenceTicks > 0, heartbeat.commit == log.last, commit == log.last,
            log.durable == log.last, verified == log.last, readers.isEmpty, incoming == nil,
            // Stay awake while proposals are forwarded, because they need ticks to time out.
            !proposals.awaitsAnswers
        else { return }
        isQuiescent = true
        releaseBuilt(&effects)
        effects.notices.append(.quiesced)
    }

    /// Releases the built snapshot. No member needs it, and its timeout doesn't run in a quiescent
    /// group.
    private mutating func releaseBuilt(_ effects: inout Effects) {
        guard let built else { return }
        self.built = nil
        effects.snapshots.append(.release(built.description.id))
    }

    mutating func wake(_ effects: inout Effects) {
        guard isQuiescent else { return }
        isQuiescent = false
        idleTicks = 0
        effects.notices.append(.woke)
        electionElapsedTicks = 0
        guard role == .leader else { return }
        for position in peers.indices { peers[position].silentTicks = 0 }
        startHeartbeatRound(&effects)
    }
}
