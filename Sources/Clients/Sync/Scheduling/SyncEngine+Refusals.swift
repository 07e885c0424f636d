import Names
import Reconcile
import World

// A local change that the user may not make is settled at once, so that it can't reach other people
// when rights arrive later. Deletions, moves and changes of attributes are undone. New content is
// held on this device, and an edited file becomes a copy, so that the original keeps syncing.
extension SyncEngine {
    func isWritable(_ id: SyncID) -> Bool {
        id == trees.root ? saved.isRootWritable : trees[id].remote?.isWritable ?? true
    }

    /// Whether the user may delete a remote item, or move it away.
    func mayRemove(_ id: SyncID) -> Bool {
        isWritable(id) && trees[id].remote.map { isWritable($0.item.place.parent) } != false
    }

    /// The reason why a remote operation mustn't be sent, if there is one.
    func refusal(of operation: SyncOperation) -> String? {
        let (id, place) = (operation.id, operation.target.place)
        if let reason = work.forbidden[id] { return reason }
        let isPlaced = operation.action == .createRemote || operation.action == .moveRemote
        if operation.action == .createRemote, place.parent == CombinedServer.sharesFolder {
            return id.isProvisional
                ? "only shares can be in this folder" : "its share ended before it was uploaded"
        }
        if isPlaced, !isWritable(place.parent) { return "the folder is read-only for you" }
        if isPlaced, operation.remote?.item.place.parent != place.parent, isPlaintextInVault(place)
        {
            return
                "the folder is a vault, and sync doesn't encrypt; use `cairn put` or `cairn mount`"
        }
        if operation.action == .updateRemote, operation.target.kind == .folder,
            place.parent.drive != id.drive
        {
            return "a shared folder keeps its mode"
        }
        if operation.action == .deleteRemote, wasMovedOntoItself(id) {
            return "it was moved to another path of the same file"
        }
        let isRemoved = operation.action == .deleteRemote || operation.action == .moveRemote
        // A move to another drive is a copy, followed by a deletion that may be refused by itself.
        let isAllowed = isRemoved ? mayRemove(id) || leavesDrive(operation) : isWritable(id)
        guard isAllowed else { return isRemoved ? reasonToStay(id) : "it is read-only for you" }
        let isUpload = operation.action == .createRemote || operation.action == .resolve
        return isUpload && isDoubtful(id)
            ? "the server's file of that name may be another one, with more readers" : nil
    }

    /// A refusal by the server counts, because the rights that the device knows don't explain it.
    private func isDoubtful(_ id: SyncID) -> Bool {
        work.forbidden[id] != nil || identity(of: id).map(saved.doubtfulFiles.contains) == true
    }

    /// An item is in the folder twice if one share contains another.
    private func wasMovedOntoItself(_ id: SyncID) -> Bool {
        guard let last = scanner.missing.entries[id]?.last else { return false }
        return trees.ids(with: last.identity).contains { $0.withoutDrive == id.withoutDrive }
    }

    private func reasonToStay(_ id: SyncID) -> String {
        isShare(id) ? "a share stays in its place until you decline it" : "it is read-only for you"
    }

    /// Whether an item is the top of a share, or the folder that holds those.
    func isShare(_ id: SyncID) -> Bool {
        [id, trees[id].remote?.item.place.parent].contains(CombinedServer.sharesFolder)
    }

    private func leavesDrive(_ operation: SyncOperation) -> Bool {
        operation.action == .moveRemote && operation.target.place.parent.drive != operation.id.drive
            && !isShare(operation.id)
    }

    private func isPlaintextInVault(_ place: SyncItem.Place) -> Bool {
        guard !work.foldersOutsideVaults.contains(place.parent) else { return false }
        var (names, next) = ([place.name], place.parent)
        while !VaultContents.marks.allSatisfy({ name in
            Side.allCases.contains { trees.child(named: name, in: next, on: $0) != nil }
        }) {
            guard let above = trees[next].local?.item.place, names.count < 2048,
                above.parent != CombinedServer.sharesFolder
            else {
                work.foldersOutsideVaults.insert(place.parent)
                return false
            }
            names.append(above.name)
            next = above.parent
        }
        return !VaultContents.isCiphertext(names.reversed())
    }

    /// Takes the operations out of a plan that can't be sent as they are. Returns true if that has
    /// changed the trees, so that the plan is out of date.
    func screen(_ operations: inout [SyncOperation]) -> Bool {
        work.forbidden = work.forbidden.filter {
            trees.expectedAction(for: $0.key)?.side == .remote
        }
        var refused: [(id: SyncID, reason: String)] = []
        var hasChanged = false
        operations.removeAll { operation in
            let id = operation.id
            guard operation.action.side == .remote, operation.action != .resolve else {
                return false
            }
            guard let reason = refusal(of: operation) else {
                guard leavesDrive(operation) else { return false }
                splitMove(of: id)
                hasChanged = true
                return true
            }
            if operation.action == .createRemote {
                // The unchanged items of a folder that is lost leave the disk before the rest is held.
                if !id.isProvisional, hasItemsToDelete(id) {
                    work.lostFolders.insert(id)
                    hasChanged = true
                } else {
                    refused.append((id, reason))
                }
            } else if operation.action == .updateRemote, operation.changesContent {
                return false
            } else if undo(operation, because: reason) {
                hasChanged = true
            }
            return true
        }
        hold(refused, .refused)
        guard hasChanged || !refused.isEmpty else { return false }
        work.attemptCount += 1
        storage.advancesPass = true
        return true
    }

    /// Whether the planner is about to delete a local item below a folder.
    func hasItemsToDelete(_ folder: SyncID) -> Bool {
        let outOfScope = Set(trees.outOfScope)
        return trees.descendants(of: folder, on: .local).contains {
            trees.expectedAction(for: $0) == .deleteLocal && !outOfScope.contains($0)
                && work.failures[$0]?.isProblem != true && work.waitingForObjects[$0] == nil
                && trees.children(of: $0, on: .local).isEmpty
        }
    }

    /// No drive can take an item from another. So the item is uploaded anew, and then deleted.
    private func splitMove(of top: SyncID) {
        for id in trees.detach(top) {
            scanner.missing.entries[id] = .init(notBefore: now, needsSecondLook: false)
            saved.confirmedDeletions.append(id)
        }
    }

    // MARK: Undoing

    /// Returns false if the next plan would have the same operation.
    private func undo(_ operation: SyncOperation, because reason: String) -> Bool {
        let (id, before) = (operation.id, trees[operation.id])
        work.forbidden[id] = nil
        switch operation.action {
        case .deleteRemote: undoDeletion(of: id, because: reason)
        case .moveRemote: undoMove(of: id, because: reason)
        default: trees.revert(id, [.mode, .modified])
        }
        guard trees[id] == before else { return true }
        if operation.action == .moveRemote, work.immovable.insert(id).inserted { return true }
        work.failures[id] = backoff(
            after: work.failures[id], for: ItemFailure(ServerError(.forbidden, reason)))
        return false
    }

    /// Undoes the deletions and moves that the present rights forbid. Call it before rights are
    /// raised, because the user may have made these changes long before.
    func undoReadOnlyChanges() {
        for id in trees.differing where trees[id].remote != nil && !mayRemove(id) {
            guard let synced = trees[id].synced else { continue }
            if trees[id].local == nil {
                undoDeletion(
                    of: deletedLineage(of: id).last ?? id, because: "it was read-only for you")
            } else if trees[id].local?.item.place != synced.place {
                undoMove(of: id, because: "it was read-only for you")
            }
        }
    }

    /// Call it before planning, which may split the deletion of a folder into allowed ones.
    func undoForbiddenDeletions() {
        let forbidden = scanner.missing.entries.keys.filter {
            trees[$0].local == nil && trees[$0].synced != nil && trees[$0].remote != nil
                && !mayRemove($0)
        }
        guard !forbidden.isEmpty else { return }
        let held = heldDeletions()
        for id in forbidden.sorted() where !held.contains(id) && scanner.missing.entries[id] != nil
        {
            let top = deletedLineage(of: id).last ?? id
            if !held.contains(top) { undoDeletion(of: top, because: reasonToStay(id)) }
        }
    }

    private func undoDeletion(of top: SyncID, because reason: String) {
        let advice =
            trees[top].remote?.item.kind == .folder
            ? " To free its space, use `cairn sync exclude`." : ""
        announce("\(displayPath(of: top)) was not deleted: \(reason).\(advice)")
        for id in [top] + trees.descendants(of: top, on: .remote) where trees[id].local == nil {
            cancelDeletion(of: id)
        }
    }

    private func undoMove(of id: SyncID, because reason: String) {
        guard trees[id].local != nil, let path = pathText(of: id, on: .remote) else { return }
        announce("\(path) was not moved to \(displayPath(of: id)): \(reason).")
        trees.revert(id, .place)
    }

    /// Makes a missing item return from the server.
    func cancelDeletion(of id: SyncID) {
        trees.revert(id)
        scanner.missing.remove(id)
    }

    func announce(_ text: String) {
        undone = undone.filter { $0.text != text }.suffix(19) + [(text, now + .seconds(3600))]
    }

    // MARK: Holding

    /// Keeps new items on this device. The deletions of the files that they replace are cancelled.
    func hold(_ items: [(id: SyncID, reason: String)], _ cause: Holds.Cause) {
        guard !items.isEmpty else { return }
        let all = items.flatMap { [$0.id] + trees.descendants(of: $0.id, on: .local) }
        for id in deletions(replacedBy: all).sorted() { cancelDeletion(of: id) }
        let held = all.reversed().compactMap { trees[$0].local }
        var holds: [Holds.Hold] = []
        for (id, reason) in items {
            // A held item loses its id, by which the server would have kept it hidden.
            let mayBeHidden = ([id] + trees.descendants(of: id, on: .local)).contains {
                !$0.isProvisional || isDoubtful($0)
            }
            work.forbidden[id] = nil
            guard let parent = (trees[id].local?.item.place.parent).flatMap(identity),
                let path = path(of: id)
            else { continue }
            holds.append(
                Holds.Hold(
                    folder: parent, path: path.description, cause: mayBeHidden ? .doubtful : cause,
                    reason: reason))
            trees.forgetLocal(id)
        }
        add(holds)
        noteFormer(held)
    }

    private func add(_ holds: [Holds.Hold]) {
        let paths = Set(holds.map(\.path))
        saved.holds = Holds(saved.holds.all.filter { !paths.contains($0.path) } + holds)
        scanner.held = scanner.held.filter { !paths.contains($0.path) } + holds
    }

    /// Turns a refused edit into a held copy.
    func setAside(_ operation: SyncOperation, because reason: String) throws -> NextStep {
        guard let local = operation.local else { return .planAgain }
        let name = try holdCopyName(
            of: local.item.place, isDoubtful(operation.id) ? .doubtful : .refused,
            reason: "your change was kept as this copy, since \(reason)")
        noteFormer([local])
        return .local(operation.settingAside(as: name))
    }

    private func holdCopyName(
        of place: SyncItem.Place, _ cause: Holds.Cause, reason: String
    ) throws -> String {
        guard let parent = identity(of: place.parent) else { throw ItemFailure.changedLocally }
        let name = try freeCopyName(for: place)
        let path = try requirePath(of: place.parent).appending(name).description
        add([Holds.Hold(folder: parent, path: path, cause: cause, reason: reason)])
        return name
    }

    /// Keeps held items from standing in the way of the items that the server has.
    func makeWayForRemoteItems() throws {
        lazy var outOfScope = Set(trees.outOfScope)
        for hold in saved.holds.all where hold.cause != .ignored && !isReadOnly {
            guard let place = place(of: hold) else { continue }
            let (parent, name) = (place.parent, place.name)
            if let id = trees.child(named: name, in: parent, on: .local) { trees.forgetLocal(id) }
            // A folder that is gone from the server, and stays only for its held items, is held too.
            if parent != trees.root, trees[parent].remote == nil, trees[parent].synced != nil,
                outOfScope.contains(parent)
            {
                releaseHolds { $0.folder == hold.folder && $0.cause != .ignored }
                self.hold([(parent, hold.reason)], hold.cause)
                expectWork(at: now)
                continue
            }
            // A rejoin hasn't paired the folder yet.
            let twin = parent.isProvisional ? find(hold.path, on: .remote) : nil
            guard let id = twin ?? trees.child(named: name, in: parent, on: .remote) else {
                continue
            }
            do {
                try moveAside(hold, from: place)
                releaseHolds { $0 == hold }
                expectWork(at: now)
            } catch let error where error is FolderError || error is ItemFailure {
                fail(id, error)
            }
        }
    }

    private func moveAside(_ hold: Holds.Hold, from place: SyncItem.Place) throws {
        let (parent, name) = (place.parent, hold.names.last ?? "")
        let folderPath = try verifiedPath(ofFolder: parent)
        guard try folder.status(of: folderPath.appending(name)) != nil else { return }
        if place == ignoreFilePlace { try holdIgnoredItems(below: trees.root) }
        let copy = try holdCopyName(of: place, hold.cause, reason: hold.reason)
        try save(isDurable: true)
        try whileWritable(parent) {
            try folder.rename(folderPath.appending(name), to: folderPath.appending(copy))
        }
        try flush([parent])
    }

    /// Whether a confirmation of the whole folder must leave an item held, since it may be hidden.
    func needsPath(_ hold: Holds.Hold) -> Bool {
        hold.cause == .doubtful || saved.mayHaveHiddenItems
    }

    var heldProblems: [SyncProblem] {
        scanner.held.prefix(SyncStatus.listCountMax).map { hold in
            let remedy =
                switch hold.cause {
                case _ where place(of: hold)?.parent == CombinedServer.sharesFolder:
                    "Copy what you need elsewhere, and then discard it with `cairn sync revert PATH`."
                case .ignored where needsPath(hold):
                    "Add it to .cairnignore again. If all who can read its folder may see it, name it in `cairn sync confirm PATH`."
                case .ignored:
                    "Add it to .cairnignore again, or upload it with `cairn sync confirm`."
                case .doubtful:
                    "Copy it elsewhere, or discard it with `cairn sync revert PATH`. If all who can read its folder may see it, name it in `cairn sync confirm PATH`."
                case .refused:
                    "Copy it elsewhere, discard it with `cairn sync revert PATH`, or upload it as a new item with `cairn sync confirm PATH`."
                case .removed:
                    "Discard it with `cairn sync revert PATH`, or upload it with `cairn sync confirm PATH`."
                }
            return SyncProblem(path: hold.path, reason: hold.reason, remedy: remedy)
        }
    }
}
