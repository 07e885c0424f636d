internal import KeyValue
internal import Schema

// The feed of one folder.
//
// 1. A change is reported as its item's current state, or as gone. So an answer is never older than
//    an earlier answer, and each item appears once in a page.
// 2. An item is reported as gone only if it was in the folder before the change. The change's row
//    says where it was, because its former ancestors may have moved since.
// 3. Changes to an item are skipped while it is outside the folder, and rights are inherited. So a
//    folder that has entered, or whose rights may have changed, must be listed again, even if the
//    client never learned that it had left.
// 4. The same holds for every folder that gets another parent. It may have left a subtree that the
//    client was listing, and the client has then dropped the children that the listing lacked.
extension Transaction {
    func folderChanges(_ query: FolderChangesQuery) throws(Failure) -> FolderChangesAnswer {
        let root = try syncedFolder(query.folder, seenAt: query.cursor.head)
        let (head, own) = (try feedHead(), try syncedRoot(at: root))
        var answer = FolderChangesAnswer(
            cursor: FolderCursor(
                sequence: head.sequence, head: head, rights: try rightsHash(in: root)), root: own)
        guard own.kind == .folder else {
            answer.isRootChanged =
                own.revision > query.cursor.sequence || query.cursor.rights != answer.cursor.rights
            return answer
        }
        answer.cursor.sequence = try skippingOtherChanges(after: query.cursor.sequence, than: root)
        var relisted: Set<UInt64> =
            query.cursor.rights == answer.cursor.rights ? [] : [query.folder]
        var reported: Set<UInt64> = []
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let start = answer.cursor.sequence
        let end = min(answer.cursor.head.sequence, start + 4 * UInt64(limits.pageCountMax))
        while answer.cursor.sequence < end, reported.count < countMax,
            answer.cursor.sequence == start || hasPageBudget
        {
            answer.cursor.sequence += 1
            let change = try storedChange(answer.cursor.sequence)
            guard change.kind != .commented, change.kind != .deleted else { continue }
            if try affectsAllRights(change, in: root) { relisted.insert(query.folder) }
            guard change.item != query.folder else { continue }
            if let place = try place(of: change.item, inside: root) {
                if reported.insert(change.item).inserted {
                    let item = try syncedItem(at: place)
                    if item.lacksDigest, answer.items.contains(where: { $0.lacksDigest }) {
                        answer.cursor.sequence -= 1
                        break
                    }
                    answer.items.append(item)
                }
                if try needsListing(after: change, place) { relisted.insert(change.item) }
            } else if try wasInside(root, before: change), reported.insert(change.item).inserted {
                answer.gone.append(ItemNumber(item: change.item))
            }
        }
        if relisted.contains(query.folder) { relisted = [query.folder] }
        answer.relist = relisted.sorted().map { ItemNumber(item: $0) }
        return answer
    }

    private func changesOwnRights(_ change: ChangeRow) -> Bool {
        !isOwner && change.kind == .access && change.principal.map(isActor) == true
    }

    /// Whether a change of the actor's access reaches items that aren't below the changed item in
    /// the folder. Grants on a file count for its conflicted copies, wherever those are.
    private func affectsAllRights(_ change: ChangeRow, in root: VisiblePlace) throws(Failure)
        -> Bool
    {
        // The folder inherits its rights, and may have been listed while it was elsewhere.
        if change.kind == .moved, change.parent != change.parentBefore {
            return !isOwner && root.walk.contains(change.item)
        }
        guard changesOwnRights(change) else { return false }
        return try hasConflictedCopies(change.item) || root.walk.contains(change.item)
    }

    /// Whether the client may lack changes below an item that is now inside (invariants 3 and 4).
    private func needsListing(after change: ChangeRow, _ place: VisiblePlace) throws(Failure)
        -> Bool
    {
        let isNeeded =
            switch change.kind {
            case .restored: true
            case .moved: change.parent != change.parentBefore
            default: changesOwnRights(change)
            }
        guard isNeeded else { return false }
        return try entry(of: place.walk).kind == .folder
    }

    /// Whether the change may have taken its item out of the folder (invariant 2).
    private func wasInside(_ root: VisiblePlace, before change: ChangeRow) throws(Failure) -> Bool {
        guard change.kind != .access || changesOwnRights(change),
            let folders = change.formerFolders(below: root.walk.number)
        else { return false }
        guard !isOwner else { return true }
        var steps: [AncestorWalk.Step] = []
        for number in folders {
            // A deleted folder is reported as gone itself, together with what it held.
            guard let item = try item(number, isOnTheWay: true) else { return false }
            steps.append(AncestorWalk.Step(number: number, item: item))
        }
        try countLookups(steps.count)
        return try descend(steps[...], from: root) != nil
    }
}

extension ChangeRow {
    /// The folders between the item and `root` before the change, nearest first. Nil if the item
    /// wasn't below `root`, or the change has left its place and its access as they were.
    fileprivate func formerFolders(below root: UInt64) -> ArraySlice<UInt64>? {
        let folders = ancestorsBefore?.unpackedNumbers ?? []
        return folders.firstIndex(of: root).map { folders[..<$0] }
    }
}
