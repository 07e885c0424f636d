package import Crypto
package import World

/// Reads chunks on one blocking lane. Several readers may run concurrently with the writer.
///
/// `@unchecked Sendable`: a reader has one user, on the lane that it is handed to.
package final class ChunkReader: @unchecked Sendable {
    /// The state of a read in progress, which may proceed in slices.
    package struct PendingRead {
        let id: Digest
        let place: ChunkLocation
        let buffer: AlignedBuffer
        var lastUse: UInt32?
        /// The buffer for the original bytes of a compressed record.
        var expanded: AlignedBuffer?

        var byteCountLeft: Int { place.range.count - buffer.byteCount }
    }

    private let files: any FileSystem
    private let index: ChunkIndex
    private let sliceByteCount: Int
    private let fileCountMax: Int
    /// The open volume files, least recently used first.
    private var open: [(volume: UInt32, isDirect: Bool, file: any File)] = []

    init(files: any FileSystem, index: ChunkIndex, _ settings: ChunkStore.Settings) {
        self.files = files
        self.index = index
        sliceByteCount = settings.sliceByteCount
        fileCountMax = settings.openVolumeCountMax
    }

    /// An open file stays readable after it was deleted, or has lost its encryption header. The next
    /// reads find such damage.
    package func closeFiles() { open = [] }

    package func state(of id: Digest) throws(ChunkError) -> StoredChunk {
        let (entry, deleted) = (try index.entry(of: id), try index.deletedChunk(id))
        return StoredChunk(
            byteCount: entry?.byteCount, condemnation: entry?.condemnation,
            deleted: deleted?.time, byteCountDeleted: deleted?.byteCount,
            isDamaged: entry?.isDamaged == true)
    }

    /// The lengths of chunks; nil for those that are absent, damaged, or marked for deletion.
    package func byteCounts(of ids: [Digest], at time: UInt64) throws(ChunkError) -> [Int?] {
        try ids.map { (id) throws(ChunkError) in
            try index.entry(of: id).flatMap {
                $0.isDamaged || $0.isCondemned(at: time) ? nil : $0.byteCount
            }
        }
    }

    /// Returns the hashes and sizes of stored chunks, in hash order.
    package func list(
        after id: Digest?, through last: Digest? = nil, countMax: Int
    ) throws(ChunkError) -> [(Digest, Int)] {
        try listPieces(after: id, through: last, countMax: countMax, at: 0)
            .map { ($0.id, $0.byteCount) }
    }

    /// Like `list`, with the last uses and the deletion marks that are active at `time`.
    package func listPieces(
        after id: Digest?, through last: Digest? = nil, countMax: Int, at time: UInt64
    ) throws(ChunkError) -> [ListedPiece] {
        var found: [ListedPiece] = []
        try index.forEach(after: id) { id, entry in
            if let last, last < id { return false }
            found.append(
                ListedPiece(
                    id: id, byteCount: entry.byteCount, lastUse: entry.lastUse,
                    isCondemned: entry.isCondemned(at: time)))
            return found.count < countMax
        }
        return found
    }

    /// Reads a chunk and verifies its checksum. Returns nil if it isn't stored here. `makeBuffer`
    /// must return an empty buffer with at least the given capacity. `evenIfDeleted` also finds
    /// deleted chunks that are not purged yet.
    package func read(
        _ id: Digest, evenIfDeleted: Bool = false,
        into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) throws(ChunkError) -> ChunkBuffer? {
        guard let reading = try begin(id, evenIfDeleted: evenIfDeleted, into: makeBuffer) else {
            return nil
        }
        return try finish(reading)
    }

    /// Reads and verifies a chunk through the system's page cache, for a download that may be
    /// repeated. The result says nothing about the disk, so a failure is only nil.
    package func readCached(
        _ id: Digest, into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) -> ChunkBuffer? {
        guard let reading = try? begin(id, evenIfDeleted: false, into: makeBuffer) else {
            return nil
        }
        let (place, buffer) = (reading.place, reading.buffer)
        try? buffer.withCapacityLimit(place.range.count) { () throws(FileError) in
            try file(place.volume, isDirect: false).read(into: buffer, at: place.range.lowerBound)
        }
        return parse(reading)
    }

    /// Reads and verifies only the blocks around a range of a chunk, and returns the range's place
    /// in the buffer.
    ///
    /// Returns nil if that fails for any reason, such as missing block checksums or damage. The
    /// caller then reads the whole chunk, which succeeds or tells what is wrong.
    package func read(
        _ range: Range<Int>, of id: Digest, into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) -> (buffer: AlignedBuffer, range: Range<Int>)? {
        guard let entry = try? index.entry(of: id), !range.isEmpty,
            range.upperBound <= entry.byteCount,
            let checksums = try? index.blockChecksums(of: id, byteCount: entry.byteCount)
        else { return nil }
        let blocks = checksums.blocks(around: range)
        let found =
            entry.isCompressed
            ? expand(blocks, of: entry, into: makeBuffer)
            : readContent(blocks, at: entry.place, into: makeBuffer)
        guard let (buffer, place) = found,
            buffer.withBytes({ checksums.verify($0.extracting(place), as: blocks) })
        else { return nil }
        let start = place.lowerBound + range.lowerBound - blocks.lowerBound
        return (buffer, start..<start + range.count)
    }

    /// Reads a range of the original bytes of a compressed record, without verifying it.
    private func expand(
        _ range: Range<Int>, of entry: ChunkIndex.Entry, into makeBuffer: (Int) -> AlignedBuffer
    ) -> (buffer: AlignedBuffer, range: Range<Int>)? {
        let frames = readContent(0..<1, at: entry.place, into: makeBuffer)?.buffer.withBytes {
            CompressedFrames(
                $0.extracting(RecordHeader.byteCount...), byteCount: Int(entry.place.byteCount),
                originalByteCount: entry.byteCount)
        }
        guard let frames else { return nil }
        let (stored, original) = frames.locate(range)
        let output = ChunkBuffer(in: makeBuffer(ChunkBuffer.capacity(for: original.count)))
        guard let (buffer, place) = readContent(stored, at: entry.place, into: makeBuffer),
            buffer.withBytes({ frames.expand($0.extracting(place), to: original, into: output) })
        else { return nil }
        let start = output.storage.range.lowerBound + range.lowerBound - original.lowerBound
        return (output.storage.buffer, start..<start + range.count)
    }

    /// Reads a range of a record's content, without verifying it.
    private func readContent(
        _ range: Range<Int>, at place: ChunkLocation, into makeBuffer: (Int) -> AlignedBuffer
    ) -> (buffer: AlignedBuffer, range: Range<Int>)? {
        // Direct reads take whole pages, and the record's header shifts the blocks against them.
        let skipped = range.lowerBound - range.lowerBound % RecordHeader.blockByteCount
        let capacity = ChunkLocation.recordByteCount(range.upperBound - skipped)
        let buffer = makeBuffer(capacity)
        try? buffer.withCapacityLimit(capacity) { () throws(FileError) in
            try file(place.volume).read(
                into: buffer, at: place.range.lowerBound + skipped)
        }
        guard buffer.byteCount == capacity else { return nil }
        let start = RecordHeader.byteCount + range.lowerBound - skipped
        return (buffer, start..<start + range.count)
    }

    /// Starts an incremental read. Follow it with any number of `readSlice` calls, and then
    /// `finish`.
    package func begin(
        _ id: Digest, evenIfDeleted: Bool, into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) throws(ChunkError) -> PendingRead? {
        guard let entry = try index.entry(of: id) else {
            guard evenIfDeleted, let place = try index.deletedChunk(id)?.place else { return nil }
            return PendingRead(id: id, place: place, buffer: makeBuffer(place.range.count))
        }
        let capacity = ChunkBuffer.capacity(for: entry.byteCount)
        return PendingRead(
            id: id, place: entry.place, buffer: makeBuffer(entry.place.range.count),
            lastUse: entry.lastUse, expanded: entry.isCompressed ? makeBuffer(capacity) : nil)
    }

    /// Reads the next slice of a chunk. Returns false if at most one slice was left, or the read
    /// failed; `finish` handles both cases.
    package func readSlice(of reading: PendingRead) -> Bool {
        let left = reading.byteCountLeft
        guard left > sliceByteCount else { return false }
        try? fill(reading, byteCount: sliceByteCount)
        return reading.byteCountLeft == left - sliceByteCount
    }

    package func finish(_ reading: PendingRead) throws(ChunkError) -> ChunkBuffer? {
        if let chunk = try readRest(of: reading) { return chunk }
        guard try index.place(of: reading.id) != reading.place else { throw .damaged(reading.id) }
        // The record was freed meanwhile. The chunk may have a new one, such as a compressed one.
        return try read(reading.id) { AlignedBuffer(capacity: $0) }
    }

    /// Returns nil unless the record is intact.
    private func readRest(of reading: PendingRead) throws(ChunkError) -> ChunkBuffer? {
        do throws(FileError) {
            // A read that ends within a block has reached the end of a truncated volume file.
            if reading.buffer.byteCount % RecordHeader.blockByteCount == 0 {
                try fill(reading, byteCount: reading.byteCountLeft)
            }
        } catch {
            // Either the chunk and its volume were removed meanwhile, or the disk can no longer
            // read this location.
            guard [.notFound, .inputOutput, .corrupt].contains(error.kind) else {
                throw .disk(error)
            }
            return nil
        }
        return parse(reading)
    }

    private func parse(_ reading: PendingRead) -> ChunkBuffer? {
        let chunk = ChunkBuffer.parse(reading.buffer, at: reading.place) {
            reading.expanded ?? AlignedBuffer(capacity: $0)
        }
        chunk?.lastUse = reading.lastUse
        return chunk?.id == reading.id ? chunk : nil
    }

    private func fill(_ reading: PendingRead, byteCount: Int) throws(FileError) {
        let (file, buffer) = (try file(reading.place.volume), reading.buffer)
        try buffer.withCapacityLimit(byteCount) { () throws(FileError) in
            try file.read(into: buffer, at: reading.place.range.lowerBound + buffer.byteCount)
        }
    }

    private func file(_ volume: UInt32, isDirect: Bool = true) throws(FileError) -> any File {
        if let place = open.firstIndex(where: { $0.volume == volume && $0.isDirect == isDirect }) {
            let entry = open.remove(at: place)
            open.append(entry)
            return entry.file
        }
        var mode = OpenMode(.mustExist, isReadOnly: true, isDirect: isDirect)
        // The page cache must not hold the pages that the writer is about to write directly.
        mode.readsAhead = false
        let file = try files.open(Volume.name(volume), mode)
        if open.count == fileCountMax { open.removeFirst() }
        open.append((volume, isDirect, file))
        return file
    }
}
