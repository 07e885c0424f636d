internal import Accounts
internal import Coding
internal import Schema
package import World

package struct LoginRequest: Sendable {
    package let name: String
    package let password: String
    /// A one-time code or a recovery code.
    package var code: String?
    /// A new password to set at login. Required if the current password is temporary.
    package var newPassword: String?
    /// Replaces the display name, together with `newPassword`.
    package var newDisplayName: String?
    /// The client's name, as shown in the account's list of sessions.
    package var clientName = "unnamed"

    package init(name: String, password: String) {
        self.name = name
        self.password = password
    }
}

package struct Session: Sendable {
    package let token: String
    package let expires: WallTime?
    package let account: Account
}

// Logging in and out.
extension Authenticator {
    /// Logs in. `guest` is the unauthenticated caller that `admitGuest` returned.
    package func logIn(_ login: LoginRequest, for guest: Caller) async throws -> Session {
        if let password = login.newPassword {
            try await checkStrength(of: password, name: login.name)
        }
        let attempt = Attempt(
            password: login.password, code: login.code, replacesPassword: login.newPassword != nil)
        let checked = try await check(attempt, of: AccountQuery(login: login.name), for: guest)
        let (account, row) = (checked.account.account, checked.account.row)
        let token = try BearerToken.draw(from: random.bytes)
        var change = ChangeAccount(
            token: CreateAccountToken(
                account: account, kind: .session, hash: token.hash, name: login.clientName,
                isReadOnly: false, password: checked.credentials.password,
                isSecondFactorProved: checked.credentials.secondFactor != nil))
        if let password = login.newPassword {
            // The password change checks the account's revision, so a temporary password works only
            // once, even for concurrent requests.
            change.token?.password = nil
            change.password = SetPassword(
                account: account, revision: row.revision,
                password: try await checker.hash(password, for: guest.client))
            if Invitation.isReset(login.password) { change.password?.revokesTokens = true }
            if let name = login.newDisplayName, name != row.visibleName {
                // The account update is applied before the password change, so only the update
                // checks the revision.
                change.update = UpdateAccount(
                    account: account, revision: row.revision, displayName: name)
                change.password?.revision = nil
            }
        }
        do {
            _ = try await command(.changeAccount(change), from: .login(from: guest.address))
        } catch let error as ControlError where [.changed, .accountNotActive].contains(error.code) {
            throw Self.wrongPassword
        }
        return try await session(with: token)
    }

    func session(with token: BearerToken) async throws -> Session {
        guard let found = try await account(AccountQuery(token: token.first.hash)) else {
            throw Self.unauthorized
        }
        // Create the key that encrypts cursors now, so that backups include it and a restored
        // cluster can read all cursors.
        _ = try await sealer()
        return Session(
            token: token.text, expires: found.token?.row.expires.map { WallTime(stored: $0) },
            account: Account(found))
    }

    /// Returns the user of a login link that is still valid. All failures give the same error.
    package func user(ofLoginLink code: String, for guest: Caller) async throws -> User {
        let keys = [PasswordGuessThrottle.Key.logins(network: network(of: guest.address))]
        try throttle.admit(keys)
        var isWrong = false
        defer { if !isWrong { throttle.giveBack(keys) } }
        let link = LoginLink(code: code)
        let (found, isRight) = try await compare(
            link?.password ?? "", of: AccountQuery(account: link?.account ?? 0), for: guest)
        guard isRight, let found, found.credentials.password?.isTemporary == true,
            found.account.row.status == .active
        else {
            isWrong = true
            options.onFailedLogin(
                FailedLogin(
                    reason: .wrongLoginLink, name: found?.account.row.name, address: guest.address))
            throw ServiceError(
                .unauthenticated, "login_link_expired",
                "this link was used or has expired; log in with the password that you chose, "
                    + "or ask an administrator for a new link")
        }
        return User(found.account)
    }

    /// Revokes the token that the caller has presented.
    package func logOut(for caller: Caller) async throws {
        guard let token = caller.token else { throw Self.unauthorized }
        let revoke = RevokeAccountToken(account: caller.account.rawValue, token: token.number)
        do { _ = try await command(.revokeAccountToken(revoke), from: .user(caller)) } catch let
            error as ControlError where error.code == .noAccountToken
        { throw Self.unauthorized }
    }
}
