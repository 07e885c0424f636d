/// A serial executor that runs on one thread, or on one virtual thread in the simulator. Actors
/// that are pinned to the same lane call each other without a hop, and callbacks that arrive on the
/// lane enter an actor through `assumeIsolated`.
///
/// There are two kinds of lane. On an *event* lane nothing may block; on a *blocking* lane files
/// are read, written and synced, and a job may take as long as the disk does. Work passes between
/// lanes in batches: each crossing costs a thread's wake-up.
///
/// Tasks that suspend should prefer their lane (`Task(executorPreference:)`). Other tasks resume
/// through the shared thread pool, which costs two wake-ups and doesn't exist in the simulator.
package protocol Lane: SerialExecutor, TaskExecutor {
    var name: String { get }
    var mayBlock: Bool { get }
    var clock: any Clock { get }

    /// Runs `work` on this lane, after all work submitted earlier. May be called from any thread.
    func run(_ work: @escaping @Sendable () -> Void)

    /// Creates a reusable timer that calls `fire` on this lane. The timer retains `fire`, so `fire`
    /// must capture the timer's owner weakly or unowned.
    func makeTimer(_ fire: @escaping @Sendable () -> Void) -> any LaneTimer
}

extension Lane {
    /// Lets other jobs run for a while. The caller has to run on this lane.
    nonisolated(nonsending) package func sleep(_ duration: Duration) async {
        var timer: (any LaneTimer)?
        await withCheckedContinuation { continuation in
            timer = makeTimer { continuation.resume() }
            timer?.arm(after: duration)
        }
        withExtendedLifetime(timer) {}
    }
}

/// A reusable timer. It must be used and released on its own lane.
package protocol LaneTimer: AnyObject, Sendable {
    /// Fires once after `delay`. Replaces any earlier deadline.
    func arm(after delay: Duration)
    func disarm()
}
