package import CommandLine
package import Commands
internal import Sync
internal import SyncDisk

/// `cairn sync` and its subcommands.
package enum SyncCommands {
    enum Kept: String, CaseIterable, Sendable { case copy, original }

    static let folder = Key(required: "folder", .path, help: "The local folder.")
    static let subfolder = Key(required: "path", .path, help: "A subfolder of a synced folder.")
    static let item = Key(required: "path", .path, help: "A synced folder or an item in it.")
    static let path = Key(
        optional: "path", .path,
        help: "A synced folder or an item in it. The default is all folders.")
    static let copy = Key(
        optional: "copy", .path, help: "A conflicted copy, or a folder whose copies to list.")
    static let keep = Key(
        optional: "keep", Kind<Kept>.choice("WHICH"),
        help: "The file to keep under the original name. The other goes to the trash.", reach: .flag
    )
    static let once = Key(
        flag: "once", help: "End when nothing is left to do, instead of watching.")
    static let wait = Key(
        flag: "wait",
        help: "Wait until the running client has nothing left to do. Exit with 1 unless up to date."
    )

    package static let command = Command<CommandAction>(
        "sync", summary: "Keep a local folder in sync with a folder in the cluster.",
        discussion: "Syncs both ways, and then watches both sides until it is interrupted. Deleted "
            + "files go to the cluster's trash. If two devices change a file, the edits are merged "
            + "or both files are kept. Patterns in FOLDER/.cairnignore are skipped. With --once, "
            + "the exit code is 0 only if both sides are equal. For a folder with the name of a "
            + "command, write ./status.",
        examples: [
            Example("cairn sync ~/Cairn", "Sync your whole drive, and keep watching."),
            Example("cairn sync ~/Cairn --shared", "Also sync team drives and shares."),
            Example("cairn sync ~/Photos --remote /photos --once", "Sync one folder once."),
            Example("cairn sync service install ~/Cairn", "Keep syncing in the background."),
        ],
        arguments: [folder],
        sections: [HelpSection("Options", [once, Terminal.dryRun])] + SyncOptions.pairing,
        commands: subcommands, action: CommandAction { try await sync($0) })

    private static let subcommands: [Command<CommandAction>] = [
        Command(
            "status", summary: "Show what isn't synced, and why.",
            examples: ["cairn sync status"], arguments: [path],
            sections: [HelpSection("Options", [wait]), FileCommands.connection],
            action: CommandAction { try await FolderCommands($0).status() }),
        control("pause", "Stop syncing a folder until it is resumed.", folder) {
            try await $0.pause()
        },
        control("resume", "Resume syncing a paused folder.", folder) { try await $0.resume() },
        control(
            "exclude", "Remove a subfolder from this device, and keep it in the cluster.", subfolder
        ) {
            try await $0.setExcluded(true)
        },
        control("include", "Sync an excluded subfolder to this device again.", subfolder) {
            try await $0.setExcluded(false)
        },
        Command(
            "conflicts", summary: "List conflicted copies, or resolve one.",
            examples: [
                Example("cairn sync conflicts COPY --keep copy", "Replace the original with COPY.")
            ], arguments: [copy],
            sections: [HelpSection("Options", [keep]), FileCommands.connection],
            action: CommandAction { try await FolderCommands($0).conflicts() }),
        control("confirm", "Confirm a mass deletion, or uploads that are held back.", item) {
            try await $0.confirm()
        },
        control("rejoin", "Download the files that are missing here, deleting nothing.", folder) {
            try await $0.rejoin()
        },
        control("revert", "Discard local changes, and take the server's state.", item) {
            try await $0.revert()
        },
        control("forget", "Unpair a folder, and keep its files.", folder) {
            try await $0.forget()
        },
        SyncService.command(for: .sync),
    ]

    private static func control(
        _ name: String, _ summary: String, _ argument: Key<String>,
        _ body: @escaping @Sendable (FolderCommands) async throws -> Void
    ) -> Command<CommandAction> {
        Command(
            name, summary: summary, examples: [Example("cairn sync \(name) ~/Cairn/Talks", "")],
            arguments: [argument], sections: [FileCommands.connection],
            action: CommandAction { try await body(FolderCommands($0)) })
    }

    private static func sync(_ settings: Settings) async throws {
        try refuseMistypedCommand(settings[folder])
        if settings.isDryRun { return try await dryRun(settings) }
        let session = try SyncSession(folder: settings[folder], kind: .sync, settings)
        let engine = try session.makeEngine(folder: LinuxFolder(path: session.path))
        guard settings[once] else { return try await session.watch(engine) }
        try session.finish(await session.runOnce(engine))
    }

    /// Without this check, `cairn sync stauts` would download the whole drive into a new folder.
    private static func refuseMistypedCommand(_ word: String) throws {
        guard !word.contains("/"), try !RealPath(word).exists else { return }
        let hint = didYouMean(word, among: subcommands.map(\.name)) { "`cairn sync \($0)`" }
        guard !hint.isEmpty else { return }
        throw UsageError(
            description: "there is no folder \(word) (to create it, write ./\(word))\(hint)")
    }

    private static func dryRun(_ settings: Settings) async throws {
        let folder = try RealPath(settings[folder])
        var state = try StateFolder(of: folder)
        try state.adopt(for: folder)
        let saved = try state.pairing()
        if saved == nil { try Pairing.checkPlace(of: folder) }
        let locks = saved == nil ? nil : try SyncSession.Locks(folder, state)
        var pairing = try saved ?? Pairing(folder, kind: .sync, settings, isDryRun: true)
        try pairing.update(kind: .sync, settings, isDryRun: true)
        // Before the first run, a temporary folder stands in for the state and a missing folder.
        let scratch = saved == nil ? try RealPath.makeTemporaryFolder() : nil
        defer { try? scratch?.removeAll() }
        var local = folder
        if let scratch {
            state = StateFolder(path: scratch.description, key: state.key)
            if !folder.exists {
                local = RealPath(resolved: "\(scratch)/empty")
                try local.create(mode: 0o700)
            }
        }
        let session = try SyncSession(pairing, state, settings, locks: locks)
        let engine = try session.makeEngine(folder: LinuxFolder(path: local.description))
        let status = try await session.onLane { await engine.dryRun() }
        let report = StatusReport(status, of: pairing, isRunning: false)
        let plan = status.pending.sorted { $0.path < $1.path }.map {
            Terminal.escaped("would " + $0.text(isDone: false))
        }
        settings.say(plan.joined(separator: "\n"), report.json)
        for notice in report.notices { Terminal.say(Terminal.escaped(notice) + "\n") }
        switch status.state {
        case .offline, .stopped: throw SyncClientError(report.headline)
        default:
            Terminal.say("\(counted(status.pendingCount, "item")) to sync; nothing was changed\n")
        }
    }
}
