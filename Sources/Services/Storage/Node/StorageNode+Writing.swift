internal import Chunks
internal import Crypto
internal import Placement
internal import Schema

// Writing pieces. With several disks:
//
// 1. A piece is written to the disk that already has it. A new piece goes to the disk with the most
//    free space. If a disk refuses the piece, the next one is tried.
// 2. Then the piece is removed from all other disks. Only one write of a piece runs at a time, so
//    two writes can't remove each other's records.
// 3. A crash, or a disk that returns, can leave a piece on two disks. That is safe, because a
//    deletion mark is valid for only one record. Maintenance writes such a piece again.
extension StorageNode {
    struct PieceName: Hashable {
        let id: Digest
        let kind: PieceKind
    }

    /// The pieces that wait for one disk.
    struct WriteQueue {
        var waiting: [PendingWrite] = []
        var isWriting = false
    }

    struct PendingWrite {
        let chunk: ChunkBuffer
        let kind: PieceKind
        let whenStored: CheckedContinuation<StorageError?, Never>
    }

    enum WriteMode {
        case batched
        /// In slices, so that other writes can run in between.
        case throttled
        /// Even if the disk has the piece.
        case replacing
    }

    /// Returns when the piece is durable.
    func store(
        _ chunk: ChunkBuffer, _ epoch: UInt64, isThrottled: Bool = false, kind: PieceKind = .replica
    ) async throws(StorageError) {
        try check(epoch)
        try await write(chunk, kind, isThrottled ? .throttled : .batched)
        if kind == .replica { noteIfCompressible(chunk) }
        // Check the placement epoch again: during the write, a new owner of the partition may have
        // listed its chunks and missed this one.
        try check(epoch)
    }

    /// Replaces an unreadable piece.
    func replace(_ chunk: ChunkBuffer, kind: PieceKind = .replica) async throws(StorageError) {
        try await write(chunk, kind, .replacing)
    }

    func write(
        _ chunk: ChunkBuffer, _ kind: PieceKind, _ mode: WriteMode = .batched
    ) async throws(StorageError) {
        guard kind == .replica || Fragments.kind(of: chunk) == kind else { throw .malformed }
        if kind != .replica { await compress(chunk) }
        guard disks.count > 1 else { return try await write(chunk, kind, mode, to: disks[0]) }
        let name = PieceName(id: chunk.id, kind: kind)
        await lock(name)
        defer { unlock(name) }
        var holders: [OpenDisk] = []
        var others: [OpenDisk] = []
        for disk in disksInService {
            let isHolder = try? await disk.contains(chunk.id, kind)
            if isHolder == nil { duplicates.isDue = true }
            if isHolder == true { holders.append(disk) } else { others.append(disk) }
        }
        let target = try await write(
            chunk, kind, mode, toFirstOf: ranked(holders, for: kind) + ranked(others, for: kind))
        if !holders.isEmpty, others.contains(where: { $0 === target }) { moveCount += 1 }
        for disk in holders where disk !== target {
            do throws(StorageError) {
                try await disk.writer.withStore(kind) { store, _ in try store.remove([name.id]) }
            } catch { duplicates.isDue = true }
        }
    }

    private func ranked(_ disks: [OpenDisk], for kind: PieceKind) -> [OpenDisk] {
        disks.sorted {
            $0.place.rank(for: kind, byteCountFree: $0.byteCountFree)
                > $1.place.rank(for: kind, byteCountFree: $1.byteCountFree)
        }
    }

    /// Returns the disk that has taken the piece (rule 1).
    private func write(
        _ chunk: ChunkBuffer, _ kind: PieceKind, _ mode: WriteMode, toFirstOf disks: [OpenDisk]
    ) async throws(StorageError) -> OpenDisk {
        var failure = StorageError(.refused(.disk), "the disks of node \(node) are out of service")
        for disk in disks {
            disk.byteCountFree -= chunk.byteCount
            do throws(StorageError) {
                try await write(chunk, kind, mode, to: disk)
                if disk.failure == nil { return disk }
            } catch {
                failure = error
                disk.suspect(error)
                // The disk comes last until the next probe.
                disk.byteCountFree = 0
                // A failed write may still take effect.
                duplicates.isDue = true
            }
        }
        throw failure
    }

    private func lock(_ name: PieceName) async {
        guard writeLocks[name] != nil else { return writeLocks[name] = [] }
        await withCheckedContinuation { writeLocks[name]?.append($0) }
    }

    private func unlock(_ name: PieceName) {
        guard writeLocks[name]?.isEmpty == false else { return writeLocks[name] = nil }
        writeLocks[name]?.removeFirst().resume()
    }

    // MARK: One disk

    private func write(
        _ chunk: ChunkBuffer, _ kind: PieceKind, _ mode: WriteMode, to disk: OpenDisk
    ) async throws(StorageError) {
        if kind != .replica { try await disk.createStoreIfMissing(for: kind) }
        let chunk = unshared(chunk)
        defer { byteCountUnsaved += chunk.byteCount }
        if mode == .replacing {
            return try await disk.writer.write([chunk], kind, areReplaced: true)
        }
        if mode == .throttled, try await disk.writer.writeInSlices(chunk, kind) { return }
        guard let number = disks.firstIndex(where: { $0 === disk }) else {
            preconditionFailure("the disk belongs to this node")
        }
        let error = await withCheckedContinuation { continuation in
            queues[number].waiting.append(
                PendingWrite(chunk: chunk, kind: kind, whenStored: continuation))
            writeNext(to: number)
        }
        if let error { throw error }
    }

    /// A write puts the record's location into the buffer. A disk that hangs may do so at any time
    /// for an earlier attempt, which would corrupt the record on another disk.
    private func unshared(_ chunk: ChunkBuffer) -> ChunkBuffer {
        hasHangingDisk ? copy(of: chunk) : chunk
    }

    private func writeNext(to number: Int) {
        guard !queues[number].isWriting, !queues[number].waiting.isEmpty else { return }
        queues[number].isWriting = true
        Task(executorPreference: lane) { await self.writeBatch(to: number) }
    }

    /// Writes the oldest waiting piece, and all waiting pieces of the same kind.
    private func writeBatch(to number: Int) async {
        var batch = exchange(&queues[number].waiting, with: [])
        let kind = batch[0].kind
        queues[number].waiting = batch.filter { $0.kind != kind }
        batch.removeAll { $0.kind != kind }
        var failure: StorageError?
        do throws(StorageError) {
            try await disks[number].writer.write(batch.map(\.chunk), kind)
        } catch { failure = error }
        queues[number].isWriting = false
        for waiting in batch { waiting.whenStored.resume(returning: failure) }
        writeNext(to: number)
    }

    // MARK: Duplicates

    /// The progress of the search for pieces that are on two disks (rule 3).
    struct DuplicateSearch {
        /// Whether another search must follow.
        var isDue = true
        var kindsLeft: [PieceKind] = []
        var last: Digest?
    }

    /// Searches one more page. Returns nil if no search is due, or one has just ended.
    func nextDuplicates() async throws(StorageError) -> [PieceName]? {
        if duplicates.kindsLeft.isEmpty, duplicates.isDue {
            duplicates = DuplicateSearch(isDue: false, kindsLeft: kinds)
        }
        guard let kind = duplicates.kindsLeft.first else { return nil }
        let (last, countMax) = (duplicates.last, settings.listCountMax)
        let ids = try await query(kind, for: .maintenance) {
            try $0.list(after: last, countMax: countMax).map(\.0)
        }.joined().sorted()
        duplicates.last = ids.prefix(countMax).last
        if ids.isEmpty { duplicates.kindsLeft.removeFirst() }
        guard !duplicates.kindsLeft.isEmpty else { return nil }
        return zip(ids.prefix(countMax), ids.dropFirst()).filter { $0 == $1 }.map {
            PieceName(id: $0.0, kind: kind)
        }
    }

    /// Leaves the piece on one disk, intact and without a deletion mark. Returns its size.
    func removeDuplicates(of name: PieceName) async throws(StorageError) -> Int {
        do throws(StorageError) {
            let chunk = try await read(name.id, revives: false, for: .maintenance, kind: name.kind)
            try await write(chunk, name.kind)
            return chunk.byteCount
        } catch {
            // The repair of a damaged piece removes its duplicates too.
            if error.isLoss { return 0 }
            duplicates.isDue = true
            throw error
        }
    }
}
