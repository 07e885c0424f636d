internal import KeyValue
internal import Raft
internal import Replication
internal import VirtualWorld

/// Bugs that are injected into the state machine, and the operator who deals with halted groups.
///
/// A poisoned operation kills each process that executes it, and a supervisor restarts the process.
/// The operator skips poisoned entries. A node that is halted at any other entry is restarted.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class PoisonInjector: @unchecked Sendable {
    private struct PoisonedLogEntry {
        let group: UInt64
        let index: UInt64
        let operation: ArraySlice<UInt8>
    }

    private unowned let cluster: SimulatedCluster
    private var poisons: [PoisonedLogEntry] = []
    /// How many of the next operations are poisoned, so that they crash the state machine.
    private var armedCount = 0
    /// The highest index that reached any state machine, by group. Only later entries are poisoned.
    private var reached: [UInt64: UInt64] = [:]
    /// The longest downtime of the next node that crashes on a poisoned log entry. If the node
    /// misses more than one message of entries, it reaches that entry before it learns of the
    /// decision to skip it.
    private var absence: Duration?
    /// The node that stayed down after crashing on a poisoned entry. It restarts without the bug if
    /// the entry was skipped by then.
    private var absentee: (node: NodeID, poison: PoisonedLogEntry)?
    private(set) var immune: NodeID?
    /// The first skipped entry that the immune node has executed, by group.
    private(set) var survived: [UInt64: UInt64] = [:]
    /// The poisoned log entries that some replica has got past, by group.
    private var resumed: [UInt64: Set<UInt64>] = [:]
    /// The members' answers to the operator's last round of questions.
    private var reports: [(node: NodeID, status: GroupStatus)] = []
    private var isOperatorAwake = false

    private var simulator: Simulator { cluster.simulator }
    var hasPoison: Bool { !poisons.isEmpty }

    init(_ cluster: SimulatedCluster) {
        self.cluster = cluster
    }

    /// Poisons the next one or two operations. If `choice` is odd, a node stays down for `duration`.
    func poison(_ choice: Int, absentFor duration: Duration) {
        armedCount = choice / 2 % 2 + 1
        if choice % 2 == 1, absentee == nil { absence = duration }
    }

    /// The state machine for one process of a node.
    func machine(of node: SimulatedCluster.Node) -> any StateMachine {
        // Fix the bug on the returning node only in runs without backups. Its replica is about to
        // be rebuilt, and a backup of it could not be restored.
        if let (id, poison) = absentee, id == node.id, !cluster.hasBackups,
            resumed[poison.group]?.contains(poison.index) == true
        {
            immune = id
            cluster.record.ledger.excuse(id)
        }
        return PoisonedStateMachine(machine: cluster.machine, traps: self, node: node)
    }

    private struct PoisonedStateMachine: StateMachine {
        let machine: any StateMachine
        let traps: PoisonInjector
        let node: SimulatedCluster.Node

        func apply(
            _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
            to state: inout MutableStateMachineView
        ) throws(StoreError) -> [UInt8] {
            try traps.meet(operation, at: index, of: state.group, on: node)
            return try machine.apply(operation, index: index, time: time, to: &state)
        }

        func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
            -> [UInt8]
        {
            try machine.answer(query, from: state)
        }

        func makeMemory(for group: UInt64) -> AnyObject? { machine.makeMemory(for: group) }
    }

    private func meet(
        _ operation: ArraySlice<UInt8>, at index: UInt64, of group: UInt64,
        on node: SimulatedCluster.Node
    ) throws(StoreError) {
        if index > reached[group] ?? 0 {
            reached[group] = index
            if armedCount > 0, cluster.healedAt == nil, immune == nil {
                armedCount -= 1
                poisons.append(PoisonedLogEntry(group: group, index: index, operation: operation))
            }
        }
        guard let poison = poisons.first(where: { $0.group == group && $0.operation == operation })
        else { return }
        guard node.id != immune || resumed[group]?.contains(index) != true else {
            survived[group] = min(index, survived[group] ?? .max)
            return simulator.note("\(node.machine.name) survives entry \(index) of group \(group)")
        }
        var downtime = node.random.duration(in: .milliseconds(5)...(.milliseconds(100)))
        if let absence = absence.take() {
            downtime = absence
            absentee = (node.id, poison)
        }
        simulator.note("\(node.machine.name) traps at entry \(index) of group \(group)")
        let process = node.machine.process
        simulator.schedule(after: .zero) { [cluster, downtime] in
            if node.machine.process === process { cluster.kill(node, for: downtime) }
        }
        // Simulate the crash: advance time past the end of the process, so that the rest of this
        // job has no effect.
        simulator.spend(.milliseconds(1))
        throw StoreError(.failed, "simulated: a trap")
    }

    // MARK: The operator

    func took(_ notice: NodeEvent, of node: SimulatedCluster.Node) {
        switch notice {
        case .halted(let group, let index):
            guard poisons.contains(where: { $0.group == group && $0.index == index.rawValue })
            else {
                return simulator.schedule(after: .milliseconds(10)) { [cluster] in
                    cluster.stop(node, for: .milliseconds(5))
                }
            }
            cluster.admin.count("halted")
            guard !isOperatorAwake else { return }
            isOperatorAwake = true
            simulator.schedule(after: .zero) { [self] in operate() }
        case .resumed(let group, let index):
            if resumed[group, default: []].insert(index.rawValue).inserted {
                cluster.admin.count("entry skipped")
                // The absent node returns before the log is compacted past the entry.
                guard let absent = absentee.flatMap({ cluster.node($0.node) }) else { return }
                simulator.schedule(after: .zero) { [cluster] in cluster.find(absent) }
            }
        default: break
        }
    }

    /// Acts on the last reports, and asks for new ones. This repeats until the run ends.
    private func operate() {
        for (node, status) in reports where status.role == .leader {
            guard let index = status.haltedAt,
                poisons.contains(where: { $0.group == status.group && $0.index == index.rawValue })
            else { continue }
            var survey = SkipSafetyCheck(of: index)
            for (member, other) in reports where other.group == status.group {
                survey.add(member, applied: other.applied, haltedAt: other.haltedAt)
            }
            let configuration = status.membership.configuration
            let obstacle = survey.obstacle(
                voters: configuration.incoming.voters, members: configuration.members,
                without: configuration.members)
            guard obstacle == nil else { continue }
            simulator.note("operator: skips entry \(index) of group \(status.group)")
            cluster.node(node)?.host?.enter { try? $0.skipEntry(index, of: status.group) }
        }
        reports = []
        for node in cluster.nodes {
            node.host?.enter { [self] host in
                reports += host.localGroups.compactMap { host.status(of: $0) }.map { (node.id, $0) }
            }
        }
        simulator.schedule(after: .milliseconds(150)) { [self] in operate() }
    }
}
