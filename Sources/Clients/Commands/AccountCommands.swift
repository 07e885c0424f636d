internal import APIModel
internal import Client
internal import CommandLine

/// `cairn account`: the user's own account.
enum AccountCommands {
    private static let revokesTokens = Key(
        flag: "revoke-tokens", help: "Also revoke your tokens, keys and passkeys.")

    static let command = Command<CommandAction>(
        group: "account", summary: "Your quota, password, notifications and data export.",
        commands: [
            Command(
                "show", summary: "Show who is logged in, and the storage use.",
                examples: ["cairn account show"], sections: [FileCommands.connection],
                action: CommandAction { try show($0) }),
            Command(
                "change-password", summary: "Change your password. Your other sessions end.",
                examples: ["cairn account change-password"],
                sections: [
                    HelpSection(
                        "Options",
                        [
                            LoginCommand.password, LoginCommand.newPassword, LoginCommand.code,
                            revokesTokens,
                        ]), FileCommands.connection,
                ], action: CommandAction { try changePassword($0) }),
            ExportCommands.takeout, SearchCommands.notifications, UploadsCommand.command,
            AuditCommands.command,
        ])

    private static func show(_ settings: Settings) throws {
        let me = try FileCommands.client(settings).call(API.GetMe())
        let (used, total) = (me.quota?.used ?? 0, me.quota?.total ?? 0)
        let reserved = me.quota?.reserved ?? 0
        let uploads =
            "; unfinished uploads have reserved \(shortByteCount(reserved)) (see `cairn account upload list`)"
        settings.say(
            "\(Terminal.escaped(me.name)): \(shortByteCount(used)) of \(shortByteCount(total)) "
                + "used, in \(me.itemCount ?? 0) files and folders, plus "
                + "\(shortByteCount(me.quota?.metadata ?? 0)) of metadata"
                + (reserved > 0 ? uploads : ""), me.json)
    }

    private static func changePassword(_ settings: Settings) throws {
        let login = try FileCommands.login(settings)
        let client = try APIClient(login)
        var change = API.ChangePassword()
        change.password =
            try settings[LoginCommand.password]
            ?? Prompt.secret("Current password: ", orElse: "set CAIRN_PASSWORD to your password")
        change.newPassword =
            try settings[LoginCommand.newPassword]
            ?? LoginCommand.promptForNewPassword(
                orElse: "set CAIRN_NEW_PASSWORD to the new password")
        (change.code, change.revokesTokens) = (settings[LoginCommand.code], settings[revokesTokens])
        do { try client.call(change) } catch let error as APIClient.Refused
            where error.code == "code_required" && change.code == nil
        {
            change.code = try LoginCommand.promptForCode()
            try client.call(change)
        }
        // Vaults refuse the account's password as a passphrase.
        if login.name != nil {
            var stored = try Login.read(from: UserConfigFolder())
            stored.passwordCheck = try PasswordCheck(of: change.newPassword)
            try stored.write(to: UserConfigFolder())
        }
        settings.sayDone("Changed your password.")
    }
}
