internal import CRocksDB

/// Writes that are applied atomically and in order. The batch keeps its memory for reuse after
/// `clear` and after a write.
///
/// `@unchecked Sendable` because the batch has one owner and every change of it is `mutating`.
@safe package struct Batch: ~Copyable, @unchecked Sendable {
    let database: Database
    let native: OpaquePointer

    init(_ database: Database) {
        self.database = database
        unsafe native = rocksdb_writebatch_create()
    }

    deinit { unsafe rocksdb_writebatch_destroy(native) }

    /// The number of writes. A range deletion counts as one.
    package var count: Int { Int(unsafe rocksdb_writebatch_count(native)) }

    /// The size of the keys, the values and their framing.
    package var byteCount: Int {
        var byteCount = 0
        _ = unsafe rocksdb_writebatch_data(native, &byteCount)
        return byteCount
    }

    package mutating func put(_ key: RawSpan, _ value: RawSpan, in family: ColumnFamily) {
        Batch.check(key)
        Batch.check(value)
        unsafe key.withChars { key, keyCount in
            unsafe value.withChars { value, valueCount in
                unsafe rocksdb_writebatch_put_cf(
                    native, database.native(family), key, keyCount, value, valueCount)
            }
        }
    }

    package mutating func delete(_ key: RawSpan, in family: ColumnFamily) {
        Batch.check(key)
        unsafe key.withChars { key, count in
            unsafe rocksdb_writebatch_delete_cf(native, database.native(family), key, count)
        }
    }

    /// Deletes the keys from `lower` (included) to `upper` (excluded). A range deletion is cheap to
    /// write, but thousands of them in one place slow reads down.
    package mutating func delete(from lower: RawSpan, to upper: RawSpan, in family: ColumnFamily) {
        Batch.check(lower)
        Batch.check(upper)
        unsafe lower.withChars { lower, lowerCount in
            unsafe upper.withChars { upper, upperCount in
                unsafe rocksdb_writebatch_delete_range_cf(
                    native, database.native(family), lower, lowerCount, upper, upperCount)
            }
        }
    }

    package mutating func clear() {
        unsafe rocksdb_writebatch_clear(native)
    }

    /// RocksDB drops longer keys and values, and the C API doesn't report that.
    private static func check(_ bytes: RawSpan) {
        precondition(bytes.byteCount <= UInt32.max, "keys and values have less than 4 GiB")
    }
}
