internal import Synchronization
internal import World

/// Measures the rate of user requests on a node, so that maintenance can yield to them.
/// Thread-safe.
package final class ForegroundLoad: Sendable {
    /// The requests per second that make a node busy. A few polling clients stay below this.
    private static let requestCountMin = 10
    /// How long a node counts as busy after its request rate was high. This is longer than the
    /// pause between two throttled transfers.
    static let busyTime = Duration.seconds(5)
    /// The pause between two slices of a maintenance read or write on a busy node.
    static let slicePause = Duration.milliseconds(10)

    private struct State {
        var requestCount = 0
        var countedUntil = Instant(nanoseconds: 0)
        var busyUntil = Instant(nanoseconds: 0)
    }

    private let clock: any Clock
    private let state = Mutex(State())

    init(by clock: any Clock) { self.clock = clock }

    package func countRequest() {
        // Background reads, such as those of the indexer, must not make it yield to itself.
        guard LastUse.isRecorded else { return }
        let now = clock.now()
        state.withLock { state in
            if now >= state.countedUntil {
                (state.requestCount, state.countedUntil) = (0, now + .seconds(1))
            }
            state.requestCount += 1
            if state.requestCount >= Self.requestCountMin { state.busyUntil = now + Self.busyTime }
        }
    }

    var isBusy: Bool { clock.now() < state.withLock { $0.busyUntil } }

    func throttles(_ purpose: ReadPurpose) -> Bool { purpose == .maintenance && isBusy }
}

/// The reason for reading a chunk. It decides whether the read yields to user requests.
enum ReadPurpose {
    case request
    /// Repair, scrub or rebalancing: throttled while the node is busy.
    case maintenance
    /// Repair of a chunk with one replica left: never throttled.
    case lastCopy
}
