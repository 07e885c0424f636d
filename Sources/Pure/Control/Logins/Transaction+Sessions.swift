internal import KeyValue
internal import Schema

// Sessions that begin without a password, and the refresh of sessions. Gateways verify the
// signatures. The rules here are those that must hold across all gateways.
//
// 1. A challenge counts once. Its row stays until it has expired.
// 2. While single sign-on is required, only the provider starts sessions. One local administrator
//    is exempt, so that the provider's outage can't lock everyone out.
// 3. A refresh keeps the session's number and its time of login. It extends the session only up to
//    `account.session-max-age`.
extension Transaction {
    func changeLogins(_ change: ChangeLogins) throws(Failure) -> ControlAnswer {
        switch change.step {
        case .setProvider(let step): try setProvider(step)
        case .providerLogin(let step): try providerLogin(step)
        case .providerLogout(let step): try providerLogout(step)
        case .link(let step): try linkIdentity(step)
        case .unlink(let step): try unlinkIdentity(step)
        case .addPasskey(let step): try addPasskey(step)
        case .removePasskey(let step): try removePasskey(step)
        case .passkeyLogin(let step): try passkeyLogin(step)
        case .refresh(let step): try refreshSession(step)
        case .endReusedSession(let step): try endReusedSession(step)
        case .confirm(let step):
            try confirm(step.owner, isSecondFactorProved: step.isSecondFactorProved)
        case .assign(let step): try assignIdentity(step)
        }
    }

    func authorise(_ change: ChangeLogins, by account: AccountRow) throws(Failure) {
        let isAllowed =
            switch change.step {
            case .setProvider, .assign: account.isAdministrator
            case .unlink(let step): step.account == actor || account.isAdministrator
            case .addPasskey(let step): step.owner.account == actor
            case .removePasskey(let step): step.account == actor
            case .providerLogin, .providerLogout, .link, .passkeyLogin, .refresh, .endReusedSession,
                .confirm:
                false
            }
        guard isAllowed else { throw refusal(.forbidden, actor) }
    }

    /// Uses up a challenge (invariant 1). Each use removes two expired ones, so no sweep is needed.
    func use(_ challenge: LoginChallenge) throws(Failure) {
        let table = ControlKeys.table(.usedChallenge)
        let key = table + [UInt8](fixed: challenge.expires) + [UInt8](challenge.id)
        guard challenge.expires > time, try bytes(at: key) == nil else {
            throw refusal(.challengeUsed)
        }
        var expired: [[UInt8]] = []
        try scan(table) { (rest, _) throws(Failure) in
            guard try Self.number(rest.prefix(8)) <= time else { return false }
            expired.append(table + rest)
            return expired.count < 2
        }
        for old in expired { remove(old) }
        put(bytes: [], at: key)
    }

    /// Refuses a login that bypasses a required provider (invariant 2).
    func requireLocalLogin(of account: AccountRow) throws(Failure) {
        guard try value(of: .ssoRequired), try identityProvider() != nil,
            try !isLocalAdministrator(account)
        else { return }
        throw refusal(.ssoRequired)
    }

    func isLocalAdministrator(_ account: AccountRow) throws(Failure) -> Bool {
        try value(of: .ssoLocalAdministrator) == account.name && account.isAdministrator
    }

    func finishLogin(
        _ result: LoginResult, of account: UInt64, by method: LoginMethod
    ) throws(Failure) -> ControlAnswer {
        switch result.effect {
        case .start(let new):
            beginPart()
            return try createAccountToken(
                CreateAccountToken(
                    account: account, kind: .session, hash: new.hash, name: new.name,
                    isReadOnly: false), method: method, new)
        case .confirm(let owner):
            guard owner.account == account else { throw refusal(.otherIdentity) }
            return try confirm(owner, isSecondFactorProved: true)
        }
    }

    private func confirm(_ owner: AccountSession, isSecondFactorProved: Bool) throws(Failure)
        -> ControlAnswer
    {
        var session = try session(owner)
        session.confirmed = time
        if isSecondFactorProved { session.isSecondFactorProved = true }
        try put(session, at: ControlKeys.accountToken(owner.session, of: owner.account))
        return ControlAnswer(number: owner.session)
    }

    /// Loads a session, and refuses one that has ended.
    func session(_ owner: AccountSession) throws(Failure) -> AccountTokenRow {
        let key = ControlKeys.accountToken(owner.session, of: owner.account)
        guard let row = try row(AccountTokenRow.self, at: key), row.kind == .session,
            row.expires ?? .max > time
        else { throw refusal(.noAccountToken, owner.session) }
        return row
    }

    private func refreshSession(_ refresh: RefreshSession) throws(Failure) -> ControlAnswer {
        let (owner, before) = (refresh.owner, try session(refresh.owner))
        let current = before.refresh?.hash ?? before.hash
        if current == refresh.hash { return ControlAnswer(number: owner.session) }
        guard current == refresh.previousHash else { throw refusal(.noAccountToken, owner.session) }
        if before.method != .provider { try requireLocalLogin(of: account(owner.account)) }
        var session = before
        let end = try min(
            time + nanoseconds(of: .sessionTime), before.created + nanoseconds(of: .sessionAgeMax))
        session.expires = max(before.expires ?? end, end)
        session.refresh = SessionRefresh(
            hash: refresh.hash, previousHash: current,
            previousExpires: try time + nanoseconds(of: .sessionGraceTime))
        replace(
            indexes(of: before, owner.session, of: owner.account),
            with: indexes(of: session, owner.session, of: owner.account))
        try put(session, at: ControlKeys.accountToken(owner.session, of: owner.account))
        return ControlAnswer(number: owner.session)
    }

    private func endReusedSession(_ owner: AccountSession) throws(Failure) -> ControlAnswer {
        _ = try session(owner)
        try removeAccountToken(owner.session, of: owner.account)
        return try record(
            .sessionTokenReused, owner.account, name: account(owner.account).name,
            value: owner.session)
    }
}
