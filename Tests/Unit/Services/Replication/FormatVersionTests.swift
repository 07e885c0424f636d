import Journal
import KeyValue
import Raft
import Replication
import Schema
import Synchronization
import Testing
import VirtualWorld
import World

/// Tests for nodes of different releases in one cluster.
@Suite struct FormatVersionTests {
    @Test func `a cluster can run at its oldest node's version, if all others support it`() {
        func agreed(_ ranges: ClosedRange<UInt32>...) -> UInt32? {
            FormatVersions.agreed(by: ranges.map { FormatVersions($0) })
        }
        #expect(agreed(1...2, 1...2, 1...2) == 2)
        #expect(agreed(1...2, 1...1, 1...2) == 1)
        #expect(agreed(2...3, 1...2) == 2)
        #expect(agreed(1...1, 2...3) == nil)
        #expect(agreed() == nil)
    }

    @Test func `a node that lacks the cluster's version is told which release to start`() {
        let program = FormatVersions(2...3)
        #expect(program.refusal(ofClusterAt: 2) == nil)
        #expect(program.refusal(ofClusterAt: 3) == nil)
        #expect(program.refusal(ofClusterAt: 4)?.contains("supports 3 at most") == true)
        #expect(program.refusal(ofClusterAt: 1)?.contains("none before 2") == true)
    }

    @Test func `a command with a trace keeps it through the log`() {
        let plain = Command(kind: .request, time: 1, session: 2, number: 3, operation: [4, 5])
        #expect(plain.bytes.count == Command.headerByteCount + 2)
        #expect(plain.bytes[0] == 1)
        var traced = plain
        traced.trace = RequestTrace(
            high: 0x0102_0304_0506_0708, low: 0x090a_0b0c_0d0e_0f10, span: 0x1112_1314_1516_1718)
        let bytes = traced.bytes
        #expect(Array(bytes[58..<82]) == Array(1...24))
        #expect(bytes[1] == 128 + plain.bytes[1])
        #expect(Command(bytes) == traced)
        #expect(Command(plain.bytes) == plain)
        #expect(Command(Array(bytes[..<81])) == nil, "a trace cut short")
    }

    // MARK: A node

    /// A single node on a virtual machine, whose disks persist across restarts.
    final class SingleNode: ResponseReceiver, @unchecked Sendable {
        let simulator = Simulator(seed: 1)
        let network: VirtualNetwork
        let machine: VirtualWorld.Machine
        private let device = InMemoryDisk()
        private var setup: NodeSetup
        private(set) var host: ReplicaHost?
        private(set) var failure: NodeFailure?
        private(set) var notices: [String] = []
        private(set) var answers: [Answer] = []
        private var others: [VirtualWorld.Machine] = []

        init() throws {
            network = VirtualNetwork(simulator: simulator)
            machine = VirtualWorld.Machine(name: "n2", simulator: simulator)
            setup = NodeSetup(
                identity: Replication.NodeIdentity(
                    cluster: ClusterID(high: 0, low: 0), node: 2, incarnation: 2),
                endpoint: Endpoint(host: "n2", port: 7000),
                groups: [7: try Membership(voters: [Member(2, incarnation: 2)])],
                store: StoreID(high: 1, low: 1), isNew: true)
            setup.journal.segmentByteCount = 8 << 20
            // Nothing is flushed, so that the whole log is replayed.
            setup.settings.flushTicks = 1_000_000
            setup.peers = [1: Endpoint(host: "n1", port: 7000)]
        }

        func start(speaking versions: FormatVersions, clusterAt version: UInt32) {
            setup.versions = versions
            setup.clusterVersion = version
            let own = setup
            machine.boot { process in
                do {
                    _ = try Node.start(
                        own, openStore: { [device] in MemoryStore(on: device) },
                        machine: OrderedMap(), world: process.world(on: network),
                        whenStarted: { [self] in host = $0 },
                        whenFailed: { [self] in failure = $0 },
                        whenNoticed: { [self] in notices.append("\($0)") })
                } catch {
                    Issue.record("\(error)")
                }
            }
            simulator.run(for: .seconds(3))
            setup.isNew = false
        }

        /// Kills the node. Unflushed state is later recovered from its log.
        func kill() {
            simulator.run(for: .seconds(1))
            machine.kill()
            device.losePower(at: simulator.now.nanoseconds) { _ in 0 }
            host = nil
        }

        func enter(_ body: @escaping @Sendable (isolated ReplicaHost) -> Void) {
            host?.enter(body)
            simulator.run(for: .seconds(1))
        }

        func answered(_ ticket: UInt64, _ answer: Answer) { answers.append(answer) }

        /// The handshake reply that node 1 gets if it supports these versions.
        func greeting(from versions: FormatVersions) -> HelloReplyAnswer? {
            // A connection may close before its last message arrives.
            for _ in 0..<20 {
                let caller = PeerConnectionTests.Caller(speaking: versions)
                let other = VirtualWorld.Machine(name: "n1", simulator: simulator)
                others.append(other)
                other.boot { process in
                    let world = process.world(on: network)
                    let lane = process.makeLane("n1", mayBlock: false)
                    lane.run {
                        _ = world.messages.connect(
                            to: Endpoint(host: "n2", port: 7000), expecting: nil,
                            settings: ConnectionSettings(), on: lane, handler: caller)
                    }
                }
                simulator.run(for: .seconds(1))
                other.kill()
                if let answer = caller.answer.withLock({ $0 }) { return answer }
            }
            return nil
        }
    }

    @Test func `adjacent releases work together, others refuse and name the outdated node`() throws
    {
        let node = try SingleNode()
        node.start(speaking: FormatVersions(2...3), clusterAt: 2)
        let (same, before) = (
            node.greeting(from: FormatVersions(2...3)), node.greeting(from: FormatVersions(1...2))
        )
        let old = node.greeting(from: FormatVersions(1...1))
        let oldNotices = node.notices.filter { $0.contains("can't work together") }
        let new = node.greeting(from: FormatVersions(4...5))
        node.enter { $0.setClusterVersion(at: 3) }
        let late = node.greeting(from: FormatVersions(1...2))
        node.kill()
        guard case .accepted(let first)? = same, case .accepted(let second)? = before else {
            Issue.record("an adjacent release was not accepted")
            return
        }
        #expect(first.version == 3)
        #expect(second.version == 2)
        for answer in [old, new, late] {
            guard case .refused(let refused)? = answer else {
                Issue.record("an incompatible release was accepted")
                continue
            }
            #expect(refused.reason == .version)
        }
        #expect(oldNotices.count == 1)
        #expect(oldNotices.first?.contains("start node 1 with a release that supports") == true)
    }

    @Test func `a node can be downgraded until the cluster runs at a new version`()
        throws
    {
        let node = try SingleNode()
        node.start(speaking: FormatVersions(1...2), clusterAt: 1)
        func write(_ session: UInt64, _ number: UInt64) {
            node.enter { host in
                host.request(
                    7, session: session, number: number, operation: [], ticket: 2, client: node)
            }
        }
        node.enter { host in host.openSession(7, ticket: 1, client: node) }
        guard case .opened(let session)? = node.answers.last else {
            Issue.record("no session: \(node.answers)")
            return
        }
        write(session, 1)
        node.kill()
        // The previous release can read all of that data.
        node.start(speaking: FormatVersions(1...1), clusterAt: 1)
        let whenUnused = node.failure
        node.kill()
        node.start(speaking: FormatVersions(1...2), clusterAt: 1)
        node.enter { $0.setClusterVersion(at: 2) }
        write(session, 2)
        node.kill()
        // The previous release can't read that entry, and exits before its state diverges.
        node.start(speaking: FormatVersions(1...1), clusterAt: 1)
        let whenUsed = node.failure
        node.kill()
        #expect(whenUnused == nil)
        #expect(whenUsed?.kind == .tooOld)
        #expect(whenUsed?.description.contains("start the node with a newer release") == true)
    }

    @Test func `a node that learns of an unsupported cluster version exits`() throws {
        let node = try SingleNode()
        node.start(speaking: FormatVersions(1...1), clusterAt: 1)
        node.enter { $0.setClusterVersion(at: 1) }
        let before = node.failure
        node.enter { $0.setClusterVersion(at: 2) }
        let after = node.failure
        node.kill()
        #expect(before == nil)
        #expect(after?.kind == .tooOld)
    }
}
