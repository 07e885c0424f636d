// References to chunks.
//
// 1. Each version with short content, and each page of a manifest, has a reference row for each of
//    its chunks. This includes running uploads and rows that wait to be swept.
// 2. A reference is written and removed in the same command as its version or page.
// 3. So this shard doesn't need a chunk that has no reference row. Adding or removing a reference
//    needs no knowledge of other references. That saves a mostly useless read for each chunk of
//    each file.
extension Transaction {
    /// Adds a reference row for each chunk of the version or manifest page at `key`.
    func addReferences(_ chunks: ChunkList, from key: [UInt8]) throws(Failure) {
        try chunks.forEachID { (id) throws(Failure) in
            try put(bytes: [], at: DriveKeys.reference(to: id, from: key), isNew: true)
        }
    }

    func dropReferences(_ chunks: ChunkList, from key: [UInt8]) throws(Failure) {
        try chunks.forEachID { (id) throws(Failure) in
            try remove(DriveKeys.reference(to: id, from: key))
        }
    }
}
