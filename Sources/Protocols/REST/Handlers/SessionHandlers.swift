internal import APIModel
internal import Identity

// Handlers that all ways of logging in share.
extension RESTService {
    static let sessionRoutes = [
        Route(getLoginOptions), Route(getLoginMethods), Route(refreshSession),
    ]

    private func getLoginOptions(_: API.GetLoginOptions, _: APICall) async throws
        -> API.LoginOptions
    {
        let options = try await authenticator.loginOptions()
        return API.LoginOptions {
            $0.url = options.url
            $0.provider = options.provider
            $0.isProviderRequired = options.isProviderRequired
            $0.offersPasskeys = options.offersPasskeys
            $0.offersReset = options.offersReset
        }
    }

    private func getLoginMethods(_: API.GetLoginMethods, _ call: APICall) async throws
        -> API.LoginMethods
    {
        let methods = try await authenticator.loginMethods(for: call.caller)
        return API.LoginMethods {
            $0.hasPassword = methods.hasPassword
            $0.isLinked = methods.isLinked
            $0.passkeys = methods.passkeys.map { API.Passkey($0) }
        }
    }

    private func refreshSession(_: API.RefreshSession, _ call: APICall) async throws -> API.Session
    {
        let credentials = try Credentials(of: call.request, from: call.origin)
        let session = try await authenticator.refreshSession(
            for: call.caller, presenting: credentials)
        return await hand(over: session, usesCookie: credentials.isTokenImplicit, call)
    }

    func finishedLogin(_ session: Session?, usesCookie: Bool, _ call: APICall) async
        -> API.FinishedLogin
    {
        var login = API.FinishedLogin()
        if let session { login.session = await hand(over: session, usesCookie: usesCookie, call) }
        return login
    }
}

extension API.Passkey {
    fileprivate init(_ passkey: PasskeyInfo) {
        self.init()
        (id, name, created, used) = (passkey.id, passkey.name, passkey.created, passkey.used)
    }
}
