internal import APIModel
internal import Accounts
internal import Cluster
internal import NativeClient
internal import Crypto
internal import JSON
internal import CommandLine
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

    private static let toTeam = Key(
        optional: "to-team", .string,
        help: "Keep the drive as a new team drive with this name. Its IDs, shares and links stay.",
        reach: .flag)
    private static let manager = Key(
        optional: "manager", .string, help: "The user who manages the new team drive.", reach: .flag
    )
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
                        about, HelpSection("Drive", [RegionFlag.key]),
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
                    action: perform { try await $0.set(.disabled) }),
                Command(
                    "enable", summary: "Enable a disabled account.",
                    examples: ["cairn admin user enable anna"], arguments: [user],
                    sections: changing, action: perform { try await $0.set(.active) }),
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
                    sections: changing, action: perform { try await $0.resetPassword() }),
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
                action: perform { try await $0.makeToken() }),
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

    private var user: String { settings[Self.user] }

    private func list() async throws {
        let accounts = try await admin.list(API.ListAccounts())
        let hasRegions = accounts.contains { $0.region != nil }
        let columns = ["account", "name", "status", "administrator", "email", "used", "created"]
        var table = Table(columns + (hasRegions ? ["region"] : []))
        for account in accounts {
            let cells = [
                account.id, account.name, account.statusText, account.isAdministrator ? "yes" : "",
                account.email ?? "", account.usedText, account.created.text,
            ]
            table.add(cells + (hasRegions ? [account.region ?? ""] : []))
        }
        admin.say(table.text, accounts.json)
    }

    private func describe() async throws {
        let account = try await admin.call(API.GetAccount { $0.user = user })
        let groups = try await admin.call(API.ListGroups()).items.filter {
            account.groups.contains($0.id)
        }
        let roles =
            [account.isAdministrator ? "administrator" : "user"]
            + (account.isAuditor ? ["auditor"] : [])
        let facts: [(String, String?)] = [
            ("Account", account.id), ("Name", account.name), ("Display name", account.displayName),
            ("Email", account.email), ("Status", account.statusText),
            ("Locked until", account.lockedUntil?.text), ("Role", roles.joined(separator: ", ")),
            ("Two-factor", account.hasTwoFactor ? "on" : "off"),
            ("SSO subject", account.providerSubject),
            ("Groups", groups.isEmpty ? nil : groups.map(\.name).joined(separator: ", ")),
            ("Storage", "\(account.usedText) of \(shortByteCount(UInt64(account.effectiveQuota)))"),
            ("Rate limit", account.requestsPerMinute.map { $0 == 0 ? "none" : "\($0) a minute" }),
            ("Region", account.region), ("Created", account.created.text),
        ]
        var table = Table()
        for case (let title, let value?) in facts { table.add([title + ":", value]) }
        admin.say(table.text, account.json)
    }

    private func add() async throws {
        let create = API.CreateAccount {
            ($0.name, $0.displayName, $0.email) = (
                settings[Self.name], settings[Self.displayName], settings[Self.email]
            )
            $0.isAdministrator = settings[Self.administrator] ?? false
            ($0.quota, $0.region) = (settings[Self.quota], settings[RegionFlag.key])
        }
        guard let invitation = try await admin.change(create, "create account \(create.name)")
        else { return }
        say(invitation, "Created the account \(create.name).")
    }

    /// Prints the link and the password for the first login.
    func say(_ invitation: API.Invitation, _ fact: String) {
        if let error = invitation.mailError {
            Terminal.say("The link couldn't be mailed: \(error)\n")
        }
        var text = "\(fact)\n\n"
        if let link = invitation.loginLink {
            text += invitation.mailedTo.map { "A mail to \($0) will have" } ?? "Send the user"
            text +=
                " this link, where they set their password. It works once, until \(invitation.expires?.text ?? ""):\n\n"
            text += "    \(link)\n\n"
        }
        text += "Without a browser, they can run `cairn login` with this temporary password:\n\n"
        text += "    \(invitation.password ?? "")\n\n"
        text += "The fingerprint of the cluster's certificate authority is:\n\n"
        admin.say(text + "    \(Digest(array: admin.cluster.authority).hex)", invitation.json)
    }

    private func resetPassword() async throws {
        let account = try await admin.call(API.GetAccount { $0.user = user })
        let reset = API.UpdateAccount { ($0.user, $0.resetsPassword) = (account.id, true) }
        let step = "\(account.name) gets a new password, and every other way in is closed"
        guard let invitation = try await admin.change(reset, step) else { return }
        let advice =
            " Its second factor stays; if that is lost or an intruder's, run `cairn admin user set "
            + "\(account.name) --disable-two-factor`."
        say(
            invitation,
            "Reset the password of \(account.name)." + (account.hasTwoFactor ? advice : ""))
    }

    private func set() async throws {
        let rate = settings[Self.rateLimit]
        guard rate.map({ $0 == "default" || UInt32($0) != nil }) ?? true else {
            throw UsageError(description: "--rate-limit must be a number, or `default`")
        }
        let update = API.UpdateAccount {
            ($0.user, $0.displayName, $0.email) = (
                user, settings[Self.displayName], settings[Self.email]
            )
            ($0.isAdministrator, $0.isAuditor) = (
                settings[Self.administrator], settings[Self.auditor]
            )
            $0.quota = settings[Self.quota].map { .some($0) }
            $0.requestsPerMinute = rate.map { Int($0) }
        }
        switch (update.body.text == API.UpdateAccount().body.text, settings[Self.disableTwoFactor])
        {
        case (false, false): try await admin.apply(update, "account \(user) is changed")
        case (true, true):
            try await admin.apply(
                API.DisableAccountTwoFactor { $0.user = user },
                "\(user) no longer uses two-factor authentication")
        case (true, false):
            throw UsageError(description: "say what to change, such as --quota 100GB")
        case (false, true):
            throw UsageError(description: "give --disable-two-factor without other changes")
        }
    }

    private func set(_ status: API.Account.Status) async throws {
        var fact = "account \(user) is \(status == .active ? "enabled" : "disabled")"
        if status == .active,
            try await admin.call(API.GetAccount { $0.user = user }).isContained == true
        {
            fact += ", which ends its containment. To give it a new password, run "
            fact += "`cairn admin user reset-password \(user)`"
        }
        try await admin.apply(API.UpdateAccount { ($0.user, $0.status) = (user, status) }, fact)
    }

    private func remove() async throws {
        switch (settings[Self.toTeam], settings[Self.manager]) {
        case (nil, nil):
            let delete = API.DeleteAccount { $0.user = user }
            try await admin.confirm(delete, "permanently deletes the account \(user) and its files")
            try await admin.apply(delete, "account \(user) is deleted")
        case (let team?, let manager?):
            let convert = API.ConvertAccountToTeam {
                ($0.user, $0.team, $0.manager) = (user, team, manager)
            }
            try await admin.confirm(
                convert,
                "permanently removes the account \(user), and gives its drive to \(manager)")
            try await admin.apply(
                convert,
                "\(user) is removed, and in a few seconds \(manager) can open the drive as team:\(team)"
            )
        default:
            throw UsageError(
                description:
                    "--to-team and --manager go together; name the new team and its manager")
        }
    }

    private func revoke() async throws {
        let revoke = API.RevokeAccountCredentials {
            ($0.user, $0.token) = (user, settings[Self.tokenNumber])
        }
        try await admin.apply(
            revoke,
            revoke.token.map { "\(user) no longer has token \($0)" }
                ?? "\(user) is logged out everywhere")
    }

    private func listTokens() async throws {
        let tokens = try await admin.call(API.ListAccountCredentials { $0.user = user }).items
        var table = Table(["token", "kind", "name", "created", "expires", "from"])
        for token in tokens {
            table.add([
                token.id, token.kind.rawValue, token.name, token.created?.text ?? "",
                token.isBlocked ? "blocked: no second factor" : token.expires?.text ?? "never",
                token.address ?? "",
            ])
        }
        admin.say(table.text, tokens.json)
    }

    // MARK: Admin tokens
    //
    // The secret never leaves this machine, and `recover` must work while nobody can log in. So
    // these commands go straight to the control group.

    private func makeToken() async throws {
        let query = UInt64(user).map { AccountQuery(account: $0) } ?? AccountQuery(name: user)
        try await makeToken(for: admin.cluster.ask(query).account)
    }

    /// Recovers an administrator's account. Without a token no account can be looked up, so the
    /// node's error message has to explain any failure.
    private func recover() async throws {
        let word = settings[Self.user]
        let found = try await admin.cluster.allAccounts().filter { account in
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

extension API.Account {
    fileprivate var statusText: String { isContained == true ? "contained" : status.rawValue }
    fileprivate var usedText: String { used.map { shortByteCount(UInt64($0)) } ?? "unknown" }
}
