package import Accounts
package import Cluster
internal import Coding
internal import Control
internal import Crypto
package import Schema
internal import Synchronization
package import World

/// Authenticates requests, and handles login and logout.
///
/// 1. A token is looked up for each request. So revoking a token, disabling an account and changing
///    a group take effect at once, on every gateway.
/// 2. A wrong password and an unknown name get the same response, after the same time.
/// 3. An address with many failures has to wait before its passwords are checked again. After
///    `account.login-failures` failures in a row, the account is locked for all addresses.
package final class Authenticator: Sendable {
    let groups: LocalClient
    let checker: PasswordChecker
    package let directory: UserDirectory
    package let admission: Admission
    package let random: any RandomSource
    let clock: any Clock
    private let throttle = Mutex<[String: Failures]>([:])

    private struct Failures {
        var count: Int
        var last: Instant
    }

    /// The number of failed logins after which an address is throttled.
    private static let failureCountFree = 10
    private static let forgetTime = Duration.seconds(60)
    /// The minimum duration of a failed login. It exceeds the time that the control group takes to
    /// count a failure, which it does only for known names.
    private static let failureTime = Duration.milliseconds(200)
    private static let addressCountMax = 10_000

    /// `lane` must allow blocking, because checking a password takes about 20 ms.
    package init(
        _ groups: LocalClient, _ admission: Admission, clock: any Clock, random: any RandomSource,
        on lane: any Lane
    ) {
        self.admission = admission
        self.random = random
        self.groups = groups
        self.clock = clock
        directory = UserDirectory(groups, clock: clock)
        checker = PasswordChecker(on: lane)
    }

    var deadline: Instant { clock.now() + .seconds(10) }

    // MARK: Requests

    /// Invariant 1: the token is looked up for each request.
    func caller(of token: BearerToken, from address: String) async throws -> Caller {
        let found = try await account(AccountQuery(token: token.hash))
        guard let found, let item = found.token, found.account.row.status == .active,
            item.row.expires.map({ $0 > now }) ?? true
        else { throw Self.unauthorized }
        var caller = Caller(found, isReadOnly: item.row.isReadOnly, address: address)
        caller.token = Caller.Token(number: item.token, isSession: item.row.kind == .session)
        caller.credential = token.text
        caller.needsTwoFactorSetup = found.needsSecondFactor == true && item.row.kind == .session
        return caller
    }

    static let unauthorized = ServiceError(
        .unauthenticated, "unauthorized",
        "log in, or send a valid token as `Authorization: Bearer TOKEN`")

    var now: UInt64 { UInt64(clamping: clock.wallTime().nanosecondsSince1970) }

    func account(_ query: AccountQuery) async throws -> AccountAnswer? {
        let answer = try await groups.query(control: .account(query), by: 0, until: deadline)
        switch answer {
        case .account(let found): return found
        case .refused(let refused)
        where refused.code == .noAccount || refused.code == .noAccountToken:
            return nil
        case .refused(let refused): throw refused
        default: throw ControlError(code: .malformed)
        }
    }

    /// Seals with a key that all gateways of the cluster share.
    package func sealer() async throws -> Sealer {
        fatalError("PORT: fetch the cluster's key from the control group, and cache it")
    }

    package func settings() async throws -> SettingsAnswer {
        let answer = try await groups.query(
            control: .settings(SettingsQuery()), by: 0, until: deadline)
        guard case .settings(let found) = answer else { throw ControlError(code: .malformed) }
        return found
    }

    // MARK: Logging in

    package struct Login: Sendable {
        package let token: BearerToken
        package let expires: UInt64?
        package let person: Caller
    }

    /// `newPassword` replaces the password, and is required if that is temporary. With it,
    /// `newDisplayName` may replace the display name. `code` is the one-time code for two-factor
    /// authentication.
    package func logIn(
        _ name: String, _ password: String, code: String?, newPassword: String?,
        newDisplayName: String?, as program: String, from address: String
    ) async throws -> Login {
        if let newPassword { try await checkLength(of: newPassword) }
        let account = try await check(
            name, password, code: code, isReplaced: newPassword != nil, from: address)
        let token = try BearerToken.draw()
        var change = ChangeAccount(
            token: CreateAccountToken(
                account: account.account, kind: .session, hash: token.hash, name: program,
                isReadOnly: false))
        if let newPassword {
            change.password = try await replacement(newPassword, of: account, keeping: nil)
            if let newDisplayName, newDisplayName != account.row.visibleName {
                // The update comes first, so it checks the revision.
                change.update = UpdateAccount(
                    account: account.account, revision: account.row.revision,
                    displayName: newDisplayName
                )
                change.password?.revision = nil
            }
        }
        do { _ = try await command(.changeAccount(change), address) } catch let error
            as ControlError where error.code == .changed
        {
            // Another request used the same temporary password first.
            throw failed(from: address)
        }
        guard let found = try await self.account(AccountQuery(token: token.hash)) else {
            throw Self.unauthorized
        }
        return Login(
            token: token, expires: found.token?.row.expires,
            person: Caller(found, isReadOnly: false, address: address))
    }

    /// Changes the password, and ends the account's other sessions.
    package func changePassword(
        of caller: Caller, _ password: String, to newPassword: String, from address: String,
        request: IdempotencyKey?
    ) async throws {
        _ = try await command(by: caller.account.rawValue, from: address, request: request) {
            try await checkLength(of: newPassword)
            let account = try await check(
                caller.name, password, asksForCode: false, isReplaced: true, from: address)
            return .setPassword(
                try await replacement(newPassword, of: account, keeping: caller.token?.number))
        }
    }

    /// Checks a password and returns the account. `isReplaced` means that the password is about to
    /// be replaced, which a temporary password requires.
    func check(
        _ name: String, _ password: String, code: String? = nil, asksForCode: Bool = true,
        isReplaced: Bool, from address: String
    ) async throws -> AccountInfo {
        try checkThrottle(of: address)
        var (found, isRight) = try await compare(password, of: AccountQuery(name: name))
        let compared = clock.now()
        func refusal() async -> ServiceError {
            let error = failed(from: address)
            // Invariant 2: all failed logins take the same time.
            try? await Task.sleep(for: compared + Self.failureTime - clock.now())
            return error
        }
        // The lock is checked first, or the other errors would reveal whether the password is
        // correct.
        guard let found, let verifier = found.credentials.password,
            found.account.row.status == .active, found.login?.lockedUntil ?? 0 <= now
        else { throw await refusal() }
        if isRight, verifier.isTemporary == true, !isReplaced {
            throw ServiceError(
                .forbidden, "password_expired",
                "this password has to be changed at the first login; send a new one")
        }
        if isRight, asksForCode, let factor = found.credentials.secondFactor {
            guard let code else { throw Self.codeMissing }
            isRight = try await use(code, factor, of: found.account.account, from: address)
        }
        let record = RecordLogin(account: found.account.account, hasSucceeded: isRight)
        do { _ = try await command(.recordLogin(record), address) } catch is ControlError {
            throw await refusal()  // locked meanwhile
        }
        guard isRight else { throw await refusal() }
        return found.account
    }

    /// Invariant 2: an unknown name takes as long as a wrong password.
    private func compare(
        _ password: String, of account: AccountQuery
    ) async throws -> (found: CredentialsAnswer?, isRight: Bool) {
        let query = CredentialsQuery(account: account)
        let answer = try await groups.query(control: .credentials(query), by: 0, until: deadline)
        var found: CredentialsAnswer?
        if case .credentials(let credentials) = answer { found = credentials }
        let verifier = found?.credentials.password
        let isRight = try await checker.matches(password, verifier)
        let isOver = verifier?.isTemporary == true && TemporaryPassword.end(of: password) <= now
        return (found, isRight && !isOver)
    }

    /// Returns the account of a login link that is still valid. All failures give the same error.
    func account(ofLink code: String, from address: String) async throws -> AccountInfo {
        try checkThrottle(of: address)
        let link = LoginLink(code: code)
        let (found, isRight) = try await compare(
            link?.password ?? "", of: AccountQuery(account: link?.account ?? 0))
        guard isRight, let found, found.credentials.password?.isTemporary == true,
            found.account.row.status == .active
        else {
            _ = failed(from: address)
            throw ServiceError(
                .unauthenticated, "login_link_expired",
                "this link was used or has expired; log in with the password that you chose, "
                    + "or ask an administrator for a new link")
        }
        return found.account
    }

    private func checkLength(of password: String) async throws {
        let least = try await settings()[.passwordLength].number ?? 0
        guard password.count >= least, password.utf8.count <= 1_000 else {
            throw ServiceError(
                .invalid, "password_too_short",
                "a password needs at least \(least) characters; choose a longer one")
        }
    }

    /// Builds the password change, which is refused if the account has changed since its password
    /// was checked. So a temporary password works only once, even for concurrent requests.
    private func replacement(
        _ password: String, of account: AccountInfo, keeping session: UInt64?
    ) async throws -> SetPassword {
        SetPassword(
            account: account.account, revision: account.row.revision,
            password: try await checker.make(password), session: session)
    }

    /// Adds an API token, which doesn't expire.
    func add(
        _ token: BearerToken, _ name: String, isReadOnly: Bool, for caller: Caller,
        _ address: String, request: IdempotencyKey?
    ) async throws -> ControlAnswer {
        let create = CreateAccountToken(
            account: caller.account.rawValue, kind: .program, hash: token.hash, name: name,
            isReadOnly: isReadOnly)
        return try await command(.createAccountToken(create), address, request: request)
    }

    package func tokens(of account: UInt64) async throws -> [AccountTokenInfo] {
        let query = AccountTokensQuery(account: account)
        let answer = try await groups.query(control: .accountTokens(query), by: 0, until: deadline)
        guard case .accountTokens(let found) = answer else { return [] }
        return found.tokens
    }

    package func revoke(
        _ token: UInt64, of account: UInt64, _ address: String, request: IdempotencyKey? = nil
    ) async throws {
        let revoke = RevokeAccountToken(account: account, token: token)
        _ = try await command(.revokeAccountToken(revoke), address, request: request)
    }

    /// Generates a temporary password for a first login.
    func generatePassword() async throws -> (String, PasswordVerifier) {
        let password = try TemporaryPassword.draw(at: now)
        var verifier = try await checker.make(password)
        verifier.isTemporary = true
        return (password, verifier)
    }

    // MARK: Commands

    /// The control group checks the rights of `actor`, which is 0 for the cluster itself.
    func command(
        _ body: ControlCommandBody, by actor: UInt64 = 0, _ address: String,
        request: IdempotencyKey? = nil
    ) async throws -> ControlAnswer {
        let answer = try await groups.command(
            control: body, by: actor, from: String(address.prefix(64)),
            request: request.map { ControlRequest($0) }, until: deadline)
        if let refused = answer.refused { throw refused }
        return answer
    }

    /// Runs a command that has to check something first. A retry gets the first answer without
    /// these checks, so a password that the first attempt replaced doesn't count as a failed login.
    func command(
        by actor: UInt64 = 0, from address: String, request: IdempotencyKey?,
        preparing prepare: () async throws -> ControlCommandBody
    ) async throws -> ControlAnswer {
        if let first = try await firstAnswer(to: request, by: actor) { return first }
        let body: ControlCommandBody
        do { body = try await prepare() } catch {
            // The first attempt may have been applied in the meantime.
            guard let first = try await firstAnswer(to: request, by: actor) else { throw error }
            return first
        }
        return try await command(body, by: actor, address, request: request)
    }

    private func firstAnswer(
        to request: IdempotencyKey?, by actor: UInt64
    ) async throws -> ControlAnswer? {
        guard let request else { return nil }
        let query = ControlRequestQuery(
            request: ControlRequest(request), time: await groups.timeAgreed())
        switch try await groups.query(control: .request(query), by: actor, until: deadline) {
        case .request(let found): return found.answer
        case .refused(let refused): throw refused
        default: throw ControlError(code: .malformed)
        }
    }

    // MARK: Failures

    func failed(from address: String) -> ServiceError {
        throttle.withLock { throttle in
            if throttle.count >= Self.addressCountMax { throttle = [:] }
            throttle[address, default: Failures(count: 0, last: clock.now())].count += 1
            throttle[address]?.last = clock.now()
        }
        return ServiceError(
            .unauthenticated, "wrong_password",
            "the name or the password is wrong, or the account is locked for a while")
    }

    /// Invariant 3: an address with many failures has to wait.
    func checkThrottle(of address: String) throws {
        let now = clock.now()
        let isTooMany = throttle.withLock { throttle in
            guard let failures = throttle[address] else { return false }
            if now - failures.last > Self.forgetTime {
                throttle[address] = nil
                return false
            }
            return failures.count >= Self.failureCountFree && now - failures.last < .seconds(2)
        }
        if isTooMany {
            throw ServiceError(
                .tooManyRequests, "too_many_attempts",
                "too many failed logins from \(address); try again in a few seconds")
        }
    }
}

extension ControlRequest {
    fileprivate init(_ key: IdempotencyKey) {
        self.init(id: key.id, digest: key.digest, memo: key.memo)
    }
}

/// Compares passwords, one at a time.
actor PasswordChecker {
    private let lane: any Lane
    private var waitingCount = 0
    /// A dummy hash, which is checked for names that don't exist.
    private var dummyVerifier: PasswordVerifier?

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(on lane: any Lane) { self.lane = lane }

    func matches(_ password: String, _ verifier: PasswordVerifier?) throws -> Bool {
        if let verifier { return PasswordHash.matches(password, verifier) }
        if dummyVerifier == nil { dummyVerifier = try PasswordHash.make("nobody's password") }
        _ = dummyVerifier.map { PasswordHash.matches(password, $0) }
        return false
    }

    func make(_ password: String) throws -> PasswordVerifier { try PasswordHash.make(password) }
}
