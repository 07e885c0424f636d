package import Chunks
internal import Coding
package import Crypto
internal import Placement
internal import Schema
package import World

/// The result of a chunk read: a range in a buffer.
package struct ChunkBytes: Sendable {
    package let buffer: AlignedBuffer
    package let range: Range<Int>
    /// The chunk's last use, in seconds since 1970. Only reads for maintenance have it.
    var lastUse: UInt32?
    /// Whether the bytes came from another zone, or from the cold store.
    var isFromAfar = false

    package var byteCount: Int { range.count }
}

// Storing and reading replicas.
//
// 1. A chunk is sent to all of its owners at once. The write succeeds when two have it on disk, or
//    one in a single-node cluster. During a placement change, it needs two owners in each table.
// 2. If an owner misses the write, the other owners record that they owe it a replica, and send it
//    later (hinted handoff).
// 3. A read tries the nearest owner first, and the next one as soon as that one fails or is slow.
extension StorageClient {
    /// Stores a chunk on a quorum of the nodes that own it (rule 1). After an error, some replicas
    /// may exist.
    package func store(_ chunk: ChunkBuffer, until deadline: Instant) async throws(StorageError) {
        while true {
            guard let view else {
                guard now < deadline else { throw Self.noPlacement }
                await newView(until: deadline)
                continue
            }
            do throws(StorageError) {
                return try await store(chunk, by: view, until: deadline)
            } catch {
                // Retry only if an owner knows a newer chunk placement, which this node will learn
                // in a moment.
                guard error.kind == .refused(.stale), now < deadline else { throw error }
                if self.view?.epoch == view.epoch { await newView(until: deadline) }
            }
        }
    }

    /// Runs `store` in a new task on the client's executor.
    package nonisolated func storing(
        _ chunk: ChunkBuffer, until deadline: Instant
    ) -> Task<Void, any Error> {
        Task(executorPreference: lane) { try await self.store(chunk, until: deadline) }
    }

    static var noPlacement: StorageError {
        StorageError(.noPlacement, "no storage node is known yet; try again in a moment")
    }

    private func store(
        _ chunk: ChunkBuffer, by view: PlacementView, until deadline: Instant
    ) async throws(StorageError) {
        let attempt = ChunkWriteAttempt(view.owners(of: chunk.id.partition))
        let failure = await withCheckedContinuation { continuation in
            attempt.whenDecided = { continuation.resume(returning: $0) }
            for node in attempt.pending.sorted() {
                Task(executorPreference: lane) {
                    await self.store(chunk, at: node, view.epoch, attempt, until: deadline)
                }
            }
        }
        if let failure { throw failure }
        if !view.zones.isEmpty { noteQuorum(of: chunk) }
    }

    private func store(
        _ chunk: ChunkBuffer, at node: UInt64, _ epoch: UInt64, _ attempt: ChunkWriteAttempt,
        until deadline: Instant
    ) async {
        var failure: StorageError?
        let endSpan = ActiveTrace.current?.begin("store chunk", node)
        do throws(StorageError) {
            try await store(chunk, at: node, epoch, until: deadline)
        } catch { failure = error }
        endSpan?(failure != nil)
        attempt.ended(node, failure)
        if attempt.pending.isEmpty { await owe(chunk.id, attempt, until: deadline) }
    }

    func store(
        _ chunk: ChunkBuffer, at node: UInt64, _ epoch: UInt64, until deadline: Instant,
        kind: PieceKind = .replica
    ) async throws(StorageError) {
        if node == own, let local {
            // The local disk writes from the buffer that is being sent to the other owners.
            chunk.freeze()
            let isThrottled = isForMaintenance && local.demand.isBusy
            return try await local.store(chunk, epoch, isThrottled: isThrottled, kind: kind)
        }
        let piece = StoreChunk(
            chunk: chunk.id.fixed, byteCount: UInt32(chunk.byteCount), offset: 0,
            checksum: chunk.checksum, epoch: epoch, forMaintenance: isForMaintenance,
            lastUse: chunk.lastUse)
        _ = try await ask(node, .store(piece), kind: kind, sending: chunk, until: deadline)
    }

    /// Records which nodes missed a chunk's write, for hinted handoff (rule 2). If this fails,
    /// anti-entropy finds the missing replica.
    private func owe(
        _ chunk: Digest, _ attempt: ChunkWriteAttempt, until deadline: Instant
    ) async {
        guard !attempt.stored.isEmpty else { return }
        for node in attempt.failures.keys.sorted() {
            for holder in attempt.stored.sorted() {
                if holder == own, let local {
                    try? await local.owe(chunk, to: node)
                } else {
                    let owe = OweChunk(chunk: chunk.fixed, node: node)
                    _ = try? await ask(holder, .owe(owe), until: now + .seconds(5))
                }
            }
        }
    }

    // MARK: Reading

    /// Reads a range from the first owner that delivers it (rule 3). `fromOthers` skips the local
    /// replica.
    package func read(
        _ id: Digest, _ range: Range<Int>, until deadline: Instant,
        fromOthers: Bool = false, isLastCopy: Bool = false, forDownload: Bool = false
    ) async throws(StorageError) -> ChunkBytes {
        guard let view else { throw Self.noPlacement }
        // A node without an address was removed from the cluster.
        let nodes = view.owners(of: id.partition).joined().filter {
            $0 == own ? !fromOthers : view.addresses[$0] != nil
        }
        guard !nodes.isEmpty else {
            throw StorageError(.refused(.missing), "no other node has a replica of chunk \(id)")
        }
        var order = nodes.filter { $0 == own }
        for node in nodes.shuffled(by: id) where !order.contains(node) { order.append(node) }
        if !view.zones.isEmpty || view.hasTiers { order = nearestFirst(order) }
        let read = ReadChunk(
            chunk: id.fixed, offset: UInt32(range.lowerBound), byteCount: UInt32(range.count),
            forMaintenance: isForMaintenance, isLastCopy: isLastCopy ? true : nil)
        let attempt = ChunkReadAttempt(order, forDownload: forDownload)
        let result = await withCheckedContinuation { continuation in
            attempt.whenDecided = { continuation.resume(returning: $0) }
            readNext(read, attempt, deadline)
        }
        return try result.get()
    }

    /// The maximum memory that reading a chunk of this size takes.
    package static func bufferByteCount(forChunkOf byteCount: Int) -> Int {
        BufferPool.size(for: ChunkBuffer.capacity(for: byteCount))
    }

    func readMarkingLoss(_ read: TierRead) async throws(StorageError) -> FoundChunk {
        do throws(StorageError) { return try await readAnyTier(read) } catch {
            if error.isLoss { await local?.markLost(read.id) }
            throw error
        }
    }

    /// Throws if one of these chunks turns out to be unreadable. Queries the owning nodes once, and
    /// reads only a few under-replicated chunks, so success doesn't prove that all are readable.
    package func checkReadable(_ ids: [Digest], until deadline: Instant) async throws(StorageError)
    {
        let ids = edgeCache.map { cache in ids.filter { !cache.contains($0) } } ?? ids
        let soon = min(deadline, now + .seconds(1))
        guard let byteCounts = try? await replicatedByteCounts(of: ids, until: soon) else { return }
        let weak = zip(ids, byteCounts).filter { $0.1 == nil }.map(\.0)
        for id in ((try? await lackingFragments(weak, until: soon)) ?? []).prefix(4) {
            // One object shows that the cold store answers.
            if view?.coldStore != nil, (try? await hasCold(id, until: deadline)) == true { return }
            _ = try await readMarkingLoss(TierRead(id: id, range: 0..<1, deadline: deadline))
        }
    }

    /// The hedging delay: after this long, the request is also sent to another owner.
    static let hedgeDelay = Duration.milliseconds(300)

    private func readNext(_ read: ReadChunk, _ attempt: ChunkReadAttempt, _ deadline: Instant) {
        guard let node = attempt.next() else { return }
        Task(executorPreference: lane) { await self.read(read, at: node, attempt, deadline) }
        // Wait longer before hedging a maintenance read, because busy nodes throttle those on
        // purpose.
        ring(at: now + Self.hedgeDelay * (read.purpose == .maintenance && isBusy ? 8 : 1)) {
            [self] in
            guard attempt.isLast(node) else { return }
            LastUse.$isRecorded.withValue(attempt.isUse) { readNext(read, attempt, deadline) }
        }
    }

    private func read(
        _ read: ReadChunk, at node: UInt64, _ attempt: ChunkReadAttempt, _ deadline: Instant
    ) async {
        do throws(StorageError) {
            var bytes = try await self.read(
                read, at: node, forDownload: attempt.isForDownload, deadline)
            bytes.isFromAfar = !isInOwnZone(node)
            attempt.succeeded(bytes)
        } catch {
            attempt.failed(error)
            readNext(read, attempt, deadline)
        }
    }

    func read(
        _ read: ReadChunk, at node: UInt64, forDownload: Bool, _ deadline: Instant,
        kind: PieceKind = .replica
    ) async throws(StorageError) -> ChunkBytes {
        let (id, range) = (Digest(read.chunk), read.range)
        if node == own, let local {
            let pool = forDownload ? downloadPool : nil
            return try await local.read(range, of: id, for: read.purpose, into: pool, kind: kind)
                .bytes
        }
        let reply = try await ask(
            node, .read(read), kind: kind, receiving: range.count, forDownload: forDownload,
            until: deadline)
        guard case .piece(let piece) = reply.body, let bytes = reply.bytes else { throw .malformed }
        if let checksum = piece.checksum {
            guard bytes.withBytes({ CRC32C.checksum(of: $0) }) == checksum else {
                throw StorageError(.noAnswer, "chunk \(id) was corrupted in transit")
            }
        }
        return ChunkBytes(buffer: bytes, range: 0..<bytes.byteCount, lastUse: piece.lastUse)
    }

    // MARK: Copying and listing

    /// Stores again those chunks that are under-replicated or marked for deletion. Garbage
    /// collection may have started on chunks that were uploaded a while ago. `duration` is the
    /// timeout of each step.
    package func keepStored(
        _ chunks: [(id: Digest, byteCount: Int)], within duration: Duration
    ) async throws(StorageError) {
        let counts = try await storedByteCounts(of: chunks.map(\.id), until: now + duration)
        for (chunk, count) in zip(chunks, counts) where count != chunk.byteCount {
            let deadline = now + duration
            // The length may come from a client, and fragments can't be read with a wrong one.
            let byteCount = view?.hasTiers == true ? nil : chunk.byteCount
            let found = try await readChunk(chunk.id, byteCount: byteCount, until: deadline)
            guard found.byteCount == chunk.byteCount else { throw .malformed }
            try await store(found, until: deadline)
        }
    }

    /// Reads a whole chunk into a buffer that can be stored.
    func copy(
        of id: Digest, _ byteCount: Int, until deadline: Instant, fromOthers: Bool = false,
        isLastCopy: Bool = false
    ) async throws(StorageError) -> ChunkBuffer {
        let bytes = try await read(
            id, 0..<byteCount, until: deadline, fromOthers: fromOthers,
            isLastCopy: isLastCopy)
        let capacity = ChunkBuffer.capacity(for: byteCount)
        // Allocating outside the pool is safe, because each copy needs a read buffer, and the pool
        // limits those.
        let buffer = pool.buffer(capacity: capacity) ?? AlignedBuffer(capacity: capacity)
        let chunk = ChunkBuffer(id, in: buffer)
        _ = bytes.buffer.withBytes { chunk.append($0.extracting(bytes.range)) }
        // Verify the hash: the length may come from a client, and a truncated chunk must not be
        // stored under the whole chunk's hash.
        guard chunk.matchesHash else { throw .malformed }
        // Compute the checksum now, so that the disk's thread doesn't have to.
        _ = chunk.checksum
        chunk.lastUse = bytes.lastUse
        return chunk
    }

    /// Lists a node's chunks in one partition, with their lengths.
    func list(
        _ partition: Int, at node: UInt64, _ epoch: UInt64, until deadline: Instant,
        kind: PieceKind = .replica
    ) async throws(StorageError) -> [Digest: Int] {
        var found: [Digest: Int] = [:]
        var last: Digest?
        while true {
            let page = try await page(partition, kind, after: last, at: node, epoch, deadline)
            for (id, byteCount) in page.chunks { found[id] = byteCount }
            guard page.hasMore, let end = page.chunks.last?.id else { return found }
            last = end
        }
    }

    private func page(
        _ partition: Int, _ kind: PieceKind, after last: Digest?, at node: UInt64, _ epoch: UInt64,
        _ deadline: Instant
    ) async throws(StorageError) -> (chunks: [(id: Digest, byteCount: Int)], hasMore: Bool) {
        if node == own, let local {
            return try await local.list(partition, after: last, epoch, kind: kind)
        }
        let list = ListChunks(partition: UInt32(partition), after: last?.fixed, epoch: epoch)
        guard
            case .names(let names) = try await ask(node, .list(list), kind: kind, until: deadline)
                .body
        else {
            throw .malformed
        }
        return (ChunkList.decoded(names.chunks), names.hasMore)
    }
}

/// Tracks the writes of one chunk to its owners.
///
/// `@unchecked Sendable`: used in the client's isolation only.
private final class ChunkWriteAttempt: @unchecked Sendable {
    private let tables: [[UInt64]]
    private(set) var pending: Set<UInt64>
    private(set) var stored: Set<UInt64> = []
    private(set) var failures: [UInt64: StorageError] = [:]
    /// Called once with the write's error, or with nil if enough owners have stored the chunk.
    var whenDecided: ((StorageError?) -> Void)?

    init(_ tables: [[UInt64]]) {
        self.tables = tables
        pending = Set(tables.joined())
    }

    func ended(_ node: UInt64, _ failure: StorageError?) {
        pending.remove(node)
        if let failure { failures[node] = failure } else { stored.insert(node) }
        guard let decide = whenDecided else { return }
        func isEnough(_ nodes: Set<UInt64>) -> Bool {
            tables.allSatisfy { owners in
                owners.count(where: nodes.contains) >= PlacementView.writeQuorum(of: owners)
            }
        }
        if isEnough(stored) {
            whenDecided = nil
            decide(nil)
        } else if !isEnough(stored.union(pending)) {
            whenDecided = nil
            decide(reason)
        }
    }

    /// The error to report. A stale placement and a full disk take precedence, because the caller
    /// handles each differently.
    private var reason: StorageError {
        let known = failures.sorted { $0.key < $1.key }.map(\.value)
        for code in [StorageFailureCode.stale, .full] {
            if let failure = known.first(where: { $0.kind == .refused(code) }) { return failure }
        }
        let reasons = known.map(\.description).joined(separator: "; ")
        return StorageError(
            .tooFewCopies, "too few storage nodes accepted the chunk: \(reasons)")
    }
}

/// Tracks a read that tries one replica after another.
///
/// `@unchecked Sendable`: used in the client's isolation only.
private final class ChunkReadAttempt: @unchecked Sendable {
    private let nodes: [UInt64]
    private var askedCount = 0
    private var failures: [StorageError] = []
    var whenDecided: ((Result<ChunkBytes, StorageError>) -> Void)?

    let isForDownload: Bool
    let isUse = LastUse.isRecorded

    init(_ nodes: [UInt64], forDownload: Bool) {
        self.nodes = nodes
        isForDownload = forDownload
    }

    func next() -> UInt64? {
        guard whenDecided != nil, askedCount < nodes.count else { return nil }
        askedCount += 1
        return nodes[askedCount - 1]
    }

    /// Whether the read is still pending, and `node` is the replica that was tried most recently.
    func isLast(_ node: UInt64) -> Bool {
        whenDecided != nil && nodes[askedCount - 1] == node
    }

    func succeeded(_ bytes: ChunkBytes) {
        whenDecided?(.success(bytes))
        whenDecided = nil
    }

    func failed(_ error: StorageError) {
        failures.append(error)
        guard failures.count == nodes.count else { return }
        let reasons = failures.map(\.description).joined(separator: "; ")
        var kind = StorageError.Kind.tooFewCopies
        if failures.allSatisfy(\.isLoss) {
            let isMissing = failures.allSatisfy { $0.kind == .refused(.missing) }
            kind = .refused(isMissing ? .missing : .damaged)
        }
        whenDecided?(
            .failure(StorageError(kind, "no storage node has an intact replica: \(reasons)")))
        whenDecided = nil
    }
}

extension Sequence<UInt64> {
    /// Spreads the reads of many chunks over their owners, in the same way on every node.
    fileprivate func shuffled(by id: Digest) -> [UInt64] {
        sorted {
            ($0 &* 0x9E37_79B9 ^ UInt64(id.bytes[2])) % 251
                < ($1 &* 0x9E37_79B9 ^ UInt64(id.bytes[2])) % 251
        }
    }
}
