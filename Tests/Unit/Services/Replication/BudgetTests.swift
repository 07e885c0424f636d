import Raft
import Testing

// A node's budgets are internal to the module.
@testable import Replication

/// Tests for a node's shared resource budgets, and for its record of removed groups.
@Suite struct BudgetTests {
    @Test(arguments: [1, 3, 500, 16_384])
    func `all groups together stay within the node's budget`(count: Int) {
        let settings = HostSettings()
        let journalByteCount = 4 << 30
        let share = settings.share(
            groupCount: count, awakeCount: count, journalByteCount: journalByteCount)
        #expect(share.keptByteCount * count <= journalByteCount / 4)
        #expect(share.cachedByteCountMax * count <= settings.entryByteCountMax / 2)
        #expect(share.uncommittedByteCountMax >= settings.raft.messageByteCountMax)
        #expect(share.keptByteCount > 0 && share.keptByteCount <= settings.raft.keptByteCount)
    }

    @Test func `a single awake group gets its full limits, however many are quiescent`() {
        let settings = HostSettings()
        let share = settings.share(groupCount: 64, awakeCount: 1, journalByteCount: 4 << 30)
        #expect(share == settings.raft.share)
    }

    @Test func `a request that may have taken effect is never reported as refused`() {
        for outcome in [Sessions.Outcome.expired, .forgotten] {
            guard case .forgotten(let reason) = Answer(outcome) else {
                Issue.record("\(Answer(outcome))")
                continue
            }
            #expect("\(reason)".contains("check whether"))
        }
        #expect(Answer(.malformed) == .refused(.malformed))
        #expect(Answer(.done([1])) == .done([1]))
    }

    @Test func `many removed groups are remembered as one number`() {
        var removed = RemovedGroups()
        for group in [5, 9, 7, 3] as [UInt64] { removed.insert(group) }
        #expect(removed.dispensable(countMax: 4).isEmpty)
        removed.insert(8)
        #expect(removed.dispensable(countMax: 4) == [3, 5])
        removed.forget([3, 5], through: 5)
        #expect([1, 3, 4, 5, 7, 8, 9].allSatisfy { removed.contains($0) })
        #expect(!removed.contains(6) && !removed.contains(10))
        #expect(removed.contains(RemovedGroups.recordNumber), "the number is reserved")
        #expect(removed.numbers.count == 3)
    }
}
