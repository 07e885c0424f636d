internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import Platform
internal import World

/// `cairn rewind`: the command that takes a folder back to an earlier time.
struct RewindCommand {
    private static let target = Key(required: "path", .path, help: "A folder in the cluster.")
    private static let time = Key(
        optional: "to", .time, help: "The time to go back to, such as 2h or 2027-01-31T14:02.",
        reach: .flag)
    private static let author = Key(
        optional: "by", .string, help: "Undo only the changes of this user or device.", reach: .flag
    )
    private static let cancel = Key(flag: "cancel", help: "Stop the folder's running rewinds.")

    static let command = Command(
        "rewind", summary: "Take a folder back to an earlier time.",
        discussion: "Old content becomes a new version, and newer files go to the trash, so a "
            + "rewind can be undone. It continues on the server if you interrupt the command. "
            + "Without --to, this shows how far you can go back, and the recent rewinds.",
        examples: [
            Example("cairn rewind Projects --to 2h --dry-run", "Lists what would change."),
            Example("cairn rewind team:design --to 1d --by bob", "Undoes only Bob's changes."),
        ],
        arguments: [target],
        sections: [
            HelpSection("Options", [time, author, cancel, Terminal.dryRun, Terminal.yes]),
            FileCommands.connection,
        ], action: CommandAction { try await run($0) })

    private let settings: Settings
    private let client: APIClient
    private let path: String
    private let folder: String

    private init(_ settings: Settings) throws {
        let hasTime = settings[Self.time] != nil
        guard hasTime || settings[Self.author] == nil, !(hasTime && settings[Self.cancel]) else {
            throw UsageError(description: "--by needs --to, and --cancel takes neither")
        }
        self.settings = settings
        client = try FileCommands.client(settings)
        path = settings[Self.target]
        folder = try client.item(at: path).id
    }

    private static func run(_ settings: Settings) async throws {
        do {
            try await RewindCommand(settings).run()
        } catch let error as APIClient.Refused where error.code == "no_item" {
            throw FileCommandError(
                "\(settings[Self.target]): no such folder; if it is in the trash, use "
                    + "`cairn trash restore` first, or rewind the folder that contained it")
        }
    }

    private func run() async throws {
        guard let time = settings[Self.time]?.past(from: SystemClock.shared.wallTime()) else {
            return try showHistory()
        }
        let request = API.RewindFolder {
            ($0.folder, $0.time, $0.author) = (folder, time, settings[Self.author])
            $0.isDryRun = true
        }
        var rewind = try await follow(client.call(request))
        if settings.isDryRun {
            return try report(rewind, onlySkipped: false, "Dry run: \(rewind.summary).")
        }
        if rewind.total > 0 {
            try settings.confirm("rewinds \"\(path)\" to \(time.text): \(rewind.summary)")
            rewind = try await follow(
                client.call(API.ConfirmRewind { ($0.folder, $0.rewind) = (folder, rewind.id) }))
        }
        let undo = rewind.undoTime.map { "\nTo undo this, rewind to \($0.preciseText)" } ?? ""
        try report(rewind, onlySkipped: true, "Rewound to \(time.text): \(rewind.summary).\(undo)")
        guard rewind.skipped == 0 else {
            throw FileCommandError("some items were skipped; check them with `cairn versions`")
        }
    }

    /// Waits until the rewind is planned or finished.
    private func follow(_ first: API.Rewind) async throws -> API.Rewind {
        let showsProgress = Terminal.isInteractive && !settings[Terminal.json]
        defer { if showsProgress { Terminal.say("\n") } }
        var rewind = first
        while rewind.isRunning {
            try await Task.sleep(for: .milliseconds(300))
            rewind = try client.call(API.GetRewind { ($0.folder, $0.rewind) = (folder, first.id) })
            let progress = first.state == .planning ? "Found" : "Rewound \(rewind.done) of"
            if showsProgress { Terminal.say("\r\(progress) \(rewind.total) items") }
        }
        switch rewind.state {
        case .cancelled: throw FileCommandError("the rewind was cancelled")
        case .failed: throw FileCommandError("the history has expired meanwhile; use a later time")
        default: return rewind
        }
    }

    private func report(_ rewind: API.Rewind, onlySkipped: Bool, _ summary: String) throws {
        let request = API.ListRewindItems {
            ($0.folder, $0.rewind, $0.onlySkipped) = (folder, rewind.id, onlySkipped)
        }
        let items = onlySkipped && rewind.skipped == 0 ? [] : try client.list(request)
        var table = Table(["action", "path", "reason"])
        for item in items {
            let action = item.action == .moveOut ? "move out" : item.action.rawValue
            table.add([item.skipped == nil ? action : "skip", item.path, item.message ?? ""])
        }
        settings.say(
            (items.isEmpty ? "" : table.text + "\n") + summary,
            object([("rewind", rewind.json.content), ("items", items.json.content)]))
    }

    private func showHistory() throws {
        var history = try client.call(API.GetRewindHistory { $0.folder = folder })
        if settings[Self.cancel], !history.rewinds.contains(where: \.isRunning) {
            return settings.say("This folder has no running rewind to cancel.", history.json)
        }
        if settings[Self.cancel], !settings.isDryRun {
            for (place, rewind) in history.rewinds.enumerated() where rewind.isRunning {
                history.rewinds[place] = try client.call(
                    API.CancelRewind { ($0.folder, $0.rewind) = (folder, rewind.id) })
            }
        }
        var table = Table(["requested", "to", "state", "items", "undo with"])
        for rewind in history.rewinds {
            table.add([
                rewind.created.text, rewind.time.text, rewind.state.rawValue,
                "\(rewind.done) of \(rewind.total)",
                rewind.undoTime.map { "--to " + $0.preciseText } ?? "",
            ])
        }
        settings.say(
            "With --to, you can go back to any time after \(history.earliest.text)."
                + (history.rewinds.isEmpty ? "" : "\n" + table.text), history.json)
    }
}

extension API.Rewind {
    fileprivate var isRunning: Bool { state == .planning || state == .running }
    fileprivate var total: Int { restored + reverted + moved + trashed }

    fileprivate var summary: String {
        let parts = [
            (reverted, "reverted"), (restored, "restored"), (moved, "moved or renamed"),
            (trashed, "moved to the trash"), (skipped, "skipped"),
        ].filter { $0.0 > 0 }.map { "\($0) \($1)" }
        return parts.isEmpty ? "no changes" : parts.joined(separator: ", ")
    }
}
