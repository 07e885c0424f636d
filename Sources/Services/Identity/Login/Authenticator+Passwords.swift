internal import Accounts
internal import Control
internal import Schema
internal import World

/// A wrong password or code, or an attempt at a locked account.
package struct FailedLogin: Sendable {
    package enum Reason: String, Sendable {
        case unknownAccount = "unknown account"
        case disabled = "account disabled"
        case locked = "account locked"
        case wrongPassword = "wrong password"
        case wrongCode = "wrong code"
        case wrongPasskey = "wrong passkey"
        case providerFailed = "single sign-on failed"
        case wrongLoginLink = "wrong login link"
        case wrongLinkPassword = "wrong link password"
    }

    package let reason: Reason
    /// The account's name. Nil if there is no such account, because an unknown name may be a
    /// password typed into the wrong field.
    package let name: String?
    package let address: String
    /// The error of a failed single sign-on, such as an expired client secret.
    package var detail: String?
}

// Checks passwords and one-time codes.
//
// Every answer that tells a right password from a wrong one follows a `RecordLogin` command, which
// the control group refuses while the account is locked. The group orders these commands, so
// parallel guesses through all gateways get no more answers than guesses in a row.
extension Authenticator {
    /// The password and the code that a request presents, and how they are checked.
    struct Attempt {
        let password: String
        var code: String?
        /// Whether a one-time code is required. False if the caller has recently presented one.
        var needsCode = true
        /// Whether the password is about to be replaced, which a temporary password requires.
        var replacesPassword = false
    }

    /// The minimum duration of a failed login. It exceeds the time that the control group takes to
    /// count a failure, which it does only for known names.
    private static let failureTime = Duration.milliseconds(200)

    static let wrongPassword = ServiceError(
        .unauthenticated, "wrong_password",
        "the name, the password or the code is wrong, or the account is locked for a while")

    /// Verifies a password and one-time code. Returns the account and the stored credentials that
    /// they matched.
    func check(_ attempt: Attempt, of account: AccountQuery, for caller: Caller) async throws
        -> CredentialsAnswer
    {
        let keys = [PasswordGuessThrottle.Key.logins(network: network(of: caller.address))]
        try throttle.admit(keys)
        var isWrong = false
        defer { if !isWrong { throttle.giveBack(keys) } }
        let (found, isRight) = try await compare(attempt.password, of: account, for: caller)
        let compared = clock.now()
        var reason = FailedLogin.Reason.unknownAccount
        if let found {
            guard let failure = try await record(attempt, isRight: isRight, found, caller.address)
            else { return found }
            reason = failure
        }
        isWrong = true
        options.onFailedLogin(
            FailedLogin(reason: reason, name: found?.account.row.name, address: caller.address))
        await checker.sleep(until: compared + Self.failureTime)
        throw Self.wrongPassword
    }

    /// Whether the account's only way to log in is a password that an administrator has drawn.
    package func isInvited(_ account: AccountID) async throws -> Bool {
        guard let found = try await credentials(of: account.rawValue),
            found.account.row.identity == nil, found.account.row.status == .active
        else { return false }
        return found.credentials.password?.isTemporary == true && found.credentials.passkeys.isEmpty
    }

    /// Compares a password with the account's hash. This takes as long for an unknown account as
    /// for a wrong password.
    func compare(_ password: String, of account: AccountQuery, for caller: Caller) async throws
        -> (found: CredentialsAnswer?, isRight: Bool)
    {
        let answer = try await directory.ask(.credentials(CredentialsQuery(account: account)))
        var found: CredentialsAnswer?
        if case .credentials(let credentials) = answer { found = credentials }
        if let account = found?.account, try await isResetPassword(password, of: account) {
            found?.credentials.password?.isTemporary = true
            return (found, true)
        }
        let verifier = found?.credentials.password
        let isRight = try await checker.matches(password, verifier, for: caller.client)
        let isOver =
            verifier?.isTemporary == true
            && !isCurrent(
                until: TemporaryPassword.end(of: password), lifetime: TemporaryPassword.lifetimeMax)
        return (found, isRight && !isOver)
    }

    /// Records a login attempt in the control group. Returns nil if the login has succeeded.
    private func record(
        _ attempt: Attempt, isRight: Bool, _ found: CredentialsAnswer, _ address: String
    ) async throws -> FailedLogin.Reason? {
        var record = RecordLogin(
            account: found.account.account, hasSucceeded: false, network: network(of: address))
        guard found.account.row.status == .active else { return .disabled }
        guard found.login?.lockEnd(for: record.network) ?? 0 <= now else { return .locked }
        var failure: FailedLogin.Reason? = isRight ? nil : .wrongPassword
        var missing: ServiceError?
        if isRight, found.credentials.password?.isTemporary == true, !attempt.replacesPassword {
            missing = ServiceError(
                .forbidden, "password_expired",
                "this password has to be changed at the first login; send a new one")
        } else if isRight, attempt.needsCode, let factor = found.credentials.secondFactor {
            if let code = attempt.code {
                if try await !use(code, factor, of: record.account, from: address) {
                    failure = .wrongCode
                }
            } else {
                missing = Self.codeRequired
            }
        }
        record.hasSucceeded = failure == nil && missing == nil
        record.isIncomplete = missing == nil ? nil : true
        do {
            _ = try await command(.recordLogin(record), from: .login(from: address))
        } catch let error as ControlError {
            return error.code == .accountLocked ? .locked : .disabled
        }
        if let missing { throw missing }
        return failure
    }

    /// Checks a password that a user has chosen. `name` is the account's name.
    func checkStrength(of password: String, name: String) async throws {
        let least = try await settings()[.passwordLength]
        try PasswordRules.check(password, lengthMin: Int(clamping: least), name: name)
    }
}
