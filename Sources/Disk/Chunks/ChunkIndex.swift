internal import Crypto
internal import KeyValue
internal import Placement

/// Maps each chunk to its location, in an ordered store. The index can be rebuilt from the volumes
/// (invariant 2 of `ChunkStore`).
///
///     01 chunk (32 bytes)   location; if condemned, also: number u64, expiry u64;
///                           then original byte count u32, last use u32; if damaged, one more byte
///     02                    the indexed position in the volumes: volume u32, blocks u32
///     04 chunk              location, time u64, original byte count u32; deleted, but not purged
///     05                    scrub progress: the last chunk (32 bytes), start time u64
///     06                    for each missing or truncated volume: volume u32, length u64
///     07 location           empty; a hole that is not punched yet, or not durable yet
///     08 chunk              a u32 for each block (`BlockChecksums`); optional
///     09                    u32: the last use of the chunks whose rows have none
///
/// A location is: volume u32, block u32, byte count u32. All numbers are little-endian, and times
/// are nanoseconds since 1970. Every batch records the volume position that it covers, and crash
/// recovery scans the volumes from there.
///
/// A last use is in seconds. The keys of a store of fragments begin with one more byte,
/// `PieceKind.number`, so that all stores of a disk share one database.
///
/// Block checksums follow from a chunk's content, so they stay valid wherever it is stored. A chunk
/// has none if it is one block long, or if recovery has indexed it.
struct ChunkIndex: Sendable {
    struct Entry: Equatable {
        var place: ChunkLocation
        /// The size of the original bytes.
        var byteCount: Int
        var lastUse: UInt32
        var condemnation: DeletionMark?
        /// Whether a read of this record has failed.
        var isDamaged = false

        var byteCountSaved: Int { byteCount - Int(place.byteCount) }
        var isCompressed: Bool { byteCountSaved != 0 }

        func isCondemned(at time: UInt64) -> Bool { condemnation?.isActive(at: time) ?? false }
    }

    struct DeletedChunk {
        var id: Digest
        var place: ChunkLocation
        var time: UInt64
        /// The size of the original bytes.
        var byteCount: Int
    }

    /// The index changes for one batch of records.
    struct Changes {
        fileprivate var entries: [Digest: Entry?] = [:]
        /// The previous entries of changed chunks, if the caller has provided them.
        private(set) var before: [Digest: Entry] = [:]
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

        /// The chunk's new entry. Nil if these changes remove the chunk or don't affect it.
        func entry(of id: Digest) -> Entry? { entries[id] ?? nil }
        func place(of id: Digest) -> ChunkLocation? { entry(of: id)?.place }

        mutating func put(_ id: Digest, _ entry: Entry, before: Entry? = nil) {
            set(id, entry, before)
        }

        mutating func remove(_ id: Digest, before: Entry? = nil) { set(id, nil, before) }

        /// Records that the bytes of a deleted chunk have been freed.
        mutating func purge(_ id: Digest) { purged.append(id) }

        private mutating func set(_ id: Digest, _ entry: Entry?, _ before: Entry?) {
            if let before { self.before[id] = before }
            if entries.updateValue(entry, forKey: id) == nil { order.append(id) }
        }
    }

    struct Position: Equatable {
        var volume: UInt32
        var blockCount: UInt32
    }

    private var positionKey: [UInt8] { prefix + [2] }
    private var verificationKey: [UInt8] { prefix + [5] }
    private var incompleteVolumesKey: [UInt8] { prefix + [6] }
    private var defaultLastUseKey: [UInt8] { prefix + [9] }
    private let store: any Store
    private let prefix: [UInt8]
    /// When this index first knew the time. Restored chunks have no last use, and age from then on.
    private var defaultLastUse: UInt32 = 0

    /// `now` is zero if the time is unknown.
    init(_ store: any Store, of kind: PieceKind, now: UInt32) throws(ChunkError) {
        self.store = store
        prefix = kind == .replica ? [] : [UInt8(kind.number)]
        let known = try read(defaultLastUseKey) { $0.uint32(at: 0) }
        defaultLastUse = known ?? now
        guard known == nil, now > 0 else { return }
        var batch = WriteBatch()
        batch.put(defaultLastUseKey, now.littleEndianBytes)
        try write(batch)
    }

    // MARK: Chunks

    func place(of id: Digest) throws(ChunkError) -> ChunkLocation? { try entry(of: id)?.place }

    func entry(of id: Digest) throws(ChunkError) -> Entry? {
        try read(key(id)) { Entry($0, defaultLastUse: defaultLastUse) }
    }

    func blockChecksums(of id: Digest, byteCount: Int) throws(ChunkError) -> BlockChecksums? {
        try read(checksumsKey(id)) {
            BlockChecksums(row: $0, forChunkOf: byteCount)
        } ?? nil
    }

    func put(_ checksums: BlockChecksums, of id: Digest) throws(ChunkError) {
        var batch = WriteBatch()
        put(checksums, of: id, into: &batch)
        try write(batch)
    }

    private func put(
        _ checksums: BlockChecksums, of id: Digest, into batch: inout WriteBatch
    ) {
        guard checksums.values.count > 1 else { return }
        batch.put(checksumsKey(id), checksums.values.flatMap(\.littleEndianBytes))
    }

    private func remove(_ id: Digest, in batch: inout WriteBatch) {
        batch.remove(key(id))
        batch.remove(checksumsKey(id))
    }

    func write(_ changes: Changes, through position: Position) throws(ChunkError) {
        var batch = WriteBatch()
        for id in changes.order {
            if let entry = changes.entry(of: id) {
                batch.put(key(id), entry.bytes)
                if let checksums = changes.blockChecksums[id] {
                    put(checksums, of: id, into: &batch)
                }
            } else {
                remove(id, in: &batch)
            }
        }
        for id in changes.purged { batch.remove(deletedKey(id)) }
        for chunk in changes.movedDeleted {
            batch.put(deletedKey(chunk.id), chunk.bytes)
        }
        for place in changes.holes { batch.put(holeKey(place), []) }
        batch.put(
            positionKey, [position.volume, position.blockCount].flatMap(\.littleEndianBytes))
        try write(batch)
    }

    /// Changes the marks or last uses of stored chunks.
    func update(_ chunks: [(id: Digest, entry: Entry)]) throws(ChunkError) {
        // A full disk refuses even an empty batch, which would block work on the node's other disks.
        guard !chunks.isEmpty else { return }
        var batch = WriteBatch()
        for (id, entry) in chunks { batch.put(key(id), entry.bytes) }
        try write(batch)
    }

    /// Visits the chunks after `after`, in hash order.
    func forEach(
        after: Digest? = nil, _ body: (Digest, Entry) -> Bool
    ) throws(ChunkError) {
        let range = keys(of: 1, after: after)
        try translated { () throws(StoreError) in
            try store.scan(range) { key, value in
                guard let id = Digest(copying: key.extracting((prefix.count + 1)...)) else {
                    return false
                }
                return body(id, Entry(value, defaultLastUse: defaultLastUse))
            }
        }
    }

    // MARK: Deleted chunks

    func delete(_ chunks: [(id: Digest, entry: Entry)], at time: UInt64) throws(ChunkError) {
        guard !chunks.isEmpty else { return }
        var batch = WriteBatch()
        for (id, entry) in chunks {
            remove(id, in: &batch)
            let chunk = DeletedChunk(
                id: id, place: entry.place, time: time, byteCount: entry.byteCount)
            batch.put(deletedKey(id), chunk.bytes)
        }
        try write(batch)
    }

    func deletedChunk(_ id: Digest) throws(ChunkError) -> DeletedChunk? {
        try read(deletedKey(id)) { DeletedChunk(id, $0) }
    }

    func forEachDeleted(_ body: (DeletedChunk) -> Void) throws(ChunkError) {
        try forEachDeleted(after: nil) { chunk in
            body(chunk)
            return true
        }
    }

    /// Visits the deleted chunks after `after`, in hash order, until `body` returns false.
    func forEachDeleted(after: Digest?, _ body: (DeletedChunk) -> Bool) throws(ChunkError) {
        let range = keys(of: 4, after: after)
        try translated { () throws(StoreError) in
            try store.scan(range) { key, value in
                guard let id = Digest(copying: key.extracting((prefix.count + 1)...)) else {
                    return true
                }
                return body(DeletedChunk(id, value))
            }
        }
    }

    // MARK: Holes

    func pendingHoles() throws(ChunkError) -> [ChunkLocation] {
        var places: [ChunkLocation] = []
        try translated { () throws(StoreError) in
            try store.scan(KeyRange(prefix: prefix + [7])) { key, _ in
                places.append(ChunkLocation(key.extracting((prefix.count + 1)...)))
                return true
            }
        }
        return places
    }

    func addHole(at place: ChunkLocation) throws(ChunkError) {
        var batch = WriteBatch()
        batch.put(holeKey(place), [])
        try write(batch)
    }

    func removeHoles(at places: [ChunkLocation]) throws(ChunkError) {
        guard !places.isEmpty else { return }
        var batch = WriteBatch()
        for place in places { batch.remove(holeKey(place)) }
        try write(batch)
    }

    // MARK: Progress

    func position() throws(ChunkError) -> Position? {
        try read(positionKey) {
            Position(volume: $0.uint32(at: 0), blockCount: $0.uint32(at: 4))
        }
    }

    /// The missing or truncated volume files, each with the length that it had when its lost chunks
    /// were dropped from the index.
    func incompleteVolumes() throws(ChunkError) -> [UInt32: Int] {
        try read(incompleteVolumesKey) { value in
            stride(from: 0, through: value.byteCount - 12, by: 12).reduce(into: [:]) {
                $0[value.uint32(at: $1)] = Int(value.uint64(at: $1 + 4))
            }
        } ?? [:]
    }

    func drop(_ chunks: [Digest], incompleteVolumes: [UInt32: Int]) throws(ChunkError) {
        var batch = WriteBatch()
        for id in chunks { remove(id, in: &batch) }
        let volumes = incompleteVolumes.sorted { $0.key < $1.key }
        batch.put(
            incompleteVolumesKey,
            volumes.flatMap { $0.key.littleEndianBytes + UInt64($0.value).littleEndianBytes })
        try write(batch)
    }

    func verification() throws(ChunkError) -> ChunkScrubProgress? {
        try read(verificationKey) { value in
            ChunkScrubProgress(
                last: Digest(copying: value.extracting(0..<32)), began: value.uint64(at: 32))
        }
    }

    func put(_ progress: ChunkScrubProgress) throws(ChunkError) {
        var batch = WriteBatch()
        let last = progress.last ?? Digest(bytes: .init(repeating: 0))
        batch.put(
            verificationKey,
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

    private func key(_ id: Digest) -> [UInt8] { key(1, id) }
    private func deletedKey(_ id: Digest) -> [UInt8] { key(4, id) }
    private func checksumsKey(_ id: Digest) -> [UInt8] { key(8, id) }
    private func holeKey(_ place: ChunkLocation) -> [UInt8] { prefix + [7] + place.bytes }

    private func key(_ table: UInt8, _ id: Digest) -> [UInt8] {
        (prefix.isEmpty ? [table] : prefix + [table]) + id.array
    }

    private func keys(of table: UInt8, after id: Digest?) -> KeyRange {
        let start: [UInt8]? = id.map { key(table, $0) + [0] }
        return KeyRange(from: start ?? prefix + [table], to: prefix + [table + 1])
    }
}

extension ChunkIndex.Entry {
    /// The entry of a chunk that is written at `time`.
    init(_ chunk: ChunkBuffer, at place: ChunkLocation, time: UInt64) {
        self.init(
            place: place, byteCount: chunk.byteCount,
            lastUse: chunk.lastUse ?? UInt32(secondsOf: time))
    }

    fileprivate init(_ value: RawSpan, defaultLastUse: UInt32) {
        let place = ChunkLocation(value)
        self.init(place: place, byteCount: Int(place.byteCount), lastUse: defaultLastUse)
        if value.byteCount >= 28 {
            condemnation = DeletionMark(number: value.uint64(at: 12), end: value.uint64(at: 20))
        }
        let rest = value.extracting((condemnation == nil ? 12 : 28)...)
        byteCount = Int(rest.uint32(at: 0))
        if rest.uint32(at: 4) > 0 { lastUse = rest.uint32(at: 4) }
        isDamaged = rest.byteCount > 8
    }

    fileprivate var bytes: [UInt8] {
        let mark = condemnation.map { $0.number.littleEndianBytes + $0.end.littleEndianBytes } ?? []
        return place.bytes + mark + [UInt32(byteCount), lastUse].flatMap(\.littleEndianBytes)
            + (isDamaged ? [1] : [])
    }
}

extension ChunkIndex.DeletedChunk {
    fileprivate init(_ id: Digest, _ value: RawSpan) {
        let place = ChunkLocation(value)
        let byteCount = value.uint32(at: 20)
        self.init(id: id, place: place, time: value.uint64(at: 12), byteCount: Int(byteCount))
    }

    fileprivate var bytes: [UInt8] {
        place.bytes + time.littleEndianBytes + UInt32(byteCount).littleEndianBytes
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
