@testable import Chunks
import Crypto
import RandomDraws
import Testing
import World

@Suite struct ChunkBufferTests {
    @Test(arguments: [1, 4_096, 65_536, 65_537, 131_072, 300_000])
    func `checksums that are computed in steps equal those of one pass`(byteCount: Int) {
        var random = SeededRandom(seed: 1)
        let bytes = random.bytes(byteCount)
        let (whole, hashed) = (chunk(bytes), chunk(bytes))
        var visited: [UInt8] = []
        hashed.computeHash { step in
            unsafe step.withUnsafeBytes { unsafe visited.append(contentsOf: $0) }
        }
        #expect(hashed.id == whole.id && id(of: visited) == whole.id)
        #expect(hashed.blockChecksums == whole.blockChecksums)

        let received = ChunkBuffer(in: AlignedBuffer(capacity: whole.recordByteCount))
        for start in stride(from: 0, to: byteCount, by: 7_000) {
            let piece = Array(bytes[start...].prefix(7_000))
            _ = unsafe received.append(piece.span.bytes)
            received.updateChecksums()
        }
        #expect(received.blockChecksums == whole.blockChecksums)
    }

    @Test func `sealing a frozen chunk changes only its header`() {
        let frozen = chunk([1, 2, 3])
        frozen.freeze()
        func rest() -> [UInt8] {
            frozen.storage.buffer.withBytes { bytes in
                unsafe bytes.withUnsafeBytes { unsafe Array($0[RecordHeader.byteCount...]) }
            }
        }
        let before = rest()
        _ = frozen.seal(at: ChunkLocation(volume: 1, block: 2, byteCount: 3))
        #expect(rest() == before && frozen.matchesHash)
    }

    @Test func `a pool frees spare memory once its size is no longer requested`() {
        let pool = BufferPool(byteCountMax: 1 << 20)
        let held = pool.buffer(capacity: 8_192)
        _ = pool.buffer(capacity: 8_192)
        #expect(pool.releaseUnused() == 0)
        #expect(pool.releaseUnused() == 8_192)
        #expect(pool.releaseUnused() == 0 && pool.byteCountUsed == 8_192)
        withExtendedLifetime(held) {}
    }
}
