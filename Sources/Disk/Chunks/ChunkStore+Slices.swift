internal import Crypto
internal import World

// Writing a large chunk in slices, so that other users of the disk wait for one slice at most. The
// chunk's location is reserved first, and other records follow it meanwhile.
//
// 1. Until the chunk is indexed, the index claims to be complete only up to its location. So crash
//    recovery finds the chunk, although later records were indexed first.
// 2. The write is abandoned if the chunk is stored by another write meanwhile, or its volume is
//    closed. So a volume always has a chunk's records in the order of their effects.
// 3. The location starts with a reservation, which the chunk's first block overwrites last.
//    Recovery frees a reservation's space, and never looks for records in the unfinished bytes.
extension ChunkStore {
    struct SlicedWrite {
        let id: Digest
        let entry: ChunkIndex.Entry
        let record: AlignedBuffer
        let blockChecksums: BlockChecksums
        /// The offset of the next slice.
        var offset = RecordHeader.blockByteCount
        /// Whether another write has stored the same chunk while this one was writing it in slices.
        var isOvertaken = false

        var place: ChunkLocation { entry.place }
        var start: ChunkIndex.Position {
            ChunkIndex.Position(volume: place.volume, blockCount: place.block)
        }
    }

    package enum SlicedWriteOutcome {
        case unfinished
        /// The chunk is durable, as after `write`.
        case stored
        /// The write in slices was abandoned. The caller must store the chunk with `write` instead.
        case givenUp
    }

    /// Starts a sliced write; call `writeSlice` until the outcome isn't `unfinished`. Returns false
    /// if the caller must use `write`: the chunk is small or already stored, or another sliced
    /// write is in progress.
    package func beginSlices(of chunk: ChunkBuffer, at time: UInt64) throws(ChunkError) -> Bool {
        try catchUp()
        guard sliced == nil, chunk.recordByteCount > settings.sliceByteCount,
            try index.place(of: chunk.id) == nil
        else { return false }
        let volume = try currentVolume(
            for: chunk.recordByteCount, sparing: settings.reservedByteCount)
        let place = ChunkLocation(
            volume: volume.number, block: volume.position.blockCount,
            byteCount: UInt32(chunk.storedByteCount))
        guard !chunk.imitatesRecord(at: place) else { return false }
        let first = AlignedBuffer(capacity: RecordHeader.blockByteCount)
        first.appendZeros()
        let header = RecordHeader(kind: .reservation, place: place, id: chunk.id, checksum: 0)
        first.withMutableBytes { header.write(into: &$0) }
        try changeVolume { () throws(FileError) in
            try volume.append(first, ofByteCount: chunk.recordByteCount)
        }
        sliced = SlicedWrite(
            id: chunk.id, entry: ChunkIndex.Entry(chunk, at: place, time: time),
            record: chunk.seal(at: place),
            blockChecksums: chunk.blockChecksums)
        return true
    }

    /// Writes the next slice of the chunk. An error aborts the write of the whole chunk.
    package func writeSlice() throws(ChunkError) -> SlicedWriteOutcome {
        guard var write = sliced.take() else { return .givenUp }
        guard let volume = current, volume.number == write.place.volume, !write.isOvertaken,
            unindexed == nil
        else {
            // Rule 2: abandon the write if its volume was closed, or another write may have stored
            // the chunk.
            try discard(write.place)
            return .givenUp
        }
        let isLast = write.offset == write.record.byteCount
        // Rule 3: the block with the record's header is written last.
        let offset = isLast ? 0 : write.offset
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
        changes.put(write.id, write.entry)
        changes.blockChecksums[write.id] = write.blockChecksums
        try enter(changes)
        return .stored
    }
}
