internal import CRocksDB
package import KeyValue

/// The database's statistics, for metrics and decisions.
extension Database {
    /// The approximate compressed size on disk of the keys from `lower` to `upper`. Unflushed data
    /// isn't included.
    package func approximateByteCount(
        in family: ColumnFamily, from lower: RawSpan, to upper: RawSpan
    ) throws(StoreError) -> Int {
        var byteCount: UInt64 = 0
        try unsafe lower.withChars { lower, lowerCount throws(StoreError) in
            try unsafe upper.withChars { upper, upperCount throws(StoreError) in
                try unsafe checked("measure \(path)") {
                    unsafe rocksdb_approximate_sizes_cf(
                        handle, native(family), 1, [lower], [lowerCount], [upper], [upperCount],
                        &byteCount, $0)
                }
            }
        }
        return Int(byteCount)
    }

    /// Returns a numeric RocksDB property, or nil for an unknown name.
    package func integerProperty(_ name: String, in family: ColumnFamily) -> UInt64? {
        var integerProperty: UInt64 = 0
        let failure = unsafe rocksdb_property_int_cf(handle, native(family), name, &integerProperty)
        return failure == 0 ? integerProperty : nil
    }

    /// How often flushes and compactions have failed since opening. After a failure, writes fail
    /// with the same reason until RocksDB recovers (as from a full disk) or the database is
    /// reopened.
    package var backgroundErrorCount: Int {
        Int(integerProperty("rocksdb.background-errors", in: allFamilies[0]) ?? 0)
    }
}
