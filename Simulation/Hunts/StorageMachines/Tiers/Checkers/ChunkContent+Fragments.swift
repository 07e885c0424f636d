internal import Chunks
internal import Placement
internal import VirtualWorld

extension ChunkContent {
    /// Chunks of few partitions, whose sizes lie around the edges of fragments. The last ones have
    /// several blocks, and half of those can be compressed.
    static let tiered: [ChunkContent] = {
        var random = SeededGenerator(seed: 1)
        let partitions = [0, 1, 2, 15, 16, 700, 1_500, 2_048, 3_000, 4_095]
        let sizes = [60, 199, 200, 255, 256, 257, 384, 385, 768, 1_001]
        var found: [ChunkContent] = []
        while found.count < 50 {
            let content = ChunkContent(byteCount: sizes[found.count % sizes.count], &random)
            if partitions.contains(content.id.partitionNumber) { found.append(content) }
        }
        for byteCount in [5_000, 9_001, 17_000] {
            found += [
                ChunkContent(byteCount: byteCount, &random),
                ChunkContent(byteCount: 2 * byteCount, &random).withFewSymbols,
            ]
        }
        return found
    }()

    /// Chunks that span two frames of compression, and two blocks of the edge cache.
    static let long: [ChunkContent] = {
        var random = SeededGenerator(seed: 2)
        let content = ChunkContent(byteCount: 70_001, &random)
        return [content, content.withFewSymbols]
    }()

    /// Unlike a run of equal bytes, this compressible content shows a read at a wrong offset.
    private var withFewSymbols: ChunkContent { ChunkContent(bytes.map { $0 & 3 }) }

    /// Whether compression surely saves a block of the piece's record. Parities are noisier.
    func isCompressible(as kind: PieceKind) -> Bool {
        if case .fragment(let code, let index) = kind, index >= code.dataCount { return false }
        return byteCount(of: kind) > 4_096 && bytes.prefix(20).allSatisfy { $0 < 4 }
    }

    func buffer(of kind: PieceKind) -> ChunkBuffer {
        guard case .fragment(let code, let index) = kind else { return buffer }
        return Fragments.encode(buffer, code)[index]
    }

    /// One byte of a piece, computed without the nodes' own code. `Fragments` has the layout.
    func byte(at offset: Int, of kind: PieceKind) -> UInt8 {
        guard case .fragment(let code, let index) = kind else { return bytes[offset] }
        guard offset >= 64 else {
            return UInt8(truncatingIfNeeded: (Int(kind.number) << 32 | bytes.count) >> (8 * offset))
        }
        let size = byteCount(of: kind) - 64
        func data(_ part: Int) -> UInt8 {
            let place = part * size + offset - 64
            return place < bytes.count ? bytes[place] : 0
        }
        guard index >= code.dataCount else { return data(index) }
        return (0..<code.dataCount).reduce(0) {
            $0 ^ Self.product(data($1), Self.inverses[index ^ $1])
        }
    }

    func byteCount(of kind: PieceKind) -> Int {
        guard case .fragment(let code, _) = kind else { return bytes.count }
        return 64 + ((bytes.count - 1) / (64 * code.dataCount) + 1) * 64
    }

    /// The entries of the Cauchy matrix.
    private static let inverses = (0..<8 as Range<UInt8>).map { value in
        (1...255 as ClosedRange<UInt8>).first { product($0, value) == 1 } ?? 0
    }

    /// Multiplies in GF(256).
    private static func product(_ left: UInt8, _ right: UInt8) -> UInt8 {
        guard right != 0 else { return 0 }
        let doubled = left << 1 ^ (left >= 128 ? 0x1d : 0)
        return (right & 1 == 1 ? left : 0) ^ product(doubled, right >> 1)
    }
}
