extension Planner {
    /// Plans for an item that only `side` still has.
    mutating func planDeletion(of id: SyncID, on side: Side) {
        guard let item = trees[id][side] else { return }
        if trees.survivesDeletion(id, on: side) { return revive(id, on: side) }
        if let twin = trees.occupant(of: item.place, on: side.other), canPair(id, twin, on: side) {
            return pair(id, twin, on: side)
        }
        if side == .local { deleteLocal(id, item) } else { deleteRemote(id, item) }
    }

    /// Cancels the deletion of an item that `side` still has, so that it is copied back. A folder
    /// returns with its contents only if it was moved.
    mutating func revive(_ id: SyncID, on side: Side) {
        var pending = [id]
        let includesContents = trees.survivesDeletion(id, on: side)
        while let next = pending.popLast() {
            modify(next) { $0.synced = nil }
            guard includesContents else { return }
            pending += trees.children(of: next, on: side).filter {
                $0 != id && trees[$0][side.other] == nil
            }
        }
    }

    /// Removes the local copy of an excluded item, if the server has all that it holds.
    mutating func evict(_ id: SyncID) {
        let record = trees[id]
        guard let local = record[.local] else {
            // Without a synced item, the absence isn't a deletion once the item is included again.
            modify(id) { $0.synced = nil }
            return suspend(id)
        }
        guard let synced = record.synced, local.place == synced.place,
            local.content == synced.content
        else { return suspend(id) }
        // The children of a folder that was moved into an excluded one have no difference.
        for child in trees.children(of: id, on: .local) { enqueue(child) }
        deleteLocal(id, local)
    }

    private mutating func deleteLocal(_ id: SyncID, _ item: SyncItem) {
        let children = trees.table.children(of: id, on: .local)
        if let child = children.first(where: { !trees.agenda.dormant.contains($0) }) {
            return block(id, .waiting(for: child))
        }
        if children.contains(where: { _ in true }) { return suspend(id) }
        if !pinned.contains(id) { emit(.deleteLocal, id, item, advancing: []) }
    }

    /// Deletes a folder in one operation, once nothing below it has to stay.
    private mutating func deleteRemote(_ id: SyncID, _ item: SyncItem) {
        let parent = item.place.parent
        if trees[parent].remainingSide == .remote, !trees.agenda.dormant.contains(parent) {
            return block(id, .waiting(for: parent))
        }
        var obstacle: SyncID?
        var pending = [id]
        while let folder = pending.popLast() {
            if pinned.contains(folder) { return }
            for child in trees.children(of: folder, on: .remote) {
                let record = trees[child]
                let scope = scope(of: child)
                // The folder stays, and its other children are deleted one by one.
                if scope ?? .included != .included { return suspend(id) }
                if scope == nil || !isAvailable(child) || record.remainingSide != .remote
                    || record[.remote]?.place != record.synced?.place
                    || record[.remote]?.content != record.synced?.content
                {
                    obstacle = obstacle ?? child
                } else if record[.remote]?.kind == .folder {
                    pending.append(child)
                }
            }
        }
        if let obstacle { return block(id, .waiting(for: obstacle)) }
        emit(.deleteRemote, id, item, advancing: [])
    }
}
