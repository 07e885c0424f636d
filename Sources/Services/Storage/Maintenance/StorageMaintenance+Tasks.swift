internal import World

// The runner of a storage node's background tasks.
//
// 1. A task is a step that does one round of work, and says when the next round is due. Only the
//    runner repeats, waits, backs off and stops.
// 2. Tasks run concurrently, so that a slow one doesn't block the others.
// 3. Steps record their failures with `attempt`, for the log, the metrics and `cairn admin status`.
// 4. These tasks aren't jobs. They belong to one node's disk, and must continue without a quorum.
extension StorageMaintenance {
    /// When a task's next step is due.
    enum Next {
        /// After a pause, which ends early once `until` returns true.
        case after(Duration, until: ((PlacementView) -> Bool)? = nil)
        /// When the clock reaches a multiple of the interval.
        case every(Duration)
        /// Soon, because the step couldn't begin yet.
        case poll
        /// After a pause that doubles with each failure in a row.
        case retry(within: Duration = retryTimeMax)
        /// The task's work is done.
        case never
    }

    private typealias Step = @Sendable (isolated StorageMaintenance) async -> Next

    static let interval = Duration.seconds(1)
    static let retryTimeMax = Duration.seconds(60)
    /// Status commands wait for the first count of replicas, and the first search for lost chunks.
    private static let pollInterval = Duration.milliseconds(200)

    package func run() async {
        let short = settings.comparisonIntervalShort
        let tasks = [
            start { await $0.compareReplicas() },
            start { await $0.compareFragments() },
            start { await $0.runHandoff() },
            start { await $0.runTierRound() },
            start(every: Self.interval) { await $0.takeOver($1) },
            start(every: Self.interval) { await $0.sendOwedReplicas($1) },
            start(every: short) { await $0.repairDamaged($1) },
            start { await $0.scrub() },
            start { await $0.removeDuplicates() },
            start(after: garbageCheckInterval) { await $0.searchForGarbage() },
            start(after: deletionInterval) { await $0.deleteDueGarbage() },
            start(after: settings.purgeInterval) { await $0.purgeOldChunks() },
            start { await $0.searchForLosses() },
            start { await $0.retireVolumes() },
            start(every: short) { maintenance, _ in await maintenance.recheckLostChunks() },
            start(every: Self.interval) { maintenance, _ in await maintenance.node.probeDisk() },
            start { await $0.runColdTasks() },
            start { await $0.watchDisks() },
        ]
        checkpointed = await client.now
        await run(after: .zero) { await $0.checkpointIfDue() }
        for task in tasks { await task.value }
    }

    /// These tasks begin when the cluster first has a cold store.
    private func runColdTasks() async -> Next {
        guard latestView?.coldStore != nil else { return .every(Self.interval) }
        let tasks = [
            start { await $0.watchColdStore() }, start { await $0.collectColdGarbage() },
            start { await $0.emptyColdStore() }, start { await $0.verifyColdStore() },
        ]
        for task in tasks { await task.value }
        return .never
    }

    private func start(after delay: Duration = .zero, _ step: @escaping Step) -> Task<Void, Never> {
        Task(executorPreference: client.lane) { await self.run(after: delay, step) }
    }

    /// Starts a task that has nothing to do until a placement is known.
    private func start(
        every interval: Duration,
        _ body: @escaping @Sendable (isolated StorageMaintenance, PlacementView) async -> Void
    ) -> Task<Void, Never> {
        start { maintenance in
            if let view = maintenance.latestView { await body(maintenance, view) }
            return .every(interval)
        }
    }

    private func run(after delay: Duration, _ step: Step) async {
        await pause(delay)
        var backoff = Self.pollInterval
        while !isStopped {
            switch await step(self) {
            case .after(let duration, let isDue):
                backoff = Self.pollInterval
                await pause(duration, until: isDue)
            case .every(let interval):
                backoff = Self.pollInterval
                await pause(untilStep(of: interval))
            case .never: return
            case .poll: await pause(Self.pollInterval)
            case .retry(let limit):
                await pause(backoff)
                backoff = min(backoff * 2, limit)
            }
        }
    }

    /// The time until the clock reaches a multiple of `interval`. The tasks wake at such times, so
    /// that they share one wake-up of the thread.
    private func untilStep(of interval: Duration) -> Duration {
        let step = UInt64(max(interval.nanoseconds, 1))
        return .nanoseconds(step - client.lane.clock.now().nanoseconds % step)
    }

    /// Sleeps in short steps, so that a stop needn't wait. Ends early once `isDue` returns true.
    func pause(_ duration: Duration, until isDue: ((PlacementView) -> Bool)? = nil) async {
        let clock = client.lane.clock
        let end = clock.now() + duration
        while !isStopped {
            if let isDue, let view = latestView, isDue(view) { return }
            let now = clock.now()
            guard now < end else { return }
            let due = min(end, now + untilStep(of: Self.interval))
            await withCheckedContinuation { continuation in
                client.assumeIsolated { $0.ring(at: due) { continuation.resume() } }
            }
        }
    }
}
