import Chunks
import Crypto
import Placement
import Testing
import World

@Suite struct FragmentsTests {
    private func encode(_ bytes: [UInt8], _ code: ErasureCode) -> [Int: ChunkBuffer] {
        Dictionary(uniqueKeysWithValues: zip(0..., Fragments.encode(chunk(bytes), code)))
    }

    private func flipping(_ offset: Int, of fragment: ChunkBuffer) -> ChunkBuffer {
        var bytes = fragment.array
        bytes[offset] ^= 1
        let copy = ChunkBuffer(fragment.id, in: AlignedBuffer(capacity: 1 << 16))
        _ = unsafe copy.append(bytes.span.bytes)
        return copy
    }

    @Test(arguments: ErasureCode.allCases, [1, 63, 65, 767, 768, 769, 4_024, 70_001])
    func `any two fragments may be lost, and no more`(code: ErasureCode, byteCount: Int) {
        let bytes = noise(byteCount)
        let fragments = encode(bytes, code)
        for (index, fragment) in fragments {
            #expect(Fragments.kind(of: fragment) == .fragment(code, index: index))
            #expect(Fragments.chunkByteCount(of: fragment) == byteCount)
        }
        for subset in 0..<1 << code.fragmentCount {
            let left = fragments.filter { subset >> $0.key & 1 == 1 }
            let found = Fragments.decode(left, code).map { id(of: $0.array) }
            #expect(found == (left.count >= code.dataCount ? id(of: bytes) : nil))
        }
    }

    @Test(arguments: [0, 3, 4, 100])
    func `wrong fragments are passed over, and never give wrong bytes`(offset: Int) {
        let bytes = noise(5_000)
        var fragments = encode(bytes, .fourPlusTwo)
        for index in [0, 4] { fragments[index] = fragments[index].map { flipping(offset, of: $0) } }
        fragments[9] = chunk([1])
        #expect(Fragments.decode(fragments, .fourPlusTwo)?.array == bytes)
        fragments[2] = chunk([1])
        #expect(Fragments.decode(fragments, .fourPlusTwo) == nil)
    }

    /// Fragments that different releases have made must fit together.
    @Test func `the bytes of fragments never change`() {
        var bytes = [UInt8](repeating: 0, count: 200)
        for index in 0..<4 { bytes[65 * index] = 1 }
        let fragments = Fragments.encode(chunk(bytes), .fourPlusTwo).map(\.array)
        func padded(_ start: [UInt8]) -> [UInt8] {
            start + repeatElement(0, count: 64 - start.count)
        }
        #expect(fragments[3] == padded([200, 0, 0, 0, 0x43]) + padded([0, 0, 0, 1]))
        // These are the inverses of 4 to 7 in GF(256).
        #expect(fragments[4] == padded([200, 0, 0, 0, 0x44]) + padded([0x47, 0xA7, 0x7A, 0xBA]))
        #expect(fragments[5] == padded([200, 0, 0, 0, 0x45]) + padded([0xA7, 0x47, 0xBA, 0x7A]))
    }

    @Test func `coding carries the latest use`() {
        let original = chunk(noise(500))
        original.lastUse = 7
        let fragments = Fragments.encode(original, .twoPlusTwo)
        #expect(fragments.map(\.lastUse) == [7, 7, 7, 7])
        fragments[3].lastUse = 9
        #expect(Fragments.decode([0: fragments[0], 3: fragments[3]], .twoPlusTwo)?.lastUse == 9)
    }
}
