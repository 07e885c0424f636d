import Journal
import KeyValue
import Raft
@testable import Replication
import Schema
import Synchronization
import Testing
import VirtualWorld
import World

/// Tests for the peer connections of a whole node on a virtual machine.
@Suite struct PeerConnectionTests {
    /// A peer that sends nothing, and counts its closed connections.
    final class SilentPeer: ConnectionHandler {
        let endCount = Mutex(0)

        func connectionOpened(_ link: any MessageConnection) {}
        func link(_ link: any MessageConnection, received message: RawSpan) {}
        func connectionDrained(_ link: any MessageConnection) {}
        func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
            endCount.withLock { $0 += 1 }
        }
    }

    @Test func `a connection that never identifies itself is closed`() {
        let simulator = Simulator(seed: 1)
        let network = VirtualNetwork(simulator: simulator)
        let endpoint = Endpoint(host: "a", port: 7000)
        var setup = NodeSetup(
            identity: Replication.NodeIdentity(
                cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
            endpoint: endpoint, groups: [:], store: StoreID(high: 1, low: 1), isNew: true)
        setup.journal.segmentByteCount = 8 << 20
        let own = setup
        let host = Mutex<ReplicaHost?>(nil)
        let machine = VirtualWorld.Machine(name: "a", simulator: simulator)
        machine.boot { process in
            do {
                _ = try Node.start(
                    own, openStore: { MemoryStore(on: InMemoryDisk()) }, machine: OrderedMap(),
                    world: process.world(on: network),
                    whenStarted: { started in host.withLock { $0 = started } },
                    whenFailed: { Issue.record("\($0)") })
            } catch {
                Issue.record("\(error)")
            }
        }
        simulator.run(for: .seconds(1))
        #expect(host.withLock { $0 } != nil)
        let mute = SilentPeer()
        let other = VirtualWorld.Machine(name: "b", simulator: simulator)
        other.boot { process in
            let world = process.world(on: network)
            let lane = process.makeLane("b", mayBlock: false)
            lane.run {
                for _ in 0..<10 {
                    _ = world.messages.connect(
                        to: endpoint, expecting: nil, settings: ConnectionSettings(), on: lane,
                        handler: mute)
                }
            }
        }
        let limit = setup.settings.tick * setup.settings.handshakeTicks
        simulator.run(for: limit * 0.9)
        #expect(mute.endCount.withLock { $0 } == 0)
        simulator.run(for: limit * 0.2)
        #expect(mute.endCount.withLock { $0 } == 10)
    }

    /// Two nodes with one group, which the first leads. Further nodes are not in the group.
    final class Pair: Sendable {
        static let group: UInt64 = 7
        let simulator = Simulator(seed: 1)
        private let network: VirtualNetwork
        private let hosts = Mutex<[NodeID: ReplicaHost]>([:])

        init() { network = VirtualNetwork(simulator: simulator) }

        func boot(_ node: NodeID, at place: String, peers: [NodeID: Endpoint]) throws {
            let members = try Membership(
                voters: [Member(1, incarnation: 1)], learners: [Member(2, incarnation: 1)])
            var setup = NodeSetup(
                identity: Replication.NodeIdentity(
                    cluster: ClusterID(high: 1, low: 1), node: node, incarnation: 1),
                endpoint: Endpoint(host: place, port: 7000),
                groups: node <= 2 ? [Self.group: members] : [:],
                store: StoreID(high: 1, low: node.rawValue), isNew: true)
            setup.peers = peers
            setup.journal.segmentByteCount = 8 << 20
            setup.settings.raft.keptByteCount = 0
            let own = setup
            VirtualWorld.Machine(name: place, simulator: simulator).boot { [self] process in
                do {
                    _ = try Node.start(
                        own, openStore: { MemoryStore(on: InMemoryDisk()) }, machine: OrderedMap(),
                        world: process.world(on: network),
                        whenStarted: { started in self.hosts.withLock { $0[node] = started } },
                        whenFailed: { Issue.record("\($0)") })
                } catch {
                    Issue.record("\(error)")
                }
            }
        }

        func look<Found: Sendable>(
            _ node: NodeID, _ question: @escaping @Sendable (isolated ReplicaHost) -> Found
        ) throws -> Found {
            let found = Mutex<Found?>(nil)
            hosts.withLock { $0[node] }?.enter { host in
                let answer = question(host)
                found.withLock { $0 = answer }
            }
            simulator.run(for: .milliseconds(1))
            return try #require(found.withLock { $0 })
        }
    }

    @Test func `a node with an outdated address still gets its snapshot`() throws {
        let pair = Pair()
        func log(_ node: NodeID) throws -> (base: LogIndex, applied: LogIndex) {
            let core = try pair.look(node) { host in
                host.groups[Pair.group].map { ($0.core.baseIndex, $0.core.applied) }
            }
            return try #require(core)
        }
        try pair.boot(1, at: "a", peers: [2: Endpoint(host: "gone", port: 7000)])
        pair.simulator.run(for: .seconds(5))
        let client = Sessions()
        try pair.look(1) { host in
            for ticket in 0..<100 as Range<UInt64> {
                host.openSession(Pair.group, ticket: ticket, client: client)
            }
        }
        pair.simulator.run(for: .seconds(20))
        #expect(client.openedCount.withLock { $0 } == 100)
        let known = try log(1)
        #expect(known.base > 0)
        try pair.boot(2, at: "b", peers: [1: Endpoint(host: "a", port: 7000)])
        pair.simulator.run(for: .seconds(30))
        #expect(try log(2).applied == known.applied)
    }

    @Test func `updating a peer's address does not close its connection`() throws {
        let pair = Pair()
        try pair.boot(1, at: "a", peers: [2: Endpoint(host: "b", port: 7000)])
        try pair.boot(2, at: "b", peers: [1: Endpoint(host: "former", port: 7000)])
        pair.simulator.run(for: .seconds(5))
        try #require(try pair.look(2) { $0.connectedPeers.contains(1) })
        try pair.look(2) { try? $0.setPeer(1, at: Endpoint(host: "a", port: 7000)) }
        #expect(try pair.look(2) { $0.connectedPeers.contains(1) })
    }

    final class RecordingClient: ResponseReceiver {
        let answer = Mutex<Answer?>(nil)

        func answered(_ ticket: UInt64, _ answer: Answer) { self.answer.withLock { $0 = answer } }
    }

    @Test func `a node outside a group reaches it through a member`() throws {
        let pair = Pair()
        try pair.boot(1, at: "a", peers: [3: Endpoint(host: "c", port: 7000)])
        try pair.boot(3, at: "c", peers: [1: Endpoint(host: "a", port: 7000)])
        pair.simulator.run(for: .seconds(5))
        let asker = RecordingClient()
        try pair.look(3) {
            $0.ask(GroupRequest(Pair.group, isQuery: true, []), ticket: 1, client: asker)
        }
        pair.simulator.run(for: .seconds(1))
        #expect(asker.answer.withLock { $0 } == .done([]))
    }

    final class Sessions: ResponseReceiver {
        let openedCount = Mutex(0)

        func answered(_ ticket: UInt64, _ answer: Answer) {
            if case .opened = answer { openedCount.withLock { $0 += 1 } }
        }
    }

    /// Sends a Hello that claims to be from a node, and records the reply.
    final class Caller: ConnectionHandler {
        let answer = Mutex<HelloReplyAnswer?>(nil)
        private let node: UInt64
        private let versions: FormatVersions

        init(as node: UInt64 = 1, speaking versions: FormatVersions = .program) {
            self.node = node
            self.versions = versions
        }

        func connectionOpened(_ link: any MessageConnection) {
            let hello = Hello(
                versionMin: versions.min, versionMax: versions.max,
                cluster: FixedBytes { _ in 0 }, node: node, incarnation: 1, callee: 2,
                traffic: .consensus, software: "", features: [])
            let bytes = encoded(hello)
            let head = [UInt8(ascii: "H")]
            _ = unsafe link.send(head.span.bytes, bytes.span.bytes)
        }

        func link(_ link: any MessageConnection, received message: RawSpan) {
            var coder = Coder()
            guard let reply = try? coder.decode(HelloReply.self, from: message.extracting(1...))
            else { return }
            answer.withLock { $0 = $0 ?? reply.answer }
        }

        func connectionDrained(_ link: any MessageConnection) {}
        func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {}
    }

    /// The handshake replies of node 2 to machines that claim to be these nodes.
    private func answers(
        to callers: [(machine: String, node: UInt64)], groups: [UInt64: Membership] = [:],
        _ change: (inout NodeSetup) -> Void
    ) -> [HelloReplyAnswer?] {
        let simulator = Simulator(seed: 1)
        let network = VirtualNetwork(simulator: simulator)
        let endpoint = Endpoint(host: "n2", port: 7000)
        var setup = NodeSetup(
            identity: Replication.NodeIdentity(
                cluster: ClusterID(high: 0, low: 0), node: 2, incarnation: 2),
            endpoint: endpoint, groups: groups, store: StoreID(high: 1, low: 1), isNew: true)
        setup.journal.segmentByteCount = 8 << 20
        // In the simulator, a machine's name is the name in its certificate.
        setup.peerName = { PeerName("n\($0)") }
        change(&setup)
        let callee = setup
        let host = Mutex<ReplicaHost?>(nil)
        var machines = [VirtualWorld.Machine(name: "n2", simulator: simulator)]
        defer { withExtendedLifetime(machines) {} }
        machines[0].boot { process in
            do {
                _ = try Node.start(
                    callee, openStore: { MemoryStore(on: InMemoryDisk()) },
                    machine: OrderedMap(), world: process.world(on: network),
                    whenStarted: { started in host.withLock { $0 = started } },
                    whenFailed: { Issue.record("\($0)") })
            } catch {
                Issue.record("\(error)")
            }
        }
        simulator.run(for: .seconds(1))
        #expect(host.withLock { $0 } != nil)
        return callers.map { name, node in
            let caller = Caller(as: node)
            let machine = VirtualWorld.Machine(name: name, simulator: simulator)
            machines.append(machine)
            machine.boot { process in
                let world = process.world(on: network)
                let lane = process.makeLane(name, mayBlock: false)
                lane.run {
                    _ = world.messages.connect(
                        to: endpoint, expecting: nil, settings: ConnectionSettings(), on: lane,
                        handler: caller)
                }
            }
            simulator.run(for: .seconds(1))
            return caller.answer.withLock { $0 }
        }
    }

    @Test func `a peer is refused unless it presents the certificate of the node it claims`() {
        let answers = answers(to: [("n3", 1), ("n1", 1)]) {
            $0.peers = [1: Endpoint(host: "n1", port: 7000)]
        }
        #expect(answers[0]?.refusal == .identity)
        #expect(answers[1]?.isAccepted == true)
    }

    /// A removed node still has a certificate, and no remaining node may know that it was removed.
    @Test func `a node without a leader accepts nodes that may be new, but no removed one`()
        throws
    {
        let members = try Membership(
            voters: [Member(2, incarnation: 2), Member(3, incarnation: 3)])
        let answers = answers(to: [("n1", 1), ("n4", 4)], groups: [7: members]) {
            $0.peers = [3: Endpoint(host: "n3", port: 7000)]
            $0.nodeLast = 3
        }
        #expect(answers[0]?.refusal == .notAMember)
        #expect(answers[1]?.isAccepted == true)
    }
}

extension HelloReplyAnswer {
    fileprivate var refusal: Schema.Refusal? {
        if case .refused(let refused) = self { refused.reason } else { nil }
    }

    fileprivate var isAccepted: Bool {
        if case .accepted = self { true } else { false }
    }
}
