import Control
import ControlModel
import Schema
import Testing

@Suite struct RetryTests {
    private static func request(digest: Int, memo: UInt8) -> ControlRequest {
        ControlRequest(id: FixedBytes { _ in 1 }, digest: ControlGroup.bytes(digest), memo: [memo])
    }

    @Test func `a repeated request gets its first answer, and another one is refused`() throws {
        var group = try ControlGroup()
        let create = ControlCommandBody.createGroup(CreateGroup(name: "team", notes: ""))
        group.request = Self.request(digest: 1, memo: 7)
        let first = try group.done(create)
        #expect(first.memo == [7])
        group.request = Self.request(digest: 1, memo: 8)
        #expect(try group.apply(create) == first)
        let query = ControlRequestQuery(request: Self.request(digest: 1, memo: 9), time: group.time)
        #expect(try group.ask(.request(query)) == .request(ControlRequestAnswer(answer: first)))
        group.request = Self.request(digest: 2, memo: 7)
        #expect(try group.refused(create) == .requestReused)
        group.time += 25 * ControlGroup.hour
        #expect(try group.refused(create) == .nameTaken)
        #expect(try group.problems() == [])
    }

    @Test func `a change of an account is atomic`() throws {
        var group = try ControlGroup()
        let anna = try group.account("anna")
        var change = ChangeAccount(
            status: SetAccountStatus(account: anna, status: .disabled),
            update: UpdateAccount(account: anna, email: "no address"))
        #expect(try group.refused(.changeAccount(change)) == .emailMalformed)
        change.update?.email = "anna@example.org"
        group.actor = anna
        #expect(try group.refused(.changeAccount(change)) == .forbidden)
        group.actor = 0
        try group.done(.changeAccount(change))
        #expect(try group.audit().suffix(2).map(\.row.kind) == [.accountStatus, .accountUpdated])
        #expect(try group.problems() == [])
    }
}
