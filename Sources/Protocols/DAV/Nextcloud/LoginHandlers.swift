internal import HTTP
internal import Identity
internal import JSON

// The app's side of Nextcloud's login flow v2. The consent screen is part of the web page.
extension DAVService {
    func beginLogin(_ call: DAVCall) async throws -> Response {
        let (pollToken, code) = try await authenticator.beginLoginFlow(
            appName: call.request.header("User-Agent") ?? "", for: call.caller)
        let site = call.origin.url
        let poll: JSONValue.Content = .members([
            "token": .string(pollToken), "endpoint": .string("\(site)/login/v2/poll"),
        ])
        // Browsers don't send a fragment, so the code reaches no access log.
        return .json(.members(["poll": poll, "login": .string("\(site)/authorize#\(code)")]))
    }

    func pollLogin(_ call: DAVCall) async throws -> Response {
        let pollToken = try await readFields(call).required("token")
        let login = try await authenticator.redeemLoginFlow(pollToken: pollToken, for: call.caller)
        // Waiting is normal. A thrown error would count as a refusal, and slow the app down.
        guard let login else { return .json(.array([]), status: 404) }
        return .json(
            .members([
                "server": .string(call.origin.url), "loginName": .string(login.userName),
                "appPassword": .string(login.token),
            ]))
    }
}
