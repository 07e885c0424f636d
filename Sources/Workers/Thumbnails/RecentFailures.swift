internal import World

/// Remembers for an hour why renderings have failed, so that a bad file isn't rendered repeatedly.
struct RecentFailures<Key: Hashable> {
    private static var lifetime: Duration { .seconds(3_600) }
    private static var countMax: Int { 10_000 }

    private var failures: [Key: (error: any Error, end: Instant)] = [:]

    mutating func record(_ error: any Error, of key: Key, at now: Instant) {
        if failures.count >= Self.countMax { failures.remove(at: failures.startIndex) }
        failures[key] = (error, now + Self.lifetime)
    }

    /// Throws the error of a recent failure again.
    func check(_ key: Key, at now: Instant) throws {
        if let failure = failures[key], now < failure.end { throw failure.error }
    }
}
