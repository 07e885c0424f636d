import Testing
import World

@testable import Identity

@Suite struct FairQueueTests {
    private let anna = ClientID.address("anna")
    private let bob = ClientID.address("bob")
    private let carl = ClientID.address("carl")
    private let later = Instant(nanoseconds: 100)

    private func queue(total: Int, perClient: Int, waiting: Int = 8) -> FairQueue<String> {
        FairQueue(
            FairShare.Limits(
                total: total, perClient: perClient, waitingPerClient: waiting, waitTime: .zero))
    }

    private func finished(_ queue: inout FairQueue<String>) -> [String] {
        queue.takeFinished().map { "\($0.0) \($0.1)" }
    }

    @Test func `a client at its limit waits, and others pass it`() {
        var queue = queue(total: 10, perClient: 4)
        let taken = [queue.take(4, for: anna), queue.take(1, for: anna)]
        #expect(taken == [true, false])
        queue.enqueue("a", 1, for: anna, until: later)
        let hasPassed = queue.take(4, for: bob)
        #expect(hasPassed && finished(&queue).isEmpty)
        queue.release(4, of: anna)
        #expect(finished(&queue) == ["a granted"])
        #expect(queue.held == 5)
    }

    @Test func `the client that holds least is served first`() {
        var queue = queue(total: 2, perClient: 2)
        _ = queue.take(2, for: anna)
        queue.enqueue("a", 1, for: anna, until: later)
        queue.enqueue("b", 1, for: bob, until: later)
        queue.release(1, of: anna)
        #expect(finished(&queue) == ["b granted"])
    }

    @Test func `clients that hold the same amount take turns`() {
        var queue = queue(total: 1, perClient: 1)
        _ = queue.take(1, for: anna)
        for name in ["a1", "a2"] { queue.enqueue(name, 1, for: anna, until: later) }
        queue.enqueue("b", 1, for: bob, until: later)
        for _ in 0..<2 { queue.release(1, of: anna) }
        #expect(finished(&queue) == ["a1 granted", "b granted"])
    }

    @Test func `small requests don't starve a large one`() {
        var queue = queue(total: 4, perClient: 4)
        _ = queue.take(2, for: anna)
        queue.enqueue("b", 4, for: bob, until: later)
        let hasPassed = queue.take(1, for: carl)
        #expect(!hasPassed)
        queue.release(2, of: anna)
        #expect(finished(&queue) == ["b granted"])
    }

    @Test func `waiting is bounded in number and in time`() {
        var queue = queue(total: 1, perClient: 1, waiting: 1)
        _ = queue.take(1, for: anna)
        for name in ["a1", "a2"] { queue.enqueue(name, 1, for: anna, until: later) }
        queue.enqueue("b", 1, for: bob, until: later)
        queue.enqueue("too large", 2, for: carl, until: later)
        #expect(finished(&queue) == ["a2 overShare", "too large overShare"])
        queue.expire(at: Instant(nanoseconds: 99))
        #expect(finished(&queue).isEmpty)
        queue.expire(at: later)
        #expect(finished(&queue) == ["a1 overShare", "b overloaded"])
        #expect(queue.waitingCount == 0 && queue.refusedCount == 4)
    }
}
