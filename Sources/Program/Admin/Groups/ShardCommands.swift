internal import Cluster
internal import Control
internal import JSON
internal import CommandLine
internal import Requests
internal import Schema

/// Commands for shards and the slots that they hold.
struct ShardCommands: ConnectedCommands {
    private static let shard = Key(
        required: "shard", .integer(1...Int.max),
        help: "The shard's ID, from `cairn admin shard list`.")
    private static let slots = Key(
        required: "slots", .string, help: "One slot, such as 17, or a range, such as 0-1023.")
    private static let to = Key(
        required: "to", .integer(1...Int.max), help: "The destination shard.", reach: .flag)

    private static let anyNode = "any"
    private static let on = Key(
        required: "on", .list(of: .string),
        help: "Node IDs or names; “\(anyNode)” lets the cluster choose.",
        reach: .flag)

    static let command = AdminCLICommand(
        group: "shard", summary: "Manage metadata shards and their slots.",
        commands: [
            Command(
                "list", summary: "List the shards, their slots, members and moves.",
                examples: ["cairn admin shard list"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.list() }),
            HotDrivesCommand.command,
            Command(
                "create", summary: "Create an empty shard.",
                discussion: "The shard starts on the node with the fewest replicas, grows to "
                    + "`shard.replicas` voters, and then serves requests. More shards spread the "
                    + "drives over more nodes and CPU cores. Like every change of shards or slots "
                    + "by hand, this sets `shard.auto` to false.",
                examples: ["cairn admin shard create"],
                sections: [
                    HelpSection("Options", [RegionFlag.key, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.add() }),
            Command(
                "delete", summary: "Delete a shard that has no slots.",
                examples: ["cairn admin shard delete 2"],
                arguments: [shard], sections: [AdminCommands.how, ClusterConnectionFlags.section],
                asksBecauseIt: "deletes the shard",
                action: perform { try await $0.remove() }),
            Command(
                "split", summary: "Move the upper half of a shard's slots to another one.",
                examples: ["cairn admin shard split 1 --to 2"],
                arguments: [shard],
                sections: [
                    HelpSection("Options", [to, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.split() }),
            Command(
                "move", summary: "Move slots to another shard, online.",
                examples: ["cairn admin shard move 100-199 --to 2"],
                arguments: [slots],
                sections: [
                    HelpSection("Options", [to, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.move() }),
            Command(
                "cancel-move",
                summary: "Cancel moves, so that the slots stay in their current shard.",
                discussion:
                    "Use this if the destination shard has lost its nodes. A slot is unavailable "
                    + "during the last step of its move.",
                examples: ["cairn admin shard cancel-move 100-199"],
                arguments: [slots], sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.keep() }),
            Command(
                "place", summary: "Pin a shard's replicas to specific nodes.",
                discussion:
                    "Replicas move one at a time, while the shard keeps serving. If you list fewer "
                    + "nodes than `shard.replicas`, the cluster chooses the rest. If you "
                    + "list more, those with the highest IDs are standbys. Another node "
                    + "substitutes for a pinned node that is lost or drained.",
                examples: [
                    Example(
                        "cairn admin shard place 2 --on 1,4,5", "Pin the replicas to these nodes."),
                    Example("cairn admin shard place 2 --on any", "Let the cluster choose again."),
                ], arguments: [shard],
                sections: [
                    HelpSection("Options", [on, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { commands in
                    try await commands.admin.retryingOnConflict { try await commands.place() }
                }),
        ])

    let admin: AdminCommands

    private func list() async throws {
        let shards = try await admin.cluster.shards().filter { $0.shard != 0 }
        let moves = try await admin.cluster.moves()
        var table = Table([
            "shard", "state", "slots", "members", "pinned", "moves in", "moves out",
        ])
        var items: [JSONValue] = []
        for item in shards {
            let row = item.row
            let coming = moves.count { $0.row.to == item.shard }
            let going = moves.count { $0.row.from == item.shard }
            table.add([
                "\(item.shard)", "\(row.state)", "\(row.slotCount)",
                row.members.map { "\($0.node)" }.joined(separator: " "),
                row.homes.map { "\($0.node)" }.joined(separator: " "), "\(coming)", "\(going)",
            ])
            items.append(
                object([
                    ("shard", number(item.shard)), ("state", .string("\(row.state)")),
                    ("slots", number(row.slotCount)),
                    ("members", array(row.members.map { JSONValue(number($0.node)) })),
                    ("pinned", array(row.homes.map { JSONValue(number($0.node)) })),
                    ("moves_to", number(coming)), ("moves_from", number(going)),
                ]))
        }
        admin.say(table.text, JSONValue(.array(items)))
    }

    /// The node on which a new shard starts.
    func founder(in region: UInt32?) async throws -> UInt64 {
        var loads: [UInt64: Int] = [:]
        let nodes = try await ClusterStatus.take(admin.cluster).nodes.filter {
            $0.node.row.state == .active && $0.node.row.roles.metadata
                && $0.node.row.region == region
        }
        // Consider only nodes that answer, since a shard would never start on a node that is down.
        // If none answers, assume that they are merely unreachable from here.
        let answering = nodes.filter { $0.report != nil }
        for node in answering.isEmpty ? nodes : answering { loads[node.number] = 0 }
        for member in try await admin.cluster.shards().flatMap(\.row.members) {
            loads[member.node]? += 1
        }
        guard let first = loads.min(by: { ($0.value, $0.key) < ($1.value, $1.key) })?.key else {
            throw AdminCommands.Refused(
                description: "no active node has the metadata role; see `cairn admin node list`")
        }
        return first
    }

    private func add() async throws {
        let first = try await founder(in: RegionFlag.region(admin.settings, admin.cluster))
        let members = [ShardMember(node: first, role: .voter)]
        guard
            let answer = try await change(
                .addShard(AddShard(members: members)),
                "create an empty shard on node \(first)")
        else { return }
        let shard = answer.number ?? 0
        admin.say(
            "Created shard \(shard) on node \(first). Once `cairn admin shard list` shows it as "
                + "serving, give it slots with `cairn admin shard split 1 --to \(shard)`.",
            object([("shard", number(shard)), ("node", number(first))]))
    }

    private func remove() async throws {
        let shard = UInt64(admin.settings[Self.shard])
        let remove = ControlCommandBody.removeShard(RemoveShard(shard: shard))
        guard try await change(remove, "remove shard \(shard)") != nil else { return }
        admin.say(
            "Removed shard \(shard).",
            object([("shard", number(shard)), ("done", .boolean(true))]))
    }

    private func split() async throws {
        let (shard, to) = (UInt64(admin.settings[Self.shard]), UInt64(admin.settings[Self.to]))
        let found = try await serving(to)
        guard found.contains(where: { $0.shard == shard }) else {
            throw ControlError(code: .noShard, subject: shard)
        }
        try await plan(
            .splitShard(SplitShard(shard: shard, to: to)),
            "the upper half of the slots of shard \(shard), except those that are already moving,",
            from: [shard], to: to)
    }

    private func move() async throws {
        let to = UInt64(admin.settings[Self.to])
        let range = try Self.range(admin.settings[Self.slots])
        _ = try await serving(to)
        let table = try await admin.cluster.slots()
        let sources = Set(range.map { table.shard(of: HashSlots.firstDrive(of: $0)) })
        let slots = SlotRange(first: range.lowerBound, slotCount: UInt32(range.count))
        try await plan(
            .planMoves(PlanMoves(slots: [slots], to: to)),
            "\(range.count) slots, starting at \(range.lowerBound),", from: sources.sorted(), to: to
        )
    }

    private func keep() async throws {
        let range = try Self.range(admin.settings[Self.slots])
        let moves = try await admin.cluster.moves().filter { range.contains($0.row.slot) }
        guard !admin.isDryRun else {
            return admin.plan(["cancel \(moves.count { $0.row.state != .switched }) moves"])
        }
        if !moves.isEmpty { try await stopAutomation() }
        let count = try await admin.cluster.giveUp(moves)
        let rest = moves.count - count
        admin.say(
            "Cancelled \(count) moves"
                + (rest == 0 ? "." : "; \(rest) were too far along, and will finish."),
            object([("cancelled", number(count)), ("finishing", number(rest))]))
    }

    private func place() async throws {
        let shard = UInt64(admin.settings[Self.shard])
        var nodes: [UInt64] = []
        for word in admin.settings[Self.on] where admin.settings[Self.on] != [Self.anyNode] {
            nodes.append(try await admin.cluster.node(word).node)
        }
        let step =
            nodes.isEmpty
            ? "let the cluster choose the nodes of shard \(shard)"
            : "pin shard \(shard) to nodes \(nodes), up to `shard.replicas`"
        try await ToleranceCheck(admin).check { $0.pin(shard, to: nodes) }
        guard let item = try await admin.cluster.shards().first(where: { $0.shard == shard })
        else { throw ControlError(code: .noShard, subject: shard) }
        let place = PlaceShard(
            shard: shard, revision: item.row.revision, nodes: nodes.map { ChosenNode(node: $0) })
        guard try await admin.change(.placeShard(place), step) != nil else { return }
        admin.say(
            nodes.isEmpty
                ? "The cluster chooses the nodes of shard \(shard)."
                : "Pinned shard \(shard) to nodes \(nodes); `cairn admin shard list` shows its "
                    + "current members.",
            object([
                ("shard", number(shard)), ("pinned", array(nodes.map { JSONValue(number($0)) })),
            ]))
    }

    /// Makes a change that the automation would undo, and therefore turns that off first.
    private func change(
        _ command: ControlCommandBody, _ step: String
    ) async throws -> ControlAnswer? {
        if !admin.isDryRun {
            try await admin.cluster.attempt(command)
            try await stopAutomation()
        }
        return try await admin.change(command, step)
    }

    private func stopAutomation() async throws {
        guard ShardPolicy(try await admin.cluster.settings()).isAutomatic else { return }
        let off = PutSetting(name: Setting.automaticShards.name, value: SettingValue(flag: false))
        _ = try await admin.cluster.control(.putSetting(off))
        guard !admin.settings[Terminal.json] else { return }
        Terminal.say(
            "Shards no longer follow the nodes. To undo that: `cairn admin settings reset "
                + "shard.auto`.\n")
    }

    private func serving(_ to: UInt64) async throws -> [ShardInfo] {
        let shards = try await admin.cluster.shards()
        guard let target = shards.first(where: { $0.shard == to }) else {
            throw ControlError(code: .noShard, subject: to)
        }
        guard target.row.state == .serving else {
            throw AdminCommands.Refused(
                description: "shard \(to) is \(target.row.state), and can't accept slots; choose a "
                    + "serving shard (`cairn admin shard list`)")
        }
        return shards
    }

    private func plan(
        _ command: ControlCommandBody, _ what: String, from sources: [UInt64], to: UInt64
    ) async throws {
        try await admin.cluster.attempt(command)
        try await ToleranceCheck(admin).checkMove(from: sources, to: to)
        let step =
            "move \(what) to shard \(to), a few at a time; writes to each slot pause briefly"
        if !admin.isDryRun { try await stopAutomation() }
        guard let answer = try await admin.change(command, step) else { return }
        let count = answer.count ?? 0
        admin.say(
            "Scheduled \(count) moves; `cairn admin shard list` shows their progress.",
            object([("planned", number(count)), ("first", number(answer.number ?? 0))]))
    }

    private static func range(_ text: String) throws -> Range<UInt32> {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        let bounds = parts.compactMap { UInt32($0) }
        guard bounds.count == parts.count, 1...2 ~= bounds.count, bounds[0] <= bounds.last ?? 0,
            bounds.last ?? 0 < UInt32(ControlLimits.slotCount)
        else {
            throw UsageError(
                description: "\(text): must be a slot, 0 to \(ControlLimits.slotCount - 1), or a "
                    + "range of them, such as 0-1023")
        }
        return bounds[0]..<(bounds.last ?? bounds[0]) + 1
    }
}
