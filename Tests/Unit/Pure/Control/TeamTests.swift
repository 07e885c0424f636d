import Control
import ControlModel
import Schema
import Testing

@Suite struct TeamTests {
    private var group: ControlGroup
    private let anna: UInt64
    private let team: UInt64

    init() throws {
        group = try ControlGroup()
        anna = try group.account("anna", email: "anna@example.org")
        team = try #require(try group.done(Self.create("Design")).number)
    }

    private static func create(_ name: String, manager: UInt64 = 1, from account: UInt64? = nil)
        -> ControlCommandBody
    {
        .createTeam(CreateTeam(name: name, manager: manager, account: account))
    }

    private func set(_ status: AccountStatus) -> ControlCommandBody {
        .setAccountStatus(SetAccountStatus(account: team, status: status))
    }

    @Test mutating func `teams need an administrator and a manager`() throws {
        #expect(try group.refused(Self.create("sales", manager: team)) == .isTeam)
        #expect(
            try group.refused(Self.create("sales", manager: anna, from: anna)) == .accountNotActive)
        #expect(
            try group.refused(.updateTeam(UpdateTeam(team: anna, isDeleted: true))) == .noAccount)
        group.actor = anna
        #expect(try group.refused(Self.create("sales")) == .forbidden)
        #expect(
            try group.refused(.updateTeam(UpdateTeam(team: team, isDeleted: true))) == .forbidden)
    }

    @Test mutating func `the names of teams are unique, and apart from those of users`() throws {
        #expect(try group.refused(Self.create("design")) == .nameTaken)
        #expect(try group.refused(Self.create(String(repeating: "a", count: 59))) == .nameMalformed)
        try group.done(Self.create("anna"))
        #expect(try group.account(AccountQuery(name: "team:design"))?.account.account == team)
        #expect(try group.problems() == [])
    }

    @Test mutating func `nobody can log in as a team`() throws {
        #expect(try group.refused(.token(team, 1)) == .isTeam)
        #expect(try group.refused(.setPassword(SetPassword(account: team))) == .isTeam)
        #expect(
            try group.refused(.updateAccount(UpdateAccount(account: team, isAdministrator: true)))
                == .isTeam)
        #expect(try group.credentials(team) == nil)
    }

    @Test mutating func `a team is deleted permanently only 30 days after its last deletion`()
        throws
    {
        let day = 24 * ControlGroup.hour
        group.time += 40 * day
        for status in [AccountStatus.disabled, .deleted] {
            #expect(try group.refused(set(status)) == .isTeam)
        }
        for isDeleted in [true, false, true] {
            try group.done(.updateTeam(UpdateTeam(team: team, isDeleted: isDeleted)))
            group.time += 29 * day
            #expect(try group.refused(set(.deleted)) == .isTeam)
        }
        #expect(try group.audit().suffix(2).map(\.row.kind) == [.teamRestored, .teamDeleted])
        group.time += day
        try group.done(set(.deleted))
        #expect(
            try group.refused(.updateTeam(UpdateTeam(team: team, isDeleted: false)))
                == .accountDeleted)
        try group.done(Self.create("design"))
    }

    @Test mutating func `a user who becomes a team keeps the drive, and nothing else`() throws {
        try group.done(.token(anna, 1))
        #expect(try group.refused(Self.create("a", manager: anna, from: 1)) == .lastAdministrator)
        #expect(try group.done(Self.create("archive", from: anna)).number == anna)
        #expect(try group.tokens(of: anna) == [])
        #expect(try group.account("anna", email: "anna@example.org") != anna)
        #expect(try group.problems() == [])
    }
}
