internal import Cluster
package import Crypto
internal import KeyValue
internal import Replication
package import Schema

// File contents in backups. A backup needs every chunk that its states or its logs refer to. That
// covers all files at any moment between the backup's earliest time and its latest time.
extension BackupArchive {
    /// All chunks that a backup needs, whether or not they are in the store.
    package func chunks(of manifest: BackupManifest) throws(BackupError) -> Set<Digest> {
        var chunks = ChunkSet()
        try add(manifest, to: &chunks)
        return chunks.ids
    }

    /// Chunks of unfinished uploads and of deleted files, which no node had.
    package func absentChunks(of manifest: BackupManifest) throws(BackupError) -> Set<Digest> {
        guard let absent = manifest.absent else { return [] }
        return Set(Digest.split(try blob(absent.sum.array)))
    }

    /// Records the absent chunks in a manifest.
    package func note(
        absent chunks: [Digest], in manifest: inout BackupManifest
    ) throws(BackupError) {
        guard !chunks.isEmpty else { return }
        let bytes = chunks.flatMap(\.array)
        let sum = try put(bytes)
        manifest.absent = BackupBlob(sum: FixedBytes(array: sum), byteCount: UInt64(bytes.count))
    }

    /// Collects the chunks of several backups, and reads each shared blob only once.
    struct ChunkSet {
        var ids: Set<Digest> = []
        fileprivate var blobs: Set<[UInt8]> = []
    }

    func add(_ manifest: BackupManifest, to chunks: inout ChunkSet) throws(BackupError) {
        let references = BackupRowScanner(keysFrom: StateMachineFactory.referencePrefix)
        for group in manifest.groups where StateMachineFactory.hasDrives(group.group) {
            for list in group.chunks where chunks.blobs.insert(list.sum.array).inserted {
                chunks.ids.formUnion(Digest.split(try blob(list.sum.array)))
            }
            var keyBefore: [UInt8] = []
            for block in try blocks(of: group) {
                defer { keyBefore = block.keyLast }
                guard references.areExpected(after: keyBefore, through: block.keyLast),
                    chunks.blobs.insert(block.sum.array).inserted
                else { continue }
                let body = try blob(block.sum.array)
                do throws(RestoreError) {
                    try references.forEach(in: body, of: group.group) { rest in
                        chunks.ids.formUnion(Digest.split(Array(rest.prefix(Digest.byteCount))))
                    }
                } catch { throw .damaged("\(error)") }
            }
        }
    }
}

extension Digest {
    /// Splits concatenated digests of 32 bytes each.
    fileprivate static func split(_ bytes: [UInt8]) -> [Digest] {
        stride(from: 0, through: bytes.count - byteCount, by: byteCount).map { start in
            Digest(bytes: .init { bytes[start + $0] })
        }
    }
}
