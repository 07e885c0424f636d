internal import Crypto
internal import KeyValue

/// Maps each chunk to its location, in an ordered store. The index can be rebuilt from the volumes
/// (invariant 2 of `ChunkStore`).
///
///     01 chunk (32 bytes)   location; if condemned, also: number u64, expiry u64
///     02                    the indexed position in the volumes: volume u32, blocks u32
///     04 chunk              location, time u64; a deleted chunk that is not purged yet
///     05                    scrub progress: the last chunk (32 bytes), start time u64
///     06                    for each missing or truncated volume: volume u32, length u64
///     07 location           empty; a hole that is not punched yet, or not durable yet
///     08 chunk              a u32 for each block (`BlockChecksums`); optional
///
/// A location is: volume u32, block u32, byte count u32. All numbers are little-endian, and times
/// are nanoseconds since 1970. Every batch records the volume position that it covers, and crash
/// recovery scans the volumes from there.
///
/// Block checksums follow from a chunk's content, so they stay valid wherever it is stored. A chunk
/// has none if it is one block long, or if recovery or an earlier release has indexed it.
struct ChunkIndex: Sendable {
    struct Entry: Equatable {
        var place: ChunkLocation
        var condemnation: DeletionMark?
    }

    struct DeletedChunk {
        var id: Digest
        var place: ChunkLocation
        var time: UInt64
    }

    /// The index changes for one batch of records.
    struct Changes {
        fileprivate var places: [Digest: ChunkLocation?] = [:]
        /// The previous locations of changed chunks, if the caller has provided them.
        private(set) var before: [Digest: ChunkLocation] = [:]
        fileprivate var order: [Digest] = []
        fileprivate var purged: [Digest] = []
        /// The disk locations of records that are no longer needed, and are to be freed by punching
        /// holes.
        var holes: [ChunkLocation] = []
        var blockChecksums: [Digest: BlockChecksums] = [:]
        /// Deleted chunks at their new locations.
        var movedDeleted: [DeletedChunk] = []

        /// The chunks that are added, removed or moved.
        var ids: [Digest] { order }

        /// The chunk's new location. Nil if these changes remove the chunk or don't affect it.
        func place(of id: Digest) -> ChunkLocation? { places[id] ?? nil }

        mutating func put(_ id: Digest, at place: ChunkLocation, before: ChunkLocation? = nil) {
            set(id, place, before)
        }

        mutating func remove(_ id: Digest, before: ChunkLocation? = nil) { set(id, nil, before) }

        /// Records that the bytes of a deleted chunk have been freed.
        mutating func purge(_ id: Digest) { purged.append(id) }

        private mutating func set(
            _ id: Digest, _ place: ChunkLocation?, _ before: ChunkLocation?
        ) {
            if let before { self.before[id] = before }
            if places.updateValue(place, forKey: id) == nil { order.append(id) }
        }
    }

    struct Position: Equatable {
        var volume: UInt32
        var blockCount: UInt32
    }

    private static let position: [UInt8] = [2]
    private static let verification: [UInt8] = [5]
    private static let incompleteVolumes: [UInt8] = [6]
    private let store: any Store

    init(_ store: any Store) {
        self.store = store
    }

    // MARK: Chunks

    func place(of id: Digest) throws(ChunkError) -> ChunkLocation? { try entry(of: id)?.place }

    func entry(of id: Digest) throws(ChunkError) -> Entry? {
        try read(Self.key(id)) { Entry($0) }
    }

    func blockChecksums(of id: Digest, at place: ChunkLocation) throws(ChunkError)
        -> BlockChecksums?
    {
        try read(Self.checksumsKey(id)) {
            BlockChecksums(row: $0, forChunkOf: Int(place.byteCount))
        } ?? nil
    }

    func put(_ checksums: BlockChecksums, of id: Digest) throws(ChunkError) {
        var batch = WriteBatch()
        Self.put(checksums, of: id, into: &batch)
        try write(batch)
    }

    private static func put(
        _ checksums: BlockChecksums, of id: Digest, into batch: inout WriteBatch
    ) {
        guard checksums.values.count > 1 else { return }
        batch.put(checksumsKey(id), checksums.values.flatMap(\.littleEndianBytes))
    }

    private static func remove(_ id: Digest, in batch: inout WriteBatch) {
        batch.remove(key(id))
        batch.remove(checksumsKey(id))
    }

    func write(_ changes: Changes, through position: Position) throws(ChunkError) {
        var batch = WriteBatch()
        for id in changes.order {
            if let place = changes.places[id] ?? nil {
                batch.put(Self.key(id), place.bytes)
                if let checksums = changes.blockChecksums[id] {
                    Self.put(checksums, of: id, into: &batch)
                }
            } else {
                Self.remove(id, in: &batch)
            }
        }
        for id in changes.purged { batch.remove(Self.deletedKey(id)) }
        for chunk in changes.movedDeleted {
            batch.put(Self.deletedKey(chunk.id), chunk.place.bytes + chunk.time.littleEndianBytes)
        }
        for place in changes.holes { batch.put(Self.holeKey(place), []) }
        batch.put(
            Self.position, [position.volume, position.blockCount].flatMap(\.littleEndianBytes))
        try write(batch)
    }

    func condemn(
        _ chunks: [(id: Digest, place: ChunkLocation, condemnation: DeletionMark)]
    ) throws(ChunkError) {
        var batch = WriteBatch()
        for (id, place, condemnation) in chunks {
            batch.put(
                Self.key(id),
                place.bytes + condemnation.number.littleEndianBytes
                    + condemnation.end.littleEndianBytes)
        }
        try write(batch)
    }

    /// Visits the chunks after `after`, in hash order.
    func forEach(
        after: Digest? = nil, _ body: (Digest, Entry) -> Bool
    ) throws(ChunkError) {
        let range = KeyRange(from: after.map { Self.key($0) + [0] } ?? [1], to: [2])
        try translated { () throws(StoreError) in
            try store.scan(range) { key, value in
                guard let id = Digest(copying: key.extracting(1...)) else { return false }
                return body(id, Entry(value))
            }
        }
    }

    // MARK: Deleted chunks

    func delete(_ chunks: [(id: Digest, place: ChunkLocation)], at time: UInt64) throws(ChunkError)
    {
        var batch = WriteBatch()
        for (id, place) in chunks {
            Self.remove(id, in: &batch)
            batch.put(Self.deletedKey(id), place.bytes + time.littleEndianBytes)
        }
        try write(batch)
    }

    func deletedChunk(_ id: Digest) throws(ChunkError) -> DeletedChunk? {
        try read(Self.deletedKey(id)) {
            DeletedChunk(id: id, place: ChunkLocation($0), time: $0.uint64(at: 12))
        }
    }

    func forEachDeleted(_ body: (DeletedChunk) -> Void) throws(ChunkError) {
        try forEachDeleted(after: nil) { chunk in
            body(chunk)
            return true
        }
    }

    /// Visits the deleted chunks after `after`, in hash order, until `body` returns false.
    func forEachDeleted(after: Digest?, _ body: (DeletedChunk) -> Bool) throws(ChunkError) {
        let range = KeyRange(from: after.map { Self.deletedKey($0) + [0] } ?? [4], to: [5])
        try translated { () throws(StoreError) in
            try store.scan(range) { key, value in
                guard let id = Digest(copying: key.extracting(1...)) else { return true }
                return body(
                    DeletedChunk(id: id, place: ChunkLocation(value), time: value.uint64(at: 12)))
            }
        }
    }

    // MARK: Holes

    func pendingHoles() throws(ChunkError) -> [ChunkLocation] {
        var places: [ChunkLocation] = []
        try translated { () throws(StoreError) in
            try store.scan(KeyRange(prefix: [7])) { key, _ in
                places.append(ChunkLocation(key.extracting(1...)))
                return true
            }
        }
        return places
    }

    func addHole(at place: ChunkLocation) throws(ChunkError) {
        var batch = WriteBatch()
        batch.put(Self.holeKey(place), [])
        try write(batch)
    }

    func removeHoles(at places: [ChunkLocation]) throws(ChunkError) {
        guard !places.isEmpty else { return }
        var batch = WriteBatch()
        for place in places { batch.remove(Self.holeKey(place)) }
        try write(batch)
    }

    // MARK: Progress

    func position() throws(ChunkError) -> Position? {
        try read(Self.position) {
            Position(volume: $0.uint32(at: 0), blockCount: $0.uint32(at: 4))
        }
    }

    /// The missing or truncated volume files, each with the length that it had when its lost chunks
    /// were dropped from the index.
    func incompleteVolumes() throws(ChunkError) -> [UInt32: Int] {
        try read(Self.incompleteVolumes) { value in
            stride(from: 0, through: value.byteCount - 12, by: 12).reduce(into: [:]) {
                $0[value.uint32(at: $1)] = Int(value.uint64(at: $1 + 4))
            }
        } ?? [:]
    }

    func drop(_ chunks: [Digest], incompleteVolumes: [UInt32: Int]) throws(ChunkError) {
        var batch = WriteBatch()
        for id in chunks { Self.remove(id, in: &batch) }
        let volumes = incompleteVolumes.sorted { $0.key < $1.key }
        batch.put(
            Self.incompleteVolumes,
            volumes.flatMap { $0.key.littleEndianBytes + UInt64($0.value).littleEndianBytes })
        try write(batch)
    }

    func verification() throws(ChunkError) -> ChunkScrubProgress? {
        try read(Self.verification) { value in
            ChunkScrubProgress(
                last: Digest(copying: value.extracting(0..<32)), began: value.uint64(at: 32))
        }
    }

    func put(_ progress: ChunkScrubProgress) throws(ChunkError) {
        var batch = WriteBatch()
        let last = progress.last ?? Digest(bytes: .init(repeating: 0))
        batch.put(
            Self.verification,
            last.array + progress.began.littleEndianBytes)
        try write(batch)
    }

    func flush() throws(ChunkError) {
        try translated { () throws(StoreError) in try store.flush() }
    }

    private func read<Result>(
        _ key: [UInt8], _ body: (RawSpan) -> Result
    ) throws(ChunkError) -> Result? {
        try translated { () throws(StoreError) in try unsafe store.read(key.span.bytes, body) }
    }

    private func write(_ batch: WriteBatch) throws(ChunkError) {
        try translated { () throws(StoreError) in try store.write(batch) }
    }

    private static func key(_ id: Digest) -> [UInt8] { key(1, id) }
    private static func deletedKey(_ id: Digest) -> [UInt8] { key(4, id) }
    private static func checksumsKey(_ id: Digest) -> [UInt8] { key(8, id) }
    private static func holeKey(_ place: ChunkLocation) -> [UInt8] { [7] + place.bytes }

    private static func key(_ table: UInt8, _ id: Digest) -> [UInt8] {
        [table] + id.array
    }
}

extension ChunkIndex.Entry {
    fileprivate init(_ value: RawSpan) {
        place = ChunkLocation(value)
        guard value.byteCount >= 28 else { return }
        condemnation = DeletionMark(number: value.uint64(at: 12), end: value.uint64(at: 20))
    }
}

extension ChunkLocation {
    fileprivate init(_ value: RawSpan) {
        self.init(
            volume: value.uint32(at: 0), block: value.uint32(at: 4), byteCount: value.uint32(at: 8))
    }

    fileprivate var bytes: [UInt8] { [volume, block, byteCount].flatMap(\.littleEndianBytes) }
}

extension FixedWidthInteger {
    fileprivate var littleEndianBytes: [UInt8] {
        stride(from: 0, to: Self.bitWidth, by: 8).map { UInt8(truncatingIfNeeded: self >> $0) }
    }
}

func translated<Result>(
    _ body: () throws(StoreError) -> Result
) throws(ChunkError) -> Result {
    do throws(StoreError) { return try body() } catch { throw .index(error) }
}
