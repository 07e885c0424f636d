internal import Chunks
package import Crypto
internal import Schema
package import World

// Reading chunks from the cold store, and returning them to the disks.
//
// 1. An object never counts as stored, because nothing would stop its collection.
// 2. A user's read also stores replicas, while the owners' disks are less than 80% full. The object
//    stays.
extension StorageClient {
    struct WarmingState {
        /// The lengths of the chunks that are being stored after a read.
        var running: [Digest: Int] = [:]
        var disks: [UInt64: (hasSpace: Bool, expiry: Instant)] = [:]
    }

    private static let warmingByteCountMax = 64 << 20
    private static let warmingTime = Duration.seconds(30)
    private static let listingCountMax = 4

    /// Reads a chunk, and checks its hash. The error is a loss only if that is certain.
    func readCold(_ id: Digest, until deadline: Instant) async throws(StorageError) -> ChunkBuffer {
        let missing = StorageError(.refused(.missing), "the cold store has no chunk \(id)")
        guard let store = view?.coldStore else { throw missing }
        var tried: [String] = []
        // A newer object may replace the listed one, and bytes may be damaged on their way.
        for _ in 0..<Self.listingCountMax {
            let objects = try await coldObjects(of: id, until: deadline)
            guard !objects.isEmpty else { throw missing }
            for object in objects {
                if let chunk = try await read(object, in: store.bucket, until: deadline) {
                    return chunk
                }
            }
            if objects.map(\.name) == tried,
                try await coldObjects(of: id, until: deadline).map(\.name) == tried
            {
                let text = "the object of chunk \(id) is damaged"
                await store.noteLoss(text)
                throw StorageError(.refused(.damaged), text)
            }
            tried = objects.map(\.name)
        }
        throw ColdBucket.unavailable("the objects of chunk \(id) keep changing")
    }

    /// Returns nil if the object is damaged or gone.
    func read(
        _ object: ColdObject, in bucket: ColdBucket, until deadline: Instant
    ) async throws(StorageError) -> ChunkBuffer? {
        guard let sealed = try await bucket.get(object, until: deadline) else { return nil }
        return await computing { bucket.open(sealed, object) }
    }

    func hasCold(_ id: Digest, until deadline: Instant) async throws(StorageError) -> Bool {
        try await !coldObjects(of: id, until: deadline).isEmpty
    }

    func coldObjects(of id: Digest, until deadline: Instant) async throws(StorageError)
        -> [ColdObject]
    {
        guard let bucket = view?.coldStore?.bucket else { return [] }
        let objects = try await bucket.objects(of: id, until: deadline)
        if objects.isEmpty { try await bucket.probe() }
        return objects
    }

    // MARK: Warming

    /// Stores replicas of a chunk in the background (rule 2). If that fails, the chunk stays cold.
    func rewarm(_ chunk: ChunkBuffer) {
        guard warming.running[chunk.id] == nil,
            warming.running.values.reduce(chunk.byteCount, +) <= Self.warmingByteCountMax
        else { return }
        warming.running[chunk.id] = chunk.byteCount
        Task(executorPreference: lane) { await self.storeIfThereIsSpace(chunk) }
    }

    private func storeIfThereIsSpace(_ chunk: ChunkBuffer) async {
        if await hasSpace(for: chunk.id) { try? await store(chunk, until: now + Self.warmingTime) }
        warming.running[chunk.id] = nil
    }

    /// Stores replicas of a chunk that is only in the cold store, and returns whether it was. It
    /// counts as a use either way.
    package func warm(_ id: Digest, until deadline: Instant) async throws(StorageError) -> Bool {
        guard view?.coldStore != nil, try await storedByteCounts(of: [id], until: deadline) == [nil]
        else { return false }
        guard await hasSpace(for: id) else {
            throw StorageError(
                .refused(.full), "the disks are over 80% full, so the file stays in the cold store")
        }
        let chunk = try await readChunk(id, until: deadline)
        chunk.lastUse = nil
        try await store(chunk, until: now + Self.warmingTime)
        return true
    }

    /// An owner that doesn't answer is ignored, as it is by the write.
    private func hasSpace(for id: Digest) async -> Bool {
        let owners = view?.owners(of: id) ?? []
        let unknown = owners.filter { warming.disks[$0].map { $0.expiry <= now } ?? true }
        let answers = await problems(of: Set(unknown))
        for node in unknown {
            let hasSpace = answers[node]?.storage?.hasSpaceForWarming ?? true
            warming.disks[node] = (hasSpace, now + .seconds(10))
        }
        return owners.allSatisfy { warming.disks[$0]?.hasSpace == true }
    }
}

extension StorageReport {
    fileprivate var hasSpaceForWarming: Bool {
        diskFailure != nil || (byteCount - min(byteCount, byteCountSaved ?? 0)) / 4 < byteCountFree
    }
}
