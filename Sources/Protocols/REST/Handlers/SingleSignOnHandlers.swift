internal import APIModel
internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

// Handlers for single sign-on.
extension RESTService {
    static let singleSignOnRoutes = [
        Route(beginProviderLogin), Route(confirmWithProvider), Route(beginLinking),
        Route(finishProviderLogin), Route(unlinkIdentity), Route(getIdentityProvider),
        Route(setIdentityProvider), Route(removeIdentityProvider), Route(checkIdentityProvider),
        Route(responding: backChannelLogOut),
    ]

    private func beginProviderLogin(_: API.BeginProviderLogin, _ call: APICall) async throws
        -> API.ProviderRedirect
    {
        // A slow provider must not hold up the requests of users who are logged in.
        call.releaseRequestSlot()
        return API.ProviderRedirect(try await authenticator.beginProviderLogin(for: call.caller))
    }

    private func confirmWithProvider(_: API.ConfirmWithProvider, _ call: APICall) async throws
        -> API.ProviderRedirect
    {
        API.ProviderRedirect(try await authenticator.beginProviderLogin(for: call.caller))
    }

    private func beginLinking(_ input: API.BeginLinking, _ call: APICall) async throws
        -> API.ProviderRedirect
    {
        API.ProviderRedirect(
            try await authenticator.beginLinking(
                for: call.caller))
    }

    private func finishProviderLogin(_ input: API.FinishProviderLogin, _ call: APICall) async throws
        -> API.FinishedLogin
    {
        if input.usesCookie { try SessionCookie.requireSameOrigin(call.request) }
        call.releaseRequestSlot()
        let session = try await authenticator.finishProviderLogin(
            ticket: input.ticket, state: input.state, code: input.code,
            clientName: input.clientName, for: call.caller)
        return await finishedLogin(session, usesCookie: input.usesCookie, call)
    }

    private func unlinkIdentity(_ input: API.UnlinkIdentity, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.unlinkIdentity(
            for: call.caller)
        return API.NoContent()
    }

    private func getIdentityProvider(_: API.GetIdentityProvider, _ call: APICall) async throws
        -> API.IdentityProvider
    {
        let settings = try await authenticator.providerSettings(for: call.caller)
        return API.IdentityProvider {
            $0.issuer = settings.issuer
            $0.client = settings.client
            $0.label = settings.label
            $0.scopes = settings.scopes
            $0.subjectClaim = settings.subjectClaim
            $0.groupsClaim = settings.groupsClaim
            $0.administratorGroup = settings.administratorGroup
        }
    }

    private func setIdentityProvider(_ input: API.SetIdentityProvider, _ call: APICall) async throws
        -> API.NoContent
    {
        var settings = ProviderSettings()
        settings.issuer = input.issuer
        settings.client = input.client
        settings.label = input.label
        settings.scopes = input.scopes
        settings.subjectClaim = input.subjectClaim
        settings.groupsClaim = input.groupsClaim
        settings.administratorGroup = input.administratorGroup
        try await authenticator.setProvider(
            settings, secret: input.secret, for: call.caller)
        return API.NoContent()
    }

    private func removeIdentityProvider(_ input: API.RemoveIdentityProvider, _ call: APICall)
        async throws -> API.NoContent
    {
        try await authenticator.setProvider(
            nil, for: call.caller)
        return API.NoContent()
    }

    private func checkIdentityProvider(_: API.CheckIdentityProvider, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.checkProvider(for: call.caller)
        return API.NoContent()
    }

    private func backChannelLogOut(_: API.BackChannelLogOut, _ call: APICall) async throws
        -> Response
    {
        let body = try await call.readBody(
            isAnonymous: true, charging: authenticator.admission.memory)
        let form = Target("/?" + String(decoding: body, as: UTF8.self))
        call.releaseRequestSlot()
        try await authenticator.logOut(
            withProviderToken: form?.queryItem("logout_token") ?? "", for: call.caller)
        return .json(object([]))
    }
}

extension API.ProviderRedirect {
    fileprivate init(_ redirect: ProviderRedirect) {
        self.init()
        (url, ticket) = (redirect.url, redirect.ticket)
    }
}
