package import Encryption
internal import Glibc
package import KeyValue
internal import Synchronization

/// The store on disk: one RocksDB database for all groups of a node, without a log of its own.
///
/// Keys begin with the eight bytes of their group. Bloom filters include whole keys and these
/// prefixes, so a scan of one group skips files without keys of the group.
package final class RocksStore: Store {
    package struct Settings: Sendable {
        /// The size of the cache of uncompressed blocks.
        package var byteCountCached = 512 << 20
        /// The limit on unflushed changes in memory. Above it the oldest are flushed.
        package var byteCountUnflushed = 256 << 20
        /// The write rate of flushes and compactions, limited to leave bandwidth for the journal.
        package var bytesPerSecond = 200 << 20
        /// Threads for flushes and compactions.
        package var backgroundJobCount = 2
        /// Whether a flush follows most writes at once. A Bloom filter of unflushed changes is then
        /// hardly ever read, so the store builds none.
        package var isFlushedAfterWrites = false
        /// Encrypts all files of the store. A plain store must first be converted to the mode `ctr`.
        package var keys: DataKeys?

        package init() {}
    }

    /// The length of the key prefix that identifies a group.
    package static let prefixByteCount = 8

    private let database: Database
    private let family: ColumnFamily
    private let familyOptions: ColumnFamilyOptions
    private let cache: BlockCache
    /// The empty batch of the last write, if that was large. During a burst of writes, its memory
    /// is reused, because growing a new batch costs more than filling it.
    private let spareBatch = Mutex<Batch?>(nil)
    private let collectsBlobGarbage = Mutex(false)

    /// Opens or creates the store in `folder`. The parent folder has to exist.
    package init(in folder: String, _ settings: Settings = Settings()) throws(StoreError) {
        cache = BlockCache(byteCountMax: settings.byteCountCached)
        var options = Options(cache: cache)
        options.rateLimiter = RateLimiter(byteCountPerSecond: settings.bytesPerSecond)
        options.memtableByteCountMax = settings.byteCountUnflushed
        options.backgroundJobCountMax = settings.backgroundJobCount
        options.keys = settings.keys
        var familyOptions = ColumnFamilyOptions()
        familyOptions.prefix = .capped(byteCount: Self.prefixByteCount)
        familyOptions.filtersMemtables = !settings.isFlushedAfterWrites
        self.familyOptions = familyOptions
        database = try Self.open(folder, options, familyOptions)
        family = database.family()
    }

    private static func open(_ folder: String, _ options: Options, _ family: ColumnFamilyOptions)
        throws(StoreError) -> Database
    {
        let names = self.names(in: folder)
        // Without its CURRENT file, RocksDB would treat the folder as a new store and delete its
        // files.
        guard names.contains("CURRENT") || !names.contains(where: { $0.hasSuffix(".sst") }) else {
            throw StoreError(
                .corrupt, "\(folder) holds data, but RocksDB's CURRENT file is missing")
        }
        do throws(StoreError) {
            return try Database(path: folder, options: options, families: [family])
        } catch {
            // A store is damaged if any file that it refers to is missing.
            let isMissing = error.reason.contains("No such file or directory")
            guard isMissing, names.contains("CURRENT") else { throw error }
            throw StoreError(.corrupt, error.reason)
        }
    }

    /// Lists a folder. Returns an empty list if the folder can't be read.
    private static func names(in folder: String) -> [String] {
        guard let stream = unsafe opendir(folder) else { return [] }
        defer { unsafe closedir(stream) }
        var names: [String] = []
        while let entry = unsafe readdir(stream) {
            names.append(
                unsafe withUnsafePointer(to: &entry.pointee.d_name) { name in
                    unsafe name.withMemoryRebound(to: CChar.self, capacity: 256) {
                        unsafe String(cString: $0)
                    }
                })
        }
        return names
    }

    /// Writes a batch. Checks first that the unflushed changes fit on the disk, since RocksDB may
    /// flush at any time. If it runs out of space within a file, it refuses writes until space has
    /// been free for some seconds.
    package func write(_ batch: WriteBatch) throws(StoreError) {
        try requireFreeSpace()
        var native = spareBatch.withLock { $0.take() } ?? database.batch()
        batch.forEach { change, key, value in
            switch change {
            case .put: native.put(key, value, in: family)
            case .remove: native.delete(key, in: family)
            case .removeRange: native.delete(from: key, to: value, in: family)
            }
        }
        try database.write(&native)
        // A batch keeps its capacity, so an unusually large one isn't reused.
        guard (4 << 20...12 << 20).contains(batch.byteCount) else { return }
        var spare: Batch? = consume native
        spareBatch.withLock { $0 = spare.take() }
    }

    package func flush() throws(StoreError) {
        try requireFreeSpace()
        try database.flush()
        let hasGarbage = database.hasBlobGarbage(in: family)
        try collectsBlobGarbage.withLock { isOn throws(StoreError) in
            guard isOn != hasGarbage else { return }
            try database.setBlobGarbageCollection(hasGarbage, in: family)
            isOn = hasGarbage
        }
    }

    /// Compacts the whole store now, instead of waiting for more writes.
    package func compact() { database.compact(in: family) }

    /// The space left free for compactions and for other writers on the disk.
    private static let byteCountReserved = 32 << 20

    /// Throws unless the disk has space for a flush. The check costs 5 µs, which is little because
    /// each write combines many batches.
    private func requireFreeSpace() throws(StoreError) {
        var disk = statvfs()
        // If the free space is unknown, assume that there is enough.
        guard unsafe statvfs(database.path, &disk) == 0 else { return }
        let byteCountFree = Int(disk.f_bavail) * Int(disk.f_frsize)
        let unflushed = database.integerProperty("rocksdb.cur-size-all-mem-tables", in: family) ?? 0
        let byteCountNeeded = Int(clamping: unflushed) + Self.byteCountReserved
        guard byteCountFree >= byteCountNeeded else {
            throw StoreError(
                .full,
                "\(byteCountFree) bytes are free on the disk of \(database.path), and a flush "
                    + "needs \(byteCountNeeded)")
        }
    }

    package func snapshot() -> any StoreSnapshot {
        RocksSnapshot(database.snapshot(), family)
    }

    package var nonblocking: any StoreReader & Sendable { CacheOnlyReader(database, family) }

    package func load(
        _ fill: (inout any StoreLoader) throws(StoreError) -> Void
    ) throws(StoreError) {
        try requireFreeSpace()
        let file = database.path + "/loading.sst"
        // Remove the bulk load's temporary file, which would waste space if it is incomplete. A
        // complete file has been moved into the store by then.
        defer { _ = unsafe unlink(file) }
        let native = RocksLoader(
            try SortedFileWriter(
                path: file, family: familyOptions, cache: cache, keys: database.options.keys))
        var loader: any StoreLoader = native
        try fill(&loader)
        guard let (first, last) = native.bounds else { return }
        var isFree = true
        try scan(KeyRange(from: first, to: last + [0])) { _, _ in
            isFree = false
            return false
        }
        guard isFree else {
            throw StoreError(.failed, "a bulk load overlaps existing rows; remove the range first")
        }
        try native.finish()
        // Flush first, so that earlier writes don't override the loaded keys.
        try database.flush()
        try database.ingest([file], in: family)
        // If RocksDB 7.8 can't read the file's first or last block, it may record the wrong range of
        // keys and report success.
        guard try read(first) != nil, try read(last) != nil else {
            throw StoreError(.corrupt, "\(database.path) has lost the rows of a bulk load")
        }
    }

    package func approximateByteCount(of range: KeyRange) throws(StoreError) -> Int {
        // RocksDB needs an upper bound, so use a long key of 0xff bytes. Only a longer key can sort
        // above it.
        let upper = range.upper ?? [UInt8](repeating: 0xff, count: 2 * Self.prefixByteCount)
        return try unsafe database.approximateByteCount(
            in: family, from: range.lower.span.bytes, to: upper.span.bytes)
    }

    package func checkpoint(to folder: String) throws(StoreError) {
        try database.checkpoint(to: folder)
    }

    package func read<Result>(
        _ key: RawSpan, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try database.withValue(of: key, in: family, body)
    }

    package func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        let upper = range.upper ?? []
        var iterator = unsafe database.iterator(
            in: family, from: range.lower.span.bytes, to: upper.span.bytes)
        try walk(&iterator, descending: descending, body)
    }

    /// RocksDB's statistics for metrics: memory, files, backlog and errors.
    package func figures() -> [String: Double] {
        var figures: [String: Double] = [:]
        let properties = [
            "rocksdb.estimate-num-keys", "rocksdb.live-sst-files-size",
            "rocksdb.cur-size-all-mem-tables", "rocksdb.estimate-pending-compaction-bytes",
            "rocksdb.num-running-compactions", "rocksdb.num-running-flushes",
            "rocksdb.actual-delayed-write-rate", "rocksdb.is-write-stopped",
            "rocksdb.background-errors", "rocksdb.num-snapshots",
        ]
        for property in properties {
            figures[property] = database.integerProperty(property, in: family).map { Double($0) }
        }
        figures["cache.bytes"] = Double(cache.byteCountUsed)
        figures["cache.bytes-max"] = Double(cache.byteCountMax)
        return figures
    }
}

private final class RocksSnapshot: StoreSnapshot {
    private let snapshot: Snapshot
    private let family: ColumnFamily

    init(_ snapshot: consuming Snapshot, _ family: ColumnFamily) {
        self.snapshot = snapshot
        self.family = family
    }

    func read<Result>(
        _ key: RawSpan, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try snapshot.withValue(of: key, in: family, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (RawSpan, RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        // A long scan reads each block once, and must not push everything else out of the cache.
        var options = ScanOptions()
        options.fillsCache = false
        let upper = range.upper ?? []
        var iterator = unsafe snapshot.iterator(
            in: family, from: range.lower.span.bytes, to: upper.span.bytes, options: options)
        try walk(&iterator, descending: descending, body)
    }
}

/// Writes a bulk load into a sorted file. It is a class, so that the caller of `fill` sees the
/// added rows.
private final class RocksLoader: StoreLoader {
    private var writer: SortedFileWriter?
    private var first: [UInt8]?
    private var last: [UInt8] = []

    init(_ writer: consuming SortedFileWriter) {
        self.writer = consume writer
    }

    var bounds: (first: [UInt8], last: [UInt8])? {
        first.map { ($0, last) }
    }

    func add(_ key: RawSpan, _ value: RawSpan) throws(StoreError) {
        try writer?.put(key, value)
        last = [UInt8](copying: key)
        if first == nil { first = last }
    }

    func finish() throws(StoreError) {
        guard let writer = writer.take() else { preconditionFailure("finished twice") }
        try writer.finish()
    }
}

func walk(
    _ iterator: inout Iterator, descending: Bool, _ body: (RawSpan, RawSpan) -> Bool
) throws(StoreError) {
    var isAtEntry = try descending ? iterator.seekToLast() : iterator.seekToFirst()
    while isAtEntry {
        guard iterator.withEntry(body) else { return }
        isAtEntry = try descending ? iterator.previous() : iterator.next()
    }
}
