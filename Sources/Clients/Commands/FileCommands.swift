internal import APIModel
package import Client
package import CommandLine

/// The commands for files and their options. They use the REST API.
package enum FileCommands {
    // MARK: Keys

    package static let url = Key(
        optional: "url", .string, help: "The server's address, such as https://cairn.example.org.",
        reach: .outsideFile)
    package static let authority = Key(
        optional: "ca", .path,
        help: "The CA certificate, if the cluster uses a private CA.",
        reach: .outsideFile)
    package static let token = Key(
        optional: "token", .string, help: "An API token to use instead of a login.",
        reach: .outsideFile,
        isSecret: true)
    package static let connection = HelpSection(
        "Connection", [url, authority, token, Terminal.json])

    static let linkPassword = Key(
        optional: "link-password", .string, help: "The password of a public link.",
        reach: .outsideFile, isSecret: true)
    /// The connection options of commands that accept public links as paths.
    static let connectionOrLink = HelpSection(
        "Connection", [url, authority, token, linkPassword, Terminal.json])

    static let path = Key("path", .path, default: "/", help: "A file or folder in the cluster.")
    static let one = Key(required: "path", .path, help: "A file or folder in the cluster.")
    static let paths = Key(required: "path", sources, help: "Files and folders in the cluster.")
    static let listedPaths = Key(
        "path", sources, default: ["/"], help: "Files and folders in the cluster.")
    static let newFolders = Key(required: "path", sources, help: "The folders to create.")
    static let restoredTo = Key(
        optional: "to", .string, help: "Restore into this folder instead of the original one.",
        reach: .flag)
    static let trashedPaths = Key(
        required: "path", sources, help: "The original path, the name or the ID of an item.")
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
    static let to = Key(
        required: "dest", .path, help: "A folder in the cluster, or the new path for one item.")
    package static let quiet = Key(
        flag: "quiet", short: "q", help: "Print only errors and warnings.")
    private static let alwaysRecursive = Key(
        flag: "recursive", short: "rR", help: "Include the content of folders. This is always on.")
    private static let parents = Key(
        flag: "parents", short: "p", help: "Create missing parent folders. This is always on.")
    static let exclude = Key(
        optional: "exclude", Kind<[String]>.list(of: .string, count: 1...1_000),
        help: "Skip files and folders that match a pattern, written as in .gitignore: "
            + "*.tmp, build/, /docs/**/*.pdf.", reach: .flag)
    static let checksum = Key(
        flag: "checksum", short: "c",
        help: "Compare all files by content, even if size and time are equal.")
    static let connections = Key(
        "connections", .integer(1...64), default: 10, help: "The number of parallel transfers.",
        reach: .flag)
    static let sendsAll = Key(
        flag: "force",
        help: "Upload unchanged files too. Restores data that the cluster's disks have lost.")
    static let overwrites = Key(
        flag: "overwrite",
        help: "Let `get` replace local files that differ, and `put` newer files in the cluster.")
    static let unsafeLinks = Key(
        flag: "unsafe-links",
        help: "Create other people's symbolic links even if they lead out of the folder.")
    static let at = Key(
        optional: "at", .time,
        help:
            "Get the files as they were at a local time or some time ago: 2026-11-21T20:15, 12h, 7d.",
        reach: .flag)
    static let isLong = Key(flag: "long", short: "l", help: "Show permissions, size and time.")
    private static let hasUnits = Key(
        flag: "human-readable", short: "h", help: "Show sizes with units. This is always on.")
    static let isRecursive = Key(flag: "recursive", short: "R", help: "List subfolders too.")
    static let trash = Key(
        flag: "trash", help: "List the items in the trash that were at or below PATH.")
    static let isPermanent = Key(
        flag: "permanent", help: "Delete permanently, instead of moving to the trash.")
    static let ignoresMissing = Key(
        flag: "force", short: "f", help: "Ignore paths that don't exist.")

    // MARK: Commands

    static let commands: [Command<CommandAction>] = [
        Command(
            "ls", summary: "List files and folders.", discussion: pathRules,
            examples: [
                Example("cairn ls -lR /photos", "Lists a whole tree, with sizes and times."),
                Example("cairn ls anna:photos", "Lists a folder that anna shares with you."),
                Example("cairn ls -l --trash", "Shows what was deleted, from where and when."),
            ], arguments: [listedPaths],
            sections: [
                HelpSection("Options", [isLong, isRecursive, hasUnits, trash]), connectionOrLink,
            ],
            action: CommandAction { try ListCommands($0, paths: $0[listedPaths]).list() }),
        Command(
            "put", summary: "Upload files and folders.",
            discussion: destinationRules
                + " A file that differs gets a new version, unless the cluster's is newer or is saved "
                + "during the upload. A pipe is first copied to a temporary file in TMPDIR or /var/tmp.",
            examples: [
                Example("cairn put photos /backup", "Uploads to /backup/photos."),
                Example("cairn put photos/. /pictures", "Uploads the folder's content."),
                Example("cairn put draft.txt /docs/final.txt", "Uploads under another name."),
                Example("tar c . | cairn put - /site.tar", "Uploads from a pipe."),
                Example("cairn put notes.txt anna:team", "Uploads to a folder that anna shares."),
            ], arguments: [localSources, remoteDestination],
            sections: [
                HelpSection(
                    "Options",
                    [
                        Terminal.dryRun, quiet, exclude, checksum, overwrites, sendsAll,
                        connections, alwaysRecursive,
                    ]),
                connectionOrLink,
            ],
            action: CommandAction {
                try await TransferCommands($0, remotePaths: [$0[remoteDestination]]).put()
            }),
        Command(
            "get", summary: "Download files and folders.",
            discussion: destinationRules
                + " Downloads are verified by their checksums. With --at, files are what they were at that "
                + "time, deleted ones included, as long as the trash and the earlier versions have them; "
                + "moved ones are in the folder where they are now.",
            examples: [
                Example("cairn get /photos backup", "Downloads to backup/photos."),
                Example("cairn get /docs/final.txt copy.txt", "Downloads under another name."),
                Example("cairn get https://HOST/s/CODE", "Downloads from a link, without a login."),
                Example("cairn get /photos before --at 2d", "Downloads the files of two days ago."),
            ], arguments: [remoteSources, localDestination],
            sections: [
                HelpSection(
                    "Options",
                    [
                        Terminal.dryRun, quiet, exclude, checksum, at, overwrites, unsafeLinks,
                        connections,
                        alwaysRecursive,
                    ]),
                connectionOrLink,
            ],
            action: CommandAction {
                try await TransferCommands($0, remotePaths: $0[remoteSources]).get()
            }),
        Command(
            "cat", summary: "Print the content of files.",
            examples: ["cairn cat notes.txt"], arguments: [paths],
            sections: [connectionOrLink],
            action: CommandAction { try ListCommands($0, paths: $0[paths]).print() }),
        Command(
            "mkdir", summary: "Create folders.",
            examples: ["cairn mkdir /docs/2027"], arguments: [newFolders],
            sections: [HelpSection("Options", [parents]), connectionOrLink],
            action: CommandAction { try TreeCommands($0, paths: $0[newFolders]).makeFolders() }),
        Command(
            "mv", summary: "Move or rename files and folders.", discussion: moveRules,
            examples: [
                Example("cairn mv draft.txt final.txt", "Renames a file."),
                Example("cairn mv a.txt b.txt archive/", "Moves two files into a folder."),
            ], arguments: [remoteSources, to], sections: [connection],
            action: CommandAction { try TreeCommands($0).move() }),
        Command(
            "cp", summary: "Copy files and folders within the cluster.", discussion: moveRules,
            examples: ["cairn cp plan.txt archive/"],
            arguments: [remoteSources, to],
            sections: [HelpSection("Options", [alwaysRecursive]), connection],
            action: CommandAction { try TreeCommands($0).copy() }),
        Command(
            "rm", summary: "Move files and folders to the trash.",
            examples: ["cairn rm old.txt"], arguments: [paths],
            sections: [
                HelpSection(
                    "Options",
                    [Terminal.dryRun, isPermanent, ignoresMissing, alwaysRecursive, Terminal.yes]),
                connection,
            ],
            action: CommandAction { try TreeCommands($0).remove() }),
    ]

    static let trashCommand = Command<CommandAction>(
        group: "trash", summary: "List, restore or permanently delete what is in the trash.",
        commands: [
            Command(
                "list", summary: "List what was deleted, from where and when.",
                examples: ["cairn trash list /docs"], arguments: [listedPaths],
                sections: [connection],
                action: CommandAction {
                    try ListCommands($0, paths: $0[listedPaths]).listTrash(isLong: true)
                }),
            Command(
                "restore", summary: "Restore files and folders from the trash.",
                discussion: "If a path was deleted several times, the latest item is restored.",
                examples: [
                    Example(
                        "cairn trash restore /docs/plan.txt", "Undoes `cairn rm /docs/plan.txt`.")
                ],
                arguments: [trashedPaths],
                sections: [HelpSection("Options", [restoredTo]), connection],
                action: CommandAction { try TreeCommands($0).restore() }),
            Command(
                "empty", summary: "Permanently delete everything in the trash.",
                examples: ["cairn trash empty"],
                sections: [connection],
                asksBecauseIt: "permanently deletes everything in your trash",
                action: CommandAction { try TreeCommands($0).emptyTrash() }),
        ])

    static let detailCommands: [Command<CommandAction>] = [
        Command(
            "show", summary: "Show the details of a file or folder.",
            examples: ["cairn file show plan.txt"], arguments: [one],
            sections: [connectionOrLink],
            action: CommandAction { try ListCommands($0, paths: [$0[one]]).describe() }),
        Command(
            "size", summary: "Show the size of a folder and its subfolders.",
            examples: ["cairn file size /photos"], arguments: [path],
            sections: [connectionOrLink],
            action: CommandAction { try ListCommands($0, paths: [$0[path]]).sumUp() }),
        Command(
            "unlock", summary: "Remove the locks that WebDAV clients hold.",
            discussion: "Removes the locks on each item, on everything below it, and on enclosing "
                + "folders if they cover it. Owners can remove any lock, and editors their own. "
                + "A program that still has the file open may then fail to save it.",
            examples: [
                Example(
                    "cairn file unlock /docs/plan.odt", "Frees a file after its editor has crashed."
                ),
                Example("cairn file unlock /", "Removes all locks in your drive."),
            ],
            arguments: [paths], sections: [connection],
            action: CommandAction { try TreeCommands($0).unlock() }),
    ]

    static let logoutCommand = Command(
        "logout", summary: "Log out, and lock your vaults.",
        examples: ["cairn logout"], sections: [connection],
        action: CommandAction { try logOut($0) })

    private static let pathRules =
        "A path starts at the root of your drive, with or without a slash. USER:NAME/... is in an "
        + "item that USER shares with you, id:ID/... is below the item with that ID, and "
        + "https://HOST/s/CODE/... is below a public link, which needs no login."

    private static let moveRules =
        "A single source gets the path DEST, unless that is a folder or ends in a slash. Otherwise "
        + "the sources go into the folder DEST, which is created if it is missing. Either side "
        + "may be shared with you, as in USER:NAME. A move to another drive takes old versions and "
        + "comments along, so the people there can see them; a copy doesn't. The original goes to "
        + "its owner's trash. A name that is taken "
        + "is refused. After an interruption, run the same command again to continue."

    private static let destinationRules =
        "Sources are copied into the folder DEST, which is created if it is missing. FOLDER/. means "
        + "the content of a folder. A single file is copied to the path DEST, unless that is a folder "
        + "or ends in a slash. Unchanged files are skipped, so the same command resumes after an "
        + "interruption. A file that fails is reported and makes the exit code 1; the others are "
        + "still copied. Times, permissions and symbolic links are preserved."

    // MARK: Logging in

    package static func login(_ settings: Settings) throws -> Login {
        let folder = UserConfigFolder()
        guard let token = settings[token] else {
            var login = try Login.read(from: folder)
            if let url = settings[url].map(trimmed) {
                guard login.isSameCluster(as: url) else {
                    throw FileCommandError(
                        "you are logged in to \(login.gateway), but --url or CAIRN_URL names another "
                            + "server; run `cairn login \(url)`, or set CAIRN_TOKEN")
                }
                login.gateway = url
            }
            if let authority = settings[authority] { login.authority = authority }
            return login
        }
        guard let url = settings[url] else {
            throw UsageError(
                description: "--token is set without --url; give the server's address too")
        }
        let trusted = try settings[authority] ?? KnownServers().entry(for: trimmed(url))?.authority
        return Login(gateway: trimmed(url), token: token, name: nil, authority: trusted)
    }

    /// The login for these paths: a guest's if one of them is a public link, or else the user's.
    static func login(_ settings: Settings, for paths: [String]) throws -> Login {
        for path in paths {
            guard case .link(let address) = RemotePath(path).root else { continue }
            let gateway = address.gateway
            let trusted = try settings[authority] ?? KnownServers().entry(for: gateway)?.authority
            var base = Login(gateway: gateway, token: "", name: nil, authority: trusted)
            if trusted == nil, let own = try? login(settings), own.isSameCluster(as: gateway) {
                base = own
            }
            return try base.opening(address) {
                if let password = settings[linkPassword] { return password }
                return try Prompt.secret(
                    "Password of the link: ",
                    orElse: "this link has a password; set CAIRN_LINK_PASSWORD or --link-password")
            }
        }
        return try login(settings)
    }

    /// A client for a short command, which says so if it has to wait for the cluster.
    package static func client(
        _ settings: Settings, for paths: [String] = [],
        waitReason: String = "the cluster is busy, electing a leader, or without a quorum"
    ) throws -> APIClient {
        let client = try APIClient(login(settings, for: paths))
        client.reportPartialList = {
            Terminal.say("warning: a region is unavailable, so some items may be missing\n")
        }
        client.failFast { gateway, isColdStoreDown in
            let reason = isColdStoreDown ? "the cold store is unavailable" : waitReason
            Terminal.say(
                Terminal.escaped("\(settings.command): waiting for \(gateway); \(reason)") + "\n")
        }
        client.refreshGateways()
        return client
    }

    static func trimmed(_ url: String) -> String {
        let url = url.hasSuffix("/") ? String(url.dropLast()) : url
        return url.contains("://") ? url : "https://\(url)"
    }

    static func endSession(of login: Login, supervision: Supervision? = nil) throws {
        let client = try APIClient(login)
        if let supervision { client.supervision = supervision }
        do { try client.call(API.LogOut()) } catch let refusal as APIClient.Refused
            where refusal.status == 401 && login.name != nil
        {
            // The saved session has ended already.
        }
    }

    static func logOut(_ settings: Settings) throws {
        let login = try login(settings)
        let outcome = Result { try endSession(of: login) }
        if login.name != nil {
            // Without a login, `cairn vault lock` could no longer remove these keys.
            for vault in try KnownVaults(login).entries { try UnlockedKeys().remove(vault) }
        }
        try outcome.get()
        if login.name != nil { UserConfigFolder().removeLogin() }
        settings.sayDone("Logged out.")
    }
}
