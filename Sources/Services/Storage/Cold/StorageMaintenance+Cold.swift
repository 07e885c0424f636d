internal import Crypto
internal import Placement
internal import Schema
internal import Synchronization
internal import World

// What the tasks for the cold store share, and the task that watches its health.
extension StorageMaintenance {
    struct ColdState {
        /// The objects in the partitions that this node collects, and the view of their count.
        var totals = ColdTotals()
        var countedView: PlacementView?
        /// The number of objects that this node has written, and written or deleted.
        var putCount = 0
        var changeCount = 0
        /// The last failure of a move to the store.
        var moveFailure: (reason: String, time: Instant)?
        var removalObstacle: String?
        var verificationObstacle: String?
        /// The lost chunks that the control group has been told about.
        var noted: Set<Digest> = []
    }

    struct ColdTotals {
        var count = 0
        var byteCount = 0
        var storedByteCount = 0
        var garbageCount = 0

        mutating func add(_ object: ColdObject, sign: Int = 1) {
            count += sign
            byteCount += sign * object.byteCount
            storedByteCount += sign * object.storedByteCount
        }
    }

    static let placementChanged = StorageError(.refused(.stale), "the placement has changed")
    static let shardIsSilent = StorageError(.noAnswer, "a shard doesn't answer")
    private static let probeInterval = Duration.seconds(60)
    private static let requestCountMax = 8

    /// Probes the store, and stops the moves to it when a chunk is lost.
    func watchColdStore() async -> Next {
        guard let store = latestView?.coldStore else { return .every(Self.interval) }
        await attempt(.coldStore) { try await store.bucket.probe() }
        let lost = await node.lostChunks.union(missing)
        if let id = lost.subtracting(cold.noted).min() {
            guard await store.noteLoss("chunk \(id) is in no tier") else { return .retry() }
        }
        cold.noted = lost
        let isHealthy = coldStoreFault == nil
        return .after(
            min(
                settings.tierInterval,
                isHealthy ? Self.probeInterval : settings.comparisonIntervalShort),
            until: {
                $0.coldStore?.bucket !== store.bucket || isHealthy && self.coldStoreFault != nil
            })
    }

    private var coldHealth: ColdReport? {
        guard let store = latestView?.coldStore else { return nil }
        let health = store.bucket.health.withLock { $0 }
        return ColdReport(
            number: store.number, failure: health.failure(at: client.lane.clock.now())?.description,
            milliseconds: health.latency.map { UInt64($0 / .milliseconds(1)) })
    }

    private var coldStoreFault: String? { coldHealth.flatMap { $0.failure ?? $0.slowness } }

    /// The sentences for `cairn admin status`.
    package var coldProblems: [String] {
        guard let store = latestView?.coldStore else { return [] }
        let loss = store.loss.map {
            "the cold store may have lost data (\($0)), so no chunks move there; run `cairn admin cold verify`"
        }
        let removal = cold.removalObstacle.map { "the cold store's removal is waiting: \($0)" }
        return [coldStoreFault, loss, removal].compactMap(\.self)
    }

    func addColdStore(to report: inout StorageReport) {
        guard let view = latestView, let store = view.coldStore, var part = coldHealth else {
            return
        }
        part.obstacle = (cold.verificationObstacle ?? cold.removalObstacle).map {
            String($0.unicodeScalars.prefix(250))
        }
        if let counted = cold.countedView, counted.coldStore?.number == store.number {
            report.coldCount = UInt64(clamping: cold.totals.count)
            report.coldByteCount = UInt64(clamping: cold.totals.byteCount)
            if counted.hasSameTables(as: view) {
                part.storedByteCount = UInt64(clamping: cold.totals.storedByteCount)
                part.garbageCount = UInt64(
                    clamping: min(cold.totals.count, cold.totals.garbageCount))
            }
        }
        report.cold = part
    }

    // MARK: Listing

    func coldChunks(in partition: Int, _ view: PlacementView) async throws(StorageError) -> Set<
        Digest
    > {
        guard let bucket = view.coldStore?.bucket else { return [] }
        return Set(
            try await bucket.objects(prefix: bucket.names.folder(of: partition), until: nil).map(
                \.id))
    }

    func collects(_ id: Digest, _ view: PlacementView) -> Bool {
        view.collector(of: id.partition) == client.own
    }

    /// Lists the partitions that this node collects. A small store takes one request, and in a large
    /// one the other nodes' folders are skipped.
    func listOwnObjects(
        in bucket: ColdBucket, _ view: PlacementView,
        _ visit: (ColdBucket.Page) async throws -> Void
    ) async throws {
        guard view.current.members.contains(where: { $0.node == client.own }) else { return }
        try await bucket.probe()
        var cursor = ColdBucket.Cursor()
        var folders: [String] = []
        while !cursor.isAtEnd {
            var page = try await bucket.nextPage(&cursor)
            guard isUnchanged(view) else { throw Self.placementChanged }
            page.objects.removeAll { !collects($0.id, view) }
            page.strayMarks.removeAll { !collects($0.id, view) }
            try await visit(page)
            if cursor.isAtEnd { break }
            if folders.isEmpty {
                folders = (0..<PlacementTable.partitionCount).filter {
                    view.collector(of: $0) == client.own
                }
                .map(bucket.names.folder).sorted()
            }
            cursor.skip(to: folders)
        }
    }

    /// Visits the wanted chunks that files need, and that don't count as stored on the disks.
    func listUnstoredChunks(
        _ view: PlacementView, where isWanted: (Digest) -> Bool,
        _ visit: ([Digest]) async throws -> Void
    ) async throws {
        var last: Digest?
        repeat {
            guard isUnchanged(view) else { throw Self.placementChanged }
            guard let page = await groups.referencedChunks(last) else { throw Self.shardIsSilent }
            last = page.last
            for ids in page.filter(isWanted).batches(countMax: limits.searchedCountMax) {
                let counts = try await client.storedByteCounts(
                    of: ids, until: client.now + Self.answerTime)
                let unstored = zip(ids, counts).filter { $1 == nil }.map(\.0)
                guard !unstored.isEmpty else { continue }
                guard let areInFiles = await groups.areInFiles(unstored) else {
                    throw Self.shardIsSilent
                }
                try await visit(zip(unstored, areInFiles).filter(\.1).map(\.0))
            }
        } while last != nil
    }

    /// Cuts work into groups whose requests to the store run at once.
    func requestGroups<Item>(_ items: [Item], byteCount: (Item) -> Int) -> [[Item]] {
        items.batches(
            countMax: Self.requestCountMax, weightMax: 2 * limits.fetchedByteCountMax,
            weight: byteCount)
    }
}
