internal import Admin
internal import Assembly
internal import CommandLine
internal import JSON
internal import Node
internal import Platform
internal import World

/// Returns a single node to the snapshot from before its upgrade.
enum RollbackCommand {
    private static let data = Key(required: "data", .path, help: "The node's data folder.")
    private static let key = UnlockKeyFlags(purpose: "unlocks the data folder")
    private static let shownCountMax = 20

    static let command = Command<Subcommand>(
        "rollback", summary: "Return a single node to its state before the upgrade.",
        discussion: "Stop the node, and run this with the new release, within a week of the "
            + "upgrade. It undoes all changes since then. --dry-run lists the files that have "
            + "changed. A cluster of several nodes goes back with `cairn admin backup restore`.",
        examples: ["cairn admin upgrade rollback --data /var/lib/cairn/data --dry-run"],
        sections: [
            HelpSection("Options", [data, Terminal.dryRun, Terminal.yes, Terminal.json]),
            HelpSection("Encryption at rest", key.keys),
            HelpSection("Testing upgrades", [ServerConfigKeys.formatVersionMax]),
        ], action: .rollback)

    static func run(_ settings: Settings) async throws {
        let folder = try DataFolder.openStopped(
            settings[data], versions: ServerConfigKeys.versions(settings)
        ) {
            try key.sourceOrCredential(settings)
        }
        var snapshot = try UpgradeSnapshot.find(in: folder)
        var changes = ["An interrupted rollback will be completed."]
        if !snapshot.isBeingRestored {
            switch try await snapshot.laterChanges() {
            case .success(let files):
                changes = ["Files changed since the upgrade: \(files.count)"] + files
            case .failure(let error):
                changes = [
                    "The changed files can't be listed: \(error)",
                    "If a cold store was added since the upgrade, a rollback loses the files in it.",
                ]
            }
        }
        changes = changes.map { Terminal.escaped($0) }
        let consequence =
            "undoes all changes since \(snapshot.time.text), also those to accounts, passwords, "
            + "shares, legal holds and the audit log, so access that was revoked since then returns"
        guard !settings.isDryRun else { return settings.plan(changes + ["This \(consequence)."]) }
        for line in changes.prefix(1 + shownCountMax) { Terminal.say(line + "\n") }
        if changes.count > 1 + shownCountMax { Terminal.say("…\n--dry-run lists all of them.\n") }
        try settings.confirm(consequence)
        try snapshot.restore()
        settings.say(
            "The node is at format version \(snapshot.version) again. Start it with the previous "
                + "release. When it works, delete \(folder.replicas)/set-aside-*, which has the "
                + "newer metadata.", object([("format_version", number(snapshot.version))]))
    }
}
