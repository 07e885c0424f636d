/// A session with a group, which tracks the sequence numbers of the commands in flight.
package struct CommandSession: Equatable, Sendable {
    /// A group remembers its answers to this many commands of a session. So the sequence numbers in
    /// flight never span a wider range.
    package static let windowCount: UInt64 = 64
    /// A session without commands expires after an hour, or after five minutes in a group with very
    /// many sessions. Opening a new one costs one round trip.
    static let idleMax = Duration.seconds(240)

    let name: UInt64
    private(set) var usedAt: Duration
    /// The lowest sequence number that may be in flight.
    private var first: UInt64 = 1
    private var next: UInt64 = 1
    /// Bit n is set when the command `first + n` has finished.
    private var finishedMask: UInt64 = 0

    package init(name: UInt64, at now: Duration) {
        self.name = name
        usedAt = now
    }

    /// Allocates the next sequence number; nil while the window is full.
    package mutating func takeNumber(at now: Duration) -> UInt64? {
        guard next - first < Self.windowCount else { return nil }
        usedAt = now
        defer { next += 1 }
        return next
    }

    /// Marks a sequence number as finished. No request is sent with it again.
    package mutating func end(_ number: UInt64) {
        finishedMask |= 1 << (number - first)
        while finishedMask & 1 == 1 {
            finishedMask >>= 1
            first += 1
        }
    }
}
