package import Cluster
package import Identity
package import Schema
internal import Synchronization
package import World

/// Runs background jobs on a gateway. `Drive` has the rules for their rows.
///
/// 1. The worker queries a shard after one of its drives has changed, and sleeps until a job is due.
///    So it doesn't wake idle groups, apart from a check every `rescanInterval`.
/// 2. It prefers the kinds in their order, but every tenth job is the one that has waited longest.
/// 3. Each kind has its own slots, so a slow kind can't block the others. One further slot is for
///    drives without a running job of the kind, so a slow drive can't block the others either.
/// 4. It enables its kinds in all drives (`+Discovery`).
/// 5. Workers don't coordinate. The leases of the drives decide between them.
/// 6. After a slow job, other drives come first for as long as it has taken. Otherwise each of their
///    jobs would wait for another slow one.
package actor JobWorker {
    package struct Settings: Sendable {
        /// The number of slots of each kind, without the further one of invariant 3.
        package var concurrency = 1
        /// The shortest time between two reactions to changes of drives, for each changed shard.
        package var changeInterval = Duration.milliseconds(400)
        /// The time after which a failed request to a group is repeated.
        package var retryInterval = Duration.seconds(2)
        package var rescanInterval = Duration.seconds(600)
        /// The shortest time between two checks of all drives that missed changes cause.
        package var sweepInterval = Duration.seconds(60)
        /// The time between two checks of a kind's obstacle, and for which a kind is paused.
        package var obstacleInterval = Duration.seconds(30)
        /// The time between two renewals of a lease. It must be well below the lease's lifetime.
        package var renewalInterval = Duration.seconds(60)
        package var answerTime = Duration.seconds(10)
        /// The region whose jobs the worker runs, in a cluster with regions. Throws while unknown.
        package var region: @Sendable () throws -> UInt32? = { nil }

        package init() {}
    }

    /// How an attempt has ended.
    package enum Outcome: Sendable {
        case done
        case failed(String)
        case paused(String)
        /// The job's file has changed, the lease has lapsed, or the node stops.
        case abandoned
    }

    /// One kind of job, and what the worker knows about its queues.
    final class KindState {
        let handler: any JobHandler
        var isEnabled = false
        var generation: UInt64?
        var obstacle: String?
        var obstacleCheck = Instant(nanoseconds: 0)
        /// Why a single job was last put back, and until when that is reported.
        var hindrance: (reason: String, until: Instant)?
        var runningCount = 0
        /// The queue that is due first in each shard.
        var heads: [UInt64: QueueHead] = [:]
        /// The shards that have to be queried again.
        var staleShards: Set<UInt64> = []
        /// The drives of invariant 6, and until when each comes last.
        var slowDrives: [UInt64: Instant] = [:]

        init(_ handler: any JobHandler) { self.handler = handler }
    }

    struct QueueHead {
        let drive: UInt64
        let due: UInt64
        /// The time that the shard had reached. It is ahead of the date after clocks were corrected.
        let changed: UInt64

        func isDue(at date: UInt64) -> Bool { due <= max(date, changed) }
    }

    /// The changes that other threads have reported.
    struct Changes {
        static let driveCountMax = 4_096
        var drives: Set<UInt64> = []
        var isAnyDriveChanged = false
        var isEmpty: Bool { drives.isEmpty && !isAnyDriveChanged }
    }

    let groups: LocalClient
    let authenticator: Authenticator
    let lane: any Lane
    let settings: Settings
    let observer: @Sendable (Job, Outcome, Duration) -> Void
    let kinds: [KindState]
    let changes = Mutex(Changes())
    var discovery = Discovery()
    var running: [RunningJob] = []
    private(set) var isStopped = false
    private let notifier: DriveChangeNotifier
    private var isSuspended = false
    private var leaseCount = 0
    private var isWoken = false
    private var sleeper: CheckedContinuation<Void, Never>?
    private var timer: (any LaneTimer)?

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// `observer` is called after each attempt, with the time that it took.
    package init(
        _ handlers: [any JobHandler], _ groups: LocalClient, _ authenticator: Authenticator,
        _ notifier: DriveChangeNotifier, on lane: any Lane, _ settings: Settings = Settings(),
        observer: @escaping @Sendable (Job, Outcome, Duration) -> Void
    ) {
        kinds = handlers.sorted { $0.kind.rawValue < $1.kind.rawValue }.map(KindState.init)
        self.groups = groups
        self.authenticator = authenticator
        self.notifier = notifier
        self.lane = lane
        self.settings = settings
        self.observer = observer
    }

    var now: Instant { lane.clock.now() }
    var deadline: Instant { now + settings.answerTime }

    /// Runs until `stop` is called. The task should prefer the worker's lane.
    package func run() async {
        let subscription = notifier.listenToAll { [weak self] in self?.changed($0) }
        timer = lane.makeTimer { [weak self] in self?.assumeIsolated { $0.wake() } }
        while !isStopped {
            isWoken = false
            var next = await discover()
            if discovery.isStarted, !isSuspended { next = min(next, await startJobs()) }
            guard !isWoken else { continue }
            timer?.arm(after: max(next - now, .milliseconds(1)))
            await withCheckedContinuation { sleeper = $0 }
        }
        timer = nil
        withExtendedLifetime(subscription) {}
    }

    /// Gives up the running jobs, so that other nodes needn't wait for their leases to lapse.
    package func stop() async {
        isStopped = true
        wake()
        await abandonJobs()
    }

    /// Call this after the control group has changed. It has the settings and the slot table.
    package func controlGroupChanged() {
        discovery.isControlStale = true
        wake()
    }

    /// A suspended worker finishes its jobs, and leases no more.
    package func setSuspended(_ isSuspended: Bool) {
        guard isSuspended != self.isSuspended else { return }
        self.isSuspended = isSuspended
        wake()
    }

    package var reports: [JobWorkerReport] {
        guard !isSuspended else { return [] }
        return kinds.map { kind in
            let hindrance = kind.hindrance.flatMap { now < $0.until ? $0.reason : nil }
            return JobWorkerReport(
                kind: kind.handler.kind, runningCount: UInt32(kind.runningCount),
                obstacle: kind.isEnabled ? (kind.obstacle ?? hindrance)?.shortened : nil)
        }
    }

    func wake() {
        isWoken = true
        sleeper.take()?.resume()
    }

    /// Runs on the lane that applies commands. Only the first change wakes the worker.
    private nonisolated func changed(_ drive: UInt64?) {
        let isFirst = changes.withLock { changes in
            let isFirst = changes.isEmpty
            if let drive, changes.drives.count < Changes.driveCountMax {
                changes.drives.insert(drive)
            } else {
                changes.isAnyDriveChanged = true
            }
            return isFirst
        }
        if isFirst { lane.run { self.assumeIsolated { $0.wake() } } }
    }

    // MARK: Scheduling

    /// Leases at most one job. Returns when to call again, unless the worker is woken earlier.
    private func startJobs() async -> Instant {
        var next = now + settings.obstacleInterval
        var ready: [(kind: KindState, shard: UInt64, head: QueueHead)] = []
        for kind in kinds
        where kind.runningCount < min(settings.concurrency + 1, kind.handler.concurrencyMax) {
            if now >= kind.obstacleCheck {
                kind.obstacleCheck = now + settings.obstacleInterval
                kind.obstacle = await kind.handler.obstacle()
            }
            next = min(next, kind.obstacleCheck)
            guard kind.obstacle == nil else { continue }
            next = min(next, await refreshHeads(of: kind) ?? next)
            let heads = kind.heads.sorted { ($0.value.due, $0.key) < ($1.value.due, $1.key) }
            guard !heads.isEmpty else { continue }
            let date = await groups.timeAgreed()
            let hasSlot = kind.runningCount < settings.concurrency
            let due = heads.filter {
                $0.value.isDue(at: date) && (hasSlot || !isRunning(kind, in: $0.value.drive))
            }
            if let first = due.first(where: { !comesLast($0.value.drive, in: kind) }) ?? due.first {
                ready.append((kind, first.key, first.value))
            } else if let later = heads.first(where: { !$0.value.isDue(at: date) }) {
                next = min(next, now + .nanoseconds(later.value.due - date))
            }
        }
        let oldest = ready.min { $0.head.due < $1.head.due }
        guard let chosen = leaseCount % 10 == 9 ? oldest : ready.first, !isStopped else {
            return next
        }
        await lease(chosen.kind, from: chosen.head.drive, in: chosen.shard)
        wake()
        return next
    }

    func isRunning(_ kind: KindState, in drive: UInt64) -> Bool {
        running.contains { $0.job.kind == kind.handler.kind && $0.job.drive.rawValue == drive }
    }

    /// Whether it is the turn of other drives (invariants 3 and 6).
    func comesLast(_ drive: UInt64, in kind: KindState) -> Bool {
        kind.slowDrives[drive] != nil || isRunning(kind, in: drive)
    }

    private func lease(_ kind: KindState, from drive: UInt64, in shard: UInt64) async {
        kind.heads[shard] = nil
        let name = kind.handler.kind
        let answer = try? await send(.lease(LeaseJobs(countMax: 1)), name, to: drive)
        guard let answer, let info = answer.jobs.first else {
            // Another worker was faster, or the command has advanced a backfill.
            return discovery.delay(shard, until: now + settings.changeInterval, for: kind)
        }
        leaseCount += 1
        kind.staleShards.insert(shard)
        start(Job(name, info, in: drive, of: answer.owner), kind)
    }

    @discardableResult
    func send(
        _ step: JobCommandStep, _ kind: JobKind, to drive: UInt64, within time: Duration? = nil
    ) async throws -> JobAnswer {
        let answer = try await groups.command(
            drive: drive, .job(JobCommand(drive: drive, kind: kind, step: step)),
            until: now + (time ?? settings.answerTime))
        guard let done = answer.job else { throw answer.refused ?? DriveError(code: .malformed) }
        return done
    }
}

extension String {
    /// A prefix that fits into the 512 bytes that a job's error may take.
    var shortened: String { String(decoding: utf8.prefix(500), as: UTF8.self) }
}
