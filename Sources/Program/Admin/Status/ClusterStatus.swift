internal import Backup
internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema
internal import Usage
internal import World

/// A snapshot of the cluster: the control group's view, and each node's own report.
struct ClusterStatus: Sendable {
    struct Node: Sendable {
        let node: ClusterNodeInfo
        /// The node's report about itself. Nil if the node is unreachable.
        let report: NodeReport?
        let reason: String
        /// Whether the node has neither answered nor refused in time, and no other node misses it.
        /// It may only be slow.
        var isUnknown = false

        var number: UInt64 { node.node }
        var status: NodeStatus? { report?.status }
        var problems: [HealthProblem] { report?.problems ?? [] }

        var health: String {
            guard let report else { return isUnknown ? "unknown" : "unreachable" }
            if isDrained { return "drained" }
            if !report.status.isReady { return "not ready" }
            return isWell ? "ready" : "degraded"
        }

        /// Whether the node is healthy. Warnings don't make it unhealthy.
        var isWell: Bool {
            status?.isReady == true
                && problems.allSatisfy { $0.severity == .info || $0.severity == .warning }
        }

        /// A drained node has no work and may be off. That is no reason for alarm.
        var isDrained: Bool { node.row.state == .drained }

        var leaderCount: Int { status?.groups.count { $0.role == .leader } ?? 0 }
    }

    /// A group's state, combined from its members' reports.
    struct Group: Sendable {
        let number: UInt64
        var leader: UInt64?
        var term: UInt64 = 0
        var voters: [UInt64] = []
        var learners: [UInt64] = []
        var commit: UInt64 = 0
        /// The lag of the slowest reachable voter, in log entries.
        var lag: UInt64 = 0
        var isSettled = true
        var preferredZone: String?
        /// Whether the group is a new shard that has not served yet.
        var isStarting = false
        /// The reachable voters.
        var answering: [UInt64] = []
        /// The reachable nodes whose replica is halted, or on a bad disk.
        var unreliable: [UInt64] = []
        /// Maps the index of a log entry that crashes the state machine to the members that are
        /// halted at it.
        var halted: [UInt64: [UInt64]] = [:]

        var isHalted: Bool { !halted.isEmpty }
        var quorum: Int { counts.quorum }
        /// How many more voters may fail.
        var spareCount: Int { counts.spareCount }
        var isElecting: Bool { leader == nil && counts.hasQuorum }

        private var counts: VoterCounts {
            VoterCounts(voters: voters, reachable: answering, isUnreliable: unreliable.contains)
        }

        var name: String { ClusterHealth.name(ofGroup: number) }
    }

    let nodes: [Node]
    let groups: [Group]
    let layout: Layout
    let hotDrives: [(load: HotDrive, owner: String?)]
    /// The connection that provided this status. `caveat` warns if it read only local data.
    let source: ClusterConnection
    let caveat: String?
    /// Nil if the schedule can't be read.
    let backups: BackupHealth?
    /// Only `takeInFull` asks the shards for their jobs.
    var jobs: [JobSummary] = []
    var infectedCount: UInt64 = 0
    var forecastWarning: String?
    /// Why a part of this status is missing.
    var gap: String?
    /// What to do if all nodes are upgraded, but the format version hasn't risen.
    var unfinishedUpgrade: String?

    static func take(_ cluster: ClusterConnection, withMetrics: Bool = false) async throws -> Self {
        var triesLeft = 5
        while true {
            let look = try await takeOnce(cluster, withMetrics: withMetrics)
            triesLeft -= 1
            // Retry while an election is running: even a leadership transfer leaves a group briefly
            // without a leader.
            guard look.groups.contains(where: \.isElecting), triesLeft > 0 else {
                return look
            }
            try await Task.sleep(for: .milliseconds(300))
        }
    }

    /// Nodes need a moment to check their chunks after a start, or after the placement has changed.
    /// Waits up to ten seconds for that, unless the cluster has other problems.
    static func takeAfterReplicaCheck(
        _ cluster: ClusterConnection, withMetrics: Bool = false
    ) async throws -> Self {
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            let look = try await take(cluster, withMetrics: withMetrics)
            guard look.isAwaitingReplicaCheck, ContinuousClock.now < deadline else { return look }
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    private static func takeOnce(
        _ cluster: ClusterConnection, withMetrics: Bool
    ) async throws -> Self {
        let (cluster, limits) = try await cluster.withLocalFallback()
        var caveat = limits
        let items = try await cluster.nodes().filter { $0.row.state != .removed }
        let nodes = await look(at: items, cluster, withMetrics: withMetrics)
        let shards = try await cluster.shards()
        // Nodes keep the replicas of a removed shard for a while.
        let listed = Set(shards.map(\.shard) + [StateMachineFactory.map])
        let groups = groups(nodes, shards).filter { limits != nil || listed.contains($0.number) }
        if caveat != nil,
            groups.contains(where: { $0.number == StateMachineFactory.control && $0.isHalted })
        {
            caveat = "The control group is halted: users cannot log in, and nothing can be changed."
        }
        return ClusterStatus(
            nodes: nodes, groups: groups, layout: try await Layout(cluster, items, shards),
            hotDrives: await hotDrives(of: nodes, cluster), source: cluster, caveat: caveat,
            backups: (try? await cluster.backupSchedule()).map { BackupHealth($0, among: items) })
    }

    static func takeInFull(_ cluster: ClusterConnection, withMetrics: Bool = false) async throws
        -> Self
    {
        var look = try await takeAfterReplicaCheck(cluster, withMetrics: withMetrics)
        // A cluster in trouble might not answer, and its jobs matter least.
        guard look.isServing else { return look }
        do {
            look.forecastWarning = try await Forecast(from: cluster).warning
            let upgrade = try await UpgradeStatus.look(cluster)
            if upgrade.agreed ?? 0 > upgrade.version { look.unfinishedUpgrade = upgrade.sentence }
            look.jobs = try await JobSummary.all(in: look, isComplete: false)
            // Counting reads the row of every drive, so it is done only while scanning is on.
            if try await cluster.settings()[.scanMode] != "off" {
                look.infectedCount = try await cluster.infectedCounts(in: look).values.reduce(0, &+)
            }
        } catch {
            look.gap = "failed jobs and infected files can't be counted now (\(error)); try again"
        }
        return look
    }

    /// A machine without power is as silent as an overloaded one. So the nodes get a short time
    /// first, and the whole timeout only if the others have lost no connection.
    private static func look(
        at items: [ClusterNodeInfo], _ cluster: ClusterConnection, withMetrics: Bool
    ) async -> [Node] {
        let deadline = ContinuousClock.now + cluster.timeout
        var (time, slow) = (min(.seconds(2), cluster.timeout), Set<UInt64>())
        while true {
            var nodes: [Node] = await withTaskGroup(of: Node.self) { [time] tasks in
                for item in items {
                    tasks.addTask {
                        await look(at: item, cluster, withMetrics: withMetrics, within: time)
                    }
                }
                return await tasks.reduce(into: []) { $0.append($1) }
            }
            // A slow node stays unknown if it then drops the connection that has waited so long.
            slow.formUnion(nodes.filter(\.isUnknown).map(\.number))
            slow.subtract(nodes.flatMap(\.problems).flatMap(\.missedNodes).map(\.node))
            for (place, node) in nodes.enumerated() {
                nodes[place].isUnknown = node.report == nil && slow.contains(node.number)
            }
            guard nodes.contains(where: \.isUnknown), ContinuousClock.now < deadline,
                (try? await Task.sleep(for: .milliseconds(200))) != nil
            else { return nodes.sorted { $0.number < $1.number } }
            time = cluster.timeout
        }
    }

    static func look(
        at item: ClusterNodeInfo, _ cluster: ClusterConnection, withMetrics: Bool = false,
        within time: Duration? = nil
    ) async -> Node {
        let (time, began) = (time ?? cluster.timeout, ContinuousClock.now)
        guard let address = item.row.addressForClients else {
            return Node(node: item, report: nil, reason: "it has no known address")
        }
        do {
            let question = ClientRequestBody.report(ClientReport(withMetrics: withMetrics))
            let answer = try await cluster.look(at: address, question, within: time)
            guard case .report(let report) = answer else {
                return Node(node: item, report: nil, reason: "it sent no report")
            }
            guard report.status.node == item.node else {
                return Node(
                    node: item, report: nil,
                    reason: "\(address) is now node \(report.status.node)")
            }
            return Node(node: item, report: report, reason: "")
        } catch {
            return Node(
                node: item, report: nil, reason: "\(error)", isUnknown: .now - began >= time)
        }
    }

    private static func groups(_ nodes: [Node], _ shards: [ShardInfo]) -> [Group] {
        var groups: [UInt64: Group] = [:]
        // Include shards that no node reports.
        for item in shards where item.row.state != .starting {
            let voters = item.row.members.filter { $0.role == .voter }.map(\.node)
            groups[item.shard] = Group(number: item.shard, voters: voters)
        }
        let all = nodes.compactMap(\.status).flatMap { status in
            status.groups.map { (status.node, $0) }
        }
        // Prefer the latest leader's report, or else the report with the latest term.
        for (node, status) in all {
            let leads = status.role == .leader
            let known = groups[status.group]
            let knownLeads = known?.leader != nil
            if let known {
                guard leads == knownLeads ? status.term > known.term : leads else { continue }
            }
            groups[status.group] = Group(
                number: status.group, leader: leads ? node : nil, term: status.term,
                voters: status.voters.map(\.id), learners: status.learners.map(\.id),
                commit: status.commit, isSettled: status.isSettled)
        }
        for (node, status) in all {
            guard var group = groups[status.group], group.voters.contains(node) else { continue }
            group.answering.append(node)
            group.lag = max(group.lag, group.commit - min(group.commit, status.applied))
            groups[status.group] = group
        }
        for (node, status) in all {
            guard let index = status.haltedAt else { continue }
            groups[status.group]?.halted[index, default: []].append(node)
        }
        for status in nodes.compactMap(\.status) {
            for replica in status.groups where !status.isReliable(in: replica.group) {
                groups[replica.group]?.unreliable.append(status.node)
            }
        }
        // A quiet leader doesn't notice that it has lost its quorum.
        for group in Array(groups.values) where group.answering.count < group.quorum {
            let problems = nodes.first { $0.number == group.leader }?.problems ?? []
            let missed = problems.flatMap(\.missedNodes).map(\.node)
            if group.voters.count(where: { !missed.contains($0) }) < group.quorum {
                groups[group.number]?.leader = nil
            }
        }
        for item in shards { groups[item.shard]?.preferredZone = item.row.preferredZone }
        for item in shards where item.row.state == .starting {
            guard var group = groups[item.shard] else { continue }
            group.isStarting = true
            // Members report no voters until the shard's first leader is elected, so use the
            // control group's list.
            if group.voters.isEmpty {
                group.voters = item.row.members.map(\.node)
                group.answering = group.voters.filter { voter in
                    nodes.contains { $0.number == voter && $0.report != nil }
                }
            }
            groups[item.shard] = group
        }
        return groups.values.sorted { $0.number < $1.number }
    }

    // MARK: Health

    var storage: StorageSummary {
        StorageSummary(
            nodes.map { .init($0.node, isReached: $0.report != nil, storage: $0.report?.storage) })
    }

    private var readOnlyReason: String { layout.readOnlyReason }

    private var health: ClusterHealth {
        var found = groups.filter { $0.leader == nil }.map {
            ClusterHealth.Problem.noLeader(group: $0.number)
        }
        if caveat != nil { found.append(.noLeader(group: StateMachineFactory.control)) }
        return ClusterHealth(
            nodes: nodes.map {
                .init($0.node, problems: $0.report?.problems, mayBeSlow: $0.isUnknown)
            },
            groups: found, storage: storage,
            backupAlarms: [regionAlarm ?? backups?.alarm].compactMap(\.self),
            readOnlyReason: readOnlyReason)
    }

    var isHealthy: Bool { health.isHealthy }
    var isServing: Bool { health.isServing }
    private var isAwaitingReplicaCheck: Bool { isServing && storage.state == .unknown }

    /// Says which nodes may only be slow. Nil if there are none.
    var doubt: String? {
        let unknown = health.slowNodes
        guard !unknown.isEmpty else { return nil }
        return "nodes \(unknown) didn't answer in time, and may only be slow; try again, or raise "
            + "--timeout"
    }

    /// Advice for the operator, most important first.
    var advice: [String] {
        var advice = groups.flatMap(\.haltAdvice)
        if !readOnlyReason.isEmpty {
            advice.append(
                "users can't change files. If a standby was promoted, send them there. To allow "
                    + "changes here again: `cairn admin backup unfence` after a promotion, otherwise "
                    + "`cairn admin settings reset \(Setting.readOnlyReason.name)`")
        }
        if let doubt { advice.append(doubt) }
        for group in groups where group.leader == nil && doubt == nil {
            guard !group.isElecting else {
                advice.append(
                    "group \(group.name) has no leader, although enough of its nodes "
                        + "\(group.voters) are reachable; wait a few seconds")
                continue
            }
            let missing = group.voters.filter { !group.answering.contains($0) }
            guard !group.isStarting else {
                advice.append(
                    "shard \(group.number) can't start: start nodes \(missing), or `cairn admin "
                        + "shard delete \(group.number)` and add another")
                continue
            }
            advice.append(
                "group \(group.name) has no leader: it needs \(group.quorum) of its nodes "
                    + "\(group.voters), but \(missing) are unreachable. Start them, with --peers "
                    + "if most addresses have changed; if they are permanently lost, see `cairn "
                    + "admin quorum recover`")
        }
        for node in nodes where node.report == nil && !node.isDrained && !node.isUnknown {
            let isJoining = node.node.row.state == .joining
            // Without a quorum, no node can be removed.
            let others =
                caveat == nil
                ? ", or `cairn admin node replace \(node.number)`, or `… remove \(node.number) --dead`"
                : ""
            advice.append(
                "node \(node.number) (\(node.node.row.name)) is unreachable (\(node.reason)): "
                    + (isJoining ? "it is joining, so wait a moment; otherwise " : "")
                    + "start it\(others)")
        }
        advice += nodeAdvice { _ in true }
        advice += storage.advice + tierAdvice + encryptionAdvice
        advice += forecastAdvice + backupAdvice
        advice += regionAdvice + zoneAdvice
        advice += jobs.flatMap(\.advice) + [gap, unfinishedUpgrade].compactMap(\.self)
        if infectedCount > 0 {
            advice.append(
                "\(infectedCount) \(infectedCount == 1 ? "version contains" : "versions contain") "
                    + "a virus: see `cairn admin quarantine list`")
        }
        let newest = nodes.map(\.node.row.versionMax).max() ?? 0
        let laggards = UpgradeStatus.laggards(nodes.map(\.node), behind: newest)
        if !laggards.isEmpty {
            advice.append(
                "an upgrade is in progress: restart \(laggards) with the new release; see `cairn "
                    + "admin upgrade status`")
        }
        for node in nodes where node.isDrained {
            let (number, isOff) = (node.number, node.report == nil)
            advice.append(
                "node \(number) is drained\(isOff ? " and unreachable" : ""): `cairn admin node "
                    + "remove \(number)\(isOff ? " --dead" : "")`, or "
                    + "\(isOff ? "start it and " : "")`cairn admin node undrain \(number)`")
        }
        for group in groups where group.leader != nil && !group.isSettled {
            advice.append("group \(group.name): a membership change is in progress")
        }
        if (groups.filter { !$0.isStarting }.map(\.voters.count).min() ?? 0) < 3 {
            let count = nodes.count { node in
                let row = node.node.row
                return row.roles.metadata && (row.state == .joining || row.state == .active)
            }
            let role = nodes.count < 3 ? "" : " with the metadata role"
            let drained = nodes.filter { $0.report != nil }.map(\.node).first {
                $0.row.roles.metadata && [.draining, .drained].contains($0.row.state)
            }
            advice.append(
                count < 3
                    ? "the cluster can't tolerate a failure until it has three nodes\(role): "
                        + "`cairn admin node \(drained.map { "undrain \($0.node)" } ?? "add")`"
                    : "the cluster can't tolerate a failure until its groups have three voters; "
                        + "they are being added automatically")
        }
        return advice
    }

    /// The problems that the nodes report in some of their parts.
    func nodeAdvice(_ includes: (_ part: String) -> Bool) -> [String] {
        nodes.filter { !$0.isDrained }.flatMap { node in
            node.problems.filter { $0.severity != .info && includes($0.part) }
                .map { "node \(node.number): \($0.message)" }
        }
    }

    var forecastAdvice: [String] {
        forecastWarning.map { ["\($0): add disk space; see `cairn admin usage forecast`"] } ?? []
    }

    var backupAdvice: [String] { (backups?.problems ?? []).map { Terminal.escaped($0) } }

    func group(_ number: UInt64) throws -> Group {
        guard let group = groups.first(where: { $0.number == number }) else {
            throw AdminCommands.Refused(
                description: "there is no group \(number); `cairn admin raft list` lists them")
        }
        return group
    }

    var addressesForClients: [Endpoint] { nodes.compactMap(\.node.row.addressForClients) }

    func addressForClients(of node: UInt64) -> Endpoint? {
        nodes.first { $0.number == node }?.node.row.addressForClients
    }

    // MARK: Output

    private var singleCopyWarning: String? {
        guard layout.placements.contains(where: { $0.count == 1 }), backups?.state == .off else {
            return nil
        }
        return "each file has one copy, and no backup. Schedule backups to another disk: `cairn "
            + "admin backup schedule set --backups FOLDER --new`"
    }

    var text: String {
        // Show the Raft groups only while something is wrong.
        let groupLines =
            isServing ? [] : ["", "Raft groups, with the nodes that replicate them:", groupTable]
        let regionLines = layout.regions.map { $0.summary(groups) }
        let backupLines = (backups.map { [$0.summary] } ?? []) + regionLines
        var head = [caveat ?? Terminal.escaped(health.summary)]
        if let singleCopyWarning { head.append("Warning: \(singleCopyWarning)") }
        let lines =
            head + ["", nodeTable, ""]
            + toleranceLines + shardLines + encryptionLines + backupLines + groupLines
            + (advice.isEmpty ? [] : ["", "Next:"] + advice.map { "  " + $0 })
        return lines.joined(separator: "\n")
    }

    var json: JSONValue {
        object([
            ("healthy", .boolean(isHealthy)), ("summary", .string(health.summary)),
            ("warning", (caveat ?? singleCopyWarning).map { .string($0) } ?? .null),
            ("read_only", readOnlyReason.isEmpty ? .null : .string(readOnlyReason)),
            ("nodes", array(nodes.map(\.json))),
            ("groups", array(groups.map(\.json))), ("storage", storage.json.content),
            ("failure_tolerance", toleranceJSON.content), ("shards", shardsJSON.content),
            ("backups", backups?.json.content ?? .null), ("tiers", tiersJSON.content),
            ("next", array(advice.map { JSONValue(.string($0)) })),
        ])
    }
}
