internal import Cluster
internal import Control
internal import JSON
internal import Placement
internal import CommandLine
internal import Schema

/// Commands that list, add, change and remove nodes.
struct NodeCommands: ConnectedCommands {
    private static let dead = Key(
        "dead", .boolean, default: false,
        help:
            "The node is permanently lost: don't wait for it, and accept the loss of its replicas.",
        reach: .flag)
    private static let by = Key(
        optional: "by", .string,
        help: "The replacement node, which must have joined already. Without this flag, a join "
            + "token is created.", reach: .flag)
    private static let detach = Key(
        "detach", .boolean, default: false, help: "Don't wait until the node is drained.",
        reach: .flag)
    private static let name = Key(
        optional: "name", .string,
        help: "The node's name: lowercase letters, digits and hyphens.", reach: .flag)
    private static let zone = Key(
        optional: "zone", .string,
        help: "The node's failure domain, such as a rack or a building. Replicas are spread over "
            + "zones. “\(noZone)” gives the node a zone of its own.", reach: .flag)
    private static let noZone = "none"
    private static let weight = Key(
        optional: "weight", .integer(0...Int(ControlLimits.weightMax)),
        help: "The node's share of the chunks, relative to the other nodes' weights.", reach: .flag)
    private static let node = AdminCommands.node
    private static let removed = Key(
        required: "number", .integer(1...Int.max),
        help: "The removed node's ID, from `cairn admin audit list`. Its name may have been reused."
    )
    private static let acceptLess = ToleranceCheck.acceptLess

    static let command = AdminCLICommand(
        group: "node", summary: "Add, remove, replace and drain the cluster's members.",
        commands: [
            Command(
                "list", summary: "List the nodes.",
                examples: ["cairn admin node list"], sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.list() }),
            Command(
                "show", summary: "Show a node's details.",
                examples: ["cairn admin node show 3"], arguments: [node],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.describe() }),
            Command(
                "add", summary: "Create a join token, and show how to start the new node.",
                discussion: "The node joins each group as a learner, and becomes a voter once it "
                    + "has caught up. `cairn admin join-token create` does the same with more options.",
                examples: ["cairn admin node add"],
                sections: [
                    HelpSection("Options", [RegionFlag.key, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.add(to: RegionFlag.region($0.settings, $0.cluster)) }
            ),
            Command(
                "set", summary: "Change a node's name, zone or weight.",
                discussion: "A node's roles are set when it joins, with `cairn server --roles`.",
                examples: [
                    Example(
                        "cairn admin node set 3 --zone attic",
                        "Put node 3 in the zone “attic”.")
                ], arguments: [node],
                sections: [
                    HelpSection("Node", [name, zone, weight, acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { commands in
                    try await commands.admin.retryingOnConflict { try await commands.set() }
                }),
            Command(
                "remove", summary: "Remove a node from the cluster permanently.",
                discussion: "The node leaves its groups one at a time. Afterwards you can stop it "
                    + "and delete its folder. The command is refused if a group would lose its "
                    + "quorum.",
                examples: [
                    Example(
                        "cairn admin node remove 5,6 --dead",
                        "Remove two nodes that were lost together.")
                ],
                arguments: [node],
                sections: [
                    HelpSection("Options", [dead, acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                asksBecauseIt: "permanently removes the node from the cluster",
                action: perform { commands in
                    try await commands.admin.retryingOnConflict {
                        try await commands.withAllAddresses().remove()
                    }
                }),
            Command(
                "forget", summary: "Delete the record of a removed node.",
                discussion: "The cluster keeps at most \(ControlLimits().nodeCountMax) node "
                    + "records. Removed nodes count, although `cairn admin node list` hides them.",
                examples: ["cairn admin node forget 3"],
                arguments: [removed],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.forget() }),
            Command(
                "replace", summary: "Replace a node with another.",
                discussion: "The new node joins before the old one is drained and removed, so no "
                    + "group has fewer replicas in the meantime.",
                examples: ["cairn admin node replace 3 --dead"],
                arguments: [node],
                sections: [
                    HelpSection("Options", [by, dead, acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                asksBecauseIt: "permanently removes the node, once its replacement has joined",
                action: perform { commands in
                    try await commands.admin.retryingOnConflict {
                        try await commands.withAllAddresses().replace()
                    }
                }),
            Command(
                "drain", summary: "Move all data and leadership off a node, without removing it.",
                discussion: "Use this for long maintenance. A restart needs no drain: a node "
                    + "transfers its leadership when it stops.",
                examples: ["cairn admin node drain 3"], arguments: [node],
                sections: [
                    HelpSection("Options", [detach, acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { commands in
                    try await commands.admin.retryingOnConflict {
                        try await commands.withAllAddresses().drain()
                    }
                }),
            Command(
                "undrain", summary: "Return a drained node to service.",
                examples: ["cairn admin node undrain 3"], arguments: [node],
                sections: [ToleranceCheck.options, ClusterConnectionFlags.section],
                action: perform { commands in
                    try await commands.admin.retryingOnConflict { try await commands.undrain() }
                }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }
    var cluster: ClusterConnection { admin.cluster }

    private func list() async throws {
        let look = try await ClusterStatus.take(cluster)
        admin.say(look.nodeTable, JSONValue(array(look.nodes.map(\.json))))
    }

    /// Adds the addresses of all nodes. The departing node may be the only one given, and will soon
    /// be cut off.
    private func withAllAddresses() async throws -> NodeCommands {
        let nodes = try await cluster.nodes().filter { $0.row.state != .removed }
        let known = cluster.knowing(nodes.compactMap(\.row.addressForClients))
        return NodeCommands(admin: AdminCommands(settings, known))
    }

    private func named() async throws -> ClusterNodeInfo {
        try await cluster.node(settings[Self.node])
    }

    private func present(_ word: String? = nil) async throws -> ClusterNodeInfo {
        let node = try await cluster.node(word ?? settings[Self.node])
        guard node.row.state != .removed else {
            throw AdminCommands.Refused(
                description:
                    "node \(node.node) was permanently removed; its machine can join as a new "
                    + "node, with an empty folder (`cairn admin node add`)")
        }
        return node
    }

    // MARK: Inspecting

    private func describe() async throws {
        let look = await ClusterStatus.look(at: try await named(), cluster)
        let row = look.node.row
        guard case .object(var members) = look.json.content else { return }
        func add(_ name: String, _ content: JSONValue.Content) {
            members.append(JSONMember(name, JSONValue(content)))
        }
        add("weight", number(row.weight))
        add("zone", row.zone.map { .string($0) } ?? .null)
        add("joined", .string(date(row.joined)))
        add("versions", .string("\(row.versionMin)...\(row.versionMax)"))
        add("certificates", array(row.certificates.map { JSONValue(.string(date($0.expires))) }))
        if let status = look.status {
            add("disk", .string("\(status.disk)"))
            let groups = status.groups.map { group in
                object([
                    ("group", number(group.group)), ("role", .string("\(group.role)")),
                    ("term", number(group.term)), ("applied", number(group.applied)),
                    ("last", number(group.last)),
                ])
            }
            add("groups", array(groups))
        }
        let value = JSONValue(.object(members))
        admin.say(value.indentedText, value)
    }

    // MARK: Adding

    private func add(to region: UInt32?) async throws {
        try await TokenCommands(admin: admin).create(
            useCount: 1, lifetime: .seconds(86_400), notes: "for a new node", region: region)
    }

    // MARK: Changing

    /// Updates a node. Creates its zone if that is new, and deletes the old zone if it becomes
    /// empty.
    private func set() async throws {
        let node = try await present()
        let (name, zone, weight) = (settings[Self.name], settings[Self.zone], settings[Self.weight])
        let changes = [
            name.map { "the name \($0)" }, weight.map { "the weight \($0)" },
            zone.map { $0 == Self.noZone ? "a zone of its own" : "the zone \($0)" },
        ].compactMap(\.self).joined(separator: ", ")
        if changes.isEmpty { throw UsageError(description: "specify --name, --zone or --weight") }
        var update = UpdateNode(
            node: node.node, revision: node.row.revision, name: name, addresses: [], zone: nil,
            weight: weight.map { UInt32($0) })
        let isShared = zone != nil && zone != Self.noZone
        try await ToleranceCheck(admin).check { topology in
            topology.update(node.node) { row in
                if let weight { row.weight = UInt32(weight) }
                if let zone { row.zone = isShared ? zone.lowercased() : nil }
            }
        }
        if let zone, isShared { try await make(zone: zone) }
        if admin.isDryRun {
            let moves = try await RebalanceForecast.forecast(cluster, in: node.row.region) {
                members in
                guard let place = members.firstIndex(where: { $0.node == node.node }) else {
                    return
                }
                if let weight { members[place].weight = UInt32(weight) }
                if let zone { members[place].zone = isShared ? zone : nil }
                members.removeAll { $0.weight == 0 }
            }
            let steps = ["give node \(node.node) \(changes)", moves].compactMap(\.self)
            // The dry run's update omits the node's new zone, which may not exist yet.
            _ = try await admin.change(.updateNode(update), steps.joined(separator: "\n"))
            return
        }

        update.zone = zone.map { isShared ? $0 : "" }
        do {
            try await cluster.control(.updateNode(update))
        } catch {
            if let zone, isShared { try? await clear(zone: zone) }
            throw error
        }
        if let before = node.row.zone { try await clear(zone: before) }
        admin.say(
            "Node \(node.node) now has \(changes).",
            object([("node", number(node.node)), ("done", .boolean(true))]))
    }

    /// Creates the zone, unless it exists or this is a dry run.
    private func make(zone: String) async throws {
        let put = ControlCommandBody.putZone(PutZone(name: zone, notes: "", revision: 0))
        do {
            if admin.isDryRun {
                try await cluster.attempt(put)
            } else {
                try await cluster.control(put)
            }
        } catch let error as ControlError where error.code == .changed {}
    }

    /// Deletes the zone if it has no nodes.
    private func clear(zone: String) async throws {
        do {
            try await cluster.control(.removeZone(RemoveZone(name: zone)))
        } catch let error as ControlError where error.code == .zoneInUse {}
    }

    // MARK: Removing

    private func replace() async throws {
        let old = try await present()
        guard let word = settings[Self.by] else {
            if admin.isDryRun {
                return admin.plan([
                    "create a join token",
                    "wait until the new node has joined the groups of node \(old.node)",
                    "drain and remove node \(old.node)",
                ])
            }
            let look = await ClusterStatus.look(at: old, cluster)
            let isDead = look.report == nil && !look.isUnknown
            try await add(to: old.row.region)
            if !settings[Terminal.json] {
                Terminal.put(
                    "\nOnce it has joined:\n\n    cairn admin node replace \(old.node) --by NODE"
                        + (isDead ? " --dead\n" : "\n"))
            }
            return
        }
        let new = try await cluster.node(word)
        guard new.node != old.node else {
            throw AdminCommands.Refused(description: "node \(old.node) can't replace itself")
        }
        guard new.row.region == old.row.region else {
            throw ControlError(
                code: .otherRegion, name: try await cluster.regions().name(of: old.row.region))
        }
        guard new.row.state == .active else {
            throw AdminCommands.Refused(
                description: "node \(new.node) is \(new.row.state); wait until `cairn admin node "
                    + "list` shows it as active")
        }
        guard new.row.roles.metadata || !old.row.roles.metadata else {
            throw AdminCommands.Refused(
                description: "node \(new.node) has no metadata role, so it can't replace node "
                    + "\(old.node); choose another")
        }
        try await remove([old], replacement: new.node)
    }

    private func remove() async throws {
        var nodes: [ClusterNodeInfo] = []
        for word in settings[Self.node].split(separator: ",", omittingEmptySubsequences: false) {
            let node = try await present(String(word))
            if !nodes.contains(node) { nodes.append(node) }
        }
        try await remove(nodes)
    }

    /// Drains the nodes, waits until they have left all groups, and removes them.
    private func remove(_ nodes: [ClusterNodeInfo], replacement: UInt64? = nil) async throws {
        var plan: [String] = []
        for node in nodes {
            plan += try await steps(without: node, isDead: settings[Self.dead])
            if admin.isDryRun { plan += try await moves(without: node) }
            plan.append("then remove node \(node.node), and revoke its key")
        }
        let numbers = nodes.map(\.node)
        var tolerance = try await ToleranceCheck(admin)
        let dead = settings[Self.dead] ? tolerance.unreachable.intersection(numbers) : []
        guard nodes.count == 1 || dead.count == nodes.count else {
            throw AdminCommands.Refused(description: "remove running nodes one at a time")
        }
        if let replacement { tolerance.before.drain(replacement) }
        try tolerance.check(dead: dead) { for number in numbers { $0.drain(number) } }
        if admin.isDryRun { return admin.plan(plan) }
        let leaving = nodes.filter { $0.row.state == .active || $0.row.state == .draining }
        for node in leaving where node.row.state == .active || dead.contains(node.node) {
            try await set(node, .draining, isDead: dead.contains(node.node))
        }
        let others = tolerance.unreachable.subtracting(numbers).sorted()
        if !others.isEmpty, !leaving.isEmpty {
            Terminal.say(
                "the removal may wait for the unreachable nodes \(others); if they are permanently lost, "
                    + "run `cairn admin node remove \(others.map(String.init).joined(separator: ",")) --dead` too, in another terminal\n"
            )
        }
        for node in leaving { try await waitUntilDrained(node.node) }
        for node in nodes {
            if !settings[Self.dead] { try await waitUntilChunksMoved(node) }
            try await finishRemoval(of: node)
        }
    }

    private func finishRemoval(of node: ClusterNodeInfo) async throws {
        try await set(node.node, .removed)
        var text = "Removed node \(node.node). Stop its process, and delete its folder."
        if node.row.roles.metadata {
            text +=
                " The folder contains the private key of the cluster's certificate authority "
                + "(tls/authority.key): dispose of it securely."
        }
        admin.say(
            text,
            object([("node", number(node.node)), ("done", .boolean(true))]))
    }

    /// Describes the chunk moves for a dry run.
    private func moves(without node: ClusterNodeInfo) async throws -> [String] {
        let forecast = try await RebalanceForecast.forecast(cluster, in: node.row.region) {
            members in
            members.removeAll { $0.node == node.node }
        }
        return forecast.map { [$0] } ?? []
    }

    private func forget() async throws {
        let node = UInt64(settings[Self.removed])
        let forget = ControlCommandBody.forgetNode(ForgetNode(node: node))
        guard try await admin.change(forget, "delete the record of node \(node)") != nil else {
            return
        }
        admin.say(
            "Deleted the record of node \(node).",
            object([("node", number(node)), ("done", .boolean(true))]))
    }

    private func drain() async throws {
        let node = try await present()
        let steps = try await steps(without: node, isDead: false)
        try await ToleranceCheck(admin).check { $0.drain(node.node) }
        if admin.isDryRun { return admin.plan(steps + (try await moves(without: node))) }
        if node.row.state == .active { try await set(node, .draining) }
        let state = JSONValue.Content.string(settings[Self.detach] ? "draining" : "drained")
        if !settings[Self.detach] {
            try await waitUntilDrained(node.node)
            try await waitUntilChunksMoved(node)
        }
        admin.say(
            settings[Self.detach]
                ? "Node \(node.node) is draining; `cairn admin status` shows the progress."
                : "Node \(node.node) is drained. `cairn admin node undrain \(node.node)` returns "
                    + "it to service.",
            object([("node", number(node.node)), ("state", state)]))
    }

    private func undrain() async throws {
        let node = try await present()
        // A further voter can give its zone half of a group's votes.
        try await ToleranceCheck(admin).check { $0.update(node.node) { $0.state = .active } }
        let back = SetNodeState(
            node: node.node, revision: node.row.revision, state: .active, isForced: false)
        let step = "return node \(node.node), which is \(node.row.state), to service"
        guard try await admin.change(.setNodeState(back), step) != nil else { return }
        admin.say(
            "Node \(node.node) is back in service.",
            object([("node", number(node.node)), ("state", .string("active"))]))
    }

    /// Sets the node's state. Fails if the node's record was changed since it was read.
    private func set(_ node: ClusterNodeInfo, _ state: NodeState, isDead: Bool = false) async throws
    {
        try await cluster.control(
            .setNodeState(
                SetNodeState(
                    node: node.node, revision: node.row.revision, state: state, isForced: false,
                    isDead: isDead ? true : nil)))
    }

    private func set(_ node: UInt64, _ state: NodeState) async throws {
        try await cluster.control(
            .setNodeState(SetNodeState(node: node, state: state, isForced: false)))
    }

    /// Describes how the node's groups change when it leaves. Throws if a group would lose its
    /// quorum.
    private func steps(without node: ClusterNodeInfo, isDead: Bool) async throws -> [String] {
        let look = try await ClusterStatus.take(cluster)
        let others = look.nodes.filter { $0.number != node.node && $0.node.row.state == .active }
        guard !others.isEmpty else {
            throw AdminCommands.Refused(
                description: "node \(node.node) is the last active node; add another first (`cairn "
                    + "admin node add`), or just stop it to shut the cluster down")
        }
        if let doubt = look.doubt { throw AdminCommands.Refused(description: doubt) }
        try look.requireSuccessor(of: node)
        let own = look.nodes.first { $0.number == node.node }
        if own?.report == nil, !isDead, node.row.state != .joining {
            throw AdminCommands.Refused(
                description: "node \(node.node) is unreachable; start it, or, if it is permanently "
                    + "lost, remove or replace it with --dead")
        }
        return try await look.changes(without: node.node).map { before, after in
            guard before.answering.count >= before.quorum else {
                throw AdminCommands.Refused(
                    description: "group \(before.name) can't be changed: \(before.answering.count) "
                        + "of its \(before.voters.count) voters \(before.voters) are reachable, "
                        + "and it needs \(before.quorum); start the others, or, if they are "
                        + "lost, see `cairn admin quorum recover`")
            }
            guard after.answering.count >= after.quorum else {
                throw AdminCommands.Refused(
                    description: "group \(after.name) would be left with \(after.answering.count) "
                        + "of its \(after.voters.count) voters \(after.voters) reachable, and "
                        + "needs \(after.quorum); start the others first")
            }
            return "group \(after.name): voters \(before.voters) become \(after.voters), of which "
                + "\(after.spareCount) may fail"
        }
    }
}
