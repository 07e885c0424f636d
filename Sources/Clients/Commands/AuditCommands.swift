internal import APIModel
internal import Client
internal import CommandLine
internal import World

/// The command that shows a drive's audit trail, or the access log of a public link.
struct AuditCommands {
    private static let link = Key(
        optional: "link", .string,
        help:
            "List the downloads through this link instead. `cairn share list --by-me` shows its ID.",
        reach: .flag)
    private static let team = Key(
        optional: "team", .string, help: "List the entries of a team drive that you manage.",
        reach: .flag)
    private static let limit = Key(
        "limit", .integer(1...1_000_000), default: 50, help: "The maximum number of entries.",
        reach: .flag)

    static let command =
        Command<CommandAction>(
            group: "audit", summary: "Read your drive's audit log.",
            commands: [
                Command<CommandAction>(
                    "list", summary: "List the changes of access and the deletions in your drive.",
                    discussion:
                        "The newest entry comes first. Only permanent deletions are listed.",
                    examples: ["cairn account audit list --limit 20"],
                    sections: [
                        HelpSection("Options", [link, team, limit]), FileCommands.connection,
                    ],
                    action: CommandAction { try list($0) }
                )
            ])

    private static func list(_ settings: Settings) throws {
        let client = try FileCommands.client(settings)
        let limit = settings[limit]
        let found =
            if let id = settings[link] {
                try client.list(API.ListLinkLog { $0.id = id }, limit: limit + 1)
            } else if let name = settings[team] {
                try client.list(API.ListTeamAuditTrail { $0.name = name }, limit: limit + 1)
            } else {
                try client.list(API.ListAuditTrail(), limit: limit + 1)
            }
        settings.sayList(found, limit: limit, text: table)
    }

    private static func table(of events: [API.AuditEvent]) -> String {
        var table = Table(["time", "who", "from", "action", "item", "details"])
        for event in events {
            let details = [
                event.recipient, event.permission?.label, event.version.map { "version \($0)" },
                event.affectedDevice.map { "device \($0)" },
            ]
            table.add([
                event.time.text, event.userName, event.address ?? "", event.action.label,
                event.itemName ?? "", details.compactMap(\.self).joined(separator: ", "),
            ])
        }
        return table.text
    }
}

extension API.AuditEvent.Action {
    fileprivate var label: String {
        self == .linkSaved
            ? "link created or changed" : rawValue.split(separator: "_").joined(separator: " ")
    }
}
