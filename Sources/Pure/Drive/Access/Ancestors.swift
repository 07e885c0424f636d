internal import KeyValue
internal import Schema

/// A cache of a shard's items. Most requests pass the same folders on the way up to the root.
/// Reading twenty of them from the store takes ten times as long as a permission check may take.
/// The cache belongs to one state and must be dropped with it.
///
/// 1. Cached items are in the state, as they are after the last command. Each command passes on its
///    changes once they are in the state, and doesn't use the cache for items that it has changed.
/// 2. No result depends on what is cached.
/// 3. Cached paths are valid until a folder of their drive is moved, renamed or deleted.
package final class Ancestors {
    private struct Place: Hashable {
        let drive: UInt64
        let node: UInt64
    }

    private struct Path: Hashable {
        let drive: UInt64
        /// Changes on the events in invariant 3 and when the drive is evicted, so that older cached
        /// paths no longer match.
        let era: UInt64
        let path: String
    }

    /// The item rows of folders. `folders` and `names` also hold only folders.
    private var nodes: Generations<Place, NodeRow>
    private var folders: Generations<Place, EntryRow>
    /// Encoded rows of files and folders by key, including keys that have no row.
    private var rows: RowCache
    /// Hashes of the names in each folder that was empty when it was first seen. A set may have
    /// extra hashes, but a name whose hash is missing is free. Hashes are valid only in this
    /// process.
    private var names: Generations<Place, Set<Int>>
    private var paths: Generations<Path, UInt64>
    private var drives: Generations<UInt64, (row: DriveRow, era: UInt64)>
    private var slots: [UInt32: SlotRow] = [:]
    private var eraNext: UInt64 = 0
    /// The drive that the last command has changed.
    private var changedDrive: UInt64?
    /// A workspace for the next transaction to reuse. Only one transaction runs at a time.
    private var spare: Workspace?

    /// The limit on cached names per folder.
    private static let nameCountMax = 1_000

    /// The size of one generation, so up to twice as many rows of each kind are cached.
    private var countMax: Int
    private let budget: AncestorsBudget

    package init(_ budget: AncestorsBudget) {
        budget.enter()
        self.budget = budget
        countMax = budget.countMaxOfShard
        nodes = Generations(countMax: countMax)
        folders = Generations(countMax: countMax)
        rows = RowCache(byteCountMax: budget.byteCountMaxOfShard)
        names = Generations(countMax: Self.folderCount(countMax))
        paths = Generations(countMax: countMax)
        drives = Generations(countMax: countMax)
    }

    package convenience init(byteCountMax: Int = 64 << 20) {
        self.init(AncestorsBudget(byteCountMax: byteCountMax))
    }

    deinit { budget.leave() }

    /// The number of folders whose names are cached.
    private static func folderCount(_ countMax: Int) -> Int { max(1, countMax / 100) }

    /// Adapts to the budget, which changes when shards are added or removed.
    private func keepToBudget() {
        guard budget.countMaxOfShard != countMax else { return }
        countMax = budget.countMaxOfShard
        rows.byteCountMax = budget.byteCountMaxOfShard
        nodes.countMax = countMax
        folders.countMax = countMax
        names.countMax = Self.folderCount(countMax)
        paths.countMax = countMax
        drives.countMax = countMax
    }

    // MARK: Rows

    func node(_ node: UInt64, in drive: UInt64) -> NodeRow? {
        nodes.value(Place(drive: drive, node: node))
    }

    func put(_ row: NodeRow, _ node: UInt64, in drive: UInt64) {
        nodes.put(row, Place(drive: drive, node: node))
    }

    func folder(_ folder: UInt64, in drive: UInt64) -> EntryRow? {
        folders.value(Place(drive: drive, node: folder))
    }

    func put(_ entry: EntryRow, in drive: UInt64) {
        guard entry.folder != nil else { return }
        folders.put(entry, Place(drive: drive, node: entry.node))
    }

    /// Whether the key belongs to a table whose rows may be cached by key.
    static func mayKnow(_ key: [UInt8]) -> Bool {
        guard key[0] == DriveKeys.space else { return false }
        let table = key[DriveKeys.prefixByteCount - 1]
        return table == DriveKeys.Table.node.rawValue || table == DriveKeys.Table.entry.rawValue
            || table == DriveKeys.Table.grant.rawValue
    }

    /// Calls `body` with the row, or with nil if the row doesn't exist. Returns nil on a cache
    /// miss.
    func withRow<Result>(at key: [UInt8], _ body: (RawSpan?) -> Result) -> Result? {
        unsafe rows.withValue(of: key.span.bytes, body)
    }

    func put(_ row: [UInt8]?, at key: [UInt8]) {
        precondition(Self.mayKnow(key), "nobody would tell of its changes")
        unsafe rows.put(key.span.bytes, row?.span.bytes)
    }

    func isFree(_ name: NameKey, in folder: UInt64, of drive: UInt64) -> Bool {
        let place = Place(drive: drive, node: folder)
        guard let known = names.value(place) else {
            guard folders.value(place)?.folder?.childCount == 0 else { return false }
            names.put([], place)
            return true
        }
        return !known.contains(name.hashValue)
    }

    func drive(_ drive: UInt64) -> DriveRow? { drives.value(drive)?.row }

    func put(_ row: DriveRow, _ drive: UInt64) {
        eraNext += 1
        drives.put((row, eraNext), drive)
    }

    // MARK: Paths

    func folder(at path: String, in drive: UInt64) -> UInt64? {
        guard let era = drives.value(drive)?.era else { return nil }
        return paths.value(Path(drive: drive, era: era, path: path))
    }

    func put(_ folder: UInt64, at path: String, in drive: UInt64) {
        guard let era = drives.value(drive)?.era else { return }
        paths.put(folder, Path(drive: drive, era: era, path: path))
    }

    // MARK: Commands

    func takeWorkspace() -> Workspace {
        keepToBudget()
        guard let workspace = spare.take() else { return Workspace() }
        workspace.clear()
        return workspace
    }

    func giveBack(_ workspace: Workspace) { spare = workspace }

    /// The drive that the last command has changed.
    package func takeChangedDrive() -> UInt64? { changedDrive.take() }

    /// Updates the cache with a command's changes, which must already be in the state.
    func take(_ changed: Workspace, of drive: UInt64) {
        changedDrive = drive
        // `nodes` holds no files.
        for (number, node) in changed.nodes where changed.entries[number]??.kind != .file {
            let place = Place(drive: drive, node: number)
            if let node {
                if !nodes.replace(node, place), changed.entries[number]??.kind == .folder {
                    nodes.put(node, place)
                }
            } else {
                nodes.remove(place)
            }
        }
        // Recently written rows are likely to be read next.
        for key in changed.knownKeys {
            guard let row = changed.rows.known(key) else { continue }
            if row == nil { unsafe rows.replace(key.span.bytes, nil) } else { put(row, at: key) }
        }
        for (folder, name) in changed.names {
            let place = Place(drive: drive, node: folder)
            names.change(place) { _ = $0.insert(name.hashValue) }
            if names.value(place)?.count ?? 0 > Self.nameCountMax { names.remove(place) }
        }
        for (number, entry) in changed.entries {
            if let entry {
                put(entry, in: drive)
            } else {
                folders.remove(Place(drive: drive, node: number))
            }
        }
        guard let row = changed.drive else { return }
        if let known = drives.value(drive), !changed.isPathChanged {
            drives.put((row, known.era), drive)
        } else {
            put(row, drive)
        }
    }

    // MARK: Slots

    func slot(_ slot: UInt32) -> SlotRow? { slots[slot] }

    func put(_ row: SlotRow, _ slot: UInt32) { slots[slot] = row }

    func remove(slot: UInt32) { slots.removeValue(forKey: slot) }

    /// Empties the cache, because the state is unknown or drives move to or from this shard.
    func removeAll() {
        nodes.removeAll()
        folders.removeAll()
        rows.removeAll()
        names.removeAll()
        paths.removeAll()
        drives.removeAll()
        slots.removeAll()
    }
}
