internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement
internal import World

/// Writes pieces to one disk, on a serial executor that may block. Reads run on other
/// executors (`AsyncChunkReader`).
actor AsyncChunkWriter {
    let lane: DiskLane
    private let clock: any Clock
    private var opened: DiskStores?

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.base.asUnownedSerialExecutor()
    }

    init(on lane: DiskLane, clock: (any Clock)?) {
        self.lane = lane
        self.clock = clock ?? lane.base.clock
    }

    private var stores: DiskStores {
        guard let opened else { preconditionFailure("the disk is opened first") }
        return opened
    }

    /// Opens the stores, which runs crash recovery. Each gets a reader for each reading executor.
    func open(
        _ disk: StorageNode.Disk, _ settings: ChunkStore.Settings, _ numbers: DeletionMarkNumbers,
        readers lanes: [DiskLane]
    ) throws(ChunkError) -> (readers: [PieceKind: [AsyncChunkReader]], inventory: ChunkInventory) {
        opened = try DiskStores(disk, settings, numbers: numbers, at: clock.time)
        var readers: [PieceKind: [AsyncChunkReader]] = [:]
        for (kind, store) in stores.all {
            readers[kind] = lanes.map { AsyncChunkReader(store.reader(), on: $0) }
        }
        return (readers, stores.replicas.inventory)
    }

    var missingVolumes: [String] { stores.missingVolumes }

    /// All of the pieces are durable when this returns.
    nonisolated func write(
        _ chunks: [ChunkBuffer], _ kind: PieceKind, areReplaced: Bool = false
    ) async throws(StorageError) {
        try await withStores {
            try $0.open(kind, at: $1).write(chunks, at: $1, areReplaced: areReplaced)
        }
    }

    /// Writes a piece in slices, so that other writes can run in between. Returns false if nothing
    /// was stored, and the caller must use `write`.
    nonisolated func writeInSlices(
        _ chunk: ChunkBuffer, _ kind: PieceKind
    ) async throws(StorageError) -> Bool {
        do throws(ChunkError) {
            return try await lane.callInSteps { try await self.writeSlices(chunk, kind) }
        } catch { throw StorageError(error) }
    }

    private func writeSlices(_ chunk: ChunkBuffer, _ kind: PieceKind) async throws -> Bool {
        guard let store = stores[kind], try store.beginSlices(of: chunk, at: clock.time) else {
            return false
        }
        while true {
            let outcome = try store.writeSlice()
            guard outcome == .unfinished else { return outcome == .stored }
            await lane.base.sleep(ForegroundLoad.slicePause)
        }
    }

    /// Returns nil if the disk hangs.
    nonisolated func look<Answer: Sendable>(
        _ body: @escaping @Sendable (DiskStores) -> Answer?
    ) async -> Answer? {
        try? await withStores { stores, _ in body(stores) }
    }

    /// Runs `body` with the stores and the time, in nanoseconds since 1970.
    nonisolated func withStores<Answer: Sendable>(
        _ body: @escaping @Sendable (DiskStores, UInt64) throws -> Answer
    ) async throws(StorageError) -> Answer {
        do throws(ChunkError) {
            return try await lane.call {
                try self.assumeIsolated { try body($0.stores, $0.clock.time) }
            }
        } catch { throw StorageError(error) }
    }

    /// Returns nil if the disk has no store of this kind.
    nonisolated func withStore<Answer: Sendable>(
        _ kind: PieceKind, _ body: @escaping @Sendable (ChunkStore, UInt64) throws -> Answer
    ) async throws(StorageError) -> Answer? {
        try await withStores { stores, time in try stores[kind].map { try body($0, time) } }
    }
}

/// Reads chunks on its own serial executor, which may block.
actor AsyncChunkReader {
    let lane: DiskLane
    private let reader: ChunkReader

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.base.asUnownedSerialExecutor()
    }

    init(_ reader: ChunkReader, on lane: DiskLane) {
        self.reader = reader
        self.lane = lane
    }

    nonisolated func read(
        _ id: Digest, _ pool: BufferPool, evenIfDeleted: Bool = false, inSlices: Bool = false
    ) async throws(ChunkError) -> ChunkBuffer? {
        if inSlices, !evenIfDeleted {
            return try await lane.callInSteps { try await self.readSlices(id, pool) }
        }
        return try await withReader { reader in
            try reader.read(id, evenIfDeleted: evenIfDeleted) {
                pool.buffer(capacity: $0) ?? AlignedBuffer(capacity: $0)
            }
        }
    }

    private func readSlices(_ id: Digest, _ pool: BufferPool) async throws -> ChunkBuffer? {
        let reading = try reader.begin(id, evenIfDeleted: false) {
            pool.buffer(capacity: $0) ?? AlignedBuffer(capacity: $0)
        }
        guard let reading else { return nil }
        while reader.readSlice(of: reading) { await lane.base.sleep(ForegroundLoad.slicePause) }
        return try reader.finish(reading)
    }

    /// Returns nil if the range can't be read without the rest of its chunk.
    nonisolated func read(_ range: Range<Int>, of id: Digest, _ pool: BufferPool) async
        -> ChunkBytes?
    {
        try? await lane.call { self.assumeIsolated { $0.readPart(range, of: id, pool) } }
    }

    private func readPart(_ range: Range<Int>, of id: Digest, _ pool: BufferPool) -> ChunkBytes? {
        reader.read(range, of: id) { pool.buffer(capacity: $0) ?? AlignedBuffer(capacity: $0) }
            .map { ChunkBytes(buffer: $0.buffer, range: $0.range) }
    }

    /// Reads and verifies a range, and calls `whenDone` on the reader's lane; with nil after any
    /// failure.
    nonisolated func start(
        _ range: Range<Int>, of id: Digest, isWhole: Bool, isCached: Bool, _ pool: BufferPool,
        whenDone: @escaping @Sendable (ChunkBytes?) -> Void
    ) {
        lane.beginWork()
        lane.base.run {
            defer { self.lane.endWork() }
            whenDone(
                self.assumeIsolated {
                    isWhole
                        ? $0.readWhole(id, isCached: isCached, pool)
                        : $0.readPart(range, of: id, pool)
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
    nonisolated func query<Answer: Sendable>(
        _ body: @escaping @Sendable (ChunkReader) throws -> Answer
    ) async throws(StorageError) -> Answer {
        do throws(ChunkError) { return try await withReader(body) } catch {
            throw StorageError(error)
        }
    }

    private nonisolated func withReader<Answer: Sendable>(
        _ body: @escaping @Sendable (ChunkReader) throws -> Answer
    ) async throws(ChunkError) -> Answer {
        try await lane.call { try self.assumeIsolated { try body($0.reader) } }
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
