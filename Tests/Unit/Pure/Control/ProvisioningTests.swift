import Control
import Schema
import Testing

@Suite struct ProvisioningTests {
    private static let token = ControlGroup.bytes(5)
    private var group: ControlGroup

    init() throws {
        var limits = ControlLimits()
        limits.pageCountMax = 4
        group = try ControlGroup(limits: limits)
        try group.done(
            .provision(Provision(step: .setToken(SetProvisioningToken(hash: Self.token)))))
    }

    private func put(
        _ name: String, _ kind: ProvisionedKind = .user, id: String? = nil,
        at number: UInt64? = nil,
        revision: UInt64? = nil, email: String? = nil, isActive: Bool = true, adding: [UInt64] = []
    ) -> ControlCommandBody {
        let put = PutProvisioned(
            kind: kind, row: ProvisionedRow(name: name, externalId: id), number: number,
            revision: revision,
            email: email, isActive: isActive,
            members: adding.map { MemberChange(account: $0, isMember: true) })
        return .provision(Provision(step: .put(put)))
    }

    private func remove(_ number: UInt64, _ kind: ProvisionedKind = .user) -> ControlCommandBody {
        .provision(Provision(step: .remove(RemoveProvisioned(kind: kind, number: number))))
    }

    @discardableResult
    private mutating func run(_ command: ControlCommandBody) throws -> UInt64 {
        let answer = try group.done(command)
        #expect(try ControlConsistencyChecker.problems(in: group.rows) == [])
        return answer.number ?? 0
    }

    private func row(_ account: UInt64) throws -> AccountRow {
        try group.storedCredentials(of: account).account.row
    }

    private func users(token: FixedBytes<32> = token, after: UInt64? = nil, skipping: UInt64 = 0)
        throws -> ProvisionedAnswer?
    {
        let query = ProvisionedQuery(
            token: token, kind: .user, after: after, skipCount: skipping, countMax: 2)
        guard case .provisioned(let found) = try group.ask(.provisioned(query)) else { return nil }
        return found
    }

    @Test mutating func `only the current token is accepted`() throws {
        #expect(try users() != nil && users(token: ControlGroup.bytes(6)) == nil)
        try run(.provision(Provision(step: .setToken(SetProvisioningToken()))))
        #expect(try users() == nil)
    }

    @Test mutating func `a matching name or address never yields an existing account`() throws {
        _ = try group.account("anna", email: "anna@a.example")
        #expect(try group.refused(put("Anna")) == .nameTaken)
        #expect(try group.refused(put("other", email: "anna@a.example")) == .emailTaken)
        let second = try run(put("Anna@b.example", id: "1"))
        #expect(try group.refused(put("anna@B.example")) == .nameTaken)
        #expect(try group.refused(put("other", id: "1")) == .nameTaken)
        #expect(try group.refused(put("other", at: second, revision: 1)) == .changed)
        try run(put("renamed", id: "1", at: second))
        #expect(try row(second).name == "anna-2")
    }

    @Test mutating func `the external id is the subject, and the link outlasts the user`() throws {
        let anna = try run(put("anna", id: "1"))
        #expect(try row(anna).identity?.subject == "1")
        for command in [put("anna", id: "2", at: anna), put("anna", at: anna), remove(anna)] {
            try run(command)
            #expect(try row(anna).identity?.subject == "2")
        }
        #expect(try run(put("anna", id: "2")) == anna)
    }

    @Test mutating func `any name becomes a valid one`() throws {
        for (given, name) in [
            ("_Jo O'Neil", "jo-o-neil"), ("李", "user"), ("17", "user17"), ("team:a", "team-a"),
        ] {
            let account = try run(put(given))
            #expect(try row(account).name == name)
        }
    }

    @Test mutating func `a deleted user is disabled and hidden, and returns only by external id`()
        throws
    {
        let anna = try run(put("anna", id: "1", email: "anna@a.example"))
        let staff = try run(put("All Staff", .group, adding: [anna]))
        try run(remove(anna))
        #expect(try row(anna).status == .disabled && users()?.count == 1)
        #expect(
            try group.ask(.members(MembersQuery(group: staff, after: 0, countMax: 1)))
                == .accounts(AccountsAnswer(hasMore: false)))
        #expect(try group.refused(put("anna", id: "2", at: anna)) == .noAccount)
        #expect(try group.refused(put("other", .group, adding: [anna])) == .noAccount)
        #expect(try run(put("anna", id: "2", email: "anna@a.example")) != anna)
        #expect(try run(put("anna.lee", id: "1")) == anna)
        #expect(try row(anna).status == .active)
        try run(remove(staff, .group))
        try run(.setAccountStatus(SetAccountStatus(account: anna, status: .deleted)))
        #expect(try run(put("anna.lee", id: "1")) != anna)
    }

    @Test mutating func `an administrator can be deactivated, but not taken over`() throws {
        let anna = try run(put("anna", id: "1"))
        try group.promoteWithToken(anna)
        for command in [put("admin", id: "2", at: 1), put("admin", at: 1), remove(1)] {
            #expect(
                [.administratorProtected, .notProvisioned].contains(try group.refused(command)))
        }
        #expect(try group.refused(put("anna", id: "2", at: anna)) == .identityFixed)
        try run(put("anna", id: "1", at: anna, isActive: false))
        #expect(try row(anna).status == .disabled && group.tokenCount(of: anna) == 0)
    }

    @Test mutating func `the provider can't enable a contained account`() throws {
        let anna = try run(put("anna", id: "1"))
        try run(.containAccount(ContainAccount(account: anna, since: 0)))
        #expect(try group.refused(put("anna", id: "1", at: anna)) == .accountContained)
        try run(remove(anna))
        #expect(try group.refused(put("anna", id: "1")) == .accountContained)
    }

    @Test mutating func `a list skips, counts and continues`() throws {
        for name in ["a", "b", "c", "d"] { try run(put(name)) }
        let first = try #require(try users(skipping: 1))
        #expect(first.entries.map(\.row.name) == ["a", "b"] && first.count == 4)
        let second = try #require(try users(after: first.next))
        #expect(second.entries.map(\.row.name) == ["d"] && second.next == nil)
    }
}
