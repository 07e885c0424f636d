internal import Reconcile

// The entries of a read-only folder can change only while it is writable. The state lists such
// folders first, so that a crash doesn't make the temporary mode look like a user's change.
extension SyncEngine {
    /// Lists in the state the folders that a batch has to make writable, and returns them.
    func noteReadOnlyFolders(for intents: [LocalIntent]) -> [SyncID] {
        var modes: [SyncID: (identity: FileIdentity, mode: UInt16)] = [:]
        for intent in intents {
            let operation = intent.operation
            guard operation.action != .updateLocal || operation.stagesItem else { continue }
            var ids = [operation.local?.item, operation.target].compactMap { $0?.place.parent }
            if operation.action == .moveLocal { ids.append(operation.id) }
            for id in ids {
                guard let local = trees[id].local, local.item.kind == .folder else { continue }
                modes[id] = (local.identity, local.item.mode)
            }
            if let staged = intent.staged, operation.target.kind == .folder {
                modes[operation.id] = (staged, operation.target.mode)
            }
        }
        let locked = modes.filter { $0.value.mode & 0o700 != 0o700 }.sorted { $0.key < $1.key }
        saved.unlockedFolders += locked.map { .init(identity: $1.identity, mode: $1.mode) }
        return locked.map(\.key)
    }

    /// Changes a folder's entries during a scan or a batch, when the trees aren't ready to be saved.
    func whileWritable(_ id: SyncID, _ change: () throws -> Void) throws {
        guard let local = trees[id].local, local.item.mode & 0o700 != 0o700 else {
            return try change()
        }
        let unlocked = SavedState.UnlockedFolder(identity: local.identity, mode: local.item.mode)
        saved.unlockedFolders.append(unlocked)
        try saveUnlockedFolders()
        unlock([id])
        defer {
            if (try? flush(relock([id]))) == nil { saved.unlockedFolders.append(unlocked) }
        }
        try change()
    }

    /// A folder that stays locked fails its operations, which reports the cause.
    func unlock(_ ids: [SyncID]) {
        for id in ids {
            guard let local = trees[id].local, let path = path(of: id),
                (try? folder.status(of: path))?.mode == local.item.mode
            else { continue }
            try? folder.setAttributes(
                of: path, local.identity, mode: local.item.mode | 0o700, modified: nil)
        }
    }

    /// Returns the folders that have their modes again. The scanner finds the others.
    func relock(_ ids: [SyncID]) -> [SyncID] {
        var done: Set<FileIdentity> = []
        let relocked = ids.filter { id in
            guard let local = trees[id].local else { return false }
            guard let path = path(of: id), let status = try? folder.status(of: path),
                status.identity == local.identity,
                restoreMode(local.item.mode, of: path, status)
            else {
                markDirty(local.item.place.parent)
                return false
            }
            done.insert(local.identity)
            return true
        }
        saved.unlockedFolders.removeAll { done.contains($0.identity) }
        return relocked
    }

    /// The mode of a scanned folder, apart from any temporary change by the engine.
    func trueMode(of entry: ScannedEntry) -> UInt16 {
        let status = entry.status
        guard let mode = saved.unlockedFolders.last(where: { $0.identity == status.identity })?.mode
        else { return status.mode }
        if !isReadOnly, let parent = path(of: entry.place.parent),
            case let path = parent.appending(entry.rawName ?? Array(entry.place.name.utf8)),
            restoreMode(mode, of: path, status), (try? folder.syncAll()) != nil
        {
            saved.unlockedFolders.removeAll { $0.identity == status.identity }
        }
        return status.mode == mode | 0o700 ? mode : status.mode
    }

    /// A mode that a user has set meanwhile is left alone.
    private func restoreMode(_ mode: UInt16, of path: FolderPath, _ status: LocalStatus) -> Bool {
        status.mode != mode | 0o700
            || (try? folder.setAttributes(of: path, status.identity, mode: mode, modified: nil))
                != nil
    }
}
