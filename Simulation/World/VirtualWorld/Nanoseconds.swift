internal import World

// The standard library converts durations with 128-bit arithmetic in software. Every event needs
// several conversions, so the virtual world uses these equivalents.
extension Duration {
    init(wholeNanoseconds count: Int64) {
        self.init(attoseconds: Int128(count) &* 1_000_000_000)
    }

    var wholeNanoseconds: Int64 {
        Int64(exactly: attoseconds).map { $0 / 1_000_000_000 } ?? nanoseconds
    }
}

extension Instant {
    func adding(nanoseconds count: Int64) -> Instant {
        Instant(nanoseconds: nanoseconds &+ UInt64(bitPattern: count))
    }

    func adding(_ duration: Duration) -> Instant { adding(nanoseconds: duration.wholeNanoseconds) }
}
