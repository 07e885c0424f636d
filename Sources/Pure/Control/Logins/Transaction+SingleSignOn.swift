internal import KeyValue
internal import Schema

// Single sign-on.
//
// 1. Only the issuer and the subject find an account. A new account whose name is taken gets another
//    name, and one whose email address is taken gets none.
// 2. An identity belongs to at most one account.
// 3. A login removes an account only from groups that an earlier login has claimed.
// 4. The provider demotes neither the local administrator nor the last one.
// 5. What the provider has granted ends when a user unlinks it, or a recovery does. The provider
//    could never take it back, and the identity could pass it to one account after another.
extension Transaction {
    func identityProvider() throws(Failure) -> IdentityProviderRow? {
        try row(at: ControlKeys.table(.identityProvider))
    }

    func identityProvider(_ query: IdentityProviderQuery) throws(Failure) -> IdentityProviderAnswer
    {
        var answer = IdentityProviderAnswer(provider: try identityProvider())
        guard try bytes(at: ControlKeys.provisioningToken) != nil else { return answer }
        if let subject = query.subject {
            answer.awaitsProvisioning = try account(withSubject: subject) == nil
        }
        guard let after = query.unmanagedAfter else { return answer }
        let page = try accounts(AccountsQuery(after: after, countMax: 1_000))
        for item in page.accounts where item.row.identity != nil && item.row.status == .active {
            if let row = try provisionedRow(.user, item.account), row.isRemoved != true { continue }
            if try isLocalAdministrator(item.row) { continue }
            answer.unmanaged.append(UnmanagedAccount(name: item.row.name))
        }
        if page.hasMore { answer.next = page.accounts.last?.account }
        return answer
    }

    func setProvider(_ set: SetIdentityProvider) throws(Failure) -> ControlAnswer {
        guard let provider = set.provider else {
            guard try identityProvider() != nil else { return ControlAnswer() }
            remove(ControlKeys.table(.identityProvider))
            return try record(.ssoOff)
        }
        guard (1...ControlLimits.domainByteCountMax).contains(provider.issuer.utf8.count) else {
            throw refusal(.malformed)
        }
        try put(provider, at: ControlKeys.table(.identityProvider))
        return try record(.ssoSet, name: provider.issuer)
    }

    // MARK: Identities

    /// Finds the account of a user of the current provider.
    func account(withSubject subject: String) throws(Failure) -> UInt64? {
        for issuer in [try identityProvider()?.issuer ?? "", ""] {
            let key = ControlKeys.account(with: ExternalIdentity(issuer: issuer, subject: subject))
            if let account = try number(at: key) { return account }
        }
        return nil
    }

    /// Links an account to a user of the current provider, or to none. The sessions of its former
    /// identity end.
    func link(_ number: UInt64, toSubject subject: String?, isSelfLinked: Bool = false)
        throws(Failure)
    {
        if let subject, let other = try account(withSubject: subject), other != number {
            throw refusal(.identityTaken, other)
        }
        let (before, issuer) = (try account(number), try identityProvider()?.issuer ?? "")
        var account = before
        account.identity = subject.map { ExternalIdentity(issuer: issuer, subject: $0) }
        guard indexes(of: account, number) != indexes(of: before, number) else { return }
        if subject != before.identity?.subject || isSelfLinked {
            account.isSelfLinked = isSelfLinked ? true : nil
            if subject != nil, before.created != time,
                try bytes(at: ControlKeys.unclaimed(number)) == nil
            {
                try notify(number, of: .identityLinked)
            }
        }
        try removeTokens(of: number) { $0.method == .provider }
        try replace(before, with: account, number)
    }

    func linkIdentity(_ step: LinkIdentity) throws(Failure) -> ControlAnswer {
        _ = try provider(of: step.identity)
        _ = try session(step.owner)
        try use(step.challenge)
        let number = step.owner.account
        // Otherwise a stolen session could replace its owner's only way to log in.
        guard try account(number).identity?.issuer != step.identity.issuer else {
            throw refusal(.otherIdentity)
        }
        try link(number, toSubject: step.identity.subject, isSelfLinked: true)
        return try record(.identityLinked, number, name: account(number).name)
    }

    func assignIdentity(_ step: AssignIdentity) throws(Failure) -> ControlAnswer {
        guard !step.subject.isEmpty else { throw refusal(.malformed) }
        try link(step.account, toSubject: step.subject)
        var account = try account(step.account)
        account.isSelfLinked = nil
        try replace(account, with: account, step.account)
        return try record(.identityLinked, step.account, name: account.name)
    }

    func unlinkIdentity(_ step: UnlinkIdentity) throws(Failure) -> ControlAnswer {
        let account = try account(step.account)
        guard account.identity != nil else { return ControlAnswer(number: step.account) }
        try link(step.account, toSubject: nil)
        if isSelfService || actor == step.account {
            try endClaims(of: step.account, ifUnlinkedSince: account)
        }
        return try record(.identityUnlinked, step.account, name: account.name)
    }

    /// Enforces invariant 5.
    func endClaims(of number: UInt64, ifUnlinkedSince before: AccountRow) throws(Failure) {
        guard let issuer = before.identity?.issuer, try account(number).identity == nil,
            let provider = try identityProvider(), provider.issuer == issuer,
            try !credentials(of: number).claimedGroups.isEmpty
        else { return }
        try follow([], for: number)
        if provider.administratorGroup != nil { try follow(isAdministrator: false, for: number) }
        beginPart()
    }

    /// Refuses a token that a gateway has verified before the provider was replaced.
    private func provider(of identity: ExternalIdentity) throws(Failure) -> IdentityProviderRow {
        guard let provider = try identityProvider(), provider.issuer == identity.issuer else {
            throw refusal(.challengeUsed)
        }
        return provider
    }

    // MARK: Logging in and out

    func providerLogin(_ login: ProviderLogin) throws(Failure) -> ControlAnswer {
        let provider = try provider(of: login.identity)
        try use(login.challenge)
        let number: UInt64 =
            if let known = try account(withSubject: login.identity.subject) { known } else {
                try createAccount(for: login)
            }
        try link(number, toSubject: login.identity.subject)
        if provider.groupsClaim != nil { try follow(login.groups, for: number) }
        if let isAdministrator = login.isAdministrator {
            try follow(isAdministrator: isAdministrator, for: number)
        }
        return try finishLogin(login.result, of: number, by: .provider)
    }

    private func createAccount(for login: ProviderLogin) throws(Failure) -> UInt64 {
        let preferred = try Names.checked(login.name)
        var name = preferred
        for suffix in Array(2...9) + [time] {
            if try bytes(at: ControlKeys.account(named: name)) == nil { break }
            name = "\(preferred)-\(suffix)"
        }
        var email = login.email.flatMap { try? Names.checked(email: $0) }
        if let wanted = email,
            try bytes(at: ControlKeys.account(withEmail: Names.lowercased(wanted))) != nil
        {
            email = nil
        }
        let displayName = login.displayName.flatMap { try? Names.checked(display: $0) }
        let create = CreateAccount(
            name: name, displayName: displayName ?? name, email: email, isAdministrator: false)
        return try createAccount(create).number ?? 0
    }

    private func follow(_ names: [ClaimedGroupName], for account: UInt64) throws(Failure) {
        var claimed: [UInt64] = []
        for name in names.map(\.name) {
            var group = try number(at: ControlKeys.group(named: Names.checked(name)))
            if group == nil {
                beginPart()
                group = try createGroup(CreateGroup(name: name, notes: "")).number
            }
            if let group { claimed.append(group) }
        }
        var credentials = try credentials(of: account)
        let accounts = [AccountNumber(account: account)]
        let lost = Set(credentials.claimedGroups.map(\.group)).subtracting(claimed)
        for group in try groups(of: account) where lost.contains(group) {
            beginPart()
            _ = try removeMembers(RemoveMembers(group: group, accounts: accounts))
        }
        for group in claimed {
            beginPart()
            _ = try addMembers(AddMembers(group: group, accounts: accounts))
        }
        credentials.claimedGroups = claimed.map { ClaimedGroup(group: $0) }
        try put(credentials, of: account)
    }

    private func follow(isAdministrator: Bool, for number: UInt64) throws(Failure) {
        let account = try account(number)
        guard account.isAdministrator != isAdministrator, try !isLocalAdministrator(account),
            !account.isActingAdministrator || cluster.administratorCount > 1
        else { return }
        beginPart()
        _ = try updateAccount(UpdateAccount(account: number, isAdministrator: isAdministrator))
    }

    func providerLogout(_ logout: ProviderLogout) throws(Failure) -> ControlAnswer {
        try use(logout.challenge)
        var sessions: [(account: UInt64, token: UInt64)] = []
        try scan(ControlKeys.sessions(with: logout.key)) { (rest, _) throws(Failure) in
            sessions.append((try Self.number(rest.prefix(8)), try Self.number(rest.dropFirst(8))))
            return true
        }
        for (account, token) in sessions { try removeAccountToken(token, of: account) }
        guard let number = sessions.first?.account else { return ControlAnswer() }
        return try record(
            .ssoLogout, number, name: account(number).name, value: UInt64(sessions.count))
    }
}

extension ControlKeys {
    static func account(with identity: ExternalIdentity) -> [UInt8] {
        table(.accountIdentity) + Array(identity.issuer.utf8) + [0] + Array(identity.subject.utf8)
    }

    static func sessions(with key: LogoutKey) -> [UInt8] { table(.logoutKey) + [UInt8](key.hash) }
}
