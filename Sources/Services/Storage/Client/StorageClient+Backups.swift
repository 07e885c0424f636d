internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement
package import Schema
internal import World

// Reading chunks whose lengths the caller doesn't know, for backups.
extension StorageClient {
    /// Reads as many of these chunks as fit in one answer, in order. `duration` is the timeout of
    /// each step.
    ///
    /// The largest offset asks only for lengths. For several chunks, that takes one batch of requests,
    /// and gives 0 for those that have too few replicas or are marked for deletion.
    package func contents(of read: ClientReadChunks, within duration: Duration) async
        -> ChunkContents
    {
        await LastUse.$isRecorded.withValue(false) { await readContents(read, within: duration) }
    }

    private func readContents(_ read: ClientReadChunks, within duration: Duration) async
        -> ChunkContents
    {
        let ids = [Digest](splitting: read.chunks) ?? []
        if read.offset == .max, ids.count > 1 {
            let counts = (try? await storedByteCounts(of: ids, until: now + duration)) ?? []
            return ChunkContents(
                chunks: counts.map { ChunkContent(byteCount: UInt32($0 ?? 0), data: []) })
        }
        let stored = try? await replicatedByteCounts(of: ids, until: now + duration)
        var reading: [(byteCount: Int, bytes: PendingChunkRead?)] = []
        var (offset, room) = (Int(read.offset), limits.answeredByteCountMax)
        let hint = TierHint()
        for (place, id) in ids.enumerated() where room > 0 {
            var known = stored?[place]
            var whole: ChunkBuffer?
            if known == nil, view?.hasTiers == true {
                do throws(StorageError) {
                    whole = try await wholeChunk(id, hint, until: now + duration)
                    known = whole?.byteCount
                } catch { known = error.isLoss ? 0 : nil }
            } else if known == nil {
                known = await byteCountOfAnyCopy(id, until: now + duration)
            }
            guard let byteCount = known else {
                reading.append((Int(UInt32.max), nil))
                offset = 0
                continue
            }
            let range = min(offset, byteCount)..<min(byteCount, offset + room)
            let bytes =
                range.isEmpty
                ? nil
                : whole.map { take(range, of: $0) }
                    ?? self.reading(id, range, of: byteCount, until: now + duration)
            reading.append((byteCount, bytes))
            room -= range.count
            offset = 0
        }
        var contents = ChunkContents()
        for (byteCount, read) in reading {
            let data = (try? await read?.bytes()).map { bytes in
                bytes.buffer.withBytes { [UInt8](copying: $0.extracting(bytes.range)) }
            }
            contents.chunks.append(ChunkContent(byteCount: UInt32(byteCount), data: data ?? []))
        }
        return contents
    }

    private func wholeChunk(
        _ id: Digest, _ hint: TierHint, until deadline: Instant
    ) async throws(StorageError) -> ChunkBuffer {
        if let chunk = partlyBackedUp.take(), chunk.id == id { return chunk }
        return try await readChunk(id, hint: hint, until: deadline)
    }

    /// Keeps the chunk for the next request if the range leaves a rest.
    private func take(_ range: Range<Int>, of chunk: ChunkBuffer) -> PendingChunkRead {
        if range.upperBound < chunk.byteCount {
            partlyBackedUp = chunk
            ring(at: now + limits.cacheTime) { [self, id = chunk.id] in
                if partlyBackedUp?.id == id { partlyBackedUp = nil }
            }
        }
        let (read, start) = (PendingChunkRead(), chunk.storage.range.lowerBound + range.lowerBound)
        read.end(
            .success(ChunkBytes(buffer: chunk.storage.buffer, range: start..<start + range.count)))
        return read
    }

    /// Returns a chunk's size even if its only replica is marked for deletion or deleted, because a
    /// backup also covers earlier times. Returns 0 if the chunk doesn't exist, and nil if too few
    /// owners answer.
    private func byteCountOfAnyCopy(_ id: Digest, until deadline: Instant) async -> Int? {
        guard let view else { return nil }
        let holders = Set(view.owners(of: id))
        let states = await states(of: id, at: holders)
        if states.count == holders.count, states.values.contains(where: { $0.isDamaged == true }),
            states.values.allSatisfy({ $0.isDamaged == true || $0 == ChunkState() })
        {
            return 0
        }
        if let count = states.values.compactMap({ $0.byteCount ?? $0.byteCountDeleted }).max() {
            return Int(count)
        }
        let owners = view.current.owners(of: id.partition)
        guard
            owners.count(where: { states[$0] == nil }) < PlacementView.writeQuorum(of: owners),
            // Query the owners again with a call that fails if the chunk placement has changed.
            let stored = try? await replicatedByteCounts(of: [id], until: deadline),
            self.view?.epoch == view.epoch
        else { return nil }
        return stored[0] ?? 0
    }
}
