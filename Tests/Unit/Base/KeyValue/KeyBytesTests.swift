import KeyValue
import RandomDraws
import Testing

@Suite struct KeyBytesTests {
    static func ordered(_ number: UInt64) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(ordered: number)
        return bytes
    }

    @Test func `the bytes of numbers sort as the numbers do`() {
        var draws = SeededRandom(seed: 1)
        let edges = [0, 1, 255, 256, .max - 1, .max] as [UInt64]
        let numbers = edges + (0..<200).map { _ in draws.next() >> UInt64(draws.below(64)) }
        for bytes in [Self.ordered, { [UInt8](fixed: $0) }] {
            let sorted = numbers.map(bytes).sorted { $0.lexicographicallyPrecedes($1) }
            #expect(sorted == numbers.sorted().map(bytes))
        }
    }

    @Test func `a key is read as it was written, and nothing is read past its end`() {
        var key: [UInt8] = [7]
        key.append(fixed: 300)
        key.append(ordered: 70_000)
        key += [1, 2, 3]
        var reader = KeyReader(key[...])
        #expect(reader.byte() == 7)
        #expect(reader.fixed() == 300)
        #expect(reader.ordered() == 70_000)
        #expect(reader.bytes(4) == nil)
        #expect(reader.bytes(2) == [1, 2])
        #expect(reader.remainder() == [3])
        #expect(reader.isAtEnd && reader.byte() == nil && reader.ordered() == nil)
    }

    @Test func `a truncated or overlong number is read as nil`() {
        for end in 0..<4 {
            var reader = KeyReader(Self.ordered(70_000)[..<end])
            #expect(reader.ordered() == nil)
        }
        var reader = KeyReader([9, 1, 2, 3, 4, 5, 6, 7, 8, 9])
        #expect(reader.ordered() == nil)
    }
}
