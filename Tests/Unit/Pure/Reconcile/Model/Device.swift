import Reconcile

/// The least engine that drives the planner: it scans, reads the feed and runs operations.
struct Device {
    let name: String
    /// Its ids are inode numbers.
    var disk = ModelTree()
    var trees = SyncTrees(root: ModelTree.root)
    /// The scope of paths.
    var rules: [String: Scope] = [:]
    private(set) var running: [SyncOperation] = []
    private(set) var completed: [SyncOperation.Action] = []
    private(set) var blocked: [Plan.Obstacle] = []
    private var saved: [SyncID: SyncRecord] = [:]
    private var cursor: UInt64 = 0
    private var ownRevisions: Set<UInt64> = []
    /// The feed also reports the deletions of this device.
    private var trashed: [SyncID] = []
    private var cursors: [SyncID: UInt64] = [:]

    init(name: String) { self.name = name }

    mutating func scan() {
        var ids = [ModelTree.root: ModelTree.root]
        for inode in disk.descendants() {
            guard var item = disk.items[inode], let parent = ids[item.place.parent] else {
                continue
            }
            item.place.parent = parent
            let local = LocalItem(item, inode: inode.rawValue)
            let known = trees.ids(with: local.identity).first
            if known == nil, rules[disk.path(of: inode)] == .skipped { continue }
            let id = known ?? trees.newProvisionalID()
            trees.setLocal(id, local)
            ids[inode] = id
        }
        let seen = Set(ids.values)
        for id in trees.allIDs where !seen.contains(id) { trees.setLocal(id, nil) }
    }

    /// Like the real feed, it reports only the top of a deleted subtree.
    mutating func readFeed(of server: ModelTree) {
        let gone = trees.allIDs.filter { id in
            guard let parent = trees[id].remote?.item.place.parent else { return false }
            return server.items[id] == nil && (parent == trees.root || server.items[parent] != nil)
        }
        for id in gone + trashed { trees.removeRemote(id) }
        trashed = []
        for id in server.items.keys.sorted() where server.revisions[id] ?? 0 > cursor {
            if let item = server.serverItem(id) { trees.setRemote(item) }
        }
        cursor = server.clock
    }

    mutating func plan(limit: Int = 256) {
        var options = PlanOptions(device: name)
        (options.limit, options.running) = (limit, running)
        let plan = trees.plan(options) { [rules] trees, id, side in
            rules[trees.path(of: id, on: side)?.joined(separator: "/") ?? ""] ?? .included
        }
        running += plan.operations
        blocked = plan.blocked.map(\.reason)
        for operation in plan.operations { cursors[operation.id] = cursor }
    }

    /// Keeps only what was saved. Running operations stand for durable intents.
    mutating func restart() {
        for id in trees.takeUnsaved() { saved[id] = trees[id].isEmpty ? nil : trees[id] }
        trees = SyncTrees(root: ModelTree.root)
        for (id, record) in saved.sorted(by: { $0.key > $1.key }) { trees.load(record, as: id) }
    }

    mutating func abandon(at index: Int) { running.remove(at: index) }

    /// Returns false if the operation was refused.
    mutating func run(at index: Int, on server: inout ModelTree) -> Bool {
        let operation = running.remove(at: index)
        let succeeded =
            operation.action == .resolve
            ? keepBoth(operation, on: &server)
            : operation.action.side == .local ? runLocal(operation) : commit(operation, to: &server)
        if succeeded { completed.append(operation.action) }
        return succeeded
    }

    private mutating func keepBoth(_ operation: SyncOperation, on server: inout ModelTree) -> Bool {
        guard let local = operation.local?.item, var remote = operation.remote?.item else {
            return false
        }
        var options = PlanOptions(device: name)
        options.running = running
        remote.place.name = trees.freeCopyName(for: remote.place, options)
        if local.modified <= remote.modified {
            return runLocal(operation.settingAside(as: remote.place.name))
        }
        var changed = server
        guard changed.put(remote) != nil, commit(operation.overwritingRemote, to: &changed) else {
            return false
        }
        server = changed
        return true
    }

    private func inode(of id: SyncID) -> SyncID? {
        id == trees.root ? id : trees[id].local.map { SyncID($0.identity.inode) }
    }

    private mutating func runLocal(_ operation: SyncOperation) -> Bool {
        let inode = operation.local.map { SyncID($0.identity.inode) }
        if let inode, var expected = operation.local?.item {
            guard let found = disk.items[inode] else { return false }
            expected.place.parent = self.inode(of: expected.place.parent) ?? found.place.parent
            guard found == expected else { return false }
        }
        if operation.action == .deleteLocal, let inode {
            let children = disk.children(of: inode)
            guard children.isEmpty else {
                let isIgnored = children.allSatisfy { rules[disk.path(of: $0)] == .skipped }
                if isIgnored { trees.keepFolder(operation.id) }
                return isIgnored
            }
            disk.remove(inode)
            trees.complete(operation, local: nil)
            return true
        }
        var item = operation.target
        guard let parent = self.inode(of: item.place.parent) else { return false }
        item.place.parent = parent
        guard let written = disk.put(item, as: inode) else { return false }
        trees.complete(operation, local: LocalItem(operation.target, inode: written.rawValue))
        return true
    }

    private mutating func commit(_ operation: SyncOperation, to server: inout ModelTree) -> Bool {
        let isNew = operation.action == .createRemote
        guard isNew || server.serverItem(operation.id) == operation.remote else { return false }
        if operation.action == .deleteRemote {
            let isUnchanged = server.descendants(of: operation.id).allSatisfy {
                let revision = server.revisions[$0] ?? 0
                return revision <= cursors[operation.id] ?? 0 || ownRevisions.contains(revision)
            }
            guard isUnchanged else { return false }
            server.remove(operation.id)
            trashed.append(operation.id)
            trees.complete(operation, remote: nil)
            return true
        }
        let restored = operation.restoring.flatMap { server.items[$0] == nil ? $0 : nil }
        guard let id = server.put(operation.target, as: isNew ? restored : operation.id) else {
            return false
        }
        ownRevisions.insert(server.clock)
        trees.complete(operation, remote: server.serverItem(id))
        return true
    }
}
