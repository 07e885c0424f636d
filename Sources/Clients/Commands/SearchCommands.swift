internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import Platform
internal import World

/// Commands that find items, and that show what has happened lately.
struct SearchCommands {
    private static let words = Key(
        optional: "word", .list(of: .string, allowsDuplicates: true),
        help: "Words in the content, or beginnings of words in the name.")
    private static let namesOnly = Key(flag: "names-only", help: "Don't search the content.")
    private static let type = Key(
        optional: "type", .string,
        help: "file, folder, a media type such as image, or an extension such as pdf.", reach: .flag
    )
    private static let owner = Key(
        optional: "owner", .string, help: "Only items of this user, or `me`.", reach: .flag)
    private static let tag = Key(
        optional: "tag", .string, help: "Only items with this tag.", reach: .flag)
    private static let folder = Key(
        optional: "in", .path, help: "Search only in this folder.", reach: .flag)
    private static let newer = Key(
        optional: "newer-than", .time,
        help: "Only items modified since then, such as 7d or 2027-01-31.", reach: .flag)
    private static let older = Key(
        optional: "older-than", .time, help: "Only items modified before then.", reach: .flag)
    private static let sizeMin = Key(
        optional: "min-size", .byteCount(0...Int.max), help: "Only files of at least this size.",
        reach: .flag)
    private static let sizeMax = Key(
        optional: "max-size", .byteCount(0...Int.max), help: "Only items of at most this size.",
        reach: .flag)
    private static let limit = Key(
        "limit", .integer(1...1_000_000), default: 50, help: "The maximum number of results.",
        reach: .flag)
    private static let recentLimit = Key(
        "limit", .integer(1...1_000), default: 20, help: "The maximum number of recent files.",
        reach: .flag)
    private static let starred = Key(flag: "starred", help: "List all starred files and folders.")
    private static let item = Key(
        optional: "path", .path, help: "A file or folder. Defaults to your whole drive.")
    private static let marksRead = Key(flag: "mark-read", help: "Mark the notifications as read.")
    private static let mailKinds = Key(
        optional: "mail", .list(of: .string), help: "The types to send by email, or all or none.",
        reach: .flag)
    private static let pushKinds = Key(
        optional: "push", .list(of: .string),
        help: "The types to send to browsers, or all or none.", reach: .flag)

    static let search = Command(
        "search", summary: "Search your files, and those shared with you.",
        examples: [
            Example("cairn search report --type pdf --newer-than 30d", "Finds recent reports."),
            Example(
                "cairn search '\"notice period\" -draft'",
                "Finds a phrase in files without the word draft."),
        ], arguments: [words],
        sections: [
            HelpSection(
                "Options",
                [namesOnly, type, owner, tag, folder, newer, older, sizeMin, sizeMax, limit]),
            FileCommands.connection,
        ], action: CommandAction { try SearchCommands($0).search() })

    static let fileCommands: [Command<CommandAction>] = [
        Command(
            "list", summary: "List the files that you saved recently, or your starred items.",
            examples: ["cairn file list --starred"],
            sections: [HelpSection("Options", [starred, recentLimit]), FileCommands.connection],
            action: CommandAction {
                try $0[starred] ? SearchCommands($0).listStarred() : SearchCommands($0).listRecent()
            }),
        Command(
            group: "activity", summary: "Show who changed what.",
            commands: [
                Command(
                    "list", summary: "List who changed what, newest first.",
                    examples: ["cairn file activity list /docs"], arguments: [item],
                    sections: [HelpSection("Options", [limit]), FileCommands.connection],
                    action: CommandAction { try SearchCommands($0).listActivity() })
            ]),
    ]

    static let notifications = Command<CommandAction>(
        group: "notification", summary: "Read your notifications, and choose which are sent.",
        commands: [
            Command(
                "list", summary: "List your notifications, newest first.",
                examples: ["cairn account notification list --mark-read"],
                sections: [HelpSection("Options", [marksRead, limit]), FileCommands.connection],
                action: CommandAction { try SearchCommands($0).listNotifications() }),
            Command(
                "set", summary: "Choose which notifications are sent to you, and show the choice.",
                discussion: "Security alerts are always sent by email.",
                examples: [
                    Example(
                        "cairn account notification set --mail shared,commented --push none",
                        "Sends only shares and comments, and only by email.")
                ],
                sections: [
                    HelpSection("Options", [mailKinds, pushKinds]), FileCommands.connection,
                ],
                action: CommandAction { try SearchCommands($0).chooseNotifications() }),
        ])

    private let settings: Settings
    private let client: APIClient

    private init(_ settings: Settings) throws {
        self.settings = settings
        client = try FileCommands.client(settings)
    }

    private func search() throws {
        let now = SystemClock.shared.wallTime()
        var search = API.Search()
        search.text = settings[Self.words]?.joined(separator: " ")
        search.target = settings[Self.namesOnly] ? .names : .all
        search.type = settings[Self.type]
        search.owner = settings[Self.owner]
        search.tag = settings[Self.tag]
        search.modifiedAfter = settings[Self.newer]?.past(from: now)
        search.modifiedBefore = settings[Self.older]?.past(from: now)
        search.sizeMin = settings[Self.sizeMin]
        search.sizeMax = settings[Self.sizeMax]
        if let path = settings[Self.folder] {
            try FileCommandError.cannot("search in \"\(path)\"") {
                search.folder = try client.item(at: path).id
            }
        }
        search.limit = min(1_000, fetchedCount)
        var found = try client.call(search)
        while found.cursor != nil, found.results.count < fetchedCount {
            search.cursor = found.cursor
            search.limit = min(1_000, fetchedCount - found.results.count)
            let page = try client.call(search)
            found.results += page.results
            found.omissions += page.omissions.filter { !found.omissions.contains($0) }
            found.cursor = page.cursor
        }
        try show(found)
    }

    private func show(_ found: API.SearchResults) throws {
        let limit = settings[Self.limit]
        let shown = Array(found.results.prefix(limit))
        let lines = zip(try lines(for: shown.map(\.item)), shown).map { line, result in
            // Scripts read one path per line, so only a terminal gets the snippets.
            guard let snippet = result.snippet, Terminal.isInteractive else { return line }
            let page = result.page.map { "page \($0): " } ?? ""
            return "\(line)\n    \(page)\(Terminal.escaped(snippet))"
        }
        settings.say(
            lines.joined(separator: "\n"),
            object([
                ("results", shown.json.content),
                ("has_more", .boolean(found.results.count > limit)),
                ("facets", found.facets?.json.content ?? .null),
                ("pending", number(found.pendingCount)), ("partial", found.omissions.json.content),
            ]))
        guard !settings[Terminal.json] else { return }
        if found.results.count > limit {
            Terminal.say("There are more than \(limit) results; add words, or raise --limit.\n")
        } else if found.omissions.contains("index_unavailable") {
            Terminal.say("The content of some files couldn't be searched; try again later.\n")
        } else if found.omissions.contains("meaning_unavailable") {
            Terminal.say("Search by meaning is unavailable, so only the words were searched.\n")
        } else if found.pendingCount > 0 {
            Terminal.say("Some files are still being indexed, so results may be missing.\n")
        } else if !found.omissions.isEmpty {
            Terminal.say("Not all files were considered; add words, --in or --owner.\n")
        }
    }

    private func listRecent() throws {
        let page = try client.call(API.ListRecent { $0.limit = settings[Self.recentLimit] })
        let lines = zip(page.items, try lines(for: page.items.map(\.file))).map {
            "\(secondsText($0.saved.preciseText))  \($1)"
        }
        settings.say(lines.joined(separator: "\n"), object([("items", page.items.json.content)]))
    }

    private func listStarred() throws {
        let items = try client.list(API.ListStarred())
        settings.say(
            try lines(for: items).joined(separator: "\n"), object([("items", items.json.content)]))
    }

    private func listActivity() throws {
        var changes: [API.Change] = []
        if let path = settings[Self.item] {
            try FileCommandError.cannot("show the activity of \"\(path)\"") {
                let id = try client.item(at: path).id
                changes = try client.list(
                    API.ListItemActivity { $0.item = id }, limit: fetchedCount)
            }
        } else {
            changes = try client.list(API.ListActivity(), limit: fetchedCount)
        }
        settings.sayList(changes, limit: settings[Self.limit]) { changes in
            var table = Table(["time", "user", "change", "name"])
            for change in changes {
                table.add([
                    secondsText(change.time.preciseText), change.userName ?? "",
                    change.type.rawValue, change.name,
                ])
            }
            return table.text
        }
    }

    private func listNotifications() throws {
        let notifications = try client.list(API.ListNotifications(), limit: fetchedCount)
        settings.sayList(notifications, limit: settings[Self.limit]) { notifications in
            var table = Table(["time", "status", "notification"])
            for notification in notifications {
                table.add([
                    secondsText(notification.time.preciseText),
                    notification.isRead ? "read" : "unread",
                    notification.text ?? "\(notification.kind.rawValue) \(notification.name ?? "")",
                ])
            }
            return table.text
        }
        if settings[Self.marksRead], let newest = notifications.first {
            try client.call(API.MarkNotificationsRead { $0.notification = newest.id })
        }
    }

    private func chooseNotifications() throws {
        var update = API.UpdateNotificationSettings()
        update.mail = try settings[Self.mailKinds].map(Self.kinds)
        update.push = try settings[Self.pushKinds].map(Self.kinds)
        if update.mail != nil || update.push != nil { try client.call(update) }
        let chosen = try client.call(API.GetNotificationSettings())
        var table = Table(["type", "mail", "push"])
        for kind in API.Notification.Kind.allCases {
            table.add(
                [kind.rawValue]
                    + [chosen.mail, chosen.push].map { $0.contains(kind) ? "on" : "off" }
            )
        }
        let note =
            chosen.sendsMail
            ? chosen.email.map { "Mail goes to \($0)." }
                ?? "Your account has no email address; an administrator can add one."
            : "This cluster doesn't send mail."
        settings.say("\(table.text)\n\n\(note)", chosen.json)
    }

    private static func kinds(_ words: [String]) throws -> [API.Notification.Kind] {
        if words == ["all"] { return API.Notification.Kind.allCases }
        return try words.filter { $0 != "none" }.map { word in
            guard let kind = API.Notification.Kind(rawValue: word) else {
                throw UsageError(
                    description: "there is no type \(word); `cairn account notification set` lists "
                        + "the types")
            }
            return kind
        }
    }

    // MARK: Output

    /// Fetch one result more than the limit, to learn whether there are more.
    private var fetchedCount: Int { settings[Self.limit] + 1 }

    /// Formats one line per item, beginning with a path that other commands accept. Another user's
    /// item is named by its ID.
    private func lines(for items: [API.Item]) throws -> [String] {
        guard !items.isEmpty else { return [] }
        let ownDrive = try client.item(at: "/").id.prefix { $0 != "-" } + "-"
        return try items.map { item in
            let path = item.path ?? item.name
            if !item.id.hasPrefix(ownDrive), item.path != nil,
                let team = try client.team(ofItem: item.id)
            {
                return Terminal.escaped("team:\(team)\(path)")
            }
            let owner = item.ownerName ?? item.owner
            return Terminal.escaped(
                item.id.hasPrefix(ownDrive)
                    ? path : "id:\(item.id)  \(path.dropFirst()) (owned by \(owner))")
        }
    }
}
