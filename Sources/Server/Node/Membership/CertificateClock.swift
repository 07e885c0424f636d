internal import Platform
internal import Synchronization
internal import World

/// The clock by which a node issues, renews and checks certificates. It is the machine's until the
/// node has started, and then its `MajorityClock`.
final class CertificateClock: Clock {
    private let source = Mutex<any Clock>(SystemClock.shared)

    func follow(_ clock: any Clock) { source.withLock { $0 = clock } }

    func now() -> Instant { SystemClock.shared.now() }
    func wallTime() -> WallTime { source.withLock { $0.wallTime() } }
}
