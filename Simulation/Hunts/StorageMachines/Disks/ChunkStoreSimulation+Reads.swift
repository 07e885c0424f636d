internal import Chunks
internal import Crypto
internal import KeyValue
internal import VirtualWorld
internal import World

// The operations that read, and what each must return (invariant 4).
extension ChunkStoreSimulation {
    func read(_ number: Int, _ store: ChunkStore, _ reader: ChunkReader) {
        let (id, evenIfDeleted) = (chunks[number].id, random.chance(0.5))
        let place = rows.stored[id]?.place ?? (evenIfDeleted ? rows.deleted[id]?.place : nil)
        let found = checkRead(of: number, at: place) {
            try reader.read(id, evenIfDeleted: evenIfDeleted, into: drawBuffer)
        }
        guard let found, !injector.isDead, store.failure == nil,
            attempt({ try store.restoreBlockChecksums(of: found) }) == .succeeded,
            found.hasSeveralBlocks, rows.stored[id] != nil
        else { return }
        rows = IndexRows(on: device, kind: settings.kind)
        if !rows.checksummed.contains(id) { fail("chunk \(id) gets no block checksums") }
        readRange(of: number, reader)
    }

    /// Continues a read between other operations, or begins one.
    func readSlice(of candidate: Int, _ reader: ChunkReader) {
        guard let (number, place, read) = pendingRead else {
            let id = chunks[candidate].id
            let read = try? reader.begin(id, evenIfDeleted: false, into: drawBuffer)
            pendingRead = read.map { (candidate, rows.stored[id]?.place, $0) }
            return
        }
        var hasMore = false
        _ = attempt { hasMore = reader.readSlice(of: read) }
        guard !hasMore, !injector.isDead else { return }
        pendingRead = nil
        // The store may have freed the record meanwhile. A chunk that has moved is never missing.
        let current = rows.stored[chunks[number].id]?.place
        _ = checkRead(of: number, at: current ?? place, isCertain: current != nil) {
            try reader.finish(read)
        }
    }

    private func checkRead(
        of number: Int, at place: RecordLocation?, isCertain: Bool = true,
        _ read: () throws -> ChunkBuffer?
    ) -> ChunkBuffer? {
        let content = chunks[number].content
        let isDamaged = place.map(damaged.contains) == true
        let isStored = place != nil && rows.stored[content.id]?.place == place
        var found: ChunkBuffer?
        let outcome = attempt(isExpected: { isDamaged && $0 == .damaged(content.id) }) {
            found = try read()
        }
        guard outcome.isAcknowledged else { return nil }
        if let found {
            if place == nil || found.id != content.id || !found.matchesHash {
                fail("a read of chunk \(content.id) returns bytes that it shouldn't")
            }
        } else if isStored || (place != nil && isCertain && !isDamaged && outcome == .succeeded) {
            fail("a read reports chunk \(content.id) as missing")
        }
        return found
    }

    func readRange(of number: Int, _ reader: ChunkReader) {
        let content = chunks[number].content
        var range = content.drawRange(&random)
        let isInside = random.chance(0.9)
        if !isInside { range = range.lowerBound..<content.bytes.count + 1 }
        var found: [UInt8]?
        let outcome = attempt {
            found = reader.read(range, of: content.id, into: drawBuffer).map { buffer, range in
                buffer.withBytes { [UInt8](copying: $0.extracting(range)) }
            }
        }
        if let found {
            counts["range read alone", default: 0] += 1
            if rows.stored[content.id] == nil || !content.has(found, at: range) {
                fail("a read of \(range) of chunk \(content.id) returns wrong bytes")
            }
        } else if outcome == .succeeded, isInside, rows.checksummed.contains(content.id),
            !isDamaged(content.id, in: rows)
        {
            fail("\(range) of chunk \(content.id) can't be read alone")
        }
    }

    /// Returns a buffer that is sometimes larger than requested, as those of a pool are.
    private func drawBuffer(capacity: Int) -> AlignedBuffer {
        AlignedBuffer(capacity: capacity + random.pick(0, AlignedBuffer.alignment))
    }

    func list(after number: Int, _ store: ChunkStore, _ reader: ChunkReader) {
        let first = random.chance(0.5) ? chunks[number].id : nil
        let last = random.chance(0.5) ? chunks.randomElement(using: &random)?.id : nil
        let (countMax, before) = (random.pick(1, 3, 1_000), time - time / random.pick(2, 20, .max))
        func isAfterFirst(_ id: Digest) -> Bool { first.map { $0 < id } ?? true }
        let stored = rows.stored.keys.filter { id in isAfterFirst(id) && id <= last ?? id }
        let due = rows.deleted.filter { isAfterFirst($0.key) && $0.value.time < before }.keys
        _ = attempt {
            let found = try reader.list(after: first, through: last, countMax: countMax)
            if found.map(\.0)[...] != stored.sorted().prefix(countMax)
                || found.contains(where: { rows.stored[$0]?.byteCount != $1 })
            {
                fail("a page of stored chunks is wrong")
            }
            let deleted = try store.deleted(before: before, after: first)
            let totals = try store.deletedTotals()
            if deleted[...] != due.sorted().prefix(settings.deletedCountMax)
                || totals.count != rows.deleted.count
                || totals.byteCount != rows.deleted.values.reduce(0, { $0 + $1.place.byteCount })
            {
                fail("a page of deleted chunks is wrong")
            }
            let progress = ChunkScrubProgress(last: chunks[number].id, began: time)
            try store.put(progress)
            if try store.verification() != progress { fail("the scrub's progress isn't kept") }
        }
    }
}
