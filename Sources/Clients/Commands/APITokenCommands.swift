package import APIModel
internal import Client
package import CommandLine
internal import World

/// `cairn token`: manages the user's own API tokens and sessions.
package struct APITokenCommands {
    private static let name = Key(required: "name", .string, help: "What the token is for.")
    private static let id = Key(
        required: "id", .string, help: "An ID or a name from `cairn token list`.")
    private static let isForS3 = Key(flag: "s3", help: "Create an access key for S3 clients.")
    private static let isReadOnly = Key(flag: "read-only", help: "Allow no changes.")
    private static let isAdministrative = Key(
        flag: "admin",
        help: "Also read what an administrator or auditor may. Such a token lasts 90 days.")
    package static let confirmation = HelpSection(
        "Confirmation, if your login is more than ten minutes old",
        [LoginCommand.password, LoginCommand.code])

    static let command = Command<CommandAction>(
        group: "token", summary: "Manage your API tokens, S3 access keys and sessions.",
        commands: [
            Command(
                "create", summary: "Create an API token, or an access key for S3.",
                discussion:
                    "The token is printed once. Without --admin, it opens only files, and is "
                    + "valid until it is revoked. No token can change credentials or the cluster.",
                examples: [
                    Example(
                        "cairn token create backup --read-only",
                        "Prints a token for CAIRN_TOKEN."),
                    Example(
                        "cairn token create restic --s3",
                        "Prints the variables that S3 clients read. The key works only there."),
                ], arguments: [name],
                sections: [
                    HelpSection("Options", [isReadOnly, isAdministrative, isForS3]), confirmation,
                    FileCommands.connection,
                ],
                rules: [
                    KeyConstraint(
                        [isAdministrative, isForS3], sentence: "give at most one of them"
                    ) {
                        !($0[isAdministrative] && $0[isForS3])
                    }
                ],
                action: CommandAction { try APITokenCommands($0).create() }),
            Command(
                "list", summary: "List your API tokens, access keys and sessions.",
                examples: ["cairn token list"],
                sections: [FileCommands.connection],
                action: CommandAction { try APITokenCommands($0).list() }),
            Command(
                "revoke", summary: "Revoke a token or an access key, or end a session.",
                examples: ["cairn token revoke backup"], arguments: [id],
                sections: [confirmation, FileCommands.connection],
                action: CommandAction { try APITokenCommands($0).revoke() }),
        ])

    private let settings: Settings
    private let client: APIClient

    package init(_ settings: Settings) throws {
        self.settings = settings
        client = try APIClient(FileCommands.login(settings))
    }

    private func createAccessKey() throws {
        let key = try call(
            API.CreateAccessKey {
                ($0.name, $0.isReadOnly) = (settings[Self.name], settings[Self.isReadOnly])
            })
        settings.say(
            "AWS_ACCESS_KEY_ID=\(Terminal.escaped(key.id))\n"
                + "AWS_SECRET_ACCESS_KEY=\(Terminal.escaped(key.secret))", key.json)
    }

    private func create() throws {
        guard !settings[Self.isForS3] else { return try createAccessKey() }
        var request = API.CreateToken()
        request.name = settings[Self.name]
        request.isReadOnly = settings[Self.isReadOnly]
        if settings[Self.isAdministrative] { request.scope = .administration }
        let created = try call(request)
        settings.say(Terminal.escaped(created.token), created.json)
    }

    private func list() throws {
        for token in try client.call(API.ListTokens()).items {
            let kind =
                switch token.kind {
                case .program: "API token"
                case .accessKey: "access key"
                default: token.kind.rawValue
                }
            let notes = [
                kind, token.isReadOnly ? "read-only" : nil,
                token.created.map { "created \($0.text)" },
                token.kind == .program && token.scope == .administration ? "administration" : nil,
                token.isBlocked ? "blocked: created without a second factor" : nil,
                token.address.map { "from \($0)" }, token.isCurrent ? "in use here" : nil,
            ]
            let line =
                "\(token.id)  \(token.name) (\(notes.compactMap(\.self).joined(separator: ", ")))"
            settings.say(Terminal.escaped(line), token.json)
        }
    }

    private func revoke() throws {
        let (wanted, tokens) = (settings[Self.id], try client.call(API.ListTokens()).items)
        let found =
            tokens.first { $0.id == wanted }.map { [$0] } ?? tokens.filter { $0.name == wanted }
        guard found.count == 1 else {
            throw FileCommandError(
                found.isEmpty
                    ? "you have no token or session \"\(wanted)\"; `cairn token list` shows them"
                    : "several are named \"\(wanted)\"; use one of the IDs "
                        + found.map(\.id).joined(separator: ", "))
        }
        try call(API.RevokeToken { $0.token = found[0].id })
        settings.sayDone("Revoked.")
    }

    /// Sends the request. If the server demands a recent login, asks for the password first.
    @discardableResult
    package func call<Operation: APIOperation>(_ request: Operation) throws -> Operation.Output {
        do { return try client.call(request) } catch let error as APIClient.Refused
            where error.code == "confirmation_required"
        {}
        try confirmLogin()
        return try client.call(request)
    }

    package func confirmLogin() throws {
        var confirm = API.ConfirmLogin()
        confirm.password =
            try settings[LoginCommand.password]
            ?? Prompt.secret(
                "Password: ",
                orElse:
                    "this needs a recent login, and no API token; log in again, or set CAIRN_PASSWORD"
            )
        do { try client.call(confirm) } catch let error as APIClient.Refused
            where error.code == "code_required"
        {
            confirm.code = try settings[LoginCommand.code] ?? LoginCommand.promptForCode()
            try client.call(confirm)
        }
    }
}
