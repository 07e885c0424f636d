/// A point in time on one machine's monotonic clock. It is unrelated to the date, and can't be
/// compared with another machine's instants.
package struct Instant: Comparable, Hashable, Sendable {
    /// The time since the clock's arbitrary origin.
    package var nanoseconds: UInt64

    package init(nanoseconds: UInt64) {
        self.nanoseconds = nanoseconds
    }

    package static func < (left: Instant, right: Instant) -> Bool {
        left.nanoseconds < right.nanoseconds
    }

    package static func + (instant: Instant, duration: Duration) -> Instant {
        Instant(nanoseconds: instant.nanoseconds &+ UInt64(bitPattern: duration.nanoseconds))
    }

    package static func - (later: Instant, earlier: Instant) -> Duration {
        .nanoseconds(Int64(bitPattern: later.nanoseconds &- earlier.nanoseconds))
    }
}

/// The date and time by this machine's clock. It may jump in both directions, so correctness must
/// not depend on it.
package struct WallTime: Comparable, Hashable, Sendable {
    package var nanosecondsSince1970: Int64

    package init(nanosecondsSince1970: Int64) {
        self.nanosecondsSince1970 = nanosecondsSince1970
    }

    package static func < (left: WallTime, right: WallTime) -> Bool {
        left.nanosecondsSince1970 < right.nanosecondsSince1970
    }
}

package protocol Clock: AnyObject, Sendable {
    func now() -> Instant
    func wallTime() -> WallTime
}

extension Duration {
    /// The duration in whole nanoseconds, rounded towards zero. Up to 292 years fit.
    package var nanoseconds: Int64 {
        // Up to nine seconds need no division of 128 bits.
        if let short = Int64(exactly: attoseconds) { return short / 1_000_000_000 }
        return Int64(attoseconds / 1_000_000_000)
    }
}
