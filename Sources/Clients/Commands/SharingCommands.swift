internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import Platform
internal import World

/// Commands for shares and public links.
struct SharingCommands {
    private static let with = Key(
        optional: "with", .list(of: .string),
        help: "The users to share with, or group:NAME or domain:NAME.", reach: .flag)
    private static let permission = Key(
        optional: "permission", Kind<Permission>.choice("PERMISSION"),
        help: "The access to grant: read (viewer), comment (commenter), write (editor), owner or "
            + "none. With upload, a link accepts files and shows none. New shares and links get read, "
            + "and an existing share keeps its permission.", reach: .flag
    )
    private static let expires = Key(
        optional: "expires", .time,
        help: "When the access expires: in 12h or 7d, or at the end of a day such as 2027-01-31.",
        reach: .flag)
    private static let forever = Key(flag: "forever", help: "Remove the expiry of a share.")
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
        optional: "max-downloads", .integer(1...1_000_000),
        help: "Limit the number of downloads. Each file of a folder counts as one.",
        reach: .flag)
    private static let uploadSize = Key(
        optional: "max-upload-size", .byteCount(1...Int.max),
        help: "Limit the bytes of all uploads together. The default is half of the drive's quota, "
            + "and at most 10 GB.", reach: .flag)
    private static let uploads = Key(
        optional: "max-uploads", .integer(1...1_000_000_000),
        help: "Limit the number of uploaded files. The default is 10,000.", reach: .flag)
    private static let byMe = Key(flag: "by-me", help: "List the shares in your own drive instead.")

    private enum Permission: String, CaseIterable, Sendable {
        case read, viewer, comment, commenter, write, editor, owner, none, upload

        var value: API.SharePermission {
            switch self {
            case .read, .viewer: .read
            case .comment, .commenter: .comment
            case .write, .editor: .write
            case .owner: .owner
            case .none: .denied
            case .upload: .upload
            }
        }
    }

    static let commands: [Command<CommandAction>] = [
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
                HelpSection("Options", [with, permission, expires, forever, revoke]),
                APITokenCommands.confirmation,
                FileCommands.connection,
            ],
            commands: [listCommand], action: CommandAction { try SharingCommands($0).share() }),
        Command(
            "link", summary: "Create a public link, which works without an account.",
            examples: [Example("cairn link /photos --expires 7d", "Prints the link's address.")],
            arguments: [FileCommands.remoteOrLocal],
            sections: [
                HelpSection(
                    "Options", [permission, expires, linkPassword, downloads, uploadSize, uploads]),
                FileCommands.connection,
            ],
            commands: [listLinksCommand, revokeLinkCommand],
            action: CommandAction(withLocalPaths: { try SharingCommands($0).makeLink($1) })),
    ]

    private static let listCommand = Command(
        "list", summary: "List what others share with you, or you with them.",
        discussion:
            "The paths in the list work in other commands, as in `cairn get anna:photos`.",
        examples: ["cairn share list --by-me"],
        sections: [HelpSection("Options", [byMe]), FileCommands.connection],
        action: CommandAction { try SharingCommands($0).listShares() })

    private static let listLinksCommand = Command(
        "list", summary: "List the links in your drive.",
        discussion:
            "`cairn team shares` lists those of a team, and `cairn share PATH` those of any item.",
        examples: ["cairn link list"],
        sections: [FileCommands.connection],
        action: CommandAction { try SharingCommands($0).listLinks() })

    private static let linkID = Key(
        required: "id", .string, help: "The link's id, from `cairn link list`.")
    private static let revokeLinkCommand = Command(
        "revoke", summary: "Revoke a link.",
        discussion: "`cairn share PATH --revoke link` revokes all links to a file or folder.",
        examples: ["cairn link revoke ID"], arguments: [linkID],
        sections: [FileCommands.connection],
        action: CommandAction { settings in
            try APITokenCommands(settings).call(API.RevokeShare { $0.id = settings[linkID] })
            settings.sayDone("Revoked the link.")
        })

    private let settings: Settings
    private let client: APIClient

    init(_ settings: Settings) throws {
        self.settings = settings
        client = try FileCommands.client(settings)
    }

    func share() throws {
        let path = settings[FileCommands.one]
        try FileCommandError.cannot("manage the shares of \"\(path)\"") {
            try share(client.item(at: path))
        }
    }

    func makeLink(_ findLocal: LocalItemFinder) throws {
        let path = settings[FileCommands.remoteOrLocal]
        try FileCommandError.cannot("create a link to \"\(path)\"") {
            try makeLink(to: FileCommands.item(settings, client, findLocal))
        }
    }

    func listShares() throws {
        try settings[Self.byMe]
            ? Self.list(client.list(API.ListSharedByMe()), settings) : listShared()
    }

    private func listLinks() throws {
        var items = try client.list(API.ListSharedByMe())
        for index in items.indices { items[index].shares.removeAll { $0.kind != .link } }
        Self.list(items.filter { !$0.shares.isEmpty }, settings)
    }

    private var expiry: WallTime? {
        settings[Self.expires]?.expiry(from: SystemClock.shared.wallTime())
    }

    /// Revokes the item's shares with `names`. Revokes nothing if any name lacks a direct share.
    private func revokeShares(_ names: [String], on item: RemoteItem) throws {
        let shares = try client.call(API.ListShares { $0.item = item.id }).items
        var ids: Set<String> = []
        for name in names {
            let found = try self.shares(for: name, among: shares)
            let own = found.filter { $0.item == item.id }
            guard !own.isEmpty else {
                throw FileCommandError(
                    found.first?.itemName.map {
                        "the share for \(name) is on the folder \"\($0)\"; revoke it there"
                    }
                        ?? "there is no share for \(name); `cairn share PATH` lists the shares")
            }
            ids.formUnion(own.map(\.id))
        }
        for id in ids.sorted() {
            try APITokenCommands(settings).call(API.RevokeShare { $0.id = id })
        }
    }

    /// Reads a name as `--with` does. A display name is the last resort, since anybody can choose any.
    private func shares(for text: String, among shares: [API.Share]) throws -> [API.Share] {
        if let share = shares.first(where: { $0.id == text }) { return [share] }
        let name = text.lowercased()
        let parts = name.split(separator: ":", maxSplits: 1).map(String.init)
        switch parts.count == 2 ? parts[0] : "" {
        case "user": return shares.filter { $0.user == parts[1] }
        case "group": return shares.filter { $0.kind == .group && $0.name == parts[1] }
        case "domain":
            return shares.filter { $0.kind == .domain && $0.name.hasSuffix(" " + parts[1]) }
        default: break
        }
        if name == "link" { return shares.filter { $0.kind == .link } }
        let users = try client.call(API.FindRecipients { $0.text = name }).users
        guard let user = users.first(where: { $0.name == name }) else {
            return shares.filter { $0.name == text }
        }
        return shares.filter { $0.user == user.id }
    }

    private func share(_ item: RemoteItem) throws {
        if expiry != nil, settings[Self.forever] {
            throw FileCommandError("use only one of --expires and --forever")
        }
        if settings[Self.with] == nil,
            settings[Self.permission] != nil || expiry != nil || settings[Self.forever]
        {
            throw FileCommandError("say with --with whose access to change")
        }
        if let names = settings[Self.revoke] { try revokeShares(names, on: item) }
        if let names = settings[Self.with] {
            try APITokenCommands(settings).call(
                API.CreateShares {
                    ($0.item, $0.recipients) = (item.id, names)
                    $0.permission = settings[Self.permission]?.value
                    if expiry != nil || settings[Self.forever] { $0.expires = .some(expiry) }
                })
        }
        // Users who have revoked their own access can't list the shares any more.
        if settings[Self.revoke] != nil, try client.itemIfExists(at: "id:\(item.id)") == nil {
            return settings.sayDone("You no longer have access.")
        }
        let access = try client.call(API.ListShares { $0.item = item.id })
        let hasLinks = access.items.contains { $0.url != nil }
        var table = Table(
            ["who", "permission", "shared item", "expires", "id"] + (hasLinks ? ["link"] : []))
        table.add([access.owner.name, "owner", item.name, "", ""] + (hasLinks ? [""] : []))
        for share in access.items {
            table.add(
                [
                    share.name, share.permission.label, share.itemName ?? "-",
                    share.expiryText, share.id,
                ] + (hasLinks ? [share.url ?? ""] : []))
        }
        settings.say(table.text, access.json)
        if access.isTruncated, !settings[Terminal.json] {
            Terminal.say("More shares are inherited; list those of the parent folder.\n")
        }
    }

    private func makeLink(to item: RemoteItem) throws {
        let link = try client.call(
            API.CreateLink {
                ($0.item, $0.expires) = (item.id, expiry)
                $0.permission = settings[Self.permission]?.value ?? .read
                $0.password = settings[Self.linkPassword]
                $0.downloadLimit = settings[Self.downloads]
                $0.uploadLimit = settings[Self.uploadSize]
                $0.uploadFileLimit = settings[Self.uploads]
            })
        settings.say(Terminal.escaped(link.url), link.json)
    }

    private func listShared() throws {
        let shares = try client.sharedItems()
        let paths = shares.map(\.path)
        let counts = Dictionary(paths.map { ($0, 1) }, uniquingKeysWith: +)
        var table = Table(["path", "permission", "expires", "id"])
        var json: [JSONValue] = []
        for (share, named) in zip(shares, paths) {
            table.add([
                named + (share.kind == .folder ? "/" : ""), share.permission.label,
                share.expires?.text ?? "", "id:\(share.id)",
            ])
            guard case .object(let members) = share.json.content else { continue }
            let path = counts[named] == 1 ? named : "id:\(share.id)"
            json.append(JSONValue(.object(members + [JSONMember("full_path", path.json)])))
        }
        settings.say(table.text, object([("items", array(json))]))
    }

    static func list(_ items: [API.OutgoingShare], _ settings: Settings) {
        var table = Table(["name", "who", "permission", "shared by", "expires", "id"])
        for shared in items {
            for share in shared.shares {
                let members = share.members.map { " (\($0.joined(separator: ", ")))" } ?? ""
                table.add([
                    shared.item.name, share.name + members, share.permission.label, share.grantedBy,
                    share.expiryText, share.id,
                ])
            }
        }
        settings.say(table.text, object([("items", items.json.content)]))
    }
}

extension API.SharePermission {
    /// The permission's name in the API, plus its name on the web page if that differs: `write
    /// (editor)`.
    var label: String { rawValue + (roleName.map { " (\($0))" } ?? "") }
}

extension API.Share {
    fileprivate var expiryText: String {
        if isEnded == true { return "ended" }
        if isDisabled == true { return "disabled" }
        if case let limit?? = downloadLimit, downloadCount ?? 0 >= limit { return "used up" }
        return blockedBy.map { "blocked by \($0)" } ?? expires?.text ?? ""
    }
}
