internal import Accounts
internal import Schema
internal import World

// Two-factor authentication: logins need a one-time code besides the password.
//
// 1. Each code is accepted only once, so an observed code is useless.
// 2. A wrong code is a failed login, like a wrong password.
// 3. Enabling needs the password. Disabling needs the password and a code, and so does replacing a
//    factor, since it has to be disabled first.
extension Authenticator {
    private static let recoveryCodeCount = 10

    /// Generates a secret for an authenticator app, with its `otpauth:` URI. The account changes only
    /// after the user confirms the secret with a code.
    package func generateTwoFactorSecret(for caller: Caller) -> (secret: String, uri: String) {
        let text = OneTimeCode.text(of: random.bytes(count: OneTimeCode.secretByteCount))
        return (text, "otpauth://totp/\(caller.name)?secret=\(text)&issuer=Cairn")
    }

    /// Enables two-factor authentication, and returns recovery codes. Each can be used once in
    /// place of a one-time code.
    package func enableTwoFactor(
        secret text: String, code: String, password: String, for caller: Caller
    ) async throws -> [String] {
        let session = try caller.session()
        // A passkey may be the second factor. The password alone must not add another.
        if caller.needsTwoFactorSetup,
            try await credentials(of: caller.account.rawValue)?.credentials.passkeys.isEmpty != true
        {
            throw ServiceError(
                .forbidden, "passkey_required",
                "log in with your passkey; if it is lost, ask an administrator to reset your password"
            )
        }
        let codes = try (0..<Self.recoveryCodeCount).map { _ in
            try PasswordHash.draw(groupCount: 3, from: random.bytes)
        }
        let request = try caller.request?.keeping(codes.joined(separator: " "))
        let answer = try await command(
            from: .user(caller), request: request
        ) {
            guard let secret = OneTimeCode.secret(text),
                let step = OneTimeCode.step(of: Self.plain(code), secret: secret, at: seconds)
            else {
                throw ServiceError(
                    .invalid, "wrong_code",
                    "this isn't the code that the app shows now; if it never is, compare the "
                        + "phone's clock with this machine's")
            }
            // If two-factor authentication is already on, the password alone must not pass this
            // check, because a success would reset the count of wrong codes.
            let account: AccountInfo
            do {
                account = try await check(Attempt(password: password), for: caller).account
            } catch let error as ServiceError where error == Self.codeRequired {
                throw ServiceError(
                    .conflict, "two_factor_enabled",
                    "two-factor authentication is enabled already; disable it first")
            }
            let factor = SecondFactor(
                secret: secret,
                recoveryCodes: codes.flatMap { Secrets.hash(Array(Self.plain($0).utf8)) })
            return .setSecondFactor(
                SetSecondFactor(
                    account: account.account, revision: account.row.revision, secondFactor: factor,
                    step: step, session: session.number))
        }
        guard let request else { return codes }
        return try request.secret(in: answer.memo).split(separator: " ").map { String($0) }
    }

    package func disableTwoFactor(password: String, code: String?, for caller: Caller) async throws
    {
        let session = try caller.session()
        _ = try await command(
            from: .user(caller), request: caller.request
        ) {
            let account = try await check(Attempt(password: password, code: code), for: caller)
                .account
            return .setSecondFactor(
                SetSecondFactor(
                    account: account.account, revision: account.row.revision,
                    session: session.number))
        }
    }

    /// Returns whether the code is the current one-time code or a recovery code, and consumes it
    /// (invariant 1).
    func use(
        _ code: String, _ factor: SecondFactor, of account: UInt64, from address: String
    ) async throws -> Bool {
        let code = Self.plain(code)
        let use: ControlCommandBody
        if let step = OneTimeCode.step(of: code, secret: factor.secret, at: seconds) {
            use = .useSecondFactor(
                UseSecondFactor(account: account, step: step, network: network(of: address)))
        } else {
            let hash = Secrets.hash(Array(code.utf8))
            use = .useRecoveryCode(
                UseRecoveryCode(
                    account: account, code: FixedBytes(array: hash), network: network(of: address)))
        }
        do { _ = try await command(use, from: .login(from: address)) } catch is ControlError {
            return false
        }
        return true
    }

    static let codeRequired = ServiceError(
        .forbidden, "code_required",
        "send the code that the authenticator app shows, or a recovery code, as `code`")

    private var seconds: UInt64 { clock.wallTime().stored / 1_000_000_000 }

    /// Removes the separators that users type for readability.
    private static func plain(_ code: String) -> String {
        code.lowercased().filter { $0 != " " && $0 != "-" }
    }
}
