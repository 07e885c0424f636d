internal import APIModel
internal import Client
internal import CommandLine
internal import JSON

/// The commands that export drives as BagIt folders.
enum ExportCommands {
    private static let folderHelp = "A new or empty local folder. An interrupted export resumes."
    private static let folder = Key(required: "folder", .path, help: folderHelp)
    private static let target = Key(required: "to", .path, help: folderHelp, reach: .flag)
    private static let query = Key(
        optional: "query", .string,
        help: "Export only the files that contain all these words, in any version.", reach: .flag)

    static let takeout = Command<CommandAction>(
        "export", summary: "Export all your data to a local folder.",
        discussion: "The folder gets your files, trash and old versions, and your shares, comments "
            + "and audit trail as JSON. It is a BagIt bag, with a checksum for every file.",
        examples: ["cairn account export ~/my-data"],
        arguments: [folder],
        sections: [HelpSection("Options", [Terminal.dryRun]), FileCommands.connection],
        action: CommandAction { settings in
            let (client, path) = (try FileCommands.client(settings), settings[folder])
            guard settings.isDryRun else {
                return try report(await client.takeout(to: path), at: path, settings)
            }
            let user = try client.call(API.GetMe())
            let size = shortByteCount(user.quota?.used ?? 0)
            settings.plan(["export \(user.itemCount ?? 0) items, at least \(size), to \(path)"])
        })

    static let holdExport = Command<CommandAction>(
        "export", summary: "Export a case's drives, including deleted files, to a local folder.",
        discussion: "The folder is a BagIt bag with all versions, comments, shares and audit rows.",
        examples: ["cairn admin hold export acme-2027 --to /mnt/evidence"],
        arguments: [HoldCommands.caseName],
        sections: [
            HelpSection("Options", [target, query, Terminal.dryRun]), FileCommands.connection,
        ],
        action: CommandAction { try await exportHold($0) })

    private static func exportHold(_ settings: Settings) async throws {
        let (client, path) = (try FileCommands.client(settings), settings[target])
        let name = settings[HoldCommands.caseName].lowercased()
        let holds = try client.call(API.ListHolds()).items.filter { $0.caseName == name }
        guard !holds.isEmpty else {
            throw FileCommandError("the case \(name) has no holds; see `cairn admin hold list`")
        }
        guard !settings.isDryRun else {
            return settings.plan(holds.map { "export the drive of \($0.name) to \(path)" })
        }
        let (bag, count) = try await client.export(
            holds, of: name, matching: settings[query], to: path)
        if count > 0 {
            Terminal.say(
                "Some versions (\(count)) couldn't be searched, and were left out. Each drive's "
                    + "unsearched.json lists them.\n")
        }
        try report(bag, at: path, settings)
    }

    /// Prints the summary, and fails if anything is missing.
    private static func report(_ bag: Bag, at path: String, _ settings: Settings) throws {
        let (count, byteCount) = bag.copied
        settings.say(
            "Exported \(count) \(count == 1 ? "version" : "versions") of files "
                + "(\(shortByteCount(byteCount))) to \(path).",
            object([
                ("versions", count.json.content), ("bytes", byteCount.json.content),
                ("problems", bag.problems.count.json.content),
            ]))
        guard let first = bag.problems.first else { return }
        throw FileCommandError(
            "\(first.path): \(first.reason); \(path)/data/problems.json lists all problems "
                + "(\(bag.problems.count))")
    }
}
