internal import Cluster
package import Identity
package import Schema
internal import Storage
internal import Synchronization
internal import TextIndex
package import World

/// Keeps a gateway's search indexes current, and answers requests to them.
///
/// 1. A drive is looked at after a notification of its change, after a search has found its index
///    behind, and when the layout changes. So the indexer of an idle cluster does nothing.
/// 2. Notifications are collected for a moment, so that a stream of uploads is indexed in batches.
/// 3. Drives take turns, one page of changes at a time. A drive that fails waits, and delays no other.
/// 4. While users keep the node busy or change files, a worker rests nine tenths of the time.
///
/// This file schedules the work, `SearchIndexer+Updates` does it, and `SearchIndexer+Requests`
/// answers. The actor runs on a blocking lane, because the indexes are files.
package actor SearchIndexer {
    struct DriveState {
        /// Whether the drive is in `ready`, or a worker has it.
        var isScheduled = false
        /// Whether the drive has changed since a worker took it.
        var hasChanged = false
        var failureCount = 0
        /// When the last comparison with the drive ended, and how many in a row have lacked text.
        var comparedAt: Instant?
        var gapCount = 0
        /// When the words of removed texts are to be erased from the index's files.
        var erasureDue: Instant?
    }

    private struct Inbox {
        var drives: Set<UInt64> = []
        var wantsSweep = false
        var isAwaited = false
    }

    private static let batchTime = Duration.milliseconds(200)
    /// The shortest time between two looks at all drives.
    private static let sweepInterval = Duration.seconds(10)
    private static let workerCountMax = 3
    private static let inboxCountMax = 4_096

    let files: Files
    package nonisolated let lane: any Lane
    private let disk: any FileSystem
    private let byteCountFreeMin: Int
    private(set) var layout: IndexLayout?
    private(set) var store: TextIndexStore?
    var drives: [DriveID: DriveState] = [:]
    var requestCount = 0
    var timeShares = SearchTimeShares()
    private var ready: ArraySlice<DriveID> = []
    private var delayed: [DriveID: Instant] = [:]
    private var workerCount = 0
    private var lastChange: Instant?
    private var sweepDue: Instant?
    private var sweepAllowed = Instant(nanoseconds: 0)
    private var isSweeping = false
    private var timer: (any LaneTimer)?
    private var timerDue: Instant?
    private var subscription: DriveChangeNotifier.Subscription?
    private let inbox = Mutex(Inbox())
    /// Why the indexes of some drives make no progress.
    private let problems = Mutex<[UInt64: String]>([:])
    /// Since when each drive has had changes that its index lacks.
    private let behind = Mutex<[DriveID: Instant]>([:])

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// The indexes are stored in the folder `search` of `disk`. Nothing happens before `follow`.
    package init(_ files: Files, disk: any FileSystem, byteCountFreeMin: Int, on lane: any Lane) {
        self.files = files
        self.disk = disk
        self.byteCountFreeMin = byteCountFreeMin
        self.lane = lane
    }

    deinit {
        lane.run { [timer] in withExtendedLifetime(timer) {} }
    }

    var now: Instant { lane.clock.now() }

    /// Builds and removes indexes as the layout says, and passes it on to this node's searches.
    package func follow(_ layout: IndexLayout) {
        guard layout != self.layout else { return }
        if layout.language != self.layout?.language {
            store = TextIndexStore(
                files: disk, folder: "search", clock: lane.clock, language: layout.language,
                byteCountFreeMin: byteCountFreeMin)
        }
        self.layout = layout
        files.indexLayout.value.withLock { $0 = layout }
        if layout.gateways.isEmpty {
            subscription = nil
        } else if subscription == nil {
            subscription = files.notifier.listenToAll { [weak self] in self?.notice($0) }
        }
        notice(nil)
    }

    package func stop() {
        (layout, store, subscription, timer) = (nil, nil, nil, nil)
    }

    /// Discards the index of a drive, or all indexes, and builds them again.
    package func rebuild(_ drive: DriveID?) throws {
        for number in try store?.drives() ?? [] where number == drive?.rawValue ?? number {
            try store?.remove(number)
            delayed[DriveID(rawValue: number)] = nil
            schedule(DriveID(rawValue: number))
        }
    }

    /// Says why an index makes no progress, and what to do.
    package nonisolated var problem: String? {
        if let layout = files.indexLayout.value.withLock({ $0 }), !layout.gateways.isEmpty,
            !TextIndexStore.languages.contains(layout.language)
        {
            return "search knows no language \"\(layout.language)\"; set search.language to one of "
                + TextIndexStore.languages.joined(separator: ", ")
        }
        return problems.withLock { $0.min { $0.key < $1.key } }.map { drive, problem in
            "the search index of account \(DriveID(rawValue: drive).owner) is behind: \(problem)"
        }
    }

    /// It is read without the lane, so that a busy or stalled indexer can still be reported.
    package nonisolated var lag: SearchLag {
        let (count, oldest) = behind.withLock { ($0.count, $0.values.min()) }
        let wait = oldest.map { lane.clock.now() - $0 } ?? .zero
        return SearchLag(
            driveCount: UInt64(count), milliseconds: UInt64(clamping: wait.nanoseconds / 1_000_000))
    }

    func setProblem(_ problem: String?, of drive: DriveID) {
        problems.withLock { $0[drive.rawValue] = problem }
    }

    // MARK: Waking up

    /// Notes that a drive has changed, or with nil that any may have. Called on any thread.
    private nonisolated func notice(_ drive: UInt64?) {
        let isFirst = inbox.withLock { inbox in
            if let drive, inbox.drives.count < Self.inboxCountMax {
                inbox.drives.insert(drive)
            } else {
                inbox.wantsSweep = true
            }
            defer { inbox.isAwaited = true }
            return !inbox.isAwaited
        }
        guard isFirst else { return }
        lane.run { [weak self] in self?.assumeIsolated { $0.wake(at: $0.now + Self.batchTime) } }
    }

    private func wake(at due: Instant) {
        guard layout != nil, timerDue.map({ due < $0 }) ?? true else { return }
        if timer == nil {
            timer = lane.makeTimer { [weak self] in self?.assumeIsolated { $0.timePassed() } }
        }
        timerDue = due
        timer?.arm(after: max(.zero, due - now))
    }

    private func timePassed() {
        timerDue = nil
        let news = inbox.withLock { inbox in
            defer { inbox = Inbox() }
            return inbox
        }
        if !news.drives.isEmpty { lastChange = now }
        for drive in news.drives.sorted() { scheduleIfOwn(DriveID(rawValue: drive)) }
        let due = delayed.filter { $0.value <= now }.keys.sorted { $0.rawValue < $1.rawValue }
        for drive in due {
            delayed[drive] = nil
            schedule(drive)
        }
        if news.wantsSweep { sweepDue = sweepAllowed }
        if let due = sweepDue, due <= now, !isSweeping {
            (sweepDue, isSweeping) = (nil, true)
            Task(executorPreference: lane) { await self.sweep() }
        }
        if let next = delayed.values.min() { wake(at: max(next, now + Self.batchTime)) }
        if let sweepDue, !isSweeping { wake(at: sweepDue) }
    }

    /// Looks at each drive that has an index here, or should have one.
    private func sweep() async {
        sweepAllowed = now + Self.sweepInterval
        do {
            for drive in try store?.drives() ?? [] { schedule(DriveID(rawValue: drive)) }
            var last: UInt64? = 0
            while let after = last, layout?.gateways.isEmpty == false {
                let question = AccountsQuery(after: after, countMax: 1_000)
                let page = try await files.directory.ask(question)
                for account in page.accounts where account.row.status != .deleted {
                    scheduleIfOwn(AccountID(rawValue: account.account).drive)
                }
                last = page.hasMore ? page.accounts.last?.account : nil
            }
        } catch {
            sweepDue = sweepAllowed
        }
        isSweeping = false
        if let sweepDue { wake(at: sweepDue) }
    }

    // MARK: Workers

    private func scheduleIfOwn(_ drive: DriveID) {
        if drives[drive] != nil || layout?.builds(drive) == true { schedule(drive) }
    }

    func schedule(_ drive: DriveID) {
        var state = drives[drive] ?? DriveState()
        defer { drives[drive] = state }
        state.hasChanged = true
        behind.withLock { [now] in $0[drive] = $0[drive] ?? now }
        guard !state.isScheduled, state.failureCount == 0 || delayed[drive] == nil else { return }
        state.isScheduled = true
        ready.append(drive)
        guard workerCount < Self.workerCountMax else { return }
        workerCount += 1
        Task(executorPreference: lane) { await self.work() }
    }

    private func work() async {
        while layout != nil, let drive = ready.popFirst() {
            drives[drive]?.hasChanged = false
            do {
                end(drive, try await update(drive))
            } catch {
                fail(drive, error)
            }
        }
        workerCount -= 1
    }

    /// Rests after some work, unless a search may be waiting for it (invariant 4).
    func yieldToUsers(afterWorkSince began: Instant) async {
        await Task.yield()
        // A single save must not delay the next one.
        guard now - began > .milliseconds(20) else { return }
        let end = now + min((now - began) * 9, .seconds(5))
        while now < end, requestCount == 0,
            files.localStorage.isNodeBusy || lastChange.map({ now - $0 < .seconds(2) }) == true
        {
            await lane.sleep(min(end - now, Self.batchTime))
        }
    }

    private func end(_ drive: DriveID, _ outcome: UpdateOutcome) {
        let hasChanged = drives[drive]?.hasChanged == true
        drives[drive]?.failureCount = 0
        drives[drive]?.isScheduled = false
        switch outcome {
        case .hasMore: return schedule(drive)
        case .current(let due):
            behind.withLock { [now] in $0[drive] = hasChanged ? now : nil }
            delayed[drive] = due
            if let due { wake(at: due) }
        case .removed:
            (drives[drive], delayed[drive]) = (nil, nil)
            behind.withLock { $0[drive] = nil }
            setProblem(nil, of: drive)
        }
        if hasChanged { notice(drive.rawValue) }
    }

    private func fail(_ drive: DriveID, _ error: any Error) {
        let count = drives[drive]?.failureCount ?? 0
        drives[drive]?.failureCount = count + 1
        drives[drive]?.isScheduled = false
        // Other parts of the node report unreachable shards. One damaged index is simply rebuilt.
        if let error = error as? TextIndexError, count > 0 {
            setProblem(error.description, of: drive)
        }
        let due = now + .milliseconds(250 << min(count, 7))
        delayed[drive] = due
        wake(at: due)
    }
}
