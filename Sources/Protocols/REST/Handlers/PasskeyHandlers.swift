internal import APIModel
internal import Identity

// Handlers for passkeys.
extension RESTService {
    static let passkeyRoutes = [
        Route(beginPasskeyLogin), Route(confirmWithPasskey), Route(finishPasskeyLogin),
        Route(beginAddingPasskey), Route(addPasskey), Route(removePasskey),
    ]

    private func beginPasskeyLogin(_: API.BeginPasskeyLogin, _ call: APICall) async throws
        -> API.PasskeyChallenge
    {
        let challenge = try await authenticator.beginPasskeyLogin(for: call.caller)
        return API.PasskeyChallenge { $0.challenge = challenge }
    }

    private func confirmWithPasskey(_: API.ConfirmWithPasskey, _ call: APICall) async throws
        -> API.PasskeyChallenge
    {
        let challenge = try await authenticator.beginPasskeyLogin(for: call.caller)
        return API.PasskeyChallenge { $0.challenge = challenge }
    }

    private func finishPasskeyLogin(_ input: API.FinishPasskeyLogin, _ call: APICall) async throws
        -> API.FinishedLogin
    {
        if input.usesCookie { try SessionCookie.requireSameOrigin(call.request) }
        let response = PasskeyResponse(
            credentialID: input.credentialID, clientData: input.clientData,
            authenticatorData: input.authenticatorData)
        let session = try await authenticator.finishPasskeyLogin(
            response, account: UInt64(input.account) ?? 0, signature: input.signature,
            clientName: input.clientName, for: call.caller)
        return await finishedLogin(session, usesCookie: input.usesCookie, call)
    }

    private func beginAddingPasskey(_ input: API.BeginAddingPasskey, _ call: APICall) async throws
        -> API.PasskeyChallenge
    {
        let challenge = try await authenticator.beginAddingPasskey(
            for: call.caller)
        return API.PasskeyChallenge { $0.challenge = challenge }
    }

    private func addPasskey(_ input: API.AddPasskey, _ call: APICall) async throws {
        let response = PasskeyResponse(
            credentialID: input.credentialID, clientData: input.clientData,
            authenticatorData: input.authenticatorData)
        try await authenticator.addPasskey(
            input.name, response, publicKey: input.publicKey, for: call.caller)
    }

    private func removePasskey(_ input: API.RemovePasskey, _ call: APICall) async throws {
        try await authenticator.removePasskey(
            input.id, for: call.caller)
    }
}
