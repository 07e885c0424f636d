package import World

/// Determines when a node renews its certificate: after two thirds of its lifetime, which leaves a
/// third for retries. A certificate that isn't valid yet is also renewed, because it was issued
/// while a clock was ahead.
package struct CertificateRenewalTimes: Equatable, Sendable {
    package let begin: WallTime
    package let renewal: WallTime
    package let end: WallTime

    /// The CA backdates certificates by `leeway`, for nodes whose clocks are behind.
    package init(from begin: WallTime, to end: WallTime, leeway: Duration) {
        self.begin = begin
        self.end = end
        let made = begin.nanosecondsSince1970 + leeway.nanoseconds
        renewal = WallTime(
            nanosecondsSince1970: made + (end.nanosecondsSince1970 - made) / 3 * 2)
    }

    package func isGood(at date: WallTime) -> Bool { begin <= date && date <= end }
    package func isDue(at date: WallTime) -> Bool { date < begin || date >= renewal }
}

/// Schedules a node's requests for a new certificate until it has one. The less time is left, the
/// more often it retries, but at most once a second.
package struct CertificateRenewalScheduler: Sendable {
    package var age: CertificateRenewalTimes
    private var next = Instant(nanoseconds: 0)

    package init(_ age: CertificateRenewalTimes) { self.age = age }

    /// Whether to attempt a renewal now.
    package mutating func begins(at now: Instant, _ date: WallTime) -> Bool {
        guard age.isDue(at: date), now >= next else { return false }
        let rest =
            age.isGood(at: date)
            ? age.end.nanosecondsSince1970 - age.renewal.nanosecondsSince1970 : 0
        next = now + max(.seconds(1), min(.nanoseconds(rest / 20), .seconds(3600)))
        return true
    }
}
