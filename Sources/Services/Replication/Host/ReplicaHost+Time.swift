internal import Raft
package import Schema
internal import Synchronization
package import World

/// The host's timer: it ticks groups that are awake, and pauses for longer while all are quiet.
extension ReplicaHost {
    func timePassed() {
        guard !hasFailed else { return }
        // Count the elapsed ticks first, because the work below may end the timer's idle pause,
        // which also counts ticks.
        ticker.fired()
        let diskStateBefore = disk.reported
        let health = checkDisk()
        // A quiet leader has to wake up to transfer its leadership.
        let wakesLeaders =
            isDiskStalled || disk.reported != .well && disk.reported != diskStateBefore
        stateQueue.retryHeld()
        for group in groupNumbers {
            guard let core = groups[group]?.core else { continue }
            if core.isQuiescent {
                // A quiescent group stays quiet, but needs the disk's state. Its log is also
                // truncated on a full disk, and its leader refuses proposals while it believes the
                // disk is full.
                if core.takesWrites != health.takesWrites { step(group, .disk(health)) }
                guard wakesLeaders, core.role == .leader else { continue }
                step(group, .wake)
            }
            step(group, .disk(health))
            step(group, .tick)
        }
        // A flush lets a full journal drop entries, and also retries a full store.
        let isFlushDue =
            takesWrites ? tick % settings.flushTicks == 0 && stateFlush.isDirty : tick % 10 == 0
        if isFlushDue { beginFlush() }
        advanceSnapshots()
        if housekeeping.startIfDue(at: tick, every: 8) {
            expireRequests()
            balanceLeaders()
            distributeBudgets()
        }
        if !isStopping { expireRelay() }
        expireForwarding()
        replicaReader.expire(at: world.clock.now())
        hooks?.ticked()
        continueStopping()
        tickConnections()
        fenceAbandoned()
        saveMarks()
        if dateExchange.startIfDue(at: tick, every: settings.dateTicks) { tickClock() }
        let rests = isIdle
        arm(ticks: rests ? settings.idleTicks : 1)
        if !rests || logQueue.ticksSinceWrite(at: tick) >= settings.idleProbeTicks {
            scheduleRound()
        }
    }

    /// Recomputes each group's limits when the number of groups, or of awake groups, has changed.
    func distributeBudgets() {
        guard let log else { return }
        let awakeCount = groups.values.count { !$0.core.isQuiescent }
        let share = settings.share(
            groupCount: groups.count, awakeCount: awakeCount,
            journalByteCount: log.journalByteCount)
        guard share != self.share else { return }
        self.share = share
        for group in groupNumbers { step(group, .share(share)) }
    }

    func arm(ticks: Int) {
        ticker.arm(ticks: ticks, of: settings.tick, at: world.clock.now())
    }

    /// Counts the ticks that a core missed while this node was stalled. The core needs the count
    /// before it answers a read from a lease. Ticks never come too fast, so no vote is granted too
    /// early. But they may come late, or not at all.
    func ticksMissed(by group: Group, before input: Input) -> Int {
        let now = world.clock.now()
        if input == .tick { group.tickedThrough = min(group.tickedThrough + settings.tick, now) }
        let missed = (now - group.tickedThrough).nanoseconds / settings.tick.nanoseconds
        guard missed > 0 else { return 0 }
        group.tickedThrough = group.tickedThrough + settings.tick * Int(missed)
        return Int(missed)
    }

    /// True if no work is in progress and every group is quiet. Until input arrives, only the
    /// connections need periodic work.
    package var isIdle: Bool {
        logQueue.isIdle && stateQueue.isIdle && stateFlush.isIdle && snapshotQueue.isIdle
            && queries.isEmpty && damaged.fenced.isEmpty && takesWrites && !isRoundDue
            && unauthenticated.isEmpty && changing.isEmpty && !isStopping
            && groups.values.allSatisfy {
                $0.core.isQuiescent && $0.requests.waitingCount == 0 && $0.changes.isEmpty
            }
            && peers.values.allSatisfy(\.isReady)
    }

    /// The current tick. Unlike `tick`, it also advances while the timer is paused on an idle node.
    var tickNow: Int {
        ticker.isPaused ? ticker.tickInPause(of: settings.tick, at: world.clock.now()) : tick
    }

    /// Resumes regular ticks on an idle node, because input has arrived.
    func endIdlePause() {
        guard ticker.isPaused else { return }
        ticker.interruptPause(of: settings.tick, at: world.clock.now())
        arm(ticks: 1)
    }

    /// The date that the nodes agree on.
    package var date: WallTime? {
        let own = world.clock.wallTime()
        return clusterClock.date(of: peers.count + 1, own: own, at: world.clock.now())
            ?? (isSoleSurvivor ? own : nil)
    }

    /// After a recovery, the lost nodes stay peers for a while, but will never tell their dates.
    private var isSoleSurvivor: Bool {
        groups.values.contains {
            $0.core.membership.epoch > 0 && $0.core.membership.configuration.voters.count == 1
        }
    }

    /// The cluster's date in nanoseconds since 1970, but no earlier than any group time that this
    /// node has seen.
    package var timeAgreed: UInt64 {
        let (time, clock) = clusterTime
        return clock.date(at: max(timeSeen, time))
    }

    /// A date that the cluster has reached, for any thread. It is a few seconds old at most.
    package nonisolated var dateReached: UInt64 { sharedDate.load(ordering: .relaxed) }

    /// The time below which no group's next command is stamped, or 0 while it is unknown.
    var clusterTime: (time: UInt64, clock: ClockState) {
        let (date, now) = (date, world.clock.now())
        let clock = provenClock.reading(date: date, at: now)
        let shown = max(clock.proven, date?.stored ?? 0)
        let time = min(shown + clock.offset, .max / 2)
        // A clock that was ahead may have reached only some groups, but they must share one date.
        let latest = latestClock.reading(date: nil, at: now)
        return (latest > time + ClockState.tolerance ? latest : time, clock)
    }

    package var clockState: ClockState { clusterTime.clock }

    func updateMajorityClock() {
        let dates = clusterClock.plausibleDates(of: peers.count + 1, at: world.clock.now())
        majorityClock.plausibleDates.withLock { $0 = dates }
    }

    func noteClock(_ state: ClockState) {
        let now = world.clock.now()
        provenClock.note(state, at: now)
        latestClock.note(timeSeen, at: now)
        let clock = provenClock.state
        let latest = clock.date(at: latestClock.reading(date: nil, at: now))
        sharedDate.store(max(clock.proven, latest), ordering: .relaxed)
    }

    /// Takes an administrator's word that the clocks are right. Returns false if they show another date.
    package func confirmClock(_ confirmation: ClockConfirmation) -> Bool {
        guard let shown = date?.stored,
            max(shown, confirmation.date) - min(shown, confirmation.date) < ClockState.tolerance
        else { return false }
        let (time, clock) = clusterTime
        noteClock(clock.confirming(shown, at: max(time, timeSeen), isForced: confirmation.isForced))
        sendDate()
        return true
    }

    /// The proven date that a command of the group would get now, in nanoseconds since 1970; 0 while
    /// unknown.
    package func time(of group: UInt64) -> UInt64 {
        let (time, clock) = clusterTime
        let own = groups[group]?.clock.reading(date: nil, at: world.clock.now()) ?? 0
        let date = clock.date(at: max(own, time))
        return date - clock.unprovenTime(at: date)
    }

    private func tickClock() {
        updateMajorityClock()
        noteClock(clockState)
        sendDate()
        guard let date else { return }
        let own = world.clock.wallTime().nanosecondsSince1970
        let ahead = Duration.nanoseconds(own - date.nanosecondsSince1970)
        let differs = max(ahead, .zero - ahead) > settings.clockTolerance
        guard differs != clockDiffers else { return }
        clockDiffers = differs
        tell(differs ? .clockDiffers(ahead: ahead) : .clockAgrees)
    }
}
