import Control
import Schema
import Testing

@Suite struct WrongClockTests {
    @Test func `a wrong year keeps earlier sessions, and leaves no later session or lock`() throws {
        var group = try ControlGroup()
        let year = 365 * 24 * ControlGroup.hour
        func logIn(_ number: Int) throws {
            try group.done(
                .createAccountToken(
                    CreateAccountToken(
                        account: 1, kind: .session, hash: ControlGroup.bytes(number),
                        name: "\(number)", isReadOnly: false)))
        }
        try logIn(1)
        group.time += year
        group.machine = group.machine.with(DateContext(unprovenTime: year))
        try group.done(.sweep(SweepControl()))
        try logIn(2)
        for _ in 0..<30 {
            _ = try group.apply(.recordLogin(RecordLogin(account: 1, hasSucceeded: false)))
        }
        let success = ControlCommandBody.recordLogin(RecordLogin(account: 1, hasSucceeded: true))
        #expect(try group.refused(success) != nil)

        group.time -= year
        group.machine = group.machine.with(DateContext(offset: year))
        try group.done(success)
        try logIn(3)
        guard
            case .accountTokens(let found) = try group.ask(
                .accountTokens(AccountTokensQuery(account: 1)))
        else { throw ControlError(code: .malformed) }
        #expect(found.tokens.filter { $0.row.kind == .session }.map(\.row.name) == ["1", "3"])
        #expect(try group.problems() == [])
    }

    @Test func `a code from the wrong year blocks no later code, and a containment stays`() throws {
        var group = try ControlGroup()
        let year = 365 * 24 * ControlGroup.hour
        let (ann, ben) = try (group.account("ann"), group.account("ben"))
        let factor = SecondFactor(secret: [9], recoveryCodes: [])
        try group.done(.setSecondFactor(SetSecondFactor(account: ann, secondFactor: factor)))
        func useCode() throws {
            let step = group.time / 30_000_000_000
            try group.done(.useSecondFactor(UseSecondFactor(account: ann, step: step)))
        }
        let takeover = group.time
        group.time += year
        group.machine = group.machine.with(DateContext(unprovenTime: year))
        try useCode()
        try group.done(.containAccount(ContainAccount(account: ben, since: takeover + year)))

        group.time -= year
        group.machine = group.machine.with(DateContext(offset: year))
        try group.done(.sweep(SweepControl()))
        group.time += ControlGroup.hour
        try useCode()
        let row = try group.account(AccountQuery(account: ben))?.account.row
        #expect(row?.containment?.periods.map(\.since) == [takeover])
    }

    @Test func `an API token from the wrong year keeps its lifetime`() throws {
        var group = try ControlGroup()
        let (year, start) = (365 * 24 * ControlGroup.hour, group.time)
        group.time += year
        try group.done(
            .createAccountToken(
                CreateAccountToken(
                    account: 1, kind: .program, hash: ControlGroup.bytes(1), name: "script",
                    expires: group.time + ControlGroup.hour, isReadOnly: false)))
        group.time -= year
        group.machine = group.machine.with(DateContext(offset: year))
        try group.done(.sweep(SweepControl()))
        guard
            case .accountTokens(let found) = try group.ask(
                .accountTokens(AccountTokensQuery(account: 1)))
        else { throw ControlError(code: .malformed) }
        let tokens = found.tokens.filter { $0.row.kind == .program }
        #expect(tokens.map(\.row.expires) == [start + ControlGroup.hour])
        #expect(try group.problems() == [])
    }
}
