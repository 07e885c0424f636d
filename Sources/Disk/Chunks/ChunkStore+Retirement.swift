package import Crypto
internal import World

// Retiring volumes: moving their chunks to new volumes, and then removing their files. A node does
// this when its data key changes.
//
// 1. A move is an ordinary write that replaces a replica, so a crash loses nothing. It frees the old
//    record at once, so the disk needs little spare space.
// 2. Deleted chunks move too, and stay deleted.
// 3. The volumes are removed only after a whole pass over the index has found no chunk in them.
//    Stored chunks are visited before deleted ones, so a deletion during the pass hides no chunk.
// 4. A damaged chunk keeps the volumes until it is repaired or deleted.
extension ChunkStore {
    struct Retirement {
        let volumes: Set<UInt32>
        var byteCountLeft = 0
        var pass = Pass()

        struct Pass {
            var isAtDeleted = false
            var last: Digest?
            var hasFoundChunks = false
            var damaged: [Digest] = []
        }
    }

    package enum RetirementStep: Equatable, Sendable {
        case moved(byteCount: Int)
        /// A pass has ended, and these chunks could not be read. The list may be truncated.
        case blocked(by: [Digest])
        case finished
    }

    /// One step reads this many rows of the index, and moves little more than this many bytes.
    private static let rowCountPerStep = 1_000
    private static let byteCountPerStep = 2 << 20

    /// Selects the volumes that `continueRetirement` empties and removes. Call it before any write.
    package func retire(volumesNamed names: [String]) throws(ChunkError) {
        precondition(current == nil, "the active volume can't be retired")
        var retirement = Retirement(volumes: Set(names.compactMap(Volume.number)))
        guard !retirement.volumes.isEmpty else { return }
        func count(_ place: ChunkLocation) {
            guard retirement.volumes.contains(place.volume) else { return }
            retirement.byteCountLeft += Int(place.byteCount)
        }
        try index.forEach { _, entry in
            count(entry.place)
            return true
        }
        try index.forEachDeleted { count($0.place) }
        self.retirement = retirement
    }

    /// An upper bound for the bytes that must still move. Nil unless volumes are being retired.
    package var byteCountToRetire: Int? { retirement?.byteCountLeft }

    /// Does a bounded part of the work. After an error, the next call repeats that part.
    package func continueRetirement(at time: UInt64) throws(ChunkError) -> RetirementStep {
        guard var next = retirement else { return .finished }
        try catchUp()
        let (page, last) = try nextPage(of: next)
        if let last {
            let byteCount = try move(page, in: &next.pass, at: time)
            next.byteCountLeft = max(0, next.byteCountLeft - byteCount)
            next.pass.last = last
            retirement = next
            return .moved(byteCount: byteCount)
        }
        let pass = next.pass
        guard pass.isAtDeleted else {
            (next.pass.isAtDeleted, next.pass.last) = (true, nil)
            retirement = next
            return .moved(byteCount: 0)
        }
        guard pass.hasFoundChunks else {
            try removeVolumes(next.volumes)
            retirement = nil
            return .finished
        }
        retirement?.pass = Retirement.Pass()
        return pass.damaged.isEmpty ? .moved(byteCount: 0) : .blocked(by: pass.damaged)
    }

    /// The next chunks to move, and the last chunk that was visited: nil at the end of the table.
    private func nextPage(
        of retirement: Retirement
    ) throws(ChunkError) -> (chunks: [(id: Digest, place: ChunkLocation)], last: Digest?) {
        var chunks: [(id: Digest, place: ChunkLocation)] = []
        var last: Digest?
        var (rowCount, byteCount) = (0, 0)
        func visit(_ id: Digest, _ place: ChunkLocation) -> Bool {
            (last, rowCount) = (id, rowCount + 1)
            if retirement.volumes.contains(place.volume) {
                chunks.append((id, place))
                byteCount += place.range.count
            }
            return rowCount < Self.rowCountPerStep && byteCount < Self.byteCountPerStep
        }
        if retirement.pass.isAtDeleted {
            try index.forEachDeleted(after: retirement.pass.last) { visit($0.id, $0.place) }
        } else {
            try index.forEach(after: retirement.pass.last) { visit($0, $1.place) }
        }
        return (chunks, last)
    }

    /// Returns the size of the chunks that have left their volumes.
    private func move(
        _ page: [(id: Digest, place: ChunkLocation)], in pass: inout Retirement.Pass,
        at time: UInt64
    ) throws(ChunkError) -> Int {
        guard !page.isEmpty else { return 0 }
        pass.hasFoundChunks = true
        let reader = reader()
        var (chunks, unreadable): ([ChunkBuffer], [Digest]) = ([], [])
        for (id, place) in page {
            let buffer = AlignedBuffer(capacity: place.range.count)
            do throws(ChunkError) {
                let reading = ChunkReader.PendingRead(id: id, place: place, buffer: buffer)
                if let chunk = try reader.finish(reading) {
                    if chunk.wasCompressed { chunk.compress() }
                    // A move doesn't count as a use: the write keeps the stored time, which is later.
                    chunk.lastUse = 0
                    chunks.append(chunk)
                    continue
                }
            } catch {
                guard case .damaged = error else { throw error }
            }
            unreadable.append(id)
        }
        if pass.isAtDeleted {
            try purge(unreadable)
            for chunk in chunks { try moveDeleted(chunk) }
        } else {
            try write(chunks, at: time, areReplaced: true)
            pass.damaged += unreadable.prefix(Self.rowCountPerStep - pass.damaged.count)
        }
        return chunks.reduce(0) { $0 + $1.storedByteCount }
    }

    /// Unlike `write`, this never shows the chunk in the inventory, where an upload might rely on it.
    private func moveDeleted(_ chunk: ChunkBuffer) throws(ChunkError) {
        guard var deleted = try index.deletedChunk(chunk.id) else { return }
        let former = ChunkRemovalRecord.Removal(id: chunk.id, place: deleted.place)
        let volume = try currentVolume(
            for: chunk.recordByteCount, sparing: settings.reservedByteCount)
        deleted.place = ChunkLocation(
            volume: volume.number, block: volume.position.blockCount,
            byteCount: UInt32(chunk.storedByteCount))
        // Invariant 5 matters more than the retention of garbage.
        guard !chunk.imitatesRecord(at: deleted.place) else { return try purge([chunk.id]) }
        var changes = ChunkIndex.Changes()
        changes.movedDeleted = [deleted]
        changes.holes = [former.place]
        try finish([chunk.seal(at: deleted.place)], changes)
        try freeRecords([former]) { _, _ in }
    }

    private func removeVolumes(_ volumes: Set<UInt32>) throws(ChunkError) {
        // The next start would report a volume as missing if the index still named it. A later
        // volume also keeps the numbers from being reused.
        try writeEmptyRecord()
        let incomplete = try index.incompleteVolumes().filter { !volumes.contains($0.key) }
        try index.drop([], incompleteVolumes: incomplete)
        // After this, a crash can't bring back an index that points into the volumes.
        try checkpoint()
        do throws(FileError) {
            for name in try files.list(".")
            where Volume.number(of: name).map(volumes.contains) == true {
                try files.remove(name)
            }
            try files.syncFolder(".")
        } catch { throw .disk(error) }
    }
}
