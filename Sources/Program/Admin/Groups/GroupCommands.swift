internal import JSON
internal import CommandLine
internal import NativeClient
internal import Schema

/// Commands for replica groups and their leaders.
struct GroupCommands: ConnectedCommands {
    private static let group = Key(
        required: "group", .integer(0...Int.max),
        help: "The group's ID, from `cairn admin raft list`.")
    private static let to = Key(
        optional: "to", .string, help: "The new leader. Defaults to the best-suited voter.",
        reach: .flag)
    private static let zone = Key(
        required: "zone", .string, help: "The zone's name, or “none” to let any zone lead.")

    static let command = AdminCLICommand(
        group: "raft", summary: "Manage the Raft groups and their leaders.",
        commands: [
            Command(
                "list", summary: "List the groups, their leaders and members.",
                examples: ["cairn admin raft list"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.list() }),
            Command(
                "show", summary: "Show a group's state on each of its members.",
                examples: ["cairn admin raft show 1"],
                arguments: [group], sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.describe($0.look()) }),
            Command(
                "transfer-leader", summary: "Transfer a group's leadership to another member.",
                examples: ["cairn admin raft transfer-leader 1 --to 3"],
                arguments: [group],
                sections: [
                    HelpSection("Options", [to, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.transfer($0.look()) }),
            Command(
                "balance", summary: "Spread the leaders evenly over the nodes.",
                discussion: "Nodes also do this automatically, but more slowly.",
                examples: ["cairn admin raft balance"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.balance($0.look()) }),
            Command(
                "prefer-zone", summary: "Keep a group's leader in a zone.",
                discussion: "Another zone leads while no member in this one can.",
                examples: ["cairn admin raft prefer-zone 1 attic"],
                arguments: [group, zone],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.preferZone($0.look()) }),
            SkipEntryCommand.command,
        ])

    let admin: AdminCommands

    private func look() async throws -> ClusterStatus { try await .take(admin.cluster) }

    private func list() async throws {
        let look = try await look()
        admin.say(look.groupTable, JSONValue(array(look.groups.map(\.json))))
    }

    private func describe(_ look: ClusterStatus) throws {
        let group = try look.group(UInt64(admin.settings[Self.group]))
        var table = Table(["node", "role", "term", "commit", "applied", "last", "behind"])
        var members: [JSONValue] = []
        for node in look.nodes {
            guard let status = node.status?.groups.first(where: { $0.group == group.number })
            else { continue }
            let behind = group.commit - min(group.commit, status.applied)
            table.add([
                "\(node.number)", "\(status.role)", "\(status.term)", "\(status.commit)",
                "\(status.applied)", "\(status.last)", "\(behind)",
            ])
            members.append(
                object([
                    ("node", number(node.number)), ("role", .string("\(status.role)")),
                    ("term", number(status.term)), ("commit", number(status.commit)),
                    ("applied", number(status.applied)), ("last", number(status.last)),
                    ("behind", number(behind)),
                ]))
        }
        let missing = group.voters.filter { !group.answering.contains($0) }
        let state =
            missing.isEmpty ? "all voters are reachable" : "voters \(missing) are unreachable"
        let head =
            "group \(group.name): led by \(group.leader.map { "node \($0)" } ?? "nobody"), "
            + "\(group.spareCount) of its voters \(group.voters) may fail; \(state)"
            + (group.preferredZone.map { "; it prefers zone \($0)" } ?? "")
        guard case .object(let own) = group.json.content else { return }
        let member = JSONMember("members", JSONValue(array(members)))
        admin.say("\(head)\n\n\(table.text)", JSONValue(.object(own + [member])))
    }

    private func transfer(_ look: ClusterStatus) async throws {
        let group = try look.group(UInt64(admin.settings[Self.group]))
        var target: UInt64?
        if let word = admin.settings[Self.to] { target = try await admin.cluster.node(word).node }
        guard let leader = group.leader else {
            throw AdminCommands.Refused(
                description: "group \(group.number) has no leader; wait for an election, or see "
                    + "`cairn admin status`")
        }
        if let target, !group.voters.contains(target) {
            throw AdminCommands.Refused(
                description: "node \(target) is not a voter in group \(group.number); choose one "
                    + "of \(group.voters)")
        }
        if let target, target == leader {
            return admin.say(
                "Node \(leader) is already the leader.", object([("leader", number(leader))]))
        }
        if admin.isDryRun {
            let heir = target.map { "node \($0)" } ?? "the best-suited voter"
            return admin.plan([
                "transfer the leadership of group \(group.number) from node \(leader) to \(heir)"
            ])
        }
        try await hand(group.number, from: leader, to: target, look)
        let text =
            target.map { "Node \($0) leads group \(group.number)." }
            ?? "Transferred the leadership."
        admin.say(text, object([("leader", target.map { number($0) } ?? .null)]))
    }

    /// Follows the leadership if it has moved since `look`, as it does after a node's start.
    private func hand(
        _ group: UInt64, from leader: UInt64, to target: UInt64?, _ look: ClusterStatus,
        retryCount: Int = 3
    ) async throws {
        guard let address = look.addressForClients(of: leader) else {
            throw AdminCommands.Refused(
                description: "node \(leader), which leads group \(group), has no known address")
        }
        do {
            _ = try await admin.cluster.ask(
                address, .transfer(ClientTransferLeadership(group: group, to: target)))
        } catch ClientError.refused(let failure) where retryCount > 0 {
            let look = try await self.look()
            guard let next = try look.group(group).leader, next != leader else {
                throw ClientError.refused(failure)
            }
            guard let target, target != next else { return }
            try await hand(group, from: next, to: target, look, retryCount: retryCount - 1)
        }
    }

    private func preferZone(_ look: ClusterStatus) async throws {
        let group = try look.group(UInt64(admin.settings[Self.group])).number
        let word = admin.settings[Self.zone].lowercased()
        let zone = word == "none" ? nil : word
        if let zone,
            !look.nodes.contains(where: { $0.node.row.zone == zone && $0.node.row.roles.metadata })
        {
            throw AdminCommands.Refused(
                description: "no node in zone \(zone) can lead group \(group); put a metadata node "
                    + "there with `cairn admin node set NODE --zone \(zone)`")
        }
        let fact = "\(group) prefers " + (zone.map { "zone \($0)" } ?? "no zone")
        let prefer = PreferZone(shard: group, zone: zone)
        guard try await admin.change(.preferZone(prefer), "group \(fact)") != nil else { return }
        admin.say(
            "Group \(fact).",
            object([
                ("group", number(group)), ("preferred_zone", zone.map { .string($0) } ?? .null),
            ])
        )
    }

    // MARK: Balance

    /// Moves leaderships from the node with the most to the node with the fewest, while that
    /// improves the balance. Groups with a preferred zone are left to the nodes.
    static func moves(
        _ groups: [ClusterStatus.Group], ready: [UInt64]
    ) -> [(group: UInt64, from: UInt64, to: UInt64)] {
        var counts = Dictionary(uniqueKeysWithValues: ready.map { ($0, 0) })
        for group in groups { if let leader = group.leader { counts[leader, default: 0] += 1 } }
        var moves: [(group: UInt64, from: UInt64, to: UInt64)] = []
        for group in groups where group.preferredZone == nil {
            guard let from = group.leader,
                let to = group.voters.filter({ ready.contains($0) && $0 != from })
                    .min(by: { (counts[$0] ?? 0, $0) < (counts[$1] ?? 0, $1) }),
                (counts[from] ?? 0) - (counts[to] ?? 0) > 1
            else { continue }
            moves.append((group.number, from, to))
            counts[from, default: 0] -= 1
            counts[to, default: 0] += 1
        }
        return moves
    }

    private func balance(_ look: ClusterStatus) async throws {
        let ready = look.nodes.filter { $0.health == "ready" && $0.node.row.state == .active }
        let moves = Self.moves(look.groups, ready: ready.map(\.number))
        let steps = moves.map {
            "group \($0.group): transfer the leadership from node \($0.from) to node \($0.to)"
        }
        if admin.isDryRun {
            return admin.plan(steps.isEmpty ? ["nothing to do: the leaders are balanced"] : steps)
        }
        for move in moves { try await hand(move.group, from: move.from, to: move.to, look) }
        let done = steps.isEmpty ? "The leaders are balanced." : steps.joined(separator: "\n")
        admin.say(done, object([("moved", number(moves.count)), ("done", .boolean(true))]))
    }
}
