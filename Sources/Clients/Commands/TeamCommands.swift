internal import APIModel
internal import Client
internal import CommandLine
internal import World

/// `cairn team`: manages team drives. Their members are managed with `cairn share`.
struct TeamCommands {
    static let name = Key(
        required: "name", .string, help: "The team's name: lowercase letters, digits and hyphens.")
    private static let user = Key(
        required: "manager", .string, help: "The new manager's user name.")
    private static let manager = Key(
        optional: "manager", .string, help: "The first manager. Defaults to you.", reach: .flag)
    private static let quota = Key(
        optional: "quota", .byteCount(0...1 << 60),
        help: "The storage quota. Defaults to the setting `account.quota`.", reach: .flag)
    private static let region = Key(
        optional: "region", .string,
        help: "The region that stores the drive, instead of the default one.", reach: .flag)
    private static let newQuota = Key(
        optional: "quota", .byteCount(0...1 << 60), help: "The storage quota.", reach: .flag)
    private static let displayName = Key(
        optional: "display-name", .string, help: "The name that the web page shows.", reach: .flag)
    private static let all = Key(
        flag: "all", help: "List all team drives, including deleted ones. For administrators.")

    static let command: Command<CommandAction> = {
        let (dryRun, connection) = (Terminal.dryRun, FileCommands.connection)
        let options = HelpSection("Options", [dryRun])
        let confirmed = HelpSection("Options", [dryRun, Terminal.yes])
        return Command(
            group: "team", summary: "Manage team drives, which belong to a team.",
            commands: [
                Command(
                    "list", summary: "List your team drives.",
                    discussion: "Other commands take their paths, as in `cairn ls team:design`.",
                    examples: ["cairn team list"],
                    sections: [HelpSection("Options", [all]), connection],
                    action: CommandAction { try TeamCommands($0).list() }),
                Command(
                    "create", summary: "Create a team drive. For administrators.",
                    discussion:
                        "Its manager adds members with `cairn share team:NAME --with USER`.",
                    examples: [
                        Example(
                            "cairn team create design --manager anna --quota 1TB",
                            "Creates team:design.")
                    ], arguments: [name],
                    sections: [
                        HelpSection("Options", [displayName, manager, quota, region, dryRun]),
                        APITokenCommands.confirmation, connection,
                    ],
                    action: CommandAction { try TeamCommands($0).create() }),
                Command(
                    "set", summary: "Change a team's quota or display name. For administrators.",
                    examples: ["cairn team set design --quota 2TB"],
                    arguments: [name],
                    sections: [
                        HelpSection("Options", [newQuota, displayName, dryRun]),
                        APITokenCommands.confirmation,
                        connection,
                    ],
                    action: CommandAction { try TeamCommands($0).set() }),
                policyCommand,
                Command(
                    "appoint", summary: "Make a user a manager. For administrators.",
                    discussion: "All managers are notified, and the team's audit trail records it.",
                    examples: ["cairn team appoint design bob"],
                    arguments: [name, user],
                    sections: [options, APITokenCommands.confirmation, connection],
                    action: CommandAction { try TeamCommands($0).appoint() }),
                Command(
                    "delete", summary: "Delete a team drive. For administrators.",
                    discussion: "Its members and links lose access at once. It can be restored for "
                        + "30 days, or as the setting `teams.restore-time` says.",
                    examples: ["cairn team delete design"],
                    arguments: [name],
                    sections: [confirmed, APITokenCommands.confirmation, connection],
                    action: CommandAction { try TeamCommands($0).delete() }),
                Command(
                    "restore", summary: "Restore a deleted team drive. For administrators.",
                    examples: ["cairn team restore design"],
                    arguments: [name],
                    sections: [options, APITokenCommands.confirmation, connection],
                    action: CommandAction { try TeamCommands($0).restore() }),
                Command(
                    "shares",
                    summary:
                        "List everybody who can reach anything in a team drive. For its managers.",
                    discussion:
                        "A share ends when its creator loses access. To keep it, share the item again: `cairn share id:ITEM --with USER`. ITEM is the share's ID up to the dot.",
                    examples: ["cairn team shares design"],
                    arguments: [name], sections: [connection],
                    action: CommandAction { try TeamCommands($0).listShares() }),
                Command(
                    "empty-trash", summary: "Empty a team drive's trash. For its managers.",
                    examples: ["cairn team empty-trash design"],
                    arguments: [name], sections: [confirmed, connection],
                    action: CommandAction { try TeamCommands($0).emptyTrash() }),
            ])
    }()

    let settings: Settings
    let client: APIClient

    init(_ settings: Settings) throws {
        self.settings = settings
        client = try FileCommands.client(settings)
    }

    /// The team's name, which may be written as `team:NAME`.
    var name: String { String(settings[Self.name].trimmingPrefix("team:")) }

    private func list() throws {
        let teams =
            try settings[Self.all] ? client.call(API.ListAllTeams()) : client.call(API.ListTeams())
        var table = Table(["path", "your role", "used", "quota", "managers", "deleted"])
        for team in teams.items {
            table.add([
                "team:\(team.name)", team.role == .owner ? "manager" : team.role?.roleName ?? "-",
                shortByteCount(team.used), shortByteCount(team.quota),
                team.managers.joined(separator: ", "), team.deleted?.text ?? "",
            ])
        }
        settings.say(table.text, teams.json)
    }

    private func create() throws {
        guard !settings.isDryRun else {
            let teams = try client.call(API.ListAllTeams()).items
            if let old = teams.first(where: { $0.name == name }) {
                let state = old.deleted == nil ? "exists already" : "is deleted but can be restored"
                throw FileCommandError("team:\(name) \(state); choose another name")
            }
            return settings.plan(["create team:\(name)"])
        }
        let team = try APITokenCommands(settings).call(
            API.CreateTeam {
                ($0.region, $0.displayName) = (settings[Self.region], settings[Self.displayName])
                ($0.name, $0.manager, $0.quota) = (
                    name, settings[Self.manager], settings[Self.quota]
                )
            })
        settings.say(
            Terminal.escaped("Created team:\(team.name). Its manager adds members with ")
                + "`cairn share team:\(name) --with USER --permission write`.", team.json)
    }

    private func set() throws {
        let (quota, title) = (settings[Self.newQuota], settings[Self.displayName])
        let changes = [
            quota.map { "set the quota of team:\(name) to \(shortByteCount($0))" },
            title.map { "call team:\(name) \"\($0)\"" },
        ].compactMap(\.self)
        guard !changes.isEmpty else {
            throw UsageError(description: "give --quota or --display-name")
        }
        guard try proceed(to: changes.joined(separator: ", and ")) else { return }
        try APITokenCommands(settings).call(
            API.UpdateTeam { ($0.name, $0.quota, $0.displayName) = (name, quota, title) })
        settings.sayDone()
    }

    private func appoint() throws {
        let user = settings[Self.user]
        guard try proceed(to: "make \(user) a manager of team:\(name)") else { return }
        _ = try APITokenCommands(settings).call(
            API.AppointManager { ($0.name, $0.user) = (name, user) })
        settings.sayDone("\(user) is a manager of team:\(name).")
    }

    private func delete() throws {
        guard try proceed(to: "delete team:\(name)") else { return }
        try settings.confirmOnTerminal("deletes team:\(name) for all its members")
        try APITokenCommands(settings).call(API.DeleteTeam { $0.name = name })
        settings.sayDone("Deleted team:\(name). `cairn team restore \(name)` brings it back.")
    }

    private func restore() throws {
        guard try proceed(to: "restore team:\(name)") else { return }
        try APITokenCommands(settings).call(API.RestoreTeam { $0.name = name })
        settings.sayDone("Restored team:\(name).")
    }

    private func listShares() throws {
        SharingCommands.list(try client.list(API.ListTeamShares { $0.name = name }), settings)
    }

    private func emptyTrash() throws {
        guard try proceed(to: "empty the trash of team:\(name)") else { return }
        try settings.confirmOnTerminal("permanently deletes the trash of team:\(name)")
        try client.call(API.EmptyTeamTrash { $0.name = name })
        settings.sayDone()
    }

    /// Returns false in a dry run, which checks that the team exists and prints the step.
    private func proceed(to step: String) throws -> Bool {
        guard settings.isDryRun else { return true }
        _ = try client.call(API.GetTeam { $0.name = name })
        settings.plan([step])
        return false
    }
}
