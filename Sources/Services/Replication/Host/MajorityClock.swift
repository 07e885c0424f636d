internal import Synchronization
package import World

/// This machine's clock. If most nodes disagree with it, it shows their date instead.
///
/// Unlike a group's time, it also goes back. So it suits one-time codes and signatures.
package final class MajorityClock: Clock {
    private let machine: any Clock
    private let tolerance: Int64
    /// See `ClusterClock.plausibleDates`.
    let plausibleDates = Mutex<ClosedRange<Int64>?>(nil)

    init(_ machine: any Clock, tolerance: Duration) {
        (self.machine, self.tolerance) = (machine, tolerance.nanoseconds)
    }

    package func now() -> Instant { machine.now() }

    package func wallTime() -> WallTime {
        let own = machine.wallTime()
        guard let range = plausibleDates.withLock({ $0 }) else { return own }
        let (date, now) = (own.nanosecondsSince1970, Int64(now().nanoseconds))
        let nearest = min(max(date, now + range.lowerBound), now + range.upperBound)
        return abs(nearest - date) > tolerance ? WallTime(nanosecondsSince1970: nearest) : own
    }
}
