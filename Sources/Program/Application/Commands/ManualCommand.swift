internal import CommandLine
internal import Platform

/// The command that writes man pages.
enum ManualCommand {
    private static let folder = Key(
        required: "folder", .path, help: "The folder to write the pages to.")

    static let command = Command<Subcommand>(
        "manual", summary: "Write a manual page for each command into a folder.",
        examples: [
            Example("cairn manual /usr/local/share/man/man1", "Then `man cairn-admin` shows one.")
        ], arguments: [folder], action: .manual)

    static func run(_ settings: Settings) throws {
        let folder = settings[Self.folder]
        try SmallFile.makeFolder(folder, isWorldReadable: true)
        for page in program.manual {
            try SmallFile.write(page.text, to: "\(folder)/\(page.file)", isWorldReadable: true)
        }
    }
}
