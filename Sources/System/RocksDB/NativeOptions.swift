internal import CRocksDB
internal import Encryption
internal import KeyValue

/// `Options` and `ColumnFamilyOptions` in RocksDB's form. RocksDB has one type for both, and a database
/// or family reads only its own part.
@safe final class NativeOptions: @unchecked Sendable {
    let handle: OpaquePointer
    private let environment: EncryptingEnvironment?

    /// Sets a family's options. The database's options keep their defaults, except that a
    /// `SortedFileWriter` needs its `keys`.
    init(
        _ family: ColumnFamilyOptions, cache: BlockCache, keys: DataKeys? = nil
    ) throws(StoreError) {
        unsafe handle = try unsafe NativeOptions.create(prefix: family.prefix)
        environment = keys.map(EncryptingEnvironment.init)
        unsafe environment?.apply(to: handle)
        unsafe NativeOptions.set(handle, family)
        unsafe NativeOptions.setTables(handle, family, cache: cache)
    }

    /// Sets the database's options.
    init(_ options: Options) {
        unsafe handle = rocksdb_options_create()
        environment = options.keys.map(EncryptingEnvironment.init)
        unsafe environment?.apply(to: handle)
        unsafe NativeOptions.set(handle, options)
    }

    deinit { unsafe rocksdb_options_destroy(handle) }

    private static func create(
        prefix: ColumnFamilyOptions.Prefix
    ) throws(StoreError) -> OpaquePointer {
        let handle: OpaquePointer = unsafe rocksdb_options_create()
        switch prefix {
        case .none: break
        case .capped(let byteCount):
            // The C API has no constructor for a capped prefix extractor, but an options string can
            // create it.
            let base = unsafe rocksdb_options_create()
            defer { unsafe rocksdb_options_destroy(base) }
            do throws(StoreError) {
                try unsafe checked("set the prefix of a family") {
                    unsafe rocksdb_get_options_from_string(
                        base, "prefix_extractor=capped:\(byteCount)", handle, $0)
                }
            } catch {
                unsafe rocksdb_options_destroy(handle)
                throw error
            }
        }
        return unsafe handle
    }

    private static func set(_ handle: OpaquePointer, _ options: Options) {
        unsafe rocksdb_options_set_create_if_missing(handle, 1)
        // A newer version of the program may add a family.
        unsafe rocksdb_options_set_create_missing_column_families(handle, 1)
        // Refuse to open a database with a damaged file, and stop writing to one.
        unsafe rocksdb_options_set_paranoid_checks(handle, 1)
        // Without a log, families must be flushed together. Otherwise a crash could keep half of a
        // batch.
        unsafe rocksdb_options_set_atomic_flush(handle, options.log == .off ? 1 : 0)
        unsafe rocksdb_options_set_db_write_buffer_size(handle, options.memtableByteCountMax)
        unsafe rocksdb_options_set_max_background_jobs(
            handle, Int32(options.backgroundJobCountMax))
        unsafe rocksdb_options_set_max_open_files(handle, Int32(options.openFileCountMax))
        // Use `fdatasync` for files; RocksDB syncs folders itself.
        unsafe rocksdb_options_set_use_fsync(handle, 0)
        // Sync table files incrementally, so that one large sync at the end doesn't delay the Raft
        // journal.
        unsafe rocksdb_options_set_bytes_per_sync(handle, 1 << 20)
        unsafe rocksdb_options_set_wal_bytes_per_sync(handle, 1 << 20)
        // The small files of a folder lie side by side, so the kernel's read-ahead pays.
        unsafe rocksdb_options_set_advise_random_on_open(handle, 0)
        // Compaction reads whole files in order.
        unsafe rocksdb_options_compaction_readahead_size(handle, 2 << 20)
        // Deleting large files blocks, so don't do it on the thread that releases an iterator.
        unsafe rocksdb_options_set_avoid_unnecessary_blocking_io(handle, 1)
        // The manifest is rewritten when it exceeds this size. The default of 1 GiB makes opening
        // slow.
        unsafe rocksdb_options_set_max_manifest_file_size(handle, 64 << 20)
        // Keep the LOG file empty: level 4 logs only fatal errors, and a size limit would make
        // RocksDB write a header anyway. After one log line fails on a full disk, Debian's RocksDB
        // 7.8 aborts at the next line. Problems are still reported as errors of calls.
        unsafe rocksdb_options_set_info_log_level(handle, 4)
        unsafe rocksdb_options_set_max_log_file_size(handle, 0)
        unsafe rocksdb_options_set_keep_log_file_num(handle, 1)
        // Don't read tables on open just to estimate their deleted keys.
        unsafe rocksdb_options_set_skip_stats_update_on_db_open(handle, 1)
        // Turn off the unused history of statistics.
        unsafe rocksdb_options_set_stats_persist_period_sec(handle, 0)
        if let limiter = options.rateLimiter {
            unsafe rocksdb_options_set_ratelimiter(handle, limiter.handle)
        }
    }

    private static func set(_ handle: OpaquePointer, _ family: ColumnFamilyOptions) {
        unsafe rocksdb_options_set_write_buffer_size(handle, family.memtableByteCount)
        // Allow one active memory table and three being flushed, so that a single slow flush
        // doesn't stall writes.
        unsafe rocksdb_options_set_max_write_buffer_number(handle, 4)
        // Merging tables in memory first would make a flush wait for the next table.
        unsafe rocksdb_options_set_min_write_buffer_number_to_merge(handle, 1)
        // Keep nine tenths of the data in the last level, which limits the space overhead to a
        // tenth.
        unsafe rocksdb_options_set_level_compaction_dynamic_level_bytes(handle, 1)
        // Each compaction of level 0 rewrites the whole next level, so that level must be about as
        // small as the flushed files. They have less than a megabyte of rows if most bytes are the
        // contents of small files. Table files double in size from level to level.
        unsafe rocksdb_options_set_level0_file_num_compaction_trigger(handle, 4)
        unsafe rocksdb_options_set_max_bytes_for_level_base(handle, 8 << 20)
        unsafe rocksdb_options_set_target_file_size_base(handle, 4 << 20)
        unsafe rocksdb_options_set_target_file_size_multiplier(handle, 2)
        unsafe rocksdb_options_set_compression(handle, native(family.compression))
        unsafe rocksdb_options_set_bottommost_compression(
            handle, native(family.bottomCompression))
        // The contents of users' small files go to blob files once, instead of being rewritten by
        // each compaction. While `RocksStore` has garbage collection turned on, a compaction frees
        // deleted contents in the oldest twentieth of the blob files. With a quarter, it mostly
        // copied live contents.
        unsafe rocksdb_options_set_enable_blob_files(handle, 1)
        unsafe rocksdb_options_set_min_blob_size(handle, 2 << 10)
        unsafe rocksdb_options_set_blob_file_size(handle, 64 << 20)
        unsafe rocksdb_options_set_blob_compression_type(handle, native(family.compression))
        unsafe rocksdb_options_set_blob_gc_age_cutoff(handle, 0.05)
        unsafe rocksdb_options_set_blob_gc_force_threshold(handle, 0.5)
        guard family.filtersMemtables else { return }
        // A memory table's Bloom filter has this fraction of the table's size limit.
        unsafe rocksdb_options_set_memtable_prefix_bloom_size_ratio(handle, 0.02)
        unsafe rocksdb_options_set_memtable_whole_key_filtering(handle, 1)
    }

    private static func setTables(
        _ handle: OpaquePointer, _ family: ColumnFamilyOptions, cache: BlockCache
    ) {
        let table = unsafe rocksdb_block_based_options_create()
        defer { unsafe rocksdb_block_based_options_destroy(table) }
        unsafe rocksdb_block_based_options_set_block_size(table, family.blockByteCount)
        // Format version 5 has the faster Bloom filter, since RocksDB 6.6.
        unsafe rocksdb_block_based_options_set_format_version(table, 5)
        // Every block gets an XXH3 checksum, which the read options verify.
        unsafe rocksdb_block_based_options_set_checksum(table, 4)
        unsafe rocksdb_block_based_options_set_block_cache(table, cache.handle)
        // Indexes and filters count as part of the cache, so that it bounds the memory. They are
        // evicted after data blocks, and never for the newest files.
        unsafe rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, 1)
        unsafe rocksdb_block_based_options_set_cache_index_and_filter_blocks_with_high_priority(
            table, 1)
        unsafe rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(table, 1)
        // Partition indexes and filters, so that a lookup reads only one partition. Rows are small,
        // so the filter of a file takes megabytes. That is more than a shard of the cache holds,
        // and each lookup would read it again.
        unsafe rocksdb_block_based_options_set_index_type(
            table, Int32(rocksdb_block_based_table_index_type_two_level_index_search))
        unsafe rocksdb_block_based_options_set_partition_filters(table, 1)
        unsafe rocksdb_block_based_options_set_metadata_block_size(table, 8 << 10)
        unsafe rocksdb_block_based_options_set_pin_top_level_index_and_filter(table, 1)
        // Finds a key within a block by hash, at the cost of one byte per key.
        unsafe rocksdb_block_based_options_set_data_block_index_type(
            table, Int32(rocksdb_block_based_table_data_block_index_type_binary_search_and_hash))
        unsafe rocksdb_block_based_options_set_data_block_hash_ratio(table, 0.75)
        // Put whole keys into the filters as well as prefixes: most lookups are for whole keys.
        unsafe rocksdb_block_based_options_set_whole_key_filtering(table, 1)
        if family.bloomBitsPerKey > 0 {
            // The table options take ownership of the filter policy.
            unsafe rocksdb_block_based_options_set_filter_policy(
                table, rocksdb_filterpolicy_create_bloom_full(family.bloomBitsPerKey))
        }
        unsafe rocksdb_options_set_block_based_table_factory(handle, table)
    }

    private static func native(_ compression: ColumnFamilyOptions.Compression) -> Int32 {
        switch compression {
        case .none: Int32(rocksdb_no_compression)
        case .lz4: Int32(rocksdb_lz4_compression)
        case .zstd: Int32(rocksdb_zstd_compression)
        }
    }
}
