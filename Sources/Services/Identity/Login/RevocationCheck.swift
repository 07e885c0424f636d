internal import Cluster
internal import Control
internal import Schema
internal import World

// Access that ends during a request. A slow upload or download must not outlast it.
extension Authenticator {
    /// How long a request may rely on the check of its credentials.
    static let recheckInterval = Duration.seconds(5)

    /// Returns the caller with its current rights, if it was checked a while ago. Throws if its token,
    /// its account or its link's creator has lost access, or if it writes and the cluster is read-only.
    ///
    /// It identifies the token by its number, which stays the same when a session is refreshed.
    package func rechecked(_ caller: Caller) async throws -> Caller {
        guard let checked = caller.checked, clock.now() - checked >= Self.recheckInterval else {
            return caller
        }
        return try await current(caller)
    }

    /// Like `rechecked`, but also within the interval. Call it after waiting for a client, which can
    /// hold back the end of a request until it sees that its access has ended.
    package func current(_ caller: Caller) async throws -> Caller {
        guard caller.checked != nil else { return caller }
        let start = clock.now()
        if caller.link == nil, caller.condition == nil, let admitted = caller.admitted,
            admitted.expires ?? .max > now,
            await groups.passBarriers().control?.hasRights(of: admitted.version) == true
        {
            var caller = caller
            caller.checked = start
            return caller
        }
        return try await recheck(caller, until: deadline)
    }

    fileprivate func recheck(_ old: Caller, until deadline: Instant) async throws -> Caller {
        var caller = old
        caller.checked = clock.now()
        // A barrier counts only with rights that are older than it.
        caller.earlyBarrier = nil
        func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
            try await directory.ask(question, until: deadline)
        }
        if let token = caller.token {
            let account = caller.account.rawValue
            guard
                case .account(let found) = try await ask(.account(AccountQuery(account: account))),
                case .accountTokens(let list) = try await ask(
                    .accountTokens(AccountTokensQuery(account: account))),
                let row = list.tokens.first(where: { $0.token == token.number })?.row,
                row.expires ?? .max > now,
                caller.needsTwoFactorSetup || !row.lacksSecondFactor(of: found),
                caller.actor.isAuditor != true || found.account.row.isAuditor == true
            else { throw Self.unauthorized }
            if !found.account.row.isAdministrator { caller.isAdministrator = false }
            if found.account.row.isAuditor != true { caller.isAuditor = false }
            caller.actor.update(from: found)
            caller.readOnlyReason = found.readOnlyReason
        }
        if let drive = caller.link?.drive.rawValue, let link = caller.actor.link {
            // This ignores the download limit, because this download may be the last one allowed.
            guard
                case .link(let found) = try await groups.query(
                    drive: drive, by: Schema.Actor(user: 0), .link(LinkQuery(token: link.token)),
                    after: nil, until: deadline),
                case .account(let maker) = try await ask(
                    .account(AccountQuery(account: found.link.grantedBy))),
                allows(found.link, in: drive, by: maker)
            else { throw Self.noLink }
            caller.actor.link?.groups = maker.groups.map { ActorGroup(group: $0.group) }
            caller.actor.link?.domain = maker.domain
            caller.actor.policy = maker.policy
            caller.readOnlyReason = maker.readOnlyReason
        }
        try caller.checkClusterIsWritable()
        guard let condition = caller.condition else { return caller }
        return try await caller.requiring(condition)
    }
}

/// Ends a long response once the caller has lost access to it.
package struct RevocationCheck {
    private static let timeout = Duration.seconds(1)
    /// How long a response continues while the groups don't answer. It outlasts an election.
    private static let graceTime = Duration.seconds(60)

    /// An item that a response shows. Only editors may read an old version of it.
    package typealias ReadItem = (drive: DriveID, number: UInt64, isOldVersion: Bool)

    private let authenticator: Authenticator
    private let item: ReadItem?
    private var caller: Caller
    private var due: Instant
    private var confirmed: Instant

    /// Returns nil for a caller with neither a token nor a link. An item in the caller's own drive,
    /// or one that an auditor reads, stays readable if it is deleted meanwhile.
    package init?(of caller: Caller, reading item: ReadItem? = nil, _ authenticator: Authenticator)
    {
        guard let checked = caller.checked else { return nil }
        self.authenticator = authenticator
        self.caller = caller
        self.item =
            item?.drive == caller.account.drive || caller.actor.isAuditor == true ? nil : item
        confirmed = authenticator.clock.now()
        due = checked + Authenticator.recheckInterval
    }

    package mutating func runIfDue() async throws {
        let start = authenticator.clock.now()
        guard start >= due else { return }
        do {
            try await run(until: start + Self.timeout)
            confirmed = start
        } catch let error as Schema.Failure {
            guard start - confirmed < Self.graceTime else { throw error }
        }
        due = authenticator.clock.now() + Authenticator.recheckInterval
    }

    private mutating func run(until deadline: Instant) async throws {
        caller = try await authenticator.recheck(caller, until: deadline)
        guard let item else { return }
        let answer = try await authenticator.groups.query(
            drive: item.drive.rawValue, by: caller.actor, .stat(StatQuery(item: item.number)),
            after: nil, until: deadline)
        if case .refused(let refused) = answer,
            [.noItem, .noDrive, .noLink, .forbidden].contains(refused.code)
        {
            throw caller.account == .guest ? Authenticator.noLink : refused
        }
        if item.isOldVersion, case .stat(let stat) = answer, ![.editor, .owner].contains(stat.role)
        {
            throw ServiceError(.forbidden, "forbidden", "only editors may read old versions")
        }
    }
}
