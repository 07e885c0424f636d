internal import CRocksDB
package import KeyValue

/// Operations that move data between memory, the database's files and other folders.
extension Database {
    /// Writes all changes in memory to files. When it returns, all families survive a crash with
    /// the same batches. Without `isWaiting`, the flush may complete after the call returns.
    package func flush(isWaiting: Bool = true) throws(StoreError) {
        guard options.log == .off, allFamilies.count > 1 else {
            let flushOptions = unsafe rocksdb_flushoptions_create()
            defer { unsafe rocksdb_flushoptions_destroy(flushOptions) }
            unsafe rocksdb_flushoptions_set_wait(flushOptions, isWaiting ? 1 : 0)
            for family in allFamilies {
                try unsafe checked("flush \(path)") {
                    unsafe rocksdb_flush_cf(handle, flushOptions, native(family), $0)
                }
            }
            return
        }
        // The C interface flushes one family at a time, so a crash could keep half of a batch.
        // Creating a checkpoint flushes all families together. The checkpoint itself isn't used,
        // and costs a hard link per file.
        let folder = path + "/flushing"
        let scratch = unsafe rocksdb_options_create()
        defer { unsafe rocksdb_options_destroy(scratch) }
        try unsafe checked("clear \(folder)") { unsafe rocksdb_destroy_db(scratch, folder, $0) }
        try checkpoint(to: folder)
        try unsafe checked("clear \(folder)") { unsafe rocksdb_destroy_db(scratch, folder, $0) }
    }

    /// Flushes, and creates a copy of the database in the folder `target`, through hard links where
    /// possible. The parent of `target` has to exist, and `target` must not.
    package func checkpoint(to target: String) throws(StoreError) {
        let checkpoint = try unsafe checked("create a checkpoint of \(path)") {
            unsafe rocksdb_checkpoint_object_create(handle, $0)
        }
        defer { unsafe rocksdb_checkpoint_object_destroy(checkpoint) }
        // The argument 0 forces a flush, regardless of the write-ahead log's size. With that log
        // off its size is always 0, so any other threshold would omit the data in memory.
        try unsafe checked("create a checkpoint in \(target)") {
            unsafe rocksdb_checkpoint_create(checkpoint, target, 0, $0)
        }
    }

    /// Adds the files of a `SortedFileWriter`, atomically, and replaces existing keys. The files
    /// are moved, and must be on the disk of the database.
    package func ingest(_ paths: [String], in family: ColumnFamily) throws(StoreError) {
        let ingestOptions = unsafe rocksdb_ingestexternalfileoptions_create()
        defer { unsafe rocksdb_ingestexternalfileoptions_destroy(ingestOptions) }
        unsafe rocksdb_ingestexternalfileoptions_set_move_files(ingestOptions, 1)
        // Existing snapshots don't see the ingested keys.
        unsafe rocksdb_ingestexternalfileoptions_set_snapshot_consistency(ingestOptions, 1)
        // The ingested files may overlap existing keys and override them. Overlapping keys in
        // memory are flushed first.
        unsafe rocksdb_ingestexternalfileoptions_set_allow_global_seqno(ingestOptions, 1)
        unsafe rocksdb_ingestexternalfileoptions_set_allow_blocking_flush(ingestOptions, 1)
        try unsafe checked("ingest \(paths.count) files into \(path)") { message in
            unsafe withCStrings(paths) { paths in
                unsafe rocksdb_ingest_external_file_cf(
                    handle, native(family), paths, paths.count, ingestOptions, message)
            }
        }
    }

    /// Rewrites the keys from `lower` to `upper` (empty: no bound) into the last level, dropping
    /// deleted and overwritten values. The C API reports no errors; see `backgroundErrorCount`.
    package func compact(
        in family: ColumnFamily, from lower: RawSpan = RawSpan(), to upper: RawSpan = RawSpan()
    ) {
        let compactOptions = unsafe rocksdb_compactoptions_create()
        defer { unsafe rocksdb_compactoptions_destroy(compactOptions) }
        // Automatic compactions continue meanwhile.
        unsafe rocksdb_compactoptions_set_exclusive_manual_compaction(compactOptions, 0)
        unsafe lower.withChars { lowerStart, lowerCount in
            unsafe upper.withChars { upperStart, upperCount in
                unsafe rocksdb_compact_range_cf_opt(
                    handle, native(family), compactOptions, lowerCount == 0 ? nil : lowerStart,
                    lowerCount, upperCount == 0 ? nil : upperStart, upperCount)
            }
        }
    }
}
