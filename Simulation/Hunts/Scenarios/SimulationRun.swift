internal import Cluster
internal import Histories
internal import KeyValue
internal import Replication
internal import Servers
internal import VirtualWorld
internal import World

/// Executes a plan. Then checks that the cluster has recovered, and that all observations were
/// correct.
package struct SimulationRun {
    package struct Report: Sendable {
        package let plan: Plan
        /// The first check that failed.
        package internal(set) var flaw: CheckFailure?
        package internal(set) var digest: UInt64 = 0
        package internal(set) var eventCount = 0
        package internal(set) var nanoseconds: UInt64 = 0
        package internal(set) var operationCount = 0
        package internal(set) var faults: [String: Int] = [:]
        /// What the users and the operator of whole servers have done, and how often.
        package internal(set) var actions: [String: Int] = [:]
        /// The kinds of commands that the state machines of whole servers have accepted.
        package internal(set) var commandKinds: Set<String> = []
        /// A chart of when users could read and write, if the plan has the feature `probes`.
        package internal(set) var availability: [String] = []
        package internal(set) var coverage = CoverageCounters()
        /// The longest wait of a caller after all faults ended.
        package internal(set) var longestWait: Duration = .zero
        /// The disks' random crashes, as faults of a plan.
        package internal(set) var crashes: [Fault] = []
        package internal(set) var lines: [String] = []

        package init(plan: Plan) {
            self.plan = plan
        }

        package var digestText: String {
            let digits = String(digest, radix: 16)
            return String(repeating: "0", count: 16 - digits.count) + digits
        }
    }

    private let plan: Plan
    private let simulator: Simulator
    private let cluster: SimulatedCluster
    private let clients: [SimulatedClient]
    private let users: [SimulatedCaller]
    private let auditor: SimulatedClient

    /// How soon a caller has to be answered after healing. Nodes come back within 3 seconds, and
    /// dead connections are noticed within that time.
    private static let patience: Duration = .seconds(10)
    /// The final read of all keys starts this long before the end of the run, so that it finishes
    /// in time.
    private static let auditDuration: Duration = .seconds(4)

    package static func report(of plan: Plan, keepsTimeline: Bool = false) -> Report {
        plan.hasServers
            ? reportOfServers(plan, keepsTimeline: keepsTimeline)
            : report(of: plan, keepsTimeline: keepsTimeline) { _ in }
    }

    /// `prepare` changes the cluster in ways that no plan would, for tests of the checkers.
    static func report(
        of plan: Plan, keepsTimeline: Bool = false, after prepare: (SimulatedCluster) -> Void
    ) -> Report {
        let run = SimulationRun(plan, keepsTimeline: keepsTimeline)
        prepare(run.cluster)
        if keepsTimeline { run.markFirstViolation() }
        return run.go()
    }

    private init(_ plan: Plan, keepsTimeline: Bool) {
        self.plan = plan
        simulator = Simulator(seed: plan.seed, keepsTimeline: keepsTimeline)
        let cluster = SimulatedCluster(plan, simulator: simulator)
        self.cluster = cluster
        let callers = plan.clients.indices.map { $0 + 1 }
        clients =
            plan.hasDrives ? [] : callers.map { SimulatedClient($0, of: plan, cluster: cluster) }
        let workers = plan.hasMoves ? callers.dropLast() : callers[...]
        users =
            (plan.hasDrives ? workers.map { DriveWorkload($0, of: plan, cluster: cluster) } : [])
            + (plan.hasMoves ? [ControlGroupWorkload(plan, cluster: cluster)] : [])
        auditor = SimulatedClient(0, of: plan, cluster: cluster)
    }

    /// Shows in the timeline when a checker first complains. The run itself only asks at its end.
    private func markFirstViolation() {
        simulator.afterEachEvent = {
            guard let flaw = immediateFlaw else { return }
            simulator.annotate("violation: \(flaw)")
            simulator.afterEachEvent = nil
        }
    }

    private var callers: [SimulatedCaller] { clients + users }

    private func go() -> Report {
        for caller in callers { caller.begin() }
        cluster.memberships?.begin()
        for fault in plan.faults {
            simulator.schedule(after: fault.at) { [simulator, cluster] in
                simulator.note("fault: \(fault.text)")
                fault.carryOut(on: cluster)
            }
        }
        simulator.schedule(after: plan.healAt) { [cluster] in cluster.heal() }
        simulator.run(for: plan.stopAt)
        for caller in callers { caller.isStopping = true }
        let restDuration = max(.zero, plan.endAt - plan.stopAt - Self.auditDuration)
        simulator.run(for: restDuration)
        // Compare the replicas while the cluster is idle: damage has to be repaired even without
        // requests. Skip this if members come and go, since that still causes requests.
        let restFlaw = plan.spareCount == 0 ? digestFlaw : nil
        if !plan.hasDrives { auditor.audit() }
        simulator.run(for: plan.endAt - plan.stopAt - restDuration)
        var report = Report(plan: plan)
        report.flaw = findFlaw() ?? restFlaw
        if let flaw = report.flaw { simulator.annotate("violation: \(flaw)") }
        report.digest = simulator.trace.digest
        report.eventCount = simulator.eventCount
        report.nanoseconds = simulator.now.nanoseconds
        report.operationCount = callers.reduce(0) { $0 + $1.answeredCount }
        report.faults = cluster.network.faults
        for node in cluster.nodes {
            report.faults.merge(node.machine.disk.faults, uniquingKeysWith: +)
        }
        for fault in plan.faults { report.faults[fault.kind.rawValue, default: 0] += 1 }
        if plan.hasDrives {
            report.faults["delivery"] = cluster.record.shards.deliveredCount
            report.faults["delivery behind another"] = cluster.record.shards.resumedCount
            report.faults["shared before made"] = cluster.record.shards.earlyCount
            report.faults["survey of references"] = cluster.record.shards.surveyCount
            report.faults["slot moved"] = cluster.record.shards.movedCount
            report.faults["move given up"] = cluster.record.shards.givenUpCount
        }
        report.faults["restart"] = cluster.restartCount
        report.faults["clean stop"] = cluster.stopCount
        report.faults["state given up"] = cluster.damagedCount
        report.faults.merge(cluster.admin.counts, uniquingKeysWith: +)
        report.faults.merge(cluster.memberships?.counts ?? [:], uniquingKeysWith: +)
        if cluster.hasBackups {
            report.faults.merge(cluster.backups.counts, uniquingKeysWith: +)
        }
        report.faults = report.faults.filter { $0.value > 0 }
        report.coverage = cluster.record.coverage
        report.longestWait = callers.map(\.longestWait).max() ?? .zero
        report.crashes = cluster.crashes
        report.lines = simulator.trace.lines
        cluster.end()
        return report
    }

    /// The first failure of the checks that run during the simulation.
    private var immediateFlaw: CheckFailure? {
        let told = callers.compactMap(\.flaw).first ?? auditor.flaw
        if let flaw = invariantFlaw ?? cluster.record.flaw { return flaw }
        if let told { return CheckFailure(.answers, told) }
        if let flaw = cluster.record.control.flaw { return CheckFailure(.control, flaw) }
        if let flaw = cluster.record.shards.flaw { return CheckFailure(.drives, flaw) }
        return nil
    }

    private func findFlaw() -> CheckFailure? {
        let progress = progressFlaw
        for client in clients { client.close() }
        if let flaw = immediateFlaw { return flaw }
        return linearizabilityFlaw ?? progress ?? changesFlaw ?? digestFlaw ?? drivesFlaw
            ?? sweepsFlaw ?? backupsFlaw ?? plaintextFlaw
    }

    private var plaintextFlaw: CheckFailure? {
        cluster.nodes.compactMap(\.machine.plaintextFlaw).first.map { CheckFailure(.plaintext, $0) }
    }

    private var backupsFlaw: CheckFailure? {
        guard cluster.hasBackups else { return nil }
        cluster.backups.verifyBackups(with: cluster.machine)
        return cluster.backups.flaw.map { CheckFailure(.backup, $0) }
    }

    private var invariantFlaw: CheckFailure? {
        if let flaw = cluster.flaws.first { return CheckFailure(.invariant, flaw) }
        guard simulator.escapeCount > 0 else { return nil }
        return CheckFailure(
            .escape,
            "\(simulator.escapeCount) times something left for real threads, clocks or randomness")
    }

    private var linearizabilityFlaw: CheckFailure? {
        let checker = LinearizabilityChecker()
        for key in Set(clients.flatMap { $0.history.keys }).sorted() {
            let history = clients.flatMap { $0.history[key] ?? [] }
            let verdict = checker.check(history + (auditor.history[key] ?? []))
            guard verdict != .linearizable else { continue }
            return checker.check(history) == .linearizable
                ? CheckFailure(.durability, "\(key): its last value is not what callers left there")
                : CheckFailure(.linearizability, "\(key): \(verdict)")
        }
        return nil
    }

    /// Checks, after enough healthy time, that no caller still waits or waited too long, and that
    /// some work was done.
    private var progressFlaw: CheckFailure? {
        for client in callers + [auditor] {
            guard let pending = client.pending else { continue }
            return CheckFailure(
                .progress, "\(client.name) waits for \(pending) long after all faults were healed")
        }
        for client in callers where client.longestWait > Self.patience {
            return CheckFailure(
                .progress, "\(client.name) waited for \(client.longestWait) while all was well")
        }
        guard plan.workingTime >= Self.patience else { return nil }
        for client in callers where !client.hasBegun {
            return CheckFailure(.progress, "\(client.name) got no answer at all")
        }
        return nil
    }

    private var changesFlaw: CheckFailure? {
        if let memberships = cluster.memberships {
            if let flaw = memberships.finalFlaw() { return CheckFailure(.changes, flaw) }
            do { return try memberships.leftover().map { CheckFailure(.changes, $0) } } catch {
                return CheckFailure(.changes, "\(error)")
            }
        }
        do { return try cluster.admin.finalFlaw().map { CheckFailure(.changes, $0) } } catch {
            return CheckFailure(.changes, "\(error)")
        }
    }

    /// Checks that, at rest, all members of a group have the same applied index and state.
    private var digestFlaw: CheckFailure? {
        // Entries may still be in flight. A leader may just have moved because a disk recovered, or
        // drives may be delivering the results of a sweep.
        // So the stores get three seconds from the latest entry.
        var waitsLeft = 6
        for _ in 0..<40 where waitsLeft > 0 && isApplying {
            let before = cluster.groupNumbers.map(cluster.record.indexExecuted)
            simulator.run(for: .milliseconds(500))
            let isAtRest = before == cluster.groupNumbers.map(cluster.record.indexExecuted)
            waitsLeft = isAtRest ? waitsLeft - 1 : 6
        }
        for group in cluster.groupNumbers {
            do {
                if let flaw = try digestFlaw(of: group) { return CheckFailure(.digest, flaw) }
            } catch {
                return CheckFailure(.digest, "group \(group): \(error)")
            }
        }
        return nil
    }

    /// Replicas apply entries in memory and write to their stores a little later, whereas the
    /// models reflect each entry at once.
    private var isApplying: Bool {
        if cluster.record.shards.isTelling { return true }
        return cluster.groupNumbers.contains { group in
            let executed = cluster.record.indexExecuted(in: group)
            let indexes = (cluster.groups[group] ?? []).filter { !$0.isWitness && !$0.isLost }.map {
                (try? StateDigestAudit(of: group, in: MemoryStore(on: $0.device)))?.index
            }
            return indexes.contains { $0 != indexes[0] || $0.map { $0 < executed } ?? false }
        }
    }

    private func digestFlaw(of group: UInt64) throws(StoreError) -> String? {
        var first: StateDigestAudit?
        for node in cluster.groups[group] ?? [] where !node.isWitness && !node.isLost {
            let name = "\(node.machine.name), group \(group)"
            guard let audit = try StateDigestAudit(of: group, in: MemoryStore(on: node.device))
            else {
                return "\(name): no state"
            }
            guard audit.kept == audit.counted else {
                return "\(name): at \(audit.index) keeps a digest its state does not have"
            }
            guard audit.index >= cluster.record.indexExecuted(in: group) else {
                return "\(name): has stored all through \(audit.index), and applied more"
            }
            if let first, first != audit {
                return "\(name): at \(audit.index) differs from \(first.index)"
            }
            first = audit
        }
        return nil
    }

    private var drivesFlaw: CheckFailure? {
        guard plan.hasDrives else { return nil }
        if let flaw = cluster.record.shards.endFlaw { return CheckFailure(.drives, flaw) }
        for group in cluster.groupNumbers {
            let replicas = (cluster.groups[group] ?? []).filter { !$0.isWitness && !$0.isLost }
            for (place, node) in replicas.enumerated() {
                do {
                    let rows = ReadOnlyStateMachineView(of: group, in: MemoryStore(on: node.device))
                    if plan.hasMoves, group == StateMachineFactory.control {
                        let flaw = try cluster.record.control.flaw(of: rows, isFirst: place == 0)
                        guard let flaw else { continue }
                        return CheckFailure(.control, "\(node.machine.name): \(flaw)")
                    }
                    let flaw = try cluster.record.shards.flaw(
                        of: rows, group, isFirst: place == 0)
                    if let flaw { return CheckFailure(.drives, "\(node.machine.name): \(flaw)") }
                } catch {
                    return CheckFailure(.drives, "\(node.machine.name), group \(group): \(error)")
                }
            }
        }
        return nil
    }

    /// Checks, after enough healthy time, that all expired data was cleaned up.
    private var sweepsFlaw: CheckFailure? {
        guard plan.hasDrives else { return nil }
        let record = cluster.record
        for group in cluster.groupNumbers {
            let time = record.time(of: group)
            let replica = cluster.groups[group]?.first { !$0.isWitness && !$0.isLost }
            guard let replica else { continue }
            do {
                let rows = ReadOnlyStateMachineView(of: group, in: MemoryStore(on: replica.device))
                let flaw =
                    group == StateMachineFactory.control
                    ? record.control.sweepFlaw(at: time)
                    : try record.shards.sweepFlaw(of: rows, group, at: time)
                if let flaw { return CheckFailure(.sweeps, "group \(group): \(flaw)") }
            } catch {
                return CheckFailure(.sweeps, "group \(group): \(error)")
            }
        }
        return nil
    }
}
