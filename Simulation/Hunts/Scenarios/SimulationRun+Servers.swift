internal import Servers
internal import VirtualWorld
internal import World

// Runs a plan on whole servers. The plan's times count from the moment when the cluster is set up.
extension SimulationRun {
    static func reportOfServers(_ plan: Plan, keepsTimeline: Bool) -> Report {
        let simulator = Simulator(seed: plan.seed, keepsTimeline: keepsTimeline)
        let run = ServerRun(
            simulator, nodeCount: plan.nodeCount, features: plan.features,
            isEncrypted: plan.isEncrypted)
        let cluster = run.cluster
        cluster.isCalm = plan.faults.isEmpty && Plan.dice.allSatisfy { plan[keyPath: $0.path] == 0 }
        cluster.hasWrongClocks = plan.faults.contains { $0.kind == .jump }
        cluster.hasDiskErrors =
            plan.disk.syncErrorProbability + plan.disk.readErrorProbability
            + plan.disk.writeErrorProbability > 0
        run.run(healAfter: plan.healAt, stopAfter: plan.stopAt) {
            cluster.network.settings = plan.network
            for server in cluster.servers { server.machine.disk.settings = plan.disk }
            for fault in plan.faults where fault.at < plan.healAt {
                simulator.schedule(after: fault.at) {
                    simulator.note("fault: \(fault.text)")
                    fault.carryOut(on: cluster)
                }
            }
            simulator.schedule(after: plan.healAt) { cluster.heal() }
        }
        var report = Report(plan: plan)
        report.flaw = cluster.flaw.map { CheckFailure(CheckFailure.Checker($0.promise), $0.text) }
        if simulator.escapeCount > 0 {
            report.flaw = CheckFailure(
                .escape, "something has left for real threads, clocks or randomness")
        }
        (report.digest, report.eventCount) = (simulator.trace.digest, simulator.eventCount)
        (report.nanoseconds, report.operationCount) = (simulator.now.nanoseconds, run.answerCount)
        report.faults = cluster.unplannedFaults
        for fault in plan.faults { report.faults[fault.kind.rawValue, default: 0] += 1 }
        report.faults.merge(
            cluster.network.faults.filter { !$0.key.hasSuffix("cut") }, uniquingKeysWith: +)
        (report.actions, report.commandKinds) = (cluster.counts, cluster.commandKinds)
        (report.lines, report.availability) = (simulator.trace.lines, run.availabilityLines)
        simulator.end()
        return report
    }
}

extension CheckFailure.Checker {
    init(_ promise: Promise) {
        switch promise {
        case .data: self = .durability
        case .access: self = .access
        case .rest: self = .progress
        }
    }
}

extension Fault.Kind {
    /// The faults that can strike whole servers.
    static let ofServers: [Self] = [
        .partition, .isolate, .cut, .cutOneWay, .mute, .heal, .crash, .relapse, .kill, .stop,
        .blackout,
        .stall, .fill, .slow, .drift, .jump, .freeze,
    ]
}

extension Fault {
    fileprivate func carryOut(on cluster: ServerCluster) {
        let servers = nodes.compactMap {
            $0 == Self.leader ? cluster.leader : cluster.servers.dropFirst($0 - 1).first
        }
        // A plan that was shrunk may name nodes that the cluster no longer has.
        guard servers.count == nodes.count else { return }
        switch kind {
        case .crash: servers[0].crash(for: duration)
        case .relapse:
            servers[0].crash(for: duration)
            cluster.simulator.schedule(after: duration + .microseconds(amount)) {
                servers[0].crash(for: duration)
            }
        case .kill: servers[0].kill(for: duration)
        case .stop: servers[0].stop(for: duration)
        case .blackout: for server in cluster.servers { server.crash(for: duration) }
        case .partition where nodes.contains(Self.leader):
            // The leader is on the side that names it as such, even if the other has its number.
            let others = zip(nodes, servers).enumerated().filter {
                $1.0 == Self.leader || $1.1 !== cluster.leader
            }
            cluster.network.partition(
                others.filter { $0.offset < amount }.map(\.element.1.machine),
                from: others.filter { $0.offset >= amount }.map(\.element.1.machine), for: duration)
        default:
            if kind == .fill { (cluster.hasDiskErrors, cluster.hasFullDisks) = (true, true) }
            strike(servers.map(\.machine), among: cluster.servers.map(\.machine), cluster.network)
        }
    }
}

extension ServerCluster {
    fileprivate func heal() {
        simulator.note("all faults are healed")
        network.healAll()
        network.settings = NetworkSettings()
        for machine in servers.map(\.machine) {
            (machine.disk.settings, machine.slowness, machine.clock.wallOffset) = (
                DiskSettings(), 1, .zero
            )
        }
    }
}
