internal import Coding
internal import Crypto
internal import World

/// The header of a record in a volume.
///
///      0          8      12          16       20      24        32           64     68       72
///      +----------+------+-----------+--------+-------+---------+------------+------+--------+-------
///      | "cairnchk" | kind | byte count | volume | block | original| chunk      | CRC  | CRC    | bytes
///      | 8 bytes  | u32  | u32       | u32    | u32   | 8 bytes | 32 bytes   | u32  | u32    |
///      +----------+------+-----------+--------+-------+---------+------------+------+--------+-------
///
/// Integers are little-endian; this is format version 1. The first CRC-32C covers the content, and
/// the second the header before it. Records are aligned to 4 KiB blocks and padded with zeros. Each
/// header contains its own location, so that a volume stored inside a user's file isn't mistaken
/// for records.
///
/// `original` is zero unless the content is compressed (`CompressedFrames`). It then has the byte
/// count and the CRC-32C of the original bytes.
struct RecordHeader: Equatable {
    enum Kind: UInt32 {
        case chunk = 1
        /// A record that lists the locations of removed chunks.
        case removal = 2
        /// A placeholder record for a chunk that is being written in slices. The chunk's header
        /// overwrites it at the end.
        case reservation = 3
    }

    /// The bytes that a compressed record stands for.
    struct Original: Equatable {
        var byteCount: UInt32
        var checksum: UInt32
    }

    static let byteCount = 72
    static let blockByteCount = AlignedBuffer.alignment
    /// The ASCII bytes "cairnchk", read as a little-endian number.
    private static let magic: UInt64 = 0x6B68_636E_7269_6163

    var kind: Kind
    var place: ChunkLocation
    /// The chunk's hash; zeros for a removal.
    var id: Digest
    var checksum: UInt32
    var original: Original?

    init(kind: Kind, place: ChunkLocation, id: Digest, checksum: UInt32) {
        self.kind = kind
        self.place = place
        self.id = id
        self.checksum = checksum
    }

    /// Parses a record header. Fails unless it is intact and names the volume and block where it
    /// was read.
    init?(_ bytes: RawSpan, volume: UInt32, block: UInt32) {
        guard bytes.byteCount >= Self.byteCount, bytes.uint64(at: 0) == Self.magic,
            bytes.uint32(at: 16) == volume, bytes.uint32(at: 20) == block,
            bytes.uint32(at: 68) == CRC32C.checksum(of: bytes.extracting(0..<68)),
            let kind = Kind(rawValue: bytes.uint32(at: 8)),
            let id = Digest(copying: bytes.extracting(32..<64))
        else { return nil }
        self.kind = kind
        place = ChunkLocation(volume: volume, block: block, byteCount: bytes.uint32(at: 12))
        self.id = id
        checksum = bytes.uint32(at: 64)
        guard bytes.uint32(at: 24) != 0 else { return }
        original = Original(byteCount: bytes.uint32(at: 24), checksum: bytes.uint32(at: 28))
    }

    /// The range of the content within the record.
    var contentRange: Range<Int> { Self.byteCount..<Self.byteCount + Int(place.byteCount) }

    /// Whether the record is complete and its content matches the checksum.
    func matches(_ record: RawSpan) -> Bool {
        record.byteCount >= contentRange.upperBound
            && CRC32C.checksum(of: record.extracting(contentRange)) == checksum
    }

    func write(into bytes: inout MutableRawSpan) {
        bytes.store(Self.magic, at: 0)
        bytes.store(kind.rawValue, at: 8)
        bytes.store(place.byteCount, at: 12)
        bytes.store(place.volume, at: 16)
        bytes.store(place.block, at: 20)
        bytes.store(original?.byteCount ?? 0, at: 24)
        bytes.store(original?.checksum ?? 0, at: 28)
        bytes.store(id, at: 32)
        bytes.store(checksum, at: 64)
        bytes.store(CRC32C.checksum(of: bytes.bytes.extracting(0..<68)), at: 68)
    }
}

/// The location of a chunk's record on disk.
struct ChunkLocation: Hashable {
    var volume: UInt32
    /// The offset in the volume, in blocks of 4 KiB.
    var block: UInt32
    /// The size of the record's content, without header and padding.
    var byteCount: UInt32

    /// The byte range of the whole record in its volume.
    var range: Range<Int> {
        let start = Int(block) * RecordHeader.blockByteCount
        return start..<start + Self.recordByteCount(Int(byteCount))
    }

    func precedes(_ other: ChunkLocation) -> Bool { (volume, block) < (other.volume, other.block) }

    static func recordByteCount(_ byteCount: Int) -> Int {
        let block = RecordHeader.blockByteCount
        return (RecordHeader.byteCount + byteCount + block - 1) / block * block
    }
}

/// Little-endian integers at any offset. The loads check their bounds.
extension RawSpan {
    func uint32(at offset: Int) -> UInt32 {
        UInt32(littleEndian: unsafe unsafeLoadUnaligned(fromByteOffset: offset, as: UInt32.self))
    }

    func uint64(at offset: Int) -> UInt64 {
        UInt64(littleEndian: unsafe unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }
}

extension MutableRawSpan {
    mutating func store<Value: FixedWidthInteger & BitwiseCopyable>(_ value: Value, at offset: Int)
    {
        storeBytes(of: value.littleEndian, toByteOffset: offset, as: Value.self)
    }

    mutating func store(_ id: Digest, at offset: Int) {
        for index in 0..<Digest.byteCount { store(id.bytes[index], at: offset + index) }
    }
}
