internal import CRocksDB
package import KeyValue

/// The database as it was when the snapshot was taken. Compaction keeps the data that a snapshot
/// sees, so holding one is fine for hours, but not forever.
package struct Snapshot: ~Copyable, Sendable {
    /// RocksDB's snapshot, which is shared with iterators.
    ///
    /// `@unchecked Sendable` because the handles never change and RocksDB serialises access to them.
    @safe final class Pin: @unchecked Sendable {
        private let database: Database
        let handle: OpaquePointer
        let readOptions: OpaquePointer

        init(_ database: Database) {
            self.database = database
            unsafe handle = rocksdb_create_snapshot(database.handle)
            unsafe readOptions = Database.makeReadOptions()
            unsafe rocksdb_readoptions_set_snapshot(readOptions, handle)
        }

        deinit {
            unsafe rocksdb_readoptions_destroy(readOptions)
            unsafe rocksdb_release_snapshot(database.handle, handle)
        }
    }

    package let database: Database
    private let pin: Pin

    init(_ database: Database) {
        self.database = database
        pin = Pin(database)
    }

    /// See `Database.withValue`.
    package func withValue<Result>(
        of key: RawSpan, in family: ColumnFamily, _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try unsafe database.withValue(of: key, in: family, pin.readOptions, body)
    }

    /// See `Database.iterator`. The iterator may outlive the snapshot.
    package func iterator(
        in family: ColumnFamily, from lower: RawSpan = RawSpan(), to upper: RawSpan = RawSpan(),
        options: ScanOptions = ScanOptions()
    ) -> Iterator {
        Iterator(database, family, lower, upper, options, pin: pin)
    }
}
