import Chunking
import Crypto
import RandomDraws
import Testing

@Suite struct ChunkerTests {
    private let sizes = ChunkSizes(minimum: 128)

    private func content(_ byteCount: Int, seed: UInt64) -> [UInt8] {
        var random = SeededRandom(seed: seed)
        let words = (0...byteCount / 8).map { _ in random.next().littleEndian }
        return unsafe words.withUnsafeBytes { unsafe Array($0.prefix(byteCount)) }
    }

    private func chunks(of bytes: [UInt8], every step: Int) -> [ChunkInfo] {
        stride(from: 0, to: bytes.count, by: step).map { info(bytes[$0...].prefix(step)) }
    }

    private func info(_ bytes: ArraySlice<UInt8>) -> ChunkInfo {
        ChunkInfo(hash: unsafe SHA256.digest(of: bytes.span.bytes), byteCount: bytes.count)
    }

    /// Runs a chunker, and checks that it reads each byte once and describes the bytes correctly.
    private func run(_ chunker: Chunker, on bytes: [UInt8]) throws -> [ChunkInfo] {
        var chunker = chunker
        var position = 0
        func read(_ offset: Int, _ count: Int) -> [UInt8] {
            #expect(offset == position)
            position += count
            return Array(bytes[offset...].prefix(count))
        }
        while let chunk = try chunker.next(read: read) {
            let expected = bytes[chunker.offset - chunk.byteCount..<chunker.offset]
            #expect(chunk == info(expected) && chunk == info(chunker.lastBytes))
        }
        #expect(position == bytes.count && chunker.offset == bytes.count)
        return chunker.chunks
    }

    private func cut(_ bytes: [UInt8], base: [ChunkInfo] = []) throws -> [ChunkInfo] {
        try run(Chunker(byteCount: bytes.count, base: base, sizes: sizes), on: bytes)
    }

    private func newByteCount(_ chunks: [ChunkInfo], since base: [ChunkInfo]) -> Int {
        Set(chunks).subtracting(base).reduce(0) { $0 + $1.byteCount }
    }

    /// The expected values come from a separate implementation in Python.
    @Test func `the cuts never change`() throws {
        let bytes = content(8 << 20, seed: 1)
        let chunks = try run(Chunker(byteCount: bytes.count), on: bytes)
        #expect(
            chunks.map(\.byteCount) == [524902, 911887, 964650, 3235941, 857379, 1034467, 859382])
        #expect(
            Digest(ofChunks: chunks).hex
                == "d2aa3ab7ccc67d7c3618633f9175ae55d96da9921cb2ecebd956eb2f2e280ad9")
        let small = Chunker.chunks(of: content(1_024, seed: 1), sizes: ChunkSizes(minimum: 16))
        #expect(
            small.map(\.byteCount) == [
                44, 51, 33, 144, 38, 41, 56, 28, 144, 183, 62, 24, 20, 32, 18, 56, 48, 2,
            ])
    }

    @Test func `chunks stay within their limits and have the average size`() throws {
        let counts = try cut(content(1 << 20, seed: 2)).map(\.byteCount)
        #expect(counts.dropLast().allSatisfy((sizes.minimum...sizes.maximum).contains))
        #expect(abs((1 << 20) / counts.count - sizes.average) < sizes.average / 20)
        let zeros = try cut(Array(repeating: 0, count: 3 * sizes.maximum))
        #expect(zeros.map(\.byteCount) == Array(repeating: sizes.maximum, count: 3))
    }

    @Test func `content up to the minimum is one chunk, whatever the base`() throws {
        #expect(try cut([]) == [])
        for byteCount in 1...sizes.minimum {
            let bytes = content(byteCount, seed: 3)
            #expect(try cut(bytes, base: chunks(of: bytes, every: 7)) == [info(bytes[...])])
        }
    }

    @Test(arguments: [1, 100, 128, 2_048, 5_000, 20_001])
    func `an unchanged file keeps exactly the chunks of its base`(step: Int) throws {
        for bytes in [content(20_001, seed: 4), Array(repeating: 0, count: 20_001)] {
            let base = chunks(of: bytes, every: step)
            #expect(try cut(bytes, base: base) == base)
        }
    }

    @Test(arguments: [false, true])
    func `one edit costs little more than the chunks that it touches`(hasFixedCuts: Bool) throws {
        for seed in 0..<200 as Range<UInt64> {
            var random = SeededRandom(seed: seed)
            var bytes = content(20_000, seed: seed)
            let base = hasFixedCuts ? chunks(of: bytes, every: sizes.maximum) : try cut(bytes)
            let start = random.chance(20) ? 0 : random.below(bytes.count - 20)
            let removed = start..<start + random.below(20)
            bytes.replaceSubrange(removed, with: random.bytes(random.below(20)))
            var (end, touched) = (0, 0)
            for chunk in base {
                end += chunk.byteCount
                // A remainder below the minimum joins the next chunk.
                if end >= start, end - chunk.byteCount <= removed.upperBound + sizes.minimum {
                    touched += chunk.byteCount
                }
            }
            let cost = newByteCount(try cut(bytes, base: base), since: base)
            #expect(cost <= touched + 20, "seed \(seed)")
        }
    }

    @Test func `the base's chunks are found between several insertions, and without its list`()
        throws
    {
        var bytes = content(200_000, seed: 5)
        let base = try cut(bytes)
        for offset in [0, 40_000, 90_000, 150_000] { bytes.insert(7, at: offset) }
        for known in [base, []] {
            #expect(newByteCount(try cut(bytes, base: known), since: base) < 12 * sizes.average)
        }
    }

    @Test func `many edits and appends leave no small or large chunks behind`() throws {
        var random = SeededRandom(seed: 6)
        var bytes = content(10_000, seed: 6)
        var base = chunks(of: bytes, every: sizes.maximum)
        for round in 0..<500 {
            let start = random.pick([0, bytes.count, random.below(bytes.count)])
            let end = min(bytes.count, start + random.below(60))
            bytes.replaceSubrange(start..<end, with: random.bytes(random.below(60)))
            base = try cut(bytes, base: base)
            let counts = base.dropLast().map(\.byteCount)
            #expect(counts.allSatisfy((sizes.minimum...sizes.maximum).contains), "round \(round)")
        }
    }

    @Test func `a file is hashed at given cuts, if they add up to its size`() throws {
        let (bytes, other) = (
            content(1_000, seed: 7), chunks(of: content(1_000, seed: 8), every: 300)
        )
        let chunker = try #require(Chunker(byteCount: 1_000, cutLike: other))
        #expect(try run(chunker, on: bytes) == chunks(of: bytes, every: 300))
        #expect(Chunker(byteCount: 999, cutLike: other) == nil)
    }

    @Test(arguments: [0, -5, Int.max])
    func `a base with an impossible size is ignored`(byteCount: Int) throws {
        let bytes = content(5_000, seed: 9)
        let base = Array(repeating: ChunkInfo(hash: info([]).hash, byteCount: byteCount), count: 2)
        #expect(try cut(bytes, base: base) == cut(bytes))
        #expect(Chunker(byteCount: 0, cutLike: base) == nil)
    }

    @Test func `cutting without hashing gives the same chunks`() throws {
        let bytes = content(20_000, seed: 11)
        var chunker = Chunker(byteCount: bytes.count, sizes: sizes)
        var chunks: [ChunkInfo] = []
        while let next = try chunker.nextBytes(read: { Array(bytes[$0..<$0 + $1]) }) {
            chunks.append(info(next[...]))
        }
        #expect(try chunks == cut(bytes))
    }

    @Test func `a file that has shrunk is an error`() {
        #expect(throws: Chunker.FileShrank.self) {
            try run(Chunker(byteCount: 100, sizes: sizes), on: content(99, seed: 10))
        }
    }
}
