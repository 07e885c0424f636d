import Replication
import Raft
import VirtualWorld
import World

@testable import Scenarios

/// A cluster without requests and with any number of groups, to measure its work at rest.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class IdleCluster: @unchecked Sendable {
    /// Statistics that the nodes report.
    struct IdleStatistics: Equatable, Sendable {
        /// The number of groups that each node leads.
        fileprivate(set) var leaderCounts: [Int] = []
        fileprivate(set) var quietReplicaCount = 0
        /// The frames sent to peers since the nodes started, and the group messages in them.
        fileprivate(set) var roundCount = 0
        fileprivate(set) var messageCount = 0
    }

    private let simulator: Simulator
    private let cluster: SimulatedCluster
    private var collected = IdleStatistics()

    init(groupCount: Int, seed: UInt64) {
        var plan = Plan(seed: seed)
        plan.groupCount = groupCount
        simulator = Simulator(seed: seed)
        cluster = SimulatedCluster(plan, simulator: simulator)
    }

    func run(for duration: Duration) {
        simulator.run(for: duration)
    }

    func crash(_ place: Int, for downtime: Duration) {
        cluster.crash(cluster.nodes[place], for: downtime)
    }

    func stop(_ place: Int, for downtime: Duration) {
        cluster.stop(cluster.nodes[place], for: downtime)
    }

    /// Each sync takes seconds from now on.
    func stallDisk(_ place: Int) {
        cluster.nodes[place].machine.disk.settings.stallProbability = 1
        cluster.nodes[place].machine.disk.settings.stallDuration = .seconds(4)...(.seconds(5))
    }

    func figures() -> IdleStatistics {
        collected = IdleStatistics()
        for node in cluster.nodes {
            node.host?.enter { [self] host in
                let statuses = cluster.groupNumbers.compactMap { host.status(of: $0) }
                collected.leaderCounts.append(statuses.count { $0.role == .leader })
                collected.quietReplicaCount += statuses.count { $0.isQuiescent }
                collected.roundCount += host.sentRoundCount
                collected.messageCount += host.sentMessageCount
            }
        }
        simulator.run(for: .milliseconds(1))
        return collected
    }

    var flaws: [String] { cluster.flaws }
}
