internal import CRocksDB
internal import CRocksDBFailures

/// Notices the read errors that RocksDB's iterators lose.
///
/// Before RocksDB 8.5.3, an iterator that honours range deletions doesn't check for errors when it
/// enters a level's next file or skips deleted keys. It drops the rest of that level and reports
/// success. Point lookups, compactions and iterators that ignore range deletions aren't affected.
enum FailureWatch {
    /// Runs `body`, and returns true only if RocksDB met no failure in it. False proves nothing.
    @inline(__always)
    static func isFlawless(_ body: () -> Void) -> Bool {
        let count = cairn_rocksdb_failure_count()
        body()
        return cairn_rocksdb_failure_count() == count && isCounting
    }

    /// Whether failures are counted, which depends on how RocksDB was linked. An invalid number
    /// provokes a failure whose status is copied.
    private static let isCounting: Bool = {
        let (base, parsed) = unsafe (rocksdb_options_create(), rocksdb_options_create())
        let count = cairn_rocksdb_failure_count()
        var message: UnsafeMutablePointer<CChar>?
        unsafe rocksdb_get_options_from_string(base, "write_buffer_size=x", parsed, &message)
        unsafe rocksdb_free(message)
        unsafe rocksdb_options_destroy(parsed)
        unsafe rocksdb_options_destroy(base)
        return cairn_rocksdb_failure_count() != count
    }()
}
