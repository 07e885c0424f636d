import Journal
import KeyValue
import Raft
@testable import Replication
import Synchronization
import Testing
import VirtualWorld
import World

/// Tests with two nodes on virtual machines. The first node leads.
@Suite struct LostLeaderTests {
    static let group: UInt64 = 7

    /// `@unchecked Sendable`, because the object is only used on the test's thread.
    final class Caller: ResponseReceiver, @unchecked Sendable {
        private(set) var answers: [Answer] = []

        func answered(_ ticket: UInt64, _ answer: Answer) { answers.append(answer) }
    }

    static func start(
        _ node: NodeID, on simulator: Simulator, _ network: VirtualNetwork,
        settings: HostSettings = HostSettings()
    ) throws -> (VirtualWorld.Machine, ReplicaHost) {
        let machine = VirtualWorld.Machine(name: "\(node)", simulator: simulator)
        let members = [Member(1, incarnation: 1), Member(2, incarnation: 2, priority: 0)]
        var setup = NodeSetup(
            identity: NodeIdentity(
                cluster: ClusterID(high: 1, low: 1), node: node,
                incarnation: Incarnation(node.rawValue)),
            endpoint: Endpoint(host: "\(node)", port: 7000),
            groups: [group: try Membership(voters: members)],
            store: StoreID(high: 1, low: node.rawValue), isNew: true)
        setup.settings = settings
        let other: NodeID = node == 1 ? 2 : 1
        setup.peers = [other: Endpoint(host: "\(other)", port: 7000)]
        let device = InMemoryDisk()
        var host: ReplicaHost?
        machine.boot { process in
            do {
                host = try Node.start(
                    setup, openStore: { MemoryStore(on: device) }, machine: OrderedMap(),
                    world: process.world(on: network), whenStarted: { _ in },
                    whenFailed: { Issue.record("\($0)") })
            } catch {
                Issue.record("\(error)")
            }
        }
        return (machine, try #require(host))
    }

    /// The entry may be truncated or committed. That is unknown, and no later entry may come to
    /// reveal it.
    @Test func `a waiting caller is told at once when its leader steps down`() throws {
        let simulator = Simulator(seed: 1)
        defer { simulator.end() }
        let network = VirtualNetwork(simulator: simulator)
        let leader = try Self.start(1, on: simulator, network)
        let follower = try Self.start(2, on: simulator, network)
        simulator.run(for: .seconds(5))
        let caller = Caller()
        let open = {
            leader.1.enter { $0.openSession(Self.group, ticket: 1, client: caller) }
        }
        open()
        simulator.run(for: .seconds(1))
        #expect(caller.answers.count == 1)
        network.cut(from: "1", to: "2")
        network.cut(from: "2", to: "1")
        open()
        simulator.run(for: .milliseconds(200))
        #expect(caller.answers.count == 1, "neither committed nor refused")
        simulator.run(for: .seconds(1))
        withExtendedLifetime((leader, follower)) {}
        try #require(caller.answers.count == 2)
        guard case .unknown = caller.answers[1] else {
            Issue.record("\(caller.answers[1])")
            return
        }
    }
}

/// Tests with a leader that takes commands, and a follower without callers. A tick lasts a second.
@Suite final class DelayedApplyTests {
    private static let group = LostLeaderTests.group

    private let simulator = Simulator(seed: 1)
    private let leader: (machine: VirtualWorld.Machine, host: ReplicaHost)
    private let follower: (machine: VirtualWorld.Machine, host: ReplicaHost)

    init() throws {
        let network = VirtualNetwork(simulator: simulator)
        var settings = HostSettings()
        settings.tick = .seconds(1)
        settings.delayedEntryCountMax = 3
        leader = try LostLeaderTests.start(1, on: simulator, network, settings: settings)
        follower = try LostLeaderTests.start(2, on: simulator, network, settings: settings)
        simulator.run(for: .seconds(60))
        // Each test begins early in one of the follower's ticks.
        let tick = ask(follower.host) { $0.tick }
        while ask(follower.host, { $0.tick }) == tick { simulator.run(for: .milliseconds(20)) }
    }

    deinit { simulator.end() }

    /// Commits one command, and returns how many entries the follower hasn't applied afterwards.
    private func commit() -> Int {
        let caller = LostLeaderTests.Caller()
        leader.host.enter { $0.openSession(Self.group, ticket: 1, client: caller) }
        simulator.run(for: .milliseconds(50))
        #expect(caller.answers.count == 1)
        return lag
    }

    private var lag: Int { applied(on: leader.host) - applied(on: follower.host) }

    private func applied(on host: ReplicaHost) -> Int {
        ask(host) { Int($0.groups[Self.group]?.core.applied.rawValue ?? 0) }
    }

    private func ask(
        _ host: ReplicaHost, _ question: @escaping @Sendable (isolated ReplicaHost) -> Int
    ) -> Int {
        let answer = Mutex(0)
        host.enter { host in
            let value = question(host)
            answer.withLock { $0 = value }
        }
        simulator.run(for: .milliseconds(1))
        return answer.withLock { $0 }
    }

    @Test func `the first command is applied at once, and later ones in bounded batches`() {
        #expect((0..<6).map { _ in commit() } == [0, 1, 2, 3, 0, 1])
    }

    @Test func `no command waits for longer than a tick`() {
        #expect([commit(), commit()] == [0, 1])
        simulator.run(for: .seconds(1))
        #expect(lag == 0)
    }

    @Test func `a read does not wait for the next tick`() {
        #expect([commit(), commit()] == [0, 1])
        let reader = LostLeaderTests.Caller()
        follower.host.enter { $0.query(Self.group, [], ticket: 1, client: reader) }
        simulator.run(for: .milliseconds(50))
        #expect(reader.answers.count == 1)
        #expect(lag == 0)
    }
}
