internal import Chunks
internal import Crypto
internal import VirtualWorld

// The operations that change chunks, and what each must do.
extension ChunkStoreSimulation {
    enum Action: CaseIterable {
        case write, replace, slice, forge, remove, condemn, delete, purge, checkpoint
        case touch, removeMarked, shrink, confirm, listPieces
        case read, readRange, readSlice, list, probe
        case restart, loseIndex, loseVolume, flipBit, limitSpace, outage

        var weight: Int {
            switch self {
            case .write, .slice: 12
            case .condemn, .delete: 9
            case .remove, .purge, .restart, .removeMarked: 6
            case .checkpoint, .read, .readRange, .readSlice, .touch, .shrink, .confirm: 4
            case .replace, .list, .probe, .flipBit, .limitSpace: 2
            case .forge, .loseIndex, .loseVolume, .outage, .listPieces: 1
            }
        }
    }

    func perform(_ action: Action, _ store: ChunkStore, _ reader: ChunkReader) {
        let other = random.index(below: chunks.count)
        let one = random.chance(0.2) ? sliced ?? other : other
        let some =
            random.chance(chunks.count > 100 ? 0.7 : 0.1)
            ? Array(chunks.indices)
            : [one] + (0..<random.pick(0, 0, 1, 3)).map { _ in random.index(below: chunks.count) }
        switch action {
        case .write, .replace: write(some, areReplaced: action == .replace, store)
        case .slice: writeSlice(of: one, store)
        case .forge: forge(store)
        case .remove: remove(some, store)
        case .condemn: condemn(some, store)
        case .delete: delete(some, store)
        case .purge: purge(some, store)
        case .checkpoint: if checkpoint(store, hasFaults: true) { checkSpace() }
        case .touch: touch(some, store)
        case .removeMarked: removeMarked(some, store)
        case .shrink: shrink(one, store)
        case .confirm: confirm(one, store)
        case .listPieces: listPieces(reader)
        case .read: read(one, store, reader)
        case .readRange: readRange(of: one, reader)
        case .readSlice: readSlice(of: one, reader)
        case .list: list(after: one, store, reader)
        case .probe: _ = attempt { store.probe() }
        case .restart: restart()
        case .loseIndex: restart(losingIndex: true)
        case .loseVolume: if unmounted == nil { loseVolume(store) } else { returnVolume() }
        case .flipBit: flipBit(of: one, store, reader)
        case .limitSpace: limitSpace()
        case .outage: failPermanently(store, reader)
        }
    }

    /// The visible state of a chunk.
    struct State: Equatable {
        /// Nil unless the chunk is stored.
        var lastUse: UInt32?
        var mark: DeletionMark?
        var deleted: UInt64?

        var isStored: Bool { lastUse != nil }
    }

    private func state(of id: Digest, in rows: IndexRows) -> State {
        let mark = rows.stored[id]?.mark
        return State(
            lastUse: rows.stored[id]?.lastUse, mark: time < mark?.end ?? 0 ? mark : nil,
            deleted: rows.deleted[id]?.time)
    }

    /// Runs an operation on some chunks, and compares all chunks with its expected `effect`.
    /// Returns the index afterwards, or nil if the operation has failed.
    func change(
        _ name: String, _ some: [Int], mayBeFull: Bool = false, _ body: () throws -> Void,
        effect: (Int, inout State) -> Void
    ) -> IndexRows? {
        simulator.note(
            "\(name) \(some.prefix(8).map { "\(chunks[$0].id)".prefix(6) }.joined(separator: " "))")
        let outcome = attempt(isExpected: { mayBeFull && $0.isFull }, body)
        for number in some {
            chunks[number].isCheckpointed = false
            if outcome != .succeeded { chunks[number].mayReturn = true }
        }
        unmounted?.chunks.removeAll(where: some.contains)
        defer { isSettled = isSettled && outcome.isAcknowledged }
        guard outcome.isAcknowledged else { return nil }
        let after = IndexRows(on: device, kind: settings.kind)
        guard isSettled else { return after }
        let needed = Set(after.stored.values.map(\.place) + after.deleted.values.map(\.place))
        for (number, chunk) in chunks.enumerated() {
            var expected = state(of: chunk.id, in: rows)
            if some.contains(number) { effect(number, &expected) }
            let found = state(of: chunk.id, in: after)
            if found != expected { fail("after \(name), \(chunk.id) is \(found), not \(expected)") }
            freed += [rows.stored[chunk.id]?.place, rows.deleted[chunk.id]?.place]
                .compactMap(\.self).filter { !needed.contains($0) }
        }
        return after
    }

    // MARK: Writing

    func write(_ some: [Int], areReplaced: Bool = false, _ store: ChunkStore) {
        for number in some where chunks[number].promise == .gone { chunks[number].promise = .none }
        let isFull = (try? machine.disk.byteCountFree()) ?? 0 <= settings.reservedByteCount
        let buffers = some.map { drawBuffer(of: $0) }
        let after = change(areReplaced ? "replace" : "write", some, mayBeFull: isSpaceLimited) {
            try store.write(buffers, at: time, areReplaced: areReplaced)
        } effect: { number, state in
            let uses = zip(some, buffers).filter { $0.0 == number }.map { $0.1.lastUse ?? now }
            (state.lastUse, state.mark) = (uses.reduce(state.lastUse ?? 0, max), nil)
        }
        guard let after else { return }
        for number in some {
            noteStored(number, in: after)
            let id = chunks[number].id
            let isNew = after.stored[id]?.place != rows.stored[id]?.place
            if isSettled, isFull, isNew { fail("a write takes space that is reserved") }
            if areReplaced, !isNew { fail("chunk \(id) isn't replaced") }
        }
    }

    private func noteStored(_ number: Int, in after: IndexRows) {
        (chunks[number].promise, chunks[number].voidedNumber) = (.stored, numberLast)
        if let place = after.stored[chunks[number].id]?.place, damaged.contains(place) {
            fail("a write of chunk \(chunks[number].id) leaves its damaged record in place")
        }
    }

    private func writeSlice(of candidate: Int, _ store: ChunkStore) {
        mayRescan = true
        if sliced == nil, chunks.count < 10, random.chance(0.3) {
            chunks.append(Chunk(content: ChunkContent(byteCount: 9_000, &random)))
        }
        let isAbsent = rows.stored[chunks[candidate].id] == nil
        let number = sliced ?? (isAbsent ? candidate : chunks.count - 1)
        if chunks[number].promise == .gone { chunks[number].promise = .none }
        var outcome = ChunkStore.SlicedWriteOutcome.givenUp
        let buffer = drawBuffer(of: number)
        if sliced == nil { slicedLastUse = buffer.lastUse ?? now }
        let after = change(
            sliced == nil ? "begin slices" : "slice", [number], mayBeFull: isSpaceLimited
        ) {
            if sliced != nil {
                outcome = try store.writeSlice()
            } else if try store.beginSlices(of: buffer, at: time) {
                outcome = .unfinished
            }
        } effect: { _, state in
            if outcome == .stored { (state.lastUse, state.mark) = (slicedLastUse, nil) }
        }
        sliced = outcome == .unfinished ? number : nil
        guard outcome == .stored, let after else { return }
        counts["chunk written in slices", default: 0] += 1
        noteStored(number, in: after)
    }

    /// Writes a chunk whose content has a record for the location that it is likely to get.
    private func forge(_ store: ChunkStore) {
        var bytes = ChunkContent(byteCount: 13_000, &random).bytes
        for block in 1...3 where random.chance(0.6) {
            let header = VolumeRecords.forgedHeader(
                volume: rows.position.volume,
                block: rows.position.block + block + random.pick(0, 0, 1))
            let start = block * RecordLocation.blockByteCount - RecordLocation.headerByteCount
            bytes.replaceSubrange(start..<start + header.count, with: header)
        }
        chunks.append(Chunk(content: ChunkContent(bytes)))
        let number = chunks.count - 1
        guard sliced == nil, random.chance(0.4) else { return write([number], store) }
        writeSlice(of: number, store)
    }

    // MARK: Removing

    /// A removal record needs only one free block, even of the reserved space. After a write in
    /// slices it may need more, because a virtual disk charges for the gap that a write skips.
    /// A new encrypted volume also needs its header.
    func isTooFull(toRemove some: [Int]) -> Bool {
        let free = (try? machine.disk.byteCountFree()) ?? 0
        return isSpaceLimited
            && (some.count > 50 || mayRescan
                || free <= RecordLocation.blockByteCount + machine.contentOffset)
    }

    func remove(_ some: [Int], _ store: ChunkStore) {
        let affected = some.filter { !isSettled || rows.stored[chunks[$0].id] != nil }
        for number in affected {
            (chunks[number].promise, chunks[number].voidedNumber) = (.none, 0)
        }
        let after = change("remove", some, mayBeFull: isTooFull(toRemove: some)) {
            try store.remove(some.map { chunks[$0].id })
        } effect: { _, state in
            (state.lastUse, state.mark) = (nil, nil)
        }
        noteGone(affected, in: after)
    }

    private func purge(_ some: [Int], _ store: ChunkStore) {
        let affected = some.filter {
            rows.deleted[chunks[$0].id] != nil && chunks[$0].promise != .stored
        }
        for number in affected {
            (chunks[number].promise, chunks[number].voidedNumber) = (.none, 0)
        }
        let after = change("purge", some, mayBeFull: isTooFull(toRemove: some)) {
            try store.purge(some.map { chunks[$0].id })
        } effect: { _, state in
            state.deleted = nil
        }
        noteGone(affected, in: after)
    }

    func noteGone(_ some: [Int], in after: IndexRows?) {
        guard let after else { return }
        for number in some where !chunks[number].mayReturn && number != sliced {
            let id = chunks[number].id
            if after.stored[id] == nil, after.deleted[id] == nil { chunks[number].promise = .gone }
        }
    }

    private func condemn(_ some: [Int], _ store: ChunkStore) {
        let end = time + markDuration
        var numbers: [UInt64] = []
        _ = change("condemn", some) {
            numbers = try store.condemn(some.map { chunks[$0].id }, at: time, until: end)
        } effect: { chunk, state in
            let number = zip(some, numbers).reversed().first { $0.0 == chunk }?.1 ?? 0
            if state.isStored != (number != 0) { fail("a deletion mark has the number \(number)") }
            if state.isStored { state.mark = DeletionMark(number: number, end: end) }
        }
        for (chunk, number) in zip(some, numbers) where number != 0 {
            if number <= numberLast { fail("the number of a deletion mark is used again") }
            numberLast = number
            chunks[chunk].numbers.append(number)
        }
    }

    /// Quotes a recent deletion mark for each chunk. `valid` has the chunks that still have it.
    func drawNumbers(for some: [Int]) -> (requests: [(id: Digest, number: UInt64)], valid: [Int]) {
        let requests = some.map { chunk in
            let numbers = chunks[chunk].numbers.suffix(random.pick(1, 1, 1, 3))
            return (id: chunks[chunk].id, number: numbers.randomElement(using: &random) ?? 0)
        }
        let valid = zip(some, requests).filter { _, request in
            state(of: request.id, in: rows).mark?.number == request.number
        }.map(\.0)
        return (requests, valid)
    }

    private func delete(_ some: [Int], _ store: ChunkStore) {
        let (requests, valid) = drawNumbers(for: some)
        for number in valid where chunks[number].promise != .none {
            chunks[number].promise = isDamaged(chunks[number].id, in: rows) ? .none : .retained
        }
        _ = change("delete", some, mayBeFull: isTooFull(toRemove: some)) {
            try store.delete(requests, at: time)
        } effect: { number, state in
            if valid.contains(number) { state = State(deleted: time) }
        }
    }

    /// Returns whether the checkpoint met no fault.
    func checkpoint(_ store: ChunkStore, hasFaults: Bool) -> Bool {
        simulator.note("checkpoint")
        guard attempt(hasFaults: hasFaults, { try store.checkpoint() }) == .succeeded
        else { return false }
        (rows, isSettled) = (IndexRows(on: device, kind: settings.kind), true)
        noteCheckpoint()
        return true
    }
}

extension ChunkError {
    fileprivate var isFull: Bool { if case .full = self { true } else { false } }
}
