internal import Chunks
internal import Crypto
internal import VirtualWorld
internal import World

/// The bytes of a chunk, and their hash.
struct ChunkContent {
    let bytes: [UInt8]
    let id: Digest

    /// Short chunks that crowd the first two partitions and the last one.
    static let neighbours = (0..<40_000 as Range<UInt32>).lazy
        .map { ChunkContent($0.littleEndianByteArray) }
        .reduce(into: [ChunkContent]()) { found, content in
            if !(2..<4_095).contains(content.id.partitionNumber) { found.append(content) }
        }

    /// Random bytes, from which chunks are cut.
    private static let noise: [UInt8] = {
        var random = SeededGenerator(seed: 0)
        return (0..<12_000).flatMap { _ in random.next().littleEndianByteArray }
    }()

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
        id = unsafe SHA256.digest(of: bytes.span.bytes)
    }

    /// Draws a chunk. Many sizes are at the edge of a record's block or a checksum's block.
    init(drawing random: inout SeededGenerator) {
        let edge =
            random.chance(0.03)
            ? random.pick(65_536, 81_920) : random.pick(4_024, 4_096, 8_120, 8_192)
        let byteCount =
            random.chance(0.5) ? edge + random.pick(-1, 0, 1) : 8 + random.index(below: 14_000)
        self.init(byteCount: byteCount, &random)
    }

    init(byteCount: Int, _ random: inout SeededGenerator) {
        let start = random.index(below: Self.noise.count - byteCount)
        self.init(random.next().littleEndianByteArray + Self.noise[start..<start + byteCount - 8])
    }

    /// Returns a longer chunk, which ends with a run of equal bytes.
    func compressible(_ random: inout SeededGenerator) -> ChunkContent {
        let count = random.chance(0.05) ? 65_536 : random.pick(3_000, 4_096, 9_000)
        return ChunkContent(bytes + [UInt8](repeating: 7, count: count))
    }

    /// Whether `found` is this range of the chunk. Hashes compare faster than arrays in a debug build.
    func has(_ found: [UInt8], at range: Range<Int>) -> Bool {
        guard range.upperBound <= bytes.count else { return false }
        let expected = unsafe SHA256.digest(of: bytes.span.bytes.extracting(range))
        return unsafe SHA256.digest(of: found.span.bytes) == expected
    }

    var buffer: ChunkBuffer {
        let capacity = ChunkBuffer.capacity(for: bytes.count)
        let chunk = ChunkBuffer(id, in: AlignedBuffer(capacity: capacity))
        _ = unsafe chunk.append(bytes.span.bytes)
        return chunk
    }

    /// Draws a range that isn't empty. Its bounds are often next to those of a block.
    func drawRange(_ random: inout SeededGenerator) -> Range<Int> {
        let bounds = (0..<2).map { _ in
            let place = random.index(below: bytes.count)
            let nearEdge = (place + 2_048) / 4_096 * 4_096 + random.pick(-1, 0, 1)
            return max(0, min(random.pick(place, nearEdge), bytes.count - 1))
        }.sorted()
        return bounds[0]..<bounds[1] + 1
    }
}
