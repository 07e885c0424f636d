import Reconcile
import World

// A local move mustn't show anything to people whom the user didn't choose. That could happen if
// the move is lost, or if it costs a hidden item its id.
extension SyncEngine {
    private static let formerItemCountMax = 4096

    /// Holds the changed items that the server is about to take out of the folder to which the user
    /// has moved them. Otherwise an editor of the old folder could get whatever the user has written
    /// at the new place, by moving the item, or one below it, first.
    func holdChangesOfLostMoves() async throws {
        guard !trees.unsentMoves.isEmpty || !saved.movedItems.isEmpty else { return }
        let leaving = trees.unsentMoves.union(saved.movedItems).sorted().flatMap { top in
            ([top] + trees.descendants(of: top, on: .local)).filter { isLeaving($0, top) }
        }
        _ = try await holdIfChanged(leaving)
        let stuck = saved.movedItems.filter {
            trees.unappliedMoves.contains($0) || trees[$0].remote == nil && trees[$0].synced != nil
        }
        saved.movedItems = trees.unsentMoves.union(stuck + leaving).sorted()
    }

    /// Makes the last check before the engine takes items out of moved folders on the disk. An
    /// editor can delay a batch at will, so these moves run alone, right after a scan.
    func screenDepartures(_ operations: [SyncOperation]) async throws -> [SyncOperation] {
        let tops = trees.unsentMoves.union(saved.movedItems)
        let departures = tops.isEmpty ? [] : operations.filter { isDeparture($0, from: tops) }
        guard !departures.isEmpty else { return operations }
        for local in departures.compactMap(\.local) {
            markDirty(local.item.place.parent)
            guard local.item.kind == .folder else { continue }
            scanner.dirty[local.identity, default: DirtyFolder()]
                .merge(DirtyFolder(needsListing: true, isDeep: true))
        }
        try await scan()
        guard try await !holdIfChanged(departures.map(\.id)) else { return [] }
        return departures.filter { trees[$0.id].local == $0.local }
    }

    private func isDeparture(_ operation: SyncOperation, from tops: Set<SyncID>) -> Bool {
        guard operation.action == .moveLocal, let from = operation.local?.item.place.parent,
            case let to = operation.target.place.parent, from != to
        else { return false }
        func topsAbove(_ folder: SyncID) -> Set<SyncID> {
            tops.intersection(trees.lineage(of: folder, on: .local)?.map(\.id) ?? [])
        }
        // A merge of two folders leaves an item at the path that the user has chosen.
        return tops.contains(operation.id) && !operation.advances.isEmpty
            || !topsAbove(from).isSubset(of: topsAbove(to))
    }

    /// Returns whether it has held any item.
    private func holdIfChanged(_ ids: [SyncID]) async throws -> Bool {
        let changed = ids.filter { trees[$0].local != nil && hasChanges(atOrBelow: $0) }
        var shared: Set<UInt64> = []
        for drive in Set(changed.map(\.drive)).sorted() {
            let isShared = saved.mayHaveHiddenItems ? true : try await server.isShared(drive: drive)
            if isShared { shared.insert(drive) }
        }
        let reason = "you have changed it here, but the server has it in another folder"
        hold(changed.filter { shared.contains($0.drive) }.map { ($0, reason) }, .doubtful)
        return !shared.isEmpty
    }

    /// An item that can't follow the server's move stays in its old folder. That folder may become
    /// private later, without the server's item.
    func noteStuckMoves(after plan: Plan) {
        guard !trees.unappliedMoves.isEmpty else { return }
        let blocked = Set(plan.operations.isEmpty ? plan.blocked.map(\.id) : [])
        let stuck = trees.unappliedMoves.filter {
            trees.isOutOfScope($0) || blocked.contains($0) || work.failures[$0]?.isProblem == true
                || isLeavingMovedFolder($0)
        }
        saved.movedItems = stuck.union(saved.movedItems).sorted()
    }

    var stuckMoveProblems: [SyncProblem] {
        trees.unsentMoves.filter(trees.isOutOfScope).sorted().compactMap { id in
            guard let path = pathText(of: id, on: .local), !isIgnoredWithParents(id),
                !saved.exclusions.contains(where: { Self.isPath(path, within: $0.path) }),
                let old = pathText(of: id, on: .remote)
            else { return nil }
            return SyncProblem(
                path: path, reason: "the server still has it at \(old), which doesn't sync",
                remedy: "Move it there too, with `cairn mv` or in the browser.")
        }
    }

    /// Whether the server has moved an item out of its folder, and not just within `top`. A local
    /// move is lost too if the server has put the new folder into the item.
    private func isLeaving(_ id: SyncID, _ top: SyncID) -> Bool {
        let isUndone =
            trees.unsentMoves.contains(id)
            && trees[id][.local].map { trees.closesCycle(id, in: $0.place.parent) } == true
        guard isUndone || trees.unappliedMoves.contains(id), trees[id].local != nil,
            let place = trees[id][.remote]?.place
        else { return false }
        let above = sequence(first: place.parent) { self.trees[$0][.remote]?.place.parent }
        return !above.prefix(2048).contains(top)
    }

    private func isLeavingMovedFolder(_ id: SyncID) -> Bool {
        trees.lineage(of: id, on: .local)?.dropFirst().contains {
            trees.unappliedMoves.contains($0.id) && trees[$0.id].remote != nil
                && isLeaving(id, $0.id)
        } == true
    }

    /// The time counts too, because an edited file may not have been hashed yet.
    private func hasChanges(atOrBelow top: SyncID) -> Bool {
        ([top] + trees.descendants(of: top, on: .local)).contains { id in
            let (local, synced) = (trees[id][.local], trees[id].synced)
            return local?.content != synced?.content || local?.modified != synced?.modified
                || id != top && local?.place != synced?.place
        }
    }

    // MARK: Items that lose their ids

    /// Notes items that were deleted, ignored or held. They may turn up under another name.
    func noteFormer(_ items: [LocalItem]) {
        // Without birth times, the next new file would get the identity of a deleted one.
        let items = items.filter { $0.identity.birthTime != .zero }
        guard !items.isEmpty else { return }
        // A folder stands for all that it holds, so files are forgotten first.
        let new =
            (items.filter { $0.item.kind != .folder } + items.filter { $0.item.kind == .folder })
            .map(\.identity)
        let known = Set(new)
        saved.formerItems = (saved.formerItems.filter { !known.contains($0) } + new)
            .suffix(Self.formerItemCountMax)
    }

    /// Holds the items that look new but may be hidden ones, and forgets those that sync again.
    func holdFormerItems() {
        guard saved.mayHaveHiddenItems else { return saved.formerItems = [] }
        saved.formerItems.removeAll {
            trees.ids(with: $0).contains { trees[$0].remote != nil && !isIgnoredWithParents($0) }
        }
        // A new item that has a synced state was reverted, and is about to be deleted.
        let found = Set(saved.formerItems.flatMap(trees.ids(with:)))
            .filter { $0.isProvisional && trees[$0].synced == nil }
        let tops = found.filter { !found.contains(trees[$0][.local]?.place.parent ?? trees.root) }
        hold(tops.sorted().map { ($0, "it may have been hidden from other users") }, .doubtful)
    }
}
