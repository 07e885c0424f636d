internal import APIModel
internal import Client
internal import CommandLine
internal import JSON

/// `cairn file warm`: brings files back from the cold store.
enum WarmCommand {
    static let command = Command(
        "warm", summary: "Bring files and folders back from the cold store, for fast access.",
        discussion:
            "Cold files can be read without this, only more slowly. They return to the cold store "
            + "when they have been unused for long.",
        examples: ["cairn file warm /photos/2019"],
        arguments: [FileCommands.paths],
        sections: [HelpSection("Options", [Terminal.dryRun]), FileCommands.connection],
        action: CommandAction { try run($0) })

    private static func run(_ settings: Settings) throws {
        let client = try FileCommands.client(
            settings, waitReason: "reading from the cold store can take a while")
        let isDryRun = settings.isDryRun
        var operands = PathArgumentRunner(settings)
        var (fileCount, byteCount) = (0, 0)
        var pending: [(path: String, item: RemoteItem?)] = settings[FileCommands.paths].reversed()
            .map { ($0, nil) }
        while let (path, known) = pending.popLast() {
            try operands.attempt("warm \"\(path)\"") {
                let item = try known ?? client.item(at: path)
                guard !item.isFolder else {
                    let folder = path.hasSuffix("/") ? path : path + "/"
                    pending += try client.items(in: item).reversed().map { (folder + $0.name, $0) }
                    return
                }
                var offset: Int? = 0
                while offset != nil, !isDryRun {
                    let warmed = try client.call(
                        API.WarmFile { ($0.id, $0.offset) = (item.id, offset) })
                    byteCount += warmed.byteCount
                    offset = warmed.nextOffset
                }
                fileCount += 1
            }
        }
        let files = "\(fileCount) \(fileCount == 1 ? "file" : "files")"
        settings.say(
            isDryRun
                ? "Would warm \(files)."
                : "Checked \(files), and brought back \(shortByteCount(byteCount)).",
            object([("files", number(fileCount)), ("warmed_bytes", number(byteCount))]))
        operands.finish()
    }
}
