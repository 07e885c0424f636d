internal import KeyValue
internal import Schema

// The trash.
//
// 1. A trashed item is in the trash with everything below it, and its row names the folder that it
//    was in.
// 2. Its entry there sorts by time, the oldest first.
// 3. Deleted items go to a folder that is hidden, until a sweep removes them.
extension Transaction {
    func trash(_ trash: TrashItem) throws(Failure) -> DriveResult {
        let walk = try visible(trash.item)
        if trash.acceptsTrashed == true, walk.item.trashed != nil {
            return result(walk.number, walk.item.name, try entry(of: walk))
        }
        try requireInTree(walk)
        try require(.editor, on: walk)
        try requireMayEdit(allBelow: walk, withTrash: false)
        var item = walk.item
        item.parent = WellKnownItem.trash
        item.trashed = TrashMark(time: time, user: actor.user, parent: walk.item.parent)
        return try moveOver(
            walk, item, recording: .trashed, parentBefore: walk.item.parent)
    }

    func restore(_ restore: RestoreItem) throws(Failure) -> DriveResult {
        let walk = try visible(restore.item)
        guard let mark = walk.item.trashed else { throw refusal(.notInTrash, item: walk.number) }
        try require(.editor, on: walk)
        let entry = try entry(of: walk)
        let parent: AncestorWalk =
            if let place = restore.parent {
                try editableFolder(place)
            } else if let former = try formerFolder(mark) {
                former
            } else {
                try self.walk(from: WellKnownItem.root)
            }
        if restore.parent == nil, parent.number != mark.parent {
            guard try role(on: parent)?.includes(.editor) == true,
                try parent.item.grantCount == nil ? true : !wasHidden(walk)
            else { throw refusal(.accessKept, item: walk.number, value: 1) }
        }
        let former = try formerWalk(of: walk)
        try requireMayMove(former, to: parent)
        try checkDepth(below: parent, height: entry.folder?.height ?? 0)
        var item = walk.item
        item.trashed = nil
        item.parent = parent.number
        item.name = try freeName(item.name, in: parent.number, .rename)
        let result = try moveOver(walk, item, recording: .restored, parentBefore: nil)
        try requireOwnersSharesStand(above: walk.number, from: former)
        return result
    }

    /// Whether a former ancestor that is in the trash too has kept users from the item. One that
    /// was deleted permanently may have.
    private func wasHidden(_ walk: AncestorWalk) throws(Failure) -> Bool {
        let former = try formerWalk(of: walk)
        guard former.contains(WellKnownItem.root) else { return true }
        for step in former.steps.dropFirst() where step.number != WellKnownItem.root {
            if try liveGrants(on: step.number, step.item).contains(where: { $0.role == .denied }) {
                return true
            }
        }
        return false
    }

    /// The folder that a trashed item came from, if that folder is still in the tree.
    func formerFolder(_ mark: TrashMark) throws(Failure) -> AncestorWalk? {
        guard try self.item(mark.parent) != nil else { return nil }
        let folder = try walk(from: mark.parent)
        return folder.isInTree ? folder : nil
    }

    func delete(_ delete: DeleteItem) throws(Failure) -> DriveResult {
        let walk = try visible(delete.item)
        guard walk.item.trashed != nil else { throw refusal(.notInTrash, item: walk.number) }
        try require(.owner, on: walk)
        return try doom(walk)
    }

    func emptyTrash() throws(Failure) -> DriveResult {
        let trash = try visible(WellKnownItem.trash)
        try require(.owner, on: trash)
        for number in try oldestInTrash(countMax: limits.trashBatchCount, before: .max) {
            _ = try doom(walk(from: number))
            // A file with conflicted copies writes a row for each of its grants.
            if comparedGrantCount >= Limits.trashBatchGrantCount { break }
        }
        let left = try entry(of: trash).folder?.childCount ?? 0
        return DriveResult(count: UInt64(left))
    }

    /// Lists the items that the actor has moved to the owner's trash. An entry's last editor is the
    /// user who trashed it, because nobody can change an item in the trash.
    func trashed(_ query: TrashedQuery) throws(Failure) -> ListAnswer {
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let prefix = keys.entries(of: WellKnownItem.trash)
        var answer = ListAnswer(childCount: 0)
        var last: [UInt8]?
        try scan(prefix, after: query.cursor?[...], descending: true) {
            (rest, value) throws(Failure) in
            guard last == nil || answer.items.count < countMax && hasPageBudget else {
                answer.cursor = last
                return false
            }
            last = Array(rest)
            let entry = try decode(EntryRow.self, value, at: prefix + rest)
            guard entry.user == actor.user || query.includesOthers == true,
                try isVisible(entry.item)
            else { return true }
            answer.items.append(try info(WellKnownItem.trash, NameKey(stored: rest), entry))
            return true
        }
        return answer
    }

    func oldestInTrash(countMax: Int, before time: UInt64) throws(Failure) -> [UInt64] {
        let trash = keys.entries(of: WellKnownItem.trash)
        return try timed(trash, countMax: countMax, before: time).map { $0.number }
    }

    func doom(_ walk: AncestorWalk) throws(Failure) -> DriveResult {
        try put(audit(.deleted, walk.number, walk.item))
        var item = walk.item
        if drive.retention != nil {
            item.deleted = TrashMark(
                time: time, user: actor.user, parent: item.trashed?.parent ?? item.parent)
        }
        item.trashed = nil
        item.parent = WellKnownItem.doomed
        return try moveOver(walk, item, recording: .deleted, parentBefore: nil)
    }

    func moveOver(
        _ walk: AncestorWalk, _ item: ItemRow, recording kind: ChangeKind, parentBefore: UInt64?
    ) throws(Failure) -> DriveResult {
        let entry = try entry(of: walk)
        var moved = entry
        moved.user = actor.user
        moved.revision = try record(
            kind, walk.number, item, parentBefore: parentBefore, version: entry.version)
        try relink(walk.number, walk.item, entry, as: item, moved)
        switch item.parent {
        case WellKnownItem.trash: requestSweep(at: time + trashTime + 1)
        case WellKnownItem.doomed: requestSweep(at: provenTime)
        default: break
        }
        return result(walk.number, item.name, moved)
    }
}
