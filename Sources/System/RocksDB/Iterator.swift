internal import CRocksDB
package import KeyValue

/// The options of an iterator.
package struct ScanOptions: Sendable {
    /// Whether scanned blocks enter the cache. Turn it off for long scans, which would evict
    /// everything else.
    package var fillsCache = true

    package init() {}
}

/// A cursor over the keys of a column family, as they were when the iterator was created.
///
/// Each move returns whether there is an entry at the new position, and throws on a read error. So
/// a loop that ends has seen every entry:
///
///     var iterator = database.iterator(in: family)
///     var isAtEntry = try iterator.seekToFirst()
///     while isAtEntry {
///         iterator.withEntry { key, value in … }
///         isAtEntry = try iterator.next()
///     }
///
/// RocksDB loses some errors (see `FailureWatch`). So if a move met any failure, the iterator becomes
/// careful and repeats the move. From then on it has RocksDB ignore range deletions, and looks each key
/// up in the same snapshot instead. That is slower, but loses no error.
///
/// An iterator pins the files and memory tables that it sees. Keeping it for minutes is fine.
///
/// `@unchecked Sendable` because the iterator has one owner and every move of it is `mutating`.
@safe package struct Iterator: ~Copyable, @unchecked Sendable {
    private let database: Database
    private let family: ColumnFamily
    /// Nil for an iterator that reads only from memory, and throws `wouldBlock` at any failure.
    private let pin: Snapshot.Pin?
    private var handle: OpaquePointer
    private let options: OpaquePointer
    /// RocksDB doesn't copy the bounds, so they must live as long as the iterator.
    private let bounds: UnsafeMutableBufferPointer<CChar>
    package private(set) var isAtEntry = false
    package private(set) var isCareful = false
    private var keyBeforeStep: [CChar] = []

    init(
        _ database: Database, _ family: ColumnFamily, _ lower: RawSpan, _ upper: RawSpan,
        _ scan: ScanOptions, pin: Snapshot.Pin?
    ) {
        self.database = database
        self.family = family
        self.pin = pin
        unsafe options = Database.makeReadOptions()
        unsafe bounds = .allocate(capacity: lower.byteCount + upper.byteCount)
        unsafe Iterator.copy(lower, to: bounds.baseAddress)
        unsafe Iterator.copy(upper, to: bounds.baseAddress?.advanced(by: lower.byteCount))
        if !lower.isEmpty {
            unsafe rocksdb_readoptions_set_iterate_lower_bound(
                options, bounds.baseAddress, lower.byteCount)
        }
        if !upper.isEmpty {
            unsafe rocksdb_readoptions_set_iterate_upper_bound(
                options, bounds.baseAddress?.advanced(by: lower.byteCount), upper.byteCount)
        }
        // Without total order, RocksDB may skip keys between prefixes.
        unsafe rocksdb_readoptions_set_total_order_seek(options, 1)
        unsafe rocksdb_readoptions_set_fill_cache(options, scan.fillsCache ? 1 : 0)
        if let pin {
            unsafe rocksdb_readoptions_set_snapshot(options, pin.handle)
        } else {
            unsafe rocksdb_readoptions_set_read_tier(options, CacheOnlyReader.blockCacheTier)
            // Without a size, RocksDB asks the kernel to read ahead, even of cached blocks.
            unsafe rocksdb_readoptions_set_readahead_size(options, 1)
            // Passing many deleted keys would hold up the thread as well.
            unsafe rocksdb_readoptions_set_max_skippable_internal_keys(options, 1_000)
        }
        unsafe handle = rocksdb_create_iterator_cf(
            database.handle, options, database.native(family))
    }

    deinit {
        unsafe rocksdb_iter_destroy(handle)
        unsafe rocksdb_readoptions_destroy(options)
        unsafe bounds.deallocate()
    }

    package mutating func seekToFirst() throws(StoreError) -> Bool {
        try unsafe seek(isForward: true) { unsafe rocksdb_iter_seek_to_first($0) }
    }

    package mutating func seekToLast() throws(StoreError) -> Bool {
        try unsafe seek(isForward: false) { unsafe rocksdb_iter_seek_to_last($0) }
    }

    /// Seeks to the first entry at or after `key`.
    package mutating func seek(to key: RawSpan) throws(StoreError) -> Bool {
        try unsafe seek(isForward: true) { handle in
            unsafe key.withChars { key, count in unsafe rocksdb_iter_seek(handle, key, count) }
        }
    }

    /// Seeks to the last entry at or before `key`.
    package mutating func seek(toLastUpTo key: RawSpan) throws(StoreError) -> Bool {
        try unsafe seek(isForward: false) { handle in
            unsafe key.withChars { unsafe rocksdb_iter_seek_for_prev(handle, $0, $1) }
        }
    }

    package mutating func next() throws(StoreError) -> Bool {
        try step(isForward: true)
    }

    package mutating func previous() throws(StoreError) -> Bool {
        try step(isForward: false)
    }

    /// Calls `body` with the key and value, without copying them.
    package func withEntry<Result, Failure: Error>(
        _ body: (_ key: RawSpan, _ value: RawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        precondition(isAtEntry, "the iterator is not at an entry")
        var (keyCount, valueCount) = (0, 0)
        let key = unsafe UnsafeRawBufferPointer(
            start: rocksdb_iter_key(handle, &keyCount), count: keyCount)
        let value = unsafe UnsafeRawBufferPointer(
            start: rocksdb_iter_value(handle, &valueCount), count: valueCount)
        return try unsafe body(key.bytes, value.bytes)
    }

    private mutating func seek(
        isForward: Bool, _ position: (OpaquePointer) -> Void
    ) throws(StoreError) -> Bool {
        let isFlawless = FailureWatch.isFlawless { unsafe position(handle) }
        if !isFlawless, !isCareful {
            try becomeCareful()
            unsafe position(handle)
        }
        return try settle(isForward: isForward)
    }

    private mutating func step(isForward: Bool) throws(StoreError) -> Bool {
        precondition(isAtEntry, "the iterator is not at an entry")
        var count = 0
        let key = unsafe rocksdb_iter_key(handle, &count)
        keyBeforeStep.removeAll(keepingCapacity: true)
        unsafe keyBeforeStep.append(contentsOf: UnsafeBufferPointer(start: key, count: count))
        let isFlawless = FailureWatch.isFlawless { advance(isForward: isForward) }
        if !isFlawless, !isCareful {
            try becomeCareful()
            // The snapshot still has that key, so only an error keeps the seek from finding it.
            if isForward {
                unsafe rocksdb_iter_seek(handle, keyBeforeStep, count)
            } else {
                unsafe rocksdb_iter_seek_for_prev(handle, keyBeforeStep, count)
            }
            if unsafe rocksdb_iter_valid(handle) != 0 { advance(isForward: isForward) }
        }
        return try settle(isForward: isForward)
    }

    private func advance(isForward: Bool) {
        if isForward { unsafe rocksdb_iter_next(handle) } else { unsafe rocksdb_iter_prev(handle) }
    }

    /// Replaces RocksDB's iterator by one that reports every error, and has no position yet.
    private mutating func becomeCareful() throws(StoreError) {
        isAtEntry = false
        guard pin != nil else { throw .wouldBlock }
        isCareful = true
        unsafe rocksdb_iter_destroy(handle)
        unsafe rocksdb_readoptions_set_ignore_range_deletions(options, 1)
        unsafe handle = rocksdb_create_iterator_cf(
            database.handle, options, database.native(family))
    }

    /// An invalid iterator has either reached the end or failed. Only its status tells which.
    private mutating func settle(isForward: Bool) throws(StoreError) -> Bool {
        isAtEntry = false
        while unsafe rocksdb_iter_valid(handle) != 0 {
            guard isCareful, try isKeyDeleted() else {
                isAtEntry = true
                return true
            }
            advance(isForward: isForward)
        }
        try unsafe checked("scan \(database.path)") { unsafe rocksdb_iter_get_error(handle, $0) }
        return false
    }

    /// Whether a range deletion hides the key at which a careful iterator stands.
    private func isKeyDeleted() throws(StoreError) -> Bool {
        guard let pin else { preconditionFailure("a careful iterator has a snapshot") }
        var count = 0
        let start = unsafe rocksdb_iter_key(handle, &count)
        let key = unsafe UnsafeRawBufferPointer(start: start, count: count)
        return try unsafe database.withValue(of: key.bytes, in: family, pin.readOptions) { _ in
            true
        } == nil
    }

    private static func copy(_ bytes: RawSpan, to target: UnsafeMutablePointer<CChar>?) {
        unsafe bytes.withChars { start, count in
            unsafe target?.initialize(from: start, count: count)
        }
    }
}
