internal import Client
internal import CommandLine
internal import JSON

/// What people do with their files, over the REST API.
enum FileCommands {
    // MARK: Keys

    static let url = Key(
        optional: "url", .string, help: "A gateway, such as https://cairn.example.org.",
        reach: .outsideFile)
    static let authority = Key(
        optional: "ca", .path,
        help: "The cluster's own authority, if no public one vouches for it.",
        reach: .outsideFile)
    private static let token = Key(
        optional: "token", .string, help: "Instead of a log-in.", reach: .outsideFile,
        isSecret: true)
    static let connection = Section("Cluster", [url, authority, token, Terminal.json])

    static let path = Key(
        "path", .string, default: "/", help: "In the cluster, such as /photos/cat.jpg.")
    static let one = Key(required: "path", .string, help: "In the cluster.")
    static let paths = Key(required: "paths", .list(of: .string), help: "In the cluster.")
    static let localSources = Key(
        required: "source", sources,
        help: "Local files and folders; - reads standard input.")
    static let remoteDestination = Key(
        "dest", .path, default: "/", help: "A folder in the cluster, or the path for one file.")
    static let remoteSources = Key(
        required: "source", sources, help: "Files and folders in the cluster.")
    static let localDestination = Key(
        "dest", .path, default: ".", help: "A local folder, or the path for one file.")
    /// A shell pattern may expand to many paths. A transfer reports duplicates itself.
    private static let sources = Kind<[String]>.list(
        of: .path, count: 1...Int.max, allowsDuplicates: true)
    static let from = Key(required: "from", .string, help: "A file or folder in the cluster.")
    static let to = Key(
        required: "to", .string, help: "A folder that exists, or the new path.")
    static let dryRun = Key(
        "dry-run", .boolean, default: false, help: "Show what would be done, and change nothing.",
        reach: .flag)
    static let exclude = Key(
        optional: "exclude", Kind<[String]>.list(of: .string, count: 1...1_000),
        help: "Leave out files and folders that match a pattern, written as in .gitignore: "
            + "*.tmp, build/, /docs/**/*.pdf.", reach: .flag)
    static let checksum = Key(
        "checksum", .boolean, default: false,
        help: "Compare all files by content, even if size and time are equal.", reach: .flag)
    static let connections = Key(
        "connections", .integer(1...64), default: 4, help: "Transfers at the same time.",
        reach: .flag)
    static let sendsAll = Key(
        "again", .boolean, default: false,
        help:
            "Upload unchanged files too. Restores data that the cluster's disks have lost.",
        reach: .flag)
    static let replaces = Key(
        "replace", .boolean, default: false, help: "Overwrite local files that differ.",
        reach: .flag)
    static let at = Key(
        optional: "at", .string,
        help: "As it was then: 2026-11-21T20:15, by this machine's clock.", reach: .flag)
    static let isLong = Key(
        "long", .boolean, default: false, help: "With size and time.", reach: .flag)
    static let trash = Key(
        "trash", .boolean, default: false, help: "What is in the trash.", reach: .flag)
    static let forGood = Key(
        "for-good", .boolean, default: false, help: "Delete, instead of moving to the trash.",
        reach: .flag)
    static let restoresVersion = Key(
        optional: "restore", .integer(1...Int.max), help: "Make this version the current one.",
        reach: .flag)

    // MARK: Commands

    static let commands: [Command<Job>] = [
        LoginCommand.command,
        Command("logout", summary: "End this log-in.", sections: [connection], action: .logout),
        Command(
            "whoami", summary: "Your account, and how much room is left.", sections: [connection],
            action: .whoAmI),
        Command(
            "ls", summary: "List a folder.", arguments: [path],
            sections: [Section("What", [isLong, trash]), connection], action: .list),
        Command(
            "put", summary: "Upload files and folders.",
            discussion: destinationRules
                + " A file that differs gets a new version, unless another client saves it during "
                + "the upload. A pipe is first copied to a temporary file in TMPDIR or /var/tmp.",
            examples: [
                Example("cairn put photos /backup", "Uploads to /backup/photos."),
                Example("cairn put photos/. /pictures", "Uploads the folder's content."),
                Example("cairn put draft.txt /docs/final.txt", "Uploads under another name."),
                Example("tar c . | cairn put - /site.tar", "Uploads from a pipe."),
            ], arguments: [localSources, remoteDestination],
            sections: [
                Section("How", [dryRun, exclude, checksum, sendsAll, connections]), connection,
            ], action: .put),
        Command(
            "get", summary: "Download files and folders.",
            discussion: destinationRules
                + " Downloads are verified by their checksums. With --at, files are what they were at that "
                + "time, deleted ones included, as long as the trash and the earlier versions have them; "
                + "moved ones are in the folder where they are now.",
            examples: [
                Example("cairn get /photos backup", "Downloads to backup/photos."),
                Example("cairn get /docs/final.txt copy.txt", "Downloads under another name."),
                Example(
                    "cairn get /photos before --at 2026-11-21T20:15",
                    "As they were that evening."),
            ], arguments: [remoteSources, localDestination],
            sections: [
                Section("How", [dryRun, exclude, checksum, at, replaces, connections]), connection,
            ], action: .get),
        Command(
            "cat", summary: "Print a file.", arguments: [one], sections: [connection],
            action: .print),
        Command(
            "mkdir", summary: "Make a folder, and those above it.", arguments: [one],
            sections: [connection], action: .makeFolder),
        Command(
            "mv", summary: "Move or rename.", arguments: [from, to], sections: [connection],
            action: .move),
        Command(
            "cp", summary: "Copy within the cluster.", arguments: [from, to],
            sections: [connection], action: .copy),
        Command(
            "rm", summary: "Move to the trash.", arguments: [paths],
            sections: [Section("How", [forGood]), connection], action: .remove),
        Command(
            "restore", summary: "Take out of the trash.", arguments: [name(of: "in the trash")],
            sections: [connection], action: .restore),
        Command(
            "empty-trash", summary: "Delete for good what is in the trash.",
            sections: [connection], action: .emptyTrash),
        Command(
            "info", summary: "All about a file or folder.", arguments: [one],
            sections: [connection], action: .info),
        Command(
            "versions", summary: "List what a file was, and bring it back.", arguments: [one],
            sections: [Section("How", [restoresVersion]), connection], action: .versions),
        Command(
            "du", summary: "How much a folder holds.", arguments: [path], sections: [connection],
            action: .usage),
    ]

    private static let destinationRules =
        "Sources are copied into the folder DEST, which is created if it is missing. FOLDER/. means "
        + "the content of a folder. A single file is copied to the path DEST, unless that is a folder "
        + "or ends in a slash. Unchanged files are skipped, so the same command resumes after an "
        + "interruption. A file that fails is reported and makes the exit code 1; the others are "
        + "still copied."

    private static func name(of place: String) -> Key<String> {
        Key(required: "path", .string, help: "Its name \(place).")
    }

    // MARK: Logging in

    static func login(_ settings: Settings) throws -> Login {
        let folder = PersonalFolder()
        guard let token = settings[token] else {
            var login = try Login.read(from: folder)
            if let url = settings[url] { login.gateway = trimmed(url) }
            if let authority = settings[authority] { login.authority = authority }
            return login
        }
        guard let url = settings[url] else {
            throw WrongUsage(description: "--token is set without --url; name the gateway as well")
        }
        let trusted = try settings[authority] ?? KnownServers().entry(for: trimmed(url))?.authority
        return Login(gateway: trimmed(url), token: token, name: nil, authority: trusted)
    }

    static func trimmed(_ url: String) -> String {
        let url = url.hasSuffix("/") ? String(url.dropLast()) : url
        return url.contains("://") ? url : "https://\(url)"
    }

    static func logOut(_ settings: Settings) throws {
        let login = try login(settings)
        try CloudClient(login).ask("POST", "logout")
        if login.name != nil { PersonalFolder().removeLogin() }
        settings.say("Logged out.", object([("done", .boolean(true))]))
    }
}
