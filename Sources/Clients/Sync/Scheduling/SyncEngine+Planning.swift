internal import Crypto
internal import Reconcile
internal import World

/// What the engine knows about the operations that it has started or tried.
struct WorkState {
    var localIntents: [LocalIntent] = []
    /// The commits whose outcomes aren't in the trees yet.
    var commits: [CommitIntent] = []
    /// The moves and changes of attributes that an interrupted run may or may not have made.
    var doubtfulChanges: [SyncOperation] = []
    var failures: [SyncID: Backoff] = [:]
    var blocked: [(id: SyncID, reason: Plan.Obstacle)] = []
    /// The items whose local change the server has refused for lack of rights, with its reason.
    var forbidden: [SyncID: String] = [:]
    /// The folders that the user has lost access to, and that still have unchanged items.
    var lostFolders: Set<SyncID> = []
    /// The items that the engine wanted to rename by itself, but may not.
    var immovable: Set<SyncID> = []
    /// What the checks of the current plan have found, so that they climb each folder's path once.
    var foldersOutsideVaults: Set<SyncID> = []
    /// Whether the last batch had only local moves. They take turns with the other operations.
    var hasRunDepartures = false
    /// The items that mustn't be moved or merged until their files are hashed.
    var awaitingHashes: Set<SyncID> = []
    /// What a rejoin has learned about the trash.
    var deletedFiles: [DeletedFile]?
    /// The items that have a transfer running or queued.
    var transferring: Set<SyncID> = []
    var progress: [SyncID: TransferProgress] = [:]
    var uploaded: [SyncID: (content: SyncItem.Content, upload: String, drive: UInt64)] = [:]
    var downloaded: [SyncID: SyncItem.Content] = [:]
    /// For large contents, a remote file that had it. A copy of such a file needs no transfer.
    var largeFiles: [Digest: SyncID] = [:]
    /// The items in a `.git` folder that wait for its objects, each with the path of that folder.
    var waitingForObjects: [SyncID: String] = [:]
    /// Whether `.cairn/` may hold displaced files, and partial ones.
    var hasLeftovers = true
    var hasPartialFiles = true
    var leftoverProblems: [SyncProblem] = []
    /// The displaced files that are unchanged but may have a writer, and when to look at them again.
    var retainedFiles: [FolderPath: LocalStatus] = [:]
    var leftoverCheck: Instant?
    /// Whether the excluded folders may still have local files to remove.
    var mustRevisitExclusions = true
    /// Whether a full scan has run since the unused chunk lists were last removed.
    var isCleanupDue = false
    /// The items that have changed since placeholders were last checked. Nil stands for all.
    var changedSources: Set<SyncID>?
    var deletedFileCounts: [UInt64: Int] = [:]
    var completedCount = 0
    /// Counts the scans and operations that might continue forever if users don't pause.
    var attemptCount = 0
}

extension SyncEngine {
    /// The most bytes of small files that one pass holds in memory for each side.
    static let passByteCountMax = 32 << 20

    var planOptions: PlanOptions {
        var options = PlanOptions(
            deviceID: settings.device.id, deviceName: settings.device.name,
            now: lane.clock.wallTime(), limit: 8 * settings.batchCountMax)
        options.takenPlaces = Set(saved.holds.all.compactMap(place))
        options.immovable = work.immovable
        return options
    }

    /// Plans one batch and carries it out. Returns false if there is a stop.
    func planAndExecute() async throws -> Bool {
        identifyOutdatedFiles()
        guard try await holdRemovedFiles() else { return true }
        if !isReadOnly {
            holdFormerItems()
            try await holdExposedChanges()
        }
        try makeWayForRemoteItems()
        matchByContent()
        keepFilesMovedOverOutdatedOnes()
        splitMoveOfIgnoreFile()
        if !isReadOnly { undoForbiddenDeletions() }
        serveAwaitedFolders()
        var plan = makePlan()
        work.foldersOutsideVaults = []
        if feed.listing != nil { plan.operations.removeAll { $0.action != .createLocal } }
        if !isReadOnly, screen(&plan.operations) {
            expectWork(at: now)
            return true
        }
        if let stop = try await stopAfterRewind(before: plan.operations) ?? massDeletion() {
            schedule.state = .stopped(stop)
            return false
        }
        if !plan.operations.isEmpty || schedule.state != .idle || !jobs.isIdle {
            schedule.state = .syncing
        }
        guard !isReadOnly, !plan.operations.isEmpty else { return true }
        if !storage.hasBase || storage.unsavedIDs.count > plan.operations.count + 10_000 {
            try save()
        }
        expectWork(at: now)

        var local: [SyncOperation] = []
        var remote: [CommitRequest] = []
        var byteCount = 0
        for operation in try await screenDepartures(prioritized(plan.operations)) {
            try checkNotStopping()
            do {
                if operation.action.side == .local {
                    local.append(operation)
                } else if byteCount < Self.passByteCountMax {
                    let step = try await prepare(operation)
                    if case .local(let replacement) = step { local.append(replacement) }
                    guard case .commit(let request) = step else { continue }
                    byteCount += request.byteCount
                    remote.append(request)
                }
            } catch {
                fail(operation.id, error)
            }
        }
        try await applyLocally(local)
        serveAwaitedFolders()
        try await commit(remote)
        return true
    }

    private func makePlan() -> Plan {
        followExclusions()
        var options = planOptions
        options.held = heldItems()
        if isReadOnly { options.limit = .max }
        storage.unsavedIDs += trees.takeUnsaved()
        let (rules, exclusions) = (scanner.ignoreRules, saved.exclusions)
        let (unreadable, holds) = (scanner.unreadable, saved.holds)
        let plan = trees.plan(options) { trees, id, side in
            let record = trees[id]
            guard let path = trees.path(of: id, on: side)?.joined(separator: "/"), !path.isEmpty
            else { return .included }
            if side == .local, let local = record.local, unreadable.contains(local.identity) {
                return .skipped
            }
            if rules.skips(path, isFolder: record[side]?.kind == .folder) { return .skipped }
            // Holds have local paths, and the server may have the item's folder elsewhere.
            if !holds.isEmpty, let place = record[side]?.place,
                let above = trees.path(of: place.parent, on: .local),
                holds.contains(
                    (above + [place.name]).joined(separator: "/"), named: place.name,
                    in: trees[place.parent].local?.identity)
            {
                return .skipped
            }
            return exclusions.contains { $0.id == id || $0.path == path } ? .excluded : .included
        }
        let changed = trees.takeUnsaved()
        if !changed.isEmpty { storage.advancesPass = true }
        storage.unsavedIDs += changed
        // A blocked upload may release a deletion that waits for it. Only a plan without operations
        // has the whole list.
        if plan.operations.isEmpty, !scanner.missing.entries.isEmpty,
            !Set(plan.blocked.map(\.id)).isSubset(of: work.blocked.map(\.id))
        {
            expectWork(at: now)
        }
        work.blocked = plan.blocked
        return plan
    }

    /// Keeps each exclusion on its folder when that folder moves on the server.
    private func followExclusions() {
        for (index, exclusion) in saved.exclusions.enumerated() {
            if let id = exclusion.id, let path = pathText(of: id, on: .remote) {
                saved.exclusions[index].path = path
            } else {
                saved.exclusions[index].id = find(exclusion.path, on: .remote)
            }
            if let id = saved.exclusions[index].id, trees[id].local != nil,
                saved.exclusions[index] != exclusion || work.mustRevisitExclusions
            {
                trees.reconsiderScope(of: id)
            }
        }
        work.mustRevisitExclusions = false
    }

    func find(_ path: String, on side: Side) -> SyncID? {
        path.utf8.split(separator: UInt8(ascii: "/")).reduce(trees.root) { parent, name in
            parent.flatMap {
                trees.child(named: String(decoding: name, as: UTF8.self), in: $0, on: side)
            }
        }
    }

    private func heldItems() -> Set<SyncID> {
        var held = work.transferring.union(work.awaitingHashes)
        held.formUnion(heldDeletions())
        work.lostFolders = work.lostFolders.filter(hasItemsToDelete)
        held.formUnion(work.lostFolders)
        if !feed.unreadDrives.isEmpty {
            held.formUnion(
                trees.differing.filter {
                    !feed.unreadDrives.isDisjoint(
                        with: [$0.drive, trees[$0][.local]?.place.parent.drive ?? 0])
                })
        }
        for identity in scanner.unhashed.keys { held.formUnion(trees.ids(with: identity)) }
        work.failures = work.failures.filter { trees[$0.key].differs || $0.value.retryAt > now }
        for (id, backoff) in work.failures where isWaiting(backoff) { held.insert(id) }
        if !work.waitingForObjects.isEmpty {
            let busy = repositoriesWithPendingObjects()
            // An item that a move has made an object would wait for itself.
            work.waitingForObjects = work.waitingForObjects.filter { id, repository in
                busy.contains(repository) && waitsForObjects(id)
            }
            held.formUnion(work.waitingForObjects.keys)
        }
        return held
    }

    /// Leaves out the operations that must wait for new ignore rules or for git's objects.
    private func prioritized(_ operations: [SyncOperation]) -> [SyncOperation] {
        let rulesPlace = ignoreFilePlace
        let rules = operations.first {
            $0.action.side == .local && $0.target.place == rulesPlace && $0.changesContent
        }
        if let rules { return [rules] }
        var busy: Set<String>?
        return operations.filter { operation in
            // A duplicate object that is merged away would wait for its own upload.
            guard !(operation.id.isProvisional && operation.action == .deleteLocal),
                waitsForObjects(operation.id),
                let git = gitLocation(of: operation.id)
            else { return true }
            busy = busy ?? repositoriesWithPendingObjects()
            guard busy?.contains(git.repository) == true else { return true }
            work.waitingForObjects[operation.id] = git.repository
            return false
        }
    }

    /// In a repository, deletions and all files that aren't objects follow the objects.
    private func waitsForObjects(_ id: SyncID) -> Bool {
        guard let git = gitLocation(of: id) else { return false }
        let action = trees.expectedAction(for: id)
        let kind = (trees[id].local?.item ?? trees[id].remote?.item)?.kind
        return action == .deleteLocal || action == .deleteRemote
            || !(git.isObject || kind == .folder)
    }

    private func repositoriesWithPendingObjects() -> Set<String> {
        let obstacles = Dictionary(work.blocked.map { ($0.id, $0.reason) }) { first, _ in first }
        // An object that waits for an item mustn't keep that item waiting, not even indirectly.
        func isStuck(_ object: SyncID) -> Bool {
            var id = object
            for _ in 0...obstacles.count {
                guard let obstacle = obstacles[id] else { return false }
                guard case .waiting(let other) = obstacle else { return true }
                if waitsForObjects(other) { return true }
                id = other
            }
            return true
        }
        return Set(
            trees.differing.compactMap { id in
                let action = trees.expectedAction(for: id)
                guard action != nil, action != .deleteLocal, action != .deleteRemote,
                    let git = gitLocation(of: id), git.isObject, !isStuck(id)
                else { return nil }
                return git.repository
            })
    }

    /// The `.git` folder that holds an item, and whether the item belongs to its objects.
    func gitLocation(of id: SyncID) -> (repository: String, isObject: Bool)? {
        guard let names = trees.path(of: id, on: .local) ?? trees.path(of: id, on: .remote),
            let index = names.dropLast().firstIndex(of: ".git")
        else { return nil }
        return (names[...index].joined(separator: "/"), names[index...].contains("objects"))
    }

    // MARK: Outcomes

    /// Records that an item's operation failed, and schedules a check of the likely cause.
    func fail(_ id: SyncID, _ error: any Error) {
        if case Interruption.cancelled = error { return }
        let failure = ItemFailure(error)
        let (kind, action) = ((error as? ServerError)?.kind, trees.expectedAction(for: id))
        // If the feed doesn't show the item that has the name, that item is hidden from the user.
        let hasHiddenTwin =
            kind == .conflict && action == .createRemote
            && work.failures[id].map { $0.failure == failure && $0.count >= 3 } == true
        if kind == .forbidden && action?.side == .remote || hasHiddenTwin {
            work.forbidden[id] = failure.reason
            work.attemptCount += 1
            return expectWork(at: now)
        }
        if kind == .forbidden, work.immovable.insert(id).inserted { return expectWork(at: now) }
        work.failures[id] = backoff(after: work.failures[id], for: failure)
        work.hasPartialFiles = true
        if failure.kind != .lasting { work.attemptCount += 1 }
        if failure.kind == .remoteRace { feed.needsRead = true }
        guard failure.kind == .localRace else { return }
        let record = trees[id]
        for case let item? in [record.local?.item, record.remote?.item, record.synced] {
            markDirty(item.place.parent)
        }
        if record.local?.item.kind == .folder { markDirty(id) }
    }

    /// Counts and reports an operation. Call it before the operation changes the trees.
    func noteCompletion(of operation: SyncOperation, as action: SyncChange.Action? = nil) {
        let action = action ?? SyncChange.Action(operation.action)
        totals.counts[action, default: 0] += 1
        work.completedCount += 1
        work.attemptCount += 1
        work.failures[operation.id] = nil
        work.forbidden[operation.id] = nil
        feed.isReportDue = true
        storage.advancesPass = true
        noteIfRepositoryChanges(operation)
        guard let onChange = settings.onChange else { return }
        var change = change(action, of: operation.id)
        if change.path == change.oldPath {
            // Only one side has the item, which gives way to another item of its name.
            change.path =
                String(change.path.dropLast(change.path.reversed().prefix { $0 != "/" }.count))
                + operation.target.place.name
        }
        onChange(change)
    }

    func retryFailedItems() {
        let now = now
        work.hasLeftovers = work.hasLeftovers || !work.leftoverProblems.isEmpty
        for id in Array(work.failures.keys) { work.failures[id]?.retryAt = now }
        for identity in Array(scanner.unhashed.delayed.keys) {
            scanner.unhashed[identity]?.backoff?.retryAt = now
            scanner.unhashed[identity]?.notBefore = now
        }
    }
}
