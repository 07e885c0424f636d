internal import Names

/// The remote tree, the local tree, and the synced tree that is the base for merging them.
///
/// 1. The root is in no tree, and is the parent of the top items in all three.
/// 2. An attribute of a synced item changes when both sides have the same value, or when an
///    operation completes. So a difference from the synced tree is always a user's change.
/// 3. The trees may have orphans, cycles and duplicate names. Nothing here traps or loops on them,
///    and the planner leaves such items alone.
/// 4. No result depends on the order of a `Set` or a `Dictionary`.
package struct SyncTrees: Sendable {
    /// The longest chain of parents that is followed. The server allows far less.
    static let depthMax = 2048

    package let root: SyncID
    private(set) var table = RecordTable()
    var agenda = Agenda()
    /// The new local folders that hold items which the trees don't have.
    private(set) var unremovable: Set<SyncID> = []
    private var unsaved: Set<SyncID> = []
    private var copies: Set<SyncID> = []
    /// The items that this device has moved to another folder, in which the server doesn't have them.
    package private(set) var unsentMoves: Set<SyncID> = []
    /// The local items that the server has moved or renamed.
    package private(set) var unappliedMoves: Set<SyncID> = []
    /// The local items that the server lacks, except for those in new folders.
    package private(set) var localOnly: Set<SyncID> = []
    private var lastProvisional = SyncID.firstProvisional
    /// The folders that have left a side since `pruneRemoved`.
    private var removed: [(id: SyncID, side: Side)] = []

    package init(root: SyncID) { self.root = root }

    package subscript(id: SyncID) -> SyncRecord { table[id] }

    package var count: Int { table.count }
    package var allIDs: [SyncID] { table.ids.sorted() }
    /// The items on which the trees disagree, except for those in `outOfScope`.
    package var differing: [SyncID] { agenda.active.sorted() }
    package var differingCount: Int { agenda.active.count }
    /// The differing items that the planner has decided to leave as they are.
    package var outOfScope: [SyncID] { agenda.dormant.sorted() }
    /// The local items that have the name of a conflicted copy.
    package var conflictedCopies: [SyncID] { copies.sorted() }

    package func isOutOfScope(_ id: SyncID) -> Bool { agenda.dormant.contains(id) }

    // MARK: Persistence

    /// Adds a saved record. Records may be loaded in any order.
    package mutating func load(_ record: SyncRecord, as id: SyncID) {
        guard id != root else { return }
        store(record, as: id)
        if record.synced?.kind == .folder {
            for side in Side.allCases where record[side] == nil { removed.append((id, side)) }
        }
    }

    /// The ids whose records have changed since the last call.
    package mutating func takeUnsaved() -> [SyncID] {
        defer { unsaved = [] }
        return unsaved.sorted()
    }

    // MARK: Changes

    package mutating func newProvisionalID() -> SyncID {
        lastProvisional.rawValue += 1
        return lastProvisional
    }

    /// Records what the scanner saw. A removed folder's children follow at `pruneRemoved`.
    package mutating func setLocal(_ id: SyncID, _ item: LocalItem?) {
        if item == nil { noteRemoval(of: id, on: .local) }
        noteMove(of: id, to: item?.item, on: .local)
        modify(id) { $0.local = item }
    }

    /// Records an item of the server, unless a later revision is known.
    package mutating func setRemote(_ item: ServerItem) {
        guard !item.id.isProvisional, !item.item.place.parent.isProvisional else { return }
        noteMove(of: item.id, to: item.item, on: .remote)
        modify(item.id) { if $0.remote?.revision ?? 0 <= item.revision { $0.remote = item } }
    }

    /// Records that an item is gone. A folder's children follow at `pruneRemoved`.
    package mutating func removeRemote(_ id: SyncID) {
        noteRemoval(of: id, on: .remote)
        modify(id) { $0.remote = nil }
    }

    /// Removes the items below `folder` that a fresh listing of it doesn't have.
    package mutating func removeRemote(below folder: SyncID, except listed: Set<SyncID>) {
        // A listing of the root also replaces orphans.
        let known = folder == root ? table.ids : descendants(of: folder, on: .remote)
        for id in known where !listed.contains(id) { modify(id) { $0.remote = nil } }
    }

    /// Removes the items that are still below removed folders. This is a separate step, because a
    /// later page of the feed, or a later part of a scan, may show that an item had moved out.
    package mutating func pruneRemoved() {
        for (folder, side) in removed where folder != root && table.item(folder, on: side) == nil {
            for id in descendants(of: folder, on: side) {
                modify(id) { if side == .local { $0.local = nil } else { $0.remote = nil } }
            }
        }
        removed = []
    }

    /// Gives the local and the synced item another id, and their children another parent. Remote
    /// items keep their ids.
    package mutating func rekey(_ old: SyncID, to new: SyncID) {
        guard old != new, old != root, new != root else { return }
        let record = self[old]
        modify(old) { $0 = SyncRecord(remote: $0.remote) }
        modify(new) {
            $0.local = record.local ?? $0.local
            $0.synced = record.synced ?? $0.synced
        }
        for child in children(of: old, on: .local) + table.departedChildren(of: old) {
            modify(child) {
                if $0.local?.item.place.parent == old { $0.local?.item.place.parent = new }
                if $0.synced?.place.parent == old { $0.synced?.place.parent = new }
            }
        }
        if removed.contains(where: { $0 == (old, .local) }) { removed.append((new, .local)) }
    }

    /// Gives up the local changes of an item, so that the planner brings the server's state back.
    /// A deleted item is downloaded again, and a new one is deleted.
    package mutating func revert(_ id: SyncID, _ attributes: SyncItem.Attributes = .all) {
        modify(id) { record in
            guard attributes != .all, let local = record.local else {
                return record.synced = record.local?.item
            }
            record.synced = record.synced?.taking(attributes, from: local.item)
        }
    }

    /// Makes the local content count as changed.
    package mutating func forgetBase(of id: SyncID) { modify(id) { $0.synced?.content = .unknown } }

    /// Forgets that this device has a subtree, which deletes nothing on either side.
    package mutating func forgetLocal(_ top: SyncID) {
        for id in [top] + descendants(of: top, on: .local) {
            modify(id) { $0 = SyncRecord(remote: $0.remote) }
        }
    }

    /// Turns the move of a subtree into new items and a deletion. Returns the deleted items.
    package mutating func detach(_ top: SyncID) -> [SyncID] {
        let ids = [top] + descendants(of: top, on: .local)
        var newIDs: [SyncID: SyncID] = [:]
        for id in ids {
            guard var local = self[id].local else { continue }
            let new = newProvisionalID()
            newIDs[id] = new
            local.item.place.parent = newIDs[local.item.place.parent] ?? local.item.place.parent
            modify(id) { $0.local = nil }
            modify(new) { $0.local = local }
        }
        return ids.filter { self[$0].synced != nil }
    }

    /// Leaves a folder that was deleted on one side in place on the other, because it holds items
    /// that don't sync. It isn't copied back. This lasts until `reconsiderScope`.
    package mutating func keepFolder(_ id: SyncID) {
        // A new folder is removed only to merge it into another. It then gets another name instead.
        if self[id].synced == nil { unremovable.insert(id) } else { agenda.suspend(id) }
    }

    /// Makes the planner look again at the items that it has found to be out of scope.
    package mutating func reconsiderScope() { agenda.resumeAll() }

    /// Makes the planner visit a synced subtree, so that it removes the local copies if the subtree
    /// is now excluded.
    package mutating func reconsiderScope(of folder: SyncID) {
        for id in [folder] + descendants(of: folder, on: .local) where !self[id].isEmpty {
            agenda.insert(id)
        }
    }

    /// Makes the next plan begin with these items, and returns those that it has to visit.
    package mutating func expedite(_ ids: [SyncID]) -> [SyncID] {
        agenda.expedite(ids)
        return ids.filter(agenda.active.contains)
    }

    mutating func modify(_ id: SyncID, _ change: (inout SyncRecord) -> Void) {
        guard id != root else { return }
        let old = self[id]
        var new = old
        change(&new)
        guard new != old else { return }
        store(new, as: id)
        unsaved.insert(id)
    }

    /// The scope of everything below a folder depends on the folder's path.
    private mutating func noteMove(of id: SyncID, to item: SyncItem?, on side: Side) {
        guard let item, item.kind == .folder, let old = table.item(id, on: side) else { return }
        if old.place != item.place { agenda.resumeAll() }
    }

    private mutating func store(_ new: SyncRecord, as id: SyncID) {
        let old = table.update(id, to: new)
        lastProvisional = max(lastProvisional, id, new.synced?.place.parent ?? id)
        if new.differs { agenda.insert(id) } else if !old.isEmpty { agenda.remove(id) }
        if new.hasUnsentMove { unsentMoves.insert(id) } else { unsentMoves.remove(id) }
        if new.hasUnappliedMove { unappliedMoves.insert(id) } else { unappliedMoves.remove(id) }
        let isLocalOnly = new.remote == nil && new.local?.item.place.parent.isProvisional == false
        if isLocalOnly { localOnly.insert(id) } else { localOnly.remove(id) }
        let name = new.local?.item.place.name
        guard name != old.local?.item.place.name else { return }
        if name.flatMap(Names.original) != nil {
            copies.insert(id)
        } else if old.local != nil {
            copies.remove(id)
        }
    }

    private mutating func noteRemoval(of id: SyncID, on side: Side) {
        if table.item(id, on: side)?.kind ?? .folder == .folder { removed.append((id, side)) }
    }
}
