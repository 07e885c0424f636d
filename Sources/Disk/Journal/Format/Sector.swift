/// The header of one sector. A disk writes a sector atomically, so each has its own checksum. After
/// a crash, a sector is entirely new, entirely old, or damaged.
///
///      0       4          10         12        14          16                          512
///      +-------+----------+----------+---------+-----------+----------------------------+
///      | CRC   | sequence | position | sectors | directory | bytes of the batch         |
///      | u32   | u48      | u16      | u16     | u16       | 496                        |
///      +-------+----------+----------+---------+-----------+----------------------------+
///
/// Little-endian; format version 1. The CRC-32C covers bytes 4 to 511. Its seed is derived from the
/// store, the file and the sector's position, none of which is stored. So a sector fails the check
/// if it was swapped, misdirected, or comes from another node. A file keeps its id when it is
/// recycled, so sectors from its earlier use are still recognised as intact and old.
struct SectorHeader: Equatable {
    static let byteCount = 16

    /// The batch's sequence number. It grows with every batch that is written, across all segments.
    var sequence: UInt64
    /// The sector's position in its batch, from 0.
    var position: Int
    /// The number of sectors in the batch, which always fills whole blocks.
    var sectorCount: Int
    /// How many sectors one copy of the batch's directory (its list of records) takes.
    var directorySectorCount: Int

    /// Parses a sector's header. Returns nil if its fields are out of range for any valid batch.
    init?(_ sector: RawSpan) {
        sequence = UInt64(sector.uint32(at: 4)) | UInt64(sector.uint16(at: 8)) << 32
        position = Int(sector.uint16(at: 10))
        sectorCount = Int(sector.uint16(at: 12))
        directorySectorCount = Int(sector.uint16(at: 14))
        guard sectorCount % Sector.countInBlock == 0, position < sectorCount,
            directorySectorCount > 0, 2 * directorySectorCount <= sectorCount
        else { return nil }
    }

    init(sequence: UInt64, position: Int, sectorCount: Int, directorySectorCount: Int) {
        self.sequence = sequence
        self.position = position
        self.sectorCount = sectorCount
        self.directorySectorCount = directorySectorCount
    }

    /// Writes the header and then the checksum of the sector that begins at `start`.
    func stamp(_ bytes: inout MutableRawSpan, at start: Int, seed: UInt32) {
        bytes.store(UInt32(truncatingIfNeeded: sequence), at: start + 4)
        bytes.store(UInt16(truncatingIfNeeded: sequence >> 32), at: start + 8)
        bytes.store(UInt16(position), at: start + 10)
        bytes.store(UInt16(sectorCount), at: start + 12)
        bytes.store(UInt16(directorySectorCount), at: start + 14)
        let sum = checksum(
            bytes.bytes.extracting(start + 4..<start + Sector.byteCount), seed: seed)
        bytes.store(sum, at: start)
    }
}

/// The result of reading a sector.
enum Sector: Equatable {
    static let byteCount = 512
    static let payloadByteCount = byteCount - SectorHeader.byteCount
    /// A batch takes whole blocks, so that it can bypass the page cache and no write has to read
    /// first.
    static let countInBlock = 8
    /// The most sectors that a 16-bit position can address, rounded down to whole blocks.
    static let countInBatchMax = 65_528
    /// The index of a segment's first data sector. The block before it is the segment's header.
    static let first = countInBlock

    case zero
    case intact(SectorHeader)
    /// The sector fails its checksum, can't be read, or is missing.
    case damaged

    init(_ bytes: RawSpan, seed: UInt32) {
        if bytes.uint64(at: 0) == 0 && bytes.uint64(at: 8) == 0 {
            self = bytes.isAllZero ? .zero : .damaged
        } else if bytes.uint32(at: 0) == checksum(bytes.extracting(4..<Self.byteCount), seed: seed),
            let header = SectorHeader(bytes)
        {
            self = .intact(header)
        } else {
            self = .damaged
        }
    }

    /// How many sectors hold `byteCount` bytes of a batch.
    static func count(for byteCount: Int) -> Int {
        (byteCount + payloadByteCount - 1) / payloadByteCount
    }

    static func wholeBlocks(_ sectorCount: Int) -> Int {
        (sectorCount + countInBlock - 1) / countInBlock * countInBlock
    }
}

/// Derives the seeds of one file's checksums. Seeds of different sectors of a file always differ.
struct SectorChecksumSeeds: Equatable {
    private let ofFile: UInt32

    init(store: StoreID, file: UInt32) {
        let name: [6 of UInt32] = [
            UInt32(truncatingIfNeeded: store.high), UInt32(truncatingIfNeeded: store.high >> 32),
            UInt32(truncatingIfNeeded: store.low), UInt32(truncatingIfNeeded: store.low >> 32),
            file, 0,
        ]
        var seed: UInt32 = 0
        for word in name.indices { seed = Self.add(name[word], to: seed) }
        ofFile = seed
    }

    func seed(of sector: Int) -> UInt32 {
        Self.add(UInt32(sector), to: ofFile)
    }

    private static func add(_ word: UInt32, to seed: UInt32) -> UInt32 {
        let bytes: [4 of UInt8] = [
            UInt8(truncatingIfNeeded: word), UInt8(truncatingIfNeeded: word >> 8),
            UInt8(truncatingIfNeeded: word >> 16), UInt8(truncatingIfNeeded: word >> 24),
        ]
        return checksum(unsafe bytes.span.bytes, seed: seed)
    }
}
