import Control
import ControlModel
import KeyValue
import Schema
import Testing

@Suite struct AlertTests {
    private var group: ControlGroup

    init() throws { group = try ControlGroup() }

    private func alerts() throws -> AlertsAnswer {
        guard case .alerts(let found) = try group.ask(.alerts(AlertsQuery(after: 0))) else {
            throw ControlError(code: .malformed)
        }
        #expect(try ControlConsistencyChecker.problems(in: group.rows) == [])
        return found
    }

    private func kinds() throws -> [AlertKind] { try alerts().alerts.map(\.alert.kind) }

    private static func raise(_ kind: AlertKind, of account: UInt64, in drive: UInt64? = nil)
        -> ControlCommandBody
    {
        .changeAlerts(
            ChangeAlerts(step: .raise(Alert(kind: kind, time: 1, account: account, drive: drive))))
    }

    private mutating func logIn(
        _ account: UInt64, from network: String = "a", succeeds: Bool = false
    ) throws {
        _ = try group.apply(
            .recordLogin(RecordLogin(account: account, hasSucceeded: succeeds, network: network)))
    }

    @Test mutating func `an alert comes once an hour for each kind and account`() throws {
        for account in [1, 1, 2] as [UInt64] {
            try group.done(Self.raise(.unusualDownloads, of: account))
        }
        try group.done(Self.raise(.manyLinks, of: 1))
        group.time += ControlGroup.hour - 5 * ControlGroup.second
        #expect(try group.isIdle(Self.raise(.unusualDownloads, of: 1)))
        try group.done(Self.raise(.unusualDownloads, of: 1))
        #expect(try alerts().alerts.map(\.alert.account) == [1, 2, 1, 1])
    }

    @Test mutating func `a late retry of a drive's alert adds nothing, but another drive does`()
        throws
    {
        try group.done(Self.raise(.massChange, of: 1, in: 7))
        group.time += 2 * ControlGroup.hour
        #expect(try group.isIdle(Self.raise(.massChange, of: 1, in: 7)))
        try group.done(Self.raise(.massChange, of: 1, in: 8))
        #expect(try kinds().count == 2)
    }

    @Test mutating func `a flood displaces no other kind, and notifies administrators ten times`()
        throws
    {
        try group.done(Self.raise(.massChange, of: 1))
        for account in 1...201 as ClosedRange<UInt64> {
            try group.done(Self.raise(.accountLocked, of: account))
        }
        #expect(try kinds().count == 201)
        #expect(try alerts().alerts.filter { !$0.isQuiet }.map(\.sequence) == [1] + Array(3...11))
    }

    @Test mutating func `only the cluster marks alerts as delivered, and never future ones`() throws
    {
        func mark(_ last: UInt64) -> ControlCommandBody {
            .changeAlerts(ChangeAlerts(step: .markDelivered(MarkAlertsDelivered(last: last))))
        }
        for command in [Self.raise(.manyLinks, of: 1), mark(9), mark(0)] { try group.done(command) }
        #expect(try alerts().log.delivered == 1)
        group.actor = 1
        #expect(try group.refused(mark(1)) == .forbidden)
    }

    @Test mutating func `a lockout and a new administrator raise alerts`() throws {
        let anna = try group.account("anna")
        for _ in 0..<20 { try logIn(anna) }
        for _ in 0..<2 {
            try group.done(.updateAccount(UpdateAccount(account: anna, isAdministrator: true)))
            group.time += ControlGroup.hour
        }
        #expect(try kinds() == [.accountLocked, .newAdministrator])
    }

    @Test mutating func `spraying is ten accounts that fail from one network within an hour`()
        throws
    {
        let accounts = try (0..<12).map { try group.account("user\($0)") }
        try logIn(accounts[10])
        group.time += ControlGroup.hour
        try logIn(accounts[11])
        try logIn(accounts[11], succeeds: true)
        for account in accounts[..<9] { try logIn(account) }
        for network in 0..<70 { try logIn(accounts[9], from: "\(network)") }
        #expect(try kinds() == [])
        try logIn(accounts[9])
        #expect(try kinds() == [.passwordSpraying])
    }

    @Test mutating func `containment revokes all credentials, and the links of the takeover`()
        throws
    {
        let anna = try group.account("anna")
        try group.promoteWithToken(anna)
        try group.done(
            .setPassword(
                SetPassword(
                    account: anna, password: PasswordVerifier(algorithm: "a", verifier: [1]))))
        let since = group.time
        try group.done(.containAccount(ContainAccount(account: anna, since: since)))
        try group.done(.containAccount(ContainAccount(account: anna, since: group.time)))
        let found = try group.storedCredentials(of: anna)
        #expect(found.account.row.status == .disabled && found.account.row.isContained)
        #expect(try found.credentials.password == nil && group.tokenCount(of: anna) == 0)
        #expect(
            try group.refused(.containAccount(ContainAccount(account: 1, since: 0)))
                == .lastAdministrator)

        try group.done(.setAccountStatus(SetAccountStatus(account: anna, status: .active)))
        let row = try group.storedCredentials(of: anna).account.row
        #expect(!row.isContained)
        #expect(
            [since - 1, since, group.time, group.time + 1].map {
                row.wasSuspect(at: $0, now: group.time)
            } == [
                false, true, true, false,
            ])
    }
}
