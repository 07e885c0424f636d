package import World

/// A token bucket for each key, in bounded memory.
package struct TokenBuckets<Key: Hashable & Sendable>: Sendable {
    /// The time at which each bucket is full again. A key without an entry has a full bucket.
    private var fullAt: [Key: Instant] = [:]
    private let countMax: Int

    package init(countMax: Int) { self.countMax = countMax }

    /// Takes a token if there is one. The bucket holds `size` tokens, and gains one per `interval`.
    package mutating func take(_ key: Key, size: Int, interval: Duration, at now: Instant) -> Bool {
        let next = max(fullAt[key] ?? now, now) + interval
        guard next - now <= interval * size else { return false }
        if fullAt[key] == nil, fullAt.count >= countMax { forgetFullest(at: now) }
        fullAt[key] = next
        return true
    }

    package mutating func giveBack(_ key: Key, interval: Duration) {
        fullAt[key] = fullAt[key].map { $0 + (.zero - interval) }
    }

    /// Drops at least half of the buckets. The emptiest stay, so a flood of new keys can't refill them.
    private mutating func forgetFullest(at now: Instant) {
        let limit = max(now, fullAt.values.sorted()[fullAt.count / 2])
        fullAt = fullAt.filter { $0.value > limit }
    }
}
