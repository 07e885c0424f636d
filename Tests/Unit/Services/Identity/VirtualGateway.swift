import Accounts
import Administration
import Cluster
import ControlModel
import Identity
import Journal
import KeyValue
import Raft
import Replication
import Requests
import Schema
import Testing
import VirtualWorld
import World

/// An authenticator on a virtual machine that holds the control group alone. It has the accounts
/// `root`, an administrator, and `anna`.
///
/// `@unchecked Sendable`, because the object is only used on the test's thread.
final class VirtualGateway: @unchecked Sendable {
    static let password = "correct horse"

    let simulator = Simulator(seed: 1)
    let provider = FakeProvider()
    private(set) var failures: [FailedLogin] = []
    private let machine: VirtualWorld.Machine
    private var parts: (authenticator: Authenticator, groups: LocalClient, lane: any Lane)?

    private final class Results<Value>: @unchecked Sendable {
        var all: [Result<Value, any Error>] = []
    }

    init() throws {
        machine = VirtualWorld.Machine(name: "a", simulator: simulator)
        let network = VirtualNetwork(simulator: simulator)
        var setup = NodeSetup(
            identity: NodeIdentity(cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
            endpoint: Endpoint(host: "a", port: 7000),
            groups: [
                StateMachineFactory.control: try Membership(voters: [Member(1, incarnation: 1)])
            ],
            store: StoreID(high: 1, low: 1), isNew: true)
        setup.journal.segmentByteCount = 256 << 10
        setup.journal.batchByteCountMax = 128 << 10
        let device = InMemoryDisk()
        machine.boot { [self, setup] process in
            let world = process.world(on: network)
            _ = try? Node.start(
                setup, openStore: { MemoryStore(on: device) }, machine: StateMachineFactory(),
                world: world, whenStarted: { [unowned self] in start(on: $0, process, world) },
                whenFailed: { Issue.record("\($0)") })
        }
        simulator.run(for: .seconds(5))
        let verifier = try PasswordHash.make(Self.password, cost: .negligible)
        try command(.initCluster(InitialClusterState.initial))
        for name in ["root", "anna"] {
            try command(
                .createAccount(
                    CreateAccount(
                        name: name, displayName: name, email: "\(name)@hidden.example",
                        isAdministrator: name == "root", password: verifier)))
        }
    }

    var now: WallTime { parts?.lane.clock.wallTime() ?? WallTime(stored: 0) }

    private func start(on host: ReplicaHost, _ process: Process, _ world: World) {
        let groups = host.assumeIsolated { LocalClient(on: $0, slots: SlotMap { _ in 1 }, seed: 1) }
        let lane = process.makeLane("gateway", mayBlock: false)
        var options = Authenticator.Options()
        options.hashCost = .negligible
        options.recentLoginTime = .seconds(20)
        options.providerTransport = { [provider] url, _, body in try provider.answer(url, body) }
        options.onFailedLogin = { [unowned self] in failures.append($0) }
        let authenticator = Authenticator(
            groups, Admission(on: lane), random: world.random,
            on: process.makeLane("passwords", mayBlock: true), options)
        parts = (authenticator, groups, lane)
    }

    /// Starts `count` calls at once. Returns their results in the order in which they end.
    func run<Value>(
        _ count: Int, _ body: @escaping @Sendable (Authenticator, Int) async throws -> Value
    )
        throws -> [Result<Value, any Error>]
    {
        let (authenticator, _, lane) = try #require(parts)
        let results = Results<Value>()
        lane.run {
            for number in 0..<count {
                Task(executorPreference: lane) {
                    do {
                        let value = try await body(authenticator, number)
                        results.all.append(.success(value))
                    } catch { results.all.append(.failure(error)) }
                }
            }
        }
        for _ in 0..<3_000 where results.all.count < count { simulator.run(for: .milliseconds(10)) }
        try #require(results.all.count == count)
        return results.all
    }

    @discardableResult
    func run<Value>(_ body: @escaping @Sendable (Authenticator) async throws -> Value) throws
        -> Value
    {
        try run(1) { authenticator, _ in try await body(authenticator) }[0].get()
    }

    @discardableResult
    func perform<Operation: AdminOperation>(_ operation: Operation, for caller: Caller) throws
        -> Operation.Output
    {
        try run { try await Administration($0) { _, _ in nil }.perform(operation, for: caller) }
    }

    /// The code of the error, or nil if the call succeeds.
    func refusal<Value>(_ body: @escaping @Sendable (Authenticator) async throws -> Value) throws
        -> String?
    {
        try run(1) { authenticator, _ in try await body(authenticator) }[0].code
    }

    func command(_ body: ControlCommandBody) throws {
        let (_, groups, lane) = try #require(parts)
        let answer = try run { _ in
            try await groups.command(control: body, by: 0, until: lane.clock.now() + .seconds(5))
        }
        #expect(answer.refused == nil)
    }

    func logIn(_ name: String = "anna") throws -> (token: String, caller: Caller) {
        try run { authenticator in
            let token = try await authenticator.logIn(name, from: "192.0.2.1").token
            return (token, try await authenticator.admit(token))
        }
    }
}

extension Authenticator {
    func logIn(_ name: String, _ password: String = VirtualGateway.password, from address: String)
        async throws -> Session
    {
        try await logIn(
            LoginRequest(name: name, password: password), for: admitGuest(from: address))
    }

    func admit(_ token: String, accepting: AuthRequirement.Accepted = [.session, .apiToken])
        async throws -> Caller
    {
        var credentials = Credentials(from: "192.0.2.1")
        credentials.token = token
        return try await admit(credentials, needing: AuthRequirement(accepting, writes: true))
    }
}

extension Result {
    /// The error code, or nil for a success.
    var code: String? {
        guard case .failure(let error) = self else { return nil }
        return ServiceError(error)?.code ?? "\(error)"
    }
}
