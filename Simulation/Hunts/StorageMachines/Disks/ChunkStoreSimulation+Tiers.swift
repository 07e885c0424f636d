internal import Chunks
internal import VirtualWorld

// The operations for tiers and compression, and what each must do.
extension ChunkStoreSimulation {
    /// The store's time, as a last use.
    var now: UInt32 { UInt32(time / Self.tick) }

    /// Returns a chunk to write. It may be compressed, and may bring a last use from another node.
    func drawBuffer(of number: Int) -> ChunkBuffer {
        let buffer = chunks[number].content.buffer
        if random.chance(0.3) { buffer.lastUse = UInt32(1 + random.index(below: Int(now) + 2)) }
        if random.chance(0.4), buffer.compress() { counts["chunk compressed", default: 0] += 1 }
        return buffer
    }

    func touch(_ some: [Int], _ store: ChunkStore) {
        let granularity: UInt32 = random.pick(0, 1, 5)
        _ = change("touch", some) {
            try store.touch(some.map { chunks[$0].id }, at: time, granularity: granularity)
        } effect: { _, state in
            if let last = state.lastUse, last + granularity <= now { state.lastUse = now }
        }
    }

    func removeMarked(_ some: [Int], _ store: ChunkStore) {
        let (requests, valid) = drawNumbers(for: some)
        for number in valid { (chunks[number].promise, chunks[number].voidedNumber) = (.none, 0) }
        // The record of an earlier deletion needs a removal record of its own.
        let needsTwo = isSpaceLimited && valid.contains { rows.deleted[chunks[$0].id] != nil }
        let after = change("remove marked", some, mayBeFull: needsTwo || isTooFull(toRemove: some))
        {
            try store.remove(requests, at: time)
        } effect: { number, state in
            if valid.contains(number) { state = State() }
        }
        noteGone(valid, in: after)
    }

    /// Compresses a record, as the scrub does. Nothing else about the chunk may change.
    func shrink(_ number: Int, _ store: ChunkStore) {
        let buffer = chunks[number].content.buffer
        let isDue = buffer.compress() && rows.byteCount(of: buffer.id, at: time) != nil
        let after = change("shrink", [number], mayBeFull: isSpaceLimited) {
            try store.shrink(buffer, at: time)
        } effect: { _, _ in
        }
        guard isSettled, isDue, let row = after?.stored[buffer.id] else { return }
        counts["record shrunk", default: 0] += 1
        if row.place.byteCount >= row.byteCount { fail("chunk \(buffer.id) isn't compressed") }
    }

    /// A chunk that the store calls durable may become the only form of its data.
    func confirm(_ number: Int, _ store: ChunkStore) {
        let id = chunks[number].id
        var isDurable = false
        guard attempt({ isDurable = try store.isDurable(id, at: time) }).isAcknowledged, isDurable
        else { return }
        let rows = IndexRows(on: device, kind: settings.kind)
        if rows.byteCount(of: id, at: time) == nil { fail("chunk \(id) is wrongly confirmed") }
        if !isDamaged(id, in: rows) { chunks[number].promise = .stored }
    }

    func listPieces(_ reader: ChunkReader) {
        let expected = rows.stored.sorted { $0.key < $1.key }.map { id, row in
            ListedPiece(
                id: id, byteCount: row.byteCount, lastUse: row.lastUse,
                isCondemned: time < row.mark?.end ?? 0)
        }
        let ids = chunks.map(\.id)
        _ = attempt {
            if try reader.listPieces(after: nil, countMax: .max, at: time) != expected {
                fail("the list of pieces is wrong")
            }
            let byteCounts = try reader.byteCounts(of: ids, at: time)
            if byteCounts != ids.map({ rows.byteCount(of: $0, at: time) }) {
                fail("the lengths of pieces are wrong")
            }
        }
    }
}
