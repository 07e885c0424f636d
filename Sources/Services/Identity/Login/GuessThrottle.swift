internal import Synchronization
internal import World

/// Limits how fast passwords can be guessed at this gateway.
///
/// An attempt counts as soon as it is admitted, so parallel attempts can't overtake the count. It is
/// given back unless the guess was wrong.
final class GuessThrottle: Sendable {
    enum Key: Hashable {
        /// Attempts from a network at any account.
        case logins(network: String)
        /// Attempts from a network at any link.
        case links(network: String)
        /// Attempts at one link from anywhere. The link is named by the hash of its code.
        case link([UInt8])

        /// One network can't empty a link's bucket, which is larger and refills as fast.
        fileprivate var limit: (size: Int, interval: Duration) {
            switch self {
            case .logins: (10, .seconds(2))
            case .links: (10, .seconds(10))
            case .link: (100, .seconds(10))
            }
        }
    }

    private let clock: any Clock
    private let buckets = Mutex(TokenBuckets<Key>(countMax: 10_000))

    init(clock: any Clock) { self.clock = clock }

    /// Counts an attempt for all keys, or for none.
    func admit(_ keys: [Key]) throws {
        let now = clock.now()
        for (index, key) in keys.enumerated() {
            let (size, interval) = key.limit
            if buckets.withLock({ $0.take(key, size: size, interval: interval, at: now) }) {
                continue
            }
            giveBack(Array(keys[..<index]))
            throw ServiceError(
                .tooManyRequests, "too_many_attempts",
                "there were too many wrong passwords; try again in a few seconds")
        }
    }

    func giveBack(_ keys: [Key]) {
        buckets.withLock { buckets in
            for key in keys { buckets.giveBack(key, interval: key.limit.interval) }
        }
    }
}
