internal import Accounts
internal import Coding
internal import Cluster
internal import NativeClient
internal import Control
internal import Crypto
internal import JSON
internal import CommandLine
internal import Platform
internal import Schema
internal import World

/// Manage user accounts.
struct UserCommands: ConnectedCommands {
    static let user = Key(required: "user", .string, help: "The account's ID or name.")
    private static let name = Key(
        required: "name", .string, help: "Lowercase letters, digits, dots and hyphens.")
    private static let displayName = Key(
        optional: "display-name", .string,
        help: "The name that other users see. Defaults to the account name.",
        reach: .flag)
    private static let email = Key(
        optional: "email", .string, help: "The user's email address.", reach: .flag)
    private static let administrator = Key(
        optional: "administrator", .boolean, help: "Whether the account is an administrator.",
        reach: .flag)
    private static let auditor = Key(
        optional: "auditor", .boolean,
        help: "Whether the account may put any drive on legal hold, and then read all of it.",
        reach: .flag)
    private static let disableTwoFactor = Key(
        "disable-two-factor", .boolean, default: false,
        help: "Turn off two-factor authentication, for a user who has lost the authenticator app "
            + "and the recovery codes. Their sessions end.",
        reach: .flag)
    private static let quota = Key(
        optional: "quota", .byteCount(0...1 << 60),
        help: "The storage quota. Defaults to the setting `account.quota`.", reach: .flag)

    private static let rateLimit = Key(
        optional: "rate-limit", .string,
        help: "Requests per minute on each node; 0 for no limit, or `default` to follow the "
            + "setting `requests.per-minute-account`.", reach: .flag)
    static let page = Key(
        optional: "web-url", .string,
        help: "The URL of the web page, such as https://cairn.example.org. Defaults to the "
            + "setting `cluster.url`, or else to the first gateway.", reach: .flag)

    private static let data = Key(
        required: "data", .path, help: "The data folder of a running node on this machine.",
        reach: .flag)
    private static let tokenNumber = Key(
        optional: "token-number", .integer(1...Int.max),
        help: "The token's ID, from `cairn admin user token list`.", reach: .flag)

    static let command: AdminCLICommand = {
        let about = HelpSection(
            "Account", [displayName, email, administrator, quota, Terminal.dryRun])
        let changing = [AdminCommands.how, ClusterConnectionFlags.section]
        return Command(
            group: "user", summary: "Manage user accounts.",
            commands: [
                Command(
                    "list", summary: "List the accounts.",
                    examples: ["cairn admin user list"],
                    sections: [ClusterConnectionFlags.section],
                    action: perform { try await $0.list() }),
                Command(
                    "show", summary: "Show an account's details.",
                    examples: ["cairn admin user show anna"], arguments: [user],
                    sections: [ClusterConnectionFlags.section],
                    action: perform { try await $0.describe() }),
                Command(
                    "create", summary: "Create an account, and print a link for its first login.",
                    examples: ["cairn admin user create anna --email anna@example.org"],
                    arguments: [name],
                    sections: [
                        about, HelpSection("Login", [page]), HelpSection("Drive", [RegionFlag.key]),
                        ClusterConnectionFlags.section,
                    ],
                    action: perform { try await $0.add() }),
                Command(
                    "set", summary: "Change an account's quota, name, address or role.",
                    examples: ["cairn admin user set anna --quota 100GB"], arguments: [user],
                    sections: [
                        about, HelpSection("Login", [disableTwoFactor, rateLimit]),
                        HelpSection("Legal holds", [auditor]),
                        ClusterConnectionFlags.section,
                    ], action: perform { try await $0.set() }),
                Command(
                    "disable", summary: "Disable an account, and revoke its sessions and tokens.",
                    examples: ["cairn admin user disable anna"], arguments: [user],
                    sections: changing,
                    asksBecauseIt: "revokes the account's sessions, tokens and keys",
                    action: perform { try await $0.set(.disabled, "is disabled") }),
                Command(
                    "enable", summary: "Enable a disabled account.",
                    examples: ["cairn admin user enable anna"], arguments: [user],
                    sections: changing, action: perform { try await $0.set(.active, "is enabled") }),
                ContainCommand.command,
                Command(
                    "delete", summary: "Permanently delete an account and its files.",
                    examples: ["cairn admin user delete anna"],
                    arguments: [user],
                    sections: [
                        HelpSection("Options", [Terminal.dryRun, Terminal.yes]),
                        HelpSection("Keeping the files", [toTeam, manager]),
                        ClusterConnectionFlags.section,
                    ], action: perform { try await $0.remove() }),
                tokenCommand,
                Command(
                    "reset-password",
                    summary: "Create a password reset link.",
                    discussion:
                        "Every other way into the account is closed at once, admin tokens included.",
                    examples: ["cairn admin user reset-password anna"],
                    arguments: [user],
                    sections: [
                        HelpSection("Options", [page, Terminal.dryRun]),
                        ClusterConnectionFlags.section,
                    ], action: perform { try await $0.resetPassword() }),
                Command(
                    "recover",
                    summary: "Create an admin token when all are lost.",
                    discussion: "Run this on the machine of a running node with the metadata role, "
                        + "as the owner of its data folder.",
                    examples: [
                        Example(
                            "sudo cairn admin user recover admin --data /var/lib/cairn/data",
                            "Recover access to a node of the Debian package.")
                    ], arguments: [user],
                    sections: [
                        AdminCommands.how,
                        HelpSection(
                            "Cluster",
                            [
                                data, ClusterConnectionFlags.address,
                                ClusterConnectionFlags.timeout, Terminal.json,
                            ]),
                    ], action: AdminAction { try await Self(recovering: $0, with: $1).recover() }),
            ] + ErasureCommands.commands)
    }()

    private static let tokenCommand = AdminCLICommand(
        group: "token", summary: "Manage an account's sessions, tokens and keys.",
        commands: [
            Command(
                "revoke", summary: "Revoke all of an account's sessions, tokens and keys.",
                discussion: "`--token-number` revokes a single one.",
                examples: ["cairn admin user token revoke anna"],
                arguments: [user],
                sections: [
                    HelpSection("Options", [tokenNumber, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], asksBecauseIt: "permanently revokes credentials of the account",
                action: perform { try await $0.revoke() }),
            Command(
                "create", summary: "Create an admin token for an administrator.",
                examples: ["cairn admin user token create admin"], arguments: [user],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.makeToken(for: $0.named().account) }),
            Command(
                "list", summary: "List every way into an account.",
                examples: ["cairn admin user token list anna"], arguments: [user],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.listTokens() }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    init(admin: AdminCommands) {
        self.admin = admin
    }

    /// Connects as the owner of a node's folder, without an administrator's token.
    init(recovering settings: Settings, with folders: any NodeDataFolders) throws {
        let owner = try folders.ownersToken(in: settings[Self.data])
        admin = AdminCommands(settings, try ClusterConnection(settings, as: owner))
    }

    func named() async throws -> AccountAnswer {
        let word = settings[Self.user]
        let query = UInt64(word).map { AccountQuery(account: $0) } ?? AccountQuery(name: word)
        let found = try await admin.cluster.ask(query)
        return found
    }

    /// All accounts, or the members of a group.
    func accounts(in group: UInt64? = nil) async throws -> [AccountInfo] {
        guard let group else {
            return try await admin.cluster.all(\.accounts, \.hasMore) {
                AccountsQuery(after: $0?.account ?? 0, countMax: 1_000)
            }
        }
        return try await admin.cluster.all(\.accounts, \.hasMore) {
            MembersQuery(group: group, after: $0?.account ?? 0, countMax: 1_000)
        }
    }

    private func list() async throws {
        let accounts = try await accounts().filter { $0.row.team == nil }
        let regions = try await admin.cluster.regions()
        let columns = ["account", "name", "status", "administrator", "email", "created"]
        var table = Table(columns + (regions.regions.isEmpty ? [] : ["region"]))
        for item in accounts {
            let cells = [
                "\(item.account)", item.row.name,
                item.row.isContained ? "contained" : "\(item.row.status)",
                item.row.isAdministrator ? "yes" : "", item.row.email ?? "", date(item.row.created),
            ]
            table.add(cells + (item.region(in: regions).map { [$0] } ?? []))
        }
        admin.say(table.text, JSONValue(.array(accounts.map { $0.json(regions) })))
    }

    private func describe() async throws {
        let found = try await named()
        let regions = try await admin.cluster.regions()
        guard case .object(var members) = found.account.json(regions).content else { return }
        members.append(JSONMember("quota", JSONValue(number(found.byteCountMax))))
        members.append(
            JSONMember(
                "groups", JSONValue(array(found.groups.map { JSONValue(number($0.group)) }))))
        members.append(
            JSONMember(
                "locked_until",
                JSONValue(found.lockedUntil.map { .string(date($0)) } ?? .null)))
        let value = JSONValue(.object(members))
        admin.say(value.indentedText, value)
    }

    private func add() async throws {
        let name = settings[Self.name]
        let page = try await pageAddress()
        let password = try TemporaryPassword.draw(at: try await admin.cluster.time())
        let create = CreateAccount(
            name: name, displayName: settings[Self.displayName] ?? name,
            email: settings[Self.email], isAdministrator: settings[Self.administrator] ?? false,
            password: try PasswordHash.make(password, isTemporary: true),
            byteCountMax: settings[Self.quota].map { UInt64($0) },
            region: try await RegionFlag.region(settings, admin.cluster))
        guard let answer = try await admin.change(.createAccount(create), "create account \(name)")
        else { return }
        await say(password, of: answer.number ?? 0, at: page, "Created the account \(name).")
    }

    /// Prints the password for the first login, and mails its link if the account has an address.
    func say(
        _ password: String, of account: UInt64, at page: String?, _ text: String
    ) async {
        let address = await MailCommands(admin: admin).sendLoginLink(with: password, to: account)
        let end = date(TemporaryPassword.end(of: password))
        let link = page.map { LoginLink(account: account, password: password).address(at: $0) }
        var text = "\(text)\n\n"
        if let link {
            text += address.map { "A mail to \($0) will have" } ?? "Send the user"
            text += " this link, where they set their password. It works once, until \(end):\n\n"
            text += "    \(link)\n\n"
        }
        text += "Without a browser, they can run `cairn login` with this temporary password:\n\n"
        text += "    \(password)"
        let authority = admin.cluster.authority
        if let fingerprint = unsafe Digest(copying: authority.span.bytes) {
            text += "\n\nThe fingerprint of the cluster's certificate authority is:\n\n"
            text += "    \(fingerprint.hex)"
        }
        admin.say(
            text,
            object([
                ("account", identifier(account)), ("login_link", link.map { .string($0) } ?? .null),
                ("password", .string(password)), ("expires", .string(end)),
                ("mailed_to", address.map { .string($0) } ?? .null),
            ]))
    }

    /// The address of the cluster's web page. Nil if no node has announced one yet.
    func pageAddress() async throws -> String? {
        if let page = settings[Self.page] {
            return page.hasSuffix("/") ? String(page.dropLast()) : page
        }
        if case .settings(let all) = try await admin.cluster.control(.settings(SettingsQuery())),
            let url = WebOrigin(all[.clusterURL])
        {
            return url.description
        }
        return try await admin.cluster.nodes().first { $0.row.state == .active }
            .flatMap(\.row.httpAddress).map { "https://\($0)" }
    }

    private func resetPassword() async throws {
        let found = try await named().account
        let page = try await pageAddress()
        let password = try TemporaryPassword.draw(at: try await admin.cluster.time())
        let set = SetPassword(
            account: found.account, revision: found.row.revision,
            password: try PasswordHash.make(password, isTemporary: true), revokesTokens: true)
        let step =
            "\(found.row.name) gets a new password, and every other way in is closed"
        guard try await admin.change(.setPassword(set), step) != nil else { return }
        await say(
            password, of: found.account, at: page,
            "Reset the password of \(found.row.name)."
                + (found.row.hasSecondFactor
                    ? " Its second factor stays; if that is lost or an intruder's, run `cairn admin user set \(found.row.name) --disable-two-factor`."
                    : ""))
    }

    private func set() async throws {
        let found = try await named().account
        let rate = settings[Self.rateLimit]
        guard rate.map({ $0 == "default" || UInt32($0) != nil }) ?? true else {
            throw UsageError(description: "--rate-limit must be a number, or `default`")
        }
        let update = UpdateAccount(
            account: found.account, revision: found.row.revision,
            displayName: settings[Self.displayName], email: settings[Self.email],
            isAdministrator: settings[Self.administrator], isAuditor: settings[Self.auditor],
            byteCountMax: settings[Self.quota].map { UInt64($0) },
            requestsPerMinute: rate.flatMap { UInt32($0) },
            hasDefaultRate: rate == "default" ? true : nil)
        let isEmpty = update == UpdateAccount(account: found.account, revision: found.row.revision)
        guard isEmpty == settings[Self.disableTwoFactor] else {
            throw UsageError(
                description: isEmpty
                    ? "say what to change, such as --quota 100GB"
                    : "give --disable-two-factor without other changes")
        }
        guard isEmpty else {
            return try await change(found, by: .updateAccount(update), "is changed")
        }
        let remove = SetSecondFactor(account: found.account, revision: found.row.revision)
        try await change(
            found, by: .setSecondFactor(remove), "no longer uses two-factor authentication")
    }

    func set(_ status: AccountStatus, _ text: String) async throws {
        let found = try await named().account
        if status == .deleted, !settings.isDryRun {
            try settings.confirm("permanently deletes the account \(found.row.name) and its files")
        }
        let set = SetAccountStatus(
            account: found.account, revision: found.row.revision, status: status)
        var text = text
        if status == .active, found.row.isContained {
            text += ", which ends its containment. To give it a new password, run "
            text += "`cairn admin user reset-password \(found.row.name)`"
        }
        try await change(found, by: .setAccountStatus(set), text)
    }

    private func revoke() async throws {
        let found = try await named().account
        if let number = settings[Self.tokenNumber] {
            let revoke = RevokeAccountToken(account: found.account, token: UInt64(number))
            return try await change(
                found, by: .revokeAccountToken(revoke), "no longer has token \(number)")
        }
        let revoke = RevokeSessions(account: found.account)
        try await change(found, by: .revokeSessions(revoke), "is logged out everywhere")
    }

    private func listTokens() async throws {
        let owner = try await named()
        let account = owner.account.account
        let query = AccountTokensQuery(account: account, wantsLogins: true)
        let answer = try await admin.cluster.ask(query)
        var table = Table(["token", "kind", "name", "created", "expires", "from"])
        for login in answer.logins {
            table.add(["", "\(login.kind)", login.name, login.created.map(date) ?? "", "", ""])
        }
        for item in answer.tokens {
            table.add([
                "\(item.token)", "\(item.row.kind)", item.row.name, date(item.row.created),
                item.row.lacksSecondFactor(of: owner)
                    ? "blocked: no second factor" : item.row.expires.map(date) ?? "never",
                item.row.origin ?? "",
            ])
        }
        admin.say(
            table.text,
            JSONValue(
                array(
                    answer.logins.map {
                        object([("kind", .string("\($0.kind)")), ("name", .string($0.name))])
                    }
                        + answer.tokens.map { item in
                            object([
                                ("token", number(item.token)),
                                ("kind", .string("\(item.row.kind)")),
                                ("name", .string(item.row.name)),
                                ("created", .string(date(item.row.created))),
                                ("expires", item.row.expires.map { .string(date($0)) } ?? .null),
                                ("is_read_only", .boolean(item.row.isReadOnly)),
                                ("origin", item.row.origin.map { .string($0) } ?? .null),
                            ])
                        })))
    }

    private func change(
        _ account: AccountInfo, by command: ControlCommandBody, _ text: String
    ) async throws {
        let fact = "\(account.account) (\(account.row.name)) \(text)"
        guard let answer = try await admin.change(command, "account \(fact)") else { return }
        admin.say(
            "Account \(fact).",
            object([
                ("account", identifier(account.account)), ("done", .boolean(true)),
                ("revision", answer.revision.map { number($0) } ?? .null),
            ]))
    }

    /// Recovers an administrator's account. Without a token no account can be looked up, so the
    /// node's error message has to explain any failure.
    private func recover() async throws {
        let word = settings[Self.user]
        let found = try await accounts().filter { account in
            account.row.isAdministrator && account.row.status == .active
        }
        guard let account = found.first(where: { $0.row.name == word }) else {
            throw AdminCommands.Refused(
                description: "\(word) is not an active administrator; choose one of: "
                    + found.map(\.row.name).joined(separator: ", "))
        }
        try await makeToken(for: account)
    }

    private func makeToken(for found: AccountInfo) async throws {
        guard found.row.status == .active else {
            throw AdminCommands.Refused(
                description:
                    "account \(found.account) is \(found.row.status), so it can't use a token; "
                    + "`cairn admin user list` shows the active accounts")
        }
        guard found.row.isAdministrator else {
            throw AdminCommands.Refused(
                description: "account \(found.account) is not an administrator; make it one with "
                    + "`cairn admin user set \(found.row.name) --administrator`, or choose "
                    + "another")
        }
        let secret = try Secrets.draw(byteCount: AccessToken.secretByteCount)
        let token = AccessToken(
            .admin, authority: admin.cluster.authority, account: found.account, secret: secret
        ).text
        let create = ControlCommandBody.administratorToken(
            secret, of: found.account, "cairn admin user token create")
        guard try await admin.change(create, "create an admin token for \(found.row.name)") != nil
        else {
            return
        }
        admin.say(
            "The token of \(found.row.name), which is shown only this once:\n\n    \(token)",
            object([("account", identifier(found.account)), ("token", .string(token))]))
    }
}

extension AccountInfo {
    private var identity: JSONValue.Content {
        guard let identity = row.identity else { return .null }
        return object([
            ("issuer", .string(identity.issuer)), ("subject", .string(identity.subject)),
        ]).content
    }

    /// Nil if the cluster has only the default region.
    fileprivate func region(in table: RegionTable) -> String? {
        table.regions.isEmpty ? nil : table.name(of: table.region(ofAccount: account))
    }

    fileprivate func json(_ regions: RegionTable) -> JSONValue {
        var members: [(String, JSONValue.Content)] = [
            ("account", identifier(account)), ("name", .string(row.name)),
            ("display_name", .string(row.displayName)),
            ("email", row.email.map { .string($0) } ?? .null), ("status", .string("\(row.status)")),
            ("is_administrator", .boolean(row.isAdministrator)),
            ("is_auditor", .boolean(row.isAuditor == true)),
            ("has_second_factor", .boolean(row.hasSecondFactor)),
            ("sso_identity", identity),
            ("requests_per_minute", row.requestsPerMinute.map { number($0) } ?? .null),
            ("created", .string(date(row.created))), ("revision", number(row.revision)),
        ]
        if let name = region(in: regions) { members.append(("region", .string(name))) }
        return object(members)
    }
}
