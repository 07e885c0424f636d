internal import Raft
internal import World

/// Snapshot work runs on its own lane. Only jobs that read or replace the state run on the state's
/// lane. A long job advances by one piece per tick, which limits its rate.
extension ReplicaHost {
    func take(_ step: SnapshotStep, of group: UInt64) {
        switch step {
        case .build: enqueue(.capture(group, .snapshot))
        case .send(let id, let target, let offset, let byteCountMax):
            enqueue(
                .send(
                    group, id, to: target, offset: offset, byteCountMax: byteCountMax, pullTerms))
        case .release(let id): enqueue(.release(group, id))
        case .install(let description) where description.byteCount == 0:
            enqueue(.install(group, description))
        case .install(let description): enqueue(.verify(group, description))
        case .discard(let id): enqueue(.discard(group, id))
        }
    }

    func enqueue(_ job: SnapshotJob) {
        snapshotQueue.append(job)
        scheduleRound()
    }

    func submitToSnapshots() {
        guard let snapshots, let batch = snapshotQueue.beginBatch() else { return }
        let (lane, host) = (lane, self)
        snapshotLane.run {
            do {
                let (reports, hasMore) = try snapshots.assumeIsolated {
                    (try $0.carryOut(batch), $0.isBusy)
                }
                lane.run {
                    host.assumeIsolated { $0.snapshotsAreDone(reports, hasMore: hasMore) }
                }
            } catch {
                lane.run { host.assumeIsolated { $0.fail(.device, "\(error)") } }
            }
        }
    }

    private func snapshotsAreDone(_ reports: [SnapshotJobResult], hasMore: Bool) {
        snapshotQueue.endBatch(hasMore: hasMore)
        for report in reports where !hasFailed { take(report) }
        if snapshotQueue.hasJobs { scheduleRound() }
    }

    private func take(_ report: SnapshotJobResult) {
        switch report {
        case .built(let group, let index, let byteCount):
            step(group, .snapshotBuilt(index, byteCount: byteCount))
        case .verified(let group, let description):
            // Install the verified snapshot after the entries that are already queued for applying.
            if groups[group] != nil { enqueue(.install(group, description)) }
        case .checked(_, let byteCount):
            let intervalCount = byteCount / settings.checkByteCountPerInterval
            stateChecks.finish(restingUntil: tick + intervalCount * settings.checkTicks)
        case .copied(let group, let description): copyWasWritten(group, description)
        case .copyDamaged(let group, let description): copyIsDamaged(group, description)
        case .compared(let group, let place, let terms):
            if isAwaited(place, group) { pull(group, place, terms) }
        case .wantsState(let group, let place):
            if isAwaited(place, group) { enqueue(.capture(group, .comparison(place))) }
        case .piece(let group, let id, let target, let offset, let piece):
            sendPiece(group, id, to: target, offset: offset, piece)
        case .pieceMissing(let group, let id, let target):
            step(group, .snapshotLost(id))
            sendMiss(group, id, to: target)
        case .pieceStored(let group, let id, let byteCount):
            step(group, .snapshotStored(id, byteCount: byteCount))
        case .cleared(let group, let found):
            logQueue.reopen(group, found)
            scheduleRound()
        case .removed(let group): isRemoved(group)
        case .damaged(let group, let damage): fence(group, damage)
        }
    }

    /// Stores a received piece of a snapshot, but only if the Raft core is waiting for it.
    func store(
        _ group: UInt64, _ id: SnapshotID, offset: UInt64, _ piece: PulledSnapshotPart
    ) {
        guard let core = groups[group]?.core, let awaited = core.awaitedPiece,
            awaited == (id, offset)
        else { return }
        if piece.heldByteCount > 0 { observer?.held(group, byteCount: piece.heldByteCount) }
        enqueue(
            .store(group, id, offset: offset, piece, byteCountLeft: core.awaitedByteCount))
    }

    /// Whether the Raft core waits for this piece of a snapshot. The check avoids holding a
    /// captured state for an abandoned snapshot.
    func isAwaited(_ place: SnapshotPullPosition, _ group: UInt64) -> Bool {
        guard let awaited = groups[group]?.core.awaitedPiece else { return false }
        return awaited == (place.id, place.offset)
    }

    /// Advances snapshot work and state checks. Called on every tick.
    func advanceSnapshots() {
        for group in snapshotQueue.takeInstalling() { enqueue(.goOnInstalling(group)) }
        if snapshotQueue.isReadyForNextPiece { enqueue(.goOn) }
        let next = stateChecks.beginIfDue(among: groupNumbers, at: tick, every: settings.checkTicks)
        guard let next else { return }
        enqueue(.capture(next, .check))
        checkCopy(next)
    }
}
