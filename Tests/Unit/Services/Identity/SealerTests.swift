import Crypto
import Identity
import Testing
import World

@Suite struct SealerTests {
    private final class Randomness: RandomSource {
        func next() -> UInt64 { .random(in: 0 ... .max) }
    }

    private func sealer() throws -> TokenEncryptor {
        TokenEncryptor(key: try .random(byteCount: 32), random: Randomness())
    }

    @Test func `a value opens only unchanged, with its key and in its context`() throws {
        let sealer = try sealer()
        let sealed = try sealer.seal([1, 2, 3], context: [7])
        #expect(try sealer.open(sealed, context: [7]) == [1, 2, 3])
        #expect(try sealer.open(sealed, context: [8]) == nil)
        #expect(try self.sealer().open(sealed, context: [7]) == nil)
        for index in sealed.indices {
            var changed = sealed
            changed[index] ^= 1
            #expect(try sealer.open(changed, context: [7]) == nil)
            #expect(try sealer.open(Array(sealed[..<index]), context: [7]) == nil)
        }
    }

    @Test func `equal values look different`() throws {
        let sealer = try sealer()
        let value = [UInt8](repeating: 0, count: 16)
        let sealed = try (0..<2).map { _ in try sealer.seal(value, context: []).suffix(16) }
        #expect(sealed[0] != sealed[1])
    }
}
