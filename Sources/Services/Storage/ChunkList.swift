package import Crypto

/// Encodes lists of chunks for commands and messages: 36 bytes for each, its hash and its
/// little-endian length.
package enum ChunkList {
    private static let itemByteCount = 36

    package static func encoded(_ chunks: some Sequence<(id: Digest, byteCount: Int)>) -> [UInt8] {
        chunks.flatMap { chunk in
            chunk.id.array
                + StorageNode.littleEndian(UInt32(truncatingIfNeeded: chunk.byteCount))
        }
    }

    package static func decoded(_ bytes: [UInt8]) -> [(id: Digest, byteCount: Int)] {
        stride(from: 0, through: bytes.count - itemByteCount, by: itemByteCount).map { start in
            (
                Digest(bytes: .init { bytes[start + $0] }),
                (0..<4).reduce(0) { $0 | Int(bytes[start + 32 + $1]) << (8 * $1) }
            )
        }
    }
}
