internal import Names

/// Makes one plan. It visits the differing items until the batch is full, or until a whole round
/// has changed nothing.
///
/// 1. An operation is possible in the present trees, and stays so whichever other operations of the
///    batch, or running ones, succeed.
/// 2. An item has one operation at a time, and keeps its id while an operation refers to it.
/// 3. Each conflict is reduced to plain changes. An item that survives a deletion loses its synced
///    state and so becomes new. An item that loses a name is renamed as a user would rename it.
/// 4. Nothing is added to a moved item before the server has the move, since other people may be
///    able to read its old folder.
struct Planner {
    typealias Place = SyncItem.Place

    var trees: SyncTrees
    let options: PlanOptions
    private let scopeRule: (SyncTrees, SyncID, Side) -> Scope

    private var operations: [SyncOperation] = []
    private(set) var obstacles: [SyncID: Plan.Obstacle] = [:]
    /// The items that wait for a name, with the side on which they need it.
    var nameWaiters: [SyncID: Side] = [:]
    /// The items that have an operation.
    private(set) var busy: Set<SyncID> = []
    /// The folders that an operation relies on. They aren't deleted or given another id.
    private(set) var pinned: Set<SyncID> = []
    /// The folders below which another folder is moving. Moving them too could form a cycle.
    private(set) var aboveMoves: Set<SyncID> = []
    /// The items that the server is about to give an id.
    private var creating: Set<SyncID> = []
    /// The places that an operation will fill.
    private(set) var reserved: [Place: SyncID] = [:]
    private var folderScopes: [Side: [SyncID: Scope?]] = [:]
    private var hasChangedTrees = false

    init(
        trees: SyncTrees, options: PlanOptions,
        scopeRule: @escaping (SyncTrees, SyncID, Side) -> Scope
    ) {
        self.trees = trees
        self.options = options
        self.scopeRule = scopeRule
    }

    var isFull: Bool { operations.count >= options.limit }

    mutating func run() -> Plan {
        for operation in options.running { lock(operation) }
        repeat {
            hasChangedTrees = false
            obstacles = [:]
            nameWaiters = [:]
            for _ in 0..<trees.agenda.roundLength {
                if isFull { break }
                if let id = trees.agenda.next(), isAvailable(id) { visit(id) }
            }
        } while hasChangedTrees && !isFull
        if !isFull { breakCycles() }
        let blocked = obstacles.filter { !busy.contains($0.key) }.sorted { $0.key < $1.key }
        return Plan(operations: operations, blocked: blocked.map { ($0.key, $0.value) })
    }

    private mutating func visit(_ id: SyncID) {
        let record = trees[id]
        guard let merged = record.merged else { return modify(id) { $0.synced = nil } }
        switch scope(of: id) {
        case nil: return block(id, .inconsistent)
        case .skipped: return suspend(id)
        case .excluded: return evict(id)
        case .included: break
        }
        guard record.differs else { return trees.agenda.remove(id) }
        if let local = record[.local], let remote = record[.remote], local.kind != remote.kind {
            return split(id)
        }
        if let side = record.remainingSide { return planDeletion(of: id, on: side) }
        if restoreName(of: id, merged) { return }
        if record.local == nil || record.remote == nil {
            place(id, merged, on: record.local == nil ? .local : .remote)
        } else {
            planMerge(of: id)
        }
    }

    /// Plans for an item that both sides have.
    private mutating func planMerge(of id: SyncID) {
        settle(id)
        let record = trees[id]
        guard let merged = record.merged, let local = record[.local], let remote = record[.remote]
        else { return }
        if local.place != remote.place {
            let side: Side = merged.place == local.place ? .remote : .local
            if side == .remote, trees.closesCycle(id, in: merged.place.parent) {
                // The move counts as synced, so the server's place is now the later one.
                return modify(id) { $0.synced?.place = local.place }
            }
            place(id, (side == .local ? local : remote).moved(to: merged.place), on: side)
            // An edit needn't wait for a rename that is blocked.
            if busy.contains(id) || obstacles[id] == nil || record.hasContentConflict { return }
        }
        if record.hasContentConflict { return emit(.resolve, id, merged, advancing: []) }
        // The content travels first. The server then has an edit even if the local file is locked.
        let sides: [Side] = remote.content != merged.content ? [.remote] : [.local, .remote]
        for side in sides {
            let (item, source) = side == .local ? (local, remote) : (remote, local)
            let target = merged.moved(to: item.place)
            guard target != item else { continue }
            let advances = target.attributes(equalIn: source).subtracting(.place)
            return emit(.update(on: side), id, target, advancing: advances)
        }
    }

    /// Advances the synced item wherever both sides agree. Without a synced item, different
    /// contents are a conflict, and the server's other attributes hold.
    mutating func settle(_ id: SyncID) {
        modify(id) { record in
            guard let local = record[.local], let remote = record[.remote] else { return }
            var base = record.synced ?? local
            if record.synced?.kind != local.kind {
                base = local
                base.content = .unknown
            }
            record.synced = base.taking(local.attributes(equalIn: remote), from: local)
        }
    }

    /// Treats an item whose kind differs between the sides as one deleted and one new item.
    private mutating func split(_ id: SyncID) {
        guard !pinned.contains(id) else { return }
        let record = trees[id]
        let new = trees.newProvisionalID()
        rekey(id, to: new)
        guard record.synced?.kind != record[.local]?.kind else { return }
        modify(new) { $0.synced = nil }
        if record.synced?.kind == record[.remote]?.kind { modify(id) { $0.synced = record.synced } }
    }

    // MARK: Scope

    /// The narrowest scope of an item and its ancestors on both sides. It is nil if the item isn't
    /// part of a well-formed tree.
    mutating func scope(of id: SyncID) -> Scope? {
        var narrowest = Scope.included
        for side in Side.allCases {
            guard let item = trees.table.item(id, on: side) else { continue }
            guard let inherited = scope(ofFolder: item.place.parent, on: side),
                let own = ownScope(of: id, item, on: side, inheriting: inherited)
            else { return nil }
            narrowest = max(narrowest, own)
        }
        return narrowest
    }

    mutating func scope(ofFolder folder: SyncID, on side: Side) -> Scope? {
        if let known = folderScopes[side]?[folder] { return known }
        let lineage = trees.lineage(of: folder, on: side)
        var scope: Scope? = lineage == nil ? nil : .included
        for (id, item) in lineage?.reversed() ?? [] {
            if let known = folderScopes[side]?[id] {
                scope = known
            } else if let inherited = scope {
                scope =
                    item.kind == .folder
                    ? ownScope(of: id, item, on: side, inheriting: inherited) : nil
                folderScopes[side, default: [:]][id] = .some(scope)
            }
        }
        if lineage == nil { folderScopes[side, default: [:]][folder] = .some(nil) }
        return scope
    }

    private func ownScope(of id: SyncID, _ item: SyncItem, on side: Side, inheriting: Scope)
        -> Scope?
    {
        guard inheriting != .skipped else { return .skipped }
        var isUnique = true
        trees.table.forEach(at: item.place, on: side) { if $0 != id { isUnique = false } }
        guard isUnique, (try? Names.validated(item.place.name)) != nil else { return nil }
        return max(inheriting, scopeRule(trees, id, side))
    }

    // MARK: Results

    func isAvailable(_ id: SyncID) -> Bool { !busy.contains(id) && !options.held.contains(id) }

    mutating func block(_ id: SyncID, _ obstacle: Plan.Obstacle) { obstacles[id] = obstacle }

    mutating func suspend(_ id: SyncID) {
        guard !trees.agenda.dormant.contains(id) else { return }
        trees.agenda.suspend(id)
        hasChangedTrees = true
    }

    /// Makes the planner visit an item, even if its trees agree.
    mutating func enqueue(_ id: SyncID) {
        guard !trees.agenda.active.contains(id), !trees.agenda.dormant.contains(id) else { return }
        trees.agenda.insert(id)
        hasChangedTrees = true
    }

    mutating func modify(_ id: SyncID, _ change: (inout SyncRecord) -> Void) {
        let old = trees[id]
        trees.modify(id, change)
        if trees[id] != old { hasChangedTrees = true }
    }

    mutating func rekey(_ old: SyncID, to new: SyncID) {
        trees.rekey(old, to: new)
        hasChangedTrees = true
    }

    mutating func emit(
        _ action: SyncOperation.Action, _ id: SyncID, _ target: SyncItem,
        advancing advances: SyncItem.Attributes
    ) {
        let record = trees[id]
        let operation = SyncOperation(
            action: action, id: id, local: record.local, remote: record.remote, target: target,
            advances: advances)
        if let parent = operation.parents.first(where: creating.contains) {
            return block(id, .waiting(for: parent))
        }
        if let moved = unsentMove(before: operation), !onlyMakesWay(operation) {
            // The move's own obstacle stays, because it may be part of a cycle.
            if obstacles[id] == nil { block(id, .waiting(for: moved)) }
            return
        }
        operations.append(operation)
        lock(operation)
    }

    /// The item whose move must reach the server before an operation does (invariant 4).
    private func unsentMove(before operation: SyncOperation) -> SyncID? {
        let receiver: SyncID? =
            switch operation.action {
            // The planner's own renames add nothing, and the move may be waiting for one.
            case .moveRemote where operation.advances.isEmpty: nil
            case .createRemote, .moveRemote: operation.target.place.parent
            case .updateRemote where operation.changesContent, .resolve: operation.id
            default: nil
            }
        return receiver.flatMap { unsentMoves(atOrAbove: $0).last }
    }

    func unsentMoves(atOrAbove id: SyncID) -> [SyncID] {
        guard !trees.unsentMoves.isEmpty else { return [] }
        return trees.lineage(of: id, on: .local)?.map(\.id).filter(trees.unsentMoves.contains) ?? []
    }

    private mutating func lock(_ operation: SyncOperation) {
        let (side, place) = (operation.action.side, operation.target.place)
        busy.insert(operation.id)
        reserved[place] = operation.id
        pinned.formUnion(operation.parents)
        if operation.action == .createRemote { creating.insert(operation.id) }
        if operation.action == .move(on: side), operation.target.kind == .folder {
            aboveMoves.formUnion(trees.lineage(of: place.parent, on: side)?.map(\.id) ?? [])
        }
    }
}

extension SyncOperation {
    /// The folders whose ids the operation contains, and which may get another id.
    fileprivate var parents: [SyncID] {
        [target.place.parent, (local?.item ?? target).place.parent]
    }
}
