@testable import Cluster
import Journal
import KeyValue
import Raft
import Replication
import Requests
import Schema
import Testing
import VirtualWorld
import World

/// Tests with a node on a virtual machine that leads some groups, and has no quorum in the others.
@Suite struct LocalClientTests {
    private static let led = UInt64(1)...50
    private static let leaderless = UInt64(51)...53

    /// `@unchecked Sendable`, because the object is only used on the test's thread.
    private final class Subject: @unchecked Sendable {
        let simulator = Simulator(seed: 1)
        let machine: VirtualWorld.Machine
        private(set) var client: LocalClient?
        /// When each caller was answered, and how.
        private(set) var answers: [UInt64: (at: Instant, body: ClientAnswerBody)] = [:]
        private var callerLast: UInt64 = 0

        init() throws {
            machine = VirtualWorld.Machine(name: "a", simulator: simulator)
            let network = VirtualNetwork(simulator: simulator)
            let (own, other) = (Member(1, incarnation: 1), Member(2, incarnation: 2))
            var groups: [UInt64: Membership] = [:]
            for group in LocalClientTests.led { groups[group] = try Membership(voters: [own]) }
            for group in LocalClientTests.leaderless {
                groups[group] = try Membership(voters: [own, other])
            }
            let setup = NodeSetup(
                identity: NodeIdentity(
                    cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
                endpoint: Endpoint(host: "a", port: 7000), groups: groups,
                store: StoreID(high: 1, low: 1), isNew: true)
            let device = InMemoryDisk()
            machine.boot { process in
                do {
                    _ = try Node.start(
                        setup, openStore: { MemoryStore(on: device) }, machine: OrderedMap(),
                        world: process.world(on: network),
                        whenStarted: { [unowned self] host in
                            client = host.assumeIsolated {
                                LocalClient(on: $0, slots: SlotMap { _ in 1 }, seed: 1)
                            }
                        },
                        whenFailed: { Issue.record("\($0)") })
                } catch {
                    Issue.record("\(error)")
                }
            }
            simulator.run(for: .seconds(5))
        }

        deinit { simulator.end() }

        func put(_ count: Int, in group: UInt64, within time: Duration = .seconds(10)) {
            let deadline = simulator.now + time
            for _ in 0..<count {
                callerLast += 1
                let caller = callerLast
                let put = MapPut(key: Array("\(caller)".utf8), value: [1])
                let operation = encoded(MapTransaction(steps: [MapStep(action: .put(put))]))
                client?.host.enter { [self] _ in
                    client?.ask(
                        caller, .group(group), until: deadline, id: nil, .command(operation)
                    ) { [self] in answers[caller] = (simulator.now, $0) }
                }
            }
        }
    }

    @Test func `thousands of requests don't wait for groups without a leader`() throws {
        func time(withOthers hasOthers: Bool) throws -> Duration {
            let subject = try Subject()
            let began = subject.simulator.now
            if hasOthers {
                for group in LocalClientTests.leaderless { subject.put(2000, in: group) }
            }
            for group in LocalClientTests.led { subject.put(100, in: group) }
            subject.simulator.run(for: .seconds(5))
            let done = subject.answers.values.filter {
                if case .done = $0.body { true } else { false }
            }
            #expect(done.count == 5000 && subject.answers.count == 5000)
            return (done.map(\.at).max() ?? began) - began
        }
        // 6,000 more requests take a few milliseconds on the lane. An election takes hundreds.
        let (alone, together) = (try time(withOthers: false), try time(withOthers: true))
        #expect(together < alone + .milliseconds(20))
    }

    @Test func `a request that times out without a leader is reported as not executed`() throws {
        let subject = try Subject()
        subject.put(1000, in: Self.leaderless.lowerBound, within: .seconds(3))
        subject.simulator.run(for: .milliseconds(2900))
        #expect(subject.answers.isEmpty)
        subject.simulator.run(for: .milliseconds(200))
        let failures = subject.answers.values.compactMap { answer in
            if case .refused(let failure) = answer.body { failure } else { nil }
        }
        #expect(failures.count == 1000)
        #expect(failures.allSatisfy { $0.reason == .noLeader && $0.outcome == .notDone })
    }
}
