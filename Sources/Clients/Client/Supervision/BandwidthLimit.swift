internal import Glibc
internal import Synchronization

/// Limits the bytes per second of all connections that share it, by making their threads sleep.
package final class BandwidthLimit: Sendable {
    private let bytesPerSecond: Int
    /// When the bytes that have been taken so far are paid for.
    private let paid = Mutex(ContinuousClock.now)

    /// An idle limit saves up the bytes of this much time.
    private static let burstTime = Duration.milliseconds(100)

    package init(bytesPerSecond: Int) { self.bytesPerSecond = max(1, bytesPerSecond) }

    /// Waits until some of the bytes may pass, and returns their number. The portions are small, so
    /// that a short request never waits long behind a large one.
    func take(upTo byteCount: Int) -> Int {
        let portion = min(byteCount, max(1, bytesPerSecond / 50))
        take(portion)
        return portion
    }

    /// Waits until the bytes may pass.
    func take(_ byteCount: Int) {
        let now = ContinuousClock.now
        let end = paid.withLock { paid in
            paid = max(paid, now - Self.burstTime) + .seconds(byteCount) / bytesPerSecond
            return paid
        }
        while case let left = ContinuousClock.now.duration(to: end), left > .zero {
            usleep(UInt32(min(left / .microseconds(1), 500_000)) + 1)
        }
    }
}
