import Control
import ControlModel
import KeyValue
import Schema
import Testing

@Suite struct HoldTests {
    private var group: ControlGroup
    private let auditor: UInt64
    private let ben: UInt64

    init() throws {
        var limits = ControlLimits()
        limits.pageCountMax = 3
        group = try ControlGroup(limits: limits)
        (auditor, ben) = (try group.account("ada"), try group.account("ben"))
        try group.done(.updateAccount(UpdateAccount(account: auditor, isAuditor: true)))
    }

    private func hold(_ action: HoldAction, _ name: String = "case") -> ControlCommandBody {
        .changeHold(ChangeHold(action: action, name: name, account: ben))
    }

    private func erase(_ step: ErasureStep) -> ControlCommandBody {
        .eraseData(EraseData(step: step, account: ben))
    }

    private func row() throws -> AccountRow? {
        try group.account(AccountQuery(account: ben))?.account.row
    }

    private func cases() throws -> [String]? {
        let answer = try group.ask(.holds(HoldsQuery(name: "", account: 0, countMax: 9)))
        return if case .holds(let page) = answer { page.holds.map(\.name) } else { nil }
    }

    @Test mutating func `only auditors manage holds, and only administrators erase`() throws {
        for actor in [1, ben] {
            group.actor = actor
            #expect(try group.refused(hold(.add)) == .forbidden)
            #expect(try group.refused(erase(.advance)) == .forbidden)
            #expect(try cases() == nil)
        }
        group.actor = auditor
        for step in ErasureStep.allCases { #expect(try group.refused(erase(step)) == .forbidden) }
        for action in [HoldAction.add, .read, .release] { try group.done(hold(action)) }
        #expect(try group.refused(hold(.read)) == .noHold)
        group.actor = 1
        let kinds = try group.audit().reversed().prefix(5).map(\.row.kind)
        #expect(kinds == [.holdReleased, .holdRead, .holdAdded, .accountUpdated, .auditorAdded])
    }

    @Test mutating func `at most a hundred cases hold an account`() throws {
        for number in 1...100 { try group.done(hold(.add, "case-\(number)")) }
        #expect(try group.refused(hold(.add)) == .tooManyHolds)
    }

    @Test mutating func `an account stays until its last hold is released`() throws {
        for name in ["b", "a"] { try group.done(hold(.add, name)) }
        #expect(try group.isIdle(hold(.add, "A")))
        #expect(try cases() == ["a", "b"])
        try group.done(.set(ben, .disabled))
        for name in ["a", "b"] {
            for command in [.set(ben, .deleted), erase(.begin), erase(.purge)] {
                #expect(try group.refused(command) == .onHold)
            }
            #expect(try group.problems() == [])
            let before = try #require(try row()?.driveHold)
            try group.done(hold(.release, name))
            #expect(try row()?.driveHold?.changed ?? 0 > before.changed)
            #expect(try group.refused(hold(.release, name)) == .noHold)
        }
        #expect(try row()?.driveHold?.isOnHold == false)
        try group.done(.set(ben, .deleted))
        #expect(try group.refused(hold(.add)) == .accountDeleted)
    }

    @Test mutating func `no row has the name or the address of an erased account`() throws {
        let update = UpdateAccount(
            account: ben, name: "secret", displayName: "A secret", email: "secret@example.org")
        try group.done(.updateAccount(update))
        let commands: [(UInt64, String, ControlCommandBody)] = [
            (0, "secret login", .token(ben, 1)),
            (ben, "secret place", .revokeSessions(RevokeSessions(account: ben))),
            (1, "office", erase(.purge)),
        ]
        for (actor, origin, body) in commands {
            _ = try group.apply(
                bytes: ControlCommand(actor: actor, origin: origin, body: body).encoded())
        }
        try group.done(erase(.begin))
        while try group.done(erase(.advance)).count == 1 {}
        #expect(try group.isIdle(erase(.begin)))
        #expect(try row()?.status == .deleted)
        let text = String(
            decoding: try group.rows.pairs().flatMap { $0.key + $0.value }, as: UTF8.self)
        #expect(!text.contains("secret") && text.contains("office"))
        #expect(try group.audit().contains { $0.row.name == "ada" })
        #expect(try group.problems() == [])
    }

}
