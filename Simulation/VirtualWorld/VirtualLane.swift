package import World

/// A virtual thread: runs its jobs one at a time, each taking as much virtual time as it asks for.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class VirtualLane: Lane, @unchecked Sendable {
    package let name: String
    package let mayBlock: Bool
    package let process: Process
    package var clock: any Clock { process.machine.clock }

    private enum Job {
        case task(UnownedJob)
        case work(@Sendable () -> Void)
    }

    private var simulator: Simulator { process.machine.simulator }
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
    private static let jobDuration: Duration = .microseconds(1)

    init(name: String, mayBlock: Bool, process: Process) {
        self.name = name
        self.mayBlock = mayBlock
        self.process = process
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
        timeWithinJob = timeWithinJob + duration * process.machine.slowness
    }

    /// Adds `duration` to the running job, without scaling it by the machine's slowness.
    func stall(_ duration: Duration) {
        timeWithinJob = timeWithinJob + duration
    }

    /// Drops all jobs. A task that waits for a dropped job never resumes, as when a real process
    /// exits.
    func end() {
        jobs = []
        next = 0
    }

    private func put(_ job: Job) {
        guard process.endedAt == nil else { return }
        // Insert by time: a long job on another lane may have queued work with a later time.
        let time = simulator.time
        var place = jobs.count
        while place > next, jobs[place - 1].from > time { place -= 1 }
        jobs.insert((job, time), at: place)
        scheduleNext()
    }

    private func scheduleNext() {
        guard next < jobs.count else { return }
        let time = max(jobs[next].from, freeFrom, simulator.now, process.machine.frozenUntil)
        if let wakesAt, wakesAt <= time { return }
        wakesAt = time
        simulator.schedule(at: time) { [self] in
            if wakesAt == time { runNext() }
        }
    }

    private func runNext() {
        wakesAt = nil
        guard process.endedAt == nil else { return }
        // The machine froze after this event was scheduled.
        guard simulator.now >= process.machine.frozenUntil else { return scheduleNext() }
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
        pass(Self.jobDuration)
        freeFrom = timeWithinJob
        simulator.runningLane = nil
        scheduleNext()
    }
}

/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
private final class VirtualTimer: LaneTimer, @unchecked Sendable {
    private let lane: VirtualLane
    private let fire: @Sendable () -> Void
    /// Counts how often the timer was armed. Events scheduled by an earlier arming are ignored.
    private var arming = 0

    init(lane: VirtualLane, fire: @escaping @Sendable () -> Void) {
        self.lane = lane
        self.fire = fire
    }

    func arm(after delay: Duration) {
        lane.checkIsolated()
        arming += 1
        let machine = lane.process.machine
        let delay = machine.clock.virtualDuration(of: max(delay, .zero))
        machine.simulator.schedule(after: delay) { [weak self, arming] in
            guard let self, self.arming == arming else { return }
            self.lane.run { [weak self] in
                // The timer may have been disarmed or rearmed while this job waited for its
                // simulated thread.
                guard let self, self.arming == arming else { return }
                self.fire()
            }
        }
    }

    func disarm() {
        lane.checkIsolated()
        arming += 1
    }
}
