internal import Chunks
internal import Coding
internal import Crypto
internal import World

/// The header of a chunk in a volume of the edge cache. It takes one page. The chunk follows, and
/// is padded to whole pages.
///
///     hash (32 bytes) · length · CRC-32C of each block of 64 KiB · zeros · CRC-32C of the page
///
/// Numbers have four bytes, little-endian.
struct EdgeCacheRecord {
    static let headerByteCount = AlignedBuffer.alignment
    private static let blockByteCount = 64 << 10

    let id: Digest
    let byteCount: Int
    private let checksums: [UInt32]

    init(_ id: Digest, content: RawSpan) {
        self.id = id
        byteCount = content.byteCount
        checksums = Self.checksums(of: content)
    }

    /// Fails unless the file has an intact header at this offset.
    init?(in file: any File, at offset: Int) {
        let page = AlignedBuffer(capacity: Self.headerByteCount)
        guard (try? file.read(into: page, at: offset)) != nil, page.byteCountFree == 0 else {
            return nil
        }
        let bytes = page.withBytes { unsafe $0.withUnsafeBytes { unsafe [UInt8]($0) } }
        func number(at start: Int) -> UInt32 {
            (0..<4).reduce(0) { $0 | UInt32(bytes[start + $1]) << (8 * $1) }
        }
        let (byteCount, end) = (Int(number(at: Digest.byteCount)), Self.headerByteCount - 4)
        guard page.withBytes({ CRC32C.checksum(of: $0.extracting(0..<end)) }) == number(at: end),
            1...ChunkBuffer.byteCountMax ~= byteCount
        else { return nil }
        id = Digest(array: Array(bytes[..<Digest.byteCount]))
        self.byteCount = byteCount
        checksums = (0...(byteCount - 1) / Self.blockByteCount).map {
            number(at: Digest.byteCount + 4 + 4 * $0)
        }
    }

    /// The length of the header and the padded chunk.
    var recordByteCount: Int { Self.headerByteCount + Self.padded(byteCount) }

    func encode(_ content: RawSpan, into buffer: AlignedBuffer) {
        let head = id.array + ([UInt32(byteCount)] + checksums).flatMap(StorageNode.littleEndian)
        _ = unsafe buffer.append(head.span.bytes)
        buffer.appendZeros(byteCount: Self.headerByteCount - 4 - head.count)
        let checksum = StorageNode.littleEndian(buffer.withBytes { CRC32C.checksum(of: $0) })
        _ = unsafe buffer.append(checksum.span.bytes)
        _ = buffer.append(content)
        buffer.appendZeros(byteCount: recordByteCount - buffer.byteCount)
    }

    /// Reads and verifies the blocks around a range of the record at `offset`.
    func read(
        _ range: Range<Int>, in file: any File, at offset: Int, _ pool: BufferPool
    ) -> ChunkBytes? {
        guard !range.isEmpty, range.upperBound <= byteCount else { return nil }
        let size = Self.blockByteCount
        let blocks = range.lowerBound / size..<(range.upperBound - 1) / size + 1
        let start = blocks.lowerBound * size
        let count = min(byteCount, blocks.upperBound * size) - start
        let capacity = Self.padded(count)
        let buffer = pool.buffer(capacity: capacity) ?? AlignedBuffer(capacity: capacity)
        try? buffer.withCapacityLimit(capacity) { () throws(FileError) in
            try file.read(into: buffer, at: offset + Self.headerByteCount + start)
        }
        guard buffer.byteCount == capacity,
            buffer.withBytes({ Self.checksums(of: $0.extracting(0..<count)) })[...]
                == checksums[blocks]
        else { return nil }
        return ChunkBytes(
            buffer: buffer, range: range.lowerBound - start..<range.upperBound - start)
    }

    private static func padded(_ byteCount: Int) -> Int {
        (byteCount + headerByteCount - 1) / headerByteCount * headerByteCount
    }

    private static func checksums(of content: RawSpan) -> [UInt32] {
        stride(from: 0, to: content.byteCount, by: blockByteCount).map {
            CRC32C.checksum(
                of: content.extracting($0..<min($0 + blockByteCount, content.byteCount)))
        }
    }
}
