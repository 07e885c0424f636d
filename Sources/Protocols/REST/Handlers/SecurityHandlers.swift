internal import APIModel
internal import Files
internal import HTTP
internal import Identity

// Handlers for administrators: security alerts, containment, and the SCIM token.
extension RESTService {
    static let securityRoutes = [
        Route(listAlerts), Route(containAccount), Route(listSuggestedRewinds),
        Route(createSCIMToken), Route(revokeSCIMToken),
    ]

    private func listAlerts(_: API.ListAlerts, _ call: APICall) async throws
        -> API.ResultPage<API.Alert>
    {
        let alerts = try await authenticator.listAlerts(for: call.caller)
        return API.ResultPage(alerts.map { API.Alert($0) }, total: alerts.count)
    }

    private func containAccount(_ input: API.ContainAccount, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.containAccount(
            AccountID(parameter: input.user), since: input.since, for: call.caller)
        return API.NoContent()
    }

    private func listSuggestedRewinds(_ input: API.ListSuggestedRewinds, _ call: APICall)
        async throws -> API.ResultPage<API.SuggestedRewind>
    {
        let found = try await authenticator.suggestedRewinds(
            of: AccountID(parameter: input.user), since: input.since, for: call.caller)
        let rewinds = found.map { rewind in
            API.SuggestedRewind {
                ($0.owner, $0.time, $0.command) = (rewind.owner, rewind.time, rewind.command)
                $0.changeCount = Int(clamping: rewind.changeCount)
            }
        }
        return API.ResultPage(rewinds, total: rewinds.count)
    }

    private func createSCIMToken(_ input: API.CreateSCIMToken, _ call: APICall) async throws
        -> API.SCIMToken
    {
        let token = try await authenticator.createProvisioningToken(
            for: call.caller)
        return API.SCIMToken { ($0.url, $0.token) = ("\(call.origin.url)/scim/v2", token) }
    }

    private func revokeSCIMToken(_: API.RevokeSCIMToken, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.revokeProvisioningToken(for: call.caller)
        return API.NoContent()
    }
}

extension API.Alert {
    init(_ alert: SecurityAlert) {
        self.init()
        (kind, text, time, since) = (alert.kind, alert.text, alert.time, alert.since)
        (userID, user) = (alert.user?.id.description, alert.user?.name)
        count = alert.count.map { Int(clamping: $0) }
        item = alert.folder.map { ItemID(drive: $0.drive, number: $0.number).description }
    }
}
