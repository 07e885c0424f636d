internal import CRocksDB
package import KeyValue

/// One open RocksDB database.
///
/// 1. A `Batch`, `Snapshot` or `Iterator` keeps its database open. It closes with the last
///    reference. Closing flushes and blocks, so release the last reference where blocking is
///    allowed.
/// 2. Every call may block on the disk, and a write also on pending compactions. Never call one on
///    an event loop, except through `CacheOnlyReader`.
/// 3. Without RocksDB's log, a crash loses unflushed batches. The surviving state is a prefix of
///    the batches, consistent across all families. So each batch should include the index up to
///    which it applies.
///
/// `@unchecked Sendable` because the handles never change and RocksDB serialises access to them.
@safe package final class Database: @unchecked Sendable {
    package let path: String
    package let options: Options
    /// The column family names, in the order given to `init`. `ColumnFamily.index` is an index into this
    /// array.
    private let familyNames: [String]
    private let families: [OpaquePointer]
    let handle: OpaquePointer
    /// The options object is retained because it owns the environment.
    private let nativeOptions: NativeOptions
    private let writeOptions: OpaquePointer
    private let readOptions: OpaquePointer

    /// Opens the database in the folder `path`, whose parent must exist. All families of the
    /// database must be listed, except for `default`, which every database has.
    package init(
        path: String, options: Options, families: [ColumnFamilyOptions] = [ColumnFamilyOptions()]
    ) throws(StoreError) {
        var families = families
        if !families.contains(where: { $0.name == ColumnFamilyOptions.defaultName }) {
            families.append(ColumnFamilyOptions())
        }
        precondition(
            Set(families.map(\.name)).count == families.count, "a family is named twice")
        try EncryptingEnvironment.checkDatabase(at: path, isEncrypted: options.keys != nil)
        let native = NativeOptions(options)
        var familyOptions: [NativeOptions] = []
        for family in families {
            familyOptions.append(try NativeOptions(family, cache: options.cache))
        }
        var handles = unsafe [OpaquePointer?](repeating: nil, count: families.count)
        let opened = try unsafe checked("open the database \(path)") { message in
            unsafe withCStrings(families.map(\.name)) { names in
                let options = unsafe familyOptions.map { unsafe Optional($0.handle) }
                return unsafe rocksdb_open_column_families(
                    native.handle, path, Int32(families.count), names, options, &handles, message)
            }
        }
        guard let opened = unsafe opened else {
            preconditionFailure("RocksDB opened \(path) without a handle or a reason")
        }
        self.path = path
        self.options = options
        familyNames = families.map(\.name)
        unsafe handle = opened
        unsafe self.families = handles.compactMap { unsafe $0 }
        nativeOptions = native
        unsafe writeOptions = rocksdb_writeoptions_create()
        unsafe rocksdb_writeoptions_disable_WAL(writeOptions, options.log == .off ? 1 : 0)
        unsafe rocksdb_writeoptions_set_sync(writeOptions, options.log == .synced ? 1 : 0)
        // Batches are sorted, so with concurrent writers each insertion searches from where the
        // last one ended. A single writer would need `memtable_insert_with_hint_prefix_extractor`
        // for that speed-up. Before RocksDB 9.2, that option loses keys to range deletions in the
        // same memory table.
        unsafe rocksdb_writeoptions_set_memtable_insert_hint_per_batch(writeOptions, 1)
        unsafe readOptions = Database.makeReadOptions()
        precondition(unsafe self.families.count == familyNames.count)
    }

    deinit {
        unsafe rocksdb_readoptions_destroy(readOptions)
        unsafe rocksdb_writeoptions_destroy(writeOptions)
        unsafe families.forEach { unsafe rocksdb_column_family_handle_destroy($0) }
        unsafe rocksdb_close(handle)
    }

    /// Returns the column family with this name, which must have been passed to `init`.
    package func family(_ name: String = ColumnFamilyOptions.defaultName) -> ColumnFamily {
        guard let index = familyNames.firstIndex(of: name) else {
            preconditionFailure("the database was opened without a family “\(name)”")
        }
        return ColumnFamily(index: index)
    }

    /// Makes the whole batch visible at once and empties it. After an error the batch is unchanged,
    /// and nothing of it is visible.
    package func write(_ batch: inout Batch) throws(StoreError) {
        precondition(batch.database === self, "the batch belongs to another database")
        let native = unsafe batch.native
        // Turn off this thread's unused performance counters: they cost two lookups per key
        // comparison.
        rocksdb_set_perf_level(Int32(rocksdb_disable))
        try unsafe checked("write to \(path)") {
            unsafe rocksdb_write(handle, writeOptions, native, $0)
        }
        batch.clear()
    }

    /// Calls `body` with the newest value of `key`, without copying it. Returns nil if there is
    /// none.
    package func withValue<Result>(
        of key: RawSpan, in family: ColumnFamily, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try unsafe withValue(of: key, in: family, readOptions, body)
    }

    /// Returns an iterator over the current keys from `lower` (inclusive) to `upper` (exclusive).
    /// An empty `upper` means unbounded.
    package func iterator(
        in family: ColumnFamily, from lower: RawSpan = RawSpan(), to upper: RawSpan = RawSpan(),
        options: ScanOptions = ScanOptions()
    ) -> Iterator {
        Iterator(self, family, lower, upper, options, pin: Snapshot.Pin(self))
    }

    /// Takes a snapshot of the current state.
    package func snapshot() -> Snapshot {
        Snapshot(self)
    }

    package func batch() -> Batch {
        Batch(self)
    }

    // MARK: - Module internals

    func native(_ family: ColumnFamily) -> OpaquePointer {
        unsafe families[family.index]
    }

    var allFamilies: [ColumnFamily] {
        familyNames.indices.map(ColumnFamily.init(index:))
    }

    /// Creates the read options for point lookups.
    static func makeReadOptions() -> OpaquePointer {
        let options: OpaquePointer = unsafe rocksdb_readoptions_create()
        // Verifying checksums is the default, but it is set explicitly because nothing else keeps
        // damaged bytes from being served.
        unsafe rocksdb_readoptions_set_verify_checksums(options, 1)
        return unsafe options
    }

    func withValue<Result>(
        of key: RawSpan, in family: ColumnFamily, _ readOptions: OpaquePointer,
        _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        let slice = try unsafe key.withChars { key, count throws(StoreError) in
            try unsafe checked("read from \(path)") {
                unsafe rocksdb_get_pinned_cf(
                    handle, readOptions, native(family), key, count, $0)
            }
        }
        guard let slice = unsafe slice else { return nil }
        defer { unsafe rocksdb_pinnableslice_destroy(slice) }
        return unsafe body(Database.value(slice).bytes)
    }

    /// The bytes of a pinned slice. They are valid while the caller keeps the slice.
    private static func value(_ slice: OpaquePointer) -> UnsafeRawBufferPointer {
        var count = 0
        let start = unsafe rocksdb_pinnableslice_value(slice, &count)
        return unsafe UnsafeRawBufferPointer(start: start, count: count)
    }
}

/// A column family of one open database.
package struct ColumnFamily: Hashable, Sendable {
    let index: Int
}
