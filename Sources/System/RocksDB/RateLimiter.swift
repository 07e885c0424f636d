internal import CRocksDB

/// Limits the bandwidth of flushes and compactions, so that the journal can write. All databases on
/// a disk share one.
///
/// `@unchecked Sendable` because `handle` never changes and RocksDB serialises access to it.
@safe package final class RateLimiter: @unchecked Sendable {
    let handle: OpaquePointer

    package init(byteCountPerSecond: Int) {
        precondition(byteCountPerSecond > 0, "a limit of zero would stop every flush")
        // The limiter refills every 100 ms: a shorter period costs wake-ups, a longer period causes
        // bursts. With fairness 10, compaction goes before flushes once in ten times, and so is
        // never starved.
        guard
            let handle = unsafe rocksdb_ratelimiter_create(Int64(byteCountPerSecond), 100_000, 10)
        else { preconditionFailure("RocksDB cannot create a rate limiter") }
        unsafe self.handle = handle
    }

    /// A database that uses the limiter holds its own reference to it.
    deinit { unsafe rocksdb_ratelimiter_destroy(handle) }
}
