internal import Caches
internal import KeyValue
internal import Schema
internal import Synchronization

/// A cache of a shard's items. Most requests pass the same folders on the way up to the root.
/// Reading twenty of them from the store takes ten times as long as a permission check may take.
/// The cache belongs to one state and must be dropped with it.
///
/// 1. Cached items are in the state, as they are after the last command. Each command passes on its
///    changes once they are in the state, and doesn't use the cache for items that it has changed.
/// 2. No result depends on what is cached.
/// 3. Cached paths are valid until a folder of their drive is moved, renamed or deleted.
/// 4. Several queries may use the cache at once, but a command has it to itself. The state doesn't
///    change under a query, so the rows that it adds are current. Queries take `lock` for each call.
package final class AncestorCache {
    private struct ItemKey: Hashable {
        let drive: UInt64
        let item: UInt64
    }

    private struct Path: Hashable {
        let drive: UInt64
        /// A generation number for the drive's cached paths. It changes when a folder is moved,
        /// renamed or deleted, and when the drive is evicted, so that older paths no longer match.
        let era: UInt64
        let path: String
    }

    /// The item rows of folders. `folders` and `names` also hold only folders.
    private var items: BoundedCache<ItemKey, ItemRow>
    private var folders: BoundedCache<ItemKey, EntryRow>
    /// Encoded rows of files and folders by key, including keys that have no row.
    private var rows: RowCache
    /// The bytes of small files that queries have read. They are kept apart from `rows`, because
    /// each would evict a hundred of those.
    private var contents: RowCache
    /// Hashes of the names in each folder that was empty when it was first seen. A set may have
    /// extra hashes, but a name whose hash is missing is free. Hashes are valid only in this
    /// process.
    private var names: BoundedCache<ItemKey, Set<Int>>
    private var listings = ListingCache()
    private var paths: BoundedCache<Path, UInt64>
    private var drives: BoundedCache<UInt64, (row: DriveRow, era: UInt64)>
    private var raised = BoundedCache<UInt64, UnraisedChanges>(sizeMax: 32)
    private var slots: [UInt32: SlotRow] = [:]
    private var eraNext: UInt64 = 0
    /// The drive that the last command has changed.
    private var changedDrive: UInt64?
    /// Workspaces for later transactions to reuse.
    private var spares: [TransactionWorkspace] = []
    private let lock = Mutex(())

    private static let spareCountMax = 8

    /// The limit on cached names per folder.
    private static let nameCountMax = 1_000

    /// The capacity of one cache generation. There are two generations, so up to twice as many rows
    /// of each kind are cached.
    private var countMax: Int
    private let budget: AncestorCacheBudget

    package init(_ budget: AncestorCacheBudget) {
        budget.enter()
        self.budget = budget
        countMax = budget.countMaxOfShard
        items = BoundedCache(sizeMax: countMax)
        folders = BoundedCache(sizeMax: countMax)
        rows = RowCache(byteCountMax: budget.byteCountMaxOfShard)
        contents = RowCache(byteCountMax: budget.contentByteCountMaxOfShard)
        names = BoundedCache(sizeMax: Self.folderCount(countMax))
        paths = BoundedCache(sizeMax: countMax)
        drives = BoundedCache(sizeMax: countMax)
    }

    package convenience init(byteCountMax: Int = 64 << 20) {
        self.init(AncestorCacheBudget(byteCountMax: byteCountMax))
    }

    deinit { budget.leave() }

    /// The number of folders whose names are cached.
    private static func folderCount(_ countMax: Int) -> Int { max(1, countMax / 100) }

    /// Resizes the cache to its memory budget, which changes when shards are added or removed.
    private func adaptToBudget() {
        guard budget.countMaxOfShard != countMax else { return }
        countMax = budget.countMaxOfShard
        rows.byteCountMax = budget.byteCountMaxOfShard
        contents.byteCountMax = budget.contentByteCountMaxOfShard
        items.sizeMax = countMax
        folders.sizeMax = countMax
        names.sizeMax = Self.folderCount(countMax)
        paths.sizeMax = countMax
        drives.sizeMax = countMax
    }

    // MARK: Rows

    func item(_ item: UInt64, in drive: UInt64) -> ItemRow? {
        lock.withLock { _ in items.value(ItemKey(drive: drive, item: item)) }
    }

    func put(_ row: ItemRow, _ item: UInt64, in drive: UInt64) {
        lock.withLock { _ in items.put(row, ItemKey(drive: drive, item: item)) }
    }

    func folder(_ folder: UInt64, in drive: UInt64) -> EntryRow? {
        lock.withLock { _ in folders.value(ItemKey(drive: drive, item: folder)) }
    }

    func put(_ entry: EntryRow, in drive: UInt64) {
        guard entry.folder != nil else { return }
        lock.withLock { _ in folders.put(entry, ItemKey(drive: drive, item: entry.item)) }
    }

    /// Whether the key belongs to a table whose rows may be cached by key.
    static func isCacheable(_ key: [UInt8]) -> Bool {
        guard key[0] == DriveKeys.space else { return false }
        let table = key[DriveKeys.prefixByteCount - 1]
        return table == DriveKeys.Table.item.rawValue || table == DriveKeys.Table.entry.rawValue
            || table == DriveKeys.Table.grant.rawValue
    }

    /// Calls `body` with the row, or with nil if the row doesn't exist. Returns nil on a cache
    /// miss.
    func withRow<Result: Sendable>(at key: [UInt8], _ body: (RawSpan?) -> Result) -> Result? {
        lock.withLock { _ in unsafe rows.withValue(of: key.span.bytes, body) }
    }

    func put(_ row: [UInt8]?, at key: [UInt8]) {
        precondition(Self.isCacheable(key), "nobody would tell of its changes")
        lock.withLock { _ in unsafe rows.put(key.span.bytes, row?.span.bytes) }
    }

    func isFree(_ name: NameKey, in folder: UInt64, of drive: UInt64) -> Bool {
        lock.withLock { _ in
            let place = ItemKey(drive: drive, item: folder)
            guard let known = names.value(place) else {
                guard folders.value(place)?.folder?.childCount == 0 else { return false }
                names.put([], place)
                return true
            }
            return !known.contains(name.hashValue)
        }
    }

    func drive(_ drive: UInt64) -> DriveRow? { lock.withLock { _ in drives.value(drive)?.row } }

    func put(_ row: DriveRow, _ drive: UInt64) {
        lock.withLock { _ in
            eraNext += 1
            drives.put((row, eraNext), drive)
        }
    }

    // MARK: Contents

    /// Whether the key belongs to a table that is cached only when a query reads it.
    static func isContent(_ key: [UInt8]) -> Bool {
        guard key[0] == DriveKeys.space else { return false }
        let table = key[DriveKeys.prefixByteCount - 1]
        return table == DriveKeys.Table.version.rawValue
            || table == DriveKeys.Table.manifest.rawValue || table == DriveKeys.Table.data.rawValue
    }

    /// Returns nil on a cache miss, and for a row that has been removed.
    func content(at key: [UInt8]) -> [UInt8]? {
        withCache(forContentAt: key) { cache in
            unsafe cache.withValue(of: key.span.bytes) { value -> [UInt8]? in
                guard let value else { return nil }
                return [UInt8](copying: value)
            } ?? nil
        }
    }

    func put(content: [UInt8], at key: [UInt8]) {
        withCache(forContentAt: key) { unsafe $0.put(key.span.bytes, content.span.bytes) }
    }

    private func withCache<Result: Sendable>(
        forContentAt key: [UInt8], _ body: (inout RowCache) -> Result
    ) -> Result {
        precondition(Self.isContent(key), "commands don't report changes of this table")
        let isData = key[DriveKeys.prefixByteCount - 1] == DriveKeys.Table.data.rawValue
        return lock.withLock { _ in isData ? body(&contents) : body(&rows) }
    }

    // MARK: Listings

    func listing(of folder: UInt64, in drive: UInt64) -> ListingCache.Listing? {
        lock.withLock { _ in listings.listing(of: folder, in: drive, countMax: countMax) }
    }

    func put(_ listing: ListingCache.Listing, of folder: UInt64, in drive: UInt64) {
        lock.withLock { _ in listings.put(listing, of: folder, in: drive, countMax: countMax) }
    }

    /// The changes that the drive had yet to raise when a query last needed them.
    func unraisedChanges(in drive: UInt64) -> UnraisedChanges? {
        lock.withLock { _ in raised.value(drive) }
    }

    func put(_ changes: UnraisedChanges, in drive: UInt64) {
        lock.withLock { _ in raised.put(changes, drive) }
    }

    // MARK: Paths

    func folder(at path: String, in drive: UInt64) -> UInt64? {
        lock.withLock { _ in
            guard let era = drives.value(drive)?.era else { return nil }
            return paths.value(Path(drive: drive, era: era, path: path))
        }
    }

    func put(_ folder: UInt64, at path: String, in drive: UInt64) {
        lock.withLock { _ in
            guard let era = drives.value(drive)?.era else { return }
            paths.put(folder, Path(drive: drive, era: era, path: path))
        }
    }

    // MARK: Commands

    func takeWorkspace() -> TransactionWorkspace {
        var spare: TransactionWorkspace?
        lock.withLock { _ in
            adaptToBudget()
            spare = spares.popLast()
        }
        guard let workspace = spare else { return TransactionWorkspace() }
        workspace.clear()
        return workspace
    }

    func giveBack(_ workspace: TransactionWorkspace) {
        lock.withLock { _ in if spares.count < Self.spareCountMax { spares.append(workspace) } }
    }

    /// The drive that the last command has changed.
    package func takeChangedDrive() -> UInt64? { changedDrive.take() }

    /// Updates the cache with a command's changes, which must already be in the state.
    func take(_ changed: TransactionWorkspace, of drive: UInt64) {
        changedDrive = drive
        for key in changed.cachedKeys { listings.rowChanged(at: key, in: drive) }
        for key in changed.contentKeys {
            withCache(forContentAt: key) { unsafe $0.replace(key.span.bytes, nil) }
        }
        // Skip files: the `items` cache holds only folders.
        for (number, item) in changed.items where changed.entries[number]??.kind != .file {
            let place = ItemKey(drive: drive, item: number)
            if let item {
                if !items.replace(item, place), changed.entries[number]??.kind == .folder {
                    items.put(item, place)
                }
            } else {
                items.remove(place)
            }
        }
        // Recently written rows are likely to be read next.
        for key in changed.cachedKeys {
            guard let row = changed.rows.known(key) else { continue }
            if row == nil { unsafe rows.replace(key.span.bytes, nil) } else { put(row, at: key) }
        }
        for (folder, name) in changed.names {
            let place = ItemKey(drive: drive, item: folder)
            names.change(place) { _ = $0.insert(name.hashValue) }
            if names.value(place)?.count ?? 0 > Self.nameCountMax { names.remove(place) }
        }
        for (number, entry) in changed.entries {
            if let entry {
                put(entry, in: drive)
            } else {
                folders.remove(ItemKey(drive: drive, item: number))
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

    func slot(_ slot: UInt32) -> SlotRow? { lock.withLock { _ in slots[slot] } }

    func put(_ row: SlotRow, _ slot: UInt32) { lock.withLock { _ in slots[slot] = row } }

    func remove(slot: UInt32) { slots.removeValue(forKey: slot) }

    /// Empties the cache, because the state is unknown or drives move to or from this shard.
    func removeAll() {
        items.removeAll()
        folders.removeAll()
        rows.removeAll()
        contents.removeAll()
        listings = ListingCache()
        names.removeAll()
        paths.removeAll()
        drives.removeAll()
        raised.removeAll()
        slots.removeAll()
    }
}
