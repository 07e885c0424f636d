internal import Coding

/// The checksums that verify a range of a chunk without reading the rest.
///
/// The content is divided into blocks. Each value is the CRC-32C of the content up to the end of
/// one block. So one pass yields all values, and the last is the checksum of the whole chunk.
struct BlockChecksums: Equatable {
    let values: [UInt32]
    private let byteCount: Int

    /// The size of the blocks of a chunk. It is part of the index's format.
    static func blockByteCount(forChunkOf byteCount: Int) -> Int {
        byteCount <= 64 << 10 ? 4 << 10 : 16 << 10
    }

    /// `earlier` has the checksums of a prefix of the content, whose whole blocks aren't read again.
    init(of content: RawSpan, continuing earlier: BlockChecksums? = nil) {
        byteCount = content.byteCount
        let size = Self.blockByteCount(forChunkOf: byteCount)
        var values: [UInt32] = []
        if let earlier, Self.blockByteCount(forChunkOf: earlier.byteCount) == size {
            values = Array(earlier.values.prefix(earlier.byteCount / size))
        }
        var checksum = CRC32C(values.last ?? 0)
        for start in stride(from: values.count * size, to: byteCount, by: size) {
            checksum.update(content.extracting(start..<min(start + size, byteCount)))
            values.append(checksum.value)
        }
        self.values = values
    }

    /// Parses a row of the index. Fails unless it has one value for each block of the chunk.
    init?(row: RawSpan, forChunkOf byteCount: Int) {
        let size = Self.blockByteCount(forChunkOf: byteCount)
        guard row.byteCount == (byteCount + size - 1) / size * 4 else { return nil }
        self.byteCount = byteCount
        values = stride(from: 0, to: row.byteCount, by: 4).map { row.uint32(at: $0) }
    }

    /// The smallest range of whole blocks that contains `range`.
    func blocks(around range: Range<Int>) -> Range<Int> {
        let size = Self.blockByteCount(forChunkOf: byteCount)
        let end = (range.upperBound + size - 1) / size * size
        return range.lowerBound / size * size..<min(end, byteCount)
    }

    /// Whether `bytes` are the content of `blocks`, a non-empty result of `blocks(around:)`.
    func verify(_ bytes: RawSpan, as blocks: Range<Int>) -> Bool {
        let size = Self.blockByteCount(forChunkOf: byteCount)
        var checksum = CRC32C(blocks.lowerBound == 0 ? 0 : values[blocks.lowerBound / size - 1])
        checksum.update(bytes)
        return checksum.value == values[(blocks.upperBound - 1) / size]
    }
}
