internal import CEscapes
package import World

/// Virtual time: a queue of events that run one after the other on one thread, in the order of
/// their times. Events of the same time run in the order in which they were scheduled.
///
/// 1. A run depends only on the seed and the code. Nothing here reads a real clock, a real random
///    source or the order of a hashed collection.
/// 2. Time passes between events, and within a job only during operations that take time, such as
///    disk access. `time` includes the time that the running job has used.
/// 3. Operations of a process after its own crash have not happened: see `Process.didDo`.
///
/// `@unchecked Sendable`: the whole simulation runs on the thread that calls `run`, although its
/// code is written for many threads.
package final class Simulator: @unchecked Sendable {
    package let seed: UInt64
    /// The time of the current or last event.
    package private(set) var now = Instant(nanoseconds: 0)
    package private(set) var eventCount = 0
    /// The jobs that one lane has given to another. Each would wake a real thread.
    package internal(set) var crossingCount = 0
    package private(set) var trace: SimulationTrace
    /// Counts escapes from the simulation: reads of the system's clocks or random source, and jobs
    /// for a real thread. Such jobs, for example from a task without a lane, aren't run. A run with
    /// any escape can't be trusted.
    package private(set) var escapeCount = 0

    /// Lets a replay look at the world after each event, without adding events of its own.
    package var afterEachEvent: (() -> Void)?

    /// The simulated thread whose job is running.
    var runningLane: VirtualLane?

    /// Called when the run ends.
    var whenEnded: [() -> Void] = []

    private var events = EventQueue()

    package init(seed: UInt64, keepsTimeline: Bool = false) {
        self.seed = seed
        trace = SimulationTrace(keepsLines: keepsTimeline)
    }

    /// Drops all pending events. This breaks a reference cycle: actions hold the world, which holds
    /// its simulator. Disks lose their contents, because suspended tasks would hold them forever.
    package func end() {
        events = EventQueue()
        afterEachEvent = nil
        for action in whenEnded { action() }
        whenEnded = []
    }

    /// A generator for one part of the world. Each part needs a unique name.
    package func draws(for part: String) -> SeededGenerator {
        SeededGenerator(seed: seed, for: part)
    }

    /// The current time. Within a job, it includes the time that the job has used.
    package var time: Instant {
        runningLane?.timeWithinJob ?? now
    }

    /// Adds `duration` to the running job, if there is one. For simulated devices other than files.
    package func spend(_ duration: Duration) {
        runningLane?.pass(duration)
    }

    package func schedule(at time: Instant, _ action: @escaping () -> Void) {
        schedule(.call(action), at: time)
    }

    func schedule(_ action: consuming EventQueue.Action, at time: Instant) {
        precondition(time >= now, "nothing is scheduled in the past")
        events.add(action, at: time)
    }

    package func schedule(after delay: Duration, _ action: @escaping () -> Void) {
        schedule(at: time.adding(nanoseconds: max(delay.wholeNanoseconds, 0)), action)
    }

    /// Runs events up to and including those at `end`, or until none is left.
    package func run(until end: Instant) {
        escapes_begin()
        defer { escapeCount += Int(escapes_end()) }
        while let next = events.removeFirst(until: end) {
            now = next.time
            eventCount += 1
            trace.passed(now)
            switch next.action {
            case .call(let action): action()
            case .wake(let lane): lane.wake()
            case .expire(let timer, let arming): timer.expire(arming)
            }
            afterEachEvent?()
        }
        now = max(now, end)
    }

    package func run(for duration: Duration) {
        run(until: now + duration)
    }

    /// Adds a line to the timeline, and leaves the run's digest as it is.
    package func annotate(_ what: @autoclosure () -> String) {
        trace.annotate(at: time, what)
    }

    /// Shows the answer to a request in the timeline, with the time that the caller has waited.
    package func annotate(_ answer: @autoclosure () -> String, calledAt: Instant) {
        annotate("\(answer()) after \((time.nanoseconds - calledAt.nanoseconds) / 1000) µs")
    }

    /// Records an event in the run's digest, and as a line of its timeline.
    package func note(_ what: @autoclosure () -> String) {
        trace.note(at: time, what)
    }
}
