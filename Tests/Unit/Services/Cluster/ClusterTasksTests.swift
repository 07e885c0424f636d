import Cluster
import Journal
import KeyValue
import Raft
import Replication
import Requests
import Synchronization
import Testing
import VirtualWorld
import World

/// A node that leads all of its groups, on a virtual machine.
@Suite struct ClusterTasksTests {
    @Test(arguments: [StateMachineFactory.firstShard, StateMachineFactory.map])
    func `a group without work becomes quiescent`(_ group: UInt64) throws {
        let simulator = Simulator(seed: 1)
        let network = VirtualNetwork(simulator: simulator)
        var setup = NodeSetup(
            identity: NodeIdentity(cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
            endpoint: Endpoint(host: "a", port: 7000),
            groups: [group: try Membership(voters: [Member(1, incarnation: 1)])],
            store: StoreID(high: 1, low: 1), isNew: true)
        setup.journal.segmentByteCount = 8 << 20
        let own = setup
        let started = Mutex<(host: ReplicaHost, tasks: ClusterBackgroundTasks)?>(nil)
        let machine = VirtualWorld.Machine(name: "a", simulator: simulator)
        machine.boot { process in
            do {
                _ = try Node.start(
                    own, openStore: { MemoryStore(on: InMemoryDisk()) },
                    machine: StateMachineFactory(),
                    world: process.world(on: network),
                    whenStarted: { host in
                        let tasks = host.assumeIsolated {
                            ClusterBackgroundTasks.begin(on: $0, slots: SlotMap { _ in group })
                        }
                        started.withLock { $0 = (host, tasks) }
                    }, whenFailed: { Issue.record("\($0)") })
            } catch {
                Issue.record("\(error)")
            }
        }
        simulator.run(for: .seconds(30))
        let status = Mutex<GroupStatus?>(nil)
        started.withLock { $0 }?.host.enter { host in
            let found = host.status(of: group)
            status.withLock { $0 = found }
        }
        simulator.run(for: .milliseconds(1))
        #expect(status.withLock { $0?.role } == .leader)
        #expect(status.withLock { $0?.isQuiescent } == true)
    }
}
