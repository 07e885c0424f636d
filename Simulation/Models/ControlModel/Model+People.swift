internal import Control
internal import Schema

extension Model {
    mutating func create(_ create: CreateAccount) throws(Refusal) -> ControlAnswer {
        let name = try checked(create.name)
        try checkDisplay(create.displayName)
        var email: String?
        if let asked = create.email { email = try checkEmail(asked) }
        try check(create.password)
        try checkFree(accountName: name, nil)
        try checkFree(email: email, nil)
        if accounts.count >= limits.accountCountMax { throw Refusal(.tooManyAccounts) }
        let number = given.accounts.last.map(nextNumber(after:)) ?? 1
        given.accounts.append(number)
        accounts[number] = Account(
            row: AccountRow(
                name: name, displayName: create.displayName, email: email, status: .active,
                isAdministrator: create.isAdministrator, byteCountMax: create.byteCountMax,
                hasSecondFactor: false, created: time, revision: revision),
            password: create.password)
        return record(.accountCreated, number, name)
    }

    private func nextNumber(after last: UInt64) -> UInt64 { max(last + 1, time / 1_000) }

    func livingAccount(_ number: UInt64, _ revision: UInt64?) throws(Refusal) -> Account {
        guard let account = accounts[number] else { throw Refusal(.noAccount) }
        if account.row.status == .deleted { throw Refusal(.accountDeleted) }
        try check(revision, account.row.revision)
        return account
    }

    private mutating func put(
        _ account: Account, _ number: UInt64, _ kind: AuditKind, _ value: UInt64? = nil
    ) throws(Refusal) -> ControlAnswer {
        let hadAdministrator = accounts.values.contains(where: \.isActing)
        var account = account
        account.row.revision = revision
        if account.domain != accounts[number]?.domain { account.countJoin() }
        accounts[number] = account
        if hadAdministrator, !accounts.values.contains(where: \.isActing) {
            throw Refusal(.lastAdministrator)
        }
        return record(kind, number, account.row.name, value)
    }

    mutating func update(_ update: UpdateAccount) throws(Refusal) -> ControlAnswer {
        var account = try livingAccount(update.account, update.revision)
        if let name = update.name {
            account.row.name = try checked(name)
            try checkFree(accountName: account.row.name, update.account)
        }
        if let name = update.displayName {
            try checkDisplay(name)
            account.row.displayName = name
        }
        if let email = update.email {
            account.row.email = email.isEmpty ? nil : try checkEmail(email)
            try checkFree(email: account.row.email, update.account)
        }
        account.row.isAdministrator = update.isAdministrator ?? account.row.isAdministrator
        account.row.byteCountMax = update.byteCountMax ?? account.row.byteCountMax
        if update.hasDefaultQuota == true { account.row.byteCountMax = nil }
        if let rate = update.requestsPerMinute { account.row.requestsPerMinute = rate }
        if update.hasDefaultRate == true { account.row.requestsPerMinute = nil }
        return try put(account, update.account, .accountUpdated)
    }

    mutating func setStatus(_ set: SetAccountStatus) throws(Refusal) -> ControlAnswer {
        guard var account = accounts[set.account] else { throw Refusal(.noAccount) }
        try check(set.revision, account.row.revision)
        if account.row.status == set.status { return ControlAnswer(number: set.account) }
        if account.row.status == .deleted { throw Refusal(.accountDeleted) }
        account.row.status = set.status
        if set.status != .active {
            account.tokens = [:]
        }
        if set.status == .deleted {
            account.row.email = nil
            account.row.isAdministrator = false
            account.row.hasSecondFactor = false
            account = Account(row: account.row)
        }
        return try put(account, set.account, .accountStatus, UInt64(set.status.rawValue))
    }

    mutating func forget(_ forget: ForgetAccount) throws(Refusal) -> ControlAnswer {
        guard let account = accounts[forget.account] else { throw Refusal(.noAccount) }
        if account.row.status != .deleted { throw Refusal(.accountNotDeleted) }
        accounts[forget.account] = nil
        return record(.accountForgotten, forget.account, account.row.name)
    }

    mutating func set(_ set: SetPassword) throws(Refusal) -> ControlAnswer {
        var account = try livingAccount(set.account, set.revision)
        try check(set.password)
        account.password = set.password
        account.failures = []
        account.lockedUntil = nil
        account.networks = account.networks.filter(\.isKnown).map {
            LoginNetwork(name: $0.name, isKnown: true, failureCount: 0, failed: 0)
        }
        let revoked: [AccountTokenKind] =
            set.revokesTokens == true
            ? [.session, .program, .accessKey, .administrator] : [.session]
        account.tokens = account.tokens.filter {
            !revoked.contains($0.value.kind) || $0.key == set.session
        }
        return try put(account, set.account, .passwordSet)
    }

    mutating func create(_ create: CreateAccountToken) throws(Refusal) -> ControlAnswer {
        var account = try livingAccount(create.account, nil)
        if account.row.status != .active { throw Refusal(.accountNotActive) }
        if create.kind == .administrator, !account.row.isAdministrator {
            throw Refusal(.forbidden)
        }
        if create.password != nil, create.password != account.password || account.factor != nil {
            throw Refusal(.changed)
        }
        if let session = create.session, account.tokens[session] == nil {
            throw Refusal(.noAccountToken)
        }
        try checkDisplay(create.name)
        let hashes = accounts.values.flatMap { $0.tokens.values.map(\.hash) }
        if hashes.contains(create.hash) { throw Refusal(.tokenTaken) }
        if let expires = create.expires, expires <= time { throw Refusal(.tokenTime) }
        var expires = create.expires
        if create.kind == .session {
            expires = min(expires ?? .max, time + number("account.session-lifetime"))
        }
        if account.tokens.count >= limits.accountTokenCountMax {
            let sessions = account.tokens.filter { $0.value.kind == .session }.keys
            guard create.kind == .session, let oldest = sessions.min() else {
                throw Refusal(.tooManyAccountTokens)
            }
            account.tokens[oldest] = nil
        }
        let number = nextNumber(after: given.tokens.last ?? revision - 1)
        given.tokens.append(number)
        account.tokens[number] = AccountTokenRow(
            kind: create.kind, hash: create.hash, name: create.name, created: time,
            expires: expires, isReadOnly: create.isReadOnly, origin: origin)
        accounts[create.account] = account
        var answer = record(.accountTokenCreated, create.account, account.row.name)
        answer.number = number
        return answer
    }

    mutating func revoke(_ revoke: RevokeAccountToken) throws(Refusal) -> ControlAnswer {
        let account = try livingAccount(revoke.account, nil)
        if account.tokens[revoke.token] == nil { throw Refusal(.noAccountToken) }
        accounts[revoke.account]?.tokens[revoke.token] = nil
        return record(.accountTokenRevoked, revoke.account, account.row.name, revoke.token)
    }

    mutating func set(_ set: SetPushSubscription) throws(Refusal) -> ControlAnswer {
        guard var tokens = accounts[set.account]?.tokens, tokens[set.session]?.kind == .session
        else { throw Refusal(.noAccountToken) }
        if [nil, tokens[set.session]?.push?.endpoint].contains(set.expectedEndpoint) {
            tokens[set.session]?.push = nil
            if let new = set.subscription {
                let others = tokens.filter { ![nil, new.endpoint].contains($1.push?.endpoint) }
                let kept = others.keys.sorted().suffix(ControlLimits.pushSubscriptionCountMax - 1)
                for token in tokens.keys where !kept.contains(token) { tokens[token]?.push = nil }
                tokens[set.session]?.push = new
            }
            accounts[set.account]?.tokens = tokens
        }
        return ControlAnswer(number: set.session)
    }

    mutating func set(_ set: SetSecondFactor) throws(Refusal) -> ControlAnswer {
        var account = try livingAccount(set.account, set.revision)
        if let factor = set.secondFactor {
            if factor.secret.isEmpty { throw Refusal(.verifierMalformed) }
            if factor.recoveryCodes.count % 32 != 0 { throw Refusal(.recoveryCodesMalformed) }
        }
        account.factor = set.secondFactor
        account.step = set.secondFactor == nil ? nil : set.step
        account.row.hasSecondFactor = set.secondFactor != nil
        account.tokens = account.tokens.filter { $0.value.kind != .session }
        return try put(account, set.account, .secondFactorSet)
    }

    mutating func revoke(_ revoke: RevokeSessions) throws(Refusal) -> ControlAnswer {
        var account = try livingAccount(revoke.account, nil)
        account.tokens = [:]
        accounts[revoke.account] = account
        return record(.sessionsRevoked, revoke.account, account.row.name)
    }

    // MARK: Checks

    private func checkDisplay(_ name: String) throws(Refusal) {
        if name.isEmpty || name.contains("\u{7}") { throw Refusal(.displayNameMalformed) }
    }

    private func checkEmail(_ email: String) throws(Refusal) -> String {
        let parts = email.split(separator: "@", omittingEmptySubsequences: false)
        guard parts.count == 2, !parts[0].isEmpty, !parts[0].contains(" "),
            parts[0].utf8.allSatisfy({ $0 < 127 }), let domain = Self.domain(String(parts[1]))
        else { throw Refusal(.emailMalformed) }
        return "\(parts[0])@\(domain)"
    }

    private func check(_ password: PasswordVerifier?) throws(Refusal) {
        if let password, password.algorithm.isEmpty || password.verifier.isEmpty {
            throw Refusal(.verifierMalformed)
        }
    }

    private func checkFree(accountName name: String, _ number: UInt64?) throws(Refusal) {
        for (other, account) in accounts where other != number && account.row.status != .deleted {
            if account.row.name == name { throw Refusal(.nameTaken) }
        }
    }

    private func checkFree(email: String?, _ number: UInt64?) throws(Refusal) {
        guard let email else { return }
        for (other, account) in accounts where other != number {
            if account.row.email?.lowercased() == email.lowercased() {
                throw Refusal(.emailTaken)
            }
        }
    }

    // MARK: Groups and domains

    package func members(of group: UInt64) -> [UInt64] {
        accounts.filter { $0.value.groups.contains(group) }.keys.sorted()
    }

    mutating func create(_ create: CreateGroup) throws(Refusal) -> ControlAnswer {
        let name = try checked(create.name)
        if groups.values.contains(where: { $0.name == name }) { throw Refusal(.nameTaken) }
        if groups.count >= limits.groupCountMax { throw Refusal(.tooManyGroups) }
        let number = nextNumber(after: given.groups.last ?? 0)
        given.groups.append(number)
        groups[number] = AccountGroupRow(
            name: name, notes: create.notes, memberCount: 0, created: time, revision: revision)
        return record(.groupCreated, number, name)
    }

    mutating func update(_ update: UpdateGroup) throws(Refusal) -> ControlAnswer {
        guard var group = groups[update.group] else { throw Refusal(.noGroup) }
        try check(update.revision, group.revision)
        if let name = update.name {
            group.name = try checked(name)
            for (other, row) in groups where other != update.group && row.name == group.name {
                throw Refusal(.nameTaken)
            }
        }
        group.notes = update.notes ?? group.notes
        group.revision = revision
        groups[update.group] = group
        return record(.groupUpdated, update.group, group.name)
    }

    mutating func remove(_ remove: RemoveGroup) throws(Refusal) -> ControlAnswer {
        guard let group = groups[remove.group] else { throw Refusal(.noGroup) }
        try check(remove.revision, group.revision)
        for account in members(of: remove.group) { accounts[account]?.groups.remove(remove.group) }
        groups[remove.group] = nil
        return record(.groupRemoved, remove.group, group.name)
    }

    mutating func add(_ add: AddMembers) throws(Refusal) -> ControlAnswer {
        guard groups[add.group] != nil else { throw Refusal(.noGroup) }
        var count: UInt32 = 0
        for number in add.accounts.map(\.account) {
            var account = try livingAccount(number, nil)
            if account.groups.contains(add.group) { continue }
            if members(of: add.group).count >= limits.memberCountOfGroupMax {
                throw Refusal(.groupFull)
            }
            if account.groups.count >= limits.membershipCountMax {
                throw Refusal(.tooManyMemberships)
            }
            account.groups.insert(add.group)
            account.countJoin()
            accounts[number] = account
            count += 1
        }
        return changed(add.group, .membersAdded, count)
    }

    mutating func remove(_ remove: RemoveMembers) throws(Refusal) -> ControlAnswer {
        guard groups[remove.group] != nil else { throw Refusal(.noGroup) }
        var count: UInt32 = 0
        for number in remove.accounts.map(\.account) {
            if accounts[number]?.groups.remove(remove.group) != nil { count += 1 }
        }
        return changed(remove.group, .membersRemoved, count)
    }

    private mutating func changed(
        _ group: UInt64, _ kind: AuditKind, _ count: UInt32
    ) -> ControlAnswer {
        if count == 0 { return ControlAnswer(number: group, count: 0) }
        let revision = revision
        groups[group]?.revision = revision
        var answer = record(kind, group, groups[group]?.name, UInt64(count))
        answer.count = count
        return answer
    }

    mutating func put(_ put: PutDomain) throws(Refusal) -> ControlAnswer {
        guard let name = Self.domain(put.name) else { throw Refusal(.domainMalformed) }
        try check(put.revision, domains[name]?.revision ?? 0)
        if domains[name] == nil, domains.count >= limits.domainCountMax {
            throw Refusal(.tooManyDomains)
        }
        if domains[name] == nil { domainAddCount += 1 }
        domains[name] = DomainRow(notes: put.notes, revision: revision)
        return record(.domainPut, nil, name)
    }

    mutating func remove(_ remove: RemoveDomain) throws(Refusal) -> ControlAnswer {
        guard let name = Self.domain(remove.name) else { throw Refusal(.domainMalformed) }
        guard let domain = domains[name] else { throw Refusal(.noDomain) }
        try check(remove.revision, domain.revision)
        domains[name] = nil
        return record(.domainRemoved, nil, name)
    }
}

extension Model.Account {
    var isActing: Bool { row.isAdministrator && row.status == .active }

    fileprivate mutating func countJoin() { row.joinCount = (row.joinCount ?? 0) + 1 }
}
