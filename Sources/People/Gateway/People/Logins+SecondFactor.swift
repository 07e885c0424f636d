internal import Accounts
internal import Control
internal import Files
internal import HTTP
internal import Schema

// Codes of an authenticator app, which log-ins ask for besides the password. Tokens of programs don't need them.
//
// 1. Each code counts once. An observed code is useless.
// 2. A wrong code is a failed log-in, like a wrong password.
// 3. Setting and removing need the password, so that a stolen token can't lock the owner out.
extension Logins {
    static let recoveryCodeCount = 10

    /// For the app. The account changes only when somebody shows that the app has it.
    func drawSecret(for session: Session) throws -> (text: String, address: String) {
        let text = OneTimeCode.text(of: try Secrets.draw(byteCount: OneTimeCode.secretByteCount))
        return (text, "otpauth://totp/\(session.person.name)?secret=\(text)&issuer=Cairn")
    }

    /// Each recovery code replaces the app once.
    func drawRecoveryCodes() throws -> [String] {
        try (0..<Self.recoveryCodeCount).map { _ in try PasswordHash.draw(groupCount: 3) }
    }

    func setSecondFactor(
        _ text: String, code: String, password: String, recoveryCodes: [String],
        for session: Session, from address: String, request: IdempotencyKey?
    ) async throws -> ControlAnswer {
        try await command(from: address, request: request) {
            guard let secret = OneTimeCode.secret(text),
                let step = OneTimeCode.step(of: Self.plain(code), secret: secret, at: seconds)
            else {
                throw HTTPError(
                    status: 400, code: "wrong_code",
                    message:
                        "this isn't the code that the app shows now; if it never is, compare the "
                        + "phone's clock with this machine's")
            }
            let account = try await check(
                session.person.name, password, asksForCode: false, isReplaced: true, from: address
            ).account
            let factor = SecondFactor(
                secret: secret,
                recoveryCodes: recoveryCodes.flatMap { Secrets.hash(Array(Self.plain($0).utf8)) })
            return .setSecondFactor(
                SetSecondFactor(account: account, secondFactor: factor, step: step))
        }
    }

    func removeSecondFactor(
        password: String, for session: Session, from address: String, request: IdempotencyKey?
    ) async throws {
        _ = try await command(from: address, request: request) {
            let account = try await check(
                session.person.name, password, asksForCode: false, isReplaced: true, from: address
            ).account
            return .setSecondFactor(SetSecondFactor(account: account))
        }
    }

    /// Whether the code is that of the app now, or a recovery code; it is used up then. (1)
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
                UseRecoveryCode(account: account, code: FixedBytes { hash[$0] }))
        }
        do { _ = try await command(use, address) } catch is ControlError { return false }
        return true
    }

    static let codeMissing = HTTPError(
        status: 403, code: "second_factor",
        message: "send the code that the authenticator app shows, or a recovery code, as `code`")

    private var seconds: UInt64 { now / 1_000_000_000 }

    /// Without what people put in to read it better.
    private static func plain(_ code: String) -> String {
        code.lowercased().filter { $0 != " " && $0 != "-" }
    }
}
