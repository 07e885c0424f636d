internal import Control
internal import Schema
internal import Synchronization
internal import World

/// Limits the rate of requests to this gateway for each account, or for each network if there is no
/// account.
///
/// Each caller has a token bucket that holds the requests of one minute and refills evenly.
final class RequestRateLimiter: Sendable {
    private struct State {
        /// The limits in requests per minute; 0 means unlimited.
        var limits: (account: UInt64, address: UInt64) = (0, 0)
        var readAt: Instant?
        var accounts = TokenBuckets<AccountID>(countMax: 100_000)
        var networks = TokenBuckets<String>(countMax: 100_000)
    }

    /// The time for which the settings are cached.
    private static let settingsTime = Duration.seconds(1)

    private let directory: UserDirectory
    private let clock: any Clock
    private let state = Mutex(State())

    init(_ directory: UserDirectory, clock: any Clock) {
        self.directory = directory
        self.clock = clock
    }

    func admit(_ account: AccountID, from address: String, limit: UInt32? = nil) async throws {
        await readSettingsIfOld()
        let now = clock.now()
        try state.withLock { state in
            let standard = account == .guest ? state.limits.address : state.limits.account
            let size = limit.map { Int($0) } ?? Int(clamping: standard)
            guard size > 0 else { return }
            let interval = Duration.nanoseconds(60_000_000_000 / size)
            let isAdmitted =
                account == .guest
                ? state.networks.take(network(of: address), size: size, interval: interval, at: now)
                : state.accounts.take(account, size: size, interval: interval, at: now)
            guard isAdmitted else {
                throw ServiceError(
                    .tooManyRequests, "too_many_requests",
                    "the limit is \(size) requests a minute; wait a moment, or ask an "
                        + "administrator to raise it")
            }
        }
    }

    /// Reloads the rate limit settings if they are stale. One request does so, while others
    /// continue with the cached values. The cached values also stay in force while the control
    /// group doesn't answer.
    private func readSettingsIfOld() async {
        let now = clock.now()
        let isOld = state.withLock { state in
            if let readAt = state.readAt, now - readAt < Self.settingsTime { return false }
            state.readAt = now
            return true
        }
        guard isOld else { return }
        let answer = try? await directory.ask(
            .settings(SettingsQuery()), until: now + Self.settingsTime)
        guard case .settings(let settings) = answer else { return }
        state.withLock { state in
            state.limits = (
                settings[.requestsOfAccount], settings[.requestsOfAddress]
            )
        }
    }
}
