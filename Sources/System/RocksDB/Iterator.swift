internal import CRocksDB
package import KeyValue

/// The options of an iterator.
package struct ScanOptions: Sendable {
    /// Keeps the scan within keys that share the prefix of the seek key (see
    /// `ColumnFamilyOptions.prefix`). This is faster, because the Bloom filters include prefixes. Keys
    /// outside the prefix must be ignored.
    package var isWithinPrefix = false
    /// Whether scanned blocks enter the cache. Turn it off for long scans, which would evict
    /// everything else.
    package var fillsCache = true
    /// The read-ahead size. With 0 it starts small and doubles as the scan proceeds.
    package var readAheadByteCount = 0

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
/// An iterator pins the files and memory tables that it sees. Keeping it for minutes is fine.
///
/// `@unchecked Sendable` because the iterator has one owner and every move of it is `mutating`.
@safe package struct Iterator: ~Copyable, @unchecked Sendable {
    private let database: Database
    private let handle: OpaquePointer
    private let options: OpaquePointer
    /// RocksDB doesn't copy the bounds, so they must live as long as the iterator.
    private let bounds: UnsafeMutableBufferPointer<CChar>
    package private(set) var isAtEntry = false

    init(
        _ database: Database, _ family: ColumnFamily, _ lower: RawSpan, _ upper: RawSpan,
        _ scan: ScanOptions, snapshot: OpaquePointer?
    ) {
        self.database = database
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
        // Request total order or a prefix scan explicitly. With neither, RocksDB may skip keys
        // between prefixes.
        unsafe rocksdb_readoptions_set_total_order_seek(options, scan.isWithinPrefix ? 0 : 1)
        unsafe rocksdb_readoptions_set_prefix_same_as_start(options, scan.isWithinPrefix ? 1 : 0)
        unsafe rocksdb_readoptions_set_fill_cache(options, scan.fillsCache ? 1 : 0)
        unsafe rocksdb_readoptions_set_readahead_size(options, scan.readAheadByteCount)
        if let snapshot = unsafe snapshot {
            unsafe rocksdb_readoptions_set_snapshot(options, snapshot)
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
        unsafe rocksdb_iter_seek_to_first(handle)
        return try settle()
    }

    package mutating func seekToLast() throws(StoreError) -> Bool {
        unsafe rocksdb_iter_seek_to_last(handle)
        return try settle()
    }

    /// Seeks to the first entry at or after `key`.
    package mutating func seek(to key: RawSpan) throws(StoreError) -> Bool {
        unsafe key.withChars { key, count in unsafe rocksdb_iter_seek(handle, key, count) }
        return try settle()
    }

    /// Seeks to the last entry at or before `key`.
    package mutating func seek(toLastUpTo key: RawSpan) throws(StoreError) -> Bool {
        unsafe key.withChars { key, count in unsafe rocksdb_iter_seek_for_prev(handle, key, count) }
        return try settle()
    }

    package mutating func next() throws(StoreError) -> Bool {
        precondition(isAtEntry, "the iterator is not at an entry")
        unsafe rocksdb_iter_next(handle)
        return try settle()
    }

    package mutating func previous() throws(StoreError) -> Bool {
        precondition(isAtEntry, "the iterator is not at an entry")
        unsafe rocksdb_iter_prev(handle)
        return try settle()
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

    /// An invalid iterator has either reached the end or failed. Only its status tells which.
    @inline(__always)
    private mutating func settle() throws(StoreError) -> Bool {
        isAtEntry = unsafe rocksdb_iter_valid(handle) != 0
        if !isAtEntry {
            try unsafe checked("scan \(database.path)") {
                unsafe rocksdb_iter_get_error(handle, $0)
            }
        }
        return isAtEntry
    }

    private static func copy(_ bytes: RawSpan, to target: UnsafeMutablePointer<CChar>?) {
        unsafe bytes.withChars { start, count in
            unsafe target?.initialize(from: start, count: count)
        }
    }
}
