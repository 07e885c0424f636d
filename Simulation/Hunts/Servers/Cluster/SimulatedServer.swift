internal import Assembly
internal import Chunks
internal import Cluster
internal import Encryption
internal import Identity
internal import Journal
internal import KeyValue
internal import Schema
internal import Storage
internal import StorageMachines
internal import Telemetry
package import VirtualWorld
internal import World

/// A machine that runs one node, assembled as `cairn server` does it. The Raft log, the rows and the
/// chunks are on its disks, so a power cut hits them together.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class SimulatedServer: @unchecked Sendable {
    /// The machine's process isn't running, or has ended before it answered.
    struct Down: Error {}

    struct Running {
        let node: RunningNode
        let services: NodeServices
    }

    package let machine: Machine
    unowned let cluster: ServerCluster
    let rows: InMemoryDisk
    private let chunkIndex: InMemoryDisk
    /// The hash of the node's key.
    let key: [UInt8]
    var roles = NodeRoles(metadata: true, storage: true, gateway: true)
    /// Stands for `node.json`. The machine starts its node once it has one.
    var record: NodeRecord? {
        didSet {
            if let record { machine.identity = (record.cluster.peerName(of: record.node), key) }
        }
    }
    private(set) var running: Running?
    /// The chunks of the latest process.
    private(set) var inventory: ChunkInventory?
    /// Whether the machine is permanently gone.
    private(set) var isRetired = false
    var isSwitchedOff = false {
        didSet { simulator.schedule(after: .zero) { [self] in boot() } }
    }
    private var platform: VirtualPlatform?
    private var downtime: Duration?
    private var calls: [(number: Int, abort: () -> Void)] = []
    private var callCount = 0
    private var random: SeededGenerator
    private let salts: VirtualRandom
    /// Stands for the keyring. Nil if the disk is plain.
    private var keys: DataKeys? { (machine.files as? EncryptedFileSystem)?.keys }

    var name: String { machine.name }
    private var simulator: Simulator { machine.simulator }
    /// The addresses for nodes, for `cairn admin`, for chunks and for HTTP.
    var addresses: [Endpoint] { [7401, 7402, 7403, 7400].map { Endpoint(host: name, port: $0) } }

    init(_ name: String, in cluster: ServerCluster, isEncrypted: Bool) {
        let simulator = cluster.simulator
        self.cluster = cluster
        machine = Machine(name: name, simulator: simulator, isEncrypted: isEncrypted)
        (rows, chunkIndex) = (InMemoryDisk(in: simulator), InMemoryDisk(in: simulator))
        random = simulator.draws(for: "fate of \(name)")
        key = VirtualRandom(simulator.draws(for: "key of \(name)")).bytes(count: 32)
        salts = VirtualRandom(simulator.draws(for: "salts of \(name)"))
        machine.whenDown = { [unowned self] in ended() }
    }

    /// The disk as a process that starts now sees it.
    var files: any FileSystem { machine.files }

    func chunkDisk(in files: any FileSystem) throws -> StorageNode.Disk {
        var disk = StorageNode.Disk(files) { [chunkIndex] in MemoryStore(on: chunkIndex) }
        disk.retiredVolumes = try outdatedFiles(in: files)
        return disk
    }

    // MARK: Keys

    private func use(_ keys: DataKeys) {
        machine.files = EncryptedFileSystem(machine.disk, keys: keys, random: salts)
    }

    /// As `cairn admin key renew`, and a restart.
    func renewKey() {
        guard let old = keys, running != nil else { return }
        simulator.note("the operator renews the data key of \(name)")
        use(DataKeys(current: salts.dataKey(), older: old.all))
        cluster.count("key renewals")
        stop(for: .milliseconds(100))
    }

    /// Drops the older keys once the node has retired its old volumes. Returns false until then.
    func finishKeyRenewal() async throws -> Bool {
        guard let current = keys?.current, keys?.older.isEmpty == false else { return true }
        guard try await call({ await $0.node.storage.disk.byteCountToRetire == nil }) else {
            return false
        }
        if let path = try outdatedFiles(in: files).first {
            cluster.fail(.data, "\(name) has finished its conversion without \(path)")
        }
        use(DataKeys(current: current))
        return true
    }

    private func outdatedFiles(in files: any FileSystem) throws -> [String] {
        guard let files = files as? EncryptedFileSystem, !files.keys.older.isEmpty else {
            return []
        }
        return try machine.disk.paths.filter { try !files.isUnderCurrentKey($0) }
    }

    // MARK: Processes

    /// Runs a command such as `cairn init` in a process of its own.
    func runCommand<Value: Sendable>(
        _ body: @escaping @Sendable (VirtualPlatform) async throws -> Value
    ) async throws -> Value {
        guard !machine.isUp, !isRetired else { throw Down() }
        let process = machine.boot { platform = VirtualPlatform(self, $0) }
        defer { if machine.process === process { kill(for: .zero) } }
        return try await perform(body)
    }

    /// Calls the running node, as a client's request does.
    func call<Value: Sendable>(
        _ body: @escaping @Sendable (Running) async throws -> Value
    ) async throws -> Value {
        guard running != nil else { throw Down() }
        return try await perform { [self] _ in
            guard let running else { throw Down() }
            return try await body(running)
        }
    }

    private func perform<Value: Sendable>(
        _ body: @escaping @Sendable (VirtualPlatform) async throws -> Value
    ) async throws -> Value {
        guard let platform else { throw Down() }
        let (answers, answer) = AsyncThrowingStream.makeStream(of: Value.self)
        callCount += 1
        calls.append((callCount, { answer.finish(throwing: Down()) }))
        let task = Task.detached(executorPreference: platform.lane) { [self, number = callCount] in
            do { answer.yield(try await body(platform)) } catch { answer.finish(throwing: error) }
            calls.removeAll { $0.number == number }
        }
        for try await value in answers { return value }
        task.cancel()
        throw CancellationError()
    }

    private func boot() {
        guard let record, !machine.isUp, !isRetired, !isSwitchedOff else { return }
        machine.boot { process in
            let platform = VirtualPlatform(self, process)
            self.platform = platform
            Task.detached(executorPreference: platform.lane) { [self] in
                do { try await serve(record, on: platform) } catch { exit(platform, "\(error)") }
            }
        }
    }

    private func serve(_ record: NodeRecord, on platform: VirtualPlatform) async throws {
        var settings = RunningNode.Settings(
            nodeListen: addresses[0], adminListen: addresses[1], storageListen: addresses[2],
            host: nil)
        settings.limits = cluster.limits
        if roles.isStorageOnly {
            // Its journal stays empty, and hundreds of these have to fit into memory.
            settings.limits.journal.segmentByteCount = 256 << 10
            settings.limits.journal.batchByteCountMax = 128 << 10
        }
        settings.wrap = { [cluster] in CommandCounter(base: $0, cluster: cluster) }
        // The start rewrites all files but the volumes, which the node retires while it runs.
        if let files = platform.world.files as? EncryptedFileSystem, !files.keys.older.isEmpty {
            try files.convertTree { $0.hasSuffix(".volume") ? nil : .xts }
            if !cluster.isCalm, cluster.healed == nil, random.chance(0.4) {
                cluster.unplannedFaults["crash", default: 0] += 1
                simulator.schedule(after: .milliseconds(1)) { [self] in
                    crash(for: .milliseconds(100))
                }
            }
        }
        let registry = MetricsRegistry()
        var options = Log.Options()
        // The timeline has the replicas' events already.
        options.levels["replicas"] = .error
        let log = Log(
            options, clock: platform.clock, metrics: registry, to: platform, delivery: .immediate)
        let node = try await RunningNode(
            record, settings, on: platform, lane: platform.world.makeLane("admin", false), log: log,
            monitor: platform, whenReady: {},
            whenRemoved: { [self] in simulator.schedule(after: .zero) { [self] in retire() } },
            whenFailed: { [self] in exit(platform, "\($0)") })
        inventory = node.storage.disk.inventory
        let services = try NodeServices(node, log: log)
        let handlers = (cluster.hasJobHandlers ? SimulatedHandler.kinds : []).map {
            SimulatedHandler(
                kind: $0, cluster: cluster, groups: node.replicas.client, lane: platform.lane)
        }
        try await services.begin(with: handlers, registry: registry)
        await node.begin(servingHTTPAt: addresses[3])
        if self.platform === platform { running = Running(node: node, services: services) }
    }

    /// Only an error of the disk justifies an exit.
    private func exit(_ platform: VirtualPlatform, _ reason: String) {
        guard self.platform === platform else { return }
        simulator.note("\(name) exits: \(reason)")
        if !cluster.hasDiskErrors { cluster.fail(.rest, "\(name) exits: \(reason)") }
        simulator.schedule(after: .zero) { [self] in
            if self.platform === platform { machine.kill() }
        }
    }

    private func ended() {
        (running, platform) = (nil, nil)
        for device in [rows, chunkIndex] { device.losePower(at: simulator.now, using: &random) }
        for call in calls { call.abort() }
        calls = []
        let time = downtime.take() ?? random.duration(in: .milliseconds(5) ... .seconds(3))
        simulator.schedule(after: time) { [self] in boot() }
    }

    // MARK: Faults

    package func crash(for time: Duration) {
        if machine.isUp { downtime = time }
        machine.crash()
    }

    package func kill(for time: Duration) {
        if machine.isUp { downtime = time }
        machine.kill()
    }

    /// Stops the node as a signal does.
    package func stop(for time: Duration) {
        guard let (node, services) = running.take().map({ ($0.node, $0.services) }), let platform
        else { return }
        Task.detached(executorPreference: platform.lane) { [self] in
            await services.stopJobs()
            await node.stop()
            simulator.schedule(after: .zero) { [self] in
                if self.platform === platform { kill(for: time) }
            }
        }
    }

    /// Cuts the power, and copies the disks. The result cuts it again, and puts the copy back.
    func takeSnapshot() -> () -> Void {
        crash(for: .milliseconds(100))
        let images = (machine.disk.image, rows.image, chunkIndex.image)
        return { [self] in
            crash(for: .milliseconds(100))
            machine.disk.restore(images.0)
            rows.restore(images.1)
            chunkIndex.restore(images.2)
        }
    }

    func retire() {
        isRetired = true
        machine.crash()
    }

    /// Suspended tasks hold the machine for ever, so its data is dropped.
    func end() {
        machine.whenDown = {}
        machine.kill()
        (running, platform) = (nil, nil)
        for device in [rows, chunkIndex] { device.wipe() }
    }
}
