internal import ControlModel
internal import Accounts
internal import Cluster
internal import Identity
internal import Schema
internal import VirtualWorld
internal import World

/// Logs in, manages credentials and acts as the administrator, through any running gateway. All of
/// these users share a few accounts, so their requests race.
///
/// 1. A credential is never accepted in a request that began after its revocation was acknowledged.
/// 2. A token that nobody has tried to revoke is never refused as invalid.
/// 3. All gateways seal with the same key.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedAccountUser: SimulatedCaller, @unchecked Sendable {
    private typealias Account = CredentialLedger.Account
    private typealias Credential = CredentialLedger.Credential

    let name: String
    var isStopping = false
    private(set) var answeredCount = 0
    private(set) var flaw: String?
    /// The longest wait for an answer. Always zero, because this user abandons slow requests.
    let longestWait = Duration.zero
    private let cluster: SimulatedCluster
    private let ledger: CredentialLedger
    private var random: SeededGenerator
    private var requestCount = 0
    private var pending: String? {
        didSet { cluster.callersWaiting += (pending == nil ? 0 : 1) - (oldValue == nil ? 0 : 1) }
    }

    private static let patience = Duration.seconds(3)
    private static let administratorPassword = "the administrator's own"

    init(_ number: Int, cluster: SimulatedCluster, _ ledger: CredentialLedger) {
        name = "account user \(number)"
        self.cluster = cluster
        self.ledger = ledger
        random = cluster.simulator.draws(for: name)
    }

    var isIdle: Bool { pending == nil }
    var hasBegun: Bool { answeredCount > 0 }
    var pendingText: String { "\(name) waits for \(pending ?? "nothing")" }

    func begin() {
        cluster.simulator.schedule(after: random.duration(in: .zero...(.milliseconds(60)))) {
            [self] in
            guard !isStopping, flaw == nil else { return }
            let gateway = ledger.gateways.sorted { $0.key < $1.key }.map(\.value)
                .randomElement(using: &random)
            guard let gateway, !cluster.isPaused, cluster.record.control.model != nil else {
                return begin()
            }
            requestCount += 1
            let number = requestCount
            pending = "request \(number)"
            gateway.run { [self] in
                // A late answer is still checked and recorded.
                do {
                    try await act(through: gateway)
                    answeredCount += 1
                } catch { cluster.simulator.note("\(name): request \(number): \(error)") }
                cluster.simulator.schedule(after: .zero) { [self] in finish(number) }
            }
            cluster.simulator.schedule(after: Self.patience) { [self] in finish(number) }
        }
    }

    private func finish(_ number: Int) {
        guard number == requestCount, pending != nil else { return }
        pending = nil
        begin()
    }

    private func note(_ event: String) {
        ledger.counts[event, default: 0] += 1
        cluster.simulator.note("\(name): \(event)")
    }

    /// Mostly picks one of the latest credentials, which may have just been revoked.
    private func pick(_ credentials: [Credential]) -> Credential? {
        credentials.suffix(random.chance(0.8) ? 2 : 10).randomElement(using: &random)
    }

    private func act(through gateway: AccountGateway) async throws {
        let authenticator = gateway.authenticator
        guard let token = ledger.administratorToken else {
            return try await logInAsAdministrator(gateway)
        }
        guard ledger.accounts.count >= 2,
            let account = ledger.accounts.randomElement(using: &random)
        else {
            let name = "user-\(random.next())"
            let invitation = try await authenticator.createAccount(
                NewAccount(name: name), for: administrator(token, authenticator))
            return ledger.accounts.append(Account(invitation, name: name))
        }
        switch (Int.random(in: 0..<100, using: &random), pick(account.tokens)) {
        case (0..<4, _): try await checkSealer(of: authenticator)
        case (4..<8, _):
            try await reset(account, by: administrator(token, authenticator), authenticator)
        case (8..<11, _):
            try await disable(account, by: administrator(token, authenticator), authenticator)
        case (11..<70, let token?): try await use(token, of: account, authenticator)
        default: try await logIn(to: account, authenticator)
        }
    }

    // MARK: Users

    private func logIn(to account: Account, _ authenticator: Authenticator) async throws {
        guard let password = pick(account.passwords) else { return }
        let (wasRevoked, count) = (password.isRevoked, quietCount(of: account))
        var login = LoginRequest(name: account.name, password: password.secret)
        if password.kind == .temporaryPassword { login.newPassword = "chosen \(random.next())" }
        let guest = try await authenticator.admitGuest(from: "10.0.0.\(random.next() % 200)")
        let token: String
        var source = password
        if let chosen = login.newPassword {
            token = try await revoking(account) {
                try await authenticator.logIn(login, for: guest).token
            }
            password.revoke()
            source = Credential(.password, chosen, from: password)
            account.passwords.append(source)
        } else {
            token = try await authenticator.logIn(login, for: guest).token
        }
        if wasRevoked { flaw = "\(name) logged in with the revoked password \(password.secret)" }
        add(Credential(.session, token, from: source), to: account, validAt: count)
        note("login")
    }

    private func use(_ token: Credential, of account: Account, _ authenticator: Authenticator)
        async throws
    {
        let (wasRevoked, count) = (token.isRevoked, quietCount(of: account))
        guard let caller = try await admit(token.secret, authenticator) else {
            if token.validAtCount == account.revocationCount {
                flaw = "\(name): the valid token \(token.secret) was refused"
            }
            return note("revoked token refused")
        }
        if wasRevoked { flaw = "\(name): the revoked token \(token.secret) was admitted" }
        guard token.kind == .session else { return }
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<30:
            let (id, secret) = try await authenticator.createToken(
                "a", isReadOnly: false, for: caller)
            add(Credential(.apiToken(id: id), secret, from: token), to: account, validAt: count)
            note("API token created")
        case 30..<50:
            guard let other = pick(account.tokens), case .apiToken(let id) = other.kind else {
                return
            }
            other.validAtCount = nil
            try await authenticator.revokeToken(id, for: caller)
            other.revoke()
            note("API token revoked")
        case 50..<60:
            token.validAtCount = nil
            try await authenticator.logOut(for: caller)
            token.revoke()
        case 60..<75: try await changePassword(of: account, in: token, caller, authenticator)
        default: break
        }
    }

    private func changePassword(
        of account: Account, in session: Credential, _ caller: Caller,
        _ authenticator: Authenticator
    ) async throws {
        guard let old = account.passwords.last else { return }
        let (new, revokes) = ("changed \(random.next())", random.chance(0.5))
        let (wasRevoked, others) = (old.isRevoked, account.tokens.filter { $0 !== session })
        try await revoking(account) {
            try await authenticator.changePassword(
                old.secret, to: new, revokingTokens: revokes, for: caller)
        }
        if wasRevoked { flaw = "\(name) changed the revoked password \(old.secret)" }
        old.replace(by: session)
        for token in others where revokes || token.kind == .session { token.revoke() }
        account.passwords.append(Credential(.password, new, from: old))
        note("password changed")
    }

    private func add(_ token: Credential, to account: Account, validAt count: Int?) {
        token.validAtCount = count
        account.tokens.append(token)
    }

    private func quietCount(of account: Account) -> Int? {
        account.pendingRevocationCount == 0 ? account.revocationCount : nil
    }

    /// Runs a request that may revoke any token of the account. If it gets no answer, it counts as
    /// pending for ever.
    private func revoking<Value>(_ account: Account, _ request: () async throws -> Value)
        async throws -> Value
    {
        account.revocationCount += 1
        account.pendingRevocationCount += 1
        do {
            let value = try await request()
            account.pendingRevocationCount -= 1
            return value
        } catch {
            if !(error is Schema.Failure) { account.pendingRevocationCount -= 1 }
            throw error
        }
    }

    /// Returns nil if the token is invalid.
    private func admit(_ token: String, _ authenticator: Authenticator) async throws -> Caller? {
        var credentials = Credentials(from: "10.0.1.\(random.next() % 200)")
        credentials.token = token
        do {
            return try await authenticator.admit(
                credentials, needing: AuthRequirement([.session, .apiToken], writes: true))
        } catch let error as ServiceError where error.kind == .unauthenticated { return nil }
    }

    private func checkSealer(of authenticator: Authenticator) async throws {
        let sealer = try await authenticator.sealer()
        let sealed = try ledger.sealed ?? sealer.seal([1], context: [])
        ledger.sealed = sealed
        if try sealer.open(sealed, context: []) != [1] {
            flaw = "\(name): two gateways have different keys"
        }
    }

    // MARK: The administrator

    private func logInAsAdministrator(_ gateway: AccountGateway) async throws {
        let authenticator = gateway.authenticator
        if cluster.record.control.model?.accounts[1]?.password == nil {
            let verifier = try PasswordHash.make(
                Self.administratorPassword, cost: .negligible, saltFrom: authenticator.random.bytes)
            _ = try await gateway.groups.command(
                control: .setPassword(SetPassword(account: 1, password: verifier)), by: 0,
                until: gateway.lane.clock.now() + Self.patience)
        }
        ledger.administratorToken = try await authenticator.logIn(
            LoginRequest(name: "root", password: Self.administratorPassword),
            for: authenticator.admitGuest(from: "10.0.2.1")
        ).token
    }

    private func administrator(_ token: String, _ authenticator: Authenticator) async throws
        -> Caller
    {
        if let caller = try await admit(token, authenticator) { return caller }
        // Another simulated user's late request has changed the administrator's password.
        ledger.administratorToken = nil
        throw CancellationError()
    }

    private func reset(_ account: Account, by caller: Caller, _ authenticator: Authenticator)
        async throws
    {
        var change = AccountChange()
        change.resetsPassword = true
        change.isActive = true
        let earlier = account.passwords
        let invitation = try await revoking(account) {
            try await authenticator.updateAccount(account.id, change, for: caller)
        }
        for password in earlier { password.reset() }
        account.passwords.append(Credential(.temporaryPassword, invitation?.password ?? ""))
        note("password reset")
    }

    /// Enables the account again, which must not bring its tokens back.
    private func disable(_ account: Account, by caller: Caller, _ authenticator: Authenticator)
        async throws
    {
        var change = AccountChange()
        change.isActive = false
        let earlier = account.tokens
        _ = try await revoking(account) {
            try await authenticator.updateAccount(account.id, change, for: caller)
        }
        for token in earlier { token.revoke() }
        note("account disabled")
        change.isActive = true
        _ = try await authenticator.updateAccount(account.id, change, for: caller)
    }
}
