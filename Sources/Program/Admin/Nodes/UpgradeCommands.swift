internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Replication
internal import Schema

/// Commands that show the nodes' releases and the format version that they allow.
struct UpgradeCommands: ConnectedCommands {
    /// `rollback` works on a node's own folder.
    static func command<Action>(
        _ wrap: (AdminAction) -> Action, rollback: CommandLine::Command<Action>
    ) -> CommandLine::Command<Action> {
        .init(
            group: "upgrade", summary: "Manage rolling upgrades.",
            discussion: "To upgrade a node, restart it with the new release. Once all nodes are "
                + "upgraded and there is a snapshot or a backup to go back to, the format version "
                + "rises. This enables the new features, and keeps older releases from starting. "
                + "To control that step yourself: `cairn admin settings set upgrade.manual true`.",
            commands: commands.map { $0.map(wrap) } + [rollback])
    }

    private static let commands: [AdminCLICommand] = [
        Command(
            "status", summary: "Show the format versions that each node supports.",
            examples: ["cairn admin upgrade status"],
            sections: [ClusterConnectionFlags.section],
            action: perform { try await $0.status() }),
        Command(
            "finish", summary: "Raise the format version now.",
            examples: ["cairn admin upgrade finish"],
            sections: [AdminCommands.how, ClusterConnectionFlags.section],
            asksBecauseIt: "keeps the previous release from starting",
            action: perform { try await $0.finish() }),
    ]

    let admin: AdminCommands

    private func status() async throws {
        let upgrade = try await UpgradeStatus.look(admin.cluster)
        var table = Table(["node", "name", "versions"])
        var nodes: [JSONValue] = []
        for item in upgrade.nodes {
            table.add(["\(item.node)", item.row.name, "\(FormatVersions(item.row))"])
            nodes.append(
                object([
                    ("node", number(item.node)), ("name", .string(item.row.name)),
                    ("version_min", number(item.row.versionMin)),
                    ("version_max", number(item.row.versionMax)),
                ]))
        }
        admin.say(
            [upgrade.sentence, "", table.text].joined(separator: "\n"),
            object([
                ("format_version", number(upgrade.version)),
                ("agreed", upgrade.agreed.map { number($0) } ?? .null),
                ("manual", .boolean(upgrade.isManual)), ("message", .string(upgrade.sentence)),
                ("nodes", array(nodes)),
            ]))
    }

    private func finish() async throws {
        let upgrade = try await UpgradeStatus.look(admin.cluster)
        guard let agreed = upgrade.agreed, agreed > upgrade.version else {
            throw AdminCommands.Refused(description: upgrade.sentence)
        }
        let step =
            "raise the format version from \(upgrade.version) to \(agreed); nodes can't be "
            + "downgraded afterwards"
        guard try await admin.change(.raiseVersion(RaiseVersion(version: agreed)), step) != nil
        else { return }
        admin.say(
            "The cluster is at format version \(agreed).",
            object([("format_version", number(agreed)), ("before", number(upgrade.version))]))
    }
}

/// The progress of a cluster's upgrade to a newer release.
struct UpgradeStatus {
    let cluster: ClusterAnswer
    /// All nodes except removed ones.
    let nodes: [ClusterNodeInfo]
    let isManual: Bool

    static func look(_ connection: ClusterConnection) async throws -> UpgradeStatus {
        let cluster = try await connection.ask(ClusterQuery())
        return UpgradeStatus(
            cluster: cluster,
            nodes: try await connection.nodes().filter { $0.row.state != .removed },
            isManual: try await connection.settings()[.manualUpgrades])
    }

    var version: UInt32 { cluster.cluster.formatVersion }

    /// The format version that all nodes support.
    var agreed: UInt32? { FormatVersions.agreed(by: nodes.map { FormatVersions($0.row) }) }

    /// Names the nodes that don't support `version`.
    static func laggards(_ nodes: [ClusterNodeInfo], behind version: UInt32) -> String {
        nodes.filter { $0.row.versionMax < version }
            .map { "node \($0.node) (\($0.row.name))" }.joined(separator: ", ")
    }

    var sentence: String {
        let newest = nodes.map(\.row.versionMax).max() ?? version
        if let agreed, agreed > version {
            return "The cluster is at format version \(version), and all nodes support \(agreed): "
                + "`cairn admin upgrade finish` enables it."
                + (isManual
                    ? ""
                    : " Make a backup first. With healthy scheduled backups, it rises by itself.")
        }
        guard newest > version else {
            return
                "The cluster is at format version \(version), the latest that its nodes support."
        }
        return
            "The cluster is at format version \(version). For \(newest), upgrade these nodes: "
            + "\(Self.laggards(nodes, behind: newest))."
    }
}
