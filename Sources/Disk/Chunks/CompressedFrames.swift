internal import Coding
internal import Crypto
internal import World

/// The layout of a compressed record's content.
///
///     [ the end of each frame, u32 | frame | frame | … ]
///
/// Each zstd frame holds 64 KiB of the original bytes, so that a range can be read alone. The table
/// of ends always fits into the record's first block.
struct CompressedFrames {
    private static let step = 64 << 10
    /// Only one of this many frames is tried, until one has proved to be compressible.
    private static let sampleDistance = 8

    /// The start of each frame in the content, and the end of the last one.
    private let bounds: [Int]
    private let originalByteCount: Int

    /// Parses the table at the start of content whose whole size is `byteCount`.
    init?(_ start: RawSpan, byteCount: Int, originalByteCount: Int) {
        let count = Self.count(for: originalByteCount)
        guard originalByteCount <= ChunkBuffer.byteCountMax, start.byteCount >= 4 * count else {
            return nil
        }
        let bounds = [4 * count] + (0..<count).map { Int(start.uint32(at: 4 * $0)) }
        guard bounds.last == byteCount, zip(bounds, bounds.dropFirst()).allSatisfy(<) else {
            return nil
        }
        self.bounds = bounds
        self.originalByteCount = originalByteCount
    }

    private static func count(for byteCount: Int) -> Int { (byteCount + step - 1) / step }

    /// The place of the frames that hold a range of the original bytes, and all that they hold.
    func locate(_ range: Range<Int>) -> (stored: Range<Int>, original: Range<Int>) {
        let (first, end) = (range.lowerBound / Self.step, Self.count(for: range.upperBound))
        return (
            bounds[first]..<bounds[end], first * Self.step..<min(end * Self.step, originalByteCount)
        )
    }

    /// Appends the original bytes of frames that `locate` has found. Returns false if they are
    /// malformed. The caller verifies the result.
    func expand(_ stored: RawSpan, to original: Range<Int>, into output: ChunkBuffer) -> Bool {
        var decompressor = Decompressor()
        let first = original.lowerBound / Self.step
        for index in first..<Self.count(for: original.upperBound) {
            let frame = bounds[index] - bounds[first]..<bounds[index + 1] - bounds[first]
            let expected = min(Self.step, originalByteCount - index * Self.step)
            let count = output.append(atMost: expected) {
                try? decompressor.decompress(stored.extracting(frame), into: &$0)
            }
            guard count == expected else { return false }
        }
        return true
    }

    /// Returns the compressed content, or nil unless its record is at least an eighth smaller.
    static func compress(_ chunk: ChunkBuffer) -> ChunkBuffer? {
        let block = RecordHeader.blockByteCount
        let capacity = ChunkBuffer.capacity(for: chunk.byteCount) * 7 / 8 / block * block
        guard capacity > 0, var compressor = try? Compressor(level: 1) else { return nil }
        let ranges = stride(from: 0, to: chunk.byteCount, by: step).map {
            $0..<min($0 + step, chunk.byteCount)
        }
        // Every scrub comes here again with the same photos and videos.
        let isPromising = stride(from: 0, to: ranges.count, by: sampleDistance).contains { first in
            let range = ranges[(first + min(first + sampleDistance, ranges.count) - 1) / 2]
            let frame = chunk.withBytes { compressor.compress($0.extracting(range)) }
            return frame.count <= range.count * 7 / 8
        }
        guard isPromising else { return nil }
        let output = ChunkBuffer(chunk.id, in: AlignedBuffer(capacity: capacity))
        output.appendZeros(byteCount: 4 * ranges.count)
        for (index, range) in ranges.enumerated() {
            let count = chunk.withBytes { content in
                output.append(atMost: capacity) {
                    compressor.compress(content.extracting(range), into: &$0)
                }
            }
            guard count != nil else { return nil }
            let (buffer, content) = output.storage
            buffer.withMutableBytes {
                $0.store(UInt32(content.count), at: content.lowerBound + 4 * index)
            }
        }
        return output
    }
}
