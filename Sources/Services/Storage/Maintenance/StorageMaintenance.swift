internal import Chunks
package import Crypto
internal import Placement
package import Schema
internal import World

/// The background tasks of a storage node. `+Tasks` runs them, and each has its own extension:
///
/// - `+Placement`: fetches the partitions that the next placement assigns to this node, sends owed
///   replicas, and hands off chunks that it no longer owns.
/// - `+Comparison`: compares its chunks with the other owners', and fetches missing replicas.
/// - `+Scrub`: reads every chunk again, and replaces damaged replicas.
/// - `+GarbageCollection`: deletes chunks that no file refers to.
/// - `+Losses`: finds chunks that files refer to and no node has.
/// - `+Retirement`: empties and removes the volumes of a former data key.
/// - `Tiers/`: moves chunks between tiers, and repairs and rebalances fragments.
package actor StorageMaintenance {
    package struct Settings: Sendable {
        /// The interval between anti-entropy comparisons with other nodes. The short interval
        /// applies after a comparison has found a difference.
        package var comparisonInterval = Duration.seconds(15)
        package var comparisonIntervalShort = Duration.seconds(5)
        /// The maximum repair rate for each of the node's disks, in bytes per second.
        package var repairRate = 64 << 20
        /// The maximum repair rate under user load (`ForegroundLoad`).
        package var repairRateBusy = 4 << 20
        /// The time in which a scrub reads every chunk once.
        package var scrubInterval = Duration.seconds(30 * 86_400)
        /// The minimum scrub rate, in bytes per second.
        package var scrubRateMin = 1 << 20
        /// The interval between searches for garbage. Searches run continuously while the disk is
        /// nearly full.
        package var garbageCollectionInterval = Duration.seconds(6 * 3_600)
        /// The delay between marking a chunk for deletion and deleting it, by the shards' clocks.
        /// It must be longer than a save may rely on its check that chunks are stored
        /// (`Drive.Limits`).
        package var condemnedTime = Duration.seconds(3_600)
        /// The interval between purges of deleted chunks.
        package var purgeInterval = Duration.seconds(60)
        /// How long the bytes of deleted chunks are retained.
        package var deletedTime = Duration.seconds(7 * 86_400)
        /// The interval between searches for lost chunks.
        package var lossInterval = Duration.seconds(6 * 3_600)
        /// The times without use after which a chunk becomes fragments, and an object in the cold
        /// store. Nil means never.
        package var warmAfter: Duration?
        package var coldAfter: Duration?
        /// The interval between the rounds that move chunks between tiers.
        package var tierInterval = Duration.seconds(3_600)
        package var limits = Limits()

        package init() {}
    }

    /// The requests that a storage node sends to the control group and the shards.
    package struct Groups: Sendable {
        /// Reports to the control group, as a bitmap, the newly assigned partitions whose chunks
        /// this node has fetched. Returns false on failure.
        let confirm: @Sendable (_ epoch: UInt64, _ partitions: [UInt8]) async -> Bool
        /// Whether files refer to the chunks. Nil if not every shard has answered.
        package let areReferenced: @Sendable ([Digest]) async -> [Bool]?
        /// The earliest and the latest of the shards' clocks, in nanoseconds since 1970. Nil if one isn't
        /// known.
        let times: @Sendable () async -> ClosedRange<UInt64>?
        /// Returns the next page of chunks that files or uploads refer to, in hash order. The page
        /// is empty at the end, and nil on failure.
        let referencedChunks: @Sendable (_ after: Digest?) async -> [Digest]?
        /// Whether finished files refer to the chunks, and not only uploads. Nil if that isn't known.
        package let areInFiles: @Sendable ([Digest]) async -> [Bool]?
        /// How much of the date no elapsed time bears out. Deleted chunks are kept that much longer.
        package var unprovenTime: @Sendable () async -> Duration = { .zero }

        package init(
            confirm: @escaping @Sendable (_ epoch: UInt64, _ partitions: [UInt8]) async -> Bool,
            areReferenced: @escaping @Sendable ([Digest]) async -> [Bool]?,
            times: @escaping @Sendable () async -> ClosedRange<UInt64>?,
            referencedChunks: @escaping @Sendable (_ after: Digest?) async -> [Digest]?,
            areInFiles: @escaping @Sendable ([Digest]) async -> [Bool]?
        ) {
            self.confirm = confirm
            self.areReferenced = areReferenced
            self.times = times
            self.referencedChunks = referencedChunks
            self.areInFiles = areInFiles
        }
    }

    let node: StorageNode
    let client: StorageClient
    let groups: Groups
    private(set) var settings: Settings
    var limits: Limits { settings.limits }
    private(set) var isStopped = false
    /// The newly assigned partitions that this node has reported as fully fetched, in the placement
    /// `epoch`.
    var confirmed: Set<Int> = []
    var epoch: UInt64 = 0
    /// The maintenance statistics. `report` adds the disk's own numbers.
    var statistics = StorageReport()
    /// Damaged replicas on this node that could not be replaced yet, and why.
    var unrepaired: [Digest: FetchOutcome] = [:]
    var isRepairingDamaged = false
    /// Damaged chunks that no file needs, unless a rewind restores a deleted file.
    var unneeded: Set<Digest> = []
    /// Chunks that other nodes listed in the last anti-entropy comparison, but of which no replica
    /// could be read.
    var unfetchable: Set<Digest> = []
    /// Those of them that files need, and no other tier has.
    var unreadable: Set<Digest> = []
    /// Chunks that files refer to and no node has, according to the last search for lost chunks.
    var missing: Set<Digest> = []
    var isSearchDue = false
    /// The placements under which the last anti-entropy comparison and the last search for lost
    /// chunks ran. Their results are valid only for those placements.
    var countedView: PlacementView?
    var searchedTable: PlacementTable?
    var backlogs: (comparison: Backlog?, placement: Backlog?)
    var garbage = GarbageCollectorState()
    var cold = ColdState()
    var tiers = TierState()
    var checkpointed = Instant(nanoseconds: 0)
    var scrubPace = ScrubPace.usual
    package internal(set) var failures = MaintenanceFailures()
    var failureObserver: (@Sendable (MaintenanceFailures.Step, String) -> Void)?
    private var diskObserver: (@Sendable (DiskReport) -> Void)?
    /// For each of the two bandwidth budgets, the time until which it is used up. The key is true
    /// for work that yields to user requests.
    private var budgetsUsedUntil: [Bool: Instant] = [:]

    private static let checkpointInterval = Duration.seconds(30)
    /// A checkpoint is taken after this many bytes are written. Crash recovery scans this much in a
    /// second or two.
    private static let byteCountUnsavedMax = 128 << 20
    static let answerTime = Duration.seconds(30)
    /// The minimum bytes that a chunk counts against the repair rate limit: a small chunk delays
    /// users as much as this many bytes of a large one.
    static let byteCountChargedMin = 32 << 10

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe client.lane.asUnownedSerialExecutor()
    }

    /// Creates the actor, which shares the storage client's serial executor.
    package init(
        of node: StorageNode, _ client: StorageClient, _ groups: Groups,
        _ settings: Settings = Settings()
    ) {
        self.node = node
        self.client = client
        self.groups = groups
        self.settings = settings
        statistics.started = node.clock.time
    }

    package func follow(_ view: PlacementView) async { await client.follow(view) }

    package func end() { isStopped = true }

    package func change(_ body: @Sendable (inout Settings) -> Void) { body(&settings) }

    /// `observer` gets each disk that leaves or enters service.
    package func observeDisks(_ observer: @escaping @Sendable (DiskReport) -> Void) {
        diskObserver = observer
    }

    /// This is a task of its own, because all others may be waiting for a disk.
    func watchDisks() async -> Next {
        for disk in await node.watchDisks() { diskObserver?(disk) }
        return .every(Self.interval)
    }

    func checkpointIfDue() async -> Next {
        if let view = latestView { await node.follow(view.epoch) }
        let byteCount = await node.byteCountUnsaved
        let time = await client.now - checkpointed
        if time >= Self.checkpointInterval || byteCount >= Self.byteCountUnsavedMax {
            await attempt(.checkpoint) { try await node.checkpoint() }
            checkpointed = await client.now
        }
        return .every(Self.interval)
    }

    /// The client's placement. Both actors share a lane, so reading it needs no suspension.
    var latestView: PlacementView? { client.assumeIsolated { $0.view } }

    /// Whether work that was planned with this placement should continue.
    func isCurrent(_ view: PlacementView) async -> Bool {
        await client.view?.epoch == view.epoch && !isStopped
    }

    package func report() async -> StorageReport {
        let (view, diskFailure) = (await client.view, await node.diskFailure)
        var report = statistics
        report.diskFailure = diskFailure
        report.disks = await node.diskReports()
        if let view, countedView?.hasSameTables(as: view) == true, diskFailure == nil {
            report.epoch = view.epoch
            report.isPlacementChanging = view.next != nil
            report.replicaCount = UInt32((view.next ?? view.current).copyCount)
        } else {
            (report.partitionCount, report.checked) = (0, 0)
        }
        if searchedTable != view?.current { report.searched = nil }
        // If this node's disk has failed, the other owners report its chunks as under-replicated,
        // so don't count them twice.
        if diskFailure != nil { report.belowTargetCount = 0 }
        let digests = await node.digests
        report.chunkCount = UInt64(digests.count)
        report.byteCount = UInt64(digests.byteCount)
        report.byteCountFree = UInt64(clamping: await node.byteCountFree)
        report.condemnedCount = UInt64(garbage.waiting.count)
        let damaged = await node.damagedPieces().subtracting(unneeded)
        report.lostRetained = unneeded.sorted().prefix(StorageNode.lostCountMax).map { "\($0)" }
        report.belowTargetCount += UInt64(damaged.count)
        let hasOneCopy = view?.current.copyCount == 1 && view?.hasTiers == false
        let lost = damaged.filter { hasOneCopy || unrepaired[$0] == .lost }
        let unread = await node.lostChunks.union(missing).union(unreadable).sorted()
        // An upload may have brought a chunk back since it was missed.
        let absent = zip(unread, node.replicaByteCounts(of: unread)).filter { $1 == nil }.map(\.0)
        report.lost = lost.union(absent).sorted().prefix(StorageNode.lostCountMax).map { "\($0)" }
        await addTiers(to: &report, view)
        // The counts leave out a disk that has begun to hang meanwhile, which must not look empty.
        if await node.hasHangingDisk {
            (report.diskFailure, report.disks) = (await node.diskFailure, await node.diskReports())
        }
        let now = await client.now
        for backlog in [backlogs.comparison, backlogs.placement, tiers.backlog].compactMap(\.self) {
            let doneCount = statistics.repairedCount - backlog.repairedCountBefore
            let leftCount = backlog.count - min(backlog.count, doneCount)
            report.missingCount = (report.missingCount ?? 0) + leftCount
            guard doneCount > 0 else { continue }
            let seconds =
                (now - backlog.began) / .seconds(1) * Double(leftCount) / Double(doneCount)
            report.secondsLeft = (report.secondsLeft ?? 0) + UInt64(seconds.rounded(.up))
        }
        addColdStore(to: &report)
        return report
    }

    // MARK: Replicas

    /// The chunks that one repair round must fetch, for estimating when it ends.
    struct Backlog {
        var count: UInt64
        let began: Instant
        let repairedCountBefore: UInt64
    }

    /// Estimates the backlog: in each partition, the difference between the fullest owner's chunk
    /// count and this node's.
    func backlog(
        in partitions: [Int], _ digests: [UInt64: [PartitionDigests.Partition]]
    ) async -> Backlog {
        let own = await node.digests.partitions
        let count = partitions.reduce(0) { sum, partition in
            let most = digests.values.reduce(0) { max($0, Int($1[partition].count)) }
            return sum + max(0, most - Int(own[partition].count))
        }
        return Backlog(
            count: UInt64(count), began: await client.now,
            repairedCountBefore: statistics.repairedCount)
    }

    /// Sorts partitions so that those with the fewest holders come first, since throttled repair
    /// may take days. A node counts as a holder if it has at least nine tenths as many chunks as
    /// the fullest owner, which allows for uploads in progress.
    func leastReplicatedFirst(
        _ partitions: [Int], _ digests: [UInt64: [PartitionDigests.Partition]]
    ) -> [Int] {
        let ranked = partitions.map { (partition) -> (holderCount: Int, partition: Int) in
            let counts = digests.values.lazy.map { Int($0[partition].count) }
            let most = counts.max() ?? 0
            return (counts.count { $0 * 10 >= most * 9 }, partition)
        }
        return ranked.sorted { $0 < $1 }.map(\.partition)
    }

    /// A chunk that this node must fetch from others.
    struct MissingChunk {
        let id: Digest
        let byteCount: Int
        /// The number of replicas that are known to exist.
        let copyCount: Int
    }

    /// The outcome of an attempt to fetch a chunk.
    enum FetchOutcome {
        case copied
        /// All owners have answered, and none has a good replica.
        case lost
        /// Another attempt may work: an owner didn't answer, or this disk is full.
        case failed
    }

    /// Fetches chunks in batches, starting with those that have the fewest replicas. Returns the
    /// chunks that it could not fetch.
    func fetch(_ chunks: [MissingChunk], _ view: PlacementView) async -> [Digest: FetchOutcome] {
        var rest = chunks.sorted { ($0.copyCount, $0.id) < ($1.copyCount, $1.id) }[...]
        var left: [Digest: FetchOutcome] = [:]
        while await isCurrent(view), let first = rest.popFirst() {
            // Repair of a chunk's last replica takes priority over user latency.
            let isThrottled = await client.isBusy && first.copyCount > 1
            let countMax = isThrottled ? limits.fetchedCountMaxBusy : limits.fetchedCountMax
            var part = [first]
            var room =
                limits.fetchedByteCountMax * (isThrottled ? 1 : min(node.disks.count, 4))
                - first.byteCount
            while part.count < countMax, let next = rest.first, next.byteCount <= room {
                part.append(rest.removeFirst())
                room -= next.byteCount
            }
            let tasks = part.map { chunk in
                Task(executorPreference: client.lane) {
                    await self.fetch(
                        chunk.id, chunk.byteCount, view, isThrottled: isThrottled,
                        isLastCopy: chunk.copyCount == 1)
                }
            }
            for (chunk, task) in zip(part, tasks) {
                let outcome = await task.value
                if outcome == .copied {
                    await pace(chunk.byteCount, isThrottled: isThrottled)
                } else {
                    left[chunk.id] = outcome
                }
            }
        }
        for chunk in rest { left[chunk.id] = .failed }
        return left
    }

    /// Counts a chunk against the bandwidth limit that all maintenance tasks share, and waits until
    /// the limit allows more. Call it for each chunk: charging a whole batch would starve other tasks.
    func pace(_ byteCount: Int, isThrottled: Bool) async {
        let rate =
            isThrottled
            ? Double(min(settings.repairRate, settings.repairRateBusy))
            : Double(settings.repairRate) * Double(node.disks.count)
        let charged = isThrottled ? max(byteCount, Self.byteCountChargedMin) : byteCount
        let now = await client.now
        // Credit the time spent on the work itself and on late timers against the rate limiter's
        // pause.
        let credit = Duration.milliseconds(isThrottled ? 600 : 100)
        let owed = max(budgetsUsedUntil[isThrottled, default: now] - now, .zero - credit)
        let wait = owed + .seconds(Double(charged) / rate)
        budgetsUsedUntil[isThrottled] = now + wait
        await pause(wait)
    }

    /// Fetches an intact replica from another node.
    func fetch(
        _ id: Digest, _ byteCount: Int, _ view: PlacementView, replacing: Bool = false,
        isThrottled: Bool = false, isLastCopy: Bool = false
    ) async -> FetchOutcome {
        do throws(StorageError) {
            let deadline = await client.now + Self.answerTime
            let copy = try await client.copy(
                of: id, byteCount, until: deadline, fromOthers: replacing, isLastCopy: isLastCopy)
            if replacing {
                try await node.replace(copy)
            } else {
                try await node.store(copy, view.epoch, isThrottled: isThrottled)
            }
            statistics.repairedCount += 1
            statistics.repairedByteCount += UInt64(byteCount)
            unrepaired[id] = nil
            return .copied
        } catch {
            record(error, of: .repair)
            return error.isLoss ? .lost : .failed
        }
    }
}

extension StorageReport {
    init() {
        self.init(
            chunkCount: 0, byteCount: 0, byteCountFree: 0, partitionCount: 0, checked: 0,
            belowTargetCount: 0, repairedCount: 0, repairedByteCount: 0, verified: 0,
            verifiedCount: 0, damagedCount: 0, condemnedCount: 0, deletedCount: 0,
            deletedByteCount: 0, awaitedCount: 0)
    }
}
