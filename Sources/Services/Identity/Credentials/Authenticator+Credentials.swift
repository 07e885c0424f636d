internal import Accounts
internal import Cluster
internal import Control
internal import Schema
package import World

/// The password and code with which a session authenticates again for a sensitive operation. A
/// session whose login is recent needs neither.
package struct Confirmation: Sendable {
    package let password: String?
    /// A one-time code or a recovery code, if the account has a second factor.
    package let code: String?

    package init(password: String? = nil, code: String? = nil) {
        self.password = password
        self.code = code
    }
}

/// A session or a token, without its secret.
package struct TokenInfo: Sendable {
    package enum Kind: Sendable { case session, apiToken, administrator, accessKey }

    package let id: UInt64
    package let kind: Kind
    package let name: String
    package let created: WallTime
    /// The IP address from which the token was created.
    package let address: String?
    package let expires: WallTime?
    package let isReadOnly: Bool
    /// Whether the current request was made with this token.
    package let isCurrent: Bool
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
            from: .user(caller), request: caller.request, alert: (.passwordChanged, caller)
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
        let question = AccountTokensQuery(account: caller.account.rawValue)
        guard case .accountTokens(let found) = try await query(.accountTokens(question)) else {
            throw ControlError(code: .malformed)
        }
        return found.tokens.map { info in
            let kind: TokenInfo.Kind =
                switch info.row.kind {
                case .session: .session
                case .program: .apiToken
                case .administrator: .administrator
                case .accessKey: .accessKey
                }
            return TokenInfo(
                id: info.token, kind: kind, name: info.row.name,
                created: WallTime(stored: info.row.created), address: info.row.origin,
                expires: info.row.expires.map { WallTime(stored: $0) },
                isReadOnly: info.row.isReadOnly, isCurrent: info.token == caller.token?.number)
        }
    }

    /// Creates an API token, which doesn't expire.
    package func createToken(
        _ name: String, isReadOnly: Bool, confirmation: Confirmation = Confirmation(),
        for caller: Caller
    ) async throws -> (id: UInt64, secret: String) {
        let token = try BearerToken.draw(from: random.bytes)
        return try await create(
            .program, text: token.text, hash: token.hash, name: name, isReadOnly: isReadOnly,
            confirmation: confirmation, for: caller)
    }

    /// Stores the hash of `text` as a token. A retry returns the text of the first attempt.
    func create(
        _ kind: AccountTokenKind, text: String, hash: FixedBytes<32>, name: String,
        isReadOnly: Bool, confirmation: Confirmation, for caller: Caller
    ) async throws -> (id: UInt64, secret: String) {
        let session = try caller.session()
        let request = try caller.request?.keeping(text)
        do {
            let answer = try await command(from: .user(caller), request: request) {
                try await confirm(confirmation, for: caller)
                return .createAccountToken(
                    CreateAccountToken(
                        account: caller.account.rawValue, kind: kind, hash: hash,
                        name: name, isReadOnly: isReadOnly, session: session.number))
            }
            await report(.tokenCreated, named: name, by: caller)
            return (answer.number ?? 0, try request?.secret(in: answer.memo) ?? text)
        } catch let error as ControlError where error.code == .noAccountToken {
            throw Self.unauthorized
        }
    }

    /// Revokes a session or a token. Ending the caller's own session needs no re-authentication.
    package func revokeToken(
        _ id: UInt64, confirmation: Confirmation = Confirmation(), for caller: Caller
    ) async throws {
        let session = try caller.session()
        _ = try await command(from: .user(caller), request: caller.request) {
            if id != session.number { try await confirm(confirmation, for: caller) }
            return .revokeAccountToken(
                RevokeAccountToken(account: caller.account.rawValue, token: id))
        }
    }

    // MARK: Confirmation

    package func confirm(_ confirmation: Confirmation, for caller: Caller) async throws {
        let session = try caller.session()
        if let password = confirmation.password {
            _ = try await check(Attempt(password: password, code: confirmation.code), for: caller)
        } else if await !isRecent(session) {
            throw ServiceError(
                .forbidden, "confirmation_required",
                "this needs a recent login; log in again, or send `current_password`")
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
