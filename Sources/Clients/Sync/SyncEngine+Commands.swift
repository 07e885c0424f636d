internal import Names
internal import Reconcile
internal import World

/// The reason why `SyncEngine.perform` refused a command, in words for the user.
package struct SyncCommandError: Error, Sendable, CustomStringConvertible {
    package var description: String

    init(_ description: String) { self.description = description }

    init(_ error: any Error) {
        switch error {
        case Interruption.stop(.folderMissing), Interruption.restart:
            self.init(
                "the folder or its marker is missing: mount its disk, or use `cairn sync rejoin`")
        case Interruption.stop(.cannotWrite(let reason)): self.init(reason)
        case let failure as ItemFailure: self.init("\(failure.reason). \(failure.remedy)")
        default: self.init("\(error)")
        }
    }
}

extension SyncEngine {
    func carryOut(_ command: SyncCommand) async throws {
        guard !isReadOnly else { throw SyncCommandError("a dry run takes no commands") }
        try loadIfNeeded()
        switch command {
        case .pause:
            saved.isPaused = true
            cancelJobs()
            schedule.state = .paused
        case .resume:
            saved.isPaused = false
            if schedule.state == .paused { schedule.state = .syncing }
            retryEverything()
        case .rejoin:
            try await restoreDeletedItems()
            schedule.state = .scanning
        case .confirm where saved.refusal == .serverRestored:
            (saved.mayHaveLostRevocations, saved.refusal) = (false, nil)
            if schedule.state == .stopped(.serverRestored) { schedule.state = .syncing }
        case .confirm:
            // A user who confirms deletions may not know about the held items.
            if try await !confirmDeletions() { releaseHolds { !needsPath($0) } }
        case .upload(let path): try await upload(normalized(path))
        case .revert(let path): try await revert(normalized(path))
        case .exclude(let path): try exclude(normalized(path))
        case .include(let path): try include(normalized(path))
        case .resolveConflict(let copy, let keepsCopy):
            try await scanForCommand()
            try await resolveConflict(normalized(copy), keepsCopy: keepsCopy)
        }
        try save(isDurable: true)
    }

    private func normalized(_ path: String) -> String {
        let names = path.utf8.split(separator: UInt8(ascii: "/"))
        return names.map { Names.normalized(String(decoding: $0, as: UTF8.self)) }
            .joined(separator: "/")
    }

    /// Brings the local tree up to date, unless that has to wait for the outcome of a commit.
    private func scanForCommand() async throws {
        guard try checkPairing() else { throw Interruption.stop(.folderMissing) }
        try await recoverLocalChanges()
        guard work.commits.isEmpty else { return }
        try await scan()
        // A scan renames items whose names are equal in NFC, and only the next scan finds them.
        for _ in 0..<8 where !scanner.dirty.isEmpty { try await scan() }
    }

    /// Releases the held items at and below a path.
    private func upload(_ path: String) async throws {
        releaseHolds { Self.isPath($0.path, within: path) }
        // Those that have left the trees are held by now.
        saved.doubtfulFiles = saved.doubtfulFiles.filter { !trees.ids(with: $0).isEmpty }
        guard !saved.formerItems.isEmpty else { return }
        try await scanForCommand()
        guard let top = find(path, on: .local) else { return }
        let released = Set(([top] + trees.descendants(of: top, on: .local)).compactMap(identity))
        saved.formerItems.removeAll(where: released.contains)
    }

    /// Returns whether there were enough new deletions for a stop.
    private func confirmDeletions() async throws -> Bool {
        forgetSettledItems()
        // The user has seen the deletions that the state knows. Later ones need a confirmation too.
        if scanner.missing.entries.isEmpty { try await scanForCommand() }
        let count = Set(scanner.missing.entries.keys).subtracting(saved.confirmedDeletions).count
        saved.confirmedDeletions = scanner.missing.entries.keys.sorted()
        defer { endMassDeletion() }
        return mayBeMassDeletion(count)
    }

    private func endMassDeletion() {
        saved.recentDeletions = []
        work.deletedFileCounts = [:]
        if case .stopped(.massDeletion) = schedule.state { schedule.state = .syncing }
    }

    /// Cancels the local deletions. The merge base stays if it is valid, since without it the
    /// device couldn't tell what others have deleted or moved meanwhile.
    private func restoreDeletedItems() async throws {
        try restoreMarkerIfDeleted()
        guard try checkPairing() else { return try rejoin() }
        try await scanForCommand()
        for id in scanner.missing.entries.keys.sorted() where trees[id].local == nil {
            cancelDeletion(of: id)
        }
        endMassDeletion()
        retryEverything()
    }

    /// Gives up all local changes at and below a path. Ignored items stay as they are.
    private func revert(_ path: String) async throws {
        scanner.needsFullScan = true
        try await scanForCommand()
        guard work.commits.isEmpty else {
            throw SyncCommandError("an upload hasn't been answered yet: sync, and try again")
        }
        releaseHolds { $0.cause != .ignored && Self.isPath($0.path, within: path) }
        try await scan()
        let ids = trees.allIDs.filter { id in
            let paths = Side.allCases.compactMap { pathText(of: id, on: $0) }
            return paths.contains { Self.isPath($0, within: path) } && !isIgnoredWithParents(id)
                && !saved.holds.all.contains { hold in
                    paths.contains { Self.isPath($0, within: hold.path) }
                }
        }
        // An item that is elsewhere on the disk comes back, and keeps its edits.
        let absent = Set(
            ids.filter {
                pathText(of: $0, on: .local).map { Self.isPath($0, within: path) } == false
            })
        let discarded = ids.filter { !absent.contains($0) }
        for id in discarded { try await hashNow(id) }
        // The originals of the discarded items stay, as after a move to another drive.
        for id in deletions(replacedBy: discarded).sorted() { cancelDeletion(of: id) }
        for id in ids {
            trees.revert(id, absent.contains(id) ? .place : .all)
            work.failures[id] = nil
        }
        forgetSettledItems()
    }

    static func isPath(_ path: String, within folder: String) -> Bool {
        folder.isEmpty || (path + "/").hasPrefix(folder + "/")
    }

    private func exclude(_ path: String) throws {
        guard !path.isEmpty else {
            throw SyncCommandError("the whole folder can't be excluded: use `cairn sync forget`")
        }
        guard !saved.exclusions.contains(where: { $0.path == path }) else { return }
        let local = find(path, on: .local)
        let id = local.flatMap { trees[$0].remote?.id } ?? find(path, on: .remote)
        if let found = id ?? local,
            (trees[found].remote?.item ?? trees[found].local?.item)?.kind != .folder
        {
            throw SyncCommandError("\"\(path)\" is not a folder: use .cairnignore for files")
        }
        saved.exclusions.append(SavedState.Exclusion(path: path, id: id))
        // The server may have been restored since its last answer, and lack the folder's files.
        feed.needsRead = true
        trees.reconsiderScope()
        if let id { trees.reconsiderScope(of: id) }
    }

    private func include(_ path: String) throws {
        if let above = saved.exclusions.first(where: { path.hasPrefix($0.path + "/") }) {
            throw SyncCommandError("\"\(path)\" is inside \"\(above.path)\": include that folder")
        }
        saved.exclusions.removeAll { Self.isPath($0.path, within: path) }
        trees.reconsiderScope()
    }

    /// Changes the folder as a user would. The result then syncs like any change.
    private func resolveConflict(_ copy: String, keepsCopy: Bool) async throws {
        guard !scanner.held.contains(where: { Self.isPath(copy, within: $0.path) }) else {
            throw SyncCommandError("\"\(copy)\" is held: `cairn sync status` says what to do")
        }
        guard let id = find(copy, on: .local), let place = trees[id].local?.item.place,
            let name = originalName(ofCopyAt: place)
        else { throw SyncCommandError("\"\(copy)\" is not a conflicted copy") }
        guard let original = trees.child(named: name, in: place.parent, on: .local) else {
            throw SyncCommandError("the original no longer exists: rename or delete the copy")
        }
        guard trees[id].local?.item.kind != .folder,
            let discarded = trees[keepsCopy ? original : id].local?.item, discarded.kind != .folder
        else { throw SyncCommandError("a folder is involved: move or delete the items by hand") }
        let (copyPath, originalPath) = try (requirePath(of: id), requirePath(of: original))
        let digests = [discarded.content.digest]
        guard try await digest(at: keepsCopy ? originalPath : copyPath, among: digests) != nil
        else {
            throw SyncCommandError(
                "the file to discard is open or has just changed: close it, sync, and try again")
        }
        // Only the server has a trash.
        guard trees[keepsCopy ? original : id].synced?.content == discarded.content else {
            throw SyncCommandError("the file to discard isn't uploaded yet: sync, and try again")
        }
        let aside = SwapName.path(of: id, token: random.next(), expendable: digests)
        markDirty(place.parent)
        work.hasLeftovers = true
        if !keepsCopy {
            try folder.rename(copyPath, to: aside)
        } else if try exchangeIfSupported(copyPath, originalPath) {
            try folder.rename(copyPath, to: aside)
        } else {
            try folder.rename(originalPath, to: aside)
            try folder.rename(copyPath, to: originalPath)
        }
        try flush([place.parent], includingPrivateFolder: true)
        try await examineLeftovers(mayRename: false)
    }
}
