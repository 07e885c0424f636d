import Accounts
import Cluster
import Control
import ControlModel
import Files
import Identity
import Journal
import KeyValue
import Raft
import Replication
import Requests
import Schema
import Storage
import StorageMachines
import Testing
import VirtualWorld
import World

/// The use cases of files on a virtual machine that holds the control group and one shard.
///
/// `@unchecked Sendable`, because the object is only used on the test's thread.
final class VirtualFiles: @unchecked Sendable {
    /// A call that may not have ended yet.
    final class Call<Value>: @unchecked Sendable {
        fileprivate(set) var result: Result<Value, any Error>?
    }

    /// The size of chunks if there are storage nodes. Such a chunk exactly fills a pooled buffer.
    static let chunkByteCount = 8_120

    let simulator = Simulator(seed: 1)
    let storage: StorageMachines?
    private(set) var storageClient: StorageClient?
    private var references: ShardReferences?
    private let machine: VirtualWorld.Machine
    private var parts: (files: Files, groups: LocalClient, lane: any Lane)?
    /// The use cases as they are after the cluster was restored from a backup.
    private(set) var restored: Files?
    private(set) var authenticator: Authenticator?
    private var indexDisk: (files: any FileSystem, lane: any Lane)?
    private var tasks: ClusterBackgroundTasks?

    /// `hasStorage` adds three storage nodes that collect garbage.
    init(hasStorage: Bool = false) throws {
        machine = VirtualWorld.Machine(name: "a", simulator: simulator)
        let network = VirtualNetwork(simulator: simulator)
        storage = hasStorage ? StorageMachines(nodes: 1...3, in: simulator, network) : nil
        let alone = try Membership(voters: [Member(1, incarnation: 1)])
        var small = NodeSetup(
            identity: NodeIdentity(cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
            endpoint: Endpoint(host: "a", port: 7000),
            groups: [StateMachineFactory.control: alone, 1: alone],
            store: StoreID(high: 1, low: 1), isNew: true)
        small.journal.segmentByteCount = 8 << 20
        let setup = small
        let (device, notifier) = (InMemoryDisk(), DriveChangeNotifier())
        machine.boot { [unowned self] process in
            let world = process.world(on: network)
            _ = try? Node.start(
                setup, openStore: { MemoryStore(on: device) },
                machine: StateMachineFactory(watch: notifier), world: world,
                whenStarted: { [unowned self] in start(on: $0, notifier, process, world) },
                whenFailed: { Issue.record("\($0)") })
        }
        simulator.run(for: .seconds(5))
        let (_, groups, lane) = try #require(parts)
        try run { _ in
            let deadline = lane.clock.now() + .seconds(5)
            _ = try await groups.command(
                control: .initCluster(InitialClusterState.initial), by: 0, until: deadline)
            let open = OpenSlots(first: 0, slotCount: HashSlots.count)
            _ = try await groups.command(
                group: 1, encoded(DriveCommand(body: .openSlots(open))), until: deadline)
        }
        guard let storage, let storageClient else { return }
        try run { _ in await storageClient.follow(storage.view) }
        references = ShardReferences(groups, on: lane)
        storage.references = references
    }

    /// Without this, each test would keep its disk in memory until the process ends.
    deinit { simulator.end() }

    private func start(
        on host: ReplicaHost, _ notifier: DriveChangeNotifier, _ process: Process, _ world: World
    ) {
        let slots = SlotMap { _ in 1 }
        let groups = host.assumeIsolated { LocalClient(on: $0, slots: slots, seed: 1) }
        tasks = host.assumeIsolated { ClusterBackgroundTasks.begin(on: $0, slots: slots) }
        let lane = process.makeLane("gateway", mayBlock: false)
        let blocking = process.makeLane("hashing", mayBlock: true)
        var options = Authenticator.Options()
        options.hashCost = .negligible
        let authenticator = Authenticator(
            groups, Admission(on: process.makeLane("admission", mayBlock: false)),
            random: world.random, on: blocking, options)
        storageClient = storage?.makeClient(forGateway: 1, in: process, on: lane)
        var settings = Files.Settings()
        if storage != nil {
            (settings.smallByteCountMax, settings.chunkByteCount) = (300, Self.chunkByteCount)
            settings.chunkTime = .seconds(4)
        }
        let client =
            storageClient
            ?? StorageClient(
                1, local: nil, on: lane, over: world.messages, byteCountMax: 1 << 20,
                peerName: { _ in nil })
        func files(epoch: UInt64) -> Files {
            Files(
                groups, client, ChunkHasher(on: [blocking]), authenticator, notifier, epoch: epoch,
                settings)
        }
        parts = (files(epoch: 1), groups, lane)
        restored = files(epoch: 2)
        indexDisk = (world.files, blocking)
        self.authenticator = authenticator
    }

    /// Starts an indexer, which answers the searches of node 1.
    func startIndexer() throws -> SearchIndexer {
        let (disk, lane) = try #require(indexDisk)
        let indexer = SearchIndexer(
            try #require(parts).files, disk: disk, byteCountFreeMin: 0, on: lane)
        parts?.files.askIndex = { node, request, _ in
            node == 1 ? await indexer.answer(request) : nil
        }
        return indexer
    }

    var now: WallTime { parts?.lane.clock.wallTime() ?? WallTime(stored: 0) }

    func addUser(_ name: String) throws -> Caller {
        let (_, groups, lane) = try #require(parts)
        let create = CreateAccount(
            name: name, displayName: name, email: "\(name)@example.org",
            isAdministrator: name == "root",
            password: try PasswordHash.make(name, cost: .negligible))
        let found = try run { _ in
            let deadline = lane.clock.now() + .seconds(5)
            _ = try await groups.command(control: .createAccount(create), by: 0, until: deadline)
            return try await groups.query(
                control: .account(AccountQuery(name: name)), by: 0, until: deadline)
        }
        guard case .account(let user) = found else { throw ControlError(code: .noAccount) }
        return Caller(
            account: AccountID(rawValue: user.account.account), name: name,
            drive: DriveID(rawValue: user.drive), quota: 1 << 30)
    }

    func command(_ body: ControlCommandBody) throws {
        let (_, groups, lane) = try #require(parts)
        let answer = try run { _ in
            try await groups.command(control: body, by: 0, until: lane.clock.now() + .seconds(5))
        }
        try #require(answer.refused == nil)
    }

    /// Tells a drive about a purge or a full disk, as `RetentionReconciler` does.
    func send(_ set: SetRetention) throws {
        let (_, groups, lane) = try #require(parts)
        let answer = try run { _ in
            try await groups.command(
                drive: set.drive, .setRetention(set), until: lane.clock.now() + .seconds(5))
        }
        try #require(answer.refused == nil)
    }

    /// Makes a drive stop answering, as if the move of its slot had stalled.
    func stall(_ drive: DriveID) throws {
        let (_, groups, lane) = try #require(parts)
        for step in [SlotStep.leave, .freeze] {
            let step = StepSlot(
                slot: HashSlots.slot(of: drive.rawValue), move: 1, step: step, other: 2)
            try run { _ in
                _ = try await groups.command(
                    group: 1, encoded(DriveCommand(body: .stepSlot(step))),
                    until: lane.clock.now() + .seconds(5))
            }
        }
    }

    /// The code of the error, or nil if the call succeeds.
    func refusal<Value>(_ body: @escaping @Sendable (Files) async throws -> Value) -> String? {
        do { try run(body) } catch { return ServiceError(error)?.code ?? "\(error)" }
        return nil
    }

    func begin<Value>(_ body: @escaping @Sendable (Files) async throws -> Value) throws -> Call<
        Value
    > {
        let (files, _, lane) = try #require(parts)
        let call = Call<Value>()
        lane.run {
            Task(executorPreference: lane) {
                do { call.result = .success(try await body(files)) } catch {
                    call.result = .failure(error)
                }
            }
        }
        return call
    }

    @discardableResult
    func run<Value>(_ body: @escaping @Sendable (Files) async throws -> Value) throws -> Value {
        let call = try begin(body)
        for _ in 0..<3_000 where call.result == nil { simulator.run(for: .milliseconds(10)) }
        return try #require(call.result).get()
    }
}
