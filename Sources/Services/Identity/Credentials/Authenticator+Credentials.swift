internal import Accounts
internal import Cluster
internal import Control
internal import Schema
package import World

/// A way into an account, without its secret.
package struct TokenInfo: Sendable {
    package enum Kind: Sendable {
        case session, apiToken, administrator, accessKey, password, passkey, identity
    }

    /// The number of a session, token or key.
    package var id: UInt64?
    package let kind: Kind
    package let name: String
    package let created: WallTime?
    /// The IP address from which the token was created.
    package var address: String?
    package var expires: WallTime?
    package var isReadOnly = false
    package var isAdministrative = false
    /// Whether the cluster requires a second factor that the token's login didn't prove.
    package var isBlocked = false
    /// Whether the current request was made with this token.
    package var isCurrent = false

    fileprivate init(_ kind: CredentialKind, name: String, created: UInt64?) {
        self.kind =
            switch kind {
            case .session: .session
            case .apiToken: .apiToken
            case .adminToken: .administrator
            case .accessKey: .accessKey
            case .password: .password
            case .passkey: .passkey
            case .identity: .identity
            }
        self.name = name
        self.created = created.map { WallTime(stored: $0) }
    }
}

// Users manage their own password and tokens (invariant 4 of `Authenticator`).
extension Authenticator {
    /// Changes the password, and ends the account's other sessions.
    package func changePassword(
        _ password: String, to newPassword: String, code: String? = nil,
        revokingTokens: Bool = false, for caller: Caller
    ) async throws {
        let session = try caller.session()
        _ = try await command(
            from: .user(caller), request: caller.request
        ) {
            try await checkStrength(of: newPassword, name: caller.name)
            let attempt = Attempt(
                password: password, code: code, needsCode: await !isRecent(session),
                replacesPassword: true)
            let account = try await check(attempt, for: caller).account
            return .setPassword(
                SetPassword(
                    account: account.account, revision: account.row.revision,
                    password: try await checker.hash(newPassword, for: caller.client),
                    session: session.number, revokesTokens: revokingTokens ? true : nil))
        }
    }

    package func listTokens(for caller: Caller) async throws -> [TokenInfo] {
        try await listCredentials(of: caller.account, for: caller).filter { $0.id != nil }
    }

    /// Lists every way into an account, for its owner or an administrator.
    package func listCredentials(of id: AccountID, for caller: Caller) async throws -> [TokenInfo] {
        if id != caller.account { try caller.requireAdministrator() }
        let question = AccountTokensQuery(account: id.rawValue, wantsLogins: true)
        guard case .accountTokens(let found) = try await query(.accountTokens(question)),
            let owner = try await account(AccountQuery(account: id.rawValue))
        else { throw ControlError(code: .noAccount, subject: id.rawValue) }
        return found.logins.map { TokenInfo($0.kind, name: $0.name, created: $0.created) }
            + found.tokens.map { info in
                var token = TokenInfo(
                    CredentialKind(info.row.kind), name: info.row.name, created: info.row.created)
                (token.id, token.address) = (info.token, info.row.origin)
                token.expires = info.row.expires.map { WallTime(stored: $0) }
                (token.isReadOnly, token.isCurrent) = (
                    info.row.isReadOnly, info.token == caller.token?.number
                )
                token.isAdministrative =
                    info.row.mayAdminister
                    && (owner.account.row.isAdministrator || owner.account.row.isAuditor == true)
                token.isBlocked = info.row.lacksSecondFactor(of: owner)
                return token
            }
    }

    /// Creates an API token. Only an administrative one expires.
    package func createToken(
        _ name: String, isReadOnly: Bool, isAdministrative: Bool = false, for caller: Caller
    ) async throws -> (id: UInt64, secret: String) {
        let token = try BearerToken.draw(from: random.bytes)
        return try await create(
            .program, text: token.text, hash: token.hash, name: name, isReadOnly: isReadOnly,
            isAdministrative: isAdministrative,
            for: caller)
    }

    /// Stores the hash of `text` as a token. A retry returns the text of the first attempt.
    func create(
        _ kind: AccountTokenKind, text: String, hash: FixedBytes<32>, name: String,
        isReadOnly: Bool, isAdministrative: Bool = false, for caller: Caller
    ) async throws -> (id: UInt64, secret: String) {
        let session = try caller.session()
        let request = try caller.request?.keeping(text)
        do {
            let create = CreateAccountToken(
                account: caller.account.rawValue, kind: kind, hash: hash, name: name,
                isReadOnly: isReadOnly, session: session.number,
                isAdministrative: isAdministrative ? true : nil)
            let answer = try await command(
                .createAccountToken(create), from: .user(caller), request: request)
            return (answer.number ?? 0, try request?.secret(in: answer.memo) ?? text)
        } catch let error as ControlError where error.code == .noAccountToken {
            throw Self.unauthorized
        }
    }

    /// Revokes a session or a token.
    package func revokeToken(_ id: UInt64, for caller: Caller) async throws {
        _ = try caller.session()
        let revoke = RevokeAccountToken(account: caller.account.rawValue, token: id)
        _ = try await command(
            .revokeAccountToken(revoke), from: .user(caller), request: caller.request)
    }

    /// Revokes the API tokens whose names end in `suffix`. If there are any, it needs a recent login.
    package func revokeAPITokens(endingIn suffix: String, for caller: Caller) async throws {
        var caller = caller
        // The idempotency key belongs to the change that follows.
        caller.request = nil
        for token in try await listTokens(for: caller) where token.kind == .apiToken {
            guard token.name.hasSuffix(suffix), let id = token.id else { continue }
            try await requireRecentLogin(of: caller)
            try await revokeToken(id, for: caller)
        }
    }

    // MARK: Confirmation

    /// Checks all factors again, so that the session's login counts as recent.
    package func confirmLogin(password: String, code: String? = nil, for caller: Caller)
        async throws
    {
        let owner = try AccountSession(caller)
        let checked = try await check(Attempt(password: password, code: code), for: caller)
        let confirm = ConfirmSession(
            owner: owner, isSecondFactorProved: checked.credentials.secondFactor != nil)
        try await changeLogins(.confirm(confirm), from: caller.address)
    }

    /// Returns a caller that tells the drives whether its login is recent.
    package func notingLogin(of caller: Caller) async -> Caller {
        var caller = caller
        if let session = try? caller.session(), await isRecent(session) { return caller }
        caller.actor.isUnconfirmed = true
        return caller
    }

    package func requireRecentLogin(of caller: Caller) async throws {
        let session = try caller.session()
        guard await isRecent(session) else {
            throw ServiceError(
                .forbidden, "confirmation_required",
                "this needs a recent login; log in again, or send your password to `me/confirm`")
        }
    }

    func check(_ attempt: Attempt, for caller: Caller) async throws -> CredentialsAnswer {
        try await check(attempt, of: AccountQuery(account: caller.account.rawValue), for: caller)
    }

    private func isRecent(_ session: Caller.Token) async -> Bool {
        let now = await groups.timeAgreed()
        return Duration.nanoseconds(now - min(now, session.authenticated)) < options.recentLoginTime
    }
}

extension AccountTokenRow {
    /// Whether the token has its account's rights as an administrator or auditor.
    var mayAdminister: Bool {
        kind == .session || kind == .administrator || isAdministrative == true
    }
}
