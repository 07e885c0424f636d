package import Accounts
package import Cluster
internal import Crypto
package import Schema
internal import Synchronization
package import World

/// Finds out who sends a request: it logs users in, admits requests, and lets users manage their own
/// credentials. It also gives `Administration` and `Notifier` their access to the control group.
///
/// 1. Each request passes a read barrier of the control group before its token counts. So revoking
///    a token, disabling an account and changing a group take effect at once, on every gateway.
/// 2. A wrong password and an unknown name get the same response, after the same time.
/// 3. Guessing is limited twice. Each gateway throttles networks and links (`PasswordGuessThrottle`), and
///    the control group locks accounts.
/// 4. Only a session with a recent login manages credentials or changes anything as an administrator.
///    So a stolen token can't be turned into lasting access.
package final class Authenticator: Sendable {
    package struct Options: Sendable {
        package var hashCost = PasswordHash.Cost.recommended
        /// How long after its login a session may manage credentials without the password.
        package var recentLoginTime = Duration.seconds(600)
        /// Called for each wrong password or code, for the log.
        package var onFailedLogin: @Sendable (FailedLogin) -> Void = { _ in }
        /// Called when SCIM adds users to a group who don't exist.
        package var onSkippedMembers: @Sendable (_ group: String, _ users: [UInt64]) -> Void = {
            _, _ in
        }
        /// Sends requests to the identity provider.
        package var providerTransport: ProviderTransport = { _, _, _ in throw CancellationError() }

        package init() {}
    }

    package let directory: UserDirectory
    package let admission: Admission
    package let random: any RandomSource
    package let groups: LocalClient
    package let clock: any Clock
    let options: Options
    let checker: PasswordChecker
    let providerClient: ProviderClient
    let throttle: PasswordGuessThrottle
    let rateLimiter: RequestRateLimiter
    let tokens = TokenCache()
    let linkCreators = LinkCreatorCache()
    private let cachedSealer = Mutex<TokenEncryptor?>(nil)

    /// Creates the authenticator. The executor `lane` must allow blocking, because checking a
    /// password takes about 20 ms.
    package init(
        _ groups: LocalClient, _ admission: Admission, random: any RandomSource,
        on lane: any Lane, _ options: Options = Options()
    ) {
        self.admission = admission
        self.random = random
        self.groups = groups
        clock = groups.clock
        self.options = options
        directory = UserDirectory(groups, clock: clock)
        checker = PasswordChecker(admission.passwordChecks, options.hashCost, random, on: lane)
        providerClient = ProviderClient(
            options.providerTransport, clock: clock, on: admission.passwordChecks.lane)
        throttle = PasswordGuessThrottle(clock: clock)
        rateLimiter = RequestRateLimiter(directory, clock: clock)
    }

    package var deadline: Instant { clock.now() + .seconds(10) }
    /// Setting the clock back revives no credential.
    var now: UInt64 { max(clock.wallTime().stored, groups.dateReached) }

    package var date: WallTime { WallTime(stored: now) }

    /// Whether a credential that no row lists is still good. One that was issued while the clock was
    /// ahead would otherwise last that much longer.
    func isCurrent(until expiry: UInt64, lifetime: Duration) -> Bool {
        let now = now
        return now < expiry && expiry - now <= UInt64(lifetime.nanoseconds) + ClockState.tolerance
    }

    /// The time that the groups have agreed on.
    package func clusterTime() async -> WallTime { WallTime(stored: await groups.timeAgreed()) }

    /// Returns a `TokenEncryptor` that encrypts with a key that all gateways share. The first gateway that
    /// needs the key creates it.
    package func sealer() async throws -> TokenEncryptor {
        if let sealer = cachedSealer.withLock({ $0 }) { return sealer }
        var row = try await clusterKey()
        if row == nil {
            let create = CreateClusterKey(key: FixedBytes(array: random.bytes(count: 32)))
            _ = try await command(.createClusterKey(create), from: .cluster)
            row = try await clusterKey()
        }
        guard let row else { throw ControlError(code: .malformed) }
        let sealer = TokenEncryptor(
            key: row.key.withBytes { SecretBytes(copying: $0) }, random: random)
        cachedSealer.withLock { $0 = sealer }
        return sealer
    }

    package func temporaryPassword(for caller: Caller) async throws -> (String, PasswordVerifier) {
        let password = try TemporaryPassword.draw(at: now, from: random.bytes)
        return (password, try await checker.hash(password, isTemporary: true, for: caller.client))
    }

    // MARK: Queries

    private func clusterKey() async throws -> ClusterKeyRow? {
        try await query(ClusterKeyQuery()).row
    }

    package func settings() async throws -> SettingsAnswer {
        try await query(SettingsQuery())
    }

    package func account(_ question: AccountQuery, after point: ReadPoint? = nil) async throws
        -> AccountAnswer?
    {
        switch try await directory.ask(.account(question), after: point, until: deadline) {
        case .account(let found): return found
        case .refused(let refused)
        where refused.code == .noAccount || refused.code == .noAccountToken:
            return nil
        case .refused(let refused): throw refused
        default: throw ControlError(code: .malformed)
        }
    }

    func query(_ question: ControlQueryQuestion, by actor: AccountID = .guest) async throws
        -> ControlQueryAnswerAnswer
    {
        let answer =
            if actor == .guest {
                try await directory.ask(question)
            } else {
                try await groups.query(control: question, by: actor.rawValue, until: deadline)
            }
        if case .refused(let refused) = answer { throw refused }
        return answer
    }

    package func query<Question: ControlQuestion>(_ asked: Question, by actor: AccountID = .guest)
        async throws -> Question.Answer
    {
        try Question.answer(from: await query(asked.question, by: actor))
    }

    // MARK: Commands

    /// Who sends a command. The control group checks the actor's rights, and records the act.
    package struct CommandIssuer {
        /// The acting account. `.guest` (account 0) stands for the cluster itself.
        var actor = AccountID.guest
        var address: String?
        var isSelfService = false
        var token: FixedBytes<32>?

        static let cluster = CommandIssuer()

        static func login(from address: String) -> CommandIssuer {
            CommandIssuer(address: address, isSelfService: true)
        }

        static func user(_ caller: Caller) -> CommandIssuer {
            CommandIssuer(
                actor: caller.account, address: caller.address, isSelfService: true,
                token: caller.tokenHash)
        }

        package static func administrator(_ caller: Caller) -> CommandIssuer {
            CommandIssuer(actor: caller.account, address: caller.address, token: caller.tokenHash)
        }
    }

    package func command(
        _ body: ControlCommandBody, from sender: CommandIssuer, request: IdempotencyKey? = nil
    )
        async throws -> ControlAnswer
    {
        let answer = try await groups.command(
            control: body, by: sender.actor.rawValue,
            from: sender.address.map { String($0.prefix(64)) },
            request: request.map { ControlRequest($0) }, isSelfService: sender.isSelfService,
            token: sender.token, until: deadline)
        guard let refused = answer.refused else { return answer }
        // Without a subject, the refusal concerns the sender's own token.
        if refused.code == .noAccountToken, refused.subject == nil, sender.token != nil {
            throw Self.unauthorized
        }
        throw refused
    }

    /// Runs a command that has to check something first. A retry gets the first answer without
    /// these checks, so a password that the first attempt replaced doesn't count as a failed login.
    package func command(
        from sender: CommandIssuer, request: IdempotencyKey?,
        preparing prepare: () async throws -> ControlCommandBody
    ) async throws -> ControlAnswer {
        if let first = try await firstAnswer(to: request, from: sender) { return first }
        let body: ControlCommandBody
        do { body = try await prepare() } catch {
            // Look for a stored answer again, because an earlier attempt of this request may have
            // been applied in the meantime.
            guard let first = try await firstAnswer(to: request, from: sender) else { throw error }
            return first
        }
        return try await command(body, from: sender, request: request)
    }

    private func firstAnswer(to request: IdempotencyKey?, from sender: CommandIssuer) async throws
        -> ControlAnswer?
    {
        guard let request else { return nil }
        let question = ControlRequestQuery(
            request: ControlRequest(request), time: await groups.timeAgreed())
        let found = try await query(question, by: sender.actor)
        return found.answer
    }
}

extension ControlRequest {
    fileprivate init(_ key: IdempotencyKey) {
        self.init(id: key.id, digest: key.digest, memo: key.memo)
    }
}
