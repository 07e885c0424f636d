internal import KeyValue
internal import Schema

// Account tokens: the secrets by which clients act for an account. Each is a row, so it can be
// listed, and stops working everywhere as soon as it is removed.
//
// 1. Token numbers grow, and are never reused.
// 2. An expired token matches no account, and a sweep removes it.
// 3. A password or a session that has been revoked creates no token, even if the gateway checked it
//    before the revocation.
// 4. A token records whether its login has proved a second factor, and passes that on.
// 5. An administrative API token expires.
extension Transaction {
    func createAccountToken(
        _ create: CreateAccountToken, method: LoginMethod? = nil, _ new: NewSession? = nil
    ) throws(Failure) -> ControlAnswer {
        let account = try account(create.account)
        guard account.status == .active else { throw refusal(.accountNotActive, create.account) }
        if create.kind == .administrator, !account.isAdministrator {
            throw refusal(.forbidden, create.account)
        }
        if let checked = create.password {
            guard try credentials(of: create.account).password == checked,
                create.isSecondFactorProved == true || !account.hasSecondFactor
            else { throw refusal(.changed, create.account) }
        }
        var isProved =
            create.kind == .session && (create.isSecondFactorProved == true || method != nil)
        if let parent = create.session ?? create.replaces {
            let key = ControlKeys.accountToken(parent, of: create.account)
            guard let row = try row(AccountTokenRow.self, at: key) else {
                throw refusal(.noAccountToken, parent)
            }
            isProved = row.isSecondFactorProved == true
        }
        _ = try Names.checked(display: create.name)
        if try bytes(at: ControlKeys.accountToken(withHash: create.hash)) != nil {
            throw refusal(.tokenTaken)
        }
        var expires = create.expires
        if let expires, expires <= time { throw refusal(.tokenTime, value: expires, limit: time) }
        if create.kind == .session {
            if method != .provider { try requireLocalLogin(of: account) }
            let end = time + (try nanoseconds(of: .sessionTime))
            expires = min(expires ?? end, end)
        }
        if create.isAdministrative == true {
            guard account.isAdministrator || account.isAuditor == true else {
                throw refusal(.forbidden, create.account)
            }
            expires = min(expires ?? .max, time + ControlLimits.administrativeTokenTime)
        }
        if let replaced = create.replaces { try redeem(replaced, of: create.account) }
        try makeSpace(for: create)
        try claim(create.account)
        var token = AccountTokenRow(
            kind: create.kind, hash: create.hash, name: create.name, created: time,
            expires: expires, isReadOnly: create.isReadOnly, origin: origin, method: method,
            logoutKeys: new?.logoutKeys ?? [], confirmed: new?.authenticated.map { min($0, time) })
        token.isAdministrative = create.isAdministrative == true ? true : nil
        token.isSecondFactorProved = isProved ? true : nil
        // The approval of an app is reported, so the token that replaces it needn't be.
        if create.kind != .session, actor != 0 {
            try notify(create.account, of: .tokenCreated, name: create.name)
        }
        var next = cluster.accountTokenNext ?? revision
        let number = takeUniqueNumber(from: &next, at: time)
        cluster.accountTokenNext = next
        replace([], with: indexes(of: token, number, of: create.account))
        try put(token, at: ControlKeys.accountToken(number, of: create.account))
        var answer = try record(.accountTokenCreated, create.account, name: account.name)
        answer.number = number
        return answer
    }

    /// Removes a token that is exchanged for a new one, so that the exchange succeeds only once.
    private func redeem(_ number: UInt64, of account: UInt64) throws(Failure) {
        let key = ControlKeys.accountToken(number, of: account)
        guard let token = try row(AccountTokenRow.self, at: key), token.expires ?? .max > time
        else { throw refusal(.noAccountToken, number) }
        try removeAccountToken(number, of: account)
    }

    private func makeSpace(for create: CreateAccountToken) throws(Failure) {
        let tokens = try tokens(of: create.account)
        guard tokens.count >= limits.accountTokenCountMax else { return }
        guard create.kind == .session, let oldest = tokens.first(where: { $0.row.kind == .session })
        else {
            throw refusal(
                .tooManyAccountTokens, create.account, limit: UInt64(limits.accountTokenCountMax))
        }
        try removeAccountToken(oldest.token, of: create.account)
    }

    func revokeAccountToken(_ revoke: RevokeAccountToken) throws(Failure) -> ControlAnswer {
        let account = try account(revoke.account)
        let key = ControlKeys.accountToken(revoke.token, of: revoke.account)
        guard try bytes(at: key) != nil else { throw refusal(.noAccountToken, revoke.token) }
        try removeAccountToken(revoke.token, of: revoke.account)
        return try record(
            .accountTokenRevoked, revoke.account, name: account.name, value: revoke.token)
    }

    func revokeSessions(_ revoke: RevokeSessions) throws(Failure) -> ControlAnswer {
        let account = try account(revoke.account)
        try removeTokens(of: revoke.account) { _ in true }
        return try record(.sessionsRevoked, revoke.account, name: account.name)
    }

    // MARK: Rows

    func removeTokens(
        of account: UInt64, but kept: UInt64? = nil, where isMeant: (AccountTokenRow) -> Bool
    ) throws(Failure) {
        for item in try tokens(of: account) where item.token != kept && isMeant(item.row) {
            try removeAccountToken(item.token, of: account)
        }
    }

    func removeAccountToken(_ number: UInt64, of account: UInt64) throws(Failure) {
        let key = ControlKeys.accountToken(number, of: account)
        guard let token = try row(AccountTokenRow.self, at: key) else {
            throw damaged("an account's token", key)
        }
        endsToken = true
        replace(indexes(of: token, number, of: account), with: [])
        remove(key)
    }

    /// Returns the account's tokens, oldest first.
    func tokens(of account: UInt64) throws(Failure) -> [AccountTokenInfo] {
        let prefix = ControlKeys.accountTokens(of: account)
        var tokens: [AccountTokenInfo] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            let row = try decode(AccountTokenRow.self, value, at: prefix + rest)
            tokens.append(AccountTokenInfo(token: try Self.number(rest), row: row))
            return true
        }
        return tokens
    }

    /// Looks up a token that hasn't expired. A query doesn't know the current time, so gateways
    /// check the expiry as well.
    func accountToken(
        _ hash: FixedBytes<32>
    ) throws(Failure) -> (account: UInt64, item: AccountTokenInfo) {
        let key = ControlKeys.accountToken(withHash: hash)
        guard let place = try bytes(at: key) else { throw refusal(.noAccountToken) }
        var reader = KeyReader(place[...])
        guard let account = reader.fixed(), let number = reader.fixed(),
            let row = try row(
                AccountTokenRow.self, at: ControlKeys.accountToken(number, of: account))
        else { throw damaged("a token's hash", key) }
        if let expires = row.expires, expires <= time { throw refusal(.noAccountToken, number) }
        return (account, AccountTokenInfo(token: number, row: row))
    }

    func expiredAccountTokens(
        countMax: Int
    ) throws(Failure) -> [(account: UInt64, token: UInt64)] {
        var expired: [(UInt64, UInt64)] = []
        try scan(ControlKeys.table(.accountTokenExpiry)) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let expires = reader.fixed(), let account = reader.fixed(),
                let token = reader.fixed()
            else { throw damaged("an expiry", Array(rest)) }
            guard expires <= provenTime, expired.count < countMax else { return false }
            expired.append((account, token))
            return true
        }
        return expired
    }

    func indexes(of token: AccountTokenRow, _ number: UInt64, of account: UInt64) -> [Pair] {
        var pairs = [
            Pair(
                key: ControlKeys.accountToken(withHash: token.hash),
                value: [UInt8](fixed: account) + [UInt8](fixed: number))
        ]
        if let expires = token.expires {
            pairs.append(
                Pair(
                    key: ControlKeys.expiry(expires, ofAccountToken: number, of: account),
                    value: []))
        }
        for key in token.logoutKeys {
            let pair = Pair(key: ControlKeys.sessions(with: key) + pairs[0].value, value: [])
            if !pairs.contains(pair) { pairs.append(pair) }
        }
        return pairs
    }
}
