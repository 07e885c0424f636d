internal import Coding
internal import Crypto
internal import World

/// A durable record of removed chunks: 44 bytes for each, with its hash and location.
enum ChunkRemovalRecord {
    struct Removal: Equatable {
        var id: Digest
        var place: ChunkLocation
    }

    private static let byteCountEach = 44
    /// The number of removals that fit in one block.
    static let countMax = (RecordHeader.blockByteCount - RecordHeader.byteCount) / byteCountEach

    static func make(of removals: some Collection<Removal>, at place: ChunkLocation)
        -> AlignedBuffer
    {
        let buffer = AlignedBuffer(capacity: RecordHeader.blockByteCount)
        buffer.appendZeros()
        buffer.withMutableBytes { bytes in
            var offset = RecordHeader.byteCount
            for removal in removals {
                bytes.store(removal.id, at: offset)
                bytes.store(removal.place.volume, at: offset + 32)
                bytes.store(removal.place.block, at: offset + 36)
                bytes.store(removal.place.byteCount, at: offset + 40)
                offset += byteCountEach
            }
            let checksum = CRC32C.checksum(
                of: bytes.bytes.extracting(RecordHeader.byteCount..<offset))
            var place = place
            place.byteCount = UInt32(offset - RecordHeader.byteCount)
            RecordHeader(
                kind: .removal, place: place, id: Digest(bytes: .init(repeating: 0)),
                checksum: checksum
            ).write(into: &bytes)
        }
        return buffer
    }

    /// Parses the content of a removal record, without its header.
    static func removals(in content: RawSpan) -> [Removal] {
        stride(from: 0, through: content.byteCount - byteCountEach, by: byteCountEach).compactMap {
            guard let id = Digest(copying: content.extracting($0..<$0 + 32)) else { return nil }
            let place = ChunkLocation(
                volume: content.uint32(at: $0 + 32), block: content.uint32(at: $0 + 36),
                byteCount: content.uint32(at: $0 + 40))
            return Removal(id: id, place: place)
        }
    }
}
