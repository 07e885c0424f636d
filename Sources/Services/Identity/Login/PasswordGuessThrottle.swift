internal import Synchronization
internal import World

/// Limits how fast passwords can be guessed at this gateway.
///
/// An attempt counts as soon as it is admitted, so parallel attempts can't overtake the count. It is
/// given back unless the guess was wrong.
final class PasswordGuessThrottle: Sendable {
    enum Key: Hashable {
        /// Password attempts from one network, for any account.
        case logins(network: String)
        /// Password attempts from one network, for any public link.
        case links(network: String)
        /// Password attempts for one public link, from anywhere. The link is identified by the hash
        /// of its code.
        case link([UInt8])
        /// The links for a new password that anyone requests for one account.
        case resets(UInt64)
        /// One user's changes of their name, address or search language.
        case changes(UInt64)

        /// The token bucket's size and refill interval. A link's bucket is larger than a network's
        /// and refills as fast, so one network can't empty it.
        fileprivate var limit: (size: Int, interval: Duration) {
            switch self {
            case .logins: (10, .seconds(2))
            case .links: (10, .seconds(10))
            case .link: (100, .seconds(10))
            case .resets: (3, .seconds(1_200))
            case .changes: (6, .seconds(600))
            }
        }
    }

    private let clock: any Clock
    private let buckets = Mutex(TokenBuckets<Key>(countMax: 10_000))

    init(clock: any Clock) { self.clock = clock }

    /// Counts a password attempt against all the keys' limits, or throws and counts it against
    /// none.
    func admit(_ keys: [Key]) throws {
        let now = clock.now()
        for (index, key) in keys.enumerated() {
            let (size, interval) = key.limit
            if buckets.withLock({ $0.take(key, size: size, interval: interval, at: now) }) {
                continue
            }
            giveBack(Array(keys[..<index]))
            var text = "there were too many wrong passwords; try again in a few seconds"
            if case .changes = key { text = "there were too many changes; try again in 10 minutes" }
            throw ServiceError(.tooManyRequests, "too_many_attempts", text)
        }
    }

    func giveBack(_ keys: [Key]) {
        buckets.withLock { buckets in
            for key in keys { buckets.giveBack(key, interval: key.limit.interval) }
        }
    }
}
