package import Identity
internal import Schema
internal import Storage
internal import World

extension Files {
    /// A request begins no further chunk after this time.
    private static let warmingTime = Duration.seconds(5)

    /// Returns a file's chunks from the cold store to the disks, beginning at `offset`. Returns
    /// their size, and the offset at which to continue if the file hasn't ended.
    package func warm(
        _ id: ItemID, version: UInt64?, from offset: UInt64, for caller: Caller
    ) async throws -> (byteCount: Int, next: UInt64?) {
        let content = try await content(of: id, version: version, for: caller)
        let storage = storage(of: id.drive)
        guard content.firstPage.data == nil, offset < content.byteCount,
            await storage.view?.coldStore != nil
        else { return (0, nil) }
        var page = content.firstPage
        if offset > 0 { page = try await manifestPage(of: id, content.version, at: offset, caller) }
        let end = clock.now() + Self.warmingTime
        var (byteCount, position) = (0, content.byteCount)
        for chunk in page.fileChunks where chunk.end > offset {
            let lease = try await admission.memory.acquire(
                StorageClient.bufferByteCount(forChunkOf: chunk.byteCount), for: caller.client)
            defer { lease.release() }
            if try await storage.warm(chunk.hash, until: clock.now() + settings.chunkTime) {
                byteCount += chunk.byteCount
            }
            position = chunk.end
            if clock.now() >= end { break }
        }
        return (byteCount, position < content.byteCount ? position : nil)
    }
}
