internal import Platform
internal import Synchronization
internal import World

/// Measures the gaps without a successful write while a majority was healthy.
///
/// The load updates it with each acknowledged write, and the fault injector with each fault.
final class WriteOutageTracker: Sendable {
    struct WriteOutage: Equatable, Sendable {
        let end: Instant
        let time: Duration
    }

    private struct State {
        var isCounting = false
        var last = Instant(nanoseconds: 0)
        /// The longest gaps, longest first; at most `gapCountMax`.
        var gaps: [WriteOutage] = []
        var writeCount = 0

        /// The gaps, including the current one since `last` if gaps are being counted.
        func gaps(at now: Instant) -> [WriteOutage] {
            guard isCounting, now > last else { return gaps }
            let all = gaps + [WriteOutage(end: now, time: now - last)]
            return Array(all.sorted { $0.time > $1.time }.prefix(WriteOutageTracker.gapCountMax))
        }
    }

    /// The number of gaps to keep: enough to see whether the longest gap is an outlier.
    static let gapCountMax = 5

    private let clock: any Clock
    private let state = Mutex(State())

    init(by clock: any Clock = SystemClock.shared) {
        self.clock = clock
    }

    func wrote() {
        let now = clock.now()
        state.withLock { state in
            state.gaps = state.gaps(at: now)
            state.last = now
            state.writeCount += 1
        }
    }

    /// Sets whether writes are expected to succeed from now on.
    func count(_ isCounting: Bool) {
        let now = clock.now()
        state.withLock { state in
            guard state.isCounting != isCounting else { return }
            state.gaps = state.gaps(at: now)
            state.isCounting = isCounting
            state.last = now
        }
    }

    /// The longest gaps so far, longest first.
    var gaps: [WriteOutage] {
        let now = clock.now()
        return state.withLock { $0.gaps(at: now) }
    }

    var longestGap: Duration { gaps.first?.time ?? .zero }
    var writeCount: Int { state.withLock { $0.writeCount } }
}
