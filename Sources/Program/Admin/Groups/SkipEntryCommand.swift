internal import Cluster
internal import CommandLine
internal import JSON
internal import Raft
internal import Replication
internal import Schema

/// Turns the log entry at which a group is halted into a refusal on all replicas.
///
/// The halted group may be the control group. So the group's leader is asked directly, and checks the
/// administrator's token against its local data.
struct SkipEntryCommand: ConnectedCommands {
    private static let group = Key(
        required: "group", .integer(0...Int.max), help: "The group that is halted.")
    private static let entry = Key(
        required: "entry", .integer(1...Int.max),
        help: "The index of the entry, as `cairn admin status` shows it.")
    private static let without = Key(
        optional: "without", .list(of: .string),
        help: "The IDs of the members that are down, and have not applied the entry.",
        reach: .flag)

    static let command = AdminCLICommand(
        "skip-entry", summary: "Refuse a log entry that crashes the nodes, and resume its group.",
        discussion: "A node that crashes repeatedly at one entry starts with that group halted. "
            + "This command makes all replicas refuse the entry's request, and cannot be undone. "
            + "It is refused if a member has applied the entry.",
        examples: [
            Example("cairn admin raft skip-entry 1 5012 --dry-run", "Check, and change nothing."),
            Example(
                "cairn admin raft skip-entry 1 5012 --without 3", "Skip while node 3 is down."),
        ],
        arguments: [group, entry],
        sections: [
            HelpSection("Options", [without, Terminal.dryRun]), ClusterConnectionFlags.section,
        ],
        action: perform { try await $0.run() })

    /// Thirty seconds of attempts, which allows for elections and restarts.
    private static let attemptCountMax = 150
    private static let pause = Duration.milliseconds(200)

    let admin: AdminCommands

    private var groupNumber: UInt64 { UInt64(admin.settings[Self.group]) }
    private var index: UInt64 { UInt64(admin.settings[Self.entry]) }
    private var name: String { "entry \(index) of group \(groupNumber)" }

    func run() async throws {
        let look = try await ClusterStatus.take(admin.cluster)
        let group = try look.group(groupNumber)
        var nodes = look.nodes
        let halted = try check(nodes, group)
        if admin.isDryRun {
            return admin.plan([
                "\(name) is refused on all replicas, and its request is never carried out",
                "the group resumes on nodes \(list(halted))",
            ])
        }
        var reason = "the group has no leader"
        for _ in 0..<Self.attemptCountMax {
            if let failure = await propose(at: nodes) { reason = failure }
            try await Task.sleep(for: Self.pause)
            for place in nodes.indices where halted.contains(NodeID(nodes[place].number)) {
                nodes[place] = await ClusterStatus.look(at: nodes[place].node, look.source)
            }
            let replicas = nodes.filter { halted.contains(NodeID($0.number)) }.compactMap(replica)
            if !replicas.isEmpty, replicas.allSatisfy({ $0.applied >= index }) {
                return admin.say(
                    "Skipped \(name). Check `cairn admin status`: a later entry may halt the "
                        + "group again.",
                    object([
                        ("group", number(groupNumber)), ("entry", number(index)),
                        ("done", .boolean(true)),
                    ]))
            }
        }
        throw AdminCommands.Refused(
            description: "\(name) is not known to be skipped (\(reason)); see `cairn admin "
                + "status`, and repeat this command if it still names the entry")
    }

    private func replica(on node: ClusterStatus.Node) -> NodeGroupStatus? {
        node.status?.groups.first { $0.group == groupNumber }
    }

    /// Asks the group's leader to skip the log entry, if the leader is still halted at it. Returns
    /// the reason for a failure.
    private func propose(at nodes: [ClusterStatus.Node]) async -> String? {
        for node in nodes {
            guard let replica = replica(on: node), replica.role == .leader,
                replica.haltedAt == index, let address = node.node.row.addressForClients
            else { continue }
            do {
                let request = ClientSkipEntry(group: groupNumber, index: index)
                _ = try await admin.cluster.requestWithoutQuorum(address, .skipEntry(request))
                return "node \(node.number) has proposed it"
            } catch {
                return "\(error)"
            }
        }
        return nil
    }

    /// Checks that the log entry can be skipped safely, and throws if it can't. Returns the members
    /// that have stopped applying the log at this entry.
    private func check(_ nodes: [ClusterStatus.Node], _ group: ClusterStatus.Group) throws
        -> NodeSet
    {
        var survey = SkipSafetyCheck(of: LogIndex(index))
        for node in nodes {
            guard let replica = replica(on: node) else { continue }
            survey.add(
                NodeID(node.number), applied: LogIndex(replica.applied),
                haltedAt: replica.haltedAt.map { LogIndex($0) })
        }
        let absent = (admin.settings[Self.without] ?? []).compactMap { UInt64($0) }
        let obstacle = survey.obstacle(
            voters: NodeSet(group.voters.map { NodeID($0) }),
            members: NodeSet((group.voters + group.learners).map { NodeID($0) }),
            without: NodeSet(absent.map { NodeID($0) }))
        guard let obstacle else { return survey.halted }
        let reason =
            switch obstacle {
            case .notHalted:
                "no node is halted at \(name); `cairn admin status` names the halted groups"
            case .applied(let members):
                "nodes \(list(members)) are past \(name), which may have been acknowledged; "
                    + "restart nodes \(list(survey.halted)) with the release that the others run"
            case .noMajority:
                "only nodes \(list(survey.halted)) are halted at \(name), and they are not a "
                    + "majority of the voters; start the others until they stay up"
            case .unconfirmed(let members):
                "nodes \(list(members)) are not known to be halted at \(name); start them until "
                    + "they stay up, or add --without \(list(members)) if they cannot have "
                    + "applied it"
            }
        throw AdminCommands.Refused(description: reason)
    }

    private func list(_ nodes: NodeSet) -> String {
        nodes.map(\.description).joined(separator: ",")
    }
}
