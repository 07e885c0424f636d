package import Chunks
internal import Crypto
package import Placement
package import Schema
internal import World

// The calls that repair, scrub and garbage collection make. They cover the disks in service.
extension StorageNode {
    /// Runs `body` with each store of this kind and the time, on the lane of the store's disk.
    @discardableResult
    func withStores<Answer: Sendable>(
        _ kind: PieceKind, _ body: @escaping @Sendable (ChunkStore, UInt64) throws -> Answer
    ) async throws(StorageError) -> [Answer] {
        var answers: [Answer] = []
        for disk in disksInService where disk.hasStore(for: kind) {
            if let answer = try await disk.writer.withStore(kind, body) { answers.append(answer) }
        }
        return answers
    }

    // MARK: Disks

    /// Checks the health of the disks, and saves the last uses. Call this every second.
    package func probeDisk() async {
        await saveLastUse()
        for disk in disksInService {
            if disks.count > 1 {
                disk.byteCountFree = await disk.writer.look { $0.byteCountFree } ?? 0
            }
            if disks.count > 1, disk.takeSuspicion() {
                _ = await disk.writer.look { $0.replicas.beginProbing() }
            }
            if let error = await disk.writer.look({ $0.probe() }) { takeOutOfService(disk, error) }
        }
    }

    var byteCountFree: Int {
        get async {
            var (byteCount, devices) = (0, Set<UInt64>())
            for disk in disksInService {
                if let device = disk.place.device, !devices.insert(device).inserted { continue }
                byteCount += await disk.writer.look { $0.byteCountFree } ?? 0
            }
            return byteCount
        }
    }

    /// Empty if the node has only one disk.
    package func diskReports() async -> [DiskReport] {
        guard hasSeveralDisks else { return [] }
        var reports = unavailableDisks
        for disk in disks {
            if let failure = disk.failure {
                reports.append(DiskReport(of: disk.place.name, failure: failure))
                continue
            }
            let counts = await disk.writer.look {
                (UInt64($0.pieceCount), UInt64(clamping: $0.byteCount), UInt64($0.byteCountFree))
            }
            var report = DiskReport(of: disk.place.name, failure: disk.failure)
            (report.pieceCount, report.byteCount, report.byteCountFree) = counts ?? (0, 0, 0)
            reports.append(report)
        }
        return reports.sorted { $0.path < $1.path }
    }

    /// Takes a checkpoint, which limits how much the next start must scan. Call this every few
    /// minutes, and before stopping.
    package func checkpoint() async throws(StorageError) {
        await saveLastUse()
        let byteCount = byteCountUnsaved
        var failure: StorageError?
        for disk in disksInService {
            do throws(StorageError) {
                try await disk.writer.withStores { stores, _ in try stores.checkpoint() }
            } catch {
                failure = error
                disk.suspect(error)
            }
        }
        if let failure { throw failure }
        byteCountUnsaved -= byteCount
    }

    // MARK: Repair

    /// The kinds of pieces that have a store, in order.
    package nonisolated var kinds: [PieceKind] { Set(disks.flatMap(\.kinds)).sorted() }

    /// The digests of the replicas.
    package var digests: PartitionDigests {
        get async { await digests(of: .replica) }
    }

    /// Leaves out a disk that hangs, even if it is the last one.
    package func digests(of kind: PieceKind) async -> PartitionDigests {
        var sum: PartitionDigests?
        for disk in disksInService where disk.hasStore(for: kind) {
            guard let digests = await disk.writer.look({ $0[kind]?.digests }) else { continue }
            if sum == nil { sum = digests } else { sum?.merge(digests) }
        }
        return sum ?? PartitionDigests()
    }

    /// Returns the partition digests, which other nodes take as proof that this node has the
    /// pieces. Throws if all disks have failed (rule 4).
    func confirmedDigests(kind: PieceKind = .replica) async throws(StorageError) -> PartitionDigests
    {
        try checkDisk()
        let movesBefore = moveCount
        let digests = await digests(of: kind)
        try checkDisk()
        try checkMoves(since: movesBefore)
        return digests
    }

    /// The maximum number of lost chunks in a report.
    package static let lostCountMax = 100

    func markLost(_ id: Digest) {
        if lostChunks.count < Self.lostCountMax { lostChunks.insert(id) }
    }

    func unmarkLost(_ id: Digest) { lostChunks.remove(id) }

    func markDamaged(_ id: Digest, _ kind: PieceKind, on disk: OpenDisk) async {
        // If the index refuses the mark, it stays in memory, and the next failed read writes it.
        _ = await disk.writer.look { try? $0[kind]?.markDamaged(id) }
    }

    /// Clears the damage mark of a piece that can be read after all.
    func recheck(_ id: Digest, _ kind: PieceKind) async {
        // If the index refuses the change, the piece is checked again after the next start.
        _ = try? await withStores(kind) { store, _ in try store.recheck(id) }
    }

    /// The pieces that reads have found damaged, and that nothing has replaced since.
    func damagedPieces(kind: PieceKind = .replica) async -> Set<Digest> {
        var all: Set<Digest> = []
        for disk in disksInService where disk.hasStore(for: kind) {
            all.formUnion(await disk.writer.look { $0[kind]?.damaged } ?? [])
        }
        return all
    }

    /// Removes the local pieces of chunks that belong to other nodes in the placement `epoch`.
    func drop(
        _ chunks: [Digest], _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) {
        try check(epoch)
        try await withStores(kind) { store, _ in try store.remove(chunks) }
    }

    /// The scrub's progress. A disk that has returned may know an older one.
    func verification() async throws(StorageError) -> ChunkScrubProgress {
        let saved = try await withStores(.replica) { store, _ in try store.verification() }
        return saved.compactMap(\.self).min { $0.began < $1.began }
            ?? ChunkScrubProgress(last: nil, began: clock.time)
    }

    /// Saves the scrub's progress. If `last` is nil, a new scrub begins.
    func verified(through last: Digest?, since began: UInt64) async throws(StorageError) {
        let progress = ChunkScrubProgress(last: last, began: last == nil ? clock.time : began)
        try await withStores(.replica) { store, _ in try store.put(progress) }
    }

    // MARK: Retiring volumes

    /// Nil once the volumes of each `Disk.retiredVolumes` are durably removed. That can't be known
    /// while a disk is unavailable.
    package var byteCountToRetire: Int? {
        get async {
            var counts = unavailableDisks.map { _ in 0 }
            for disk in disks {
                let known = await disk.writer.look {
                    $0.all.compactMap { $0.store.byteCountToRetire }
                }
                counts += known ?? [0]
            }
            return counts.isEmpty ? nil : counts.reduce(0, +)
        }
    }

    /// The volume files that had pieces and were absent at the start, with the names of their disks.
    package var missingVolumes: [(disk: String, names: [String])] {
        disks.filter { !$0.missingVolumes.isEmpty }.map { ($0.place.name, $0.missingVolumes) }
    }

    /// Works on one store at a time. One that is blocked or fails goes to the end of the line.
    func continueRetirement() async throws(StorageError) -> ChunkStore.RetirementStep {
        while !retiring.isEmpty {
            let (disk, kind) = retiring.removeFirst()
            guard disk.isHanging || disksInService.contains(where: { $0 === disk }) else {
                continue
            }
            retiring.append((disk, kind))
            guard !disk.isHanging else { throw StorageError(DiskLane.timeout) }
            switch try await disk.writer.withStore(kind, { try $0.continueRetirement(at: $1) }) {
            case .moved(let byteCount):
                retiring.insert(retiring.removeLast(), at: 0)
                byteCountUnsaved += byteCount
                return .moved(byteCount: byteCount)
            case .blocked(let chunks):
                for id in chunks { await markDamaged(id, kind, on: disk) }
                return .blocked(by: chunks)
            case .finished, nil: retiring.removeLast()
            }
        }
        return .finished
    }

    // MARK: Deleting

    /// How long a piece's deletion mark lasts if the piece isn't deleted.
    private static let condemnationTime = Duration.seconds(86_400)

    /// Returns the number of each mark; 0 for pieces that aren't stored.
    func condemn(
        _ chunks: [Digest], _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) -> [UInt64] {
        try check(epoch)
        let lists = try await withStores(kind) {
            try $0.condemn(chunks, at: $1, until: $1 + UInt64(Self.condemnationTime.nanoseconds))
        }
        // A new holder may have relied on the pieces meanwhile, so the caller must get no numbers.
        try check(epoch)
        return chunks.indices.map { place in lists.reduce(0) { max($0, $1[place]) } }
    }

    /// Deletes the pieces that still have these marks. Their bytes are retained until `purge`.
    func delete(
        _ chunks: [(id: Digest, number: UInt64)], _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) {
        try check(epoch)
        try await withStores(kind) { try $0.delete(chunks, at: $1) }
    }

    /// Removes the pieces that still have these marks, and frees their space at once.
    func remove(
        _ chunks: [(id: Digest, number: UInt64)], _ epoch: UInt64, kind: PieceKind = .replica
    ) async throws(StorageError) {
        guard demand.isBusy else { return try await removeTogether(chunks, epoch, kind: kind) }
        // Punching a hole blocks the disk's writes for milliseconds, so let uploads run in between.
        for chunk in chunks {
            try await removeTogether([chunk], epoch, kind: kind)
            await lane.sleep(ForegroundLoad.slicePause)
        }
    }

    private func removeTogether(
        _ chunks: [(id: Digest, number: UInt64)], _ epoch: UInt64, kind: PieceKind
    ) async throws(StorageError) {
        try check(epoch)
        for disk in disksInService {
            try await disk.writer.withStore(kind) { try $0.remove(chunks, at: $1) }
            try check(epoch)
        }
    }

    /// Returns a page of deleted pieces.
    func deleted(
        before end: UInt64, after last: Digest?, kind: PieceKind = .replica
    ) async throws(StorageError) -> [Digest] {
        let pages = try await withStores(kind) { store, _ in
            try store.deleted(before: end, after: last)
        }
        return Array(Set(pages.joined()).sorted().prefix(settings.chunks.deletedCountMax))
    }

    func deletedTotals(of kind: PieceKind) async throws(StorageError) -> (
        count: Int, byteCount: Int
    ) {
        let totals = try await withStores(kind) { store, _ in try store.deletedTotals() }
        return (totals.reduce(0) { $0 + $1.count }, totals.reduce(0) { $0 + $1.byteCount })
    }

    func purge(_ chunks: [Digest], kind: PieceKind = .replica) async throws(StorageError) {
        try await withStores(kind) { store, _ in try store.purge(chunks) }
    }

    // MARK: Owed replicas

    func owe(_ chunk: Digest, to node: UInt64) async throws(StorageError) {
        try await withOwedReplicas { try $0.add(chunk, for: node) }
    }

    func paid(_ chunk: Digest, to node: UInt64) async throws(StorageError) {
        try await withOwedReplicas { try $0.remove(chunk, for: node) }
    }

    func owedReplicas(countMax: Int) async throws(StorageError) -> [(node: UInt64, chunk: Digest)] {
        try await withOwedReplicas { try $0.list(countMax: countMax) }
    }

    private func withOwedReplicas<Answer: Sendable>(
        _ body: @escaping @Sendable (HintedHandoffQueue) throws -> Answer
    ) async throws(StorageError) -> Answer {
        try await disksInService[0].writer.withStores { stores, _ in
            try body(HintedHandoffQueue(stores.index))
        }
    }
}

extension DiskReport {
    /// A report without counts. The texts are shortened to fit into a message.
    package init(of path: String, failure: String?) {
        self.init(
            path: String(decoding: path.utf8.prefix(250), as: UTF8.self), pieceCount: 0,
            byteCount: 0, byteCountFree: 0,
            failure: failure.map { String(decoding: $0.utf8.prefix(250), as: UTF8.self) })
    }
}
