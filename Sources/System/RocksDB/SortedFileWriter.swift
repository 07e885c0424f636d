internal import CRocksDB
package import Encryption
package import KeyValue

/// Writes keys in ascending order into a file that `Database.ingest` adds to a database.
///
/// `@unchecked Sendable` because the writer has one owner and every use of it is `mutating`.
@safe package struct SortedFileWriter: ~Copyable, @unchecked Sendable {
    package let path: String
    private let handle: OpaquePointer
    private let options: NativeOptions

    /// Overwrites any file at `path`. `family` and `keys` are those of the ingesting database.
    package init(
        path: String, family: ColumnFamilyOptions, cache: BlockCache, keys: DataKeys? = nil
    ) throws(StoreError) {
        let options = try NativeOptions(family, cache: cache, keys: keys)
        let environment = unsafe rocksdb_envoptions_create()
        defer { unsafe rocksdb_envoptions_destroy(environment) }
        let handle: OpaquePointer = unsafe rocksdb_sstfilewriter_create(environment, options.handle)
        do throws(StoreError) {
            try unsafe checked("write \(path)") {
                unsafe rocksdb_sstfilewriter_open(handle, path, $0)
            }
        } catch {
            unsafe rocksdb_sstfilewriter_destroy(handle)
            throw error
        }
        self.path = path
        self.options = options
        unsafe self.handle = handle
    }

    deinit { unsafe rocksdb_sstfilewriter_destroy(handle) }

    package mutating func put(_ key: RawSpan, _ value: RawSpan) throws(StoreError) {
        try unsafe key.withChars { key, keyCount throws(StoreError) in
            try unsafe value.withChars { value, valueCount throws(StoreError) in
                try unsafe checked("write \(path)") {
                    unsafe rocksdb_sstfilewriter_put(handle, key, keyCount, value, valueCount, $0)
                }
            }
        }
    }

    /// Completes the file and syncs it. The file must not be empty.
    package consuming func finish() throws(StoreError) {
        try unsafe checked("complete \(path)") { unsafe rocksdb_sstfilewriter_finish(handle, $0) }
    }
}
