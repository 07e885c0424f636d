internal import Chunks
package import Crypto
internal import Synchronization
package import World

// Reading the chunks of files.
//
// 1. A local replica is read and verified on a reader's lane, which wakes the caller itself. The
//    client's lane would add two crossings, and may be busy with uploads.
// 2. If that read fails for any reason, the ordinary `read` starts over. Only it reports errors,
//    damage and losses.
// 3. If that read is slow, the other owners are asked too. One alarm watches all local reads.
// 4. Only a local read that fills the gateway's cache uses the page cache too. Large files would
//    evict the metadata from it, and repair and the scrub have to see the disk.
// 5. Without a local replica, the edge cache takes its place in rules 1 to 3.
extension StorageClient {
    struct FileChunkRead: Sendable {
        let id: Digest
        let range: Range<Int>
        let chunkByteCount: Int?
        let hint: TierHint?
        let isUse: Bool
        let fillsCache: Bool
        let deadline: Instant
        let hedgeTime: Instant
        let pending = PendingChunkRead()

        var tierRead: TierRead {
            TierRead(
                id: id, range: range, byteCount: chunkByteCount, hint: hint, deadline: deadline)
        }
    }

    struct LocalReads {
        /// The reads in progress for which no other owner was asked yet, oldest first.
        var unhedged: [FileChunkRead] = []
        var isWatched = false
    }

    /// Starts to read a chunk of a file. The caller limits the memory of such reads. If no tier has
    /// the chunk, this node reports the chunk as lost from then on. With `fillsCache`, the range
    /// must be the whole chunk. `chunkByteCount` must come from a saved file, not from a client.
    package nonisolated func reading(
        _ id: Digest, _ range: Range<Int>, of chunkByteCount: Int? = nil, hint: TierHint? = nil,
        fillsCache: Bool = false, until deadline: Instant
    ) -> PendingChunkRead {
        let read = FileChunkRead(
            id: id, range: range, chunkByteCount: chunkByteCount, hint: hint, isUse: isUse,
            fillsCache: fillsCache, deadline: deadline,
            hedgeTime: lane.clock.now() + Self.hedgeDelay)
        guard !isForMaintenance, let local,
            let (reader, byteCount) = local.replica(of: id)
        else {
            readWithoutReplica(read)
            return read.pending
        }
        watch(read)
        local.demand.countRequest()
        reader.start(
            range, of: id, isWhole: range == 0..<byteCount, isCached: fillsCache, downloadPool
        ) { bytes in
            self.unwatch(read)
            if let bytes { self.deliver(bytes, to: read) } else { self.askOwners(for: read) }
        }
        return read.pending
    }

    private nonisolated func readWithoutReplica(_ read: FileChunkRead) {
        guard let edgeCache, edgeCache.contains(read.id) else { return askOwners(for: read) }
        watch(read)
        edgeCache.read(read.range, of: read.id, downloadPool) { bytes in
            self.unwatch(read)
            if let bytes { self.deliver(bytes, to: read) } else { self.askOwners(for: read) }
        }
    }

    private nonisolated func askOwners(for read: FileChunkRead) {
        // A reader's lane doesn't have the task-local values of the caller.
        guard read.isUse == isUse else {
            return LastUse.$isRecorded.withValue(read.isUse) { askOwners(for: read) }
        }
        Task(executorPreference: lane) { await self.readFromOwners(read) }
    }

    private func readFromOwners(_ read: FileChunkRead) async {
        do throws(StorageError) {
            let found = try await readMarkingLoss(read.tierRead)
            if let edgeCache, read.isUse, found.bytes.isFromAfar {
                let whole = found.whole.map {
                    ChunkBytes(buffer: $0.storage.buffer, range: $0.storage.range)
                }
                edgeCache.missed(
                    read.id, whole: read.range.count == read.chunkByteCount ? found.bytes : whole)
            }
            deliver(found.bytes, to: read)
        } catch { read.pending.end(.failure(error)) }
    }

    private nonisolated func deliver(_ bytes: ChunkBytes, to read: FileChunkRead) {
        if read.fillsCache { offerToCache(bytes, of: read.id) }
        read.pending.end(.success(bytes))
    }

    nonisolated func offerToCache(_ whole: ChunkBytes, of id: Digest) {
        guard cache.offer(whole, of: id) else { return }
        enter { client in
            client.ring(at: client.now + client.limits.cacheTime) { [cache = client.cache] in
                cache.removeAll()
            }
        }
    }

    private nonisolated func enter(_ body: @escaping @Sendable (isolated StorageClient) -> Void) {
        lane.run { self.assumeIsolated(body) }
    }

    // MARK: Hedging

    private nonisolated func watch(_ read: FileChunkRead) {
        let wasWatched = localReads.withLock { reads in
            reads.unhedged.append(read)
            return exchange(&reads.isWatched, with: true)
        }
        if !wasWatched { enter { [due = read.hedgeTime] in $0.hedgeLocalReads(at: due) } }
    }

    private nonisolated func unwatch(_ read: FileChunkRead) {
        localReads.withLock { reads in
            let place = reads.unhedged.firstIndex { $0.pending === read.pending }
            if let place { reads.unhedged.remove(at: place) }
        }
    }

    private func hedgeLocalReads(at due: Instant) {
        ring(at: due) { [self] in
            let now = now
            let (slow, next) = localReads.withLock { reads in
                let slow = Array(reads.unhedged.prefix { $0.hedgeTime <= now })
                reads.unhedged.removeFirst(slow.count)
                reads.isWatched = !reads.unhedged.isEmpty
                return (slow, reads.unhedged.first?.hedgeTime)
            }
            for read in slow { Task(executorPreference: lane) { await self.hedge(read) } }
            if let next { hedgeLocalReads(at: next) }
        }
    }

    /// A failure decides nothing, because the local read is still to end.
    private func hedge(_ slow: FileChunkRead) async {
        let bytes = await LastUse.$isRecorded.withValue(slow.isUse) { () async -> ChunkBytes? in
            if edgeCache?.contains(slow.id) == true {
                return try? await readAnyTier(slow.tierRead).bytes
            }
            return try? await read(
                slow.id, slow.range, until: slow.deadline, fromOthers: true, forDownload: true)
        }
        if let bytes { deliver(bytes, to: slow) }
    }
}
