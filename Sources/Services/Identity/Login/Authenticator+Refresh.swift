internal import Accounts
internal import Cluster
internal import Crypto
internal import Schema

// Refreshing a session replaces its token, so that a stolen copy is noticed.
//
// 1. Every token of a session begins with its first token, whose hash finds the session's row. So
//    each replaced token is recognised, however many refreshes have followed.
// 2. The previous token works for `account.session-grace-period`. Any other use of a replaced token
//    ends the session, because the cluster can't tell the owner from the thief.
// 3. The next token is derived from the current one and the cluster's key. So a retry, or a second
//    tab, gets the same token.
extension Authenticator {
    /// `credentials` are those from which `admit` has made the caller.
    package func refreshSession(for caller: Caller, presenting credentials: Credentials)
        async throws -> Session
    {
        let owner = try AccountSession(caller)
        let current = BearerToken(text: credentials.token ?? "")
        let secret = try await sealer().code(of: ["refresh", current.text].map { Array($0.utf8) })
        let next = current.refreshed(with: secret.array)
        let refresh = RefreshSession(owner: owner, previousHash: current.hash, hash: next.hash)
        try await changeLogins(.refresh(refresh), from: caller.address)
        return try await session(with: next)
    }

    /// Decides on a token that isn't its session's current one (invariant 2).
    func accepts(
        replaced hash: FixedBytes<32>, of session: AccountTokenInfo, _ account: UInt64,
        _ credentials: Credentials
    ) async throws -> Bool {
        guard let refresh = session.row.refresh else { return false }
        if credentials.wasAdmitted {
            return credentials.outlastsRefreshes || hash == refresh.previousHash
        }
        if hash == refresh.previousHash, await groups.timeAgreed() < refresh.previousExpires {
            return true
        }
        let owner = AccountSession(account: account, session: session.token)
        try await changeLogins(.endReusedSession(owner), from: credentials.address)
        return false
    }

    /// Sends a step that only a gateway can vouch for.
    func changeLogins(_ step: ChangeLoginsStep, from address: String) async throws {
        do {
            _ = try await command(
                .changeLogins(ChangeLogins(step: step)), from: .login(from: address))
        } catch let error as ControlError where error.code == .noAccountToken {
            throw Self.unauthorized
        } catch let error as ControlError where error.code == .accountNotActive {
            throw ServiceError(
                .forbidden, "account_disabled", "your account is disabled; ask an administrator")
        }
    }
}

extension AccountSession {
    init(_ caller: Caller) throws {
        self.init(account: caller.account.rawValue, session: try caller.session().number)
    }
}
