internal import Accounts
internal import Control
internal import Schema

// Two-factor authentication: logins need a one-time code besides the password. API tokens don't.
//
// 1. Each code is accepted only once, so an observed code is useless.
// 2. A wrong code is a failed login, like a wrong password.
// 3. Enabling and disabling need the password, so that a stolen token can't lock the owner out.
extension Authenticator {
    static let recoveryCodeCount = 10

    /// Generates a secret for an authenticator app. The account changes only after the user
    /// confirms the secret with a code.
    func generateSecret(for caller: Caller) throws -> (text: String, address: String) {
        let text = OneTimeCode.text(of: try Secrets.draw(byteCount: OneTimeCode.secretByteCount))
        return (text, "otpauth://totp/\(caller.name)?secret=\(text)&issuer=Cairn")
    }

    /// Generates recovery codes. Each can be used once in place of a one-time code.
    func generateRecoveryCodes() throws -> [String] {
        try (0..<Self.recoveryCodeCount).map { _ in try PasswordHash.draw(groupCount: 3) }
    }

    func setSecondFactor(
        _ text: String, code: String, password: String, recoveryCodes: [String],
        for caller: Caller, from address: String, request: IdempotencyKey?
    ) async throws -> ControlAnswer {
        try await command(from: address, request: request) {
            guard let secret = OneTimeCode.secret(text),
                let step = OneTimeCode.step(of: Self.plain(code), secret: secret, at: seconds)
            else {
                throw ServiceError(
                    .invalid, "wrong_code",
                    "this isn't the code that the app shows now; if it never is, compare the "
                        + "phone's clock with this machine's")
            }
            let account = try await check(
                caller.name, password, asksForCode: false, isReplaced: true, from: address
            ).account
            let factor = SecondFactor(
                secret: secret,
                recoveryCodes: recoveryCodes.flatMap { Secrets.hash(Array(Self.plain($0).utf8)) })
            return .setSecondFactor(
                SetSecondFactor(account: account, secondFactor: factor, step: step))
        }
    }

    func removeSecondFactor(
        password: String, for caller: Caller, from address: String, request: IdempotencyKey?
    ) async throws {
        _ = try await command(from: address, request: request) {
            let account = try await check(
                caller.name, password, asksForCode: false, isReplaced: true, from: address
            ).account
            return .setSecondFactor(SetSecondFactor(account: account))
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
            use = .useSecondFactor(UseSecondFactor(account: account, step: step))
        } else {
            let hash = Secrets.hash(Array(code.utf8))
            use = .useRecoveryCode(
                UseRecoveryCode(account: account, code: FixedBytes(array: hash)))
        }
        do { _ = try await command(use, address) } catch is ControlError { return false }
        return true
    }

    static let codeMissing = ServiceError(
        .forbidden, "code_required",
        "send the code that the authenticator app shows, or a recovery code, as `code`")

    private var seconds: UInt64 { now / 1_000_000_000 }

    /// Removes the separators that users type for readability.
    private static func plain(_ code: String) -> String {
        code.lowercased().filter { $0 != " " && $0 != "-" }
    }
}
