import KeyValue
import Raft
import Schema
import Testing

@testable import Replication

extension ApplierTests {
    private static func get(
        _ key: UInt8, _ number: UInt64, unlike known: [UInt8]? = nil
    ) -> ApplierJob {
        let awaited = known.map { LongPollCondition(key: [key], known: $0, patience: .seconds(1)) }
        return .query(
            group, ReadTicket(number: number),
            encoded(MapQuery(question: .get(MapGet(key: [key])))), awaited)
    }

    private static func answer(_ report: ApplierJobResult?, _ number: UInt64) -> [UInt8]? {
        guard case .answered(ReadTicket(number: number), let answer)? = report else { return nil }
        return answer
    }

    @Test func `a waiting query is answered by the write that changes its result`() throws {
        let subject = Subject("a")
        let session = subject.open()
        _ = subject.request(session, 1, Self.put([1], [1]))
        let first = try #require(Self.answer(subject.carryOut(Self.get(1, 1)).first, 1))
        #expect(subject.carryOut(Self.get(1, 2, unlike: first)).isEmpty)
        _ = subject.request(session, 2, Self.put([2], [2]))
        #expect(subject.outcome.reports.count == 1)
        _ = subject.request(session, 3, Self.put([1], [1]))
        #expect(subject.outcome.reports.count == 1, "it is the same answer")
        _ = subject.request(session, 4, Self.put([1], [3]))
        let second = try #require(Self.answer(subject.outcome.reports.last, 2))
        #expect(second != first)
        _ = subject.request(session, 5, Self.put([1], [4]))
        #expect(subject.outcome.reports.count == 1)
        // If the answer has already changed, the query doesn't wait.
        #expect(Self.answer(subject.carryOut(Self.get(1, 3, unlike: second)).first, 3) != nil)
    }

    @Test func `a waiting query that times out gets the current answer`() throws {
        let subject = Subject("a")
        let first = try #require(Self.answer(subject.carryOut(Self.get(1, 1)).first, 1))
        #expect(
            subject.carryOut(Self.get(1, 2, unlike: first), Self.get(1, 3, unlike: first)).isEmpty)
        let reports = subject.carryOut(.endWaiting(Self.group, ReadTicket(number: 2)))
        #expect(reports.count == 1 && Self.answer(reports.first, 2) == first)
        guard
            case .notAnswered(ReadTicket(number: 3))? = subject.carryOut(
                .retire(Self.group, isWiped: true)
            ).first
        else {
            Issue.record("the query should be refused, so that the caller tries another node")
            return
        }
    }
}
