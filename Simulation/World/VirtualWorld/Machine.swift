package import World

/// A computer of the virtual world: a disk and clocks that outlive its processes, and at most one
/// process at a time.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class Machine: @unchecked Sendable {
    package let name: String
    package let simulator: Simulator
    package let disk: VirtualDisk
    /// The disk as processes see it: through the real encryption, if the machine is encrypted.
    package var files: any FileSystem
    package let clock: MachineClock
    fileprivate let random: VirtualRandom
    package private(set) var process: Process?
    /// What the machine's certificate proves to its peers.
    package lazy var identity = (name: PeerName(name), key: [UInt8]())
    /// Called when a process has ended, so that other devices can drop their volatile state.
    package var whenDown: () -> Void = {}
    /// Called when a random disk fault is about to cut the power.
    package var whenRandomCrash: () -> Void = {}
    /// The factor by which every operation on this machine is slowed down.
    package var slowness = 1.0
    /// Until this time no job runs on this machine, though clocks advance and messages arrive.
    package private(set) var frozenUntil = Instant(nanoseconds: 0)

    package init(
        name: String, simulator: Simulator, disk: DiskSettings = DiskSettings(),
        isEncrypted: Bool = false
    ) {
        self.name = name
        self.simulator = simulator
        self.disk = VirtualDisk(
            name: name, simulator: simulator, settings: disk,
            random: simulator.draws(for: "disk of \(name)"))
        random = VirtualRandom(simulator.draws(for: "programs of \(name)"))
        files =
            isEncrypted
            ? Self.encrypting(self.disk, simulator.draws(for: "salts of \(name)")) : self.disk
        clock = MachineClock(simulator: simulator)
        self.disk.crash = { [unowned self] in
            guard isUp else { return }
            whenRandomCrash()
            crash()
        }
        simulator.whenEnded.append { [weak disk = self.disk] in disk?.discard() }
    }

    package var isUp: Bool { process != nil }
    /// Whether the kernel runs. Its page cache then still has the writes of a killed process.
    private var isPowered = false

    /// Starts a process, and calls `start` at once to set up its node.
    @discardableResult
    package func boot(_ start: (Process) -> Void) -> Process {
        precondition(process == nil, "\(name) is up already")
        let process = Process(machine: self)
        self.process = process
        isPowered = true
        simulator.note("\(name) boots")
        start(process)
        return process
    }

    /// Cuts the power. Any process ends in the middle of its work, and data that isn't durable may
    /// be lost.
    package func crash() {
        guard isPowered else { return }
        isPowered = false
        simulator.note("\(name) crashes")
        if let process { end(process) }
        disk.losePower()
    }

    /// Kills the process while the kernel lives on. The next process sees its writes, but until a
    /// sync a power cut may still undo them.
    package func kill() {
        guard let process else { return }
        simulator.note("\(name) is killed")
        end(process)
        disk.loseProcess()
    }

    /// Pauses the process for a while, as if it were stopped or its machine slept. A job that has
    /// begun still finishes.
    package func freeze(for duration: Duration) {
        simulator.note("\(name) stands still")
        frozenUntil = max(frozenUntil, simulator.now + duration)
    }

    private func end(_ process: Process) {
        self.process = nil
        process.end()
        whenDown()
    }
}

/// One run of a program on a machine, from boot to crash.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class Process: @unchecked Sendable {
    package let machine: Machine
    package private(set) var endedAt: Instant?
    private var lanes: [VirtualLane] = []
    /// Called when the process ends, to close its connections and listeners.
    var whenEnded: [() -> Void] = []

    init(machine: Machine) {
        self.machine = machine
    }

    /// Whether the process was still alive at `time`. A job runs in one step, though its disk
    /// operations may take until later. Operations after a crash have not happened.
    package func didDo(at time: Instant) -> Bool {
        guard let endedAt else { return true }
        return time <= endedAt
    }

    package func makeLane(_ name: String, mayBlock: Bool) -> VirtualLane {
        let lane = VirtualLane(name: name, mayBlock: mayBlock, process: self)
        lanes.append(lane)
        return lane
    }

    func end() {
        endedAt = machine.simulator.now
        for lane in lanes { lane.end() }
        lanes = []
        for action in whenEnded { action() }
        whenEnded = []
    }
}

extension Process {
    /// The world as this process sees it.
    package func world(on network: VirtualNetwork) -> World {
        World(
            clock: machine.clock, files: machine.files, messages: network.connection(of: self),
            random: machine.random,
            makeLane: { [self] name, mayBlock in makeLane(name, mayBlock: mayBlock) })
    }
}

/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class VirtualRandom: RandomSource, @unchecked Sendable {
    private var draws: SeededGenerator

    package init(_ draws: SeededGenerator) {
        self.draws = draws
    }

    package func next() -> UInt64 {
        draws.next()
    }
}
