internal import IgnoreRules
internal import Names
internal import Reconcile
internal import World

extension SyncEngine {
    /// With more items than this, flushing the whole file system is faster than flushing each.
    static let flushCountMax = 32

    /// Carries out a batch of local operations.
    func applyLocally(_ operations: [SyncOperation]) async throws {
        guard !operations.isEmpty else { return }
        var intents = flushStaged(try await stage(operations))
        intents.removeAll { intent in
            do {
                try holdIgnoredItems(before: intent.operation)
                return false
            } catch {
                fail(intent.operation.id, error)
                return true
            }
        }
        guard !intents.isEmpty else { return }
        let locked = noteReadOnlyFolders(for: intents)
        // After a crash, a new mode would look like the temporary one, so it waits for a later batch.
        intents.removeAll { $0.operation.setsFolderMode && locked.contains($0.operation.id) }
        setIntent(intents.encoded, for: LocalIntent.key)
        try save()

        unlock(locked)
        var touched: [SyncID] = []
        var expendable: [FolderPath] = []
        // A folder's new mode comes last, because it may forbid the changes inside it.
        let modes = intents.filter(\.operation.setsFolderMode)
        for intent in intents.filter({ !$0.operation.setsFolderMode }) + modes {
            let operation = intent.operation
            touched += [operation.local?.item, operation.target].compactMap { $0?.place.parent }
            if operation.action == .updateLocal, !operation.stagesItem,
                operation.target.kind != .symlink
            {
                touched.append(operation.id)
            }
            do {
                if let displaced = try await apply(intent) { expendable.append(displaced) }
            } catch {
                work.hasLeftovers = true
                fail(operation.id, error)
            }
        }
        // A folder that wasn't placed, or was removed, may leave its inode to a user's new folder.
        let gone = intents.filter { trees[$0.operation.id].local == nil }
            .map { $0.staged ?? $0.operation.local?.identity }
        saved.unlockedFolders.removeAll { gone.contains($0.identity) }
        let relocked = relock(locked)
        try flush(touched + relocked, includingPrivateFolder: true)
        setIntent(nil, for: LocalIntent.key)
        try save()
        for path in expendable {
            if !folder.canDetectWriters(of: path) {
                scheduleLeftoverCheck()
            } else if (try? folder.removeFile(path)) == nil {
                work.hasLeftovers = true
            }
        }
    }

    /// Makes the staged items durable, and returns the intents for which that has succeeded.
    private func flushStaged(_ intents: [LocalIntent]) -> [LocalIntent] {
        let staged = intents.filter { $0.staged != nil }
        guard !staged.isEmpty else { return intents }
        do {
            if staged.count > Self.flushCountMax, folder.hasReliableSyncAll {
                try folder.syncAll()
                return intents
            }
            for intent in staged where intent.operation.target.kind != .symlink {
                try folder.sync(intent.partPath)
            }
            try folder.sync(.privateFolder)
            return intents
        } catch {
            for intent in staged {
                try? removePart(intent.partPath)
                fail(intent.operation.id, error)
            }
            return intents.filter { $0.staged == nil }
        }
    }

    /// Makes files and the entries of folders durable, wherever users have moved them meanwhile.
    func flush(_ ids: [SyncID], includingPrivateFolder: Bool = false) throws {
        let ids = Set(ids).sorted().filter { identity(of: $0) != nil }
        let isFlushed =
            (ids.count <= Self.flushCountMax || !folder.hasReliableSyncAll)
            && ids.allSatisfy { id in
                guard let path = path(of: id), (try? folder.sync(path)) != nil else { return false }
                return (try? folder.status(of: path))?.identity == identity(of: id)
            }
        if !isFlushed {
            try folder.syncAll()
        } else if includingPrivateFolder {
            try folder.sync(.privateFolder)
        }
    }

    /// Returns the displaced file that is to be removed once the trees are saved.
    private func apply(_ intent: LocalIntent) async throws -> FolderPath? {
        let operation = intent.operation
        guard let local = operation.local, operation.action != .createLocal else {
            let path = try targetPath(of: operation)
            try folder.rename(intent.partPath, to: path)
            completePlacement(intent, at: path)
            return nil
        }
        let path = try requirePath(of: operation.id)
        switch operation.action {
        case .updateLocal where operation.stagesItem:
            return try await replace(local, at: path, intent)
        case .updateLocal: try setAttributes(of: local, at: path, operation)
        case .deleteLocal where local.item.kind == .folder:
            try removeFolder(local, at: path, operation)
        case .deleteLocal: return try await delete(local, at: path, intent)
        default: try move(local, at: path, operation)
        }
        return nil
    }

    func targetPath(of operation: SyncOperation) throws -> FolderPath {
        let place = operation.target.place
        return try verifiedPath(ofFolder: place.parent).appending(operation.targetName)
    }

    /// The status of an item, after checking that it is as the scanner saw it.
    func verifiedStatus(of local: LocalItem, at path: FolderPath) throws -> LocalStatus {
        guard let status = try folder.status(of: path), status.matches(local, on: saved.attributes),
            local.changeTime == .zero || status.changeTime == local.changeTime
        else { throw ItemFailure.changedLocally }
        return status
    }

    func checkReplaceable(_ local: LocalItem, at path: FolderPath) throws {
        if local.item.kind == .file, try folder.hasWriter(path) { throw ItemFailure.openForWriting }
        _ = try verifiedStatus(of: local, at: path)
    }

    private func move(_ local: LocalItem, at path: FolderPath, _ operation: SyncOperation) throws {
        let target = try targetPath(of: operation)
        _ = try verifiedStatus(of: local, at: path)
        if try !succeeds(unless: .exists, { try folder.rename(path, to: target) }) {
            // On a file system that folds case, the item itself has the new name already.
            guard path.parent == target.parent, case let name = operation.target.place.name,
                Names.folded(name) == Names.folded(local.item.place.name),
                try folder.status(of: target)?.identity == local.identity
            else { throw ItemFailure.nameTaken }
            let detour = path.parent.appending(Names.marked(name, random.next().paddedHex))
            try folder.rename(path, to: detour)
            do { try folder.rename(detour, to: target) } catch {
                try folder.rename(detour, to: path)
                throw error
            }
        }
        completeChange(operation, at: target, isContentKnown: local.changeTime != .zero)
        // A scan applies the rules to the new paths, and gives the held items theirs.
        if local.item.kind == .folder, !scanner.ignoreText.isEmpty || !scanner.held.isEmpty {
            scanner.dirty[local.identity] = DirtyFolder(needsListing: true, isDeep: true)
        }
    }

    private func setAttributes(of local: LocalItem, at path: FolderPath, _ operation: SyncOperation)
        throws
    {
        _ = try verifiedStatus(of: local, at: path)
        let target = operation.target
        let isUnlocked = saved.unlockedFolders.contains { $0.identity == local.identity }
        let modified = target.modified == local.item.modified ? nil : target.modified
        try folder.setAttributes(
            of: path, local.identity,
            mode: target.mode == local.item.mode ? nil : target.mode | (isUnlocked ? 0o700 : 0),
            modified: modified)
        completeChange(
            operation, at: path, isContentKnown: local.changeTime != .zero && modified == nil)
    }

    private func removeFolder(
        _ local: LocalItem, at path: FolderPath, _ operation: SyncOperation
    ) throws {
        _ = try verifiedStatus(of: local, at: path)
        if (try? folder.removeFolder(path)) == nil {
            let listing = try folder.list(path)
            guard listing.identity == local.identity else { throw ItemFailure.changedLocally }
            guard try hasOnlyLitter(listing, operation.id, at: path) else {
                work.attemptCount += 1
                return trees.keepFolder(operation.id)
            }
            try whileWritable(operation.id) {
                for (name, _) in listing.entries { try folder.removeFile(path.appending(name)) }
            }
            try folder.removeFolder(path)
        }
        scanner.watched.remove(local.identity)
        completeDeletion(operation)
    }

    /// Whether all entries are lock files or `.DS_Store`, and none is in use. Other ignored files,
    /// such as an editor's swap file, may hold work that the server never had.
    ///
    /// It fails if an entry could sync, since that entry brings the folder back once it is scanned.
    private func hasOnlyLitter(_ listing: FolderListing, _ id: SyncID, at path: FolderPath) throws
        -> Bool
    {
        let prefix = Array(((pathText(of: id, on: .local) ?? "") + "/").utf8)
        var isAllLitter = true
        for (name, result) in listing.entries {
            let status = try result.get()
            let kind = status.kind
            let text = String(validating: name, as: UTF8.self).flatMap { try? Names.validated($0) }
            let reason = scanner.ignoreRules.reason(
                for: prefix + (text.map { Array($0.utf8) } ?? name), isFolder: kind == .folder)
            let isHeld = text.map { SyncItem.Place(parent: id, name: $0) }
                .map { self.isHeld($0, at: pathText(of: $0)) }
            guard kind == nil || text == nil || reason != nil || isHeld == true else {
                throw ItemFailure.changedLocally
            }
            isAllLitter =
                try isAllLitter && reason == .builtIn && status.isLitter(named: text ?? "")
                && !(kind == .file && folder.hasWriter(path.appending(name)))
        }
        return isAllLitter
    }

    // MARK: Completion

    /// Records that a staged item is in its place. Without a path, the next scan examines it.
    func completePlacement(_ intent: LocalIntent, at path: FolderPath?) {
        guard let staged = intent.staged else { return }
        let operation = intent.operation
        // The staged item may have the inode of a user's file that is gone.
        saved.changedFiles.removeAll { $0 == staged }
        let local = LocalItem(
            item: operation.target, identity: staged, changeTime: .zero,
            rawName: operation.local?.rawName)
        complete(operation, local, at: path)
        if isWatching, operation.target.kind == .folder { markDirty(operation.id) }
    }

    /// Records a move or a change of attributes.
    func completeChange(_ operation: SyncOperation, at path: FolderPath?, isContentKnown: Bool) {
        guard var local = operation.local else { return }
        if operation.target.place.name != local.item.place.name { local.rawName = nil }
        local.item = operation.target
        local.changeTime = .zero
        complete(operation, local, at: isContentKnown ? path : nil)
    }

    func completeDeletion(_ operation: SyncOperation) {
        noteCompletion(of: operation)
        trees.complete(operation, local: nil)
        noteIfIgnoreFile(operation)
    }

    private func complete(_ operation: SyncOperation, _ changed: LocalItem, at path: FolderPath?) {
        var local = changed
        if local.item.content.byteCount >= settings.trustedByteCountMin, let path,
            let status = try? folder.status(of: path), status.matches(local, on: saved.attributes),
            status.changeTime.isLater(than: status.modified, by: Self.timestampGranularityMax)
        {
            local.changeTime = status.changeTime
        } else if local.item.kind != .folder {
            scanner.racy.insert(local.identity)
            scanner.recheck.count = 0
        }
        noteCompletion(of: operation)
        trees.complete(operation, local: local)
        noteLargeFile(operation.remote)
        noteIfIgnoreFile(operation)
    }

    private func noteIfIgnoreFile(_ operation: SyncOperation) {
        let place = ignoreFilePlace
        if operation.target.place == place || operation.local?.item.place == place {
            markDirty(trees.root)
        }
    }
}

extension SyncOperation {
    fileprivate var setsFolderMode: Bool { action == .updateLocal && target.kind == .folder }

    /// The name on disk after a local operation. A name that doesn't change keeps its bytes.
    var targetName: [UInt8] {
        (local?.item.place.name == target.place.name ? local?.rawName : nil)
            ?? Array(target.place.name.utf8)
    }
}

extension LocalStatus {
    /// Whether an item with a built-in ignored name holds nothing that a user wrote.
    fileprivate func isLitter(named name: String) -> Bool {
        // Emacs locks with a symbolic link. Microsoft Office writes a small file beside the document.
        if name.hasPrefix(".#") { return kind == .symlink }
        if name.hasPrefix("~$") {
            return byteCount <= 512
                && [".doc", ".xls", ".ppt"].contains(where: name.suffix(5).contains)
        }
        return name == ".DS_Store" || name.hasPrefix(".~lock.") || name.hasSuffix(".lock")
    }
}
