internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema

/// Commands that create, delete and list regions.
struct RegionCommands: ConnectedCommands {
    private static let name = Key(
        required: "name", .string, help: "The region's name: lowercase letters, digits and hyphens."
    )

    static let command = AdminCLICommand(
        group: "region", summary: "Keep drives on the nodes of one region.",
        commands: [
            Command(
                "create", summary: "Create a region.",
                discussion:
                    "Then add nodes, users and teams to it with --region. Existing ones stay "
                    + "in the default region. A region can't be renamed. It needs its own "
                    + "backups, which restore only as a separate cluster.",
                examples: ["cairn admin region create eu"],
                arguments: [name],
                sections: [
                    HelpSection("Options", [Terminal.yes, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.add() }),
            Command(
                "delete", summary: "Delete a region that has no users and teams left.",
                discussion: "This also works if its nodes are lost. Deleted files and teams of the "
                    + "region can no longer be restored, except from its backups. Remove its nodes afterwards.",
                examples: ["cairn admin region delete eu"], arguments: [name],
                sections: [
                    HelpSection("Options", [Terminal.yes, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.delete() }),
            Command(
                "list", summary: "List the regions, and what each still needs.",
                examples: ["cairn admin region list"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.list() }),
        ])

    let admin: AdminCommands

    func add() async throws {
        let name = admin.settings[Self.name].lowercased()
        let add = ControlCommandBody.addRegion(AddRegion(name: name))
        let limits =
            "can't be renamed, and its backups restore only as a separate cluster"
        try await admin.cluster.attempt(add)
        if admin.isDryRun { return admin.plan(["create region \(name); it \(limits)"]) }
        try admin.settings.confirmOnTerminal("creates region \(name). It \(limits)")
        try await admin.cluster.control(add)
        admin.say(
            "Created region \(name). Add its nodes with `cairn admin node add --region \(name)`, and "
                + "then back it up with `cairn admin backup schedule set --data-region \(name)`.",
            object([("region", .string(name)), ("done", .boolean(true))]))
    }

    func delete() async throws {
        let (cluster, name) = (admin.cluster, admin.settings[Self.name].lowercased())
        guard let region = try await cluster.regions().region(named: name) else {
            throw AdminCommands.Refused(description: "the default region can't be deleted")
        }
        var removal = RemoveRegion(region: region)
        var needsHeir = false
        do { try await cluster.attempt(.removeRegion(removal)) } catch let error as ControlError
            where error.code == .shardNotEmpty
        { needsHeir = true }
        let consequence =
            "permanently deletes region \(name), with the deleted files and teams that it retains"
        if admin.isDryRun { return admin.plan(["This \(consequence)."]) }
        try admin.settings.confirm(consequence)
        if needsHeir { removal.heir = try await startShard() }
        try await cluster.control(.removeRegion(removal))
        let nodes = try await ClusterStatus.take(cluster).nodes.filter {
            $0.node.row.region == region
        }
        let next = nodes.map {
            "cairn admin node remove \($0.number)" + ($0.report == nil ? " --dead" : "")
        }
        admin.say(
            "Deleted region \(name)."
                + (next.isEmpty ? "" : " Now remove its nodes, and then wipe their disks:\n")
                + next.map { "\n    " + $0 }.joined(),
            object([
                ("done", .boolean(true)),
                ("nodes", array(nodes.map { JSONValue(number($0.number)) })),
            ]))
    }

    /// Creates the shard that takes the region's slots, and waits until it serves.
    private func startShard() async throws -> UInt64 {
        let founder = try await ShardCommands(admin: admin).founder(in: nil)
        let add = AddShard(members: [ShardMember(node: founder, role: .voter)])
        let shard = try await admin.cluster.control(.addShard(add)).number ?? 0
        for _ in 0..<300 {
            let row = try await admin.cluster.shards().first { $0.shard == shard }?.row
            if row?.state == .serving { return shard }
            try await Task.sleep(for: .milliseconds(200))
        }
        throw AdminCommands.Refused(
            description:
                "the new shard \(shard) doesn't start; see `cairn admin status`, and try again")
    }

    func list() async throws {
        let cluster = admin.cluster
        let regions = try await RegionStatus.all(
            of: cluster.regions(), cluster.nodes(), cluster.shards(), cluster)
        var table = Table(["region", "state", "nodes", "shards", "backups"])
        for region in regions { table.add(region.columns) }
        admin.say(
            ([table.text] + regions.flatMap(\.advice)).joined(separator: "\n"),
            JSONValue(array(regions.map(\.json))))
    }
}
