internal import Synchronization
package import World

/// Paces a node's periodic tasks by the ticks of its `ReplicaHost`, so that they need no timers.
///
/// An idle host ticks rarely, and the tasks then run less often. Any change of a group or a
/// connection wakes the host, so the tasks notice it as soon as on a busy node.
package final class TickPacer: Sendable {
    private struct Waiter {
        let number: UInt64
        let dueWhenAwake: Instant
        let dueWhenIdle: Instant
        let task: CheckedContinuation<Void, Never>
    }

    private struct State {
        var numberLast: UInt64 = 0
        var waiters: [Waiter] = []
    }

    /// The default pauses. A pause lasts until the first tick after that time.
    package static let pauseWhenAwake = Duration.milliseconds(150)
    package static let pauseWhenIdle = Duration.milliseconds(500)

    private let clock: any Clock
    private let state = Mutex(State())

    package init(by clock: any Clock) { self.clock = clock }

    package var waitingCount: Int { state.withLock { $0.waiters.count } }

    /// Waits for the task's next turn, or until the task is cancelled.
    package func pause(
        _ whenAwake: Duration = pauseWhenAwake, whenIdle: Duration = pauseWhenIdle
    ) async {
        let now = clock.now()
        let number = state.withLock { state in
            state.numberLast += 1
            return state.numberLast
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { task in
                let waiter = Waiter(
                    number: number, dueWhenAwake: now + whenAwake, dueWhenIdle: now + whenIdle,
                    task: task)
                state.withLock { $0.waiters.append(waiter) }
                if Task.isCancelled { resume { $0.number == number } }
            }
        } onCancel: {
            resume { $0.number == number }
        }
    }

    package func ticked(isIdle: Bool) {
        let now = clock.now()
        resume { (isIdle ? $0.dueWhenIdle : $0.dueWhenAwake) <= now }
    }

    private func resume(where isDue: (Waiter) -> Bool) {
        let due = state.withLock { state in
            let due = state.waiters.filter(isDue)
            state.waiters.removeAll(where: isDue)
            return due
        }
        for waiter in due { waiter.task.resume() }
    }
}
