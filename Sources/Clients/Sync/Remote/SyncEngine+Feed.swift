internal import Reconcile
internal import World

struct FeedState {
    var needsRead = true
    /// Changes with each commit and each read, after which a page that was requested earlier could
    /// be older than the remote tree.
    var generation = 0
    var isPolling = false
    var pollNotBefore = Instant(nanoseconds: 0)
    var polled: (generation: Int, page: ChangePage)?
    var isReportDue = true
    var reportNotBefore = Instant(nanoseconds: 0)
    var hasInvalidItems = false
    /// Whether the current read has brought a right to write.
    var hasNewRights = false
    /// The shares that the last read has left out. Nothing syncs in them, since any folder may have
    /// moved.
    var unreadDrives: Set<UInt64> = []
    var listing: FirstListing?

    mutating func forget() {
        needsRead = true
        generation += 1
        listing = nil
    }
}

/// Counts the pages of one read that name no new item, which a server could send for ever.
struct PageBudget {
    static let idleCountMax = 1000

    private(set) var seen: Set<SyncID> = []
    private var idleCount = 0

    /// Returns false once the budget is spent.
    mutating func admits(_ ids: [SyncID]) -> Bool {
        let count = seen.count
        seen.formUnion(ids)
        if seen.count == count { idleCount += 1 }
        return idleCount <= Self.idleCountMax
    }
}

extension SyncEngine {
    private enum FeedStep {
        case page(ChangePage)
        case listing(of: SyncID, [ServerItem])

        func without(_ drives: Set<UInt64>) -> FeedStep? {
            switch self {
            case .listing(let folder, _): return drives.contains(folder.drive) ? nil : self
            case .page(var page):
                page.items.removeAll { drives.contains($0.id.drive) }
                page.gone.removeAll { drives.contains($0.drive) }
                return .page(page)
            }
        }
    }

    /// Brings the remote tree up to date, if it may be out of date.
    func readFeed() async throws {
        var first: ChangePage?
        if let polled = feed.polled.take() {
            if polled.generation == feed.generation, !feed.needsRead {
                first = polled.page
            } else if !polled.page.isEmpty {
                feed.needsRead = true
            }
        }
        guard feed.needsRead || first != nil else { return }
        feed.needsRead = false
        feed.hasNewRights = false
        feed.generation += 1
        do {
            do {
                var cursor = saved.cursor
                if readsFirstListing {
                    cursor = try await continueFirstListing()
                    guard cursor != nil else { return feed.needsRead = true }
                }
                try await readChanges(since: cursor, first: first)
            } catch let error as ServerError where error.kind == .resync {
                feed.listing = nil
                // The old cursor stays saved, because only it can reveal a rewind before the
                // listing has succeeded.
                try await readChanges(since: nil, first: nil)
            }
        } catch {
            feed.needsRead = true
            if (error as? ServerError)?.kind != .unavailable { feed.listing = nil }
            throw error
        }
        feed.listing = nil
        if schedule.outage.take() != nil, isWatching { retryFailedItems() }
    }

    /// Collects all pages first, so that a failure leaves the tree as it was.
    private func readChanges(since known: String?, first: ChangePage?) async throws {
        var cursor = if let known { known } else { try await listRoot() }
        let start = cursor
        var steps: [FeedStep] = []
        var relist: [SyncID] = []
        var relistCount = 0
        /// Whether the server has asked for the last listings.
        var wasRequested = false
        var unshown = saved.receipts
        var budget = PageBudget()
        var unread: Set<UInt64> = []
        /// The folders that couldn't be listed, until the feed reports that they have gone.
        var unlisted: Set<SyncID> = []
        var next = known == nil ? nil : first
        func discardSteps(of drives: Set<UInt64>) throws {
            guard !drives.contains(0) else {
                (steps, relist, cursor) = ([], [], start)
                return server.retryShares()
            }
            steps = steps.compactMap { $0.without(drives) }
            relist.removeAll { drives.contains($0.drive) }
            cursor = try CombinedPosition(cursor).resetting(drives, to: CombinedPosition(start))
                .text
        }
        while true {
            let page: ChangePage
            if let polled = next.take() {
                page = polled
            } else {
                page = try await server.changes(since: cursor, wait: .zero)
            }
            try checkNotStopping()
            guard !page.hasMore || page.cursor != cursor else { throw ServerError.endlessPages }
            // An honest feed may also be this long. A listing then gets past it.
            guard budget.admits(page.items.map(\.id) + page.gone + page.relist) else {
                throw ServerError(.resync, ServerError.endlessPages.description)
            }
            steps.append(.page(page))
            unshown.removeAll { $0.isShown(by: page) }
            cursor = page.cursor
            relist += page.relist
            unlisted.subtract(page.gone)
            if page.hasMore { continue }
            guard unlisted.isEmpty else {
                // A folder above has left, or the synced folder was away for a moment. The feed asks
                // again for the listings that are still needed.
                try discardSteps(of: Set(unlisted.map(\.drive)))
                unlisted = []
                continue
            }
            let isRequested = !relist.isEmpty
            if !isRequested, wasRequested { relist = foldersMissingFromListings(in: steps) }
            wasRequested = isRequested
            if relist.isEmpty { break }
            // A share that never comes to rest mustn't hold up the other drives.
            if isRequested, relistCount >= 3, case let restless = Set(relist.map(\.drive)),
                !restless.contains(0)
            {
                try discardSteps(of: restless)
                unread = restless
                break
            }
            // A listing isn't a snapshot, so the feed is read again after it.
            guard relistCount < 100 else { throw ServerError.endlessPages }
            for folder in relist.contains(trees.root) ? [trees.root] : Set(relist).sorted() {
                if let items = try await listing(of: folder) {
                    steps.append(.listing(of: folder, items))
                } else {
                    unlisted.insert(folder)
                }
            }
            (relist, relistCount) = ([], relistCount + 1)
        }
        try await confirm(unshown, at: cursor)
        saved.receipts = []
        var tops: [SyncID] = []
        for case .page(let page) in steps { tops += page.gone.filter(isTop) }
        for step in steps { apply(step) }
        for case .listing(let folder, _) in steps where isTop(folder) { tops.append(folder) }
        for drive in Set(tops.map(\.drive)).sorted() { removeOrphans(in: drive) }
        trees.pruneRemoved()
        saved.cursor = cursor
        feed.unreadDrives = unread
    }

    /// Suppose that `a/b` is moved into the synced folder, and `b` out of `a` before `a` is listed.
    /// The listing lacks `b`, and the feed reports its move without its contents.
    private func foldersMissingFromListings(in steps: [FeedStep]) -> [SyncID] {
        var parents: [SyncID: SyncID] = [:]
        var listed: Set<SyncID> = []
        for step in steps {
            switch step {
            case .listing(let folder, let items):
                listed.formUnion([folder] + items.lazy.filter { $0.item.kind == .folder }.map(\.id))
            case .page(let page):
                for id in page.gone { parents[id] = nil }
                for item in page.items where item.item.kind == .folder {
                    parents[item.id] = item.item.place.parent
                }
            }
        }
        let drives = Set(listed.map(\.drive))
        let missing = parents.filter { id, parent in
            drives.contains(id.drive) && !listed.contains(id) && id != CombinedServer.sharesFolder
                && trees[id].remote?.item.place.parent != parent
        }
        return missing.filter { missing[$0.value] == nil }.map(\.key)
    }

    /// Returns nil if the folder can't be found.
    private func listing(of folder: SyncID) async throws -> [ServerItem]? {
        var items: [ServerItem] = []
        do { _ = try await list(folder) { items += $0 } } catch let error as ServerError
            where error.kind == .notFound && folder != trees.root
        { return nil }
        return items
    }

    /// Replaces the remote tree page by page. Nothing is planned until that has succeeded.
    private func listRoot() async throws -> String {
        // The server may have been restored since a first listing was interrupted.
        if saved.cursor == nil { trees.removeRemote(below: trees.root, except: []) }
        var listed: Set<SyncID> = []
        let cursor = try await list(trees.root, replacing: saved.cursor) { items in
            for item in items {
                accept(item)
                listed.insert(item.id)
            }
        }
        trees.removeRemote(below: trees.root, except: listed)
        return cursor
    }

    private func list(
        _ folder: SyncID, replacing expired: String? = nil, _ body: ([ServerItem]) -> Void
    ) async throws -> String {
        var token: String?
        var failureCount = 0
        var budget = PageBudget()
        while true {
            try checkNotStopping()
            do {
                let page = try await server.tree(below: folder, page: token)
                if token == nil, let expired { try await checkNotRewound(since: expired) }
                body(page.items)
                guard let next = page.nextPage else { return page.cursor }
                guard next != token, budget.admits(page.items.map(\.id)) else {
                    throw ServerError.endlessPages
                }
                (token, failureCount) = (next, 0)
            } catch let error as ServerError where error.kind == .unavailable {
                // A long listing is worth a few attempts, since it would start again otherwise.
                guard token != nil, failureCount < 4 else { throw error }
                await lane.sleep(
                    jittered(.milliseconds(250), doublings: failureCount, max: .seconds(4)))
                failureCount += 1
            }
        }
    }

    /// The server may have been restored since it called a cursor too old.
    private func checkNotRewound(since cursor: String) async throws {
        do { _ = try await server.changes(since: cursor, wait: .zero) } catch let error
            as ServerError
            where error.kind == .resync
        {}
    }

    private func apply(_ step: FeedStep) {
        switch step {
        case .page(let page):
            if let root = page.root { setRootWritable(root.isWritable) }
            for id in page.gone where !id.isProvisional {
                noteReplaced(trees[id].remote)
                trees.removeRemote(id)
            }
            for item in page.items { accept(item) }
        case .listing(let folder, let items):
            for item in items { accept(item) }
            // A folder that wasn't listed keeps its children for now, since it may have moved.
            let listed = Set(items.map(\.id))
            for parent in [folder] + items.filter({ $0.item.kind == .folder }).map(\.id) {
                for child in trees.children(of: parent, on: .remote) where !listed.contains(child) {
                    trees.removeRemote(child)
                }
            }
        }
    }

    /// Whether the item is the synced folder or a share.
    private func isTop(_ id: SyncID) -> Bool {
        id == trees.root || trees[id].remote?.item.place.parent == CombinedServer.sharesFolder
    }

    /// The items below a folder that this device has deleted wait for the feed to report that. A
    /// listing of their whole drive takes the place of that report, and so does the end of their share.
    private func removeOrphans(in drive: UInt64) {
        for id in trees.differing + trees.outOfScope where id.drive == drive {
            guard let parent = trees[id].remote?.item.place.parent, parent != trees.root,
                trees[parent].remote == nil
            else { continue }
            trees.removeRemote(id)
        }
    }

    func accept(_ item: ServerItem) {
        guard let item = sanitized(item) else {
            feed.hasInvalidItems = true
            return
        }
        noteArrival(of: item)
        if item.driveHides { saved.mayHaveHiddenItems = true }
        if let known = trees[item.id].remote,
            known.item != item.item || known.isWritable != item.isWritable
        {
            work.failures[item.id]?.retryAt = now
            if item.isWritable, !known.isWritable { prepareForNewRights() }
        }
        // A conflict remains if the server's file returns to the old content. That may be a move.
        let record = trees[item.id]
        if let base = record.synced?.content, item.item.content == base,
            record.remote?.item.content ?? base != base, record.local?.item.content != base
        {
            trees.forgetBase(of: item.id)
        }
        trees.setRemote(item)
        noteLargeFile(item)
    }

    func setRootWritable(_ isWritable: Bool) {
        if isWritable, !saved.isRootWritable { prepareForNewRights() }
        saved.isRootWritable = isWritable
        if let top = scanner.top, !isReadOnly { onDemandFolder?.setWritable(isWritable, for: top) }
    }

    private func prepareForNewRights() {
        guard !feed.hasNewRights else { return }
        feed.hasNewRights = true
        undoReadOnlyChanges()
    }

    /// Returns nil for an item that can't be in the trees. Names are checked where they are used,
    /// so that an invalid one is reported until it is changed.
    func sanitized(_ received: ServerItem) -> ServerItem? {
        var result = received
        let record = trees[received.id]
        let item = received.item
        guard !received.id.isProvisional, received.id != trees.root,
            !item.place.parent.isProvisional, item.content.byteCount >= 0,
            ((record.remote?.item ?? record.synced ?? item).kind == .folder)
                == (item.kind == .folder)
        else { return nil }
        result.item.mode = item.kind.syncedMode(item.mode)
        if item.kind == .folder {
            result.item.content = .empty
            result.item.modified = .zero
        }
        return result
    }

    func noteLargeFile(_ remote: ServerItem?) {
        guard let remote, isLarge(remote.item) else { return }
        let content = remote.item.content
        let known = work.largeFiles[content.digest].map { trees[$0] }
        guard known?.local == nil || known?.remote?.item.content != content else { return }
        work.largeFiles[content.digest] = remote.id
    }

    // MARK: Waiting for changes

    /// Starts a long poll, unless one is running. Its page is used by the next pass.
    func startPolling() {
        guard !feed.isPolling, !feed.needsRead, feed.polled == nil, let cursor = saved.cursor else {
            return
        }
        guard feed.pollNotBefore <= now else { return wake(at: feed.pollNotBefore) }
        feed.isPolling = true
        let generation = feed.generation
        Task(executorPreference: lane) { await self.poll(since: cursor, generation) }
    }

    private func poll(since cursor: String, _ generation: Int) async {
        // A server that answers at once without news mustn't cause a busy loop.
        let earliestNext = now + .seconds(1)
        do {
            let page = try await server.changes(since: cursor, wait: settings.longPollTime)
            feed.polled = (generation, page)
            if page.isEmpty, page.cursor == cursor { feed.pollNotBefore = earliestNext }
        } catch {
            feed.needsRead = true
            feed.pollNotBefore = earliestNext
        }
        feed.isPolling = false
        wake(at: now)
    }

    /// Tells the server that this device is up to date, at most once a minute.
    func reportSynced() async throws {
        guard feed.isReportDue, let cursor = saved.cursor else { return }
        saved.lastSynced = lane.clock.wallTime()
        guard feed.reportNotBefore <= now else { return wake(at: feed.reportNotBefore) }
        feed.isReportDue = false
        feed.reportNotBefore = now + .seconds(60)
        try save()
        // The report is only for the list of devices, so its failure doesn't matter.
        try? await server.reportSynced(cursor: cursor)
    }
}

extension ChangePage {
    fileprivate var isEmpty: Bool { items.isEmpty && gone.isEmpty && relist.isEmpty && !hasMore }
}

extension ServerError {
    static let endlessPages = ServerError(
        .invalid, "the server sends pages without end")
}
