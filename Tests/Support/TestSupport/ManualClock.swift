internal import Synchronization
package import World

/// A clock that advances only when the test advances it.
package final class ManualClock: Clock {
    private let start: Int64
    private let passed = Atomic<UInt64>(0)

    /// - Parameter wall: the wall clock's initial time, in nanoseconds since 1970.
    package init(wall start: Int64 = 0) {
        self.start = start
    }

    package func advance(by duration: Duration) {
        passed.wrappingAdd(UInt64(duration.nanoseconds), ordering: .relaxed)
    }

    package func now() -> Instant {
        Instant(nanoseconds: passed.load(ordering: .relaxed))
    }

    package func wallTime() -> WallTime {
        WallTime(nanosecondsSince1970: start + Int64(passed.load(ordering: .relaxed)))
    }
}
