internal import Cluster
internal import Crypto
internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Raft
internal import Replication
internal import Requests
internal import Schema
internal import Storage
internal import StorageMachines
internal import VirtualWorld
internal import World

/// A node's file service, which lives as long as its process.
actor FileGateway: PlacementSubscriber {
    nonisolated let files: Files
    nonisolated let authenticator: Authenticator
    nonisolated let groups: LocalClient
    nonisolated let lane: any Lane
    nonisolated let process: Process
    nonisolated let storage: StorageClient

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(
        _ node: NodeID, on host: isolated ReplicaHost, _ process: Process, slots: SlotMap,
        notifier: DriveChangeNotifier, accounts: SimulatedAccounts, machines: StorageMachines,
        world: World
    ) {
        let lane = process.makeLane("gateway", mayBlock: false)
        self.lane = lane
        self.process = process
        groups = LocalClient(on: host, slots: slots, seed: world.random.next())
        storage = machines.makeClient(forGateway: node.rawValue, in: process, on: lane)
        var settings = Files.Settings()
        // Commands and chunks are as small as the simulated groups and disks.
        settings.smallByteCountMax = 300
        settings.chunkByteCount = 4_000
        settings.answerTime = .seconds(3)
        settings.chunkTime = .seconds(4)
        let blocking = process.makeLane("hashing", mayBlock: true)
        var options = Authenticator.Options()
        options.directory = accounts
        authenticator = Authenticator(
            groups, Admission(on: lane), clock: world.clock, random: world.random, on: blocking,
            options)
        files = Files(
            groups, storage, ChunkHasher(on: [blocking]), authenticator, notifier,
            clock: world.clock, epoch: 1, settings)
    }

    /// Admits a guest who presents a link.
    func guest(with code: String) async throws -> Caller {
        var credentials = Credentials(from: "guest")
        credentials.link = (code, nil)
        return try await authenticator.admit(
            credentials, needing: AuthRequirement(.link, writes: true))
    }

    nonisolated func run(_ body: @escaping @Sendable (isolated FileGateway) async -> Void) {
        lane.run { [self] in
            Task(executorPreference: lane) { await body(self) }
        }
    }

    nonisolated func follow(_ view: PlacementView) { run { await $0.storage.follow(view) } }
}

/// Storage nodes beside a simulated cluster, and their faults.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedStorageNodes: @unchecked Sendable {
    let machines: StorageMachines
    private(set) var gateways: [UInt64: FileGateway] = [:]
    var storyCounts: [String: Int] = [:]
    /// The trees that a story has listed at one gateway and passed to another that died. The dead
    /// gateway's task never ends, so it keeps the tree and its memory.
    var strandedTreeCount = 0
    /// The latest time at which a request failed because a lost node's successor wasn't ready.
    private(set) var degradedUntil = Instant(nanoseconds: 0)
    let accounts: SimulatedAccounts
    private let faults: StorageFaults?
    private var random: SeededGenerator
    /// The fixed slot table. Nil if the control group assigns slots.
    private let table: SlotsAnswer?

    init(_ plan: Plan, _ simulator: Simulator, _ network: VirtualNetwork, _ shards: ShardChecker) {
        accounts = SimulatedAccounts(shards)
        var random = simulator.draws(for: "storage")
        let topology = StorageTopology(limits: 2...4, mayShrink: false, using: &random)
        machines = StorageMachines(
            nodes: topology.founders, in: simulator, network, topology: topology,
            isEncrypted: plan.isEncrypted)
        machines.drawLimits()
        machines.checkDefaults(
            checkTime: .nanoseconds(Limits().checkTimeMax + Limits().clockSkewMax))
        let faults = StorageFaults.Plan(
            peers: (1...3).map { "n\($0)" }, isPlacementFixed: random.chance(0.5))
        self.random = random
        self.faults = plan.faults.isEmpty ? nil : StorageFaults(machines, faults)
        table =
            plan.hasMoves
            ? nil
            : SlotsAnswer(
                epoch: 1, runs: plan.groupNumbers.map { SlotRun(slotCount: 1, shard: $0) })
        machines.references = self
        machines.drawsNodeSettings = true
    }

    var counts: [String: Int] { faults?.counts ?? [:] }

    func began(_ gateway: FileGateway, at node: NodeID) {
        gateways[node.rawValue] = gateway
        machines.add(gateway)
    }

    func ended(_ node: NodeID) {
        if let gateway = gateways.removeValue(forKey: node.rawValue) { machines.remove(gateway) }
    }

    /// Time without a write quorum doesn't count as a caller's wait.
    func noteFailure(_ error: any Error) {
        if error is StorageError, machines.hasLostQuorum { degradedUntil = machines.simulator.now }
    }

    func heal() { faults?.heal() }
}

/// Storage nodes ask the shards through any running gateway. A gateway that has died gives no
/// answer.
extension SimulatedStorageNodes: ChunkReferences {
    func areReferenced(
        _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void
    ) {
        let ids = chunks.map { id in (0..<32).map { id.bytes[$0] } }
        ask(answer) { [table] gateway, deadline in
            await gateway.groups.areReferenced(
                ids, isOfFiles: isOfFiles, by: table, until: deadline)
        }
    }

    func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void) {
        ask(answer) { [table] gateway, deadline in
            await gateway.groups.referencedChunks(after: last?.fixed, by: table, until: deadline)?
                .map { name in Digest(bytes: .init { name[$0] }) }
        }
    }

    func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void) {
        ask(answer) { [table] gateway, deadline in
            await gateway.groups.shardTimes(by: table, until: deadline)
        }
    }

    func contents(
        of read: ClientReadChunks, _ answer: @escaping @Sendable (ChunkContents?) -> Void
    ) {
        ask(answer) { gateway, _ in
            await gateway.storage.contents(of: read, within: .seconds(1))
        }
    }

    private func ask<Answer: Sendable>(
        _ answer: @escaping @Sendable (Answer?) -> Void,
        _ ask: @escaping @Sendable (FileGateway, Instant) async -> Answer?
    ) {
        let first = OneShotCallback(answer)
        let gateway = gateways.sorted { $0.key < $1.key }.map(\.value)
            .randomElement(using: &random)
        gateway?.run { gateway in
            first.come(await ask(gateway, gateway.lane.clock.now() + .seconds(2)))
        }
        machines.simulator.schedule(after: .seconds(3)) { first.come(nil) }
    }

    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class OneShotCallback<Answer>: @unchecked Sendable {
        private var answer: ((Answer?) -> Void)?

        init(_ answer: @escaping (Answer?) -> Void) { self.answer = answer }

        func come(_ found: Answer?) { answer.take()?(found) }
    }
}

struct SavedVersion: Hashable {
    let file: ItemID
    let number: UInt64
}

extension ShardChecker {
    func chunks(of version: SavedVersion) -> [Digest]? {
        let item = version.file.number
        guard let model = model(of: version.file.drive.rawValue), model.path(of: item) != nil else {
            return nil
        }
        return model.items[item]?.versions.first { $0.number == version.number }?.chunks
            .map { id in Digest(bytes: .init { id[$0] }) }
    }
}
