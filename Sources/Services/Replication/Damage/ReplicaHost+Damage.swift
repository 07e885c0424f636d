internal import Raft

/// Takes one damaged replica out of service, while the others continue.
///
/// A replica whose state differs or can't be read is **fenced**: its core and all its pending
/// requests are dropped at once. Then, in order, each after the pending work on its lane:
/// 0. The journal records what the replica has acknowledged, if only the state has it. This is the
///    case after a snapshot was installed and before the log was written.
/// 1. A damaged state is wiped in one durable write. A good one is made durable.
/// 2. The journal is adjusted to that state, as at a start.
/// 3. A new core takes over. Before the replica votes, it must recover every entry that it has
///    acknowledged and lost (`LostLogEntries`).
///
/// If no other member has a copy, step 1 would delete the last one, for example on a voter that
/// waits for a snapshot. So the state is wiped only if the log is complete from the beginning,
/// which step 0 checks. Otherwise see `restartToRebuild` and `keep`.
///
/// After a crash before step 1, the damage is found again. After a later crash, startup does the
/// work of steps 2 and 3. Reports of the old core's work arrive before those of steps 1 and 2, find
/// no core, and are ignored.
extension ReplicaHost {
    func fence(_ group: UInt64, _ damage: ReplicaDamage, isGivenUp: Bool = false) {
        guard !hasFailed, let core = groups[group]?.core else {
            if isGivenUp { damaged.retiring[group]?.isGivenUp = true }
            return
        }
        guard let isCopied = damage.affectsState ? core.isCopied : true else {
            if isGivenUp { damaged.givenUp[group] = damage }
            return spare(group)
        }
        let isNeeded = !isCopied
        if isNeeded, core.baseIndex > .zero, damage.isDiskFault,
            restartToRebuild(group, damage, isGivenUp: isGivenUp)
        {
            return
        }
        if isNeeded, core.baseIndex > .zero || damaged.isOnlyCopy(group) && !isGivenUp {
            return keep(group, damage, isGivenUp)
        }
        if damage.isDiskFault { disk.noteDamage(at: tick) }
        tell(.fenced(group: group, damage))
        // Mark the replica as damaged before failing its requests, so that a caller that retries at
        // once is told to wait.
        damaged.fence(group)
        dropReplica(group)
        damaged.retiring[group] = DamagedReplicas.RetiringReplica(
            isWiped: damage.affectsState, isGivenUp: isGivenUp)
        hand(
            .note(
                group, core.durableIndex, core.term(at: core.durableIndex) ?? .zero,
                isNeeded: isNeeded))
    }

    /// Keeps the last copy of a damaged state, which the log can't fully rebuild. Readable data is
    /// still served. If a command has hit the damage, the replica goes out of service, and its data
    /// stays untouched.
    private func keep(_ group: UInt64, _ damage: ReplicaDamage, _ isGivenUp: Bool) {
        if isGivenUp { damaged.fence(group) }
        if damaged.noteOnlyCopy(group) || isGivenUp {
            tell(.onlyCopyDamaged(group: group, damage, isGivenUp: isGivenUp))
        }
        spare(group)
        if isGivenUp { dropReplica(group) }
    }

    /// Records damage without repairing it, also while it is unknown whether another copy exists.
    /// The damage will be found again. `fenceAbandoned` handles states that can't apply commands any
    /// more.
    private func spare(_ group: UInt64) {
        disk.noteDamage(at: tick)
        stateChecks.cancel(group)
        copyWasWritten(group, nil)
        step(group, .snapshotBuilt(.zero, byteCount: nil))
    }

    func fenceAbandoned() {
        for (group, damage) in damaged.givenUp.sorted(by: { $0.key < $1.key })
        where groups[group]?.core.isCopied != nil {
            damaged.givenUp[group] = nil
            fence(group, damage, isGivenUp: true)
        }
    }

    /// Handles a damaged replica that can't be rebuilt: no other member has a copy, and its own log
    /// is incomplete.
    func keepDamagedCopy(_ group: UInt64, from index: LogIndex) {
        guard let retirement = damaged.retiring.removeValue(forKey: group) else { return }
        damaged.noteOnlyCopy(group)
        tell(
            .onlyCopyDamaged(
                group: group, .logUnreadable(from: index), isGivenUp: retirement.isGivenUp))
        // A damaged replica that can't apply commands any more stays out of service, and its data
        // stays untouched.
        if !retirement.isGivenUp { enqueue(.retire(group, isWiped: false)) }
    }

    /// Handles old log entries that have become unreadable. If they are applied, only a member that
    /// is far behind would need them, and it gets a snapshot instead.
    func handleCorruptEntries(_ group: UInt64, from index: LogIndex) {
        guard let core = groups[group]?.core else { return }
        disk.noteDamage(at: tick)
        tell(.logRotted(group: group, from: index))
        renewCopyAfterLogDamage(group)
        if index > core.applied { fence(group, .logUnreadable(from: index)) }
    }

    /// Drops a group's Raft core, and abandons its pending requests and work.
    func dropReplica(_ group: UInt64) {
        guard let slot = groups.removeValue(forKey: group) else { return }
        groupsChanged()
        damaged.givenUp[group] = nil
        forgetEntries(of: slot)
        stateFlush.forget(group)
        dropWork(of: group)
        abandon(slot.requests)
        abandon(slot.changes)
        for (ticket, reader) in queries.all(of: group) {
            queries.remove(ticket)
            reader.waiter.client.answered(reader.waiter.ticket, .unknown)
        }
    }

    private func abandon(_ requests: Requests) {
        let waiters =
            requests.commandWaiters + requests.readers.map(\.waiter)
            + requests.proposed.sorted { $0.key.rawValue < $1.key.rawValue }.flatMap(\.value)
            + requests.appended.sorted { $0.key < $1.key }.map(\.value.waiter)
            + requests.asked.sorted { $0.key.rawValue < $1.key.rawValue }
            .flatMap { $0.value.map(\.waiter) }
        for waiter in waiters { waiter.client.answered(waiter.ticket, .unknown) }
    }

    /// The last step of a repair: restarts the replica once the journal and the store are ready for
    /// it.
    func reopen(_ group: UInt64, _ restart: InitialState) {
        guard damaged.unfence(group) else { return }
        var restart = restart
        // Give the new Raft core the list of peers to contact. Their replicas may be quiescent and
        // their connections are open, so nothing else would wake them.
        restart.knownPeers = peers.keys.sorted()
        do throws(InvariantViolation) { try openReplica(group, restart) } catch {
            return fail(.brokenInvariant, "group \(group): \(error)")
        }
        tell(
            .reopened(
                group: group, applied: restart.applied.index,
                missingThrough: restart.loss.through))
    }

    package func tell(_ notice: NodeEvent) {
        whenNoticed(notice)
    }
}
