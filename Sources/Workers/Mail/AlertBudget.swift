package import Identity
internal import Synchronization
package import World

/// Limits the security alerts that a gateway mails to each account. Thread-safe.
///
/// A drive's own limit counts only its latest notifications, so newer ones can hide the alerts.
/// Without this limit, one account could use up what the mail server allows the whole cluster.
package final class AlertBudget: Sendable {
    /// A drive's ten alerts an hour fit, also after the mail server was down for two hours.
    private static let countMax = 20
    private static let interval = Duration.seconds(360)

    private let buckets = Mutex(TokenBuckets<AccountID>(countMax: 10_000))

    package init() {}

    /// Calls `send` unless the account has had too many alerts. A failed attempt costs nothing.
    package func spend(for account: AccountID, at now: Instant, _ send: () async throws -> Void)
        async rethrows
    {
        let isAllowed = buckets.withLock {
            $0.take(account, size: Self.countMax, interval: Self.interval, at: now)
        }
        guard isAllowed else { return }
        do { try await send() } catch {
            buckets.withLock { $0.giveBack(account, interval: Self.interval) }
            throw error
        }
    }
}
