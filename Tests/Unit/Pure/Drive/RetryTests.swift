import DriveModel
import Schema
import Testing

@testable import Drive

@Suite struct RetryTests {
    private static func transaction(
        _ actions: [DriveOperationAction], digest: UInt8 = 1, memo: UInt8 = 1
    ) -> DriveTransaction {
        DriveTransaction(
            drive: Shard.drive, actor: Actor(user: Shard.owner),
            operations: actions.map { DriveOperation(wantsOutcome: true, action: $0) },
            request: FixedBytes { _ in 1 }, requestDigest: FixedBytes { _ in digest }, memo: [memo])
    }

    @Test func `a retry gets the first outcome and memo, and another request is refused`() throws {
        var shard = try Shard()
        let first = try shard.apply(Self.transaction([.make("a")]))
        let item = try #require(first.results.first?.item)
        let outcome = try DriveQueryAnswer(decoding: first.results[0].outcome ?? [])
        #expect(try outcome.answer == shard.ask(.stat(StatQuery(item: item))))
        _ = try shard.done(.rename(item, "b"))
        #expect(try shard.apply(Self.transaction([.make("a")], memo: 2)) == first)
        let query = RequestQuery(request: FixedBytes { _ in 1 }, digest: FixedBytes { _ in 1 })
        #expect(try shard.ask(.request(query)) == .request(RequestAnswer(answer: first)))
        let other = try shard.apply(Self.transaction([.make("c")], digest: 2))
        #expect(other.refused?.code == .requestReused)
        #expect(try shard.problems() == [])
    }

    @Test func `the largest stored answer can move to another shard`() throws {
        let answer = [UInt8](repeating: 1, count: Transaction.answerByteCountMax)
        let row = RequestRow(time: .max, answer: answer, digest: FixedBytes { _ in 1 })
        let pair = SlotPair(key: [1], value: try row.encoded())
        #expect(try SlotPair(decoding: pair.encoded()) == pair)
    }

    @Test func `a request whose answer can't be kept is refused`() throws {
        var shard = try Shard()
        let item = try #require(try shard.done(.make("a")).item)
        let text = String(repeating: "x", count: 4_000)
        let set = DriveOperationAction.setDetails(SetDetails(item: .item(item), description: text))
        let answer = try shard.apply(Self.transaction(Array(repeating: set, count: 40)))
        #expect(answer.refused?.code == .answerTooLarge)
        #expect(try shard.stat(item)?.details.description == nil)
    }
}
