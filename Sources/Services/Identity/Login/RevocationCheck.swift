internal import Schema
internal import World

/// Ends a long response once the caller's token is revoked, or its account is disabled.
///
/// It identifies the token by its number, which stays the same when a session is refreshed.
package struct RevocationCheck {
    private static let interval = Duration.seconds(5)
    private static let timeout = Duration.seconds(1)

    private let authenticator: Authenticator
    private let account: UInt64
    private let token: UInt64
    private var due: Instant

    /// Returns nil for a caller without a token.
    package init?(of caller: Caller, _ authenticator: Authenticator) {
        guard let token = caller.token else { return nil }
        self.authenticator = authenticator
        self.token = token.number
        account = caller.account.rawValue
        due = authenticator.clock.now() + Self.interval
    }

    /// Queries the control group every few seconds. If it doesn't answer, the response continues.
    package mutating func runIfDue() async throws {
        guard authenticator.clock.now() >= due else { return }
        if (try? await isValid()) == false { throw Authenticator.unauthorized }
        due = authenticator.clock.now() + Self.interval
    }

    private func isValid() async throws -> Bool {
        guard case .account(let found) = try await ask(.account(AccountQuery(account: account))),
            found.account.row.status == .active,
            case .accountTokens(let list) = try await ask(
                .accountTokens(AccountTokensQuery(account: account)))
        else { return false }
        return list.tokens.contains { $0.token == token }
    }

    private func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await authenticator.directory.ask(
            question, until: authenticator.clock.now() + Self.timeout)
    }
}
