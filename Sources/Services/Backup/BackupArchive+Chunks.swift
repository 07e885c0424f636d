internal import Cluster
package import Crypto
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

    /// The chunks that a new backup needs and the store lacks. If the backup continues a complete
    /// one, the cost follows the new part of its logs.
    func chunksToCopy(for manifest: BackupManifest) throws(BackupError) -> [Digest] {
        var last = try lastReadable()
        if let found = last, try !isComplete(found) { last = nil }
        if let last, last.sharesStates(with: manifest), let absent = try? absentChunks(of: last) {
            let known = Set(last.groups.flatMap(\.chunks).map { $0.sum.array })
            let lists = manifest.groups.flatMap(\.chunks).map { $0.sum.array }
            var ids: Set<Digest> = []
            for (_, list) in blobs(lists.filter { !known.contains($0) }) {
                ids.formUnion(Digest.split(try list.get()))
            }
            let lacking = try missing(of: ids.subtracting(absent).sorted().map(\.array))
            // New chunks come first, so that the known absent ones don't use up the search for them.
            return lacking.map { Digest(array: $0) }.sorted() + absent.sorted()
        }
        let needed = try chunks(of: manifest)
        let stored = try sums(where: needed.contains)
        var wanted = needed.filter { !stored.contains($0.array) }
        if store.threads != nil {
            // A remote listing may still show chunks that a sweep has removed.
            let kept = try? last.map { try chunks(of: $0).subtracting(absentChunks(of: $0)) }
            let doubted = needed.subtracting(wanted).subtracting(kept ?? [])
            wanted.formUnion(try missing(of: doubted.map(\.array)).map { Digest(array: $0) })
        }
        return wanted.sorted()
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
            let lists = group.chunks.map { $0.sum.array }.filter {
                chunks.blobs.insert($0).inserted
            }
            for (_, list) in blobs(lists) { chunks.ids.formUnion(Digest.split(try list.get())) }
            var keyBefore: [UInt8] = []
            var sums: [[UInt8]] = []
            for block in try blocks(of: group) {
                defer { keyBefore = block.keyLast }
                guard references.areExpected(after: keyBefore, through: block.keyLast),
                    chunks.blobs.insert(block.sum.array).inserted
                else { continue }
                sums.append(block.sum.array)
            }
            for (_, block) in blobs(sums) {
                let body = try block.get()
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
