internal import Chunks
internal import Crypto
internal import KeyValue
internal import World

/// Writes chunks to a node's disk, on a serial executor that may block. Reads run on other
/// executors (`AsyncChunkReader`).
actor AsyncChunkWriter {
    private let lane: any Lane
    private var store: ChunkStore?
    private var owed: HintedHandoffQueue?

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(on lane: any Lane) {
        self.lane = lane
    }

    /// Opens the store, which runs crash recovery. Returns a reader for each reading executor.
    func open(
        _ disk: StorageNode.Disk, _ settings: ChunkStore.Settings, readers lanes: [any Lane]
    ) throws(ChunkError) -> ([AsyncChunkReader], ChunkInventory) {
        let index: any Store
        do throws(StoreError) { index = try disk.openIndex() } catch { throw .index(error) }
        let store = try ChunkStore(files: disk.files, index: index, settings)
        try store.retire(volumesNamed: disk.retiredVolumes)
        self.store = store
        owed = HintedHandoffQueue(index)
        return (lanes.map { AsyncChunkReader(store.reader(), on: $0) }, store.inventory)
    }

    /// All of the chunks are durable when this returns.
    func write(_ chunks: [ChunkBuffer]) throws(ChunkError) { try store?.write(chunks, at: time) }

    /// Writes a chunk in slices, so that other writes can run in between. Returns false if nothing
    /// was stored, and the caller must use `write`.
    func writeInSlices(_ chunk: ChunkBuffer) async throws(ChunkError) -> Bool {
        guard try store?.beginSlices(of: chunk) == true else { return false }
        while let outcome = try store?.writeSlice() {
            guard outcome == .unfinished else { return outcome == .stored }
            await lane.sleep(ForegroundLoad.slicePause)
        }
        return false
    }

    func restoreBlockChecksums(of chunk: ChunkBuffer) throws(ChunkError) {
        try store?.restoreBlockChecksums(of: chunk)
    }

    /// Replaces an unreadable replica.
    func replace(_ chunk: ChunkBuffer) throws(ChunkError) {
        try store?.write([chunk], at: time, areReplaced: true)
    }

    func remove(_ chunks: [Digest]) throws(ChunkError) { try store?.remove(chunks) }

    func checkpoint() throws(ChunkError) { try store?.checkpoint() }

    /// Checks the disk. Returns the error that took it out of service, or nil if it is healthy.
    func probe() -> ChunkError? {
        store?.probe()
        return store?.failure
    }

    var digests: PartitionDigests { store?.digests ?? PartitionDigests() }

    /// The free space that is available for chunks.
    var byteCountFree: Int { store?.byteCountFree ?? 0 }

    /// Nanoseconds since 1970, by this machine's clock.
    private var time: UInt64 { lane.time }

    // MARK: Garbage

    func condemn(_ chunks: [Digest], for duration: Duration) throws(ChunkError) -> [UInt64] {
        let time = time
        return try store?.condemn(chunks, at: time, until: time + UInt64(duration.nanoseconds))
            ?? []
    }

    func delete(_ chunks: [(id: Digest, number: UInt64)]) throws(ChunkError) {
        try store?.delete(chunks, at: time)
    }

    func deleted(
        olderThan age: Duration, after last: Digest?
    ) throws(ChunkError) -> (due: [Digest], count: Int, byteCount: Int) {
        let time = time
        let end = time - min(time, UInt64(age.nanoseconds))
        return try store?.deleted(before: end, after: last) ?? ([], 0, 0)
    }

    func purge(_ chunks: [Digest]) throws(ChunkError) { try store?.purge(chunks) }

    // MARK: Retiring volumes

    var byteCountToRetire: Int? { store?.byteCountToRetire }
    var missingVolumes: [String] { store?.missingVolumes ?? [] }

    func continueRetirement() throws(ChunkError) -> ChunkStore.RetirementStep {
        try store?.continueRetirement(at: time) ?? .finished
    }

    // MARK: Scrubbing

    func verification() throws(ChunkError) -> ChunkScrubProgress {
        try store?.verification() ?? ChunkScrubProgress(last: nil, began: time)
    }

    /// Saves the scrub's progress. If `last` is nil, a new scrub begins.
    func verified(through last: Digest?, since began: UInt64) throws(ChunkError) {
        try store?.put(ChunkScrubProgress(last: last, began: last == nil ? time : began))
    }

    // MARK: Owed replicas

    func owe(_ chunk: Digest, to node: UInt64) throws(ChunkError) {
        try owed?.add(chunk, for: node)
    }

    func paid(_ chunk: Digest, to node: UInt64) throws(ChunkError) {
        try owed?.remove(chunk, for: node)
    }

    func owedReplicas(countMax: Int) throws(ChunkError) -> [(node: UInt64, chunk: Digest)] {
        try owed?.list(countMax: countMax) ?? []
    }
}

/// Reads chunks on its own serial executor, which may block.
actor AsyncChunkReader {
    private let lane: any Lane
    private let reader: ChunkReader

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(_ reader: ChunkReader, on lane: any Lane) {
        self.reader = reader
        self.lane = lane
    }

    func read(
        _ id: Digest, _ pool: BufferPool, evenIfDeleted: Bool = false, inSlices: Bool = false
    ) async throws(ChunkError) -> ChunkBuffer? {
        let reading = try reader.begin(id, evenIfDeleted: evenIfDeleted) {
            pool.buffer(capacity: $0) ?? AlignedBuffer(capacity: $0)
        }
        guard let reading else { return nil }
        while inSlices, reader.readSlice(of: reading) {
            await lane.sleep(ForegroundLoad.slicePause)
        }
        return try reader.finish(reading)
    }

    /// Returns nil if the range can't be read without the rest of its chunk.
    func read(_ range: Range<Int>, of id: Digest, _ pool: BufferPool) -> ChunkBytes? {
        reader.read(range, of: id) { pool.buffer(capacity: $0) ?? AlignedBuffer(capacity: $0) }
            .map { ChunkBytes(buffer: $0.buffer, range: $0.range) }
    }

    /// Reads and verifies a range, and calls `whenDone` on the reader's lane; with nil after any
    /// failure.
    nonisolated func start(
        _ range: Range<Int>, of id: Digest, isWhole: Bool, isCached: Bool, _ pool: BufferPool,
        whenDone: @escaping @Sendable (ChunkBytes?) -> Void
    ) {
        lane.run {
            whenDone(
                self.assumeIsolated {
                    isWhole
                        ? $0.readWhole(id, isCached: isCached, pool) : $0.read(range, of: id, pool)
                })
        }
    }

    private func readWhole(_ id: Digest, isCached: Bool, _ pool: BufferPool) -> ChunkBytes? {
        let makeBuffer = { pool.buffer(capacity: $0) ?? AlignedBuffer(capacity: $0) }
        let chunk =
            isCached
            ? reader.readCached(id, into: makeBuffer) : try? reader.read(id, into: makeBuffer)
        return chunk.map { ChunkBytes(buffer: $0.storage.buffer, range: $0.storage.range) }
    }

    func state(of id: Digest) throws(ChunkError) -> StoredChunk { try reader.state(of: id) }

    func list(
        after id: Digest?, through last: Digest?, countMax: Int
    ) throws(ChunkError) -> [(Digest, Int)] {
        try reader.list(after: id, through: last, countMax: countMax)
    }
}

/// The replicas that this node must still send to other owners (hinted handoff). They are kept in
/// the index's store:
///
///     03 node (8 bytes, big-endian) chunk (32 bytes)   → nothing
///
/// If this is lost with the index, the comparison of partitions finds the missing replicas.
struct HintedHandoffQueue {
    private let store: any Store

    init(_ store: any Store) {
        self.store = store
    }

    func add(_ chunk: Digest, for node: UInt64) throws(ChunkError) {
        try change { $0.put(Self.key(chunk, node), []) }
    }

    func remove(_ chunk: Digest, for node: UInt64) throws(ChunkError) {
        try change { $0.remove(Self.key(chunk, node)) }
    }

    private func change(_ body: (inout WriteBatch) -> Void) throws(ChunkError) {
        var batch = WriteBatch()
        body(&batch)
        do throws(StoreError) { try store.write(batch) } catch { throw .index(error) }
    }

    func list(countMax: Int) throws(ChunkError) -> [(node: UInt64, chunk: Digest)] {
        var found: [(UInt64, Digest)] = []
        do throws(StoreError) {
            try store.scan(KeyRange(prefix: [3])) { key, _ in
                var reader = KeyReader([UInt8](copying: key)[1...])
                guard let node = reader.fixed(), let chunk = Digest(copying: key.extracting(9...))
                else { return true }
                found.append((node, chunk))
                return found.count < countMax
            }
        } catch { throw .index(error) }
        return found
    }

    private static func key(_ chunk: Digest, _ node: UInt64) -> [UInt8] {
        var key: [UInt8] = [3]
        key.append(fixed: node)
        return key + chunk.array
    }
}
