internal import World

extension Planner {
    /// Creates an item on `side` or moves it there, once its parent exists and its name is free.
    mutating func place(_ id: SyncID, _ target: SyncItem, on side: Side) {
        let parent = target.place.parent
        guard hasFolder(parent, on: side) else {
            if trees[parent].remainingSide == side.other, isAvailable(parent) {
                revive(parent, on: side.other)
            }
            return block(id, .waiting(for: parent))
        }
        if let holder = trees.occupant(of: target.place, on: side) {
            return claimName(for: id, from: holder, target.place, on: side)
        }
        if let other = reserved[target.place] { return block(id, .waiting(for: other)) }
        if trees[id][side] != nil { return move(id, to: target.place, on: side, isSynced: true) }
        if busy.contains(parent) { return block(id, .waiting(for: parent)) }
        // The folder is excluded where it is on this side, so the new item would be evicted again.
        if side == .local, scope(ofFolder: parent, on: .local) == .excluded {
            return block(id, .waiting(for: parent))
        }
        // The server gives a new folder another id.
        if side == .local || !pinned.contains(id) {
            emit(.create(on: side), id, target, advancing: .all)
        }
    }

    /// Moves an item to a free place, unless that might put a folder into itself.
    mutating func move(_ id: SyncID, to place: Place, on side: Side, isSynced: Bool) {
        guard let item = trees[id][side] else { return }
        guard scope(ofFolder: place.parent, on: side) != nil,
            let lineage = trees.lineage(of: place.parent, on: side)
        else { return block(id, .inconsistent) }
        if busy.contains(place.parent) { return block(id, .waiting(for: place.parent)) }
        if item.kind == .folder, item.place.parent != place.parent {
            if let index = lineage.firstIndex(where: { $0.id == id }) {
                let leaving = lineage[..<index].first {
                    trees[$0.id].merged?.place.parent != $0.item.place.parent
                }
                return block(id, .waiting(for: leaving?.id ?? place.parent))
            }
            if let moving = lineage.first(where: { busy.contains($0.id) }) {
                return block(id, .waiting(for: moving.id))
            }
            if aboveMoves.contains(id) { return }
        }
        emit(.move(on: side), id, item.moved(to: place), advancing: isSynced ? .place : [])
    }

    private func hasFolder(_ id: SyncID, on side: Side) -> Bool {
        id == trees.root || trees.table.item(id, on: side)?.kind == .folder
    }

    // MARK: Two items with one name

    /// Plans for an item that has `place` on the other side, while `holder` has it on `side`.
    private mutating func claimName(
        for id: SyncID, from holder: SyncID, _ place: Place, on side: Side
    ) {
        if canPair(holder, id, on: side) { return pair(holder, id, on: side) }
        guard let scope = scope(of: holder) else { return block(id, .inconsistent) }
        let record = trees[holder]
        if trees.agenda.dormant.contains(holder) || scope == .skipped {
            // A deleted folder that stays for its ignored files makes way, if it can't be merged.
            guard side == .local, scope == .included, record.remainingSide == .local,
                !mayMerge(holder, into: id)
            else { return block(id, .nameTaken) }
            if isAvailable(holder) {
                move(holder, to: copyPlace(for: place), on: .local, isSynced: false)
            }
            return block(id, .waiting(for: holder))
        }
        block(id, .waiting(for: holder))
        guard isAvailable(holder), scope == .included else { return }
        if record.remainingSide != nil || record.merged?.place != place {
            nameWaiters[id] = side
        } else if record[side.other]?.kind ?? record[side]?.kind == record[side]?.kind {
            let (local, remote) = side == .local ? (holder, id) : (id, holder)
            resolveNameConflict(local: local, remote: remote, at: place)
        }
    }

    /// Whether `id` on `side` and `twin` on the other side can become one item.
    mutating func canPair(_ id: SyncID, _ twin: SyncID, on side: Side) -> Bool {
        let (first, second) = (trees[id], trees[twin])
        return first[side.other] == nil && second[side] == nil
            && first[side]?.kind == second[side.other]?.kind
            && (first.synced == nil || second.synced == nil)
            && isAvailable(id) && isAvailable(twin)
            && scope(of: id) == .included && scope(of: twin) == .included
            && (side == .local ? mayMerge(id, into: twin) : mayMerge(twin, into: id))
    }

    /// Whether a local item that the server has deleted may be merged into a remote one. A merge
    /// could expose a hidden item's unsynced changes, so such an item is uploaded as a conflicted
    /// copy, which inherits the denials. Any folder may have changes, in files that are ignored.
    private func mayMerge(_ local: SyncID, into remote: SyncID) -> Bool {
        guard !local.isProvisional, let theirs = trees[remote].remote, theirs.driveHides
        else { return true }
        guard let item = trees[local][.local], item.kind != .folder else { return false }
        let synced = trees[local].synced
        return item.content == theirs.item.content
            || item.place == synced?.place && item.content == synced?.content
    }

    /// Makes one item of two that have the same place. If one of them was to be deleted, the other
    /// has replaced it, and its synced state becomes the base of both.
    mutating func pair(_ id: SyncID, _ twin: SyncID, on side: Side) {
        let (local, remote) = side == .local ? (id, twin) : (twin, id)
        guard !pinned.contains(local) else { return }
        for (id, side) in [(local, Side.local), (remote, .remote)] {
            if trees[id].synced != nil, trees.survivesDeletion(id, on: side) {
                revive(id, on: side)
            }
        }
        rekey(local, to: remote)
        settle(remote)
    }

    /// Renames one of two items that both sides have put at `place`.
    private mutating func resolveNameConflict(local: SyncID, remote: SyncID, at place: Place) {
        let (ours, theirs) = (trees[local], trees[remote])
        guard let localItem = ours[.local], let remoteItem = theirs[.remote] else { return }
        // A move that will be undone gives the name up by itself.
        if ours.remote != nil, trees.closesCycle(local, in: place.parent) { return }
        let isNew = ours.remote == nil
        var remoteYields = false
        switch (localItem.kind, remoteItem.kind) {
        case (.folder, .folder):
            if isNew, theirs.local != nil, mergeFolder(local, into: remote) { return }
        case (.folder, _): remoteYields = true
        case (_, .folder): break
        default:
            if isNew, isDuplicate(localItem, of: theirs) {
                return emit(.deleteLocal, local, localItem, advancing: [])
            }
            remoteYields = isNew && localItem.modified > remoteItem.modified
        }
        // A rename on the server would tell the old folder's readers which names the user has added.
        if remoteYields, theirs.remote?.isWritable == true, !options.immovable.contains(remote),
            trees[place.parent].remote?.isWritable != false,
            unsentMoves(atOrAbove: place.parent).isEmpty
        {
            move(remote, to: copyPlace(for: place), on: .remote, isSynced: false)
        } else {
            move(local, to: copyPlace(for: place), on: .local, isSynced: false)
        }
    }

    private func isDuplicate(_ item: SyncItem, of record: SyncRecord) -> Bool {
        Side.allCases.allSatisfy {
            record[$0]?.kind == item.kind && record[$0]?.content == item.content
        }
    }

    /// Empties a new local folder into one that the server has moved to its name, and removes it.
    /// Returns false if the folders can't be merged.
    private mutating func mergeFolder(_ source: SyncID, into folder: SyncID) -> Bool {
        guard let item = trees[source][.local], !trees.unremovable.contains(source),
            mayMerge(source, into: folder),
            let lineage = trees.lineage(of: folder, on: .local),
            !lineage.contains(where: { $0.id == source }),
            // The children would no longer wait for a move that they had to wait for (invariant 4).
            unsentMoves(atOrAbove: source).allSatisfy(unsentMoves(atOrAbove: folder).contains)
        else { return false }
        let children = trees.children(of: source, on: .local)
        guard children.allSatisfy({ scope(of: $0) == .included }) else { return false }
        if children.isEmpty, !pinned.contains(source) {
            emit(.deleteLocal, source, item, advancing: [])
        }
        for child in children where isAvailable(child) && !isFull {
            guard let childItem = trees[child][.local] else { continue }
            var place = Place(parent: folder, name: childItem.place.name)
            if options.takenPlaces.contains(place) { place = copyPlace(for: place) }
            if reserved[place] != nil { continue }
            if let twin = trees.occupant(of: place, on: .local) {
                let isNew = trees[child].remote == nil && trees[child].synced == nil
                if isNew, childItem.kind == .folder, trees[twin][.local]?.kind == .folder,
                    mergeFolder(child, into: twin)
                {
                    continue
                }
                if isNew, childItem.kind != .folder, isDuplicate(childItem, of: trees[twin]) {
                    emit(.deleteLocal, child, childItem, advancing: [])
                    continue
                }
                place = copyPlace(for: place)
            }
            move(child, to: place, on: .local, isSynced: false)
        }
        return true
    }

    func copyPlace(for place: Place) -> Place {
        trees.copyPlace(for: place, options) { reserved[$0] == nil }
    }
}
