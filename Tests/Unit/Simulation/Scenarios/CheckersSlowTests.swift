import Replication
import KeyValue
import Testing
import VirtualWorld
import World

// These tests corrupt clusters in ways that a fault plan can't express.
@testable import Scenarios

/// Tests that each kind of corruption in a simulated run is detected by the responsible checker.
@Suite struct CheckersSlowTests {
    /// The first election takes a second. Clients work until second 4, the audit runs at second 6,
    /// and the run ends at second 10.
    private let plan: Plan = {
        var plan = Plan(seed: 1)
        plan.clients = [1000, 1000]
        plan.healAt = .milliseconds(500)
        plan.stopAt = .seconds(4)
        plan.endAt = .seconds(10)
        return plan
    }()

    private func checker(after spoil: (SimulatedCluster) -> Void) -> CheckFailure.Checker? {
        SimulationRun.report(of: plan, after: spoil).flaw?.checker
    }

    /// Silently corrupts every value that clients read, in the stores of these nodes.
    private func spoil(_ nodes: ArraySlice<SimulatedCluster.Node>, of cluster: SimulatedCluster) {
        cluster.hasHonestDisks = false
        for node in nodes {
            for digit in UInt8(ascii: "0")...UInt8(ascii: "9") {
                // Don't use `#expect` here, because it would read the real clock during the
                // simulation.
                let rows = GroupKeys(group: 7).machineRows(from: [digit])
                _ = node.device.damage(.silent, in: rows) { _ in 0 }
            }
        }
    }

    @Test func `nothing is found in a run that nobody spoils`() {
        #expect(checker { _ in } == nil)
    }

    /// A replica applies entries in memory and writes to its store a little later. With a single
    /// replica, no other shows that the store is behind.
    @Test func `drives are compared with their models once the store has what was applied`() {
        var plan = plan
        plan.nodeCount = 1
        plan.hasDrives = true
        plan.clients = [1000]
        var latePlan = plan
        latePlan.clients = Array(repeating: 1000, count: 9)
        let report = SimulationRun.report(of: plan) { cluster in
            let users = (2...9).map { DriveWorkload($0, of: latePlan, cluster: cluster) }
            cluster.simulator.schedule(after: .milliseconds(9500)) {
                for user in users { user.begin() }
            }
            cluster.simulator.schedule(after: plan.endAt) {
                for user in users { user.isStopping = true }
            }
        }
        #expect(report.flaw == nil)
    }

    @Test func `a broken invariant of a node`() {
        let found = checker { cluster in
            cluster.simulator.schedule(after: .seconds(1)) {
                cluster.fail(cluster.nodes[0], NodeFailure(.brokenInvariant, "for a test"))
            }
        }
        #expect(found == .invariant)
    }

    @Test func `a job that leaves the simulation`() {
        let found = checker { cluster in
            cluster.simulator.schedule(after: .seconds(1)) { Task.detached {} }
        }
        #expect(found == .escape)
    }

    /// Each node checks its state against its digest, so callers wait instead of reading corrupt
    /// data.
    @Test func `a state that is another one everywhere`() {
        let found = checker { cluster in
            // Corrupt the state once the callers are idle, or they would overwrite the damage.
            cluster.simulator.schedule(after: .milliseconds(4200)) {
                spoil(cluster.nodes[...], of: cluster)
            }
        }
        #expect(found == .progress)
    }

    @Test func `a replica that is another one in the end`() {
        let found = checker { cluster in
            cluster.simulator.schedule(after: .milliseconds(9900)) {
                spoil(cluster.nodes[..<1], of: cluster)
            }
        }
        #expect(found == .digest)
    }

    /// Makes successful gets report a missing key, while `isTime` returns true.
    private func forget(
        in cluster: SimulatedCluster, while isTime: @escaping (Duration) -> Bool
    ) {
        cluster.distort = { [simulator = cluster.simulator] answer in
            // An encoded answer that begins with byte 10 contains a key-value pair.
            guard case .done(let bytes) = answer, bytes.first == 10,
                isTime(simulator.time - Instant(nanoseconds: 0))
            else { return answer }
            return .done([16, 0])
        }
    }

    @Test func `a read that does not see what was acknowledged`() {
        #expect(
            checker { forget(in: $0) { .seconds(2)...(.seconds(3)) ~= $0 } } == .linearizability)
    }

    @Test func `what was acknowledged, and is not there in the end`() {
        #expect(checker { forget(in: $0) { $0 > .seconds(5) } } == .durability)
    }

    @Test(arguments: [Answer.done([255]), .opened(session: 7), .refused(.malformed)])
    func `an answer that is none`(instead: Answer) {
        let found = checker { cluster in
            cluster.distort = { [simulator = cluster.simulator] answer in
                simulator.time > Instant(nanoseconds: 2_000_000_000) ? instead : answer
            }
        }
        #expect(found == .answers)
    }

    @Test func `callers that wait though all is well`() {
        let found = checker { cluster in
            cluster.simulator.schedule(after: .milliseconds(2500)) {
                for first in cluster.nodes {
                    for second in cluster.nodes where first !== second {
                        cluster.network.cut(from: first.machine.name, to: second.machine.name)
                    }
                }
            }
        }
        #expect(found == .progress)
    }

    @Test func `a change that is never made`() {
        let found = checker { cluster in
            cluster.simulator.schedule(after: .seconds(1)) {
                cluster.admin.insist("wait for nothing", at: cluster.nodes[0]) { _, whenDone in
                    whenDone(nil)
                } isDone: { _ in
                    false
                } then: {
                }
            }
        }
        #expect(found == .changes)
    }
}
