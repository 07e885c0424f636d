package import Crypto
package import World

/// Reads chunks, on one blocking lane. There may be several, beside the lane that writes.
///
/// `@unchecked Sendable`: a reader has one user, on the lane that it is handed to.
package final class ChunkReader: @unchecked Sendable {
    private static let fileCountMax = 32

    private let files: any FileSystem
    private let index: ChunkIndex
    /// Those used last come last.
    private var open: [(volume: UInt32, file: any File)] = []

    init(files: any FileSystem, index: ChunkIndex) {
        self.files = files
        self.index = index
    }

    /// The lengths of chunks; nil for those that aren't stored here, or are condemned.
    package func byteCounts(of ids: [Digest], at time: UInt64) throws(ChunkError) -> [Int?] {
        try index.entries(of: ids).map { entry in
            guard let entry, entry.condemnation?.isInForce(at: time) != true else { return nil }
            return Int(entry.place.byteCount)
        }
    }

    package func state(of id: Digest) throws(ChunkError) -> StoredChunk {
        let entry = try index.entry(of: id)
        return StoredChunk(
            byteCount: entry.map { Int($0.place.byteCount) }, condemnation: entry?.condemnation,
            deleted: try index.deletedChunk(id)?.time)
    }

    /// Names and lengths of stored chunks, in the order of their names.
    package func list(
        after id: Digest?, through last: Digest? = nil, countMax: Int
    ) throws(ChunkError) -> [(Digest, Int)] {
        var found: [(Digest, Int)] = []
        try index.forEach(after: id) { id, place in
            if let last, last < id { return false }
            found.append((id, Int(place.byteCount)))
            return found.count < countMax
        }
        return found
    }

    /// The chunk, with its checksum verified; nil if it isn't stored here. `makeBuffer` hands out an
    /// empty buffer with at least that capacity. With `evenIfDeleted`, a chunk whose bytes are still kept.
    package func read(
        _ id: Digest, evenIfDeleted: Bool = false,
        into makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) throws(ChunkError) -> ChunkBuffer? {
        var found = try index.place(of: id)
        if found == nil, evenIfDeleted { found = try index.deletedChunk(id)?.place }
        guard let place = found else { return nil }
        let buffer = makeBuffer(place.range.count)
        do throws(FileError) {
            try file(place.volume).read(into: buffer, at: place.range.lowerBound)
        } catch {
            // The chunk may have been removed since, and its volume with it.
            // The disk can't read this place any more, or not the whole volume.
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

    private func file(_ volume: UInt32) throws(FileError) -> any File {
        if let place = open.firstIndex(where: { $0.volume == volume }) {
            let entry = open.remove(at: place)
            open.append(entry)
            return entry.file
        }
        let file = try files.open(
            Volume.name(volume), OpenMode(.mustExist, isReadOnly: true, isDirect: true))
        if open.count == Self.fileCountMax { open.removeFirst() }
        open.append((volume, file))
        return file
    }
}
