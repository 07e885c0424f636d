internal import Chunks
internal import World

// Reading ranges of cold chunks for users. Even one byte needs the whole object, which costs money.
//
// 1. Concurrent reads of a chunk share one download. They never share its failure, because the
//    download may have begun before the object was written.
// 2. A chunk that is read in parts enters the memory cache, because full disks don't take it back.
// 3. Only the read that downloads the chunk gets it whole, and may store it.
extension StorageClient {
    struct ColdDownload {
        let deadline: Instant
        var waiters: [CheckedContinuation<ChunkBuffer?, Never>] = []
    }

    func readCold(_ read: TierRead) async throws(StorageError) -> FoundChunk {
        guard let range = read.range, isUse else {
            let chunk = try await readCold(read.id, until: read.deadline)
            return try FoundChunk(read.range, of: chunk, isFromAfar: true)
        }
        if let bytes = cache.bytes(range, of: read.id) { return FoundChunk(bytes: bytes) }
        let shared = await joinDownload(for: read)
        let chunk = if let shared { shared } else { try await download(for: read) }
        if range.count < chunk.byteCount {
            offerToCache(
                ChunkBytes(buffer: chunk.storage.buffer, range: chunk.storage.range), of: read.id)
        }
        var found = try FoundChunk(range, of: chunk, isFromAfar: true)
        if shared != nil { found.whole = nil }
        return found
    }

    private func joinDownload(for read: TierRead) async -> ChunkBuffer? {
        // Concurrent reads arrive out of order, so allow a slightly later deadline.
        guard let running = coldDownloads[read.id], running.deadline <= read.deadline + .seconds(1)
        else { return nil }
        return await withCheckedContinuation { coldDownloads[read.id]?.waiters.append($0) }
    }

    private func download(for read: TierRead) async throws(StorageError) -> ChunkBuffer {
        guard coldDownloads[read.id] == nil else {
            return try await readCold(read.id, until: read.deadline)
        }
        coldDownloads[read.id] = ColdDownload(deadline: read.deadline)
        var result: ChunkBuffer?
        defer {
            for waiter in coldDownloads.removeValue(forKey: read.id)?.waiters ?? [] {
                waiter.resume(returning: result)
            }
        }
        let chunk = try await readCold(read.id, until: read.deadline)
        result = chunk
        return chunk
    }
}
