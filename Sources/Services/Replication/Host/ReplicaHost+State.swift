internal import KeyValue
internal import Raft
internal import Schema
internal import World

/// The host's work with the store: one batch of jobs at a time, on the state's lane (invariant 1).
/// Flushes run concurrently.
extension ReplicaHost {
    func submitToState() {
        guard !isStateBusy, let state, !jobs.isEmpty else { return }
        if !jobsHeld.isEmpty {
            // Only reads run until the next tick. Writes are held back, in order.
            jobsHeld += jobs.filter(\.isWriting)
            jobs.removeAll(where: \.isWriting)
            guard !jobs.isEmpty else { return }
        }
        isStateBusy = true
        let batch = jobs
        jobs = []
        let (lane, stateLane, host, stateFolder) = (lane, stateLane, self, stateFolder)
        stateLane.run {
            do {
                let began = stateLane.clock.now()
                let outcome = try state.assumeIsolated { try $0.carryOut(batch) }
                let time = stateLane.clock.now() - began
                lane.run { host.assumeIsolated { $0.stateIsDone(outcome, in: time) } }
            } catch {
                stateFolder?.markDamaged(after: error)
                let kind: NodeFailure.Kind = error is EntryTooNew ? .tooOld : .device
                lane.run { host.assumeIsolated { $0.fail(kind, "\(error)") } }
            }
        }
    }

    private func stateIsDone(_ outcome: Applier.Outcome, in time: Duration) {
        isStateBusy = false
        stateStatistics = outcome.statistics
        meter?.stateWorked(outcome.work(in: time))
        isStoreFull = outcome.isFull
        timeSeen = max(timeSeen, outcome.timeLatest)
        jobsHeld = outcome.left.filter { $0.group.map(mayWrite) ?? true } + jobsHeld
        for report in outcome.reports where !hasFailed {
            if let meter, case .applied(let group, _, _, let entries) = report {
                meter.applied(group, entries, in: time)
            }
            take(report)
        }
        if outcome.isFlushDue, takesWrites { beginFlush() }
        if !jobs.isEmpty { scheduleRound() }
    }

    func beginFlush() {
        guard !isFlushing else { return }
        isFlushing = true
        isStateDirty = false
        jobs.append(.setAside)
    }

    private func flush(_ places: [(group: UInt64, through: LogIndex)]) {
        guard let state else { return }
        // A core may be dropped and replaced before the flush ends.
        flushing = Set(places.map(\.group).filter { groups[$0] != nil })
        let (lane, flushLane, host, stateFolder) = (lane, flushLane, self, stateFolder)
        flushLane.run {
            do {
                let began = flushLane.clock.now()
                try state.flush()
                let time = flushLane.clock.now() - began
                lane.run {
                    host.assumeIsolated { host in
                        host.meter?.flushed(in: time)
                        host.isFlushing = false
                        host.isFlushFull = false
                        for (group, index) in places where host.flushing.contains(group) {
                            host.step(group, .flushed(index))
                        }
                    }
                }
            } catch {
                stateFolder?.markDamaged(after: error)
                lane.run { host.assumeIsolated { $0.notFlushed(error) } }
            }
        }
    }

    private func notFlushed(_ error: any Error) {
        isFlushing = false
        guard isOutOfSpace(error) else { return fail(.device, "\(error)") }
        isFlushFull = true
        isStateDirty = true
    }

    /// Whether an unfinished job may be retried. Its replica may have been fenced in the meantime.
    private func mayWrite(_ group: UInt64) -> Bool {
        groups[group] != nil || fenced.contains(group) || changing[group] != nil
    }

    private func take(_ report: StateReport) {
        observer?.took(report)
        switch report {
        case .applied(let group, let index, let time, let entries):
            isStateDirty = true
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
            if !isAll { isStateDirty = true }
            flush(places)
        case .notAnswered(let ticket): refuse(ticket)
        case .captured(let source, .snapshot): enqueue(.build(source))
        case .captured(let source, .check): enqueue(.check(source))
        case .captured(let source, .comparison(let place)):
            if isAwaited(place, source.group) { enqueue(.compare(source.group, place, source)) }
        case .captured(let source, .export(let number)): isOpen(number, source)
        case .notCaptured(let group, .export(let number)):
            isNotOpen(number, .rebuilding(group, retryAfter: settings.tick * 4))
        case .notCaptured(let group, .snapshot):
            step(group, .snapshotBuilt(.zero, byteCount: nil))
        case .notCaptured(_, .check): checking = nil
        case .notCaptured(let group, .comparison(let place)): pull(group, place, PullOptions())
        case .installing(let group): if groups[group] != nil { installing.insert(group) }
        case .installed(let group, let id):
            failReplacedBySnapshot(group)
            step(group, .snapshotInstalled(id))
            hooks?.heard(ChangeNotification())
        case .digest(let group, let index, let digest): compare(group, index, digest)
        case .inconsistent(let group, let reason):
            guard inconsistencies.updateValue(reason, forKey: group) != reason else { break }
            tell(.inconsistent(group: group, reason: reason))
        case .damaged(let group, .withheld, _):
            // Replaying the log would fail in the same way.
            rebuild(group)
        case .damaged(let group, let damage, let isGivenUp):
            fence(group, damage, isGivenUp: isGivenUp)
        case .retired(let group, let applied): enqueue(.clear(group, applied: applied))
        case .removed(let group): enqueue(SnapshotJob.remove(group))
        }
    }
}
