internal import Cluster
internal import NativeClient
internal import Control
internal import JSON
internal import Placement
internal import CommandLine
internal import Schema

/// Commands that list, add, change and remove nodes.
struct NodeCommands {
    private static let dead = Key(
        "dead", .boolean, default: false,
        help: "It is gone for good: don't wait for it, and accept that its copies are lost.",
        reach: .flag)
    private static let by = Key(
        optional: "by", .string,
        help: "The node that takes its place, which has joined already. Without it, a token for "
            + "a new one is made.", reach: .flag)
    private static let detach = Key(
        "detach", .boolean, default: false, help: "Don't wait until it is drained.", reach: .flag)
    private static let name = Key(
        optional: "name", .string,
        help: "What people call it; lower case letters, digits and hyphens.", reach: .flag)
    private static let zone = Key(
        optional: "zone", .string,
        help: "What fails together with it: a room, a rack, a house. Copies are spread over zones. "
            + "“\(noZone)” for a zone of its own.", reach: .flag)
    private static let noZone = "none"
    private static let weight = Key(
        optional: "weight", .integer(0...Int(ControlLimits.weightMax)),
        help: "How much of all chunks it is to hold, beside the others' weights.", reach: .flag)
    private static let node = AdminCommands.node
    private static let removed = Key(
        required: "number", .integer(1...Int.max),
        help: "The one that it had, as `cairn admin audit` shows it; its name may be another's.")
    private static let dryRun = AdminCommands.dryRun

    static let command = JobCommand(
        group: "node", summary: "Nodes.",
        commands: [
            Command(
                "list", summary: "List the nodes.", sections: [ClusterKeys.section],
                action: .nodeList),
            Command(
                "describe", summary: "All that is known of a node.", arguments: [node],
                sections: [ClusterKeys.section], action: .nodeDescribe),
            Command(
                "add", summary: "Make a token for a new node, and say how to start it.",
                discussion: "The node becomes a learner in each group, and votes by itself once it "
                    + "has caught up. `cairn token create` does the same with more choices.",
                sections: [AdminCommands.how, ClusterKeys.section], action: .nodeAdd),
            Command(
                "set", summary: "Change what is named of a node.",
                discussion: "Its roles are chosen where it joins, with `cairn server --roles`.",
                examples: [
                    Example(
                        "cairn admin node set 3 --zone attic",
                        "From then on groups are spread over the attic and the other zones.")
                ], arguments: [node],
                sections: [Section("Node", [name, zone, weight, dryRun]), ClusterKeys.section],
                action: .nodeSet),
            Command(
                "remove", summary: "Take a node out of the cluster, for good.",
                discussion: "Its groups' members change first, one group after the other; "
                    + "then the process may be stopped and its folder deleted. Refused "
                    + "where a group would be left without a majority.",
                arguments: [node],
                sections: [Section("Options", [dead, dryRun]), ClusterKeys.section],
                action: .nodeRemove),
            Command(
                "forget", summary: "Forget a node that was removed.",
                discussion: "The cluster knows \(ControlLimits().nodeCountMax) nodes at most, also "
                    + "those that were removed, which `cairn admin node list` leaves out.",
                arguments: [removed], sections: [AdminCommands.how, ClusterKeys.section],
                action: .nodeForget),
            Command(
                "replace", summary: "Put another node in the place of one.",
                discussion: "First the new node joins, then the old one is drained and removed, so "
                    + "that no group has fewer copies meanwhile.",
                arguments: [node],
                sections: [Section("Options", [by, dead, dryRun]), ClusterKeys.section],
                action: .nodeReplace),
            Command(
                "drain", summary: "Take everything from a node, which stays in the cluster.",
                discussion: "For work on a machine that takes long. A short restart needs none: a "
                    + "node that is stopped hands over what it leads.", arguments: [node],
                sections: [Section("Options", [detach, dryRun]), ClusterKeys.section],
                action: .nodeDrain),
            Command(
                "undrain", summary: "Let a node take part again.", arguments: [node],
                sections: [AdminCommands.how, ClusterKeys.section], action: .nodeUndrain),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }
    private var cluster: ClusterConnection { admin.cluster }

    init(admin: AdminCommands) {
        self.admin = admin
    }

    func run(_ job: AdminJob) async throws {
        switch job {
        case .nodeList:
            let look = try await ClusterLook.take(cluster)
            admin.say(look.nodeTable, JSONValue(array(look.nodes.map(\.json))))
        case .nodeDescribe: try await describe()
        case .nodeAdd: try await add()
        case .nodeSet: try await set()
        case .nodeRemove:
            let all = try await knowingAll()
            try await all.remove(try await all.present())
        case .nodeForget: try await forget()
        case .nodeReplace: try await knowingAll().replace()
        case .nodeDrain: try await knowingAll().drain()
        default: try await undrain()
        }
    }

    /// Adds the addresses of all nodes. The departing node may be the only one given, and will soon
    /// be cut off.
    private func knowingAll() async throws -> NodeCommands {
        let nodes = try await cluster.nodes().filter { $0.row.state != .removed }
        let known = try cluster.knowing(nodes.compactMap(\.row.addressForClients))
        return NodeCommands(admin: AdminCommands(settings, known))
    }

    private func named() async throws -> ClusterNodeItem {
        try await cluster.node(settings[Self.node])
    }

    private func present() async throws -> ClusterNodeItem {
        let node = try await named()
        guard node.row.state != .removed else {
            throw AdminCommands.Refused(
                description:
                    "node \(node.node) was removed, which is for good; its machine may join "
                    + "as a new one, with an empty folder (`cairn admin node add`)")
        }
        return node
    }

    // MARK: Looking

    private func describe() async throws {
        let look = await ClusterLook.look(at: try await named(), cluster)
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

    // MARK: Coming

    private func add() async throws {
        try await TokenCommands(admin: admin).create(
            useCount: 1, lifetime: .seconds(86_400), notes: "for a new node")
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
        if changes.isEmpty { throw WrongUsage(description: "name --name, --zone or --weight") }
        var update = UpdateNode(
            node: node.node, revision: node.row.revision, name: name, addresses: [], zone: nil,
            weight: weight.map { UInt32($0) })
        let isShared = zone != nil && zone != Self.noZone
        if let zone, isShared { try await make(zone: zone) }
        if admin.isDryRun {
            let moves = try await ChunkMoves.forecast(cluster) { members in
                guard let place = members.firstIndex(where: { $0.node == node.node }) else {
                    return
                }
                if let weight { members[place].weight = UInt32(weight) }
                if let zone { members[place].zone = isShared ? zone : nil }
                members.removeAll { $0.weight == 0 }
            }
            let steps = ["node \(node.node) gets \(changes)", moves].compactMap(\.self)
            // Leave out the zone, which may not exist yet.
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
            "Node \(node.node) has \(changes).",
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

    // MARK: Going

    private func replace() async throws {
        let old = try await present()
        guard let word = settings[Self.by] else {
            if admin.isDryRun {
                return admin.plan([
                    "a token for a new node is made",
                    "the new node joins, and votes where node \(old.node) does",
                    "node \(old.node) is drained and removed",
                ])
            }
            let isDead = await ClusterLook.look(at: old, cluster).report == nil
            try await add()
            if !settings[Terminal.json] {
                Terminal.put(
                    "\nOnce it has joined:\n\n    cairn admin node replace \(old.node) --by NODE"
                        + (isDead ? " --dead\n" : "\n"))
            }
            return
        }
        let new = try await cluster.node(word)
        guard new.node != old.node else {
            throw AdminCommands.Refused(description: "node \(old.node) can't take its own place")
        }
        guard new.row.state == .active else {
            throw AdminCommands.Refused(
                description: "node \(new.node) is \(new.row.state); it takes another's place once "
                    + "it is active, as `cairn admin node list` shows")
        }
        guard new.row.roles.metadata || !old.row.roles.metadata else {
            throw AdminCommands.Refused(
                description: "node \(new.node) has no metadata role, so it can't vote in the place "
                    + "of node \(old.node); choose another")
        }
        try await remove(old)
    }

    /// Drains it, waits until it is in no group any more, and removes it.
    private func remove(_ node: ClusterNodeItem) async throws {
        let steps = try await steps(without: node, isDead: settings[Self.dead])
        if admin.isDryRun {
            return admin.plan(
                steps + (try await moves(without: node))
                    + ["then node \(node.node) is removed, and its key never let in again"])
        }
        let state = node.row.state
        if state == .active { try await set(node, .draining) }
        if state == .active || state == .draining { try await waitUntilDrained(node.node) }
        if !settings[Self.dead] { try await waitUntilPassedOn(node) }
        try await set(node.node, .removed)
        var text =
            "Node \(node.node) is out of the cluster. Stop its process, and delete its folder."
        if node.row.roles.metadata {
            text +=
                " In it is a copy of the key of the cluster's authority (tls/authority.key), with "
                + "which certificates can be signed: don't let it get into other hands."
        }
        admin.say(
            text,
            object([("node", number(node.node)), ("done", .boolean(true))]))
    }

    /// Describes the chunk moves for a dry run.
    private func moves(without node: ClusterNodeItem) async throws -> [String] {
        let forecast = try await ChunkMoves.forecast(cluster) { members in
            members.removeAll { $0.node == node.node }
        }
        return forecast.map { [$0] } ?? []
    }

    private func forget() async throws {
        let node = UInt64(settings[Self.removed])
        let forget = ControlCommandBody.forgetNode(ForgetNode(node: node))
        guard try await admin.change(forget, "node \(node) is forgotten") != nil else { return }
        admin.say(
            "Node \(node) is forgotten.",
            object([("node", number(node)), ("done", .boolean(true))]))
    }

    private func drain() async throws {
        let node = try await present()
        let steps = try await steps(without: node, isDead: false)
        if admin.isDryRun { return admin.plan(steps + (try await moves(without: node))) }
        if node.row.state == .active { try await set(node, .draining) }
        let state = JSONValue.Content.string(settings[Self.detach] ? "draining" : "drained")
        if !settings[Self.detach] {
            try await waitUntilDrained(node.node)
            try await waitUntilPassedOn(node)
        }
        admin.say(
            settings[Self.detach]
                ? "Node \(node.node) is draining; `cairn admin status` shows how far it is."
                : "Node \(node.node) holds nothing any more. `cairn admin node undrain "
                    + "\(node.node)` brings it back.",
            object([("node", number(node.node)), ("state", state)]))
    }

    private func undrain() async throws {
        let node = try await present()
        let back = SetNodeState(
            node: node.node, revision: node.row.revision, state: .active, isForced: false)
        let step = "node \(node.node), which is \(node.row.state), takes part again"
        guard try await admin.change(.setNodeState(back), step) != nil else { return }
        admin.say(
            "Node \(node.node) takes part again.",
            object([("node", number(node.node)), ("state", .string("active"))]))
    }

    /// Fails if the node was changed since it was read.
    private func set(_ node: ClusterNodeItem, _ state: NodeState) async throws {
        try await cluster.control(
            .setNodeState(
                SetNodeState(
                    node: node.node, revision: node.row.revision, state: state, isForced: false)))
    }

    private func set(_ node: UInt64, _ state: NodeState) async throws {
        try await cluster.control(
            .setNodeState(SetNodeState(node: node, state: state, isForced: false)))
    }

    /// Describes how the node's groups change when it leaves. Throws if a group would lose its
    /// quorum.
    private func steps(without node: ClusterNodeItem, isDead: Bool) async throws -> [String] {
        let look = try await ClusterLook.take(cluster)
        let others = look.nodes.filter { $0.number != node.node && $0.node.row.state == .active }
        guard !others.isEmpty else {
            throw AdminCommands.Refused(
                description: "node \(node.node) is the last one; let another join before "
                    + "(`cairn admin node add`), or stop it if the cluster is to end")
        }
        let own = look.nodes.first { $0.number == node.node }
        if own?.report == nil, !isDead, node.row.state != .joining {
            throw AdminCommands.Refused(
                description: "node \(node.node) does not answer; start it, or, if it never comes "
                    + "back, remove or replace it with --dead")
        }
        return try await look.changes(without: node.node).map { before, after in
            guard before.answering.count >= before.quorum else {
                throw AdminCommands.Refused(
                    description: "group \(before.name) can't be changed: "
                        + "\(before.answering.count) of its \(before.voters.count) voters "
                        + "\(before.voters) answer, and it needs \(before.quorum); start the others, "
                        + "or, if they are lost, see `cairn admin recover-quorum`")
            }
            guard after.answering.count >= after.quorum else {
                throw AdminCommands.Refused(
                    description: "group \(after.name) would be left with "
                        + "\(after.answering.count) of its \(after.voters.count) voters "
                        + "\(after.voters) that answer, and needs \(after.quorum); start the others "
                        + "first")
            }
            return "group \(after.name): voters \(before.voters) become \(after.voters), of which "
                + "\(after.spareCount) may fail then"
        }
    }

    /// A node stays *draining* until the new owners have its chunks, which may take days.
    private func waitUntilDrained(_ node: UInt64) async throws {
        var copiedCount: UInt64?
        while try await !isDrainedWithinMinute(node) {
            let storage = try await ClusterLook.take(cluster).storage
            guard let progress = storage.progressText, storage.copiedCount != copiedCount else {
                // The last chunk may have been copied a moment ago.
                if try await isDrainedWithinMinute(node) { return }
                throw AdminCommands.Refused(
                    description:
                        "node \(node) is still draining, and makes no progress; `cairn admin "
                        + "status` shows what holds it up; the same command goes on with it")
            }
            copiedCount = storage.copiedCount
            Terminal.say(progress + "\n")
        }
    }

    private func isDrainedWithinMinute(_ node: UInt64) async throws -> Bool {
        for _ in 0..<300 {
            let state = try await cluster.node("\(node)").row.state
            if state == .drained || state == .removed {
                // The group of `cairn kv` is in no table, so ask the nodes for its members.
                let look = try await ClusterLook.take(cluster)
                if look.groups.allSatisfy({ !$0.voters.contains(node) }) { return true }
                try await Task.sleep(for: .milliseconds(200))
                continue
            }
            guard state == .draining else {
                throw AdminCommands.Refused(
                    description: "node \(node) is \(state) now: somebody else has changed that "
                        + "meanwhile; `cairn admin audit` shows who")
            }
            try await Task.sleep(for: .milliseconds(200))
        }
        return false
    }

    /// Waits until other nodes have the node's chunks, which may take hours. Removing it earlier
    /// would lose copies, and removing the next node might lose the last.
    private func waitUntilPassedOn(_ node: ClusterNodeItem) async throws {
        var least = UInt64.max
        var quietSeconds = 0
        while let storage = await ClusterLook.look(at: node, cluster).report?.storage,
            storage.chunkCount > 0
        {
            if least == .max {
                Terminal.say(
                    "node \(node.node) passes on \(storage.chunkCount) chunks to others; the same command "
                        + "goes on if you stop this one\n")
            }
            quietSeconds = storage.chunkCount < least ? 0 : quietSeconds + 1
            least = min(least, storage.chunkCount)
            guard quietSeconds < 600 else {
                throw AdminCommands.Refused(
                    description:
                        "node \(node.node) has \(storage.chunkCount) chunks still, and no other "
                        + "node has taken any for ten minutes; `cairn admin storage list` shows whose "
                        + "disk is full")
            }
            try await Task.sleep(for: .seconds(1))
        }
    }
}
