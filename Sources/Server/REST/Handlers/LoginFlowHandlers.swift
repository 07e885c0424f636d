internal import APIModel
internal import Identity

// Handlers for the consent screen. The app's side of the login flow is in the module `DAV`.
extension RESTService {
    static let loginFlowRoutes = [Route(getLoginFlow), Route(approveLoginFlow)]

    private func getLoginFlow(_ input: API.GetLoginFlow, _: APICall) async throws -> API.LoginFlow {
        let flow = try await authenticator.loginFlow(code: input.flow)
        return API.LoginFlow {
            $0.appName = flow.appName
            $0.address = flow.address
            $0.expires = flow.expires
        }
    }

    private func approveLoginFlow(_ input: API.ApproveLoginFlow, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.approveLoginFlow(
            code: input.flow, confirmation: Confirmation(input.confirmation), for: call.caller)
        return API.NoContent()
    }
}
