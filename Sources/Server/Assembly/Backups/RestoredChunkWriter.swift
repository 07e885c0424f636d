internal import Backup
internal import Chunks
internal import Cluster
internal import Crypto
internal import KeyValue
internal import Replication
internal import Schema
internal import Storage
internal import World

/// Writes the chunks of restored files to the node's own disk.
struct RestoredChunkWriter {
    private let store: ChunkStore
    private let archive: BackupArchive
    private let clock: any Clock
    private var waiting: [ChunkBuffer] = []
    private var waitingByteCount = 0
    /// Chunks that the backup lacks.
    private(set) var missing: Set<Digest> = []

    /// Restored chunks are made durable in batches of this many bytes.
    private static let byteCountAtOnce = 16 << 20

    init(
        _ archive: BackupArchive, to disk: StorageNode.Disk, clock: any Clock, _ limits: NodeLimits
    ) throws {
        self.clock = clock
        store = try ChunkStore(
            files: disk.files, index: disk.openIndex(), limits.storageNode.chunks)
        self.archive = archive
    }

    /// Restores the chunks that the restored drives refer to, unless a standby has stored them.
    /// Records missing chunks instead of failing, because the other files are intact.
    mutating func restore(_ manifest: BackupManifest, in state: some StoreReader) throws {
        var chunks: Set<Digest> = []
        for group in manifest.groups.map(\.group) where StateMachineFactory.hasDrives(group) {
            let range = GroupKeys(group: group).machineRows(
                from: StateMachineFactory.referencePrefix)
            try state.scan(range) { key, _ in
                let start = range.lower.count
                if let id = Digest(copying: key.extracting(start..<start + Digest.byteCount)) {
                    chunks.insert(id)
                }
                return true
            }
        }
        for blob in archive.blobs(store.lacking(chunks.sorted()).map(\.array)) {
            let id = Digest(array: blob.sum)
            do throws(BackupError) { add(try blob.bytes.get(), id) } catch {
                guard case .damaged = error else { throw error }
                missing.insert(id)
            }
            if waitingByteCount >= Self.byteCountAtOnce { try write() }
        }
        try write()
        try store.checkpoint()
    }

    private mutating func add(_ bytes: [UInt8], _ id: Digest) {
        waiting.append(ChunkBuffer(id, copying: bytes))
        waitingByteCount += bytes.count
    }

    private mutating func write() throws {
        let time = clock.wallTime().stored
        do throws(ChunkError) { try store.write(waiting, at: time) } catch {
            if case .full = error { throw RestoreError.noRoom }
            throw error
        }
        (waiting, waitingByteCount) = ([], 0)
    }
}

extension ChunkBuffer {
    convenience init(_ id: Digest, copying bytes: [UInt8]) {
        self.init(id, in: AlignedBuffer(capacity: Self.capacity(for: bytes.count)))
        _ = unsafe append(bytes.span.bytes)
    }
}

extension ChunkStore {
    /// The given chunks that aren't stored. This doesn't read the disk.
    func lacking(_ ids: [Digest]) -> [Digest] {
        zip(ids, inventory.byteCounts(of: ids, at: 0)).filter { $1 == nil }.map(\.0)
    }
}
