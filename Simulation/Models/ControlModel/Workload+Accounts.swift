internal import RandomDraws
internal import Schema

// Commands about accounts, their credentials and their logins.
extension Workload {
    mutating func accountCommand(_ model: Model) -> ControlCommandBody {
        let account = number(among: model.given.accounts)
        let revision = revision(model.accounts[account]?.row.revision)
        switch draws.below(20) {
        case 0..<3:
            return .createAccount(
                CreateAccount(
                    name: name(), displayName: display(), email: draws.chance(50) ? email() : nil,
                    isAdministrator: draws.chance(20), password: password(),
                    byteCountMax: draws.chance(20) ? 5 : nil))
        case 3..<6:
            return .updateAccount(
                UpdateAccount(
                    account: account, revision: revision, name: draws.chance(30) ? name() : nil,
                    displayName: draws.chance(20) ? display() : nil,
                    email: draws.chance(40) ? draws.pick([email(), ""]) : nil,
                    isAdministrator: draws.chance(30) ? draws.chance(50) : nil,
                    byteCountMax: draws.chance(20) ? 7 : nil,
                    hasDefaultQuota: draws.chance(20) ? draws.chance(50) : nil))
        case 6..<9:
            return .setAccountStatus(
                SetAccountStatus(
                    account: account, revision: revision,
                    status: draws.pick([.active, .active, .disabled, .deleted])))
        case 9: return .forgetAccount(ForgetAccount(account: account))
        case 10:
            let set = SetPassword(
                account: account, revision: revision, password: password(),
                revokesTokens: draws.chance(30) ? true : nil)
            guard account % 3 == 0 else { return .setPassword(set) }
            return .changeAccount(
                ChangeAccount(
                    status: SetAccountStatus(account: account, status: .active),
                    update: UpdateAccount(account: account, byteCountMax: 9), password: set))
        case 11..<13:
            return .setSecondFactor(
                SetSecondFactor(
                    account: account, revision: revision, secondFactor: factor(),
                    step: account % 3 == 0 ? 10 : nil))
        case 13:
            return .useSecondFactor(
                UseSecondFactor(account: account, step: UInt64(draws.below(30)), network: network())
            )
        case 14:
            return .useRecoveryCode(
                UseRecoveryCode(
                    account: account, code: InitialClusterState.bytes(draws.below(3)),
                    network: network()))
        case 15: return tokenCommand(model, account)
        default:
            return .recordLogin(
                RecordLogin(
                    account: account, hasSucceeded: draws.chance(30), network: network(),
                    isIncomplete: draws.chance(5) ? true : nil))
        }
    }

    private mutating func network() -> String? {
        draws.chance(80) ? "192.0.2.\(draws.below(4))" : nil
    }

    private mutating func tokenCommand(_ model: Model, _ account: UInt64) -> ControlCommandBody {
        switch draws.below(10) {
        case 0: return .revokeSessions(RevokeSessions(account: account))
        case 1..<3:
            let tokens = model.accounts[account]?.tokens.keys.sorted() ?? []
            return .revokeAccountToken(
                RevokeAccountToken(account: account, token: draws.pick(tokens + [7])))
        default:
            // Many tokens go to the first account, so that it reaches its limit.
            let owner = draws.chance(40) ? 1 : account
            let kind = draws.pick([AccountTokenKind.session, .program, .administrator])
            let hash = draws.below(30)
            return .createAccountToken(
                CreateAccountToken(
                    account: owner, kind: kind == .program && hash % 2 == 1 ? .accessKey : kind,
                    hash: InitialClusterState.bytes(hash), name: display(),
                    expires: draws.chance(50)
                        ? model.time + UInt64(draws.below(400)) * InitialClusterState.second : nil,
                    isReadOnly: draws.chance(20),
                    password: draws.chance(15)
                        ? draws.pick([model.accounts[owner]?.password, password()]) : nil,
                    session: draws.chance(15)
                        ? draws.pick((model.accounts[owner]?.tokens.keys.sorted() ?? []) + [7])
                        : nil))
        }
    }

    private mutating func password() -> PasswordVerifier? {
        switch draws.below(20) {
        case 0..<9: nil
        case 9: PasswordVerifier(algorithm: "", verifier: [1])
        default: PasswordVerifier(algorithm: "argon2id", verifier: [UInt8(draws.below(256))])
        }
    }

    private mutating func factor() -> SecondFactor? {
        if draws.chance(20) { return nil }
        let codes = (0..<draws.below(4)).flatMap { _ in
            InitialClusterState.bytes(draws.below(3)).withBytes { bytes in
                (0..<32).map { unsafe bytes.unsafeLoad(fromByteOffset: $0, as: UInt8.self) }
            }
        }
        return SecondFactor(
            secret: draws.chance(95) ? [1, 2] : [],
            recoveryCodes: draws.chance(95) ? codes : codes + [1])
    }

    private mutating func display() -> String {
        draws.chance(95) ? draws.pick(["Ann", "Béla", "日本"]) : draws.pick(["", "a\u{7}b"])
    }

    private mutating func email() -> String {
        draws.chance(90) ? draws.pick(Self.emails) : draws.pick(Self.badEmails)
    }
}
