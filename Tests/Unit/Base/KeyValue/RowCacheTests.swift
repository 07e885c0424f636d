import KeyValue
import RandomDraws
import Testing

@Suite struct RowCacheTests {
    /// Looks up a key: nil for a miss, `.some(nil)` for a cached absence, or the value.
    private func known(_ key: [UInt8], in cache: inout RowCache) -> [UInt8]?? {
        unsafe cache.withValue(of: key.span.bytes) { value in
            guard let value else { return .none }
            return .some([UInt8](copying: value))
        }
    }

    private func put(_ value: [UInt8]?, at key: [UInt8], in cache: inout RowCache) {
        guard let value else { return unsafe cache.put(key.span.bytes, nil) }
        unsafe cache.put(key.span.bytes, value.span.bytes)
    }

    /// Inserts, changes and removes far more rows than fit, in all sizes.
    @Test(arguments: 0..<20 as Range<UInt64>)
    func `a cache hit returns the latest value`(seed: UInt64) {
        var draws = SeededRandom(seed: seed)
        // With seed 0 the cache uses huge pages, and holds all rows.
        var cache = RowCache(byteCountMax: seed == 0 ? 1 << 30 : (2 + Int(seed) % 5) * 128 << 10)
        var rows: [[UInt8]: [UInt8]?] = [:]
        var foundCount = 0
        for step in 0..<40_000 {
            let key = Array("key \(draws.below(8_000))".utf8)
            switch draws.below(10) {
            case 0..<4:
                let value =
                    draws.below(8) == 0
                    ? nil
                    : [UInt8](repeating: UInt8(truncatingIfNeeded: step), count: draws.below(200))
                put(value, at: key, in: &cache)
                rows[key] = .some(value)
            case 4:
                let value: [UInt8] = [UInt8(truncatingIfNeeded: step)]
                unsafe cache.replace(key.span.bytes, value.span.bytes)
                if rows[key] != nil { rows[key] = .some(value) }
            default:
                guard let known = known(key, in: &cache) else { continue }
                foundCount += 1
                #expect(rows[key] == .some(known))
            }
            if step == 20_000 { cache.byteCountMax = 3 * 128 << 10 }
        }
        #expect(foundCount > 1_000)
    }

    @Test func `frequently read rows stay while others are evicted`() {
        var cache = RowCache(byteCountMax: 8 * 128 << 10)
        let asked = (0..<100).map { Array("asked \($0)".utf8) }
        for key in asked { put(key, at: key, in: &cache) }
        for number in 0..<200_000 {
            let other = Array("other \(number)".utf8)
            put(other, at: other, in: &cache)
            if number % 100 == 0 {
                for key in asked { #expect(known(key, in: &cache) == .some(key)) }
            }
        }
        #expect(known(Array("other 0".utf8), in: &cache) == nil)
        #expect(known(Array("other 199999".utf8), in: &cache) != nil)
    }

    @Test func `most of the memory holds rows`() {
        var cache = RowCache(byteCountMax: 64 * 128 << 10)
        let rows = (0..<200_000).map { Array("a key of twenty-odd bytes \($0)".utf8) }
        for row in rows { put(row, at: row, in: &cache) }
        let keptCount = rows.count { known($0, in: &cache) != nil }
        #expect(2 * 32 * keptCount > 64 * 128 << 10 * 8 / 10)
    }

    @Test func `a cache below two blocks keeps nothing, and oversized rows are never cached`() {
        var small = RowCache(byteCountMax: 128 << 10)
        put([1], at: [1], in: &small)
        #expect(known([1], in: &small) == nil)
        var large = RowCache(byteCountMax: 1 << 20)
        put([1], at: [1], in: &large)
        put([UInt8](repeating: 0, count: 100_000), at: [1], in: &large)
        #expect(known([1], in: &large) == nil)
    }
}
