internal import Chunking
package import Sync
package import VirtualWorld
internal import World

/// A computer with a synced folder, a user, and at most one process of the engine.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class Device: @unchecked Sendable {
    package enum Job: Sendable { case once, watch, dryRun, inspect }

    /// A copy of the folder, with the engine's marker, and of the state.
    package struct Backup {
        package var items: FolderSnapshot
        let tables: VirtualDatabase.Tables
    }

    package let name: String
    package let disk: VirtualFileSystem
    package let database = VirtualDatabase()
    package var settings: SyncSettings
    package var network = NetworkFaults()
    /// The probability that a call of the engine to the folder fails with an I/O error.
    package var diskErrorRate = 0.0
    /// Whether a read counts as two calls, so that a user's write between them tears it.
    package var splitsReads = false
    /// Runs before each call of the engine to its folder, state or server.
    package var beforeCall: ((_ call: String) -> Void)?

    /// The result of the last job, or of `settle`. Nil until then, and after a kill.
    package private(set) var status: SyncStatus?
    /// Counts the engine's changes to the user's items, on both sides.
    package internal(set) var changeCount = 0
    /// Counts the engine's reads of the user's files.
    package internal(set) var readCount = 0
    package internal(set) var requestCount = 0

    let world: SyncWorld
    var random: SeededGenerator
    var openFiles: [User.OpenFile] = []
    let shareNumbers = ShareNumbers([]) { _ in }
    /// The contents that this device's user has written.
    var written: Set<[UInt8]> = []
    /// The folder in which only this device's user works, and its items as the user left them.
    var owned: (folder: String, items: FolderSnapshot)?
    /// The folder that the user has last excluded, unless an inclusion has followed.
    var lastExcluded: String?
    private let machine: Machine
    private(set) var process: EngineProcess?

    init(name: String, in world: SyncWorld) {
        self.name = name
        self.world = world
        machine = Machine(name: name, simulator: world.simulator)
        disk = VirtualFileSystem(
            clock: machine.clock, random: world.simulator.draws(for: "folder of \(name)"))
        random = world.simulator.draws(for: "device \(name)")
        settings = SyncSettings(device: SyncDevice(id: "id-\(name)", name: name))
    }

    package var user: User { User(device: self) }
    package var clock: MachineClock { machine.clock }
    package var isRunning: Bool { process != nil }
    package var snapshot: FolderSnapshot { disk.snapshot() }

    /// A joining device holds a copied file if the server has deleted or moved the original. The
    /// world can't see a real server's items, so any copy of another device's file counts.
    package func noteCopiesAsLookalikes() {
        if world.devices.contains(where: { $0 !== self && !$0.written.isDisjoint(with: written) }) {
            world.hasLookalikes = true
        }
    }

    /// The names in the engine's own folder.
    package var engineFiles: [String] { disk.inode(at: ".cairn")?.descendants.map(\.path) ?? [] }

    package func inodeNumber(of path: String) -> UInt64? { disk.inode(at: path)?.number }

    package func setUnreadable(_ path: String, _ isUnreadable: Bool) {
        disk.inode(at: path)?.isUnreadable = isUnreadable
    }

    package func setHiddenByMount(_ path: String, _ isHidden: Bool) {
        disk.inode(at: path)?.isHiddenByMount = isHidden
    }

    /// Makes files of a few hundred bytes have several chunks.
    package func useSmallChunks() {
        settings.chunkSizes = ChunkSizes(minimum: 32)
    }

    /// Starts a process, which performs the commands and then the job.
    package func start(_ job: Job, after commands: [SyncCommand] = []) {
        note("starts \(job)\(commands.map { " after \($0)" }.joined())")
        status = nil
        let lane = machine.boot { _ in }.makeLane("sync", mayBlock: true)
        let process = EngineProcess(on: self, lane: lane, job: job, seed: random.next())
        self.process = process
        let engine = SyncEngine(
            folder: VirtualFolder(process),
            server: ObservedServer(world.connect(self), of: process),
            state: VirtualStateStore(process), lane: lane, random: process, settings: settings)
        process.engine = engine
        process.run { [self] engine in
            for command in commands { await perform(command, on: engine) }
            switch job {
            case .once: process.finish(with: await engine.runOnce())
            case .dryRun: process.finish(with: await engine.dryRun())
            case .inspect: process.finish(with: await engine.inspect())
            case .watch:
                await engine.watch()
                process.finish(with: await engine.status)
            }
        }
    }

    /// Asks a watching engine to stop.
    package func stop() {
        note("is asked to stop")
        process?.run { await $0.stop() }
    }

    /// Asks a watching engine to set `status` once it has nothing more to do.
    package func settle(after commands: [SyncCommand] = []) {
        status = nil
        guard let process else { return }
        process.run { [self] engine in
            for command in commands { await perform(command, on: engine) }
            let settled = await engine.waitUntilSettled()
            if process.isAlive { status = settled }
        }
    }

    package func kill() {
        guard isRunning else { return }
        note("is killed")
        endProcess()
    }

    package func cutPower() {
        note("loses power")
        endProcess()
        for file in openFiles { file.close() }
        disk.losePower()
        database.losePower(sparing: disk.survivalRate, &random)
        for inode in disk.top.descendants { checkIsWhole(inode) }
    }

    package func backUp() -> Backup {
        Backup(items: disk.snapshot(includingEngineFolder: true), tables: database.tables)
    }

    /// Restores the folder, the state or both. Whatever existed only in the folder is lost.
    package func restore(_ backup: Backup, folder: Bool, state: Bool) {
        kill()
        note("is restored from a backup (folder: \(folder), state: \(state))")
        if state { database.replaceAll(with: backup.tables) }
        guard folder else { return }
        for file in openFiles { file.close() }
        // The files of the backup may be outdated, so they save no line.
        world.writeOffDestroyedLines(without: self)
        disk.replaceAll(with: backup.items)
    }

    package func note(_ text: String) { world.note("\(name) \(text)") }

    func didChange(_ text: String) {
        changeCount += 1
        note(text)
    }

    func didFinish(with status: SyncStatus) {
        note("ends: \(status.summary)")
        self.status = status
        endProcess()
    }

    private func perform(_ command: SyncCommand, on engine: SyncEngine) async {
        do { try await engine.perform(command) } catch { note("refuses \(command): \(error)") }
    }

    private func endProcess() {
        process?.engine = nil
        process = nil
        machine.kill()
        disk.loseProcess()
    }
}

/// One process of the engine. Once it has ended, its folder, state and server refuse every call.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class EngineProcess: RandomSource, @unchecked Sendable {
    let device: Device
    let job: Device.Job
    var engine: SyncEngine?
    private let lane: VirtualLane
    private var random: SeededGenerator
    var callCount = 0

    init(on device: Device, lane: VirtualLane, job: Device.Job, seed: UInt64) {
        self.device = device
        self.lane = lane
        self.job = job
        random = SeededGenerator(seed: seed)
    }

    var isAlive: Bool { device.process === self }

    func next() -> UInt64 { random.next() }

    /// Announces a call of the engine, and returns whether the process is still alive to make it.
    func enter(_ call: @autoclosure () -> String, isChange: Bool = false) -> Bool {
        guard isAlive else { return false }
        callCount += 1
        if callCount > device.world.callCountMax {
            device.fail(2, "the engine doesn't come to rest; its last call is \(call())")
            device.kill()
        }
        if isChange, job == .dryRun || job == .inspect { device.fail(2, "\(job) calls \(call())") }
        device.beforeCall?(call())
        if isAlive, device.world.logsCalls { device.note("    \(call())") }
        return isAlive
    }

    func run(_ body: @escaping @Sendable (SyncEngine) async -> Void) {
        guard let engine else { return }
        lane.run { [lane] in Task(executorPreference: lane) { await body(engine) } }
    }

    func finish(with status: SyncStatus) {
        if isAlive { device.didFinish(with: status) }
    }
}

extension SyncStatus {
    package var summary: String {
        guard !isUpToDate else { return "up to date" }
        return "\(state), pending \(pending.prefix(5).map { "\($0.action) \($0.path)" }), "
            + "problems \(problems.prefix(5).map { "\($0.path): \($0.reason)" })"
    }
}
