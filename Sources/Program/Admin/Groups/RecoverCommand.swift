internal import Cluster
internal import CommandLine
internal import struct CommandLine.Settings
internal import JSON
internal import NativeClient
internal import Raft
internal import Replication
internal import Schema
internal import World

/// Recovers groups that have permanently lost their quorum, using the surviving nodes.
///
/// The control group may be unavailable. So each surviving node is asked directly, and checks the
/// administrator's token against its local data. Nothing changes until the possible data loss was
/// shown and the operator has named the lost nodes.
struct RecoverCommand {
    private static let accepted = Key(
        optional: "accept-loss-of", .list(of: .string),
        help: "The IDs of all unreachable nodes. Data that only they had is lost permanently. Use "
            + "“none” if all nodes are reachable and the data was lost on damaged disks.",
        reach: .flag)

    static let command = AdminCLICommand(
        group: "quorum", summary: "Recover from the loss of a majority of the nodes.",
        commands: [
            AdminCLICommand(
                "recover",
                summary: "Recover groups that have permanently lost their quorum.",
                discussion:
                    "Queries all nodes, and shows which groups have lost their quorum and what "
                    + "data may be lost. Nothing changes without --accept-loss-of. With it, the "
                    + "surviving members of each such group continue in a new epoch, and the lost nodes "
                    + "are drained. If a lost node returns, you can undrain it, and it catches up.",
                examples: [
                    Example(
                        "cairn admin quorum recover --address 10.0.0.1:7402",
                        "Show the situation. One surviving node's address is enough."),
                    Example(
                        "cairn admin quorum recover --address 10.0.0.1:7402 --accept-loss-of 2,3",
                        "Continue without nodes 2 and 3."),
                ],
                sections: [HelpSection("Recovery", [accepted]), ClusterConnectionFlags.section],
                action: AdminAction { try await Self($0, $1).run() })
        ])

    /// The time that an idle leader needs to notice that it has no quorum.
    private static let noticeDuration: Duration = .seconds(2)
    private static let attemptCountMax = 40

    private let settings: Settings
    private let cluster: ClusterConnection
    /// The data folder whose owner runs the command without an admin token. Only its node admits them.
    private let ownFolder: String?

    init(_ settings: Settings, _ folders: any NodeDataFolders) throws {
        self.settings = settings
        // No token can be created without a quorum, and the only one may have been on a lost node.
        let hasToken =
            settings[ClusterConnectionFlags.token] != nil
            || (try? ClusterConnectionFlags.administratorToken(settings)) != nil
        let folder = hasToken ? nil : settings[ClusterConnectionFlags.data]
        ownFolder = folder
        cluster = try ClusterConnection(
            settings, as: folder.map { try folders.ownersToken(in: $0) })
    }

    private struct Refused: Error, CustomStringConvertible {
        let description: String
    }

    // MARK: Surviving data

    private struct ClusterSurvey {
        var reports: [UInt64: (endpoint: Endpoint, RecoveryReports)] = [:]
        /// All nodes that any surviving node knows of.
        var nodes: [UInt64: RecoveryNode] = [:]
        /// The addresses that gave no report.
        var silent: [Endpoint] = []

        /// Includes members that the surviving nodes know only by number.
        var lost: NodeSet {
            let members = groups.compactMap {
                RecoveryAssessment.membership(recoveryReports(of: $0))?.members.map(\.id)
            }
            return NodeSet(members.joined() + nodes.keys.map { NodeID($0) })
                .subtracting(NodeSet(reports.keys.map { NodeID($0) }))
        }

        var groups: [UInt64] {
            Set(reports.values.flatMap { $0.1.groups.map(\.group) }).sorted()
        }

        func reports(of group: UInt64) -> [(node: UInt64, GroupRecoveryReport)] {
            reports.sorted { $0.key < $1.key }.flatMap { node, report in
                report.1.groups.filter { $0.group == group }.map { (node, $0) }
            }
        }

        /// Whether the group has no data left. Empty replicas may have replaced the lost ones.
        func isGone(_ group: UInt64) -> Bool {
            guard groups.contains(group) else { return true }
            if case .hopeless = health(of: group, without: lost) { return true }
            return false
        }

        /// Groups without a leader. Their nodes answer this command, but may not reach each other.
        var leaderless: [UInt64] {
            groups.filter {
                if case .electing = health(of: $0, without: lost) { true } else { false }
            }
        }

        private func recoveryReports(of group: UInt64) -> [RecoveryReport] {
            reports(of: group).compactMap { RecoveryReport($0.1, of: $0.node) }
        }

        /// The health of a Raft group if the nodes in `givenUp` are lost. All other members have to
        /// report about the group: a member that answers without a report may still have the
        /// longest log.
        func health(of group: UInt64, without givenUp: NodeSet) -> Health {
            let reports = reports(of: group)
            if let leader = reports.first(where: { $0.1.isLeading }) {
                return .led(by: leader.node, epoch: UInt64(leader.1.membership.epoch))
            }
            if let leader = reports.lazy.compactMap(\.1.leader).first {
                return .ledByUnreachableNode(by: leader)
            }
            do throws(RecoveryAssessmentError) {
                return .lost(
                    try RecoveryAssessment(recoveryReports(of: group), givenUp: givenUp))
            } catch {
                return switch error {
                case .quorumIsLeft: .electing
                case .unheard(let members): .unheard(members)
                default: .hopeless("\(error)")
                }
            }
        }
    }

    private enum Health {
        case led(by: UInt64, epoch: UInt64)
        /// Members follow a leader that this command can't reach.
        case ledByUnreachableNode(by: UInt64)
        /// The quorum seems to be lost, and these members haven't reported yet.
        case unheard(NodeSet)
        /// A quorum is left and will elect a leader.
        case electing
        case lost(RecoveryAssessment)
        case hopeless(String)
    }

    /// Surveys all nodes concurrently. Each node is queried as soon as another node's answer names
    /// it.
    private func look() async throws -> ClusterSurvey {
        let (snapshot, reasons) = await withTaskGroup(of: Answer.self) { asking in
            var snapshot = ClusterSurvey()
            var reasons: [String] = []
            var asked: Set<Endpoint> = []
            var known = ClusterConnectionFlags.addresses(settings)
            while true {
                for endpoint in known where asked.insert(endpoint).inserted {
                    asking.addTask { [cluster] in await Self.ask(endpoint, cluster) }
                }
                known = []
                guard let answer = await asking.next() else { return (snapshot, reasons) }
                switch answer.result {
                case .success(.recoveryReports(let reports)):
                    snapshot.reports[reports.node] = (answer.endpoint, reports)
                    for node in reports.nodes {
                        snapshot.nodes[node.node] = snapshot.nodes[node.node] ?? node
                    }
                    known = reports.nodes.compactMap { $0.address?.endpoint }
                case .success: break
                case .failure(let error):
                    reasons.append("\(answer.endpoint): \(error)")
                    snapshot.silent.append(answer.endpoint)
                }
            }
        }
        guard !snapshot.reports.isEmpty else {
            throw Refused(
                description: "no surviving node is reachable: "
                    + reasons.joined(separator: "; "))
        }
        for other in snapshot.silent where ownFolder != nil {
            guard await cluster.isRunning(other) else { continue }
            throw Refused(
                description:
                    "the node at \(other) has survived too, and needs --admin-token; without "
                    + "one, stop that node, which then counts as lost")
        }
        return snapshot
    }

    private struct Answer: Sendable {
        let endpoint: Endpoint
        let result: Result<ClientAnswerBody, any Error>
    }

    private static func ask(_ endpoint: Endpoint, _ cluster: ClusterConnection) async -> Answer {
        do {
            let question = ClientRequestBody.recoveryReports(ClientRecoveryReports())
            let body = try await cluster.requestWithoutQuorum(endpoint, question)
            return Answer(endpoint: endpoint, result: .success(body))
        } catch {
            return Answer(endpoint: endpoint, result: .failure(error))
        }
    }

    // MARK: The command

    func run() async throws {
        Terminal.say("Querying all nodes; a node that is down takes a few seconds to time out.\n")
        // Survey the nodes twice: the first survey wakes idle Raft groups.
        _ = try await look()
        try await Task.sleep(for: Self.noticeDuration)
        let snapshot = try await look()
        let lost = snapshot.lost
        let toRecover = snapshot.groups.filter {
            switch snapshot.health(of: $0, without: lost) {
            case .lost, .unheard: true
            default: false
            }
        }
        guard !toRecover.isEmpty else {
            show(snapshot, [], isDone: false)
            return try await reportUnrecoverableShards(snapshot)
        }
        guard let accepted = settings[Self.accepted] else {
            show(snapshot, toRecover, isDone: false)
            try await reportUnrecoverableShards(snapshot)
            Terminal.exit(.failed)
        }
        guard Set(accepted) == Set(names(of: lost)) else {
            throw Refused(
                description: "the unreachable nodes are \(list(lost)), but --accept-loss-of says "
                    + "\(accepted.joined(separator: ",")); list exactly the unreachable nodes, "
                    + "or start them")
        }
        Terminal.say("Recovering groups \(toRecover).\n")
        let after = try await recover(toRecover, without: lost, asOf: snapshot)
        // Don't drain a node that was only slow.
        for node in lost.intersection(after.lost) where snapshot.nodes[node.rawValue] != nil {
            try await drain(node.rawValue)
        }
        // Cancel slot moves that have begun, because the target's copy may be newer than the
        // recovered source shard. An earlier run of this command may have recovered that shard.
        let copied = try await cluster.moves().filter { $0.row.state != .planned }
        let count = try await cluster.giveUp(copied)
        if count > 0 { Terminal.say("Cancelled \(count) slot moves; start them again.\n") }
        show(after, toRecover, isDone: true)
        try await reportUnrecoverableShards(after)
    }

    /// Reports shards that can't be recovered because no surviving node has their data.
    private func reportUnrecoverableShards(_ snapshot: ClusterSurvey) async throws {
        let (source, _) = try await cluster.withLocalFallback()
        let gone = try await source.shards().filter {
            $0.row.state != .starting && snapshot.isGone($0.shard)
        }
        for item in gone {
            Terminal.say(
                "No reachable node has a replica of shard \(item.shard). Start a node that had "
                    + "one, or restore from a backup (`cairn admin backup restore`).\n")
        }
        if !gone.isEmpty { Terminal.exit(.failed) }
    }

    /// Retries until each group has a leader in a new epoch, because a member may have been busy.
    /// Returns the last observed state.
    private func recover(
        _ groups: [UInt64], without lost: NodeSet, asOf first: ClusterSurvey
    ) async throws -> ClusterSurvey {
        var snapshot = first
        var obstacles: [String] = []
        for _ in 0..<Self.attemptCountMax {
            obstacles = []
            for group in groups {
                guard let obstacle = try await recover(group, without: lost, asOf: snapshot) else {
                    continue
                }
                obstacles.append("group \(group) is not recovered: \(obstacle)")
            }
            if obstacles.isEmpty { return snapshot }
            try await Task.sleep(for: .milliseconds(500))
            snapshot = try await look()
        }
        throw Refused(description: "\(obstacles[0]); repeat the command to resume")
    }

    /// Tries to recover one group. Returns nil if it has a leader, or else the reason why it has
    /// none yet. Only the nodes in `lost` count as lost, even if other nodes don't answer a survey.
    private func recover(
        _ group: UInt64, without lost: NodeSet, asOf snapshot: ClusterSurvey
    ) async throws -> String? {
        let unled = "no leader has been elected yet"
        switch snapshot.health(of: group, without: lost) {
        case .led, .electing: return nil
        case .ledByUnreachableNode(let leader):
            return "node \(leader) leads it, and can't be reached"
        case .unheard(let members):
            return "nodes \(list(members)) have not reported their state, and are not listed as "
                + "lost; start them, or stop them and list them too"
        case .hopeless(let why): throw Refused(description: "group \(group): \(why)")
        case .lost(let survey):
            guard let home = snapshot.reports[survey.leader.rawValue]?.endpoint else {
                return unled
            }
            let voters = survey.plan.voters.map { member in
                RecoveryVoter(
                    node: member.id.rawValue, incarnation: member.incarnation?.rawValue ?? 0)
            }
            let recover = ClientRecover(
                group: group, epoch: UInt32(survey.plan.epoch), voters: voters)
            do { _ = try await cluster.requestWithoutQuorum(home, .recover(recover)) } catch {
                return "\(error)"
            }
            return unled
        }
    }

    /// Drains a lost node, so that groups stop waiting for it. It stays a member, and so learns of
    /// the recovery if it returns.
    private func drain(_ node: UInt64) async throws {
        guard try await cluster.node("\(node)").row.state == .active else { return }
        try await cluster.control(
            .setNodeState(SetNodeState(node: node, state: .draining, isForced: false)))
    }

    // MARK: Output

    private func show(_ snapshot: ClusterSurvey, _ recovered: [UInt64], isDone: Bool) {
        var table = Table(["group", "state", "survivors", "voters", "possible data loss"])
        var items: [JSONValue] = []
        for group in snapshot.groups {
            let reports = snapshot.reports(of: group)
            let voters =
                reports.max { $0.1.membership.epoch < $1.1.membership.epoch }?.1
                .membership.members.filter(\.isVoter).map { "\($0.id)" } ?? []
            let (state, risk) = text(snapshot.health(of: group, without: snapshot.lost))
            let left = reports.map { "\($0.node)" }
            table.add([
                "\(group)", state, left.joined(separator: " "), voters.joined(separator: " "), risk,
            ])
            items.append(
                object([
                    ("group", number(group)), ("state", .string(state)),
                    ("survivors", array(left.map { JSONValue(.string($0)) })),
                    ("voters", array(voters.map { JSONValue(.string($0)) })),
                    ("risk", .string(risk)),
                ]))
        }
        let lost = list(snapshot.lost)
        var lines = [table.text, ""]
        if isDone {
            lines.append(
                (snapshot.lost.isEmpty
                    ? "The groups are recovered. "
                    : "The groups are recovered without nodes \(lost). Uploads may fail until you "
                        + "remove them (`cairn admin node remove NODE --dead`). ")
                    + "Add nodes now (`cairn admin join-token create`): with fewer than three, the cluster "
                    + "can't tolerate another failure. Repeat recent password resets and revocations, which may be lost."
            )
        } else if recovered.isEmpty {
            lines.append(
                snapshot.groups.contains(where: snapshot.isGone)
                    ? "There is no group that can be recovered."
                    : "No group has lost its quorum; there is nothing to recover.")
            if !snapshot.leaderless.isEmpty {
                lines.append(
                    "If groups \(snapshot.leaderless) stay without a leader, their nodes can't "
                        + "reach each other. If most addresses have changed, start all nodes "
                        + "with `cairn server --peers`.")
            }
        } else {
            lines.append(
                snapshot.lost.isEmpty
                    ? "Nothing was changed. All nodes are reachable, but too few have intact logs "
                        + "for a quorum. To continue with the readable data:"
                    : "Nothing was changed. Nodes \(lost) are unreachable. To avoid data loss, "
                        + "start them if you can; if most addresses have changed, start all "
                        + "nodes with `cairn server --peers`. If they are permanently lost:"
            )
            lines.append("")
            let seedAddress = snapshot.reports.sorted { $0.key < $1.key }.first?.value.endpoint
            let address =
                ownFolder.map { " --data \($0)" } ?? seedAddress.map { " --address \($0)" } ?? ""
            lines.append("    cairn admin quorum recover\(address) --accept-loss-of \(lost)")
        }
        let json = object([
            ("groups", array(items)),
            ("lost", array(snapshot.lost.map { JSONValue(number($0.rawValue)) })),
            ("recovered", array(isDone ? recovered.map { JSONValue(number($0)) } : [])),
            ("done", .boolean(isDone)),
        ])
        Terminal.put(
            (settings[Terminal.json] ? json.text : lines.joined(separator: "\n")) + "\n")
    }

    private func list(_ nodes: NodeSet) -> String {
        names(of: nodes).joined(separator: ",")
    }

    private func names(of nodes: NodeSet) -> [String] {
        nodes.isEmpty ? ["none"] : nodes.map(\.description)
    }

    private func text(_ health: Health) -> (state: String, risk: String) {
        switch health {
        case .led(let node, let epoch):
            ("healthy", epoch > 0 ? "led by node \(node), in epoch \(epoch)" : "")
        case .ledByUnreachableNode(let node):
            ("led", "led by node \(node), which can't be reached from here")
        case .unheard(let members):
            (
                "quorum lost",
                "unknown: nodes \(list(members)) are reachable, but have not reported this group"
            )
        case .electing: ("electing", "none: a quorum remains, and will elect a leader")
        case .lost(let survey): ("quorum lost", "\(survey)")
        case .hopeless(let why): ("lost", why)
        }
    }
}

extension RecoveryReport {
    /// Returns nil for a malformed report.
    fileprivate init?(_ report: GroupRecoveryReport, of node: UInt64) {
        guard let membership = Membership(report.membership) else { return nil }
        self.init(
            id: NodeID(node), incarnation: Incarnation(report.incarnation),
            term: Term(report.term), lastIndex: LogIndex(report.lastIndex),
            lastTerm: Term(report.lastTerm), commit: LogIndex(report.commit),
            membership: membership, abstains: report.abstains ?? false,
            damagedThrough: LogIndex(report.damagedThrough ?? 0),
            leader: report.leader.map { NodeID($0) })
    }
}
