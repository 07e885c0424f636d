package import Chunks
package import Crypto
package import KeyValue
internal import Placement
package import Schema
internal import Synchronization
package import World

/// A storage node: keeps chunks on its disk, and serves them to gateways and other storage nodes.
///
/// 1. `store` returns when the chunk is durable. Chunks that arrive during a write form the next
///    batch.
/// 2. Callers that know only an older placement are refused: they might write to former owners only.
/// 3. Chunks in flight use buffers from one pool. When the pool is exhausted, callers are told to
///    retry.
/// 4. A node whose disk has failed confirms no chunk, so its replicas don't count. It still lists
///    and reads them, because it may have the last one.
package actor StorageNode {
    package struct Settings: Sendable {
        package var chunks = ChunkStore.Settings()
        /// The memory limit for chunks in flight.
        package var byteCountMax = 128 << 20
        /// The number of executors that read chunks for user requests. Repair and scrub share one
        /// more.
        package var readerCount = 2
        /// The number of chunks in a page of a partition's list.
        package var listCountMax = 1_000
        /// The size of the pieces in which the node sends a chunk.
        package var pieceByteCount = StorageFrame.pieceByteCount

        package init() {}
    }

    /// The folder of the chunks, and how to open the index beside it.
    package struct Disk: Sendable {
        package let files: any FileSystem
        package let openIndex: @Sendable () throws(StoreError) -> any Store
        /// The names of the volume files that maintenance empties and removes.
        package var retiredVolumes: [String] = []

        package init(
            _ files: any FileSystem,
            openIndex: @escaping @Sendable () throws(StoreError) -> any Store
        ) {
            self.files = files
            self.openIndex = openIndex
        }
    }

    let node: UInt64
    let lane: any Lane
    let settings: Settings
    package nonisolated let pool: BufferPool
    package nonisolated let demand: ForegroundLoad
    private let disk: AsyncChunkWriter
    package nonisolated let inventory: ChunkInventory
    private let readers: [AsyncChunkReader]
    private let readerLast = Atomic(0)
    private let maintenanceReader: AsyncChunkReader
    private(set) var epoch: UInt64 = 0
    /// When this node's lease expires, after which other nodes may consider it lost. Nil means no
    /// expiry.
    private var servesUntil: Instant?
    private var waiting: [PendingChunkWrite] = []
    private var isWriting = false
    /// The bytes written since the last checkpoint, which recovery must scan after a crash.
    private(set) var byteCountUnsaved = 0
    /// Replicas that could not be read, and are to be replaced.
    private var damaged: Set<Digest> = []
    /// Chunks of files that a read through this node has found on no owner.
    private(set) var lostChunks: Set<Digest> = []
    /// The error that took the disk out of service (rule 4).
    package private(set) var diskFailure: String?
    var callers: [ObjectIdentifier: InboundStorageConnection] = [:]
    var listener: (any Listener)?
    var frame = StorageFrame()
    private(set) var problems: @Sendable () async -> NodeProblems = { NodeProblems() }
    private(set) var indexService: @Sendable ([UInt8]) async -> [UInt8]? = { _ in nil }

    private struct PendingChunkWrite {
        let chunk: ChunkBuffer
        let whenStored: CheckedContinuation<StorageError?, Never>
    }

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    private init(
        _ node: UInt64, _ lane: any Lane, _ disk: AsyncChunkWriter, _ inventory: ChunkInventory,
        _ readers: [AsyncChunkReader], maintenanceReader: AsyncChunkReader, _ settings: Settings
    ) {
        self.node = node
        self.lane = lane
        self.settings = settings
        self.disk = disk
        self.inventory = inventory
        self.readers = readers
        self.maintenanceReader = maintenanceReader
        demand = ForegroundLoad(by: lane.clock)
        pool = BufferPool(byteCountMax: settings.byteCountMax)
    }

    /// Opens the disk, recovers it after a crash, and returns the running node.
    package static func start(
        _ node: UInt64, _ disk: Disk, on lane: any Lane, makeLane: World.LaneFactory,
        _ settings: Settings = Settings()
    ) async throws -> StorageNode {
        let writer = AsyncChunkWriter(on: try makeLane("chunks", true))
        let lanes = try (0..<settings.readerCount).map { try makeLane("chunk-reader-\($0)", true) }
        let maintenanceLane = try makeLane("chunk-repair", true)
        let (readers, inventory) = try await writer.open(
            disk, settings.chunks, readers: lanes + [maintenanceLane])
        return StorageNode(
            node, lane, writer, inventory, Array(readers.dropLast()),
            maintenanceReader: readers[lanes.count],
            settings)
    }

    /// Advances the node's placement epoch. Callers with an older epoch are then refused (rule 2).
    package func follow(_ epoch: UInt64) { self.epoch = max(self.epoch, epoch) }

    /// Closes the connections of nodes that the cluster has removed.
    package func closeRemovedPeers(_ isMember: (any MessageConnection) -> Bool) {
        for caller in callers.values where !isMember(caller.link) { caller.link.close() }
    }

    /// Sets the callback that lists this process's health problems, which gateways fetch for
    /// administrators.
    package func setProblemSource(_ problems: @escaping @Sendable () async -> NodeProblems) {
        self.problems = problems
    }

    /// Sets the callback that answers requests to this process's search indexes.
    package func setIndexService(_ service: @escaping @Sendable ([UInt8]) async -> [UInt8]?) {
        indexService = service
    }

    package func serve(until end: Instant) { servesUntil = end }

    /// Rule 2: callers with an older placement epoch are refused.
    func check(_ epoch: UInt64) throws(StorageError) {
        try checkDisk()
        if let servesUntil, lane.clock.now() >= servesUntil {
            throw StorageError(
                .refused(.behind),
                "node \(node) hasn't heard from the control group for too long; the network or most "
                    + "metadata nodes are down")
        }
        guard epoch >= self.epoch else {
            throw StorageError(
                .refused(.stale), "node \(node) works with placement \(self.epoch), not \(epoch)")
        }
    }

    /// Throws if the disk has failed (rule 4).
    func checkDisk() throws(StorageError) {
        guard let diskFailure else { return }
        throw StorageError(.refused(.disk), "the disk of node \(node) has failed: \(diskFailure)")
    }

    /// Checks the disk's health. Call this every second.
    package func probeDisk() async {
        diskFailure = await disk.probe().map { String("\($0)".prefix(250)) }
    }

    // MARK: Storing

    /// Returns when the chunk is durable (rule 1).
    func store(
        _ chunk: ChunkBuffer, _ epoch: UInt64, isThrottled: Bool = false
    ) async throws(StorageError) {
        try check(epoch)
        var isStored = false
        do throws(ChunkError) {
            if isThrottled { isStored = try await disk.writeInSlices(chunk) }
        } catch { throw StorageError(error) }
        if isStored {
            byteCountUnsaved += chunk.byteCount
        } else {
            let error = await withCheckedContinuation { continuation in
                waiting.append(PendingChunkWrite(chunk: chunk, whenStored: continuation))
                writeNext()
            }
            if let error { throw error }
        }
        // Check the placement epoch again: during the write, a new owner of the partition may have
        // listed its chunks and missed this one.
        try check(epoch)
    }

    private func writeNext() {
        guard !isWriting, !waiting.isEmpty else { return }
        isWriting = true
        Task(executorPreference: lane) { await self.writeGroup() }
    }

    private func writeGroup() async {
        let group = waiting
        waiting = []
        var failure: StorageError?
        do throws(ChunkError) { try await disk.write(group.map(\.chunk)) } catch {
            failure = StorageError(error)
        }
        byteCountUnsaved += group.reduce(0) { $0 + $1.chunk.byteCount }
        isWriting = false
        for waiting in group { waiting.whenStored.resume(returning: failure) }
        writeNext()
    }

    // MARK: Reading

    /// The reader whose turn it is to serve a user request.
    nonisolated var reader: AsyncChunkReader {
        readers[readerLast.add(1, ordering: .relaxed).newValue % readers.count]
    }

    /// Reads and verifies a range of a chunk. The result has a checksum if it is the whole chunk.
    func read(
        _ range: Range<Int>, of id: Digest, for purpose: ReadPurpose, into pool: BufferPool? = nil
    ) async throws(StorageError) -> (bytes: ChunkBytes, checksum: UInt32?) {
        let isPart =
            purpose == .request && inventory.byteCounts(of: [id], at: lane.time) != [range.count]
        if isPart, let bytes = await reader.read(range, of: id, pool ?? self.pool) {
            demand.countRequest()
            return (bytes, nil)
        }
        let chunk = try await read(id, for: purpose, into: pool)
        guard range.upperBound <= chunk.byteCount else { throw .malformed }
        // If this fails, the next read of a range takes the whole chunk again.
        if isPart, chunk.hasSeveralBlocks { try? await disk.restoreBlockChecksums(of: chunk) }
        let start = chunk.storage.range.lowerBound + range.lowerBound
        let bytes = ChunkBytes(buffer: chunk.storage.buffer, range: start..<start + range.count)
        return (bytes, range.count == chunk.byteCount ? chunk.checksum : nil)
    }

    /// Reads a chunk and verifies its checksum. With `revives`, a deleted chunk that is not purged
    /// yet is stored again, because files may refer to it after a restore or a recovery.
    func read(
        _ id: Digest, revives: Bool = true, for purpose: ReadPurpose, into pool: BufferPool? = nil
    ) async throws(StorageError) -> ChunkBuffer {
        let pool = pool ?? self.pool
        if purpose == .request { demand.countRequest() }
        let reader = purpose == .request ? reader : maintenanceReader
        let inSlices = demand.throttles(purpose)
        do throws(ChunkError) {
            if let chunk = try await reader.read(id, pool, inSlices: inSlices) { return chunk }
            if revives, let chunk = try await reader.read(id, pool, evenIfDeleted: true) {
                // Store the deleted chunk again. The read succeeds even if that fails on a full
                // disk.
                try? await disk.write([copy(of: chunk)])
                return chunk
            }
        } catch {
            if case .damaged = error { damaged.insert(id) }
            throw StorageError(error)
        }
        throw StorageError(.refused(.missing), "node \(node) has no chunk \(id)")
    }

    private func copy(of chunk: ChunkBuffer) -> ChunkBuffer {
        let capacity = ChunkBuffer.capacity(for: chunk.byteCount)
        let copy = ChunkBuffer(
            chunk.id, in: pool.buffer(capacity: capacity) ?? AlignedBuffer(capacity: capacity))
        _ = chunk.withBytes { copy.append($0) }
        return copy
    }

    func state(of id: Digest) async throws(StorageError) -> StoredChunk {
        do throws(ChunkError) { return try await reader.state(of: id) } catch {
            throw StorageError(error)
        }
    }

    /// Returns each chunk's length, or nil if it isn't stored here.
    func byteCounts(of ids: [Digest], _ epoch: UInt64) throws(StorageError) -> [Int?] {
        try check(epoch)
        return inventory.byteCounts(of: ids, at: lane.time)
    }

    /// Lists the chunks of a partition. This node must already know the caller's placement epoch,
    /// and so refuses writes under older epochs. The list therefore has every chunk that such
    /// writes could store here.
    func list(
        _ partition: Int, after id: Digest?, _ epoch: UInt64
    ) async throws(StorageError) -> (chunks: [(Digest, Int)], hasMore: Bool) {
        guard partition < PlacementTable.partitionCount else { throw .malformed }
        guard epoch <= self.epoch else {
            throw StorageError(
                .refused(.behind), "node \(node) doesn't know placement \(epoch) yet")
        }
        let countMax = settings.listCountMax
        let found: [(Digest, Int)]
        do throws(ChunkError) {
            found = try await maintenanceReader.list(
                after: id ?? Digest.last(before: partition),
                through: Digest.last(before: partition + 1), countMax: countMax)
        } catch { throw StorageError(error) }
        return (found, found.count == countMax)
    }

    /// Lists a page of all chunks, in hash order.
    func list(after id: Digest?, countMax: Int) async throws(StorageError) -> [(Digest, Int)] {
        do throws(ChunkError) {
            return try await maintenanceReader.list(after: id, through: nil, countMax: countMax)
        } catch { throw StorageError(error) }
    }

    /// The hashes of all chunks. Only for tests, because a disk may have millions.
    package func names() async -> [Digest] {
        ((try? await list(after: nil, countMax: .max)) ?? []).map(\.0)
    }

    // MARK: Repair

    var byteCountFree: Int {
        get async { await disk.byteCountFree }
    }

    package var digests: PartitionDigests {
        get async { await disk.digests }
    }

    /// Returns the partition digests, which other nodes take as proof that this node has the
    /// replicas. Throws if the disk has failed (rule 4).
    func confirmedDigests() async throws(StorageError) -> PartitionDigests {
        try checkDisk()
        return await disk.digests
    }

    /// The maximum number of lost chunks in a report.
    static let lostCountMax = 100

    func markLost(_ id: Digest) {
        if lostChunks.count < Self.lostCountMax { lostChunks.insert(id) }
    }

    func unmarkLost(_ id: Digest) { lostChunks.remove(id) }

    func takeDamaged() -> [Digest] {
        defer { damaged = [] }
        return damaged.sorted()
    }

    /// Replaces an unreadable replica.
    func replace(_ chunk: ChunkBuffer) async throws(StorageError) {
        do throws(ChunkError) { try await disk.replace(chunk) } catch { throw StorageError(error) }
    }

    /// Removes the local replicas of chunks that belong to other nodes in the placement `epoch`.
    func drop(_ chunks: [Digest], _ epoch: UInt64) async throws(StorageError) {
        try check(epoch)
        do throws(ChunkError) { try await disk.remove(chunks) } catch { throw StorageError(error) }
    }

    func verification() async throws(StorageError) -> ChunkScrubProgress {
        do throws(ChunkError) { return try await disk.verification() } catch {
            throw StorageError(error)
        }
    }

    func verified(through last: Digest?, since began: UInt64) async throws(StorageError) {
        do throws(ChunkError) { try await disk.verified(through: last, since: began) } catch {
            throw StorageError(error)
        }
    }

    // MARK: Retiring volumes

    /// Nil once the volumes of `Disk.retiredVolumes` are durably removed.
    package var byteCountToRetire: Int? {
        get async { await disk.byteCountToRetire }
    }

    /// The volume files that had chunks, and were absent at the start.
    package var missingVolumes: [String] {
        get async { await disk.missingVolumes }
    }

    func continueRetirement() async throws(StorageError) -> ChunkStore.RetirementStep {
        let step: ChunkStore.RetirementStep
        do throws(ChunkError) { step = try await disk.continueRetirement() } catch {
            throw StorageError(error)
        }
        if case .moved(let byteCount) = step { byteCountUnsaved += byteCount }
        if case .blocked(let chunks) = step { damaged.formUnion(chunks) }
        return step
    }

    // MARK: Garbage

    /// How long a chunk's deletion mark lasts if the chunk isn't deleted.
    private static let condemnationTime = Duration.seconds(86_400)

    func condemn(_ chunks: [Digest], _ epoch: UInt64) async throws(StorageError) -> [UInt64] {
        try check(epoch)
        do throws(ChunkError) {
            return try await disk.condemn(chunks, for: Self.condemnationTime)
        } catch { throw StorageError(error) }
    }

    func delete(
        _ chunks: [(id: Digest, number: UInt64)], _ epoch: UInt64
    ) async throws(StorageError) {
        try check(epoch)
        do throws(ChunkError) { try await disk.delete(chunks) } catch { throw StorageError(error) }
    }

    /// Returns a page of deleted chunks, and the totals of all deleted chunks.
    func deleted(
        olderThan age: Duration, after last: Digest?
    ) async throws(StorageError) -> (due: [Digest], count: Int, byteCount: Int) {
        do throws(ChunkError) { return try await disk.deleted(olderThan: age, after: last) } catch {
            throw StorageError(error)
        }
    }

    func purge(_ chunks: [Digest]) async throws(StorageError) {
        do throws(ChunkError) { try await disk.purge(chunks) } catch { throw StorageError(error) }
    }

    // MARK: Owed replicas

    func owe(_ chunk: Digest, to node: UInt64) async throws(StorageError) {
        do throws(ChunkError) { try await disk.owe(chunk, to: node) } catch {
            throw StorageError(error)
        }
    }

    func paid(_ chunk: Digest, to node: UInt64) async throws(StorageError) {
        do throws(ChunkError) { try await disk.paid(chunk, to: node) } catch {
            throw StorageError(error)
        }
    }

    func owedReplicas(countMax: Int) async throws(StorageError) -> [(node: UInt64, chunk: Digest)] {
        do throws(ChunkError) { return try await disk.owedReplicas(countMax: countMax) } catch {
            throw StorageError(error)
        }
    }

    // MARK: Maintenance

    /// Takes a checkpoint, which limits how much the next start must scan. Call this every few
    /// minutes, and before stopping.
    package func checkpoint() async throws(StorageError) {
        let byteCount = byteCountUnsaved
        do throws(ChunkError) { try await disk.checkpoint() } catch { throw StorageError(error) }
        byteCountUnsaved -= byteCount
    }
}

extension StorageError {
    init(_ error: ChunkError) {
        let code: StorageFailureCode =
            switch error {
            case .full: .full
            case .damaged: .damaged
            case .disk, .index: .disk
            }
        self.init(.refused(code), "\(error)")
    }
}

extension Digest {
    var partition: Int { PlacementTable.partition(bytes[0], bytes[1]) }

    /// The hash just before a partition's range; nil for the first partition.
    static func last(before partition: Int) -> Digest? {
        guard partition > 0 else { return nil }
        let start = partition << 4 - 1
        return Digest(
            bytes: .init { $0 == 0 ? UInt8(start >> 8) : $0 == 1 ? UInt8(start & 255) : 255 })
    }

    init(_ bytes: FixedBytes<32>) { self.init(bytes: bytes.bytes) }

    package var fixed: FixedBytes<32> { FixedBytes(bytes: bytes) }
}
