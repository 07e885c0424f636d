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

    /// Returns a RocksDB property ("rocksdb.…") as text, or nil for an unknown name.
    package func property(_ name: String, in family: ColumnFamily) -> String? {
        guard let text = unsafe rocksdb_property_value_cf(handle, native(family), name) else {
            return nil
        }
        defer { unsafe rocksdb_free(text) }
        return unsafe String(cString: text)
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

    /// Counters and histograms since opening, under RocksDB's names. Empty unless statistics are
    /// enabled. A histogram's values have suffixes such as `.P50` and `.COUNT`.
    package func statistics() -> [String: Double] {
        var statistics: [String: Double] = [:]
        for line in statisticsText()?.split(separator: "\n") ?? [] {
            let words = line.split(separator: " ")
            guard let name = words.first else { continue }
            // A line is either "name COUNT : 7" or "name P50 : 1.0 P95 : 2.0 … COUNT : 7 SUM : 9".
            let parts = stride(from: 1, to: words.count - 2, by: 3)
            for part in parts {
                let key = parts.underestimatedCount == 1 ? String(name) : "\(name).\(words[part])"
                statistics[key] = Double(words[part + 2])
            }
        }
        return statistics
    }
}
