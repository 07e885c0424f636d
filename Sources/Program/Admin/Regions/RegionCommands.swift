internal import Cluster
internal import CommandLine
internal import JSON
internal import Schema

/// Commands that add and list regions.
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
                    + "in the default region. A region can't be renamed or removed. It needs its own "
                    + "backups, which restore only as a separate cluster.",
                examples: ["cairn admin region create eu"],
                arguments: [name],
                sections: [
                    HelpSection("Options", [Terminal.yes, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.add() }),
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
            "can't be renamed or removed, and its backups restore only as a separate cluster"
        try await admin.cluster.attempt(add)
        if admin.isDryRun { return admin.plan(["create region \(name); it \(limits)"]) }
        try admin.settings.confirmOnTerminal("creates region \(name). It \(limits)")
        try await admin.cluster.control(add)
        admin.say(
            "Created region \(name). Add its nodes with `cairn admin node add --region \(name)`, and "
                + "then back it up with `cairn admin backup schedule set --data-region \(name)`.",
            object([("region", .string(name)), ("done", .boolean(true))]))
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
