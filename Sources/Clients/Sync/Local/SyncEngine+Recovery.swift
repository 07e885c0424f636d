internal import Reconcile
internal import World

extension SyncEngine {
    /// Finds out which local operations of an interrupted batch took place, before any scan.
    func recoverLocalChanges() async throws {
        if !work.localIntents.isEmpty {
            var doubtful = work.localIntents.filter { !$0.displacesOrStages }.map(\.operation)
            // An operation shows only after the moves of the folders above it are known.
            while case let rest = doubtful.filter({ !recoverChange($0) }),
                rest.count < doubtful.count
            {
                doubtful = rest
            }
            for intent in work.localIntents where intent.displacesOrStages {
                try await intent.staged == nil ? recoverDeletion(intent) : recoverPlacement(intent)
            }
            work.doubtfulChanges = doubtful
            let doubtfulIDs = Set(doubtful.map(\.id))
            let undecided = work.localIntents.filter { doubtfulIDs.contains($0.operation.id) }
            work.localIntents = []
            try folder.syncAll()
            // These intents stay until the scan has decided them, in case this run ends early too.
            setIntent(undecided.isEmpty ? nil : undecided.encoded, for: LocalIntent.key)
            try save()
        }
        try await examineLeftovers(mayRename: false)
    }

    /// Completes a move, a change of attributes or a folder's removal, if the folder shows it.
    private func recoverChange(_ operation: SyncOperation) -> Bool {
        guard let local = operation.local, let source = path(of: operation.id) else { return false }
        // A folder that can't be read now is left to the scan.
        let atSource: LocalStatus?
        do { atSource = try existingStatus(of: source) } catch { return false }
        let isParentThere = (try? verifiedPath(ofFolder: local.item.place.parent)) != nil
        switch operation.action {
        case .deleteLocal:
            guard isParentThere, atSource?.identity != local.identity else { return false }
            completeDeletion(operation)
            return true
        case .updateLocal:
            guard let atSource, atSource.identity == local.identity,
                operation.hasAttributes(mode: atSource.mode, modified: atSource.modified)
            else { return false }
        default:
            guard let target = try? targetPath(of: operation),
                let atTarget = try? existingStatus(of: target),
                atTarget.identity == local.identity
                    || (isParentThere && atSource == nil && atTarget.kind == local.item.kind
                        && trees.ids(with: atTarget.identity).isEmpty && atTarget.kind != .folder)
            else { return false }
        }
        completeChange(operation, at: nil, isContentKnown: false)
        return true
    }

    /// Completes the interrupted operations that show only now that the scan has found their items.
    func confirmDoubtfulChanges() {
        guard !work.doubtfulChanges.isEmpty else { return }
        setIntent(nil, for: LocalIntent.key)
        for operation in work.doubtfulChanges where operation.action != .deleteLocal {
            matchMovedLink(of: operation)
            guard let local = trees[operation.id].local else { continue }
            let isDone =
                operation.action == .updateLocal
                ? operation.hasAttributes(mode: local.item.mode, modified: local.item.modified)
                : local.item.place == operation.target.place
            guard isDone else { continue }
            trees.complete(operation, local: local)
        }
        work.doubtfulChanges = []
    }

    /// A displaced file that was edited is put back later, with the other leftovers.
    private func recoverDeletion(_ intent: LocalIntent) async throws {
        let expected = [intent.operation.target.content.digest]
        guard try await digest(at: intent.swapPath, among: expected) != nil else { return }
        completeDeletion(intent.operation)
    }

    /// A staged item is in its place if it has left `.cairn/`, since nothing else takes it away
    /// while its intent exists.
    private func recoverPlacement(_ intent: LocalIntent) async throws {
        let operation = intent.operation
        let path = path(of: operation.id)
        // Without an exchange, the old file may have left its place before the new one arrived.
        func putBack() { if let path { try? folder.rename(intent.asidePath, to: path) } }
        guard try folder.status(of: intent.partPath) == nil else { return putBack() }
        if let old = operation.local?.item.content.digest,
            let swapped = try folder.status(of: intent.swapPath)
        {
            let new = operation.target.content.digest
            let found = try await digest(at: intent.swapPath, among: [old, new])
            // Inode numbers needn't outlast a reboot, and they may be reused after an undo.
            if swapped.identity == intent.staged || found == new { return putBack() }
            if found == nil, let path, undoExchange(intent, at: path) { return }
        }
        completePlacement(intent, at: nil)
    }
}

extension LocalIntent {
    fileprivate var displacesOrStages: Bool {
        staged != nil || (operation.action == .deleteLocal && operation.target.kind != .folder)
    }
}

extension SyncOperation {
    /// Whether the attributes that the operation changes have their new values.
    fileprivate func hasAttributes(mode: UInt16, modified: WallTime) -> Bool {
        (target.mode == local?.item.mode || target.mode == mode)
            && (target.modified == local?.item.modified || target.modified == modified)
    }
}
