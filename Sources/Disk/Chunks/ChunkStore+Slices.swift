internal import Crypto
internal import World

// Writing a large chunk in slices, so that other users of the disk wait for one slice at most. The
// chunk's place is reserved first, and other records follow it meanwhile.
//
// 1. The index says that it is complete only up to that place, until the chunk is in it. So a start
//    after a crash finds the chunk, although later records were entered earlier.
// 2. The write is given up if the chunk is stored in another way meanwhile, or its volume ends. So
//    a volume still has a chunk's records in the order of their effects.
// 3. The place begins with a reservation, which the chunk's first block replaces last. A start that
//    finds a reservation gives its room back, and never looks for records in the unfinished bytes.
extension ChunkStore {
    struct SlicedWrite {
        let id: Digest
        let place: ChunkPlace
        let record: AlignedBuffer
        /// Where the next slice begins.
        var offset = RecordHeader.blockByteCount
        /// The chunk was stored in another way.
        var isOvertaken = false

        var start: ChunkIndex.Position {
            ChunkIndex.Position(volume: place.volume, blockCount: place.block)
        }
    }

    package enum SliceOutcome {
        case unfinished
        /// The chunk is durable, as after `write`.
        case stored
        /// The chunk has to go to `write`.
        case givenUp
    }

    /// False if the chunk has to go to `write`: it is small or known, or another one is being written.
    /// Otherwise, call `writeSlice` until the outcome isn't `unfinished`.
    package func beginSlices(of chunk: ChunkBuffer) throws(ChunkError) -> Bool {
        guard sliced == nil, chunk.recordByteCount > settings.sliceByteCount,
            try index.place(of: chunk.id) == nil
        else { return false }
        let volume = try currentVolume(
            for: chunk.recordByteCount, sparing: settings.byteCountSpared)
        let place = ChunkPlace(
            volume: volume.number, block: volume.position.blockCount,
            byteCount: UInt32(chunk.byteCount))
        guard !chunk.imitatesRecord(at: place) else { return false }
        let first = AlignedBuffer(capacity: RecordHeader.blockByteCount)
        first.appendZeros()
        let header = RecordHeader(kind: .reservation, place: place, id: chunk.id, checksum: 0)
        first.withMutableBytes { header.write(into: &$0) }
        try changeVolume { () throws(FileError) in
            try volume.append(first, ofByteCount: chunk.recordByteCount)
        }
        sliced = SlicedWrite(id: chunk.id, place: place, record: chunk.seal(at: place))
        return true
    }

    /// An error ends the write.
    package func writeSlice() throws(ChunkError) -> SliceOutcome {
        guard var write = sliced.take() else { return .givenUp }
        guard let volume = current, volume.number == write.place.volume, !write.isOvertaken else {
            try discard(write.place)  // (2)
            return .givenUp
        }
        let isLast = write.offset == write.record.byteCount
        let offset = isLast ? 0 : write.offset  // (3)
        let slice = AlignedBuffer(
            capacity: isLast ? RecordHeader.blockByteCount : settings.sliceByteCount)
        write.offset += write.record.withBytes { slice.append($0.extracting(offset...)) }
        do throws(ChunkError) {
            try changeVolume { () throws(FileError) in
                try volume.write([slice], at: write.place.range.lowerBound + offset)
            }
        } catch {
            try? discard(write.place)
            throw error
        }
        guard isLast else {
            sliced = write
            return .unfinished
        }
        var changes = ChunkIndex.Changes()
        changes.put(write.id, at: write.place)
        try enter(changes)
        return .stored
    }
}
