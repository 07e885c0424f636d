import Reconcile
import World

// Work mustn't reach people who couldn't read the place where the user did it. That could happen if
// the server has moved an item, or if a hidden item loses its id.
extension SyncEngine {
    private static let formerItemCountMax = 4096

    /// The items whose shares and denials would stop or start to apply to an item.
    private struct Route {
        let id: SyncID
        var left: [SyncID] = []
        var entered: [SyncID] = []
        /// Whether the item may turn out to be unchanged once its files are hashed.
        var isTentative = false
    }

    /// Holds the changed items that would end up in a place with more readers. Otherwise an editor
    /// could get whatever the user writes in a private folder, by moving an item out of it while he
    /// still has access.
    func holdExposedChanges() async throws {
        if saved.joinedIDsEnd == nil, feed.listing == nil {
            saved.joinedIDsEnd = trees.newProvisionalID()
        }
        work.awaitingHashes = []
        // A local move is undone if the server has put the new folder into the item.
        let undone = trees.unsentMoves.filter { id in
            trees[id][.local].map { trees.closesCycle(id, in: $0.place.parent) } == true
        }
        let moves = trees.unappliedMoves.union(undone).compactMap { id in
            trees[id][.remote].flatMap { route(of: id, into: $0.place.parent, on: .remote) }
        }
        var routes: [Route] = []
        for var route in moves + trees.localOnly.compactMap(routeIntoNamesake)
        where !(route.left.isEmpty && route.entered.isEmpty) {
            if !hasChanges(atOrBelow: route.id) {
                guard hasUnhashedFiles(atOrBelow: route.id, orRacy: true) else { continue }
                route.isTentative = true
            }
            routes.append(route)
        }
        _ = try await holdIfExposed(routes)
    }

    /// Makes the last check before the engine moves items to other folders on the disk. An editor
    /// can delay a batch at will, so these moves run alone, right after a scan.
    func screenDepartures(_ operations: [SyncOperation]) async throws -> [SyncOperation] {
        let isTheirTurn = !work.hasRunDepartures
        work.hasRunDepartures = false
        let moves = operations.filter {
            $0.action == .moveLocal && $0.local?.item.place.parent != $0.target.place.parent
        }
        func drive(of move: SyncOperation) -> UInt64 {
            (move.id.isProvisional ? move.target.place.parent : move.id).drive
        }
        let shared = try await sharedDrives(among: moves.map(drive))
        let departures = moves.filter { shared.contains(drive(of: $0)) }
        guard !departures.isEmpty else { return operations }
        guard isTheirTurn || departures.count == operations.count else {
            let ids = Set(departures.map(\.id))
            return operations.filter { !ids.contains($0.id) }
        }
        work.hasRunDepartures = true
        for local in departures.compactMap(\.local) {
            markDirty(local.item.place.parent)
            guard local.item.kind == .folder else { continue }
            scanner.dirty[local.identity, default: DirtyFolder()]
                .merge(DirtyFolder(needsListing: true, isDeep: true))
        }
        try await scan()
        try await hashChangedFiles()
        let current = departures.filter { trees[$0.id].local == $0.local }
        // A merge of two folders moves what the user has put into one of them.
        let changed = current.filter {
            $0.advances.isEmpty || hasChanges(atOrBelow: $0.id)
                || hasUnhashedFiles(atOrBelow: $0.id)
        }
        // The others wait, since the user could change them while the server is asked.
        guard !changed.isEmpty else { return current }
        let routes = changed.compactMap {
            route(of: $0.id, into: $0.target.place.parent, on: .local)
        }
        return try await holdIfExposed(routes) ? [] : changed
    }

    /// Leads from the item's place on the disk to `folder`, where that is on `side`. A common folder
    /// needs no check here: it has a route of its own, or uploads wait for its move.
    private func route(of id: SyncID, into folder: SyncID, on side: Side) -> Route? {
        guard let old = trees.lineage(of: id, on: .local)?.dropFirst().map(\.id),
            let new = trees.lineage(of: folder, on: side)?.map(\.id)
        else { return nil }
        let common = new.first(where: Set(old).contains)
        var route = Route(id: id, left: old.prefix { $0 != common })
        route.entered = new.prefix { $0 != common }
        // The item will also follow the user's move of one of the new folders.
        for moved in route.entered where trees.unsentMoves.contains(moved) {
            route.entered += (trees.lineage(of: moved, on: .local)?.map(\.id) ?? [])
                .prefix { !old.contains($0) }
        }
        // The user may have moved one of the old folders on the server, or hidden a namesake there.
        let target = Set(trees.lineage(of: folder, on: .remote)?.map(\.id) ?? [])
        for moved in route.left where trees.unappliedMoves.contains(moved) {
            let above = Set(trees.lineage(of: moved, on: .remote)?.map(\.id) ?? [])
            route.left += above.subtracting(target)
            route.entered += target.subtracting(above)
        }
        if saved.mayHaveHiddenItems {
            route.left += namesakes(of: id).filter { !target.contains($0) }
        }
        return route
    }

    /// A local item is merged into its remote namesake, or becomes a conflicted copy beside it. For
    /// the items that a first run or a rejoin has found, `holdRemovedFiles` has decided.
    private func routeIntoNamesake(of id: SyncID) -> Route? {
        guard let local = trees[id].local, case let place = local.item.place,
            let namesake = trees.child(named: place.name, in: place.parent, on: .remote),
            case let wasUnreadable = local.item.kind == .folder
                && saved.doubtfulFiles.contains(local.identity),
            !id.isProvisional || saved.joinedIDsEnd.map({ id >= $0 }) == true || wasUnreadable,
            !isIgnoredWithParents(id), !isExcluded(pathText(of: place)),
            !isUnreadable(id)
        else { return nil }
        let awaited = awaitedFiles(id, at: namesake)
        guard awaited.allSatisfy({ scanner.unhashed[$0]?.backoff?.isProblem == true }) else {
            work.awaitingHashes.insert(id)
            return nil
        }
        let found = differingNamesakes(of: id, at: namesake)
        var route = Route(id: id, isTentative: !awaited.isEmpty)
        if saved.mayHaveHiddenItems, !id.isProvisional { route.left = found }
        // Nothing is merged into an item that is on the disk, and the user may replace one.
        route.entered = found.filter {
            trees[$0].local == nil && trees[$0].synced?.place != trees[$0][.remote]?.place
        }
        // The rejoin has paired the folders above by name.
        if wasUnreadable, !found.isEmpty {
            route.entered +=
                (trees.lineage(of: namesake, on: .remote) ?? []).map(\.id) + [trees.root]
        }
        return route
    }

    /// The other items that the server has on the path to an item, and at its changes.
    private func namesakes(of top: SyncID) -> [SyncID] {
        var (found, last): ([SyncID], SyncID) = ([], trees.root)
        for (id, item) in trees.lineage(of: top, on: .local)?.reversed() ?? [] {
            guard let next = trees.child(named: item.place.name, in: last, on: .remote) else {
                return found
            }
            if next != id { found.append(next) }
            last = next
        }
        return last == top ? found : found + differingNamesakes(of: top, at: last)
    }

    /// The files at or below `id` of which only the next hash can tell if they equal their namesakes.
    private func awaitedFiles(_ id: SyncID, at namesake: SyncID) -> [FileIdentity] {
        guard let local = trees[id].local, let theirs = trees[namesake][.remote]?.content else {
            return []
        }
        guard scanner.unhashed[local.identity] == nil else {
            return [theirs, .unhashed(byteCount: theirs.byteCount)].contains(local.item.content)
                ? [local.identity] : []
        }
        return trees.children(of: id, on: .local).flatMap { child in
            trees.child(named: trees[child][.local]?.place.name ?? "", in: namesake, on: .remote)
                .map { awaitedFiles(child, at: $0) } ?? []
        }
    }

    /// The items at and below `namesake` that lack a change which the disk has at their paths.
    private func differingNamesakes(of id: SyncID, at namesake: SyncID) -> [SyncID] {
        guard let local = trees[id].local, let theirs = trees[namesake][.remote], id != namesake
        else { return [] }
        var differs =
            local.item.kind != theirs.kind || local.item.content != theirs.content
            || scanner.unhashed[local.identity] != nil || isUnreadable(id)
        var found: [SyncID] = []
        for child in trees.children(of: id, on: .local) {
            let name = trees[child][.local]?.place.name ?? ""
            if let other = trees.child(named: name, in: namesake, on: .remote), other != child {
                if hasChanges(atOrBelow: child) || hasUnhashedFiles(atOrBelow: child) {
                    found += differingNamesakes(of: child, at: other)
                }
            } else {
                differs = true
            }
        }
        return differs || !found.isEmpty ? found + [namesake] : []
    }

    /// Holds the items that would enter a shared folder or leave a hidden one. Returns whether there
    /// were any.
    private func holdIfExposed(_ routes: [Route]) async throws -> Bool {
        let ids = Set(routes.flatMap { $0.left + $0.entered }).filter { !$0.isProvisional }
        let drives = try await sharedDrives(among: ids.map(\.drive))
        var answers: [SyncID: ServerSharing?] = [:]
        var (shared, hidden, unknown): (Set<SyncID>, Set<SyncID>, Set<SyncID>) = ([], [], [])
        for id in ids.sorted() where drives.contains(id.drive) || isShare(id) {
            guard !isShare(id), let all = try await sharing(of: id, &answers) else {
                unknown.insert(id)
                continue
            }
            // A conflicted copy also has the shares of its original, which its folder lacks.
            // The root stands for the folders above it.
            var inherited = id == trees.root ? [] : Set(all.shared + all.hidden).subtracting([id])
            if !inherited.isEmpty, let parent = trees[id][.remote]?.place.parent {
                inherited.formIntersection(
                    try await sharing(of: parent, &answers).map { $0.shared + $0.hidden } ?? [])
            }
            if !inherited.isSuperset(of: all.shared) { shared.insert(id) }
            if !inherited.isSuperset(of: all.hidden) { hidden.insert(id) }
        }
        let exposed = routes.filter { route in
            route.entered.contains { shared.contains($0) || unknown.contains($0) }
                || !hidden.isDisjoint(with: route.left)
                || !unknown.isDisjoint(with: route.left)
                    && trees[route.id].remote?.driveHides != false
        }
        let reason = "you have changed it here, but on the server it is shared differently"
        // A hash may have ended meanwhile, and its file mustn't be uploaded before the next check.
        for route in exposed where route.isTentative {
            work.awaitingHashes.formUnion([route.id] + trees.descendants(of: route.id, on: .local))
        }
        let held = Set(exposed.filter { !$0.isTentative }.map(\.id))
        hold(held.sorted().map { ($0, reason) }, .doubtful)
        return !exposed.isEmpty
    }

    private func sharing(of id: SyncID, _ answers: inout [SyncID: ServerSharing?]) async throws
        -> ServerSharing?
    {
        if answers[id] == nil { answers[id] = .some(try await server.sharing(of: id)) }
        return answers[id] ?? nil
    }

    private func sharedDrives(among drives: [UInt64]) async throws -> Set<UInt64> {
        var shared = Set(drives)
        guard !saved.mayHaveHiddenItems else { return shared }
        for drive in shared.sorted() where try await !server.isShared(drive: drive) {
            shared.remove(drive)
        }
        return shared
    }

    private func isExcluded(_ path: String) -> Bool {
        saved.exclusions.contains { Self.isPath(path, within: $0.path) }
    }

    var stuckMoveProblems: [SyncProblem] {
        trees.unsentMoves.filter(trees.isOutOfScope).sorted().compactMap { id in
            guard let path = pathText(of: id, on: .local), !isIgnoredWithParents(id),
                !isExcluded(path),
                let old = pathText(of: id, on: .remote)
            else { return nil }
            return SyncProblem(
                path: path, reason: "the server still has it at \(old), which doesn't sync",
                remedy: "Move it there too, with `cairn mv` or in the browser.")
        }
    }

    private func isUnreadable(_ id: SyncID) -> Bool {
        identity(of: id).map(scanner.unreadable.contains) == true
    }

    /// An edit may keep a file's size and time, so that only its hash shows it.
    private func hasUnhashedFiles(atOrBelow top: SyncID, orRacy: Bool = false) -> Bool {
        ([top] + trees.descendants(of: top, on: .local)).compactMap(identity).contains {
            scanner.unhashed[$0] != nil || orRacy && scanner.racy.contains($0)
        }
    }

    /// The time counts too, because an edited file may not have been hashed yet. An unreadable
    /// folder may have any change.
    private func hasChanges(atOrBelow top: SyncID) -> Bool {
        ([top] + trees.descendants(of: top, on: .local)).contains { id in
            let (local, synced) = (trees[id][.local], trees[id].synced)
            return local?.content != synced?.content || local?.modified != synced?.modified
                || id != top && local?.place != synced?.place || isUnreadable(id)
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
