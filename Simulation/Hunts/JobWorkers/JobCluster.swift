internal import Cluster
internal import Drive
internal import Files
internal import Identity
internal import Jobs
internal import Journal
internal import KeyValue
internal import Raft
internal import Replication
internal import Requests
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Three nodes with the control group and two shards. Each runs a `JobWorker` and a `SearchIndexer`.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class JobCluster: @unchecked Sendable {
    struct Gateway {
        let groups: LocalClient
        let worker: JobWorker
        let files: Files
        let indexer: SearchIndexer
        let tasks: ClusterBackgroundTasks
        let lane: any Lane
    }

    /// A copy of all disks.
    typealias Backup = [(files: VirtualDisk.Image, rows: InMemoryDisk.Image)]

    static let shards: [UInt64] = [1, 2]
    static let kinds: [JobKind] = [.thumbnail, .text, .maintenance]

    let simulator: Simulator
    let network: VirtualNetwork
    let hasEditors: Bool
    let machines: [VirtualWorld.Machine]
    private(set) var gateways: [Gateway?] = [nil, nil, nil]
    var counts: [String: Int] = [:]
    var flaw: String?
    /// The commands and queries about jobs that the shards have received. Nil while
    /// they aren't recorded.
    var requests: [String]?
    /// Whether handlers fail, pause and take longer than their leases.
    var hasFaults = true
    var random: SeededGenerator
    private let devices = (0..<3).map { _ in InMemoryDisk() }
    private var hasStarted = [false, false, false]
    private var limits = Limits()

    init(_ simulator: Simulator, mayHaveShortQueues: Bool, hasEditors: Bool) {
        self.hasEditors = hasEditors
        self.simulator = simulator
        network = VirtualNetwork(simulator: simulator)
        machines = (1...3).map {
            VirtualWorld.Machine(
                name: "n\($0)", simulator: simulator,
                isEncrypted: VirtualWorld.Machine.encrypts(seed: simulator.seed))
        }
        random = simulator.draws(for: "workers")
        limits.jobs.leaseTime = 3_000_000_000
        limits.jobs.retryTime = 200_000_000
        limits.jobs.attemptCountMax = 3
        limits.jobs.backfillItemCount = 5
        limits.jobs.backfillJobCount = 2
        if mayHaveShortQueues, random.chance(0.5) { limits.jobs.countMax = 3 }
        (limits.editing.quietTime, limits.editing.unsavedTimeMax) = (500_000_000, 2_000_000_000)
        if hasEditors, random.chance(0.4) {
            (limits.editing.editCountMax, limits.editing.idleTime) = (25, 2_000_000_000)
        }
        for place in machines.indices {
            machines[place].whenDown = { [unowned self] in
                gateways[place] = nil
                devices[place].losePower(at: simulator.now.nanoseconds) { _ in 0 }
            }
            boot(place)
        }
    }

    func boot(_ place: Int) {
        guard !machines[place].isUp,
            let all = try? Membership(voters: (1...3).map { Member(NodeID($0), incarnation: 1) })
        else { return }
        let node = NodeID(UInt64(place + 1))
        var setup = NodeSetup(
            identity: NodeIdentity(cluster: ClusterID(high: 1, low: 1), node: node, incarnation: 1),
            endpoint: Endpoint(host: "n\(node.rawValue)", port: 7000),
            groups: [StateMachineFactory.control: all, 1: all, 2: all],
            store: StoreID(high: 1, low: node.rawValue), isNew: !hasStarted[place])
        for peer in 1...3 as ClosedRange<UInt64> where peer != node.rawValue {
            setup.peers[NodeID(peer)] = Endpoint(host: "n\(peer)", port: 7000)
        }
        setup.journal.segmentByteCount = 8 << 20
        let (device, notifier) = (devices[place], DriveChangeNotifier())
        let machine = CheckedMachine(
            cluster: self, limits: limits,
            inner: StateMachineFactory(drive: Drive(limits: limits), watch: notifier))
        machines[place].boot { [setup] process in
            let world = process.world(on: network)
            _ = try? Replication.Node.start(
                setup, openStore: { MemoryStore(on: device) }, machine: machine, world: world,
                whenStarted: { [self] in start(place, on: $0, notifier, process, world) },
                whenFailed: { [self] in flaw = "node \(node) has failed: \($0)" })
        }
    }

    private func start(
        _ place: Int, on host: ReplicaHost, _ notifier: DriveChangeNotifier, _ process: Process,
        _ world: World
    ) {
        hasStarted[place] = true
        let slots = SlotMap { _ in 1 }
        let groups = host.assumeIsolated {
            LocalClient(on: $0, slots: slots, seed: world.random.next())
        }
        let tasks = host.assumeIsolated {
            ClusterBackgroundTasks.begin(on: $0, slots: slots, watch: notifier)
        }
        let lane = process.makeLane("jobs", mayBlock: false)
        let authenticator = Authenticator(
            groups, Admission(on: lane), clock: world.clock, random: world.random,
            on: process.makeLane("passwords", mayBlock: true), Authenticator.Options())
        var settings = JobWorker.Settings()
        settings.concurrency = Int.random(in: 1...2, using: &random)
        settings.renewalInterval = .seconds(1)
        settings.obstacleInterval = .seconds(2)
        settings.retryInterval = .milliseconds(500)
        settings.sweepInterval = .seconds(10)
        settings.answerTime = .seconds(2)
        let (own, blocking) = (UInt64(place + 1), process.makeLane("search", mayBlock: true))
        let storage = StorageClient(
            own, local: nil, on: lane, over: world.messages, byteCountMax: 1 << 20,
            peerName: { _ in nil })
        var files = Files(
            groups, storage, ChunkHasher(on: [blocking]), authenticator, notifier,
            clock: world.clock, epoch: 1)
        // Only the checks search, when all nodes are up.
        files.askIndex = { [weak self] node, request, _ in
            await self?.gateways[Int(node) - 1]?.indexer.answer(request)
        }
        var handlers: [any JobHandler] = Self.kinds.map {
            SimulatedHandler(kind: $0, cluster: self, groups: groups, lane: lane)
        }
        if hasEditors { handlers = [EditingJobs(files: files)] }
        let worker = JobWorker(handlers, groups, authenticator, notifier, on: lane, settings) {
            [self] _, outcome, _ in
            counts["attempt \("\(outcome)".prefix { $0 != "(" })", default: 0] += 1
        }
        let indexer = SearchIndexer(files, disk: world.files, byteCountFreeMin: 0, on: blocking)
        gateways[place] = Gateway(
            groups: groups, worker: worker, files: files, indexer: indexer, tasks: tasks, lane: lane
        )
        run(at: place) { await $0.worker.run() }
        let layout = IndexLayout(
            gateways: [1, 2, 3], unreachable: [], own: own, language: "english")
        run(at: place) { await $0.indexer.follow(layout) }
    }

    /// Cuts the power of all nodes, so that the copy has leased jobs.
    func backUp() -> Backup {
        whileDown { zip(machines, devices).map { ($0.disk.image, $1.image) } }
    }

    /// Some nodes keep their search indexes, which are then ahead of the drives.
    func restore(_ backup: Backup) {
        whileDown {
            for (place, disk) in machines.map(\.disk).enumerated() {
                func indexPaths() -> [String] { disk.paths.filter { $0.hasPrefix("search/") } }
                let newer = indexPaths().map { ($0, disk.content(of: $0)) }
                disk.restore(backup[place].files)
                devices[place].restore(backup[place].rows)
                guard !indexPaths().isEmpty else { continue }
                for path in indexPaths() { disk.setContent(of: path, to: nil) }
                guard random.chance(0.7) else { continue }
                for (path, bytes) in newer { disk.setContent(of: path, to: bytes) }
                counts["index newer than its drive", default: 0] += 1
            }
        }
    }

    private func whileDown<Value>(_ body: () -> Value) -> Value {
        for machine in machines { machine.crash() }
        defer { for place in machines.indices { boot(place) } }
        return body()
    }

    /// Runs `body` in a node's process, if the node is up.
    func run(at place: Int, _ body: @escaping @Sendable (Gateway) async throws -> Void) {
        guard let gateway = gateways[place] else { return }
        gateway.lane.run {
            Task(executorPreference: gateway.lane) { try? await body(gateway) }
        }
    }
}

extension JobCluster.Gateway: Sendable {
    var deadline: Instant { lane.clock.now() + .seconds(5) }

    @discardableResult
    func send(_ body: DriveCommandBody, to drive: UInt64) async throws -> DriveAnswer {
        let answer = try await groups.command(drive: drive, body, until: deadline)
        if let refused = answer.refused { throw refused }
        return answer
    }

    func send(_ step: JobCommandStep, _ kind: JobKind, to drive: UInt64) async throws {
        try await send(.job(JobCommand(drive: drive, kind: kind, step: step)), to: drive)
    }

    func send(_ body: ControlCommandBody) async throws {
        let answer = try await groups.command(control: body, by: 0, until: deadline)
        if let refused = answer.refused { throw refused }
    }
}

/// Records the workers' requests, and answers `checkQuery` with the inconsistencies in their rows.
struct CheckedMachine: StateMachine {
    static let checkQuery: [UInt8] = [0]

    let cluster: JobCluster
    let limits: Limits
    let inner: StateMachineFactory

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        if cluster.requests != nil, StateMachineFactory.hasDrives(state.group),
            case .job(let command) = decoded(DriveCommand.self, operation)?.body
        {
            cluster.requests?.append("\(command)")
        }
        return try inner.apply(operation, index: index, time: time, to: &state)
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        if cluster.requests != nil, StateMachineFactory.hasDrives(state.group),
            case .jobs(let question) = decoded(ShardQuery.self, query)?.question
        {
            cluster.requests?.append("\(question)")
        }
        guard query == Self.checkQuery else { return try inner.answer(query, from: state) }
        return Array(
            try ConsistencyChecker.problems(in: state, limits: limits).joined(separator: "; ").utf8)
    }

    func makeMemory(for group: UInt64) -> AnyObject? { inner.makeMemory(for: group) }
}
