import Chunks
import Crypto
import RandomDraws
import World

/// Chunks with random content, from a seed.
struct Contents {
    var draws: SeededRandom

    /// Every chunk is distinct.
    mutating func next(byteCountMax: Int = 20_000) -> [UInt8] {
        let head = (0..<16).map { _ in UInt8(draws.below(256)) }
        return head + [UInt8](repeating: head[0], count: draws.below(byteCountMax))
    }
}

func id(of bytes: [UInt8]) -> Digest { unsafe SHA256.digest(of: bytes.span.bytes) }

func chunk(_ bytes: [UInt8]) -> ChunkBuffer {
    let buffer = AlignedBuffer(capacity: ChunkBuffer.capacity(for: bytes.count))
    let chunk = ChunkBuffer(id(of: bytes), in: buffer)
    precondition(unsafe chunk.append(bytes.span.bytes) == bytes.count)
    return chunk
}

extension ChunkReader {
    func content(of id: Digest) throws(ChunkError) -> [UInt8]? {
        try read(id) { AlignedBuffer(capacity: $0) }?.withBytes { bytes in
            unsafe bytes.withUnsafeBytes { unsafe Array($0) }
        }
    }
}

extension ChunkBuffer {
    var array: [UInt8] { withBytes { unsafe $0.withUnsafeBytes { unsafe Array($0) } } }
}

/// Random bytes. The fewer values they take, the better they compress.
func noise(_ count: Int, valueCount: Int = 256, seed: UInt64 = 1) -> [UInt8] {
    var draws = SeededRandom(seed: seed)
    return (0..<count).map { _ in UInt8(draws.below(valueCount)) }
}
