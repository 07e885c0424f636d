internal import Coding
package import Crypto
package import World

/// A chunk in memory with the layout of its record on disk, so that it is written and read without
/// a copy.
///
/// `@unchecked Sendable`: a buffer has one user at a time, who may pass it on to another lane.
package final class ChunkBuffer: @unchecked Sendable {
    /// Of one chunk.
    package static let byteCountMax = 16 << 20

    /// Zeros until the chunk has a name.
    package private(set) var id: Digest
    private let buffer: AlignedBuffer
    /// Of the chunk, without header and padding.
    package private(set) var byteCount = 0

    /// A chunk whose bytes are still to come. `giveName` ends that.
    package convenience init(in buffer: AlignedBuffer) {
        self.init(Digest(bytes: .init(repeating: 0)), in: buffer)
    }

    /// Names the chunk after its bytes. Takes half a second for a gigabyte.
    package func giveName() { id = withBytes { SHA256.digest(of: $0) } }

    /// Takes over `buffer`, which has to be empty and have room for the record.
    package init(_ id: Digest, in buffer: AlignedBuffer) {
        precondition(buffer.byteCount == 0)
        self.id = id
        self.buffer = buffer
        buffer.appendZeros(byteCount: RecordHeader.byteCount)
    }

    /// The chunk in a record that was read; nil if the record is damaged or another one.
    init?(reading buffer: AlignedBuffer, at place: ChunkPlace) {
        let header = buffer.withBytes { bytes -> RecordHeader? in
            let header = RecordHeader(bytes, volume: place.volume, block: place.block)
            return header?.matches(bytes) == true ? header : nil
        }
        guard let header, header.kind == .chunk, header.place == place else { return nil }
        id = header.id
        byteCount = Int(place.byteCount)
        self.buffer = buffer
        checksum = header.checksum
    }

    /// How large a buffer a chunk needs.
    package static func capacity(for byteCount: Int) -> Int {
        ChunkPlace.recordByteCount(byteCount)
    }

    /// How many bytes there is still room for.
    package var byteCountFree: Int { buffer.byteCountFree }

    /// Lets `body` fill the free part of the buffer.
    nonisolated(nonsending) package func fill(
        _ body: nonisolated(nonsending) (AlignedBuffer) async throws -> Void
    ) async throws {
        try await body(buffer)
        byteCount = buffer.byteCount - RecordHeader.byteCount
    }

    /// Takes as many of `bytes` as there is room for, and says how many that were.
    package func append(_ bytes: RawSpan) -> Int {
        let taken = buffer.append(bytes)
        byteCount += taken
        return taken
    }

    package func withBytes<Result, Failure: Error>(
        _ body: (RawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        try buffer.withBytes { (bytes) throws(Failure) in
            try body(
                bytes.extracting(RecordHeader.byteCount..<RecordHeader.byteCount + byteCount))
        }
    }

    /// The memory with the chunk, and where the chunk is in it.
    package var storage: (buffer: AlignedBuffer, range: Range<Int>) {
        (buffer, RecordHeader.byteCount..<RecordHeader.byteCount + byteCount)
    }

    /// CRC-32C of the bytes. Computed once, after the last byte has arrived.
    package private(set) lazy var checksum = withBytes { CRC32C.checksum(of: $0) }

    /// Whether the bytes are those that the name stands for.
    package var isGenuine: Bool { withBytes { SHA256.digest(of: $0) } == id }

    var recordByteCount: Int { ChunkPlace.recordByteCount(byteCount) }

    /// Whether some bytes of the chunk would pass for a record of their own if it lay at this place.
    func imitatesRecord(at place: ChunkPlace) -> Bool {
        let size = RecordHeader.blockByteCount
        return seal(at: place).withBytes { bytes in
            stride(from: size, to: bytes.byteCount, by: size).contains { offset in
                RecordHeader(
                    bytes.extracting(offset...), volume: place.volume,
                    block: place.block + UInt32(offset / size)) != nil
            }
        }
    }

    /// The record for this place, as it is written. After this nothing can be appended; a record
    /// that could not be written can be sealed again for another place.
    func seal(at place: ChunkPlace) -> AlignedBuffer {
        let header = RecordHeader(kind: .chunk, place: place, id: id, checksum: checksum)
        buffer.withMutableBytes { header.write(into: &$0) }
        buffer.appendZeros(byteCount: place.range.count - buffer.byteCount)
        return buffer
    }
}
