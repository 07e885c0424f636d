package import World

extension Lane {
    /// Waits by this lane's clock, or until the task is cancelled. The caller may run anywhere.
    package func wait(_ duration: Duration) async {
        let alarm = Alarm()
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                run { alarm.set(after: duration, on: self, continuation) }
            }
        } onCancel: {
            run { alarm.ring() }
        }
    }
}

/// `@unchecked Sendable`: it is used only on its lane.
private final class Alarm: @unchecked Sendable {
    private var timer: (any LaneTimer)?
    private var waiter: CheckedContinuation<Void, Never>?
    private var hasRung = false

    func set(
        after duration: Duration, on lane: any Lane, _ waiter: CheckedContinuation<Void, Never>
    ) {
        guard !hasRung else { return waiter.resume() }
        self.waiter = waiter
        // A timer mustn't be released while it fires.
        timer = lane.makeTimer { lane.run { self.ring() } }
        timer?.arm(after: duration)
    }

    func ring() {
        (hasRung, timer) = (true, nil)
        waiter.take()?.resume()
    }
}
