internal import ControlModel
internal import VirtualWorld
internal import World

/// Passes idle time after the callers have stopped, while data expires and garbage is collected.
///
/// The garbage collector's queries keep all Raft groups awake, and their heartbeats would be most of
/// a run with files. So ticks come late once the cluster has recovered, which nodes have to tolerate
/// anyway. Clocks and settings stay as they are.
struct RestPhase {
    let plan: Plan
    let cluster: SimulatedCluster
    /// Whether no caller waits, and all replicas have applied all entries.
    let isIdle: () -> Bool

    private static let step = Duration.milliseconds(250)

    private var simulator: Simulator { cluster.simulator }

    /// A node without groups counts ticks by its clock. It would take much slower peers for dead.
    private var tickInterval: Duration { .milliseconds(plan.spareCount == 0 ? 300 : 150) }

    func run(for duration: Duration) {
        let end = simulator.now + duration
        while plan.hasFiles, !plan.hasSetbacks, simulator.tickIntervalMin == .zero,
            simulator.now < end
        {
            if hasRecovered {
                simulator.note("the cluster is at rest, and ticks come late")
                simulator.tickIntervalMin = tickInterval
            } else {
                simulator.run(until: min(end, simulator.now + Self.step))
            }
        }
        simulator.run(until: end)
    }

    /// Lets ticks come on time again.
    func end() { simulator.tickIntervalMin = .zero }

    private var hasRecovered: Bool {
        cluster.nodes.allSatisfy { $0.host != nil || $0.isLost }
            && cluster.groupNumbers.allSatisfy(cluster.record.hasLeader)
            && cluster.record.control.model?.moves.isEmpty != false
            && !(cluster.hasBackups && cluster.backups.isRunning) && isIdle()
    }
}
