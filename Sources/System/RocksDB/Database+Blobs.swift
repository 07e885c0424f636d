internal import CRocksDB
internal import KeyValue

/// The garbage collection of blob files, which hold large values.
///
/// RocksDB's garbage collection copies the oldest blob files whether or not they have garbage. It
/// would copy a store that only grows again and again, so it is off until there is enough to free.
extension Database {
    /// Whether more than a tenth of the blob files' bytes belong to deleted values.
    func hasBlobGarbage(in family: ColumnFamily) -> Bool {
        let byteCount = integerProperty("rocksdb.live-blob-file-size", in: family) ?? 0
        let garbage = integerProperty("rocksdb.live-blob-file-garbage-size", in: family) ?? .max
        return garbage > byteCount / 10
    }

    func setBlobGarbageCollection(_ isOn: Bool, in family: ColumnFamily) throws(StoreError) {
        try unsafe checked("set the options of \(path)") { message in
            unsafe withCStrings(["enable_blob_garbage_collection"]) { names in
                unsafe withCStrings(["\(isOn)"]) { values in
                    unsafe rocksdb_set_options_cf(handle, native(family), 1, names, values, message)
                }
            }
        }
    }
}
