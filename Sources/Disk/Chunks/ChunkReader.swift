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

    package func state(of id: Digest) throws(ChunkError) -> StoredChunk {
        let (entry, deleted) = (try index.entry(of: id), try index.deletedChunk(id))
        return StoredChunk(
            byteCount: entry.map { Int($0.place.byteCount) }, condemnation: entry?.condemnation,
            deleted: deleted?.time, byteCountDeleted: deleted.map { Int($0.place.byteCount) })
    }

    /// Returns the hashes and sizes of stored chunks, in hash order.
    package func list(
        after id: Digest?, through last: Digest? = nil, countMax: Int
    ) throws(ChunkError) -> [(Digest, Int)] {
        var found: [(Digest, Int)] = []
        try index.forEach(after: id) { id, entry in
            if let last, last < id { return false }
            found.append((id, Int(entry.place.byteCount)))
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
        guard let place = try? index.place(of: id) else { return nil }
        let buffer = makeBuffer(place.range.count)
        try? buffer.withCapacityLimit(place.range.count) { () throws(FileError) in
            try file(place.volume, isDirect: false).read(into: buffer, at: place.range.lowerBound)
        }
        return ChunkBuffer(reading: buffer, at: place).flatMap { $0.id == id ? $0 : nil }
    }

    /// Reads and verifies only the blocks around a range of a chunk, and returns the range's place
    /// in the buffer.
    ///
    /// Returns nil if that fails for any reason, such as missing block checksums or damage. The
    /// caller then reads the whole chunk, which succeeds or tells what is wrong.
    package func read(
        _ range: Range<Int>, of id: Digest, into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) -> (buffer: AlignedBuffer, range: Range<Int>)? {
        guard let place = try? index.place(of: id), !range.isEmpty,
            range.upperBound <= place.byteCount,
            let checksums = try? index.blockChecksums(of: id, at: place)
        else { return nil }
        let blocks = checksums.blocks(around: range)
        // Direct reads take whole pages, and the record's header shifts the blocks against them.
        let header = RecordHeader.byteCount
        let capacity = ChunkLocation.recordByteCount(blocks.count)
        let buffer = makeBuffer(capacity)
        try? buffer.withCapacityLimit(capacity) { () throws(FileError) in
            try file(place.volume).read(
                into: buffer, at: place.range.lowerBound + blocks.lowerBound)
        }
        guard buffer.byteCount == capacity,
            buffer.withBytes({
                checksums.verify($0.extracting(header..<header + blocks.count), as: blocks)
            })
        else { return nil }
        let start = header + range.lowerBound - blocks.lowerBound
        return (buffer, start..<start + range.count)
    }

    /// Starts an incremental read. Follow it with any number of `readSlice` calls, and then
    /// `finish`.
    package func begin(
        _ id: Digest, evenIfDeleted: Bool, into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) throws(ChunkError) -> PendingRead? {
        var found = try index.place(of: id)
        if found == nil, evenIfDeleted { found = try index.deletedChunk(id)?.place }
        return found.map { PendingRead(id: id, place: $0, buffer: makeBuffer($0.range.count)) }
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
        let (id, place, buffer) = (reading.id, reading.place, reading.buffer)
        do throws(FileError) {
            // A read that ends within a block has reached the end of a truncated volume file.
            if buffer.byteCount % RecordHeader.blockByteCount == 0 {
                try fill(reading, byteCount: reading.byteCountLeft)
            }
        } catch {
            // Either the chunk and its volume were removed meanwhile, or the disk can no longer
            // read this location.
            guard [.notFound, .inputOutput, .corrupt].contains(error.kind) else {
                throw .disk(error)
            }
            guard try index.place(of: id) == place else { return nil }
            throw .damaged(id)
        }
        guard let chunk = ChunkBuffer(reading: buffer, at: place), chunk.id == id else {
            guard try index.place(of: id) == place else { return nil }
            throw .damaged(id)
        }
        return chunk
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
