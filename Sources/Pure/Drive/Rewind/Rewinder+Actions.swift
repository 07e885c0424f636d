internal import KeyValue
internal import Schema

// Carrying out the actions of a rewind.
//
// 1. An item returns after the folders above it. So no move makes a cycle, however the folders
//    were rearranged.
// 2. An item that has taken the name is renamed first, if it is going to leave. Otherwise it keeps
//    the name, and the returning item gets a numbered one.
// 3. The quota refuses nothing, so that a drive can be recovered after it was filled up.
extension Rewinder {
    /// Returns false if the step's budget was used up first.
    func carryOut(_ row: RewindItemRow) throws(Failure) -> Bool {
        if row.action != .trash, let parent = row.past?.parent, !settledFolders.contains(parent) {
            for step in try pastPath(of: parent).steps.reversed() {
                guard try settle(step.number) else { return false }
            }
            settledFolders.insert(parent)
        }
        return try settle(row.item)
    }

    /// Carries out or skips an item's action. Returns false if it needs another step.
    private func settle(_ number: UInt64) throws(Failure) -> Bool {
        guard let row = try item(number), row.isPending, row.action?.phase == rewind.phase else {
            return true
        }
        guard current == nil || hasBudget else { return false }
        current = number
        if row.action != .trash, try rows.revive(number) == .pending { return false }
        var settled = row
        let before = (drive: rows.drive, changedRowCount: rows.changedRowCount)
        do throws(Failure) {
            settled.skipped = try row.action == .trash ? trash(number) : bringBack(row)
        } catch {
            guard case .refused(let reason) = error, rows.changedRowCount == before.changedRowCount
            else { throw error }
            rows.drive = before.drive
            settled.skipped = RewindSkipReason(reason)
        }
        if settled.skipped == nil { settled.isDone = true }
        try save(settled, replacing: row)
        return true
    }

    /// Finds an item in the tree or in the trash.
    private func existingWalk(from number: UInt64) throws(Failure) -> AncestorWalk? {
        guard try rows.item(number) != nil else { return nil }
        let walk = try rows.walk(from: number)
        return walk.isDoomed ? nil : walk
    }

    private func trash(_ number: UInt64) throws(Failure) -> RewindSkipReason? {
        // The item may have gone to the trash with its folder.
        guard let walk = try existingWalk(from: number), walk.isInTree else { return nil }
        guard try !isKept(number), try !rows.walk(from: rewind.target.folder).contains(number)
        else { return .notEmpty }
        var item = walk.item
        item.parent = WellKnownItem.trash
        item.trashed = TrashMark(time: rows.time, user: rows.actor.user, parent: walk.item.parent)
        _ = try rows.moveOver(walk, item, recording: .trashed, parentBefore: walk.item.parent)
        return nil
    }

    /// Gives an item as much of its past state as possible. Returns why a part is missing.
    private func bringBack(_ row: RewindItemRow) throws(Failure) -> RewindSkipReason? {
        guard let past = row.past, var walk = try existingWalk(from: row.item) else {
            return .purged
        }
        var obstacle: RewindSkipReason?
        if !past.hasPlace(of: walk.item) {
            obstacle = try move(walk, to: past)
            walk = try rows.walk(from: row.item)
        }
        guard walk.isInTree else { return .folderGone }
        guard row.action != .moveOut else { return obstacle }
        return try revert(walk, to: past) ?? obstacle
    }

    private func move(
        _ walk: AncestorWalk, to past: ItemState
    ) throws(Failure) -> RewindSkipReason? {
        guard let parent = try existingWalk(from: past.parent), parent.isInTree,
            !parent.contains(walk.number)
        else { return .folderGone }
        if parent.number != walk.item.parent {
            try rows.checkDepth(below: parent, height: rows.entry(of: walk).folder?.height ?? 0)
        }
        try vacate(past)
        var item = walk.item
        (item.parent, item.trashed) = (past.parent, nil)
        item.name = try rows.freeName(past.name, in: past.parent, .rename, for: walk.number)
        if !walk.isInTree {
            _ = try rows.moveOver(walk, item, recording: .restored, parentBefore: nil)
        } else if item != walk.item {
            _ = try rows.moveOver(walk, item, recording: .moved, parentBefore: walk.item.parent)
        }
        return past.hasPlace(of: item) ? nil : .nameTaken
    }

    /// Frees a name if the item that has it is going to leave (invariant 2).
    private func vacate(_ place: ItemState) throws(Failure) {
        guard let entry = try rows.child(of: place.parent, named: place.name),
            let row = try item(entry.item), row.isPending
        else { return }
        let walk = try rows.walk(from: entry.item)
        if row.action == .trash, entry.kind == .file {
            _ = try trash(entry.item)
        } else if row.past?.hasPlace(of: walk.item) != true {
            var item = walk.item
            item.name = try rows.freeName(item.name, in: item.parent, .rename)
            _ = try rows.moveOver(walk, item, recording: .moved, parentBefore: item.parent)
        }
    }

    /// Restores an item's content and attributes.
    private func revert(
        _ walk: AncestorWalk, to past: ItemState
    ) throws(Failure) -> RewindSkipReason? {
        var entry = try rows.entry(of: walk)
        if try !hasContent(of: past, entry) {
            try rows.requireUnlocked(walk)
            var version: VersionRow
            if let number = past.version {
                guard let old = try rows.retainedVersion(number, of: entry.item) else {
                    return .purged
                }
                guard !old.isInfected else { return .infected }
                version = try rows.shared(old)
                version.modified = past.modified
                // Keep the original uploader, because uploaders may read their unscanned versions.
                if old.scan?.state ?? .pending == .pending, rows.queue(of: .scan).isEnabled {
                    version.user = old.user
                }
                try rows.compare(&version, with: rows.latestVersions(of: entry))
                guard version.byteCountCharged <= rows.byteCountFree(below: .max) else {
                    throw refusal(.quotaExceeded)
                }
                rows.drive.byteCountUsed += version.byteCountCharged
            } else {
                let empty = Content(source: .small(SmallContent(data: [])))
                version = try rows.version(of: empty, modified: past.modified, for: entry)
            }
            _ = try rows.setCurrent(
                version, of: walk, entry, type: past.type, mode: past.mode, isRestore: true)
            entry = try rows.entry(of: walk)
        }
        guard !past.hasAttributes(of: entry) else { return nil }
        var changed = entry
        (changed.modified, changed.mode, changed.type) = (past.modified, past.mode, past.type)
        changed.user = rows.actor.user
        changed.revision = try rows.record(.details, walk.number, walk.item, version: entry.version)
        try rows.replaceEntry(of: walk.number, walk.item, entry, with: changed)
        return nil
    }
}
