internal import Coding
internal import Control
package import Crypto
internal import Schema

/// A browser that has subscribed to an account's notifications.
package struct PushRecipient: Sendable {
    package let account: AccountID
    package let endpoint: PushEndpoint
    /// The browser's public key and authentication secret (RFC 8291).
    package let key: [UInt8]
    package let secret: [UInt8]
    let session: UInt64
}

// Sessions subscribe their browsers to web push. `Control` has the rules for storing that.
extension PushSubscriptions {
    /// The key that identifies the cluster to push services (RFC 8292). It is derived from the key
    /// that all gateways share, and is never stored.
    package func pushKey() async throws -> PrivateKey {
        var scalar = try await authenticator.sealer().code(of: [Array("web push".utf8)]).array
        // This keeps the scalar below the order of the curve.
        scalar[0] &= 0x7f
        return try PrivateKey(p256Scalar: scalar)
    }

    /// Returns the public key that browsers subscribe with, and the endpoint of the caller's
    /// session. The key is nil if web push is turned off.
    package func pushStatus(for caller: Caller) async throws -> (key: String?, endpoint: String?) {
        guard try await isPushEnabled() else { return (nil, nil) }
        let own = try await pushRecipients(of: caller.account).first {
            $0.session == caller.token?.number
        }
        return (Base64URL.encode(try await pushKey().p256Point()), own?.endpoint.url)
    }

    /// Replaces the subscription of the caller's session. The keys are in Base64URL.
    package func subscribeToPush(
        at endpoint: String, key: String, secret: String, for caller: Caller
    ) async throws {
        try await setPushSubscription(for: caller) {
            guard try await isPushEnabled() else {
                throw ServiceError(
                    .forbidden, "push_disabled",
                    "web push is turned off; an administrator can set `push.enabled`")
            }
            func invalid(_ text: String) -> ServiceError {
                ServiceError(.invalid, "subscription_invalid", text)
            }
            guard PushEndpoint(endpoint) != nil else {
                throw invalid("`endpoint` must be an HTTPS URL of at most 2048 characters")
            }
            guard let key = Base64URL.decode(key), (try? PublicKey(p256Point: key)) != nil else {
                throw invalid("`p256dh` must be an uncompressed point on P-256, in Base64URL")
            }
            guard let secret = Base64URL.decode(secret), secret.count == 16 else {
                throw invalid("`auth` must be 16 bytes in Base64URL")
            }
            return PushSubscription(endpoint: endpoint, key: key, secret: secret)
        }
    }

    /// Succeeds also if the caller's session has no subscription.
    package func unsubscribeFromPush(for caller: Caller) async throws {
        try await setPushSubscription(for: caller) { nil }
    }

    /// Lists the subscriptions of an active account's sessions.
    package func pushRecipients(of account: AccountID) async throws -> [PushRecipient] {
        let number = account.rawValue
        guard
            try await self.authenticator.account(AccountQuery(account: number))?.account.row.status
                == .active,
            case .accountTokens(let found) = try await authenticator.query(
                .accountTokens(AccountTokensQuery(account: number)))
        else { return [] }
        return found.tokens.compactMap { session in
            guard let push = session.row.push, let endpoint = PushEndpoint(push.endpoint),
                session.row.expires ?? .max > authenticator.now
            else { return nil }
            return PushRecipient(
                account: account, endpoint: endpoint, key: push.key, secret: push.secret,
                session: session.token)
        }
    }

    /// Removes a subscription that its push service no longer knows, unless it has been replaced.
    package func remove(_ recipient: PushRecipient) async throws {
        let set = SetPushSubscription(
            account: recipient.account.rawValue, session: recipient.session,
            expectedEndpoint: recipient.endpoint.url)
        _ = try await authenticator.command(.setPushSubscription(set), from: .cluster)
    }

    private func isPushEnabled() async throws -> Bool {
        try await authenticator.settings()[.pushEnabled]
    }

    private func setPushSubscription(
        for caller: Caller, to subscription: () async throws -> PushSubscription?
    ) async throws {
        let session = try caller.session()
        do {
            _ = try await authenticator.command(from: .user(caller), request: caller.request) {
                .setPushSubscription(
                    SetPushSubscription(
                        account: caller.account.rawValue, session: session.number,
                        subscription: try await subscription()))
            }
        } catch let error as ControlError where error.code == .noAccountToken {
            throw Authenticator.unauthorized
        }
    }
}
