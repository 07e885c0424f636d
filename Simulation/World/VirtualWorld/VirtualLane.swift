package import World

/// A virtual thread: runs its jobs one at a time, each taking as much virtual time as it asks for.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class VirtualLane: Lane, @unchecked Sendable {
    package let name: String
    package let mayBlock: Bool
    package let process: Process
    package var clock: any Clock { machine.clock }

    private enum Job {
        case task(UnownedJob)
        case work(@Sendable () -> Void)
    }

    fileprivate let machine: Machine
    fileprivate let simulator: Simulator
    /// Jobs ordered by their earliest start time. `next` is the index of the first pending job.
    private var jobs: [(job: Job, from: Instant)] = []
    private var next = 0
    /// When the next job is scheduled to run. An event that was scheduled earlier for a later time
    /// is ignored.
    private var wakesAt: Instant?
    private var freeFrom = Instant(nanoseconds: 0)
    /// The virtual time that the running job has reached.
    private(set) var timeWithinJob = Instant(nanoseconds: 0)

    /// The duration of a job without operations: a microsecond, so that time always passes.
    private static let jobNanoseconds: Int64 = 1_000

    init(name: String, mayBlock: Bool, process: Process) {
        self.name = name
        self.mayBlock = mayBlock
        self.process = process
        machine = process.machine
        simulator = process.machine.simulator
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        put(.task(UnownedJob(job)))
    }

    package func run(_ work: @escaping @Sendable () -> Void) {
        put(.work(work))
    }

    package func makeTimer(_ fire: @escaping @Sendable () -> Void) -> any LaneTimer {
        VirtualTimer(lane: self, fire: fire)
    }

    package func checkIsolated() {
        precondition(simulator.runningLane === self, "not on the lane \(name)")
    }

    package func isIsolatingCurrentContext() -> Bool? {
        simulator.runningLane === self
    }

    /// Adds `duration` to the running job, as when a thread waits for its disk.
    func pass(_ duration: Duration) {
        pass(nanoseconds: duration.wholeNanoseconds)
    }

    private func pass(nanoseconds: Int64) {
        let slowed = Int64(Double(nanoseconds) * machine.slowness)
        timeWithinJob = timeWithinJob.adding(nanoseconds: slowed)
    }

    /// Adds `duration` to the running job, without scaling it by the machine's slowness.
    func stall(_ duration: Duration) {
        timeWithinJob = timeWithinJob.adding(duration)
    }

    /// Drops all jobs. A task that waits for a dropped job never resumes, as when a real process
    /// exits.
    func end() {
        jobs = []
        next = 0
    }

    private func put(_ job: Job) {
        guard process.endedAt == nil else { return }
        if let lane = simulator.runningLane, lane !== self { simulator.crossingCount += 1 }
        // Insert by time: a long job on another lane may have queued work with a later time.
        let time = simulator.time
        var place = jobs.count
        while place > next, jobs[place - 1].from > time { place -= 1 }
        if place == jobs.count {
            jobs.append((job, time))
        } else {
            jobs.insert((job, time), at: place)
        }
        // A running job schedules its successor when it ends, since only then is the lane free.
        if simulator.runningLane !== self { scheduleNext() }
    }

    private func scheduleNext() {
        guard next < jobs.count else { return }
        let time = max(max(jobs[next].from, freeFrom), max(simulator.now, machine.frozenUntil))
        if let wakesAt, wakesAt <= time { return }
        wakesAt = time
        simulator.schedule(.wake(self), at: time)
    }

    /// Runs the next job, if it is scheduled for now.
    func wake() {
        guard wakesAt == simulator.now else { return }
        wakesAt = nil
        guard process.endedAt == nil else { return }
        // The machine froze after this event was scheduled.
        guard simulator.now >= machine.frozenUntil else { return scheduleNext() }
        let job = jobs[next].job
        next += 1
        if next == jobs.count || next == 1024 {
            jobs.removeFirst(next)
            next = 0
        }
        precondition(simulator.runningLane == nil, "jobs do not run within jobs")
        timeWithinJob = simulator.now
        simulator.runningLane = self
        switch job {
        case .task(let job): unsafe job.runSynchronously(on: asUnownedSerialExecutor())
        case .work(let work): work()
        }
        pass(nanoseconds: Self.jobNanoseconds)
        freeFrom = timeWithinJob
        simulator.runningLane = nil
        scheduleNext()
    }
}

/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
final class VirtualTimer: LaneTimer, @unchecked Sendable {
    /// The part of a timer that its events hold, so that they don't keep the timer alive.
    final class State: @unchecked Sendable {
        fileprivate let lane: VirtualLane
        fileprivate var fire: (@Sendable () -> Void)?
        /// Counts how often the timer was armed. Events of an earlier arming are ignored.
        fileprivate var arming = 0

        fileprivate init(lane: VirtualLane) { self.lane = lane }

        func expire(_ arming: Int) {
            guard self.arming == arming else { return }
            lane.run { [self] in
                // The timer may have been disarmed or rearmed while this job waited for its lane.
                if self.arming == arming { fire?() }
            }
        }
    }

    private let state: State

    init(lane: VirtualLane, fire: @escaping @Sendable () -> Void) {
        state = State(lane: lane)
        state.fire = fire
    }

    deinit {
        state.arming += 1
        state.fire = nil
    }

    func arm(after delay: Duration) {
        disarm()
        let simulator = state.lane.simulator
        let delay = max(0, state.lane.machine.clock.virtualDuration(of: delay).wholeNanoseconds)
        simulator.schedule(
            .expire(state, arming: state.arming), at: simulator.time.adding(nanoseconds: delay))
    }

    func disarm() {
        state.lane.checkIsolated()
        state.arming += 1
    }
}
