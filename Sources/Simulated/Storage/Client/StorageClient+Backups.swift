internal import Crypto
internal import KeyValue
internal import Placement
package import Schema
internal import World

// Reading chunks whose lengths the caller doesn't know, for backups.
extension StorageClient {
    /// The size limit of one answer.
    private static let byteCountMaxAnswered = 4 << 20

    /// The bytes of the first of these chunks, as many as fit into an answer. Fails if too few owners
    /// answer to say whether a chunk exists. `duration` is for each step.
    package func contents(
        of read: ClientReadChunks, within duration: Duration
    ) async throws(StorageError) -> ChunkContents {
        let ids = [Digest](splitting: read.chunks) ?? []
        let stored = try? await storedByteCounts(of: ids, until: now + duration)
        var reading: [(byteCount: Int, bytes: Task<ChunkBytes, any Error>?)] = []
        var (offset, room) = (Int(read.offset), Self.byteCountMaxAnswered)
        for (place, id) in ids.enumerated() where room > 0 {
            var known = stored?[place]
            if known == nil { known = try await byteCountOfAnyCopy(id) }
            let byteCount = known ?? 0
            let range = min(offset, byteCount)..<min(byteCount, offset + room)
            let bytes =
                range.isEmpty ? nil : self.reading(id, range, of: byteCount, until: now + duration)
            reading.append((byteCount, bytes))
            room -= range.count
            offset = 0
        }
        var contents = ChunkContents()
        for (byteCount, task) in reading {
            let data = (try? await task?.value).map { bytes in
                bytes.buffer.withBytes { [UInt8](copying: $0.extracting(bytes.range)) }
            }
            contents.chunks.append(ChunkContent(byteCount: UInt32(byteCount), data: data ?? []))
        }
        return contents
    }

    /// Also of a single, condemned or deleted copy: a backup covers earlier moments too.
    private func byteCountOfAnyCopy(_ id: Digest) async throws(StorageError) -> Int? {
        guard let view else { throw Self.noPlacement }
        let owners = view.owners(of: id)
        let states = await states(of: id, at: Set(owners))
        if let count = states.values.compactMap({ $0.byteCount ?? $0.byteCountDeleted }).max() {
            return Int(count)
        }
        let current = view.current.owners(of: id.partition)
        let silent = current.filter { states[$0] == nil && view.addresses[$0] != nil }
        guard silent.count < PlacementView.copyCountNeeded(of: current) else {
            throw StorageError(
                .noAnswer, "storage nodes \(silent) don't answer, and may have chunk \(id)")
        }
        return nil
    }
}
