internal import APIModel
internal import HTTP
internal import Identity
internal import JSON

// Handlers for single sign-on.
extension RESTService {
    static let singleSignOnRoutes = [
        Route(beginProviderLogin), Route(confirmWithProvider), Route(beginLinking),
        Route(finishProviderLogin), Route(unlinkIdentity), Route(responding: backChannelLogOut),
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

    private func unlinkIdentity(_ input: API.UnlinkIdentity, _ call: APICall) async throws {
        try await authenticator.unlinkIdentity(
            for: call.caller)
    }

    private func backChannelLogOut(_: API.BackChannelLogOut, _ call: APICall) async throws
        -> Response
    {
        let body = try await call.readBody(isAnonymous: true, authenticator)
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
