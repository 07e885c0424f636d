internal import Accounts
internal import Cluster
internal import Control
internal import Schema
internal import World

extension Authenticator {
    /// Turns credentials into a caller, or refuses them.
    package func admit(
        _ credentials: Credentials, needing requirement: AuthRequirement,
        firstRead: FirstRead? = nil
    ) async throws -> Caller {
        var caller: Caller
        do {
            caller = try await authenticate(
                credentials, accepting: requirement.accepted, firstRead: firstRead)
        } catch let error as ServiceError {
            // Invalid tokens and links count against the rate limit of their address.
            try await rateLimiter.admit(.guest, from: credentials.address)
            throw error
        }
        try await rateLimiter.admit(
            caller.account, from: credentials.address, limit: caller.requestsPerMinute)
        try Self.check(&caller, requirement)
        if requirement.needsRecentLogin { try await requireRecentLogin(of: caller) }
        return caller
    }

    /// Checks the credentials of a waiting request again. This is no new request, so it doesn't count
    /// against the rate limit.
    package func renew(_ credentials: Credentials, needing requirement: AuthRequirement)
        async throws
        -> Caller
    {
        var credentials = credentials
        credentials.wasAdmitted = true
        var caller = try await authenticate(credentials, accepting: requirement.accepted)
        try Self.check(&caller, requirement)
        return caller
    }

    /// Admits a request for an operation that needs no credentials.
    package func admitGuest(from address: String) async throws -> Caller {
        try await rateLimiter.admit(.guest, from: address)
        return Caller(guestFrom: address)
    }

    static let unauthorized = ServiceError(
        .unauthenticated, "unauthorized",
        "log in, or send a valid token as `Authorization: Bearer TOKEN`")

    /// Returns nil if the credentials have no valid token (invariant 1).
    private func user(with credentials: Credentials, firstRead: FirstRead? = nil) async throws
        -> Caller?
    {
        guard let text = credentials.accessKey ?? credentials.token,
            let hash = credentials.accessKey == nil
                ? BearerToken(text: text).hash : AccessKeyID(text)?.hash
        else { return nil }
        let cached = tokens[hash]
        let drive: DriveID? =
            switch firstRead {
            case .ownDrive: cached?.caller.drive
            case .drive(let drive) where cached != nil: drive
            default: nil
            }
        let points = await groups.passBarriers(including: drive?.rawValue)
        var found: (caller: Caller, expires: UInt64?)
        if let cached, points.control?.hasRights(of: cached.version) == true {
            found = (cached.caller, cached.expires)
            // The shard's barrier counts only with rights that are older than it. Otherwise a new
            // member of a group could see a file that was removed before they were added.
            if let drive, let point = points.shard {
                found.caller.earlyBarrier = EarlyBarrier(point, of: drive)
            }
        } else {
            guard let owner = try await owner(of: hash, in: credentials, after: points.control)
            else { return nil }
            found = owner
        }
        guard found.expires.map({ $0 > now }) ?? true else { return nil }
        found.caller.credential = text
        found.caller.checked = clock.now()
        found.caller.admitted = points.control.map { [found] in ($0.version, found.expires) }
        found.caller.actor.address = credentials.address
        return found.caller
    }

    /// Looks up a token in the control group, and updates the cache.
    func owner(of hash: FixedBytes<32>, in credentials: Credentials, after point: ReadPoint?)
        async throws
        -> (caller: Caller, expires: UInt64?)?
    {
        let first =
            credentials.accessKey == nil
            ? BearerToken(text: credentials.token ?? "").first.hash : hash
        guard let found = try await account(AccountQuery(token: first), after: point),
            let info = found.token, found.account.row.status == .active
        else {
            tokens.set(nil, for: hash)
            return nil
        }
        let isCurrent = hash == info.row.refresh?.hash ?? first
        if !isCurrent,
            try await !accepts(replaced: hash, of: info, found.account.account, credentials)
        {
            return nil
        }
        let isSession = info.row.kind == .session
        var caller = Caller(found, isReadOnly: info.row.isReadOnly, address: nil)
        caller.token = Caller.Token(
            number: info.token, isSession: isSession,
            authenticated: info.row.confirmed ?? info.row.created)
        caller.tokenHash = first
        caller.isDevice = info.row.kind == .program && Self.isDeviceTokenName(info.row.name)
        caller.needsTwoFactorSetup = info.row.lacksSecondFactor(of: found)
        if !info.row.mayAdminister { (caller.isAdministrator, caller.isAuditor) = (false, false) }
        if let point, isCurrent {
            tokens.set(.init(caller, expires: info.row.expires, at: point.version), for: hash)
        }
        return (caller, info.row.expires)
    }

    /// Whether the name ends in `-device-ID`, which ties a token to a device.
    private static func isDeviceTokenName(_ name: String) -> Bool {
        let parts = name.split(separator: "-").suffix(2)
        return parts.first == "device" && parts.last.flatMap { UInt64($0, radix: 16) } != nil
    }

    private func authenticate(
        _ credentials: Credentials, accepting accepted: AuthRequirement.Accepted,
        firstRead: FirstRead? = nil
    ) async throws -> Caller {
        guard let (text, key) = credentials.link else {
            guard let user = try await user(with: credentials, firstRead: firstRead) else {
                throw Self.unauthorized
            }
            return user
        }
        var caller = Caller(guestFrom: credentials.address)
        guard accepted.contains(.link) else {
            throw ServiceError(.forbidden, "forbidden", "a link gives access to its files only")
        }
        let found = try await link(text, key: key, firstRead: firstRead)
        guard let link = found.link else {
            throw ServiceError(.unauthenticated, "link_password", "this link asks for a password")
        }
        let (code, row) = (link.code, link.row)
        // Authenticate the account as well, since it may have more rights than the public link
        // gives. A stale session cookie doesn't stop the link from working.
        let user = try await user(with: credentials)
        if user == nil, credentials.token != nil, !credentials.isTokenImplicit {
            throw Self.unauthorized
        }
        if let user, !user.needsTwoFactorSetup {
            caller = user
        } else {
            caller.credential = code.text
            caller.earlyBarrier = found.barrier
        }
        caller.actor.link = link.actor
        caller.checked = clock.now()
        (caller.actor.policy, caller.auditsReads) = (link.policy, link.auditsReads)
        caller.actor.scan = link.scan
        caller.readOnlyReason = link.readOnlyReason
        caller.link = Caller.Link(
            drive: DriveID(rawValue: code.drive), item: row.item,
            isUploadOnly: row.isUploadOnly == true, hasDownloadLimit: row.downloadCountMax != nil)
        return caller
    }

    /// Also notes in the caller what its rechecks must repeat.
    private static func check(_ caller: inout Caller, _ requirement: AuthRequirement) throws {
        if caller.isReadOnly, requirement.writes { throw ServiceError.readOnly }
        if caller.needsTwoFactorSetup {
            guard caller.token?.isSession == true else {
                throw ServiceError(
                    .forbidden, "two_factor_required",
                    "two-factor authentication is required, and this token was created without it; log in again and create a new one"
                )
            }
            guard requirement.accepted.contains(.restrictedSession) else {
                throw ServiceError(
                    .forbidden, "two_factor_required",
                    "two-factor authentication is required; set it up in the settings of the "
                        + "web page")
            }
        } else if let token = caller.token,
            !requirement.accepted.contains(token.isSession ? .session : .apiToken)
        {
            throw token.isSession ? Self.unauthorized : ServiceError.sessionRequired
        }
        if requirement.needsAdministrator { try caller.requireAdministrator() }
        // Administrators keep working, and users can still revoke a stolen token in their session.
        caller.needsWritableCluster =
            requirement.writes && !requirement.needsAdministrator
            && requirement.accepted.contains(.apiToken)
        try caller.checkClusterIsWritable()
    }
}
