internal import Reconcile
internal import World

/// The progress of one scan. A scan reads only metadata.
struct Scan {
    typealias Visit = (identity: FileIdentity, part: DirtyFolder)

    var stack: [Visit] = []
    /// The new folders that have the name of a missing folder. They continue that folder, unless
    /// the scan finds it elsewhere.
    var undecided: [ScannedEntry] = []
    var createdFiles: [SyncID] = []
    var departedFolders: [SyncID] = []
    var entryCount = 0
}

extension SyncEngine {
    /// Brings the local tree up to date with the events, or with the whole folder if that is due.
    func scan() async throws {
        takeEvents()
        if let due = scanner.nextFullScan, due <= now { scanner.needsFullScan = true }
        defer { if let due = scanner.nextFullScan { wake(at: due) } }
        guard scanner.needsFullScan || !scanner.dirty.isEmpty else { return }
        forgetSettledItems()
        try readIgnoreRules()
        let isFull = scanner.needsFullScan
        var scan = Scan()
        do {
            // Without events, only another full scan shows whether a missing item has just moved.
            for _ in 0..<8 {
                let isComplete = try await scanOnce(&scan)
                guard !hasReliableEvents else { break }
                let isInDoubt = scanner.missing.entries.contains {
                    $0.value.needsSecondLook && trees[$0.key].synced != nil
                }
                scanner.needsFullScan = !isComplete || isInDoubt
                guard scanner.needsFullScan else { break }
            }
        } catch {
            unload()
            throw error
        }
        finishDepartures(&scan)
        confirmDoubtfulChanges()
        reviewHolds(afterFullScan: isFull)
        if isFull { scanner.newlyIgnored = newlyIgnoredPaths(below: trees.root).sorted() }
        work.attemptCount += 1
        try verifyMarker()
    }

    var hasReliableEvents: Bool { isWatching && !scanner.isPolling }

    /// Returns whether every folder was found at its path.
    private func scanOnce(_ scan: inout Scan) async throws -> Bool {
        let (isFull, start) = (scanner.needsFullScan, now)
        let doubted = scanner.missing.entries.filter(\.value.needsSecondLook).keys
        scan.stack = scanner.dirty.sorted { FileIdentity.precedes($1.key, $0.key) }
            .filter { folderID(with: $0.key).map { !isIgnoredWithParents($0) } ?? false }
            .map { ($0.key, $0.value) }
        scanner.dirty = [:]
        if isFull, let top = scanner.top {
            beginFullScan()
            scan.stack.append((top, DirtyFolder(needsListing: true, isDeep: true)))
        }
        let lost = try await walk(&scan)
        matchByIdentity(&scan, keepingUnmatched: true)
        for visit in lost {
            scanner.dirty[visit.identity, default: DirtyFolder()].merge(visit.part)
        }
        scanner.lostScanCount = lost.isEmpty ? 0 : scanner.lostScanCount + 1
        if scanner.lostScanCount % 4 == 3 { scanner.needsFullScan = true }
        guard isFull else { return lost.isEmpty }
        if lost.isEmpty {
            for id in doubted { scanner.missing.entries[id]?.needsSecondLook = false }
        }
        work.isCleanupDue = true
        work.mustRevisitExclusions = true
        if lost.isEmpty, scanner.unreadable.isEmpty {
            saved.unlockedFolders.removeAll { folderID(with: $0.identity) == nil }
        }
        if isWatching {
            let isOften = scanner.isPolling || scanner.hasReadErrors
            let often = max(.seconds(scanner.isPolling ? 10 : 60), (now - start) * 10)
            let interval = settings.fullScanInterval
            scanner.nextFullScan = now + (isOften ? min(often, interval) : interval)
        }
        return lost.isEmpty
    }

    private func beginFullScan() {
        scanner.needsFullScan = false
        scanner.problems = [:]
        scanner.skipped = [:]
        scanner.unreadable = []
        scanner.hasReadErrors = false
        scanner.watched = []
        scanner.isPolling = false
        trees.reconsiderScope()
        if schedule.state == .idle, !isWatching { schedule.state = .scanning }
    }

    /// Visits the folders on the stack, and returns those that weren't at their paths.
    private func walk(_ scan: inout Scan) async throws -> [Scan.Visit] {
        var lost: [Scan.Visit] = []
        var retryCount = 0
        while true {
            var hasProgressed = false
            while let next = scan.stack.popLast() {
                let isFound = folderIDs(with: next.identity).contains { visit(next, as: $0, &scan) }
                if isFound { hasProgressed = true } else { lost.append(next) }
                guard scan.entryCount > 4096 else { continue }
                scan.entryCount = 0
                await Task.yield()
                try checkNotStopping()
            }
            // A folder is lost for a while if the scan learns later that a folder above it moved.
            if lost.isEmpty || !hasProgressed || retryCount >= 16 {
                guard !scan.undecided.isEmpty else { break }
                decideFolders(&scan)
            } else {
                retryCount += 1
            }
            scan.stack = lost.reversed() + scan.stack
            lost = []
        }
        return lost.filter { folderID(with: $0.identity).flatMap(path) != nil }
    }

    /// Returns false if the folder isn't at the path that the local tree has for it.
    private func visit(_ visit: Scan.Visit, as id: SyncID, _ scan: inout Scan) -> Bool {
        guard let path = path(of: id) else { return false }
        do {
            if !visit.part.needsListing, !scanner.unreadable.contains(visit.identity),
                let listing = try statuses(of: visit.part.names.keys, in: id)
            {
                compare(listing, with: id, visit.part, isComplete: false, &scan)
                return true
            }
            startWatching(path, visit.identity)
            let listing = try folder.list(path)
            guard listing.identity == visit.identity else { throw ItemFailure.changedLocally }
            if let denial = listing.denial { throw denial }
            scanner.problems[visit.identity] = nil
            scanner.skipped[visit.identity] = nil
            var part = visit.part
            if scanner.unreadable.remove(visit.identity) != nil {
                part.isDeep = true
                trees.reconsiderScope()
            }
            compare(listing, with: id, part, isComplete: true, &scan)
        } catch let error as FolderError where !error.isAbsence {
            markUnreadable(visit.identity, ItemFailure(error))
        } catch {
            scanner.watched.remove(visit.identity)
            return false
        }
        return true
    }

    /// The entries with the given names. Nil means that only a listing shows their true names.
    private func statuses(of names: some Sequence<[UInt8]>, in id: SyncID) throws -> FolderListing?
    {
        let path = try verifiedPath(ofFolder: id)
        guard let identity = identity(of: id) else { return nil }
        var entries: [FolderListing.Entry] = []
        for name in names.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            let text = String(decoding: name, as: UTF8.self)
            let known = trees.child(named: text, in: id, on: .local).flatMap { trees[$0].local }
            guard name.allSatisfy({ $0 < 0x80 }), known?.rawName == nil else { return nil }
            guard let status = try folder.status(of: path.appending(name)) else { continue }
            // A file system that folds case finds an item under a name that it no longer has.
            let hasOtherCase = trees.ids(with: status.identity).contains {
                guard let place = trees[$0].local?.item.place else { return false }
                return place.name != text && place.name.lowercased() == text.lowercased()
            }
            guard !hasOtherCase else { return nil }
            entries.append((name, .success(status)))
        }
        _ = try verifiedPath(ofFolder: id)
        return FolderListing(identity: identity, entries: entries)
    }

    func markUnreadable(_ identity: FileIdentity, _ failure: ItemFailure) {
        scanner.problems[identity] = [[]: failure]
        if scanner.unreadable.insert(identity).inserted { trees.reconsiderScope() }
        noteReadError()
    }

    /// No event tells when an item can be read again, so full scans come more often.
    func noteReadError() {
        scanner.hasReadErrors = true
        guard isWatching else { return }
        scanner.nextFullScan = min(scanner.nextFullScan ?? now + .seconds(60), now + .seconds(60))
    }

    private func startWatching(_ path: FolderPath, _ identity: FileIdentity) {
        guard isWatching else { return }
        do {
            try folder.watch(path)
        } catch {
            guard !error.isAbsence, error.kind != .denied else { return }
            if !scanner.isPolling { scanner.nextFullScan = now + .seconds(10) }
            scanner.isPolling = true
        }
        scanner.watched.insert(identity)
    }

    // MARK: Events

    func takeEvents() {
        guard isWatching else { return }
        let events = folder.takeEvents()
        let time = now
        if onDemandFolder?.awaitedFolders?.isEmpty == false { wake(at: time) }
        if events.hasOverflowed {
            scanner.needsFullScan = true
            wake(at: time + settings.uploadDelay)
        }
        for (identity, name) in events.changes where FolderPath.isValid(name: name) {
            if identity == scanner.top, name.elementsEqual(FolderPath.privateName.utf8) { continue }
            if scanner.dirty[identity]?.names.count ?? 0 < DirtyFolder.nameCountMax {
                scanner.dirty[identity, default: DirtyFolder()].names[name] = time
            } else {
                scanner.dirty[identity]?.needsListing = true
                scanner.dirty[identity]?.lastEvent = time
            }
            wake(at: time + settings.uploadDelay)
        }
    }

    /// Makes the next scan list a folder.
    func markDirty(_ id: SyncID) {
        guard let identity = identity(of: id) else { return }
        scanner.dirty[identity, default: DirtyFolder()].needsListing = true
    }
}

extension FolderListing {
    /// The error of a folder that may be listed but not entered, as after `chmod -R 644`.
    fileprivate var denial: FolderError? {
        var denial: FolderError?
        for (_, result) in entries {
            guard case .failure(let error) = result, error.kind == .denied else { return nil }
            denial = error
        }
        return denial
    }
}
