internal import Chunking
internal import Crypto
internal import Reconcile
internal import World

extension SyncEngine {
    /// Exchanges a file with its staged successor. Returns the displaced file if it may be removed.
    func replace(_ local: LocalItem, at path: FolderPath, _ intent: LocalIntent) async throws
        -> FolderPath?
    {
        try checkReplaceable(local, at: path)
        try folder.rename(intent.partPath, to: intent.swapPath)
        guard try exchangeIfSupported(intent.swapPath, path) else {
            try await displace(local, at: path, to: intent.asidePath, intent.operation.id)
            try rename(intent.swapPath, to: path, orRestore: intent.asidePath)
            completePlacement(intent, at: path)
            return intent.asidePath
        }
        if await isUnchanged(local, at: intent.swapPath) {
            completePlacement(intent, at: path)
            return intent.swapPath
        }
        if undoExchange(intent, at: path) {
            distrustContent(of: intent.operation.id)
            throw ItemFailure.changedLocally
        }
        // Users have touched both files, so the displaced one becomes a conflicted copy.
        completePlacement(intent, at: nil)
        work.hasLeftovers = true
        return nil
    }

    func exchangeIfSupported(_ first: FolderPath, _ second: FolderPath) throws -> Bool {
        try succeeds(unless: .unsupported) { try folder.exchange(first, second) }
    }

    private func rename(_ new: FolderPath, to path: FolderPath, orRestore old: FolderPath) throws {
        do {
            try folder.rename(new, to: path)
        } catch {
            try? folder.rename(old, to: path)
            throw error
        }
    }

    /// Puts a displaced file back, unless a user has touched its successor.
    func undoExchange(_ intent: LocalIntent, at path: FolderPath) -> Bool {
        guard let staged = intent.staged, case let target = intent.operation.target,
            target.kind != .file || (try? folder.hasWriter(path)) == false,
            let status = try? folder.status(of: path),
            status.matches(
                LocalItem(item: target, identity: staged, changeTime: .zero), on: saved.attributes)
        else { return false }
        return (try? folder.exchange(intent.swapPath, path)) != nil
    }

    func delete(_ local: LocalItem, at path: FolderPath, _ intent: LocalIntent) async throws
        -> FolderPath
    {
        try checkReplaceable(local, at: path)
        try await displace(local, at: path, to: intent.swapPath, intent.operation.id)
        completeDeletion(intent.operation)
        return intent.swapPath
    }

    /// Moves a file into `.cairn/`, and back again if it turns out to be edited.
    private func displace(
        _ local: LocalItem, at path: FolderPath, to aside: FolderPath, _ id: SyncID
    ) async throws {
        try folder.rename(path, to: aside)
        guard await !isUnchanged(local, at: aside) else { return }
        distrustContent(of: id)
        try folder.rename(aside, to: path)
        throw ItemFailure.changedLocally
    }

    /// Whether a file that was displaced a moment ago is certain to be the expected one.
    private func isUnchanged(_ local: LocalItem, at path: FolderPath) async -> Bool {
        // A file without a writer can't change any more, because no program knows its new path.
        guard local.item.kind != .file || (try? folder.hasWriter(path)) == false,
            let status = try? folder.status(of: path), status.matches(local, on: saved.attributes)
        else { return false }
        // The rename has replaced the change time, so only the content can reveal a last edit.
        return (try? await digest(at: path, among: [local.item.content.digest])) != nil
    }

    /// The first of `digests` that a file has. Nil if it has none, or has a writer.
    func digest(at path: FolderPath, among digests: [Digest]) async throws -> Digest? {
        func match(_ digest: Digest) -> Digest? { digests.contains(digest) ? digest : nil }

        guard let kind = try folder.status(of: path)?.kind, kind != .folder else { return nil }
        if kind == .symlink { return match(SyncItem.Content(of: try folder.readLink(path)).digest) }
        guard try !folder.hasWriter(path), let status = try folder.status(of: path) else {
            return nil
        }
        if let known = onDemandFolder?.knownContent(of: status.identity) {
            return match(known.digest)
        }
        let file = try folder.open(path)
        let standard = Chunker(byteCount: status.byteCount, sizes: settings.chunkSizes)
        let known = digests.compactMap(chunkList).compactMap {
            Chunker(byteCount: status.byteCount, cutLike: $0)
        }
        for chunker in known + [standard] {
            let chunks = try await hash(file, status, with: chunker, jobs.epoch)
            if let digest = match(Digest(ofChunks: chunks)) { return digest }
        }
        return nil
    }

    // MARK: Leftovers

    /// Removes the displaced files that no intent explains, or returns them to the user.
    ///
    /// - Parameter mayRename: Whether a file whose item isn't in the trees gets a made-up name.
    func examineLeftovers(mayRename: Bool) async throws {
        if let time = work.leftoverCheck.take() {
            if time <= now { work.hasLeftovers = true } else { scheduleLeftoverCheck(at: time) }
        }
        guard work.hasLeftovers, work.localIntents.isEmpty else { return }
        let unchanged = work.retainedFiles
        work.retainedFiles = [:]
        work.hasLeftovers = false
        work.leftoverProblems = []
        var hasRescued = false
        for (name, result) in try folder.list(.privateFolder).entries {
            guard let swap = SwapName(name) else { continue }
            let path = FolderPath.privateFolder.appending(name)
            do {
                let status = try result.get()
                if isRecent(status), unchanged[path] == status {
                    retain(path, status)
                } else if try await isExpendable(path, swap) {
                    let mayHaveWriter = isRecent(status) && !folder.canDetectWriters(of: path)
                    if mayHaveWriter { retain(path, status) } else { try folder.removeFile(path) }
                } else if mayRename || swap.id.flatMap({ trees[$0].local }) != nil {
                    try rescue(path, of: swap.id)
                    hasRescued = true
                } else {
                    work.hasLeftovers = true
                }
            } catch {
                try checkNotStopping()
                var failure = ItemFailure(error)
                failure.reason = "this file may hold unsynced changes: \(failure.reason)"
                work.leftoverProblems.append(failure.problem(at: path.description))
            }
        }
        guard hasRescued else { return }
        try folder.syncAll()
        guard mayRename else { return }
        try await scan()
        expectWork(at: now)
    }

    /// Where writers can't be detected, a displaced file stays this long. If a program writes to it
    /// meanwhile, it is returned to the user.
    private static let retentionTime = Duration.seconds(3600)

    private func isRecent(_ status: LocalStatus) -> Bool {
        !lane.clock.wallTime().isLater(than: status.changeTime, by: Self.retentionTime)
    }

    private func retain(_ path: FolderPath, _ status: LocalStatus) {
        work.retainedFiles[path] = status
        scheduleLeftoverCheck()
    }

    func scheduleLeftoverCheck(at time: Instant? = nil) {
        let time = time ?? work.leftoverCheck ?? now + .seconds(60)
        work.leftoverCheck = time
        wake(at: time)
    }

    private func isExpendable(_ path: FolderPath, _ swap: SwapName) async throws -> Bool {
        do {
            return try await digest(at: path, among: swap.expendable) != nil
        } catch let error as FolderError where error.kind == .denied {
            return false
        }
    }

    /// Moves a file to the place of its item, or beside it as a conflicted copy.
    private func rescue(_ path: FolderPath, of id: SyncID?) throws {
        let record = id.map { trees[$0] }
        var place = SyncItem.Place(parent: trees.root, name: "Recovered file")
        var isOwnPlace = false
        if let item = record?.local?.item ?? record?.remote?.item,
            FolderPath.isValid(name: item.place.name.utf8)
        {
            place.name = item.place.name
            isOwnPlace = (try? verifiedPath(ofFolder: item.place.parent)) != nil
            if isOwnPlace { place.parent = item.place.parent }
        }
        let parent = try requirePath(of: place.parent)
        markDirty(place.parent)
        if isOwnPlace, let local = record?.local {
            let name = local.rawName ?? Array(place.name.utf8)
            if (try? folder.rename(path, to: parent.appending(name))) != nil { return }
        }
        do {
            try renameAsCopy(path, of: place, in: parent)
        } catch  where place.parent != trees.root {
            place.parent = trees.root
            markDirty(trees.root)
            try renameAsCopy(path, of: place, in: .top)
        }
    }
}
