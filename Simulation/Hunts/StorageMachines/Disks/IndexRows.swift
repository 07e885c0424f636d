internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement

/// The rows of a chunk index, parsed without the store's own code. `ChunkIndex` has the layout.
struct IndexRows {
    struct Stored: Equatable {
        let place: RecordLocation
        /// The size of the original bytes.
        let byteCount: Int
        var lastUse: UInt32
        var mark: DeletionMark?
    }

    struct Deleted: Equatable {
        let place: RecordLocation
        let time: UInt64
    }

    private(set) var stored: [Digest: Stored] = [:]
    private(set) var deleted: [Digest: Deleted] = [:]
    private(set) var holes: [RecordLocation] = []
    /// The chunks that have block checksums.
    private(set) var checksummed: Set<Digest> = []
    /// The location after the last record that the index covers.
    private(set) var position = RecordLocation(volume: 0, block: 0, byteCount: 0)

    private let kind: PieceKind

    init(kind: PieceKind = .replica) { self.kind = kind }

    init(on device: InMemoryDisk, kind: PieceKind = .replica) {
        self.kind = kind
        try? MemoryStore(on: device).scan(.all) { key, value in
            add(key, value)
            return true
        }
    }

    mutating func add(_ key: RawSpan, _ value: RawSpan) {
        let start = kind == .replica ? 0 : 1
        guard start == 0 || key.number(at: 0, byteCount: 1) == kind.number else { return }
        let rest = key.extracting((start + 1)...)
        switch (key.number(at: start, byteCount: 1), Digest(copying: rest)) {
        case (1, let id?):
            // A damaged piece has one more byte.
            let value = value.extracting(first: value.byteCount & ~1)
            stored[id] = Stored(
                place: RecordLocation(value), byteCount: value.number(at: value.byteCount - 8),
                lastUse: UInt32(value.number(at: value.byteCount - 4)))
            guard value.byteCount > 20 else { return }
            stored[id]?.mark = DeletionMark(number: value.uint64(at: 12), end: value.uint64(at: 20))
        case (2, _):
            (position.volume, position.block) = (value.number(at: 0), value.number(at: 4))
        case (4, let id?):
            deleted[id] = Deleted(place: RecordLocation(value), time: value.uint64(at: 12))
        case (7, _): holes.append(RecordLocation(rest))
        case (8, let id?): checksummed.insert(id)
        default: break
        }
    }

    /// The chunk's length as a node has to report it: nil if it is missing or condemned.
    func byteCount(of id: Digest, at time: UInt64) -> Int? {
        guard let row = stored[id], time >= row.mark?.end ?? 0 else { return nil }
        return row.byteCount
    }

    /// Compares the index with the summaries in memory. `others` are further chunks to look up.
    func disagreement(
        with inventory: ChunkInventory, _ digests: PartitionDigests, at time: UInt64,
        others: [Digest]
    ) -> String? {
        let ids = stored.keys.sorted() + others.filter { stored[$0] == nil }
        for time in [time, .max] {
            for (id, found) in zip(ids, inventory.byteCounts(of: ids, at: time))
            where found != (kind == .replica ? byteCount(of: id, at: time) : nil) {
                // A damaged chunk counts as missing, even if a full disk has refused its mark.
                if found == nil, inventory.isDamaged(id) { continue }
                return "the inventory and the index disagree about chunk \(id)"
            }
        }
        var partitions: [Int: (count: UInt32, names: UInt64)] = [:]
        for id in ids {
            var partition = partitions[id.partitionNumber] ?? (0, 0)
            if stored[id] != nil {
                partition.count += 1
                partition.names ^= (8..<16).reduce(0) { $0 << 8 | UInt64(id.bytes[$1]) }
            }
            partitions[id.partitionNumber] = partition
        }
        let areEqual = partitions.allSatisfy { number, partition in
            (digests.partitions[number].count, digests.partitions[number].names) == partition
        }
        guard areEqual, digests.count == stored.count,
            digests.byteCount == stored.values.reduce(0, { $0 + $1.byteCount })
        else { return "the partition digests and the index disagree" }
        return checksummed.filter { stored[$0] == nil }.min().map {
            "the index keeps the block checksums of chunk \($0), which isn't stored"
        }
    }
}

extension Digest {
    var partitionNumber: Int { Int(bytes[0]) << 4 | Int(bytes[1]) >> 4 }
}

extension RawSpan {
    /// Reads a little-endian number.
    func number(at offset: Int, byteCount: Int = 4) -> Int {
        var number = 0
        for place in 0..<byteCount {
            number |=
                Int(unsafe unsafeLoad(fromByteOffset: offset + place, as: UInt8.self))
                << (8 * place)
        }
        return number
    }

    func uint64(at offset: Int) -> UInt64 {
        UInt64(truncatingIfNeeded: number(at: offset, byteCount: 8))
    }
}

extension FixedWidthInteger {
    var littleEndianByteArray: [UInt8] {
        stride(from: 0, to: bitWidth, by: 8).map { UInt8(truncatingIfNeeded: self >> $0) }
    }
}
