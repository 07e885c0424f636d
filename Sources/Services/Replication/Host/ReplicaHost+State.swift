internal import KeyValue
internal import Raft
internal import Schema
internal import World

/// The host's work with the store: one batch of jobs at a time, on the state's lane (invariant 1).
/// Flushes run concurrently.
extension ReplicaHost {
    func submitToState() {
        guard let state, !mayDelayApplying, let batch = stateQueue.beginBatch(at: tick) else {
            return
        }
        let (lane, stateLane, host, stateFolder) = (lane, stateLane, self, stateFolder)
        stateLane.run {
            do {
                let began = stateLane.clock.now()
                let outcome = try state.assumeIsolated { try $0.carryOut(batch) }
                let time = stateLane.clock.now() - began
                lane.run { host.assumeIsolated { $0.stateIsDone(outcome, in: time) } }
            } catch {
                let isDamaged = stateFolder?.markDamaged(after: error) == true
                let kind: NodeFailure.Kind =
                    isDamaged ? .damagedStore : error is EntryTooNew ? .tooOld : .device
                lane.run { host.assumeIsolated { $0.fail(kind, "\(error)") } }
            }
        }
    }

    private func stateIsDone(_ outcome: Applier.Outcome, in time: Duration) {
        stateQueue.endBatch(isFull: outcome.isFull)
        stateStatistics = outcome.statistics
        meter?.stateWorked(outcome.work(in: time))
        timeSeen = max(timeSeen, outcome.timeLatest)
        noteClock(outcome.clockLatest)
        let unfinished = outcome.left.filter { $0.group.map(mayWrite) ?? true }
        stateQueue.hold(unfinished)
        for report in outcome.reports where !hasFailed {
            if let meter, case .applied(let group, _, _, let entries) = report {
                meter.applied(group, entries, in: time)
            }
            take(report)
        }
        if outcome.isFlushDue, takesWrites { beginFlush() }
        if stateQueue.hasJobs { scheduleRound() }
    }

    func beginFlush() {
        if stateFlush.begin() { stateQueue.append(.setAside) }
    }

    private func flush(_ places: [(group: UInt64, through: LogIndex)]) {
        guard let state else { return }
        // Track which groups the flush covers, because a group's Raft core may be replaced before
        // the flush ends.
        let covered = Set(places.map(\.group).filter { groups[$0] != nil })
        stateFlush.cover(covered)
        let (lane, flushLane, host, stateFolder) = (lane, flushLane, self, stateFolder)
        flushLane.run {
            do {
                let began = flushLane.clock.now()
                try state.flush()
                let time = flushLane.clock.now() - began
                lane.run {
                    host.assumeIsolated { host in
                        host.meter?.flushed(in: time)
                        host.stateFlush.succeeded()
                        for (group, index) in places where host.stateFlush.covers(group) {
                            host.stateIsDurable(group, through: index)
                        }
                    }
                }
            } catch {
                let isDamaged = stateFolder?.markDamaged(after: error) == true
                lane.run { host.assumeIsolated { $0.notFlushed(error, isDamaged: isDamaged) } }
            }
        }
    }

    private func notFlushed(_ error: any Error, isDamaged: Bool) {
        let isFull = isOutOfSpace(error)
        stateFlush.failed(isOutOfSpace: isFull)
        if !isFull { fail(isDamaged ? .damagedStore : .device, "\(error)") }
    }

    /// Whether an unfinished job may be retried. Its replica may have been taken out of service for
    /// repair in the meantime.
    private func mayWrite(_ group: UInt64) -> Bool {
        groups[group] != nil || damaged.isFenced(group) || changing[group] != nil
    }

    private func take(_ report: ApplierJobResult) {
        observer?.took(report)
        switch report {
        case .applied(let group, let index, let time, let entries):
            stateFlush.markDirty()
            let now = world.clock.now()
            groups[group]?.clock.note(time, at: now)
            if let slot = groups[group] { note(.applied, through: index, of: slot) }
            applied(group, entries)
            hooks?.applied(group)
            step(group, .applied(index))
            changesApplied(group, through: index)
        case .answered(let ticket, let bytes): finish(ticket, .done(bytes))
        case .writtenOut: break
        case .setAside(let places, let isAll):
            if !isAll { stateFlush.markDirty() }
            flush(places)
        case .notAnswered(let ticket): refuse(ticket)
        case .captured(let source, .snapshot): enqueue(.build(source))
        case .captured(let source, .check): enqueue(.check(source))
        case .captured(let source, .secondCopy): enqueue(.writeCopy(source))
        case .notCaptured(let group, .secondCopy): groups[group]?.copy.isBeingWritten = false
        case .captured(let source, .comparison(let place)):
            if isAwaited(place, source.group) { enqueue(.compare(source.group, place, source)) }
        case .captured(let source, .export(let number)): isOpen(number, source)
        case .notCaptured(let group, .export(let number)):
            isNotOpen(number, .rebuilding(group, retryAfter: settings.tick * 4))
        case .notCaptured(let group, .snapshot):
            step(group, .snapshotBuilt(.zero, byteCount: nil))
        case .notCaptured(_, .check): stateChecks.cancel()
        case .notCaptured(let group, .comparison(let place)):
            pull(group, place, SnapshotPullOptions())
        case .installing(let group):
            if groups[group] != nil { snapshotQueue.continueInstalling(group) }
        case .installed(let group, let id):
            failReplacedBySnapshot(group)
            step(group, .snapshotInstalled(id))
            hooks?.heard(ChangeNotification())
        case .digest(let group, let index, let digest): compare(group, index, digest)
        case .inconsistent(let group, let reason):
            guard damaged.noteInconsistency(reason, of: group) else { break }
            tell(.inconsistent(group: group, reason: reason))
        case .damaged(let group, .withheld, _):
            // The log of a former witness lacks commands, so replaying it would fail again.
            // Rebuild the replica from its peers.
            rebuild(group)
        case .damaged(let group, let damage, let isGivenUp):
            fence(group, damage, isGivenUp: isGivenUp)
        case .retired(let group, let applied): enqueue(.clear(group, applied: applied))
        case .removed(let group): enqueue(SnapshotJob.remove(group))
        }
    }
}
