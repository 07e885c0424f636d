internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement
internal import World

/// Writes pieces to one disk, on a serial executor that may block. Reads run on other
/// executors (`AsyncChunkReader`).
actor AsyncChunkWriter {
    private let lane: any Lane
    private var opened: DiskStores?

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(on lane: any Lane) {
        self.lane = lane
    }

    private var stores: DiskStores {
        guard let opened else { preconditionFailure("the disk is opened first") }
        return opened
    }

    /// Opens the stores, which runs crash recovery. Each gets a reader for each reading executor.
    func open(
        _ disk: StorageNode.Disk, _ settings: ChunkStore.Settings, _ numbers: DeletionMarkNumbers,
        readers lanes: [any Lane]
    ) throws(ChunkError) -> (readers: [PieceKind: [AsyncChunkReader]], inventory: ChunkInventory) {
        opened = try DiskStores(disk, settings, numbers: numbers, at: lane.time)
        var readers: [PieceKind: [AsyncChunkReader]] = [:]
        for (kind, store) in stores.all {
            readers[kind] = lanes.map { AsyncChunkReader(store.reader(), on: $0) }
        }
        return (readers, stores.replicas.inventory)
    }

    /// All of the pieces are durable when this returns.
    func write(
        _ chunks: [ChunkBuffer], _ kind: PieceKind, areReplaced: Bool = false
    ) throws(StorageError) {
        try withStores { try $0.open(kind, at: $1).write(chunks, at: $1, areReplaced: areReplaced) }
    }

    /// Writes a piece in slices, so that other writes can run in between. Returns false if nothing
    /// was stored, and the caller must use `write`.
    func writeInSlices(_ chunk: ChunkBuffer, _ kind: PieceKind) async throws(StorageError) -> Bool {
        guard try withStore(kind, { try $0.beginSlices(of: chunk, at: $1) }) == true else {
            return false
        }
        while true {
            let outcome = try withStore(kind) { store, _ in try store.writeSlice() }
            guard outcome == .unfinished else { return outcome == .stored }
            await lane.sleep(ForegroundLoad.slicePause)
        }
    }

    func look<Answer: Sendable>(_ body: @Sendable (DiskStores) -> Answer) -> Answer { body(stores) }

    /// Runs `body` with the stores and the time, in nanoseconds since 1970.
    func withStores<Answer: Sendable>(
        _ body: @Sendable (DiskStores, UInt64) throws -> Answer
    ) throws(StorageError) -> Answer {
        try StorageError.translating { try body(stores, lane.time) }
    }

    /// Returns nil if the disk has no store of this kind.
    func withStore<Answer: Sendable>(
        _ kind: PieceKind, _ body: @Sendable (ChunkStore, UInt64) throws -> Answer
    ) throws(StorageError) -> Answer? {
        guard let store = stores[kind] else { return nil }
        return .some(try StorageError.translating { try body(store, lane.time) })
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

    /// Runs a query of the index.
    func query<Answer: Sendable>(
        _ body: @Sendable (ChunkReader) throws -> Answer
    ) throws(StorageError) -> Answer {
        try StorageError.translating { try body(reader) }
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
