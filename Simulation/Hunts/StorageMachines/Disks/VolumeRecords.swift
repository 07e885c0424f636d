internal import Coding
internal import Crypto
internal import VirtualWorld
internal import World

/// The location of a record in a volume. `byteCount` is the size of its content.
struct RecordLocation: Hashable {
    static let headerByteCount = 72
    static let blockByteCount = AlignedBuffer.alignment

    var volume: Int
    var block: Int
    var byteCount: Int

    var blockCount: Int {
        (Self.headerByteCount + byteCount + Self.blockByteCount - 1) / Self.blockByteCount
    }

    var range: Range<Int> {
        block * Self.blockByteCount..<(block + blockCount) * Self.blockByteCount
    }

    /// The name of the volume file.
    var path: String {
        let digits = String(volume, radix: 16)
        return String(repeating: "0", count: 8 - digits.count) + digits + ".volume"
    }

    func contains(_ other: RecordLocation) -> Bool {
        volume == other.volume && range.contains(other.range.lowerBound)
    }
}

extension RecordLocation {
    init(_ bytes: RawSpan) {
        self.init(
            volume: bytes.number(at: 0), block: bytes.number(at: 4), byteCount: bytes.number(at: 8))
    }
}

/// The intact records on a disk, parsed without the store's own code. `RecordHeader` has the layout.
struct VolumeRecords {
    private static let magic = Array("cairnchk".utf8)

    private(set) var chunks: [(id: Digest, place: RecordLocation)] = []
    private(set) var reservations: [RecordLocation] = []
    /// The locations that removal records name.
    private(set) var removed: Set<RecordLocation> = []
    /// A header that lies in the content of a chunk, and is valid there.
    private(set) var forgery: RecordLocation?

    init(on machine: Machine) {
        for path in machine.disk.paths {
            guard let volume = Int(path.prefix(8), radix: 16), let bytes = machine.content(of: path)
            else { continue }
            for block in 0..<bytes.count / RecordLocation.blockByteCount {
                let start = block * RecordLocation.blockByteCount
                guard bytes[start] == Self.magic[0], bytes[start...].starts(with: Self.magic)
                else { continue }
                unsafe add(bytes.span.bytes.extracting(start...), volume: volume, block: block)
            }
        }
    }

    private mutating func add(_ record: RawSpan, volume: Int, block: Int) {
        guard record.number(at: 16) == volume, record.number(at: 20) == block,
            record.number(at: 68) == Int(CRC32C.checksum(of: record.extracting(0..<68))),
            let id = Digest(copying: record.extracting(32..<64))
        else { return }
        let place = RecordLocation(volume: volume, block: block, byteCount: record.number(at: 12))
        if chunks.last?.place.contains(place) == true { forgery = place }
        guard place.range.count <= record.byteCount else { return }
        let start = RecordLocation.headerByteCount
        let content = record.extracting(start..<start + place.byteCount)
        switch record.number(at: 8) {
        case 1 where record.number(at: 24) != 0:
            // The content is compressed. Reads check what it expands to.
            guard record.number(at: 64) == Int(CRC32C.checksum(of: content)) else { return }
            chunks.append((id, place))
        case 1: if SHA256.digest(of: content) == id { chunks.append((id, place)) }
        case 2:
            for offset in stride(from: 0, through: content.byteCount - 44, by: 44) {
                removed.insert(RecordLocation(content.extracting((offset + 32)...)))
            }
        default: reservations.append(place)
        }
    }

    /// Finds a record that the index neither needs nor lists as a hole, so that it is never freed.
    func leak(beside rows: IndexRows) -> String? {
        chunks.first { id, place in
            rows.stored[id]?.place != place && rows.deleted[id]?.place != place
                && !rows.holes.contains { $0.contains(place) }
        }.map { "a record of chunk \($0.id) is never freed: \($0.place)" }
    }

    /// Finds a stored or deleted chunk without an intact record, except at the damaged locations.
    func danglingRow(in rows: IndexRows, damaged: Set<RecordLocation> = []) -> String? {
        let intact = Dictionary(uniqueKeysWithValues: chunks.map { ($0.place, $0.id) })
        let places =
            rows.stored.map { ($0.key, $0.value.place) }
            + rows.deleted.map { ($0.key, $0.value.place) }
        return places.filter { intact[$0.1] != $0.0 && !damaged.contains($0.1) }.map(\.0).min()
            .map { "the index lists chunk \($0), but its record isn't intact" }
    }

    /// Returns the header of an empty removal record that is valid at this location.
    static func forgedHeader(volume: Int, block: Int) -> [UInt8] {
        let head =
            magic + [2, 0, volume, block].flatMap { UInt32($0).littleEndianByteArray }
            + [UInt8](repeating: 0, count: 44)
        return unsafe head + CRC32C.checksum(of: head.span.bytes).littleEndianByteArray
    }
}
