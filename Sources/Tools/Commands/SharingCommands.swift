internal import Client
internal import CommandLine
internal import JSON
internal import Platform
internal import World

/// Commands for shares, public links and search.
struct SharingCommands {
    private static let with = Key(
        optional: "with", .list(of: .string),
        help: "The users to share with, or group:NAME or domain:NAME.", reach: .flag)
    private static let permission = Key(
        "permission", .choice("PERMISSION"), default: Permission.read,
        help: "The access to grant. With upload, a link accepts files and shows none.", reach: .flag
    )
    private static let expires = Key(
        optional: "expires", .time,
        help: "When the access expires: in 12h or 7d, or at the end of a day such as 2027-01-31.",
        reach: .flag)
    private static let revoke = Key(
        optional: "revoke", .list(of: .string),
        help:
            "Remove shares: a user, group:NAME, domain:NAME, a share's ID, or `link` for all links.",
        reach: .flag)
    private static let linkPassword = Key(
        optional: "password", .string, help: "Require this password to open the link.",
        reach: .flag,
        isSecret: true)
    private static let downloads = Key(
        optional: "max-downloads", .integer(1...1_000_000), help: "Limit the number of downloads.",
        reach: .flag)
    private static let byMe = Key(flag: "by-me", help: "List what you share with others instead.")
    private static let words = Key(
        required: "word", .list(of: .string, allowsDuplicates: true),
        help: "Words in the name, or their beginnings.")
    private static let limit = Key(
        "limit", .integer(1...1_000_000), default: 50, help: "The maximum number of results.",
        reach: .flag)

    private enum Permission: String, CaseIterable, Sendable {
        case read, comment, write, owner, none, upload
    }

    static let commands =
        [searchCommand.listed(under: "File commands")]
        + sharingCommands.map { $0.listed(under: "Sharing commands") }

    private static let searchCommand = Command<CommandAction>(
        "search", summary: "Search for files and folders by name.", arguments: [words],
        sections: [HelpSection("Options", [limit]), FileCommands.connection],
        action: CommandAction { try SharingCommands($0).search() })

    private static let sharingCommands: [Command<CommandAction>] = [
        Command(
            "share", summary: "Share a file or folder, or show who has access to it.",
            examples: [
                Example(
                    "cairn share /photos --with bob,group:family --permission write",
                    "Lets a user and a group edit the folder."),
                Example("cairn share /photos", "Shows who has access."),
                Example("cairn share /photos --revoke bob", "Removes bob's share."),
            ], arguments: [FileCommands.one],
            sections: [
                HelpSection("Options", [with, permission, expires, revoke]),
                FileCommands.connection,
            ],
            action: CommandAction { try SharingCommands($0).share() }),
        Command(
            "link", summary: "Create a public link, which works without an account.",
            examples: [Example("cairn link /photos --expires 7d", "Prints the link's address.")],
            arguments: [FileCommands.one],
            sections: [
                HelpSection("Options", [permission, expires, linkPassword, downloads]),
                FileCommands.connection,
            ],
            action: CommandAction { try SharingCommands($0).makeLink() }),
        Command(
            "shared", summary: "List what others share with you, or you with them.",
            discussion:
                "The paths in the list work in other commands, as in `cairn get anna:photos`.",
            sections: [HelpSection("Options", [byMe]), FileCommands.connection],
            action: CommandAction { try SharingCommands($0).listShares() }),
    ]

    private let settings: Settings
    private let client: APIClient

    init(_ settings: Settings) throws {
        self.settings = settings
        client = try APIClient(FileCommands.login(settings))
        client.refreshGateways()
    }

    func share() throws {
        let path = settings[FileCommands.one]
        try FileCommandError.cannot("manage the shares of \"\(path)\"") {
            try share(client.item(at: path))
        }
    }

    func makeLink() throws {
        let path = settings[FileCommands.one]
        try FileCommandError.cannot("create a link to \"\(path)\"") {
            try makeLink(to: client.item(at: path))
        }
    }

    func listShares() throws { try settings[Self.byMe] ? listSharedByMe() : listShared() }

    private var expiry: String? {
        settings[Self.expires]?.expiry(from: SystemClock.shared.wallTime()).text
    }

    /// Revokes the item's shares with `names`. Revokes nothing if any name lacks a direct share.
    private func revokeShares(_ names: [String], on item: RemoteItem) throws {
        let shares = try client.ask("GET", "shares?resource_id=\(item.id)")["items"]?.items ?? []
        var ids: Set<String> = []
        for name in names {
            var found = shares.filter {
                $0["name"]?.string == name || $0["share_id"]?.string == name
            }
            if found.isEmpty, name == "link" {
                found = shares.filter { $0["kind"]?.string == name }
            }
            let own = found.filter { $0["resource_id"]?.string == item.id }
            guard !own.isEmpty else {
                let folder = found.first?["resource_name"]?.string
                throw FileCommandError(
                    folder.map {
                        "the share for \(name) is on the folder \"\($0)\"; revoke it there"
                    }
                        ?? "there is no share for \(name); `cairn share PATH` lists the shares")
            }
            ids.formUnion(own.compactMap { $0["share_id"]?.string })
        }
        for id in ids.sorted() { try client.ask("DELETE", "shares/\(id)") }
    }

    private func share(_ item: RemoteItem) throws {
        if let names = settings[Self.revoke] { try revokeShares(names, on: item) }
        if let names = settings[Self.with] {
            var body: [(String, JSONValue.Content)] = [
                ("resource_id", .string(item.id)),
                ("share_with", array(names.map { JSONValue(.string($0)) })),
                ("permission", .string(settings[Self.permission].rawValue)),
            ]
            if let expiry { body.append(("expiry", .string(expiry))) }
            _ = try client.ask("POST", "shares", object(body))
        }
        let answer = try client.ask("GET", "shares?resource_id=\(item.id)")
        var table = Table(["who", "permission", "shared item", "expires", "id"])
        table.add([answer["owner"]?["name"]?.string ?? "?", "owner", item.name, "", ""])
        for share in answer["items"]?.items ?? [] {
            table.add([
                share["name"]?.string ?? "?", share["permission"]?.string ?? "?",
                share["resource_name"]?.string ?? "-",
                secondsText(share["expires_at"]?.string ?? ""),
                share["share_id"]?.string ?? "",
            ])
        }
        settings.say(table.text, answer)
    }

    private func makeLink(to item: RemoteItem) throws {
        var body: [(String, JSONValue.Content)] = [
            ("resource_id", .string(item.id)),
            ("permission", .string(settings[Self.permission].rawValue)),
        ]
        if let expiry { body.append(("expiry", .string(expiry))) }
        if let password = settings[Self.linkPassword] {
            body.append(("password", .string(password)))
        }
        if let count = settings[Self.downloads] { body.append(("download_limit", number(count))) }
        let answer = try client.ask("POST", "shares/public", object(body))
        settings.say(Terminal.escaped(answer["share_link"]?.string ?? ""), answer)
    }

    private func listShared() throws {
        let items = try client.sharedItems()
        let paths = items.map { "\($0.json["shared_by_user"]?.string ?? "?"):\($0.name)" }
        var table = Table(["path", "permission", "expires", "id"])
        var json: [JSONValue] = []
        for (item, named) in zip(items, paths) {
            let path = paths.count(where: { $0 == named }) == 1 ? named : "id:\(item.id)"
            table.add([
                named + (item.isFolder ? "/" : ""), item.json["permission"]?.string ?? "?",
                secondsText(item.json["expires_at"]?.string ?? ""), "id:\(item.id)",
            ])
            json.append(item.answer(adding: "full_path", path))
        }
        settings.say(table.text, object([("items", array(json))]))
    }

    private func listSharedByMe() throws {
        var items: [JSONValue] = []
        var cursor: String? = ""
        while let page = cursor {
            let answer = try client.ask("GET", "shared-by-me?limit=1000&cursor=\(page)")
            items += answer["items"]?.items ?? []
            cursor = answer["cursor"]?.string
        }
        var table = Table(["name", "who", "permission", "expires", "id"])
        for item in items {
            for share in item["shares"]?.items ?? [] {
                table.add([
                    item["name"]?.string ?? "?", share["name"]?.string ?? "?",
                    share["permission"]?.string ?? "?",
                    secondsText(share["expires_at"]?.string ?? ""),
                    share["share_id"]?.string ?? "",
                ])
            }
        }
        settings.say(table.text, object([("items", array(items))]))
    }

    func search() throws {
        let words = settings[Self.words].joined(separator: " ")
        let limit = settings[Self.limit]
        var results: [JSONValue] = []
        var cursor: String?
        // Fetch one result beyond the limit, to detect whether there are more.
        repeat {
            let count = min(1_000, limit + 1 - results.count)
            let page = try client.search(for: words, limit: count, cursor: cursor)
            results += page["results"]?.items ?? []
            cursor = page["cursor"]?.string
        } while cursor != nil && results.count <= limit
        let hasMore = results.count > limit
        results = Array(results.prefix(limit))
        let lines = results.map { item -> String in
            let folder = item["path"]?.string ?? "/"
            return Terminal.escaped(
                (folder == "/" ? "" : folder) + "/" + (item["name"]?.string ?? "?"))
        }
        settings.say(
            lines.joined(separator: "\n"),
            object([("results", array(results)), ("has_more", .boolean(hasMore))]))
        if hasMore, !settings[Terminal.json] {
            Terminal.say("There are more than \(limit) results; add words, or raise --limit.\n")
        }
    }
}
