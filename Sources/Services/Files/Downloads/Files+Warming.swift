package import Identity
internal import Schema
internal import Storage
internal import World

extension Files {
    /// A request begins no further chunk after this time.
    private static let warmingTime = Duration.seconds(5)

    private static let smallByteCounts: ClosedRange<UInt64> = 256 << 10...4 << 20
    private static let folderByteCountMax: UInt64 = 32 << 20

    /// Warms the first small files of a folder, within a budget. Returns the size of what was cold.
    private func warm(folder: ItemID, for caller: Caller) async throws -> Int {
        guard await storage(of: folder.drive).view?.coldStore != nil else { return 0 }
        let end = clock.now() + Self.warmingTime
        var (byteCount, examinedByteCount) = (0, UInt64(0))
        for item in try await list(folder, PageRequest(limit: 200), for: caller).elements {
            guard let size = item.file?.byteCount, Self.smallByteCounts.contains(size) else {
                continue
            }
            examinedByteCount += size
            guard examinedByteCount <= Self.folderByteCountMax, clock.now() < end else { break }
            // A file that is gone or blocked mustn't keep the others cold.
            do {
                byteCount += try await warm(item.id, version: nil, from: 0, for: caller).byteCount
            } catch is DriveError {}
        }
        return byteCount
    }

    /// Returns a file's chunks from the cold store to the disks, beginning at `offset`. Returns
    /// their size, and the offset at which to continue if the file hasn't ended.
    package func warm(
        _ id: ItemID, version: UInt64?, from offset: UInt64, for caller: Caller
    ) async throws -> (byteCount: Int, next: UInt64?) {
        let content: FileContent
        do { content = try await self.content(of: id, version: version, for: caller) } catch let
            error
            as DriveError where error.code == .notAFile
        {
            return (try await warm(folder: id, for: caller), nil)
        }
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
