import Drive
import Testing

@Suite struct AncestorCacheTests {
    @Test func `shards share one cache budget, and get more when a shard is removed`() {
        let budget = AncestorCacheBudget(byteCountMax: 1 << 20)
        let first = AncestorCache(budget)
        #expect(budget.countMaxOfShard == 64)
        do {
            let second = AncestorCache(budget)
            #expect(budget.countMaxOfShard == 32)
            withExtendedLifetime(second) {}
        }
        #expect(budget.countMaxOfShard == 64)
        withExtendedLifetime(first) {}
    }

    @Test func `the smallest budget keeps a row`() {
        let budget = AncestorCacheBudget(byteCountMax: 0)
        let ancestors = AncestorCache(budget)
        #expect(budget.countMaxOfShard == 1)
        withExtendedLifetime(ancestors) {}
    }
}
