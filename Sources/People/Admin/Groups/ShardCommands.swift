internal import Cluster
internal import Control
internal import JSON
internal import CommandLine
internal import Schema
internal import World

/// Commands for shards and the slots that they hold.
struct ShardCommands {
    private static let shard = Key(
        required: "shard", .integer(1...Int.max), help: "As `cairn admin shard list` shows it.")
    private static let slots = Key(
        required: "slots", .string, help: "One slot, such as 17, or a range, such as 0-1023.")
    private static let to = Key(
        required: "to", .integer(1...Int.max), help: "The shard that gets them.", reach: .flag)

    private static let anyNode = "any"
    private static let on = Key(
        required: "on", .list(of: .string),
        help: "Nodes, by number or name; “\(anyNode)” for none.",
        reach: .flag)

    static let command = JobCommand(
        group: "shard", summary: "Shards of drives, and their slots.",
        commands: [
            Command(
                "list", summary: "List the shards, their slots, members and moves.",
                sections: [ClusterKeys.section], action: .shardList),
            Command(
                "add", summary: "Begin a new shard, for slots to move to.",
                discussion: "It begins on the node that has the fewest, grows by itself to as many "
                    + "voters as `shard.replicas` says, and then serves. More shards spread drives "
                    + "over more nodes, and over more processors of each.",
                sections: [AdminCommands.how, ClusterKeys.section], action: .shardAdd),
            Command(
                "remove", summary: "Remove a shard that has no slots any more.",
                arguments: [shard], sections: [AdminCommands.how, ClusterKeys.section],
                action: .shardRemove),
            Command(
                "split", summary: "Move the upper half of a shard's slots to another one.",
                arguments: [shard],
                sections: [Section("Options", [to, AdminCommands.dryRun]), ClusterKeys.section],
                action: .shardSplit),
            Command(
                "move", summary: "Move slots to another shard, while they serve.",
                arguments: [slots],
                sections: [Section("Options", [to, AdminCommands.dryRun]), ClusterKeys.section],
                action: .shardMove),
            Command(
                "keep", summary: "Give up moves: the slots stay in the shard that they are in.",
                discussion:
                    "For slots that move to a shard which has lost its nodes: at the end of "
                    + "a move its slot is not served until it is there.",
                arguments: [slots], sections: [AdminCommands.how, ClusterKeys.section],
                action: .shardKeep),
            Command(
                "place", summary: "Choose the nodes for a shard's replicas, which move there.",
                discussion:
                    "One after the other, while the shard serves. Where fewer are chosen than "
                    + "`shard.replicas` says, the cluster chooses the others; where more are, those "
                    + "with the highest numbers stand by. While a chosen node is lost or drained, "
                    + "another takes its place.",
                examples: [
                    Example("cairn admin shard place 2 --on 1,4,5", "Replicas on these nodes."),
                    Example("cairn admin shard place 2 --on any", "As the cluster chooses again."),
                ], arguments: [shard],
                sections: [Section("Options", [on, AdminCommands.dryRun]), ClusterKeys.section],
                action: .shardPlace),
        ])

    let admin: AdminCommands

    func run(_ job: AdminJob) async throws {
        switch job {
        case .shardList: try await list()
        case .shardAdd: try await add()
        case .shardRemove: try await remove()
        case .shardSplit: try await split()
        case .shardKeep: try await keep()
        case .shardPlace: try await place()
        default: try await move()
        }
    }

    private func list() async throws {
        let shards = try await admin.cluster.shards().filter { $0.shard != 0 }
        let moves = try await admin.cluster.moves()
        var table = Table([
            "shard", "state", "slots", "members", "chosen", "moves to it", "moves from it",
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
                    ("chosen", array(row.homes.map { JSONValue(number($0.node)) })),
                    ("movesTo", number(coming)), ("movesFrom", number(going)),
                ]))
        }
        admin.say(table.text, JSONValue(.array(items)))
    }

    private func add() async throws {
        var loads: [UInt64: Int] = [:]
        let nodes = try await ClusterLook.take(admin.cluster).nodes.filter {
            $0.node.row.state == .active && $0.node.row.roles.metadata
        }
        // A shard would never start on a node that is down. If no node answers, they are merely
        // unreachable from here.
        let answering = nodes.filter { $0.report != nil }
        for node in answering.isEmpty ? nodes : answering { loads[node.number] = 0 }
        for member in try await admin.cluster.shards().flatMap(\.row.members) {
            loads[member.node]? += 1
        }
        guard let first = loads.min(by: { ($0.value, $0.key) < ($1.value, $1.key) })?.key else {
            throw AdminCommands.Refused(
                description: "no node is active that may hold metadata; `cairn admin node list` "
                    + "shows them")
        }
        let members = [ShardMember(node: first, role: .voter)]
        guard
            let answer = try await admin.change(
                .addShard(AddShard(members: members)),
                "a shard without slots begins on node \(first)")
        else { return }
        let shard = answer.number ?? 0
        admin.say(
            "Shard \(shard) begins on node \(first); once `cairn admin shard list` shows that it is "
                + "serving, `cairn admin shard split 1 --to \(shard)` gives it slots.",
            object([("shard", number(shard)), ("node", number(first))]))
    }

    private func remove() async throws {
        let shard = UInt64(admin.settings[Self.shard])
        let remove = ControlCommandBody.removeShard(RemoveShard(shard: shard))
        guard try await admin.change(remove, "shard \(shard) is removed") != nil else { return }
        admin.say(
            "Shard \(shard) is removed.",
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
            "the upper half of the slots of shard \(shard), without those that move already,", to)
    }

    private func move() async throws {
        let to = UInt64(admin.settings[Self.to])
        let range = try Self.range(admin.settings[Self.slots])
        _ = try await serving(to)
        let slots = SlotRange(first: range.lowerBound, slotCount: UInt32(range.count))
        try await plan(
            .planMoves(PlanMoves(slots: [slots], to: to)),
            "\(range.count) slots, from \(range.lowerBound) on,", to)
    }

    private func keep() async throws {
        let range = try Self.range(admin.settings[Self.slots])
        let moves = try await admin.cluster.moves().filter { range.contains($0.row.slot) }
        guard !admin.isDryRun else {
            return admin.plan(["\(moves.count { $0.row.state != .switched }) moves are given up"])
        }
        let count = try await admin.cluster.giveUp(moves)
        let rest = moves.count - count
        admin.say(
            "\(count) moves are given up"
                + (rest == 0 ? "." : "; \(rest) had come too far, and are brought to their end."),
            object([("givenUp", number(count)), ("tooFar", number(rest))]))
    }

    private func place() async throws {
        let shard = UInt64(admin.settings[Self.shard])
        var nodes: [UInt64] = []
        for word in admin.settings[Self.on] where admin.settings[Self.on] != [Self.anyNode] {
            nodes.append(try await admin.cluster.node(word).node)
        }
        let step =
            nodes.isEmpty
            ? "the cluster chooses the nodes of shard \(shard)"
            : "shard \(shard) has its replicas on nodes \(nodes), as far as `shard.replicas` goes"
        guard try await choose(nodes, for: shard, step) != nil else { return }
        admin.say(
            nodes.isEmpty
                ? "The cluster chooses the nodes of shard \(shard)."
                : "Nodes \(nodes) are chosen for shard \(shard); `cairn admin shard list` shows which "
                    + "have its replicas.",
            object([
                ("shard", number(shard)), ("chosen", array(nodes.map { JSONValue(number($0)) })),
            ]))
    }

    /// Retries while the cluster is changing the shard's members on its own.
    private func choose(
        _ nodes: [UInt64], for shard: UInt64, _ step: String
    ) async throws -> ControlAnswer? {
        var attemptCount = 0
        while true {
            guard let item = try await admin.cluster.shards().first(where: { $0.shard == shard })
            else { throw ControlError(code: .noShard, subject: shard) }
            let place = PlaceShard(
                shard: shard, revision: item.row.revision,
                nodes: nodes.map { ChosenNode(node: $0) })
            do { return try await admin.change(.placeShard(place), step) } catch let error
                as ControlError where error.code == .changed && attemptCount < 10
            { attemptCount += 1 }
        }
    }

    private func serving(_ to: UInt64) async throws -> [ShardItem] {
        let shards = try await admin.cluster.shards()
        guard let target = shards.first(where: { $0.shard == to }) else {
            throw ControlError(code: .noShard, subject: to)
        }
        guard target.row.state == .serving else {
            throw AdminCommands.Refused(
                description: "shard \(to) is \(target.row.state), and takes no slots; name one "
                    + "that is serving (`cairn admin shard list`)")
        }
        return shards
    }

    private func plan(_ command: ControlCommandBody, _ what: String, _ to: UInt64) async throws {
        let step =
            "\(what) move to shard \(to), a few at a time, each without its writes for a moment"
        guard let answer = try await admin.change(command, step) else { return }
        let count = answer.count ?? 0
        admin.say(
            "\(count) moves are planned; `cairn admin shard list` shows how far they are.",
            object([("planned", number(count)), ("first", number(answer.number ?? 0))]))
    }

    private static func range(_ text: String) throws -> Range<UInt32> {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        let bounds = parts.compactMap { UInt32($0) }
        guard bounds.count == parts.count, 1...2 ~= bounds.count, bounds[0] <= bounds.last ?? 0,
            bounds.last ?? 0 < UInt32(ControlLimits.slotCount)
        else {
            throw WrongUsage(
                description: "\(text): must be a slot, 0 to \(ControlLimits.slotCount - 1), or a "
                    + "range of them, such as 0-1023")
        }
        return bounds[0]..<(bounds.last ?? bounds[0]) + 1
    }
}
