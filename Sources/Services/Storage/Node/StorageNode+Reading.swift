internal import Chunks
package import Crypto
package import Placement
internal import Schema
internal import World

// Reading and listing pieces, on whichever disks have them.
extension StorageNode {
    /// Reads and verifies a range of a piece. The result has a checksum if it was read whole.
    func read(
        _ range: Range<Int>, of id: Digest, for purpose: ReadPurpose, into pool: BufferPool? = nil,
        kind: PieceKind = .replica
    ) async throws(StorageError) -> (bytes: ChunkBytes, checksum: UInt32?) {
        let isPart =
            purpose == .request
            && (kind != .replica || replicaByteCounts(of: [id]) != [range.count])
        for disk in disksInService where isPart && mayHave(disk, id, kind) {
            let reader = disk.reader(of: kind, for: purpose)
            guard let bytes = await reader?.read(range, of: id, pool ?? self.pool) else { continue }
            demand.countRequest()
            recordUse(of: CollectionOfOne(id), kind)
            return (bytes, nil)
        }
        let chunk = try await read(id, for: purpose, into: pool, kind: kind)
        guard range.upperBound <= chunk.byteCount else { throw .malformed }
        if isPart, chunk.hasSeveralBlocks {
            // If this fails, the next read of a range takes the whole piece again.
            _ = try? await withStores(kind) { store, _ in try store.restoreBlockChecksums(of: chunk)
            }
        }
        let start = chunk.storage.range.lowerBound + range.lowerBound
        var bytes = ChunkBytes(buffer: chunk.storage.buffer, range: start..<start + range.count)
        if purpose != .request { bytes.lastUse = chunk.lastUse }
        return (bytes, range.count == chunk.byteCount ? chunk.checksum : nil)
    }

    /// Reads a piece and verifies its checksum. With `revives`, a deleted piece that is not purged
    /// yet is stored again, because files may refer to it after a restore or a recovery.
    func read(
        _ id: Digest, revives: Bool = true, for purpose: ReadPurpose, into pool: BufferPool? = nil,
        kind: PieceKind = .replica
    ) async throws(StorageError) -> ChunkBuffer {
        let (pool, movesBefore) = (pool ?? self.pool, moveCount)
        if purpose == .request { demand.countRequest() }
        if let chunk = try await find(id, kind, for: purpose, pool, evenIfDeleted: false) {
            if purpose == .request { recordUse(of: CollectionOfOne(id), kind) }
            return chunk
        }
        if revives, let chunk = try await find(id, kind, for: purpose, pool, evenIfDeleted: true) {
            // Store the deleted piece again. The read succeeds even if that fails on a full disk.
            try? await write(copy(of: chunk), kind)
            return chunk
        }
        try checkAbsence(of: id, since: movesBefore)
        throw StorageError(.refused(.missing), "node \(node) has no chunk \(id)")
    }

    /// Tries all disks, because one that is out of service may have the last replica.
    private func find(
        _ id: Digest, _ kind: PieceKind, for purpose: ReadPurpose, _ pool: BufferPool,
        evenIfDeleted: Bool
    ) async throws(StorageError) -> ChunkBuffer? {
        let inSlices = !evenIfDeleted && demand.throttles(purpose)
        var failure: StorageError?
        for disk in readOrder where evenIfDeleted || mayHave(disk, id, kind) {
            do throws(ChunkError) {
                let chunk = try await disk.reader(of: kind, for: purpose)?
                    .read(id, pool, evenIfDeleted: evenIfDeleted, inSlices: inSlices)
                guard let chunk else { continue }
                // The piece may be marked as damaged, although the fault has passed.
                if kind == .replica, disk.inventory.isDamaged(id) { await recheck(id, kind) }
                return chunk
            } catch {
                guard disksInService.contains(where: { $0 === disk }) else { continue }
                if case .damaged = error { await markDamaged(id, kind, on: disk) }
                if failure?.isLoss != false { failure = StorageError(error) }
            }
        }
        if let failure { throw failure }
        return nil
    }

    private func mayHave(_ disk: OpenDisk, _ id: Digest, _ kind: PieceKind) -> Bool {
        disks.count == 1 || kind != .replica || disk.inventory.contains(id)
    }

    func copy(of chunk: ChunkBuffer) -> ChunkBuffer {
        let capacity = ChunkBuffer.capacity(for: chunk.byteCount)
        let copy = ChunkBuffer(
            chunk.id, in: pool.buffer(capacity: capacity) ?? AlignedBuffer(capacity: capacity))
        _ = chunk.withBytes { copy.append($0) }
        copy.lastUse = chunk.lastUse
        return copy
    }

    /// Throws unless a piece that wasn't found is certainly absent (rule 5).
    private func checkAbsence(of id: Digest, since movesBefore: Int) throws(StorageError) {
        try checkMoves(since: movesBefore)
        guard isDegraded else { return }
        throw StorageError(
            .refused(.disk), "chunk \(id) may be on a disk of node \(node) that is out of service")
    }

    /// A search visits the disks in turn, and may miss a piece that moves between disks.
    func checkMoves(since movesBefore: Int) throws(StorageError) {
        guard moveCount != movesBefore else { return }
        throw StorageError(.refused(.busy), "node \(node) is moving chunks between its disks")
    }

    /// Reads the pieces from the disks. Returns the length of each piece that is intact, and that no
    /// earlier deletion mark can remove.
    func confirmedByteCounts(
        of ids: [Digest], _ epoch: UInt64, kind: PieceKind
    ) async throws(StorageError) -> [Int?] {
        try check(epoch)
        var found = [(disk: OpenDisk, byteCount: Int)?](repeating: nil, count: ids.count)
        for (place, id) in ids.enumerated() {
            for disk in disksInService where found[place] == nil && mayHave(disk, id, kind) {
                found[place] = try await confirm(id, kind, on: disk).map { (disk, $0) }
            }
        }
        // Meanwhile, a new holder may have listed the pieces, or a disk may have failed.
        try check(epoch)
        return found.map { $0?.disk.failure == nil ? $0?.byteCount : nil }
    }

    func confirm(
        _ ids: [Digest], _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) -> [Bool] {
        try await confirmedByteCounts(of: ids, epoch, kind: kind).map { $0 != nil }
    }

    private func confirm(
        _ id: Digest, _ kind: PieceKind, on disk: OpenDisk
    ) async throws(StorageError) -> Int? {
        var byteCount: Int?
        do throws(ChunkError) {
            byteCount = try await disk.reader(of: kind, for: .maintenance)?
                .read(id, pool, inSlices: demand.isBusy)?.byteCount
        } catch {
            guard case .damaged = error else { throw StorageError(error) }
            await markDamaged(id, kind, on: disk)
        }
        guard let byteCount else { return nil }
        let isDurable = try await disk.writer.withStore(kind) { try $0.isDurable(id, at: $1) }
        return isDurable == true ? byteCount : nil
    }

    // MARK: Indexes

    /// Queries the index of each disk in service that has a store of this kind.
    func query<Answer: Sendable>(
        _ kind: PieceKind, for purpose: ReadPurpose,
        _ body: @escaping @Sendable (ChunkReader) throws -> Answer
    ) async throws(StorageError) -> [Answer] {
        var answers: [Answer] = []
        for disk in disksInService {
            guard let reader = disk.reader(of: kind, for: purpose) else { continue }
            do throws(StorageError) { answers.append(try await reader.query(body)) } catch {
                disk.suspect(error)
                throw error
            }
        }
        return answers
    }

    func state(of id: Digest, kind: PieceKind = .replica) async throws(StorageError) -> StoredChunk
    {
        let movesBefore = moveCount
        let states = try await query(kind, for: .request) { try $0.state(of: id) }
        let state = states.first { $0.byteCount != nil } ?? states.first { $0.deleted != nil }
        if let state { return state }
        try checkAbsence(of: id, since: movesBefore)
        return .absent
    }

    /// Returns each replica's length, or nil if it is absent, damaged, or marked for deletion.
    package nonisolated func replicaByteCounts(of ids: [Digest]) -> [Int?] {
        guard disks.count > 1 else { return inventory.byteCounts(of: ids, at: clock.time) }
        let lists = disks.filter { $0.failure == nil }.map {
            $0.inventory.byteCounts(of: ids, at: clock.time)
        }
        return Self.merged(lists, count: ids.count)
    }

    private static func merged(_ lists: [[Int?]], count: Int) -> [Int?] {
        (0..<count).map { place in lists.first { $0[place] != nil }?[place] }
    }

    /// Finds a replica for a user's request, without entering the node's lane.
    nonisolated func replica(of id: Digest) -> (reader: AsyncChunkReader, byteCount: Int)? {
        for disk in disks where disk.failure == nil {
            guard let byteCount = disk.inventory.byteCounts(of: [id], at: clock.time)[0] else {
                continue
            }
            recordUse(of: CollectionOfOne(id), .replica)
            return disk.reader(of: .replica, for: .request).map { ($0, byteCount) }
        }
        return nil
    }

    func byteCounts(of ids: [Digest], _ epoch: UInt64) throws(StorageError) -> [Int?] {
        try check(epoch)
        return replicaByteCounts(of: ids)
    }

    /// Returns each piece's length, or nil if it is absent, damaged, or marked for deletion.
    func byteCounts(
        of ids: [Digest], _ epoch: UInt64, kind: PieceKind
    ) async throws(StorageError) -> [Int?] {
        guard kind != .replica else { return try byteCounts(of: ids, epoch) }
        try check(epoch)
        let lists = try await query(kind, for: .request) { [time = clock.time] in
            try $0.byteCounts(of: ids, at: time)
        }
        try check(epoch)
        return Self.merged(lists, count: ids.count)
    }

    // MARK: Lists

    /// Lists the pieces in a range of hashes. This node must already know the caller's placement
    /// epoch, and so refuses writes under older epochs. The list therefore has every piece that
    /// such writes could store here.
    func listPieces(
        _ kind: PieceKind, after id: Digest?, through last: Digest?, _ epoch: UInt64
    ) async throws(StorageError) -> (pieces: [ListedPiece], hasMore: Bool) {
        try checkKnown(epoch)
        await saveLastUse()
        let found = try await page(kind, after: id, through: last, countMax: settings.listCountMax)
        return (found, found.count == settings.listCountMax)
    }

    /// Lists the pieces of a partition, with the same guarantee as `listPieces`.
    func list(
        _ partition: Int, after id: Digest?, _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) -> (chunks: [(Digest, Int)], hasMore: Bool) {
        guard partition < PlacementTable.partitionCount else { throw .malformed }
        try checkKnown(epoch)
        let found = try await page(
            kind, after: id ?? Digest.last(before: partition),
            through: Digest.last(before: partition + 1), countMax: settings.listCountMax)
        return (found.map { ($0.id, $0.byteCount) }, found.count == settings.listCountMax)
    }

    /// Lists a page of all pieces of a kind, in hash order.
    func list(
        after id: Digest?, countMax: Int, kind: PieceKind = .replica
    ) async throws(StorageError) -> [(Digest, Int)] {
        try await page(kind, after: id, through: nil, countMax: countMax).map {
            ($0.id, $0.byteCount)
        }
    }

    /// The hashes of all pieces of a kind. Only for tests, because a disk may have millions.
    package func names(kind: PieceKind = .replica) async -> [Digest] {
        ((try? await list(after: nil, countMax: .max, kind: kind)) ?? []).map(\.0)
    }

    private func checkKnown(_ epoch: UInt64) throws(StorageError) {
        guard epoch > self.epoch else { return }
        throw StorageError(.refused(.behind), "node \(node) doesn't know placement \(epoch) yet")
    }

    private func page(
        _ kind: PieceKind, after id: Digest?, through last: Digest?, countMax: Int
    ) async throws(StorageError) -> [ListedPiece] {
        let movesBefore = moveCount
        let lists = try await query(kind, for: .maintenance) { [time = clock.time] in
            try $0.listPieces(after: id, through: last, countMax: countMax, at: time)
        }
        try checkMoves(since: movesBefore)
        guard lists.count > 1 else { return lists.first ?? [] }
        // A piece that is on two disks is listed once, with its latest use.
        var pieces: [ListedPiece] = []
        for piece in lists.joined().sorted(by: { ($0.id, $1.lastUse) < ($1.id, $0.lastUse) })
        where piece.id != pieces.last?.id && pieces.count < countMax {
            pieces.append(piece)
        }
        return pieces
    }
}
