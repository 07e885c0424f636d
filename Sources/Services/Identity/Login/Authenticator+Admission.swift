internal import Accounts
internal import Schema

extension Authenticator {
    /// Turns credentials into a caller, or refuses them.
    package func admit(_ credentials: Credentials, needing requirement: Requirement) async throws
        -> Caller
    {
        let caller = try await authenticate(credentials, accepting: requirement.accepted)
        try Self.check(caller, requirement)
        return caller
    }

    private func authenticate(
        _ credentials: Credentials, accepting accepted: Requirement.Accepted
    ) async throws -> Caller {
        var caller = Caller(guestFrom: credentials.address)
        guard let (text, key) = credentials.link else {
            guard let token = credentials.token else { throw Self.unauthorized }
            return try await self.caller(of: BearerToken(text: token), from: credentials.address)
        }
        guard accepted.contains(.link) else {
            throw ServiceError(.forbidden, "forbidden", "a link gives access to its files only")
        }
        let (code, row) = try await link(text, from: credentials.address)
        guard let link = try await link(code, row, key: key) else {
            throw ServiceError(.unauthenticated, "link_password", "this link asks for a password")
        }
        // An account may have more rights than the link gives.
        if let token = credentials.token,
            let user = try? await self.caller(of: BearerToken(text: token), from: caller.address)
        {
            caller = user
        } else {
            caller.credential = code.text
        }
        caller.actor.link = link.actor
        caller.linkDrive = code.drive
        caller.link = Caller.Link(
            isUploadOnly: row.isUploadOnly == true, hasDownloadLimit: row.downloadCountMax != nil)
        if let limit = row.downloadCountMax, row.downloadCount >= limit {
            caller.link?.reachedDownloadLimit = limit
        }
        return caller
    }

    private static func check(_ caller: Caller, _ requirement: Requirement) throws {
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
            throw ServiceError(
                .forbidden, "session_required", "an API token can't do that; log in instead")
        }
        if caller.isReadOnly, requirement.writes { throw ServiceError.readOnly }
        if requirement.needsAdministrator, !caller.isAdministrator {
            throw ServiceError(
                .forbidden, "forbidden", "only administrators of the cluster may do that")
        }
    }
}
