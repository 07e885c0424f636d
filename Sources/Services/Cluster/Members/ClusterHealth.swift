package import Schema

/// Decides whether a cluster is healthy, for `cairn admin status`, the API and the page.
package struct ClusterHealth: Sendable {
    /// The cases are in the order of their importance.
    package enum Problem: Comparable, Sendable {
        case halted(group: UInt64)
        case readOnly(reason: String)
        /// Nothing is concluded from the silence of a node that may only be slow.
        case slow(node: UInt64)
        case noLeader(group: UInt64)
        case lostChunks
        case unreachable(count: Int, of: Int)
        case notReady(node: UInt64)
        case degraded(node: UInt64)
        case lowSpace
        case laggingVoter
        case underReplicated
        case backups(alarm: String)
        case coldStore
        case failingTask(node: UInt64)
        case unchecked
    }

    package struct Node: Sendable {
        let info: ClusterNodeInfo
        /// Nil if the node hasn't answered.
        let problems: [HealthProblem]?
        let mayBeSlow: Bool

        package init(_ info: ClusterNodeInfo, problems: [HealthProblem]?, mayBeSlow: Bool) {
            (self.info, self.problems, self.mayBeSlow) = (info, problems, mayBeSlow)
        }
    }

    /// The most important first.
    package let problems: [Problem]

    /// `groups` has the problems that the caller has found by comparing the members of groups.
    package init(
        nodes: [Node], groups: [Problem], storage: StorageSummary, backupAlarms: [String],
        readOnlyReason: String
    ) {
        var problems = groups + backupAlarms.map { .backups(alarm: $0) }
        // A drained node has no work, and may be off.
        let inService = nodes.filter { $0.info.row.state != .drained }
        problems += inService.flatMap(Self.problems)
        let downCount = inService.count { $0.problems == nil && !$0.mayBeSlow }
        if downCount > 0 { problems.append(.unreachable(count: downCount, of: nodes.count)) }
        if !readOnlyReason.isEmpty { problems.append(.readOnly(reason: readOnlyReason)) }
        if !storage.lost.isEmpty { problems.append(.lostChunks) }
        if storage.fullCount > 0 { problems.append(.lowSpace) }
        switch storage.state {
        case .healthy: break
        case .degraded: problems.append(.underReplicated)
        case .unknown: problems.append(.unchecked)
        }
        self.problems = problems.sorted()
    }

    private static func problems(of node: Node) -> [Problem] {
        let number = node.info.node
        guard let reported = node.problems else {
            return node.mayBeSlow ? [.slow(node: number)] : []
        }
        guard node.info.row.state != .joining else { return [] }
        return reported.compactMap { problem -> Problem? in
            if let group = problem.haltedGroup { return .halted(group: group) }
            switch (problem.severity, problem.part) {
            case (.critical, "replicas"): return .notReady(node: number)
            case (.critical, _), (.high, _): return .degraded(node: number)
            case (.warning, "cold_store"): return .coldStore
            case (.warning, "replicas"): return .laggingVoter
            case (.warning, "disk"), (.warning, "search"): return .failingTask(node: number)
            case (.warning, _), (.info, _): return nil
            }
        }
    }

    package var isHealthy: Bool { problems.isEmpty }

    /// Whether all nodes and groups answer requests.
    package var isServing: Bool {
        problems.allSatisfy {
            switch $0 {
            case .halted, .slow, .noLeader, .unreachable, .notReady, .degraded, .lowSpace,
                .laggingVoter:
                false
            case .readOnly, .lostChunks, .underReplicated, .backups, .coldStore, .failingTask,
                .unchecked:
                true
            }
        }
    }

    package var level: String {
        // A read-only cluster may have worse problems, which come later in the summary's order.
        switch problems.first(where: { if case .readOnly = $0 { false } else { true } }) {
        case .halted, .noLeader, .lostChunks: return "error"
        default: break
        }
        return switch problems.first {
        case nil: "ok"
        case .slow, .unchecked: "unknown"
        default: "warning"
        }
    }

    package var slowNodes: [UInt64] {
        problems.compactMap { if case .slow(let node) = $0 { node } else { nil } }
    }

    package var summary: String {
        switch problems.first {
        case nil: "Healthy"
        case .halted(let group): "Group \(Self.name(ofGroup: group)) is halted."
        case .readOnly(let reason): "Read-only: \(reason)"
        case .slow: "Unknown: nodes \(slowNodes) didn't answer in time"
        case .noLeader(let group): "Degraded: group \(Self.name(ofGroup: group)) has no leader"
        case .lostChunks: "Degraded: some chunks have no readable replica"
        case .unreachable(let count, let total):
            "Degraded: \(count) of \(total) nodes \(count == 1 ? "is" : "are") unreachable"
        case .notReady(let node): "Degraded: node \(node) is not ready"
        case .degraded(let node), .failingTask(let node): "Degraded: node \(node) needs attention"
        case .lowSpace: "Degraded: disk space is low"
        case .laggingVoter: "Degraded: a voter is far behind"
        case .underReplicated: "Degraded: some chunks are not fully replicated"
        case .backups(let alarm): "Degraded: \(alarm)"
        case .coldStore: "Degraded: the cold store needs attention"
        case .unchecked: "Unknown: the nodes are still checking replicas"
        }
    }

    package static func name(ofGroup number: UInt64) -> String {
        switch number {
        case StateMachineFactory.control: "0 (control)"
        case StateMachineFactory.map: "\(number) (map)"
        default: "\(number) (shard)"
        }
    }
}
