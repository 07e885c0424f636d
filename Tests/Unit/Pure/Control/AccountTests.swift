import Control
import ControlModel
import Schema
import Testing

@Suite struct AccountTests {
    @Test func `administrators may do everything except report facts about nodes`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        let create = ControlCommandBody.createGroup(CreateGroup(name: "team", notes: ""))
        group.actor = ann
        #expect(try group.refused(create) == .forbidden)
        #expect(try group.ask(.accounts(AccountsQuery(after: 0, countMax: 9))).isForbidden)
        #expect(try group.account(AccountQuery(account: ann))?.account.row.name == "ann")
        #expect(try group.account(AccountQuery(account: 1)) == nil)
        group.actor = 1
        try group.done(create)
        #expect(try group.refused(.login(ann, true)) == .forbidden)
        #expect(try group.credentials(ann) == nil)
        group.actor = 99
        #expect(try group.refused(create) == .forbidden)
        // Losing the administrator role takes effect at once.
        group.actor = 0
        try group.done(.updateAccount(UpdateAccount(account: ann, isAdministrator: true)))
        try group.done(.set(1, .disabled))
        group.actor = 1
        #expect(try group.refused(create) == .forbidden)
    }

    @Test func `users can change only their own password and sessions`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        let ben = try group.account("ben")
        group.actor = ann
        let password = PasswordVerifier(algorithm: "argon2id", verifier: [1])
        try group.done(.setPassword(SetPassword(account: ann, password: password)))
        let other = SetPassword(account: ben, password: password)
        #expect(try group.refused(.setPassword(other)) == .forbidden)
        try group.done(.token(ann, 1, .program))
        try group.done(.revokeSessions(RevokeSessions(account: ann)))
        #expect(try group.tokens(of: ann) == [])
        #expect(try group.refused(.revokeSessions(RevokeSessions(account: ben))) == .forbidden)
        #expect(try group.refused(.token(ann, 2)) == .forbidden, "a session without a log-in")
        #expect(try group.refused(.token(ben, 2, .program)) == .forbidden)
        #expect(try group.refused(.token(ann, 2, .administrator)) == .forbidden)
    }

    @Test func `a token finds its account until it is revoked or expires`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        try group.done(.set("account.session-lifetime", 60 * ControlGroup.second))
        func found(_ hash: Int) throws -> AccountAnswer? {
            try group.account(AccountQuery(token: ControlGroup.bytes(hash)))
        }
        let phone = try #require(try group.done(.token(ann, 1)).number)
        let backup = try #require(try group.done(.token(ann, 2, .program)).number)
        #expect(try group.refused(.token(ann, 2)) == .tokenTaken)
        #expect(try found(1)?.account.account == ann && found(1)?.token?.token == phone)
        #expect(try found(3) == nil)
        try group.done(.revokeAccountToken(RevokeAccountToken(account: ann, token: backup)))
        #expect(try found(2) == nil)
        #expect(try group.due() == found(1)?.token?.row.expires)
        group.time += 60 * ControlGroup.second
        try group.done(.sweep(SweepControl()))
        #expect(try found(1) == nil && group.tokens(of: ann) == [])
        #expect(try group.problems() == [])
    }

    @Test func `at the limit a new session evicts the oldest, and other tokens are refused`() throws
    {
        var limits = ControlLimits()
        limits.accountTokenCountMax = 2
        var group = try ControlGroup(limits: limits)
        let ann = try group.account("ann")
        try group.done(.token(ann, 1, .program))
        for hash in 2..<5 { try group.done(.token(ann, hash)) }
        #expect(
            try group.tokens(of: ann).map(\.row.hash)
                == [ControlGroup.bytes(1), ControlGroup.bytes(4)])
        #expect(try group.refused(.token(ann, 5, .program)) == .tooManyAccountTokens)
    }

    @Test func `the last active administrator can't be removed`() throws {
        var group = try ControlGroup()
        let demote = ControlCommandBody.updateAccount(
            UpdateAccount(account: 1, isAdministrator: false))
        #expect(try group.refused(demote) == .lastAdministrator)
        #expect(try group.refused(.set(1, .disabled)) == .lastAdministrator)
        #expect(try group.refused(.set(1, .deleted)) == .lastAdministrator)
        let ann = try group.account("ann")
        try group.done(.updateAccount(UpdateAccount(account: ann, isAdministrator: true)))
        try group.done(demote)
        #expect(try group.refused(.set(ann, .disabled)) == .lastAdministrator)
        #expect(try group.cluster()?.administratorCount == 1)
    }

    @Test func `a deleted account leaves its name free and nothing behind`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann", email: "Ann@X.org")
        let team = try group.userGroup("team")
        let members = [AccountNumber(account: ann)]
        try group.done(.addMembers(AddMembers(group: team, accounts: members)))
        let password = PasswordVerifier(algorithm: "argon2id", verifier: [1])
        try group.done(.setPassword(SetPassword(account: ann, password: password)))
        try group.done(.login(ann, false))
        #expect(
            try group.refused(.forgetAccount(ForgetAccount(account: ann))) == .accountNotDeleted)
        try group.done(.set(ann, .deleted))
        #expect(try group.refused(.set(ann, .active)) == .accountDeleted)
        #expect(try group.members(of: team) == [])
        #expect(try group.groups().first?.row.memberCount == 0)
        let credentials = try #require(try group.credentials(ann))
        #expect(credentials.credentials == CredentialsRow() && credentials.login == nil)
        #expect(credentials.account.row.email == nil && credentials.account.row.name == "ann")
        let next = try group.account("ann", email: "ann@x.org")
        #expect(next != ann)
        try group.done(.forgetAccount(ForgetAccount(account: ann)))
        #expect(try group.accounts().map(\.account) == [1, next])
        #expect(try group.problems() == [])
    }

    @Test func `after a rollback no account or group gets the number of a discarded one`() throws {
        var (lost, kept) = (try ControlGroup(), try ControlGroup())
        let discarded = try [lost.account("ann"), lost.userGroup("team")]
        kept.time = lost.time
        let new = try [kept.account("ben"), kept.userGroup("club")]
        #expect(Set(new).isDisjoint(with: discarded))
    }

    @Test func `names and email addresses are unique and case-insensitive`() throws {
        var group = try ControlGroup()
        let ann = try group.account("Ann.Lee", email: "Ann@X.org")
        func create(_ name: String, _ email: String?) -> ControlCommandBody {
            .createAccount(
                CreateAccount(name: name, displayName: "A", email: email, isAdministrator: false))
        }
        #expect(try group.refused(create("ANN.LEE", nil)) == .nameTaken)
        #expect(try group.refused(create("ben", "aNN@x.ORG")) == .emailTaken)
        #expect(try group.account(AccountQuery(name: "ann.LEE"))?.account.account == ann)
        #expect(try group.account(AccountQuery(email: "ANN@X.ORG"))?.account.account == ann)
        #expect(try group.account(AccountQuery(account: ann))?.account.row.email == "Ann@x.org")
    }

    @Test(arguments: [
        "", "a", "@x", "a@", "a b@x.org", "a@b@x.org", "a@x..org", "a@-x", "a@x-", "é@x.org",
        "a@é.org", String(repeating: "a", count: 251) + "@x.y",
    ])
    func `an invalid email address is refused`(_ email: String) throws {
        var group = try ControlGroup()
        let create = CreateAccount(
            name: "ann", displayName: "A", email: email, isAdministrator: false)
        #expect(try group.refused(.createAccount(create)) == .emailMalformed)
    }

    // MARK: Logins

    @Test func `too many failed logins in a row lock an account temporarily`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        let revision = try group.account(AccountQuery(account: ann))?.account.row.revision
        try group.done(.set("account.login-failures", 3))
        for _ in 0..<2 { try group.done(.login(ann, false)) }
        try group.done(.login(ann, true))
        #expect(try group.credentials(ann)?.login == nil)
        for _ in 0..<2 { try group.done(.login(ann, false)) }
        // Old failures don't count.
        group.time += 15 * 60 * ControlGroup.second
        for _ in 0..<2 { try group.done(.login(ann, false)) }
        let until = try #require(try group.done(.login(ann, false)).lockedUntil)
        #expect(until == group.time + 15 * 60 * ControlGroup.second)
        #expect(try group.refused(.login(ann, true)) == .accountLocked)
        #expect(try group.refused(.login(ann, false)) == .accountLocked)
        #expect(try group.audit().last?.row.kind == .accountLocked)
        #expect(try group.account(AccountQuery(account: ann))?.lockedUntil == until)
        group.time = until
        try group.done(.login(ann, true))
        // The logins didn't change the account's revision.
        #expect(try group.account(AccountQuery(account: ann))?.account.row.revision == revision)
    }

    @Test func `a new password ends a lock and all sessions`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        try group.done(.set("account.login-failures", 1))
        try group.done(.login(ann, false))
        #expect(try group.refused(.login(ann, true)) == .accountLocked)
        _ = try group.done(.token(ann, 1))
        let session = try group.done(.token(ann, 2)).number
        try group.done(.setPassword(SetPassword(account: ann, session: session)))
        try group.done(.login(ann, true))
        #expect(try group.tokens(of: ann).map(\.token) == [session])
        try group.done(.setPassword(SetPassword(account: ann)))
        #expect(try group.tokens(of: ann) == [])
    }

    @Test func `a disabled account is logged out and can't log in`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        try group.done(.token(ann, 1))
        try group.done(.set(ann, .disabled))
        #expect(try group.refused(.login(ann, true)) == .accountNotActive)
        #expect(try group.refused(.token(ann, 2)) == .accountNotActive)
        #expect(try group.tokens(of: ann) == [])
        try group.done(.set(ann, .active))
        try group.done(.login(ann, true))
    }

    @Test func `one-time codes and recovery codes can be used only once`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        func use(_ step: UInt64) -> ControlCommandBody {
            .useSecondFactor(UseSecondFactor(account: ann, step: step))
        }
        func recover(_ code: Int) -> ControlCommandBody {
            .useRecoveryCode(UseRecoveryCode(account: ann, code: ControlGroup.bytes(code)))
        }
        #expect(try group.refused(use(1)) == .noSecondFactor)
        #expect(try group.refused(recover(1)) == .noSecondFactor)
        var codes = [UInt8](repeating: 0, count: 64)
        codes[0] = 1
        codes[32] = 2
        let factor = SecondFactor(secret: [9], recoveryCodes: codes)
        try group.done(.setSecondFactor(SetSecondFactor(account: ann, secondFactor: factor)))
        try group.done(use(100))
        #expect(try group.refused(use(100)) == .codeUsed)
        #expect(try group.refused(use(99)) == .codeUsed)
        try group.done(use(101))
        #expect(try group.done(recover(2)).count == 1)
        #expect(try group.refused(recover(2)) == .codeUnknown)
        #expect(try group.done(recover(1)).count == 0)
        try group.done(.setSecondFactor(SetSecondFactor(account: ann)))
        #expect(try group.account(AccountQuery(account: ann))?.account.row.hasSecondFactor == false)
        #expect(try group.problems() == [])
    }

    // MARK: Groups and domains

    @Test func `memberships are listed by group and by account, in pages`() throws {
        var limits = ControlLimits()
        limits.membershipCountMax = 2
        limits.memberCountOfGroupMax = 4
        var group = try ControlGroup(limits: limits)
        let people = try (0..<5).map { try group.account("p\($0)") }
        let (x, y, z) = try (group.userGroup("x"), group.userGroup("y"), group.userGroup("z"))
        func add(_ accounts: [UInt64], _ number: UInt64) -> ControlCommandBody {
            .addMembers(
                AddMembers(group: number, accounts: accounts.map { AccountNumber(account: $0) }))
        }
        #expect(try group.refused(add(people, x)) == .groupFull)
        #expect(try group.done(add(Array(people[..<4]), x)).count == 4)
        #expect(try group.isIdle(add(Array(people[..<2]), x)))
        try group.done(add([people[0]], y))
        #expect(try group.refused(add([people[0]], z)) == .tooManyMemberships)
        #expect(try group.refused(add([99], z)) == .noAccount)
        #expect(try group.members(of: x, countMax: 3) == Array(people[..<4]))
        let groups = try group.account(AccountQuery(account: people[0]))?.groups
        #expect(groups?.map(\.group) == [x, y])
        let remove = RemoveMembers(group: x, accounts: [AccountNumber(account: people[0])])
        #expect(try group.done(.removeMembers(remove)).count == 1)
        #expect(try group.isIdle(.removeMembers(remove)))
        try group.done(.removeGroup(RemoveGroup(group: y)))
        #expect(try group.account(AccountQuery(account: people[0]))?.groups == [])
        #expect(try group.problems() == [])
    }

    @Test func `an account belongs to a domain once that domain is registered`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann", email: "ann@X.org")
        let ben = try group.account("ben", email: "ben@x.org")
        _ = try group.account("eve", email: "eve@xx.org")
        #expect(try group.account(AccountQuery(account: ann))?.domain == nil)
        try group.done(.putDomain(PutDomain(name: "X.Org", notes: "", revision: 0)))
        #expect(try group.account(AccountQuery(account: ann))?.domain == "x.org")
        #expect(try group.accounts(domain: "x.ORG", countMax: 1).map(\.account) == [ann, ben])
        try group.done(.removeDomain(RemoveDomain(name: "x.org")))
        #expect(try group.account(AccountQuery(account: ann))?.domain == nil)
    }

    @Test func `an account and each of its groups have distinct drives`() throws {
        var group = try ControlGroup()
        try group.done(.putDomain(PutDomain(name: "x.org", notes: "", revision: 0)))
        let accounts = try (0..<50).map { try group.account("a\($0)", email: "\($0)@x.org") }
        let answers = try accounts.compactMap { try group.account(AccountQuery(account: $0)) }
        let drives = answers.map(\.drive)
        #expect(Set(drives + answers.compactMap(\.domainDrive)).count == 51)
        // The upper bits are a drive's slot.
        #expect(Set(drives.map { $0 >> 52 }).count == 50)
        #expect(SharedWithMeDrives.drive(ofGroup: accounts[0]) != answers[0].drive)
    }

    @Test func `an account without its own quota gets the default`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        func quota() throws -> UInt64? {
            try group.account(AccountQuery(account: ann))?.byteCountMax
        }
        #expect(try quota() == 15_000_000_000)
        try group.done(.set("account.quota", 7))
        #expect(try quota() == 7)
        try group.done(.updateAccount(UpdateAccount(account: ann, byteCountMax: 9)))
        #expect(try quota() == 9)
        try group.done(.updateAccount(UpdateAccount(account: ann, hasDefaultQuota: true)))
        #expect(try quota() == 7)
    }
}

extension ControlQueryAnswerAnswer {
    fileprivate var isForbidden: Bool {
        if case .refused(let error) = self { error.code == .forbidden } else { false }
    }
}

extension ControlGroup {
    mutating func userGroup(_ name: String) throws -> UInt64 {
        try #require(try done(.createGroup(CreateGroup(name: name, notes: ""))).number)
    }
}
