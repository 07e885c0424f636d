internal import Synchronization
internal import World

/// Counts people's requests at a node, so that upkeep can give way to them. Used from any thread.
package final class Demand: Sendable {
    /// Requests within a second that make a node busy. A few clients that poll stay below it.
    private static let requestCountMin = 10
    /// How long a node counts as busy after that. Longer than the pause between two slow copies.
    static let busyTime = Duration.seconds(5)
    /// Between two slices of a chunk that upkeep reads or writes on a busy node.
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

    func slowsDown(_ purpose: ReadPurpose) -> Bool { purpose == .upkeep && isBusy }
}

/// The reason for reading a chunk. It decides whether the read gives way to people's requests.
enum ReadPurpose {
    case request
    /// Repair, verification or a move: slow while the node is busy.
    case upkeep
    /// Repair of a chunk with one copy left: never slowed down.
    case lastCopy
}
