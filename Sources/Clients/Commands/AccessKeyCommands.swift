internal import APIModel
internal import Client
internal import CommandLine
internal import JSON

// `cairn access-key`: manages the user's access keys for S3. They are tokens of their own kind.
extension APITokenCommands {
    private static let keyName = Key(required: "name", .string, help: "What the key is for.")
    private static let keyID = Key(
        required: "id", .string, help: "An ID or a name from `cairn access-key list`.")

    static let accessKeyCommand = Command<CommandAction>(
        group: "access-key", summary: "Manage your access keys for S3.",
        commands: [
            Command(
                "create", summary: "Create an access key for an S3 client.",
                discussion: "The key and its secret are printed once, and are valid until the key "
                    + "is revoked. They give access to your own and team drives, through S3 only.",
                examples: [
                    Example(
                        "export $(cairn access-key create restic)",
                        "Sets the variables that S3 clients read.")
                ], arguments: [keyName],
                sections: [
                    HelpSection("Options", [isReadOnly]), confirmation, FileCommands.connection,
                ],
                action: CommandAction { try APITokenCommands($0).createAccessKey() }),
            Command(
                "list", summary: "List your access keys.", sections: [FileCommands.connection],
                action: CommandAction {
                    let commands = try APITokenCommands($0)
                    commands.list(try commands.accessKeys())
                }),
            Command(
                "revoke", summary: "Revoke an access key, and the URLs signed with it.",
                arguments: [keyID], sections: [confirmation, FileCommands.connection],
                action: CommandAction { try APITokenCommands($0).revokeAccessKey() }),
        ])

    private func accessKeys() throws -> [API.Token] {
        try tokens().filter { $0.kind == .accessKey }
    }

    private func createAccessKey() throws {
        var request = API.CreateAccessKey()
        request.name = settings[Self.keyName]
        request.isReadOnly = settings[Self.isReadOnly]
        let key = try call(request)
        settings.say(
            "AWS_ACCESS_KEY_ID=\(Terminal.escaped(key.id))\n"
                + "AWS_SECRET_ACCESS_KEY=\(Terminal.escaped(key.secret))", key.json)
    }

    private func revokeAccessKey() throws {
        let wanted = settings[Self.keyID]
        try revoke(
            wanted, among: accessKeys(),
            orElse: "you have no access key \"\(wanted)\"; `cairn access-key list` shows them")
    }
}
