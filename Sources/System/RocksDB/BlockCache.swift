internal import CRocksDB

/// A cache of blocks from files, which evicts the least recently used. All databases of a process
/// share this cache, which bounds their memory together.
///
/// `@unchecked Sendable` because `handle` never changes and RocksDB serialises access to it.
@safe package final class BlockCache: @unchecked Sendable {
    let handle: OpaquePointer

    package init(byteCountMax: Int) {
        let options = unsafe rocksdb_lru_cache_options_create()
        defer { unsafe rocksdb_lru_cache_options_destroy(options) }
        unsafe rocksdb_lru_cache_options_set_capacity(options, byteCountMax)
        guard let handle = unsafe rocksdb_cache_create_lru_opts(options) else {
            preconditionFailure("RocksDB cannot create a cache")
        }
        unsafe self.handle = handle
    }

    /// A database that uses the cache holds its own reference to it.
    deinit { unsafe rocksdb_cache_destroy(handle) }

    package var byteCountMax: Int {
        get { unsafe rocksdb_cache_get_capacity(handle) }
        set { unsafe rocksdb_cache_set_capacity(handle, newValue) }
    }

    package var byteCountUsed: Int { unsafe rocksdb_cache_get_usage(handle) }
}
