internal import Control
internal import Schema
internal import Synchronization
internal import World

/// Limits the rate of requests to this gateway for each account, or for each address if there is no
/// account.
///
/// Each caller has a token bucket that holds the requests of one minute and refills evenly.
final class RequestRateLimiter: Sendable {
    private struct State {
        /// The limits in requests per minute; 0 means unlimited.
        var limits: (account: UInt64, address: UInt64) = (0, 0)
        var readAt: Instant?
        /// The time at which each bucket is full again.
        var fullAt: [ClientID: Instant] = [:]
    }

    private static let period = Duration.seconds(60)
    /// The time for which the settings are cached.
    private static let settingsTime = Duration.seconds(1)
    /// With more callers, the buckets of addresses are dropped.
    private static let callerCountMax = 100_000

    private let logins: Authenticator
    private let state = Mutex(State())

    init(_ logins: Authenticator) { self.logins = logins }

    func admit(_ caller: ClientID) async throws {
        try await readSettingsIfOld()
        let now = logins.clock.now()
        try state.withLock { state in
            let limit =
                if case .account = caller { state.limits.account } else { state.limits.address }
            guard limit > 0 else { return }
            if state.fullAt.count >= Self.callerCountMax {
                state.fullAt = state.fullAt.filter { caller, fullAt in
                    if case .account = caller { fullAt > now } else { false }
                }
            }
            let fullAt = max(state.fullAt[caller] ?? now, now) + Self.period / limit
            guard fullAt - now <= Self.period else {
                throw ServiceError(
                    .tooManyRequests, "too_many_requests",
                    "the limit is \(limit) requests a minute; wait a moment, or ask an "
                        + "administrator to raise it")
            }
            state.fullAt[caller] = fullAt
        }
    }

    /// One request reloads the settings, while other requests continue with the cached values.
    private func readSettingsIfOld() async throws {
        let now = logins.clock.now()
        let isOld = state.withLock { state in
            if let readAt = state.readAt, now - readAt < Self.settingsTime { return false }
            state.readAt = now
            return true
        }
        guard isOld else { return }
        let settings = try await logins.settings()
        state.withLock { state in
            state.limits = (
                settings[.requestsOfAccount].number ?? 0, settings[.requestsOfAddress].number ?? 0
            )
        }
    }
}
