internal import Glibc
package import Sync
package import World

/// The file system behind `cairn mount`: a table of inodes and a cache of content. Users reach it
/// through FUSE, and the sync engine through `MountFolder`.
///
/// 1. Dirty data is complete, and is never evicted. Clean data equals a version on the server.
/// 2. A change is committed to the table before its call returns, so it survives a kill.
/// 3. The table lists a range as cached only after its bytes are durable.
/// 4. Cached bytes are overwritten or freed only after the table has durably stopped listing them.
/// 5. One lock protects everything. No thread holds it while it waits for the network.
///
/// `package` methods block, take the lock, and throw `Errno`. The others expect the lock to be
/// held.
///
/// `@unchecked Sendable`: the lock protects all mutable properties.
package final class MountStore: @unchecked Sendable {
    package struct Settings: Sendable {
        /// The limit for content that may be evicted.
        package var cacheByteCountMax: Int
        /// Content is evicted to keep this much of the disk free.
        package var freeByteCountMin = 1 << 30
        /// A read fails after the server has been silent for this long. The kernel repeats a failed
        /// read, and that attempt fails after a seventh of this time.
        package var timeout = Duration.seconds(7)
        /// Receives messages that explain errors, since programs get only an error number.
        package var log: @Sendable (String) -> Void = { _ in }
        /// Runs whenever the table has become durable. Tests use it to simulate power cuts.
        package var onTableSync: @Sendable () -> Void = {}
        /// Whether the mounted folder is a vault, which users reach only through `MountedVault`.
        package var isVault = false

        package init(cacheByteCountMax: Int) { self.cacheByteCountMax = cacheByteCountMax }
    }

    /// Who makes a change. The kernel knows about the changes of users, but not the engine's.
    enum Author { case user, engine }

    private static let eventCountMax = 100_000
    private static let warningCountMax = 100

    package let invalidations = InvalidationQueue()
    let settings: Settings
    let folder: String
    let server: any SyncServer
    let clock: any Clock
    let monitor = Monitor()
    let cache: CacheFolder
    let table: InodeTable

    private(set) var inodes: [UInt64: Inode]
    let root: Inode
    private(set) var lastNumber: UInt64
    private var lastTick: Int64
    private(set) var isClosed = false

    /// The inodes that differ from their rows. It is empty between calls, unless a commit failed.
    private var unsaved: [UInt64: Inode] = [:]
    /// Changes to the table are numbered, to tell which of them are durable.
    private(set) var lastChange = 0
    private(set) var lastDurableChange = 0
    /// Whether `atomically` holds commits back.
    private var isBatching = false
    /// The cache files with writes of users or of the engine that may not be durable.
    var unflushed: Set<Int64> = []

    /// The files that users have just taken from their paths.
    var predecessors: [String: Predecessor] = [:]
    var usage = CacheUsage()
    var fetches = Fetches()
    var filling: Filling?
    var events = FolderEvents()
    var eventHandler: (@Sendable () -> Void)?
    private var hasNewEvents = false
    /// Runs under the lock when the engine changes an entry, or the attributes of a subfolder.
    var onEngineChange: ((_ name: [UInt8], _ folder: Inode) -> Void)?
    /// Runs under the lock before an item is removed, or is moved into the engine's folder.
    var onRemoval: ((Inode, Author) -> Void)?
    /// The messages that are logged when the current call ends.
    private var warnings: [String] = []

    /// Opens or creates the store in `folder`, and recovers from a crash.
    package init(folder: String, server: any SyncServer, clock: any Clock, settings: Settings)
        throws
    {
        (self.folder, self.server, self.clock, self.settings) = (folder, server, clock, settings)
        cache = try CacheFolder(path: folder + "/cache")
        if try cache.spareByteCount() < -cache.floorByteCount / 2 { cache.releaseReserve() }
        table = try InodeTable(path: folder + "/inodes.db")
        inodes = try table.load()
        try Self.rollBack(inodes.values, table, cache)
        let sizes = try cache.sizes()
        // Without their table, cache files with unsynced data would be deleted as garbage.
        guard inodes[Inode.rootNumber] != nil || sizes.isEmpty else { throw Errno(EUCLEAN) }
        root =
            inodes[Inode.rootNumber]
            ?? Inode(number: Inode.rootNumber, mode: S_IFDIR | 0o755, birthTime: clock.wallTime())
        inodes[root.number] = root
        lastNumber = inodes.keys.max() ?? 0
        lastTick = inodes.values.reduce(sizes.keys.max() ?? 0) {
            max($0, $1.changed.nanosecondsSince1970, $1.data?.number ?? 0)
        }
        try locked { try recover(cacheFileSizes: sizes) }
    }

    /// Whether users see no items at all.
    package var isEmpty: Bool {
        monitor.locked { root.entries?.inodes.allSatisfy(\.isHidden) ?? true }
    }

    /// Whether the top folder has the files of a vault.
    package var holdsVault: Bool {
        monitor.locked { (try? awaitItems(of: root)) != nil && VaultLayout.isVault(root) }
    }

    /// Makes everything durable. Later calls fail.
    package func close() throws {
        try locked {
            isClosed = true
            monitor.wakeAll()
            try syncAllData()
            try recordCachedRanges { _ in true }
            try syncTable()
            try collectGarbage()
        }
    }

    /// Compares the table with the cache files, which a crash may have left ahead or behind.
    private func recover(cacheFileSizes: [Int64: Int]) throws {
        var unclaimed = cacheFileSizes
        for inode in inodes.values {
            guard let data = inode.data else { continue }
            let size = unclaimed.removeValue(forKey: data.number) ?? 0
            if !data.isDirty {
                let isIntact = data.cached.ranges.last.map { $0.upperBound <= size } ?? (size == 0)
                if !isIntact { evict(inode) }
            } else if size == 0, data.byteCount > 0, data.source != nil {
                // A power cut has undone the write, so the previous version is still the content.
                evict(inode)
                markChanged(inode)
            } else {
                // Writes don't update the row, so the engine must look at the file again.
                data.byteCount = size
                unflushed.insert(data.number)
                markChanged(inode)
                data.written = inode.changed
            }
            indexSource(of: inode)
            noteName(of: inode)
            applyKeepMode(inode)
        }
        usage.garbage += unclaimed.keys
        save(root)
        try syncTable()
        try collectGarbage()
    }

    /// Runs `body` under the lock, commits its changes, and tells the engine about new events.
    func locked<Result>(_ body: () throws -> Result) throws -> Result {
        var handler: (@Sendable () -> Void)?
        var messages: [String] = []
        defer {
            handler?()
            messages.forEach(settings.log)
        }
        return try monitor.locked {
            guard !isClosed else { throw Errno(ENOTCONN) }
            defer {
                // The change has happened in memory. Calls that add data report a failing table.
                try? commit()
                if hasNewEvents { (handler, hasNewEvents) = (eventHandler, false) }
                swap(&messages, &warnings)
            }
            return try body()
        }
    }

    /// Logs a message after the lock is released, unless it repeats the last one.
    func warn(_ message: String) {
        guard message != fetches.lastMessage, warnings.count < Self.warningCountMax else { return }
        fetches.lastMessage = message
        warnings.append(message)
    }

    /// The current time, but later than all earlier results. So every change gets its own time.
    func tick() -> WallTime {
        lastTick = max(lastTick + 1, clock.wallTime().nanosecondsSince1970)
        return WallTime(nanosecondsSince1970: lastTick)
    }

    func makeInode(mode: mode_t) -> Inode {
        lastNumber += 1
        let inode = Inode(number: lastNumber, mode: mode, birthTime: tick())
        inodes[inode.number] = inode
        return inode
    }

    /// Frees a removed inode, unless the kernel or an open file still refers to it.
    func freeIfUnused(_ inode: Inode) {
        guard !inode.isLinked, inode.lookupCount == 0, inode.handles.isEmpty else { return }
        inodes[inode.number] = nil
        replaceData(of: inode, with: nil)
    }

    // MARK: The table

    /// Includes the inode in the next commit.
    func save(_ inode: Inode) {
        unsaved[inode.number] = inode
        lastChange += 1
    }

    func markChanged(_ inode: Inode) {
        inode.changed = tick()
        save(inode)
    }

    func commit() throws {
        guard !unsaved.isEmpty, !isBatching else { return }
        try table.save(unsaved.values)
        unsaved = [:]
    }

    /// Puts all changes of `body` into one commit. `body` must not release the lock.
    func atomically<Result>(_ body: () throws -> Result) throws -> Result {
        try commit()
        isBatching = true
        defer { isBatching = false }
        return try body()
    }

    /// Makes all changes to the table durable. By default, it releases the lock meanwhile.
    func syncTable(keepingLock: Bool = false) throws {
        let change = lastChange
        guard lastDurableChange < change else { return }
        try commit()
        if keepingLock { try table.log.sync() } else { try monitor.unlocked(table.log.sync) }
        lastDurableChange = max(lastDurableChange, change)
        settings.onTableSync()
    }

    /// Makes all written content durable. It releases the lock meanwhile.
    func syncAllData() throws {
        let numbers = Array(unflushed)
        unflushed = []
        do {
            try monitor.unlocked { try cache.sync(numbers) }
        } catch {
            unflushed.formUnion(numbers)
            throw error
        }
    }

    // MARK: Events

    /// Tells the engine to look at a name.
    func report(_ name: [UInt8], in folder: Inode?) {
        guard let folder, folder.isWatched, !events.hasOverflowed else { return }
        hasNewEvents = hasNewEvents || events.changes.isEmpty
        if events.changes.count < Self.eventCountMax {
            events.changes.append((folder.identity, name))
        } else {
            events.changes = []
            events.hasOverflowed = true
        }
    }
}
