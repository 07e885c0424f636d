internal import Accounts
internal import Schema

extension Authenticator {
    /// Turns credentials into a caller, or refuses them.
    package func admit(_ credentials: Credentials, needing requirement: AuthRequirement)
        async throws
        -> Caller
    {
        let caller: Caller
        do {
            caller = try await authenticate(credentials, accepting: requirement.accepted)
        } catch let error as ServiceError {
            // Invalid tokens and links count against the rate limit of their address.
            try await rateLimiter.admit(.guest, from: credentials.address)
            throw error
        }
        try await rateLimiter.admit(caller.account, from: credentials.address)
        try Self.check(caller, requirement)
        return caller
    }

    /// Checks the credentials of a waiting request again. This is no new request, so it doesn't count
    /// against the rate limit.
    package func renew(_ credentials: Credentials, needing requirement: AuthRequirement)
        async throws
        -> Caller
    {
        let caller = try await authenticate(credentials, accepting: requirement.accepted)
        try Self.check(caller, requirement)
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
    private func user(with credentials: Credentials) async throws -> Caller? {
        guard let text = credentials.token,
            let found = try await account(AccountQuery(token: BearerToken(text: text).hash)),
            let info = found.token, found.account.row.status == .active,
            info.row.expires.map({ $0 > now }) ?? true
        else { return nil }
        let isSession = info.row.kind == .session
        var caller = Caller(found, isReadOnly: info.row.isReadOnly, address: credentials.address)
        caller.token = Caller.Token(
            number: info.token, isSession: isSession, created: info.row.created)
        caller.credential = text
        caller.needsTwoFactorSetup = found.needsSecondFactor == true && isSession
        return caller
    }

    private func authenticate(
        _ credentials: Credentials, accepting accepted: AuthRequirement.Accepted
    ) async throws -> Caller {
        var caller = Caller(guestFrom: credentials.address)
        guard let (text, key) = credentials.link else {
            guard let user = try await user(with: credentials) else { throw Self.unauthorized }
            return user
        }
        guard accepted.contains(.link) else {
            throw ServiceError(.forbidden, "forbidden", "a link gives access to its files only")
        }
        let (code, row) = try await link(text)
        guard let link = try await link(code, row, key: key) else {
            throw ServiceError(.unauthenticated, "link_password", "this link asks for a password")
        }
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
        }
        caller.actor.link = link.actor
        caller.link = Caller.Link(
            drive: DriveID(rawValue: code.drive), item: row.item,
            isUploadOnly: row.isUploadOnly == true, hasDownloadLimit: row.downloadCountMax != nil)
        return caller
    }

    private static func check(_ caller: Caller, _ requirement: AuthRequirement) throws {
        if caller.isReadOnly, requirement.writes { throw ServiceError.readOnly }
        if caller.needsTwoFactorSetup {
            guard requirement.accepted.contains(.restrictedSession) else {
                throw ServiceError(
                    .forbidden, "two_factor_required",
                    "two-factor authentication is required; set it up in the settings of the "
                        + "web page")
            }
        } else if let token = caller.token,
            !requirement.accepted.contains(token.isSession ? .session : .apiToken)
        {
            throw ServiceError.sessionRequired
        }
        if requirement.needsAdministrator { try caller.requireAdministrator() }
    }
}
