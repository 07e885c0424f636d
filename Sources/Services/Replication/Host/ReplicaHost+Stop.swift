internal import Raft

/// Graceful shutdown: leadership moves to other nodes first, pending requests get their answers if
/// there is time, and everything is flushed and sealed for the next start.
extension ReplicaHost {
    struct PendingShutdown {
        let deadlineTick: Int
        let whenDone: @Sendable () -> Void
    }

    package var isStopping: Bool { stopping != nil }

    /// Refuses new requests, and stops once leadership has moved where it can and no request is
    /// pending. Waits at most `stopTicks` for that. The process may exit when `whenDone` is called.
    /// `whenDone` is never called after `whenFailed`.
    package func stop(whenDone: @escaping @Sendable () -> Void) {
        guard !hasFailed, stopping == nil else { return }
        endIdlePause()
        stopping = PendingShutdown(deadlineTick: tick + settings.stopTicks, whenDone: whenDone)
        continueStopping()
    }

    func continueStopping() {
        guard let stopping else { return }
        var isNeeded = false
        for group in groupNumbers {
            guard let slot = groups[group] else { continue }
            if slot.core.role == .leader, let successor = successor(in: slot.core) {
                isNeeded = true
                step(group, .transferLeadership(to: successor))
            }
            isNeeded = isNeeded || slot.requests.waitingCount > 0 || !slot.changes.isEmpty
        }
        if !isNeeded || tick >= stopping.deadlineTick { end(stopping) }
    }

    private func end(_ stopping: PendingShutdown) {
        endAll()
        for group in groupNumbers { dropReplica(group) }
        for (_, whenDone) in changing.sorted(by: { $0.key < $1.key }) { whenDone(.unknown) }
        changing = [:]
        closeConnections()
        finish(stopping.whenDone)
    }
}
