internal import APIModel
internal import Client
internal import CommandLine
internal import World

/// `cairn admin hold`: manages legal holds. Auditors needn't be administrators, so it uses their login.
struct HoldCommands {
    static let caseName = Key(
        required: "case", .string, help: "The case's name: lowercase letters, digits and hyphens.")
    private static let user = Key(
        optional: "user", .string, help: "The user whose drive is meant.", reach: .flag)
    private static let team = Key(
        optional: "team", .string, help: "The team whose drive is meant.", reach: .flag)

    static let command: Command<CommandAction> = {
        let (dryRun, connection) = (Terminal.dryRun, FileCommands.connection)
        let login = [APITokenCommands.confirmation, connection]
        return Command(
            group: "hold", summary: "Manage legal holds, with an auditor's `cairn login`.",
            commands: [
                Command(
                    "list", summary: "List the holds.",
                    examples: ["cairn admin hold list"], sections: [connection],
                    action: CommandAction { try HoldCommands($0).list() }),
                Command(
                    "add", summary: "Put a drive on hold.",
                    discussion:
                        "The drive keeps all files, versions, comments and audit rows, even "
                        + "if they are deleted. Its users aren't told.",
                    examples: [
                        Example("cairn admin hold add acme-2027 --user ben", "Holds Ben's drive.")
                    ],
                    arguments: [caseName],
                    sections: [HelpSection("Options", [user, team, dryRun])] + login,
                    action: CommandAction { try HoldCommands($0).add() }),
                ExportCommands.holdExport,
                Command(
                    "release", summary: "Release one of a case's holds, or all of them.",
                    discussion: "After its last hold, a drive drops the data that was deleted more "
                        + "than `rewind.time` ago.",
                    examples: ["cairn admin hold release acme-2027"],
                    arguments: [caseName],
                    sections: [HelpSection("Options", [user, team, dryRun, Terminal.yes])] + login,
                    action: CommandAction { try HoldCommands($0).release() }),
            ])
    }()

    let settings: Settings
    let client: APIClient

    init(_ settings: Settings) throws {
        self.settings = settings
        client = try FileCommands.client(settings)
    }

    private var caseName: String { settings[Self.caseName].lowercased() }

    /// The drives that the flags name.
    private var names: [String] {
        let team = settings[Self.team].map { "team:\($0.trimmingPrefix("team:"))" }
        return [settings[Self.user], team].compactMap { $0?.lowercased() }
    }

    private func list() throws {
        let holds = try client.call(API.ListHolds())
        var table = Table(["case", "drive", "since", "by"])
        for hold in holds.items {
            table.add([hold.caseName, hold.name, hold.created.text, hold.createdBy])
        }
        settings.say(holds.items.isEmpty ? "No drive is on hold." : table.text, holds.json)
    }

    private func add() throws {
        guard let name = names.first, names.count == 1 else {
            throw UsageError(description: "give either --user NAME or --team NAME")
        }
        let isDryRun = settings.isDryRun
        _ = try APITokenCommands(settings).call(
            API.AddHold { ($0.caseName, $0.name, $0.isDryRun) = (caseName, name, isDryRun) })
        guard !isDryRun else { return settings.plan(["hold the drive of \(name)"]) }
        settings.sayDone("The drive of \(name) is on hold for \(caseName).")
    }

    private func release() throws {
        let holds = try client.call(API.ListHolds()).items.filter {
            $0.caseName == caseName && (names.isEmpty || names.contains($0.name))
        }
        guard holds.count >= max(names.count, 1) else {
            throw FileCommandError("\(caseName) has no such hold; see `cairn admin hold list`")
        }
        guard !settings.isDryRun else {
            return settings.plan(holds.map { "release the drive of \($0.name)" })
        }
        let list = Terminal.escaped(holds.map(\.name).joined(separator: ", "))
        try settings.confirm("lets the deleted data of \(list) expire")
        let confirming = try APITokenCommands(settings)
        for hold in holds {
            _ = try confirming.call(
                API.ReleaseHold { ($0.caseName, $0.account) = (caseName, hold.account) })
        }
        settings.sayDone("\(caseName) no longer holds \(list).")
    }
}
