package import APIModel
internal import Client
package import CommandLine
internal import JSON
internal import World

/// `cairn api-token`: manages the user's own API tokens and sessions.
package struct APITokenCommands {
    private static let name = Key(required: "name", .string, help: "What the token is for.")
    private static let id = Key(
        required: "id", .string, help: "An ID or a name from `cairn api-token list`.")
    static let isReadOnly = Key(flag: "read-only", help: "Allow no changes.")
    private static let isAdministrative = Key(
        flag: "admin",
        help: "Also read what an administrator or auditor may. Such a token lasts 90 days.")
    package static let confirmation = HelpSection(
        "Confirmation, if your login is more than ten minutes old",
        [LoginCommand.password, LoginCommand.code])

    static let command = Command<CommandAction>(
        group: "api-token", summary: "Manage your API tokens and sessions.",
        commands: [
            Command(
                "create", summary: "Create an API token for a script or an app.",
                discussion:
                    "The token is printed once. Without --admin, it opens only files, and is "
                    + "valid until it is revoked. No token can change credentials or the cluster.",
                examples: [
                    Example(
                        "cairn api-token create backup --read-only",
                        "Prints a token for CAIRN_TOKEN.")
                ], arguments: [name],
                sections: [
                    HelpSection("Options", [isReadOnly, isAdministrative]), confirmation,
                    FileCommands.connection,
                ],
                action: CommandAction { try APITokenCommands($0).create() }),
            Command(
                "list", summary: "List your API tokens and sessions.",
                sections: [FileCommands.connection],
                action: CommandAction {
                    let commands = try APITokenCommands($0)
                    commands.list(try commands.tokens())
                }),
            Command(
                "revoke", summary: "Revoke an API token, or end a session.", arguments: [id],
                sections: [confirmation, FileCommands.connection],
                action: CommandAction { try APITokenCommands($0).revoke() }),
        ])

    let settings: Settings
    private let client: APIClient

    package init(_ settings: Settings) throws {
        self.settings = settings
        client = try APIClient(FileCommands.login(settings))
    }

    private func create() throws {
        var request = API.CreateToken()
        request.name = settings[Self.name]
        request.isReadOnly = settings[Self.isReadOnly]
        if settings[Self.isAdministrative] { request.scope = .administration }
        let created = try call(request)
        settings.say(Terminal.escaped(created.token), created.json)
    }

    func tokens() throws -> [API.Token] { try client.call(API.ListTokens()).items }

    func list(_ tokens: [API.Token]) {
        for token in tokens {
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
        let wanted = settings[Self.id]
        try revoke(
            wanted, among: tokens(),
            orElse: "you have no token or session \"\(wanted)\"; `cairn api-token list` shows them")
    }

    /// Revokes the token with that ID or name. `missing` is the error if there is none.
    func revoke(_ wanted: String, among tokens: [API.Token], orElse missing: String) throws {
        let found =
            tokens.first { $0.id == wanted }.map { [$0] } ?? tokens.filter { $0.name == wanted }
        guard found.count == 1 else {
            throw FileCommandError(
                found.isEmpty
                    ? missing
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
        return try client.call(request)
    }
}
