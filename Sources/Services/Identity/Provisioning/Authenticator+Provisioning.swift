internal import Accounts
internal import Schema
internal import World

// The token with which an identity provider manages accounts and groups. There is at most one.
extension Authenticator {
    /// Replaces the token.
    package func createProvisioningToken(for caller: Caller)
        async throws -> String
    {
        try caller.requireAdministrator()
        let token = try BearerToken.draw(from: random.bytes)
        let request = try caller.request?.keeping(token.text)
        let answer = try await command(from: .administrator(caller), request: request) {
            return .provision(Provision(step: .setToken(SetProvisioningToken(hash: token.hash))))
        }
        return try request?.secret(in: answer.memo) ?? token.text
    }

    package func revokeProvisioningToken(for caller: Caller) async throws {
        try caller.requireAdministrator()
        _ = try await command(
            .provision(Provision(step: .setToken(SetProvisioningToken()))),
            from: .administrator(caller), request: caller.request)
    }
}
