internal import APIModel
internal import HTTP
internal import Identity

// Handlers for the login flow. Nextcloud's apps begin and poll it in the module `DAV`.
extension RESTService {
    static let loginFlowRoutes = [
        Route(getLoginFlow), Route(approveLoginFlow), Route(beginLoginFlow), Route(pollLoginFlow),
    ]

    private func getLoginFlow(_ input: API.GetLoginFlow, _: APICall) async throws -> API.LoginFlow {
        let flow = try await authenticator.loginFlow(code: input.flow)
        return API.LoginFlow {
            $0.appName = flow.appName
            $0.address = flow.address
            $0.expires = flow.expires
        }
    }

    private func approveLoginFlow(_ input: API.ApproveLoginFlow, _ call: APICall) async throws {
        try await authenticator.approveLoginFlow(
            code: input.flow, for: call.caller)
    }

    private func beginLoginFlow(_ input: API.BeginLoginFlow, _ call: APICall) async throws
        -> API.NewLoginFlow
    {
        let (pollToken, code) = try await authenticator.beginLoginFlow(
            appName: input.appName, for: call.caller)
        let site = try await authenticator.loginOptions().url ?? call.origin.url
        return API.NewLoginFlow {
            ($0.url, $0.pollToken) = ("\(site)/authorize#\(code)", pollToken)
        }
    }

    private func pollLoginFlow(_ input: API.PollLoginFlow, _ call: APICall) async throws
        -> API.LoginFlowToken
    {
        let login = try await authenticator.redeemLoginFlow(
            pollToken: input.pollToken, for: call.caller)
        return API.LoginFlowToken { ($0.name, $0.token) = (login?.userName, login?.token) }
    }
}
