internal import Reconcile
internal import World

/// When the next pass runs, and who waits for it.
struct Schedule {
    /// A single run gives up after this many passes in a row that the server didn't answer.
    static let offlineAttemptCount = 4
    /// A single run gives up after this many passes that tried something without progress.
    static let stalledPassCountMax = 256

    var isStopping = false
    var hasRun = false
    var state = SyncStatus.State.scanning
    /// Why the server can't be used, and when to try it again.
    var outage: (state: SyncStatus.State, retryAt: Instant)?
    var failedPassCount = 0
    var stalledPassCount = 0
    /// Whether the last pass left work that needs only time.
    var expectsWork = false
    var wakeAt: Instant?
    /// After an error of the state or of `.cairn/`, no pass starts before this time.
    var notBefore = Instant(nanoseconds: 0)
    var timer: (any LaneTimer)?
    var sleeper: CheckedContinuation<Void, Never>?
    var isTurnTaken = false
    var turnWaiters: [CheckedContinuation<Void, Never>] = []
    var settleWaiters: [CheckedContinuation<SyncStatus, Never>] = []
}

extension SyncEngine {
    func run(_ mode: Mode) async -> SyncStatus {
        await takeTurn()
        precondition(self.mode == nil, "an engine does one run at a time")
        begin(mode)
        endTurn()
        while !schedule.isStopping {
            await takeTurn()
            let isSettled = await step()
            reportFillingProblem()
            endTurn()
            if isSettled, !isWatching { break }
            await sleepUntilWoken()
        }
        await takeTurn()
        defer { endTurn() }
        return await end()
    }

    private func begin(_ mode: Mode) {
        self.mode = mode
        unload()
        schedule.hasRun = true
        schedule.state = .scanning
        schedule.outage = nil
        schedule.notBefore = now
        schedule.failedPassCount = 0
        schedule.stalledPassCount = 0
        feed.isReportDue = true
        feed.reportNotBefore = now
        schedule.timer = lane.makeTimer { [weak self] in
            self?.assumeIsolated { $0.resumeSleeper() }
        }
    }

    private func end() async -> SyncStatus {
        let result = status
        cancelJobs()
        while jobs.workerCount > 0 || feed.isPolling {
            if feed.isPolling { server.interruptWaiting() }
            await lane.sleep(.milliseconds(10))
        }
        if isReadOnly { unload() }
        resumeSettleWaiters(with: result)
        schedule.timer?.disarm()
        schedule.timer = nil
        schedule.isStopping = false
        mode = nil
        reportFillingProblem()
        return result
    }

    /// Runs one pass, and returns whether the engine has settled.
    private func step() async -> Bool {
        schedule.wakeAt = nil
        schedule.expectsWork = false
        let before = (work.completedCount, work.attemptCount, trees.differingCount)
        var isSettled = true
        do {
            if try await pass() {
                schedule.failedPassCount = 0
                isSettled = !hasWorkAhead
                if isSettled { try await settle() }
            } else if case .offline = schedule.state {
                isSettled = schedule.failedPassCount >= Schedule.offlineAttemptCount
            }
        } catch {
            if work.completedCount > before.0 { schedule.failedPassCount = 0 }
            isSettled = handle(error)
        }
        if work.attemptCount != before.1, trees.differingCount >= before.2 {
            schedule.stalledPassCount += 1
        }
        if !isWatching, schedule.stalledPassCount > Schedule.stalledPassCountMax {
            if schedule.state == .syncing { schedule.state = .idle }
            isSettled = true
        }
        if isSettled, !schedule.settleWaiters.isEmpty { resumeSettleWaiters(with: status) }
        return isSettled
    }

    /// Returns false if a pause, a stop or an outage kept the pass from planning.
    private func pass() async throws -> Bool {
        try loadIfNeeded()
        guard try checkPairing() else {
            cancelJobs()
            scanner.top = nil
            schedule.state = .stopped(.folderMissing)
            wake(at: now + .seconds(2))
            return false
        }
        if !isReadOnly { try await recoverLocalChanges() }
        if saved.isPaused, mode != .dryRun {
            if work.commits.isEmpty || isReadOnly { try await scan() }
            try save()
            schedule.state = .paused
            return false
        }
        let mayUseServer = mode != .inspecting && (schedule.outage?.retryAt ?? now) <= now
        if mayUseServer, !isReadOnly { try await recoverCommits() }
        if work.commits.isEmpty || isReadOnly {
            try await scan()
            try await hashChangedFiles()
        }
        if let outage = schedule.outage, !mayUseServer {
            try save()
            schedule.state = outage.state
            wake(at: outage.retryAt)
            return false
        }
        if mayUseServer {
            try await readFeed()
            saved.refusal = nil
        }
        if mode == .once || isWatching { try await examineLeftovers(mayRename: true) }
        let isStopped = try await !planAndExecute()
        try save()
        if isWatching { startPolling() }
        return !isStopped
    }

    private var hasWorkAhead: Bool {
        let hasMore = scanner.needsFullScan || (feed.needsRead && mode != .inspecting)
        if hasMore { wake(at: now) }
        if !scanner.dirty.isEmpty { wake(at: isWatching ? now + settings.uploadDelay : now) }
        return hasMore || !scanner.dirty.isEmpty || schedule.expectsWork || !jobs.isIdle
    }

    /// Does the housekeeping that waits until nothing else is to do.
    private func settle() async throws {
        schedule.state = .idle
        guard !isReadOnly else { return }
        saved.joinedIDsEnd = SavedState.noJoinedIDs
        onDemandFolder?.markFilled(nil)
        removePartialFiles()
        rescueOutdatedPlaceholders()
        repositories.arriving = []
        scanner.replaced = [:]
        scanner.streaks = scanner.streaks.filter { $0.value.uploaded + Self.streakGapMax > now }
        if work.isCleanupDue {
            work.isCleanupDue = false
            try removeUnusedChunkLists()
        }
        saved.problems = Array(failedItems.prefix(SyncStatus.listCountMax))
        if trees.differingCount == 0 {
            saved.rewind = nil
            saved.confirmedDeletions = []
            saved.doubtfulFiles.removeAll { !scanner.unreadable.contains($0) }
            try await reportSynced()
        }
        try save()
    }

    /// Deals with the error that ended a pass, and returns whether the engine has settled.
    private func handle(_ error: any Error) -> Bool {
        schedule.failedPassCount += 1
        let count = schedule.failedPassCount
        let retryAt = now + jittered(.milliseconds(250), doublings: count - 1, max: .seconds(30))
        wake(at: retryAt)
        do {
            switch error {
            case Interruption.cancelled: return false
            case Interruption.restart: unload()
            case let error as StateError where error.isDamaged: try discardDamagedState()
            case let error as ServerError where error.kind == .rewound: try rejoinAfterRewind()
            case let error as ServerError: try beginOutage(error, until: retryAt)
            default: throw error
            }
        } catch {
            unload()
            (schedule.notBefore, schedule.wakeAt) = (retryAt, retryAt)
            schedule.state = .stopped(.cannotWrite(reason: "\(error)"))
            if case Interruption.stop(let stop) = error { schedule.state = .stopped(stop) }
            return true
        }
        if error is ServerError, case .stopped = schedule.state { return true }
        guard count >= Schedule.offlineAttemptCount else { return false }
        if schedule.outage == nil {
            schedule.state = .offline(reason: "the folder or the server keeps being replaced")
        }
        return true
    }

    private func beginOutage(_ error: ServerError, until retryAt: Instant) throws {
        schedule.state =
            switch error.kind {
            case .unauthenticated: .stopped(.unauthenticated)
            case .folderGone: .stopped(.remoteFolderGone)
            default: .offline(reason: error.description)
            }
        if case .stopped(let stop) = schedule.state { saved.refusal = stop }
        schedule.outage = (schedule.state, retryAt)
        feed.needsRead = true
        try save()
    }

    /// Ends all waiting that a failure has caused.
    func retryEverything() {
        takeEvents()
        if scanner.isPolling || !scanner.problems.isEmpty { scanner.needsFullScan = true }
        feed.needsRead = true
        server.retryShares()
        schedule.outage?.retryAt = now
        schedule.notBefore = now
        schedule.failedPassCount = 0
        retryFailedItems()
        wake(at: now)
    }

    func checkNotStopping() throws {
        if schedule.isStopping { throw Interruption.cancelled }
    }

    // MARK: Waiting

    /// Schedules a pass.
    func wake(at wanted: Instant) {
        let time = schedule.isStopping ? wanted : max(wanted, schedule.notBefore)
        guard schedule.wakeAt.map({ time < $0 }) ?? true else { return }
        schedule.wakeAt = time
        guard schedule.sleeper != nil else { return }
        if time <= now { resumeSleeper() } else { schedule.timer?.arm(after: time - now) }
    }

    /// Schedules a pass, before which the engine doesn't count as settled.
    func expectWork(at time: Instant) {
        schedule.expectsWork = true
        wake(at: time)
    }

    private func sleepUntilWoken() async {
        guard !schedule.isStopping, schedule.wakeAt.map({ $0 > now }) ?? true else {
            return await Task.yield()
        }
        await withCheckedContinuation { continuation in
            schedule.sleeper = continuation
            if let time = schedule.wakeAt { schedule.timer?.arm(after: max(time - now, .zero)) }
        }
        schedule.timer?.disarm()
    }

    private func resumeSleeper() { schedule.sleeper.take()?.resume() }

    private func resumeSettleWaiters(with status: SyncStatus) {
        for waiter in schedule.settleWaiters { waiter.resume(returning: status) }
        schedule.settleWaiters = []
    }

    func takeTurn() async {
        // Other jobs may run before the closure does, so the closure must make the decision.
        await withCheckedContinuation { continuation in
            guard !schedule.isTurnTaken else { return schedule.turnWaiters.append(continuation) }
            schedule.isTurnTaken = true
            continuation.resume()
        }
    }

    func endTurn() {
        if schedule.turnWaiters.isEmpty {
            schedule.isTurnTaken = false
        } else {
            schedule.turnWaiters.removeFirst().resume()
        }
    }
}
