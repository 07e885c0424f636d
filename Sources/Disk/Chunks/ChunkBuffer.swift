package import Crypto
package import World

/// A chunk in memory with the layout of its record on disk, so that it is written and read without
/// a copy.
///
/// `@unchecked Sendable`: a buffer has one user at a time, who may pass it on to another lane.
/// After `freeze`, only the disk's lane changes the header, and any lane may read the rest.
package final class ChunkBuffer: @unchecked Sendable {
    /// The maximum size of a chunk.
    package static let byteCountMax = 16 << 20
    private static let stepByteCount = 128 << 10

    /// The chunk's SHA-256, or zeros until it is computed.
    package private(set) var id: Digest
    private let buffer: AlignedBuffer
    /// The size of the chunk, without header and padding.
    package private(set) var byteCount = 0
    /// A token that counts the buffer against a memory budget, and is released together with the
    /// buffer.
    package var lease: (any AnyObject & Sendable)?
    /// When a user last stored or read the chunk, in seconds since 1970. Nil means now. A write
    /// keeps the later of this time and the stored one.
    package var lastUse: UInt32?
    /// Whether the chunk was read from a compressed record.
    package private(set) var wasCompressed = false
    /// The content that a write stores instead of the original bytes.
    private(set) var compressed: ChunkBuffer?

    /// Creates an empty chunk without a hash. Call `computeHash` after the last byte.
    package convenience init(in buffer: AlignedBuffer) {
        self.init(Digest(bytes: .init(repeating: 0)), in: buffer)
    }

    /// Sets `id` to the hash of the content, and computes the checksums. Takes half a second per
    /// gigabyte. `visit` sees the content in steps, each while it is in the processor's cache.
    package func computeHash(_ visit: (RawSpan) -> Void = { _ in }) {
        var digest = SHA256()
        withBytes { content in
            for start in stride(from: 0, to: byteCount, by: Self.stepByteCount) {
                let end = min(start + Self.stepByteCount, byteCount)
                digest.update(content.extracting(start..<end))
                visit(content.extracting(start..<end))
                checksumsSoFar = BlockChecksums(
                    of: content.extracting(0..<end), continuing: checksumsSoFar)
            }
        }
        id = digest.finish()
    }

    /// Computes the checksums of the bytes that were just appended, while they are in the
    /// processor's cache.
    package func updateChecksums() {
        checksumsSoFar = withBytes { BlockChecksums(of: $0, continuing: checksumsSoFar) }
    }

    /// Completes the record except for its header, so that the chunk can be written to disk while
    /// another lane sends it. Nothing can be appended afterwards.
    package func freeze() {
        _ = (checksum, blockChecksums)
        pad()
    }

    private func pad() {
        let missing = Self.capacity(for: byteCount) - buffer.byteCount
        if missing > 0 { buffer.appendZeros(byteCount: missing) }
    }

    /// Takes over `buffer`, which has to be empty and have space for the record.
    package init(_ id: Digest, in buffer: AlignedBuffer) {
        precondition(buffer.byteCount == 0)
        self.id = id
        self.buffer = buffer
        buffer.appendZeros(byteCount: RecordHeader.byteCount)
    }

    /// Parses a chunk's record that was read from disk. Fails if the record is damaged, or is not
    /// the expected one. A compressed record needs a second buffer.
    static func parse(
        _ buffer: AlignedBuffer, at place: ChunkLocation,
        expandingInto makeBuffer: (_ capacity: Int) -> AlignedBuffer
    ) -> ChunkBuffer? {
        let header = buffer.withBytes { bytes -> RecordHeader? in
            let header = RecordHeader(bytes, volume: place.volume, block: place.block)
            return header?.matches(bytes) == true ? header : nil
        }
        guard let header, header.kind == .chunk, header.place == place else { return nil }
        let record = ChunkBuffer(header, buffer)
        guard let original = header.original else { return record }
        return record.expanded(to: original, into: makeBuffer)
    }

    private init(_ header: RecordHeader, _ buffer: AlignedBuffer) {
        id = header.id
        byteCount = Int(header.place.byteCount)
        self.buffer = buffer
        checksum = header.checksum
    }

    /// Prepares a compressed record for later writes, if that saves an eighth. The content stays
    /// as it is. Takes up to five seconds per gigabyte.
    @discardableResult package func compress() -> Bool {
        guard let record = CompressedFrames.compress(self) else { return false }
        record.freeze()
        // The record may replace the only replica.
        guard record.expanded(to: original, into: { AlignedBuffer(capacity: $0) }) != nil else {
            return false
        }
        compressed = record
        return true
    }

    private var original: RecordHeader.Original {
        RecordHeader.Original(byteCount: UInt32(byteCount), checksum: checksum)
    }

    private func expanded(
        to original: RecordHeader.Original, into makeBuffer: (Int) -> AlignedBuffer
    ) -> ChunkBuffer? {
        let all = 0..<Int(original.byteCount)
        let frames = withBytes {
            CompressedFrames($0, byteCount: byteCount, originalByteCount: all.count)
        }
        guard let frames else { return nil }
        let chunk = ChunkBuffer(id, in: makeBuffer(Self.capacity(for: all.count)))
        chunk.wasCompressed = true
        let stored = frames.locate(all).stored
        let isWhole = withBytes { frames.expand($0.extracting(stored), to: all, into: chunk) }
        return isWhole && chunk.original == original ? chunk : nil
    }

    /// The buffer capacity that a chunk of this size needs.
    package static func capacity(for byteCount: Int) -> Int {
        ChunkLocation.recordByteCount(byteCount)
    }

    /// The number of bytes that can still be appended.
    package var byteCountFree: Int { buffer.byteCountFree }

    /// Lets `body` fill the free part of the buffer.
    nonisolated(nonsending) package func fill(
        _ body: nonisolated(nonsending) (AlignedBuffer) async throws -> Void
    ) async throws {
        try await body(buffer)
        byteCount = buffer.byteCount - RecordHeader.byteCount
    }

    /// Appends as many bytes as fit, and returns their count.
    package func append(_ bytes: RawSpan) -> Int {
        let taken = buffer.append(bytes)
        byteCount += taken
        return taken
    }

    /// Lets `body` append bytes. Returns its result: their count, or nil if it has failed.
    package func append(atMost limit: Int, _ body: (inout MutableRawSpan) -> Int?) -> Int? {
        var count: Int?
        buffer.withCapacityLimit(limit) {
            buffer.fill { free in
                count = body(&free)
                return count ?? 0
            }
        }
        byteCount += count ?? 0
        return count
    }

    /// Appends zeros, which `body` may change. They begin at `start` in its span.
    func appendZeros(
        byteCount count: Int, _ body: (inout MutableRawSpan, _ start: Int) -> Void = { _, _ in }
    ) {
        let start = buffer.byteCount
        buffer.appendZeros(byteCount: count)
        byteCount += count
        buffer.withMutableBytes { body(&$0, start) }
    }

    package func withBytes<Result, Failure: Error>(
        _ body: (RawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        try buffer.withBytes { (bytes) throws(Failure) in
            try body(
                bytes.extracting(RecordHeader.byteCount..<RecordHeader.byteCount + byteCount))
        }
    }

    /// The underlying buffer, and the chunk's range in it.
    package var storage: (buffer: AlignedBuffer, range: Range<Int>) {
        (buffer, RecordHeader.byteCount..<RecordHeader.byteCount + byteCount)
    }

    /// The CRC-32C of the content. Computed once, after the last byte has arrived.
    package private(set) lazy var checksum = blockChecksums.values.last ?? 0
    private(set) lazy var blockChecksums = withBytes {
        BlockChecksums(of: $0, continuing: checksumsSoFar)
    }
    private var checksumsSoFar: BlockChecksums?

    /// Whether the chunk is long enough for its ranges to be read alone.
    package var hasSeveralBlocks: Bool {
        byteCount > BlockChecksums.blockByteCount(forChunkOf: byteCount)
    }

    /// Whether the content matches the hash.
    package var matchesHash: Bool { withBytes { SHA256.digest(of: $0) } == id }

    /// The size of the content that a write stores.
    var storedByteCount: Int { (compressed ?? self).byteCount }
    var recordByteCount: Int { ChunkLocation.recordByteCount(storedByteCount) }

    /// Whether a part of the content would parse as a valid record if the chunk were written at
    /// this location.
    func imitatesRecord(at place: ChunkLocation) -> Bool {
        let size = RecordHeader.blockByteCount
        return seal(at: place).withBytes { bytes in
            stride(from: size, to: bytes.byteCount, by: size).contains { offset in
                RecordHeader(
                    bytes.extracting(offset...), volume: place.volume,
                    block: place.block + UInt32(offset / size)) != nil
            }
        }
    }

    /// Returns the on-disk record for this location. Nothing can be appended afterwards. If the
    /// write fails, the record can be sealed again for another location.
    func seal(at place: ChunkLocation) -> AlignedBuffer {
        let record = compressed ?? self
        var header = RecordHeader(kind: .chunk, place: place, id: id, checksum: record.checksum)
        if compressed != nil { header.original = original }
        record.buffer.withMutableBytes { header.write(into: &$0) }
        record.pad()
        return record.buffer
    }
}
