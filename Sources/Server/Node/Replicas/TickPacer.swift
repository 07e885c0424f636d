internal import Synchronization
package import World

/// Paces a node's periodic tasks by the ticks of its `ReplicaHost`, so that they need no timers.
///
/// An idle host ticks rarely, and the tasks then run less often. Any change of a group or a
/// connection wakes the host, so the tasks notice it as soon as on a busy node.
package final class TickPacer: Sendable {
    private struct State {
        var numberLast: UInt64 = 0
        var waiters: [(number: UInt64, since: Instant, task: CheckedContinuation<Void, Never>)] = []
    }

    /// The shortest pauses. A pause lasts until the first tick after that time.
    package static let pauseWhenAwake = Duration.milliseconds(150)
    package static let pauseWhenIdle = Duration.milliseconds(500)

    private let clock: any Clock
    private let state = Mutex(State())

    package init(by clock: any Clock) { self.clock = clock }

    package var waitingCount: Int { state.withLock { $0.waiters.count } }

    /// Waits for the task's next turn, or until the task is cancelled.
    package func pause() async {
        let since = clock.now()
        let number = state.withLock { state in
            state.numberLast += 1
            return state.numberLast
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { task in
                state.withLock { $0.waiters.append((number, since, task)) }
                if Task.isCancelled { resume { other, _ in other == number } }
            }
        } onCancel: {
            resume { other, _ in other == number }
        }
    }

    package func ticked(isIdle: Bool) {
        let (now, pause) = (clock.now(), isIdle ? Self.pauseWhenIdle : Self.pauseWhenAwake)
        resume { _, since in now - since >= pause }
    }

    private func resume(where isDue: (UInt64, Instant) -> Bool) {
        let due = state.withLock { state in
            let due = state.waiters.filter { isDue($0.number, $0.since) }
            state.waiters.removeAll { isDue($0.number, $0.since) }
            return due
        }
        for waiter in due { waiter.task.resume() }
    }
}
