import Drive
import Testing

@Suite struct AncestorsTests {
    @Test func `shards share one cache budget, and get more when a shard is removed`() {
        let budget = AncestorsBudget(byteCountMax: 1 << 20)
        let first = Ancestors(budget)
        #expect(budget.countMaxOfShard == 64)
        do {
            let second = Ancestors(budget)
            #expect(budget.countMaxOfShard == 32)
            withExtendedLifetime(second) {}
        }
        #expect(budget.countMaxOfShard == 64)
        withExtendedLifetime(first) {}
    }

    @Test func `the smallest budget keeps a row`() {
        let budget = AncestorsBudget(byteCountMax: 0)
        let ancestors = Ancestors(budget)
        #expect(budget.countMaxOfShard == 1)
        withExtendedLifetime(ancestors) {}
    }
}
