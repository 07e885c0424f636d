import Raft
import Schema
import Testing

// Turning an entry into a refusal is internal to the module.
@testable import Replication

/// Tests for entries that an operator has skipped.
extension ApplierTests {
    private func refusal(of command: Command) throws -> Command {
        try #require(Command.skipping(command.bytes).flatMap { Command($0) })
    }

    @Test func `a skipped request stays refused, and its operation is refused for a day`() throws {
        let subject = Subject()
        let session = subject.open(time: Self.hour)
        let steps = [Self.put([1], [1])]
        let poison = Subject.request(session, 1, time: Self.hour, steps)
        #expect(subject.apply(try refusal(of: poison)) == .skipped)
        #expect(subject.apply(poison) == .skipped)
        #expect(subject.apply(Command(kind: .skip, number: 2)) == .done([]))
        #expect(subject.request(session, 2, steps: steps) == .skipped)
        #expect(subject.apply(Command(kind: .sessionless, operation: poison.operation)) == .skipped)
        #expect(subject.request(session, 3, Self.put([2], [2])) == Self.isDone)
        #expect(try subject.value([1]) == nil)

        for halfHours in 3...51 as ClosedRange<UInt64> {
            let time = halfHours * Self.hour / 2
            _ = subject.apply(Command(kind: .renewSession, time: time, session: session))
        }
        #expect(subject.apply(poison) == .skipped)
        #expect(subject.request(session, 2, steps: steps) == .skipped)
        #expect(subject.request(session, 4, steps: steps) == Self.isDone)
    }

    @Test func `a replica that has executed a skipped entry discards its state`() {
        let subject = Subject()
        #expect(subject.request(subject.open(), 1, Self.put([1], [1])) == Self.isDone)
        let decision = subject.entry(Command(kind: .skip, number: 2))
        let reports = subject.carryOut(.apply(Self.group, [decision]))
        guard case .damaged(_, .appliedSkippedEntry(2), isGivenUp: true)? = reports.first else {
            Issue.record("\(reports)")
            return
        }
    }
}
