import Accounts
import Cluster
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
import Testing
import VirtualWorld
import World

/// Three virtual nodes with the control group and one shard, and the account `anna`. The first node
/// leads both groups. All delays are constant, so the counts don't depend on random draws.
///
/// `@unchecked Sendable`, because the object is only used on the test's thread.
final class MeteredCluster: @unchecked Sendable {
    struct Gateway: Sendable {
        let host: ReplicaHost
        let groups: LocalClient
        let authenticator: Authenticator
        let files: Files
        let lane: any Lane
    }

    private final class Outcome<Value>: @unchecked Sendable {
        var result: Result<Value, any Error>?
    }

    static let password = "correct horse"
    private static let groups: [UInt64] = [StateMachineFactory.control, 1]

    private let simulator = Simulator(seed: 1)
    private let meter = CostMeter()
    private let network: VirtualNetwork
    private var machines: [VirtualWorld.Machine] = []
    private var gateways: [Int: Gateway] = [:]

    init() throws {
        network = VirtualNetwork(simulator: simulator)
        network.settings.delay = .microseconds(100)...(.microseconds(100))
        for node in 1...3 { try boot(node) }
        simulator.run(for: .seconds(3))
        for group in Self.groups {
            for node in 2...3 {
                gateways[node]?.host.enter { $0.transferLeadership(group, to: 1) { _ in } }
            }
        }
        simulator.run(for: .seconds(1))
        let anna = CreateAccount(
            name: "anna", displayName: "Anna", email: "anna@example.org", isAdministrator: true,
            password: try PasswordHash.make(Self.password, cost: .negligible))
        try run(at: 1) { gateway in
            let (groups, deadline) = (gateway.groups, gateway.lane.clock.now() + .seconds(5))
            for body: ControlCommandBody in [
                .initCluster(InitialClusterState.initial), .createAccount(anna),
            ] {
                _ = try await groups.command(control: body, by: 0, until: deadline)
            }
            let open = OpenSlots(first: 0, slotCount: HashSlots.count)
            _ = try await groups.command(
                group: 1, encoded(DriveCommand(body: .openSlots(open))), until: deadline)
            for group in Self.groups { #expect(await gateway.host.status(of: group)?.leader == 1) }
        }
    }

    deinit { simulator.end() }

    private func boot(_ node: Int) throws {
        var disk = DiskSettings()
        disk.callDuration = .microseconds(2)...(.microseconds(2))
        disk.syncDuration = .microseconds(200)...(.microseconds(200))
        let machine = VirtualWorld.Machine(name: "n\(node)", simulator: simulator, disk: disk)
        machine.disk.injectedError = { [meter] call in
            if call == .sync { meter.syncCount += 1 }
            return nil
        }
        machines.append(machine)
        let all = try Membership(voters: (1...3).map { Member(NodeID($0), incarnation: 1) })
        var setup = NodeSetup(
            identity: NodeIdentity(
                cluster: ClusterID(high: 1, low: 1), node: NodeID(UInt64(node)), incarnation: 1),
            endpoint: Endpoint(host: "n\(node)", port: 7000),
            groups: [StateMachineFactory.control: all, 1: all],
            store: StoreID(high: 1, low: UInt64(node)), isNew: true)
        for peer in 1...3 where peer != node {
            setup.peers[NodeID(UInt64(peer))] = Endpoint(host: "n\(peer)", port: 7000)
        }
        setup.journal.segmentByteCount = 8 << 20
        setup.settings.balanceTicks = 0
        let (device, notifier, changes) = (InMemoryDisk(), DriveChangeNotifier(), ControlChanges())
        machine.boot { [meter, setup] process in
            let world = process.world(on: network)
            _ = try? Node.start(
                setup, openStore: { MeteredStore(on: device, meter) },
                machine: MeteredMachine(
                    base: StateMachineFactory(watch: notifier, changes: changes), meter: meter),
                world: world,
                whenStarted: { [unowned self] in
                    gateways[node] = makeGateway(node, on: $0, notifier, changes, process, world)
                }, whenFailed: { Issue.record("\($0)") })
        }
    }

    private func makeGateway(
        _ node: Int, on host: ReplicaHost, _ notifier: DriveChangeNotifier,
        _ changes: ControlChanges,
        _ process: Process,
        _ world: World
    ) -> Gateway {
        let groups = host.assumeIsolated { [meter] in
            $0.observer = meter
            return LocalClient(
                on: $0, slots: SlotMap { _ in 1 }, seed: UInt64(node), changes: changes)
        }
        let lane = process.makeLane("gateway", mayBlock: false)
        let blocking = process.makeLane("hashing", mayBlock: true)
        var options = Authenticator.Options()
        options.hashCost = .negligible
        let authenticator = Authenticator(
            groups, Admission(on: process.makeLane("admission", mayBlock: false)),
            random: world.random, on: blocking, options)
        let storage = StorageClient(
            UInt64(node), local: nil, on: process.makeLane("storage", mayBlock: false),
            over: world.messages, byteCountMax: 1 << 20, peerName: { _ in nil })
        let files = Files(
            groups, storage, ChunkHasher(on: [blocking]), authenticator, notifier, epoch: 1)
        return Gateway(
            host: host, groups: groups, authenticator: authenticator, files: files, lane: lane)
    }

    @discardableResult
    func run<Value>(at node: Int, _ body: @escaping @Sendable (Gateway) async throws -> Value)
        throws -> Value
    {
        let gateway = try #require(gateways[node])
        let outcome = Outcome<Value>()
        gateway.lane.run {
            Task(executorPreference: gateway.lane) {
                do { outcome.result = .success(try await body(gateway)) } catch {
                    outcome.result = .failure(error)
                }
            }
        }
        for _ in 0..<3_000 where outcome.result == nil { simulator.run(for: .milliseconds(10)) }
        // Followers may finish their part a tick later.
        simulator.run(for: .milliseconds(60))
        return try #require(outcome.result).get()
    }

    func rest(for duration: Duration) { simulator.run(for: duration) }

    func setClock(of node: Int, offBy error: Duration) {
        machines[node - 1].clock.wallOffset = error
    }

    /// Cuts a node off from the others.
    func isolate(_ node: Int) {
        for peer in 1...3 where peer != node {
            network.cut(from: "n\(node)", to: "n\(peer)")
            network.cut(from: "n\(peer)", to: "n\(node)")
        }
    }

    /// Makes `count` requests in sequence, and returns their results and their mean costs.
    func measure<Value>(
        _ count: Int, at node: Int,
        _ request: @escaping @Sendable (Gateway, Int) async throws -> Value
    ) throws -> (results: [Value], costs: [Double]) {
        let before = Cost.allCases.map(total)
        let results = try run(at: node) { gateway in
            var results: [Value] = []
            for number in 0..<count { results.append(try await request(gateway, number)) }
            return results
        }
        return (results, zip(Cost.allCases.map(total), before).map { ($0 - $1) / Double(count) })
    }

    private func total(_ cost: Cost) -> Double {
        switch cost {
        case .barriers: Double(meter.barrierCount)
        case .entries: Double(meter.entryCount)
        case .messages: Double(network.messageCount)
        case .syncs: Double(meter.syncCount)
        case .crossings: Double(simulator.crossingCount)
        case .queries: Double(meter.queryCount)
        case .reads: Double(meter.readCount)
        case .allocations: Double(meter.allocationCount)
        case .kilobytes: Double(meter.allocatedByteCount) / 1000
        }
    }
}
