internal import Cluster
internal import Coding
internal import KeyValue
internal import Schema
internal import World

/// A login that has begun, with a passkey or at the identity provider.
///
/// The client keeps the ticket in encrypted form. So any gateway can finish the login, and anonymous
/// callers store nothing. The control group accepts the ticket's challenge once.
struct LoginTicket {
    enum Purpose: UInt64 {
        case logIn
        /// The login counts as the recent login of the owner's session.
        case confirm
        /// The passkey or the identity is added to the owner's account.
        case register
    }

    static let lifetime = UInt64(Duration.seconds(10 * 60).nanoseconds)

    let purpose: Purpose
    let challenge: LoginChallenge
    /// Both numbers are 0 if the purpose is `logIn`.
    let owner: AccountSession

    func result(starting session: NewSession) -> LoginResult {
        LoginResult(effect: purpose == .logIn ? .start(session) : .confirm(owner))
    }
}

extension Authenticator {
    /// Returns an encrypted ticket, which opens only in the same context.
    func issueTicket(to purpose: LoginTicket.Purpose, in context: String, for caller: Caller)
        async throws -> String
    {
        let owner =
            purpose == .logIn ? AccountSession(account: 0, session: 0) : try AccountSession(caller)
        let expires = await groups.timeAgreed() + LoginTicket.lifetime
        var plaintext = random.bytes(count: 16)
        for number in [expires, purpose.rawValue, owner.account, owner.session] {
            plaintext.append(fixed: number)
        }
        return Base64URL.encode(try await sealer().seal(plaintext, context: Array(context.utf8)))
    }

    func openTicket(_ text: String, in context: String) async throws -> LoginTicket {
        let sealed = Base64URL.decode(text) ?? []
        let plaintext = try await sealer().open(sealed, context: Array(context.utf8)) ?? []
        var reader = KeyReader(plaintext[...])
        guard let id = reader.bytes(16), let expires = reader.fixed(),
            let purpose = reader.fixed().flatMap(LoginTicket.Purpose.init),
            let account = reader.fixed(), let session = reader.fixed(),
            case let now = await groups.timeAgreed(), now < expires,
            expires - now <= LoginTicket.lifetime + ClockState.tolerance
        else { throw ControlError(code: .challengeUsed) }
        return LoginTicket(
            purpose: purpose,
            challenge: LoginChallenge(id: FixedBytes(array: Array(id)), expires: expires),
            owner: AccountSession(account: account, session: session))
    }
}
