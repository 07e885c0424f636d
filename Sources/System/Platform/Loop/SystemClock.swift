internal import Glibc
package import World

/// The kernel's clocks; reading one costs no system call.
package final class SystemClock: Clock {
    package static let shared = SystemClock()

    private init() {}

    package func now() -> Instant {
        // This clock keeps running while the machine is suspended. A lease must not last longer
        // here than on the other machines.
        Instant(nanoseconds: UInt64(Self.nanoseconds(of: CLOCK_BOOTTIME)))
    }

    package func wallTime() -> WallTime {
        WallTime(nanosecondsSince1970: Self.nanoseconds(of: CLOCK_REALTIME))
    }

    static func nanoseconds(of clock: clockid_t) -> Int64 {
        var time = timespec()
        unsafe clock_gettime(clock, &time)
        return Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec)
    }
}
