internal import Cluster
internal import Identity
internal import Requests
internal import Schema
internal import Synchronization
internal import World

// Finding work: which shards there are, which queues are due, and which drives lack a kind.
//
// The worker checks each drive's kinds when it first sees the drive change. It checks all drives
// when it starts, when the enabled kinds change, and after it may have missed changes.
extension JobWorker {
    struct Discovery {
        /// Whether the settings have been read.
        var isStarted = false
        var isControlStale = true
        var settings: SettingsAnswer?
        var slots = SlotMap { _ in StateMachineFactory.firstShard }
        /// The shards of this node's region. Jobs write files to disk, so they stay there.
        var shards: [UInt64] = []
        /// The drives that have the right kinds enabled, and those that have to be checked.
        var checkedDrives: Set<UInt64> = []
        var uncheckedDrives: Set<UInt64> = []
        /// The shards whose drives are all being checked, each with its next drive.
        var sweep: [(shard: UInt64, first: UInt64)] = []
        var isSweepWanted = false
        /// The earliest times for the next steps, and for the next query to each shard.
        var nextChange = Instant(nanoseconds: 0)
        var nextSweep = Instant(nanoseconds: 0)
        var nextRescan = Instant(nanoseconds: 0)
        var nextAttempt = Instant(nanoseconds: 0)
        var nextQueries: [JobKind: [UInt64: Instant]] = [:]

        mutating func delay(_ shard: UInt64, until time: Instant, for kind: KindState) {
            kind.staleShards.insert(shard)
            nextQueries[kind.handler.kind, default: [:]][shard] = time
        }
    }

    private static let checkedDriveCountMax = 100_000

    /// Does a bounded amount of work, and returns when there is more.
    func discover() async -> Instant {
        takeChanges()
        if now >= discovery.nextAttempt {
            do {
                if discovery.isControlStale { try await readControlGroup() }
                try await checkDrives()
            } catch {
                discovery.nextAttempt = now + settings.retryInterval
            }
        }
        var next = discovery.nextRescan
        if changes.withLock({ !$0.isEmpty }) { next = min(next, discovery.nextChange) }
        let isChecking = !discovery.sweep.isEmpty || !discovery.uncheckedDrives.isEmpty
        if discovery.isControlStale || discovery.isStarted && isChecking {
            next = min(next, discovery.nextAttempt)
        } else if discovery.isStarted, discovery.isSweepWanted {
            next = min(next, max(discovery.nextSweep, discovery.nextAttempt))
        }
        return next
    }

    private func takeChanges() {
        if now >= discovery.nextRescan {
            discovery.nextRescan = now + settings.rescanInterval
            markStale(discovery.shards)
        }
        guard now >= discovery.nextChange else { return }
        let taken = changes.withLock { changes in
            defer { changes = Changes() }
            return changes
        }
        guard !taken.isEmpty else { return }
        // All gateways hear of all shards, so their queries would grow with the square of the cluster.
        let shards = Set(taken.drives.map(discovery.slots.shard(of:)))
        discovery.nextChange = now + settings.changeInterval * min(max(1, shards.count), 10)
        markStale(shards.sorted())
        discovery.uncheckedDrives.formUnion(taken.drives.subtracting(discovery.checkedDrives))
        if taken.isAnyDriveChanged || discovery.uncheckedDrives.count > Changes.driveCountMax {
            markStale(discovery.shards)
            (discovery.uncheckedDrives, discovery.isSweepWanted) = ([], true)
        }
    }

    private func markStale(_ shards: [UInt64]) {
        for kind in kinds { kind.staleShards.formUnion(shards.filter(discovery.shards.contains)) }
    }

    private func readControlGroup() async throws {
        discovery.isControlStale = false
        do {
            let values = try await authenticator.settings()
            let answer = try await groups.query(
                control: .slots(SlotsQuery()), by: 0, until: deadline)
            guard case .slots(let slots) = answer, !slots.runs.isEmpty else {
                throw ControlError(code: .noCluster)
            }
            take(slots, in: slots.regions == nil ? nil : try settings.region())
            take(values)
        } catch {
            discovery.isControlStale = true
            throw error
        }
    }

    private func take(_ slots: SlotsAnswer, in region: UInt32?) {
        guard slots.epoch != discovery.slots.epoch || discovery.shards.isEmpty else { return }
        discovery.slots.take(slots)
        discovery.shards = slots.shards(in: region)
        discovery.nextQueries = [:]
        for kind in kinds { (kind.heads, kind.staleShards) = ([:], Set(discovery.shards)) }
        // A drive may have moved behind the sweep.
        if !discovery.sweep.isEmpty { (discovery.sweep, discovery.isSweepWanted) = ([], true) }
    }

    private func take(_ values: SettingsAnswer) {
        var isChanged = !discovery.isStarted
        for kind in kinds {
            let isEnabled = kind.handler.isEnabled(by: values)
            let generation = isEnabled ? kind.handler.generation(by: values) : nil
            if (isEnabled, generation) != (kind.isEnabled, kind.generation) { isChanged = true }
            (kind.isEnabled, kind.generation) = (isEnabled, generation)
            // An operator may just have removed the obstacle.
            if kind.obstacle != nil, values != discovery.settings { kind.obstacleCheck = now }
        }
        discovery.settings = values
        guard isChanged else { return }
        discovery.isStarted = true
        discovery.checkedDrives = []
        discovery.sweep = discovery.shards.map { ($0, 0) }
    }

    // MARK: Enabling kinds

    private func checkDrives() async throws {
        guard discovery.isStarted else { return }
        if discovery.isSweepWanted, discovery.sweep.isEmpty, now >= discovery.nextSweep {
            discovery.isSweepWanted = false
            discovery.nextSweep = now + settings.sweepInterval
            discovery.sweep = discovery.shards.map { ($0, 0) }
        }
        if let drive = discovery.uncheckedDrives.min() {
            discovery.uncheckedDrives.remove(drive)
            do {
                let shard = discovery.slots.shard(of: drive)
                if discovery.shards.contains(shard) {
                    _ = try await check(from: drive, count: 1, in: shard)
                }
            } catch {
                discovery.isSweepWanted = true
                throw error
            }
        }
        guard !discovery.sweep.isEmpty else { return }
        // The shards take turns, so that one without a leader doesn't block the others.
        let (shard, first) = discovery.sweep.removeFirst()
        do {
            if let next = try await check(from: first, count: 64, in: shard) {
                discovery.sweep.append((shard, next))
            }
        } catch {
            discovery.sweep.append((shard, first))
            throw error
        }
    }

    /// Enables and disables kinds in some drives. Returns where the next page begins.
    private func check(from first: UInt64, count: UInt32, in shard: UInt64) async throws -> UInt64?
    {
        let page = try await query(.drives(JobDrivesQuery(first: first, countMax: count)), shard)
        for drive in page.drives where !isStopped {
            func isWrong(_ kind: KindState) -> Bool {
                let queue = drive.queues.first { $0.kind == kind.handler.kind && $0.isEnabled }
                return kind.isEnabled != (queue != nil) || kind.generation != queue?.generation
            }
            // Another node may have read newer settings, whose effect mustn't be undone.
            if kinds.contains(where: isWrong) { take(try await authenticator.settings()) }
            for kind in kinds where isWrong(kind) {
                let enable = EnableJobs(isEnabled: kind.isEnabled, generation: kind.generation)
                do {
                    try await send(.enable(enable), kind.handler.kind, to: drive.drive)
                } catch let error as DriveError where error.code == .noDrive {}
                kind.staleShards.insert(shard)
            }
            if discovery.checkedDrives.count >= Self.checkedDriveCountMax {
                discovery.checkedDrives = []
            }
            discovery.checkedDrives.insert(drive.drive)
        }
        return page.next
    }

    // MARK: Queues

    /// Queries the stale shards. Returns when to query those that remain.
    func refreshHeads(of kind: KindState) async -> Instant? {
        let name = kind.handler.kind
        kind.slowDrives = kind.slowDrives.filter { $0.value > now }
        for shard in kind.staleShards.sorted()
        where !isStopped && discovery.nextQueries[name]?[shard] ?? now <= now {
            kind.staleShards.remove(shard)
            do {
                kind.heads[shard] = try await head(of: kind, in: shard)
            } catch {
                // Each attempt may take long, and the other shards' jobs wait meanwhile.
                for other in kinds {
                    other.heads[shard] = nil
                    discovery.delay(shard, until: now + settings.retryInterval * 10, for: other)
                }
            }
        }
        return kind.staleShards.map { discovery.nextQueries[name]?[$0] ?? now }.min()
    }

    private func head(of kind: KindState, in shard: UInt64) async throws -> QueueHead? {
        let countMax = 1 + UInt32(min(kind.slowDrives.count + kind.runningCount, 64))
        var question = JobQueuesQuery(kind: kind.handler.kind, countMax: countMax)
        while true {
            let page = try await query(.queues(question), shard)
            let heads = page.drives.compactMap { found -> QueueHead? in
                guard let queue = found.queues.first, let due = queue.due, due < .max else {
                    return nil
                }
                return QueueHead(drive: found.drive, due: due, changed: queue.changed)
            }
            if heads.count > 1 {
                let date = await groups.timeAgreed()
                let due = heads.filter { $0.isDue(at: date) }
                let other = due.first { !comesLast($0.drive, in: kind) }
                if let head = other ?? due.first(where: { !isRunning(kind, in: $0.drive) }) {
                    return head
                }
            }
            if !page.drives.isEmpty { return heads.first }
            guard let cursor = page.cursor else { return nil }
            question.cursor = cursor
        }
    }

    private func query(_ question: JobsQueryQuestion, _ shard: UInt64) async throws -> JobsAnswer {
        let query = encoded(ShardQuery(question: .jobs(JobsQuery(question: question))))
        let bytes = try await groups.query(group: shard, query, until: now + settings.retryInterval)
        guard case .jobs(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer else {
            throw DriveError(code: .malformed)
        }
        return answer
    }
}
