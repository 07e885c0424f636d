internal import Client
internal import CommandLine
internal import JSON
internal import Platform

/// `cairn vault`: manages end-to-end encrypted folders.
struct VaultCommands {
    private static let path = Key(required: "path", .path, help: "The vault's folder.")
    private static let someVault = Key(
        "path", .path, default: "/", help: "A vault, or a folder above several.")
    private static let passphraseFile = Key(
        optional: "passphrase-file", .path,
        help: "Read the passphrase from the first line of this file; - is standard input.",
        reach: .flag)
    private static let newPassphraseFile = Key(
        optional: "new-passphrase-file", .path,
        help: "Read the new passphrase from the first line of this file; - is standard input.",
        reach: .flag)
    private static let sections = [
        HelpSection("Options", [passphraseFile]), FileCommands.connection,
    ]
    private static let passphraseCountMin = 10

    private static let losses =
        "The server cannot read a vault, so search, previews, links to its files and deduplication "
        + "don't work in it. If you forget the passphrase, all its files are lost: no "
        + "administrator can recover them."

    static let command = Command<CommandAction>(
        group: "vault", summary: "Manage end-to-end encrypted folders.",
        commands: [
            Command(
                "create", summary: "Create a vault, and unlock it.",
                discussion: "Names and contents in a vault are encrypted on this machine, in the "
                    + "format of Cryptomator, whose apps can open it too. " + losses
                    + " The passphrase must differ from your password.",
                examples: [
                    Example("cairn vault create /private", "Prompts for a passphrase."),
                    Example("cairn put taxes /private", "Encrypts and uploads a folder."),
                ], arguments: [path], sections: sections,
                action: CommandAction { try VaultCommands($0).create() }),
            Command(
                "unlock", summary: "Let put, get, ls, cat, mkdir, mv and rm work in a vault.",
                discussion: "The key is kept in memory, in XDG_RUNTIME_DIR or else in /dev/shm, "
                    + "until you lock the vault, log out or restart. The vault is remembered, "
                    + "and anything else at its path is then refused.",
                examples: ["cairn vault unlock /private"],
                arguments: [path], sections: sections,
                action: CommandAction { try VaultCommands($0).unlock() }),
            Command(
                "lock", summary: "Remove the keys of vaults from this machine.",
                examples: ["cairn vault lock"],
                arguments: [someVault], sections: [FileCommands.connection],
                action: CommandAction { try VaultCommands($0).lock() }),
            Command(
                "list", summary: "List the vaults that this machine knows.",
                examples: ["cairn vault list"],
                arguments: [someVault], sections: [FileCommands.connection],
                action: CommandAction { try VaultCommands($0).list() }),
            Command(
                "change-passphrase", summary: "Change the passphrase of a vault.",
                discussion: "The keys stay the same. So the old passphrase still opens the vault "
                    + "with an old copy of masterkey.cryptomator, for example from a backup. To "
                    + "lock somebody out, copy the files to a new vault.",
                examples: ["cairn vault change-passphrase /private"],
                arguments: [path],
                sections: [
                    HelpSection("Options", [passphraseFile, newPassphraseFile]),
                    FileCommands.connection,
                ], action: CommandAction { try VaultCommands($0).changePassphrase() }),
            Command(
                "forget", summary: "Lock a vault, and stop expecting it at its path.",
                discussion: "Use it after a vault was moved or deleted elsewhere. Nothing changes "
                    + "on the server.",
                examples: ["cairn vault forget /private"],
                arguments: [path], sections: [FileCommands.connection],
                action: CommandAction { try VaultCommands($0).forget() }),
        ])

    private let settings: Settings
    private let login: Login

    init(_ settings: Settings) throws {
        self.settings = settings
        login = try FileCommands.login(settings)
    }

    private func create() throws {
        let path = RemotePath(settings[Self.path])
        try FileCommandError.cannot("create the vault \(path.text)") {
            try FileCommands.client(settings).createVault(at: path) {
                Terminal.say(Self.losses + "\n")
                return try newPassphrase(from: Self.passphraseFile)
            }
        }
        settings.sayDone(Terminal.escaped("Created and unlocked the vault \(path.text)."))
    }

    private func unlock() throws {
        let path = RemotePath(settings[Self.path])
        let plain = try FileCommandError.cannot("unlock \(path.text)") {
            try FileCommands.client(settings).unlockVault(at: path) {
                let text = try passphrase(from: Self.passphraseFile, prompt: "Passphrase: ")
                if try login.passwordCheck?.matches(text) == true {
                    settings.warn(
                        "this looks like your password, which the server sees; use a new vault")
                }
                return text
            }
        }
        for name in plain {
            settings.warn(
                "\"\(name)\" lies unencrypted in the vault's folder; remove it on the web page")
        }
        settings.sayDone(Terminal.escaped("Unlocked \(path.text)."))
    }

    private func changePassphrase() throws {
        let path = RemotePath(settings[Self.path])
        try FileCommandError.cannot("change the passphrase of \(path.text)") {
            try FileCommands.client(settings).changePassphrase(
                ofVault: path,
                old: { try passphrase(from: Self.passphraseFile, prompt: "Current passphrase: ") },
                new: { try newPassphrase(from: Self.newPassphraseFile) })
        }
        settings.sayDone("Changed the passphrase.")
    }

    private func lock() throws {
        let path = RemotePath(settings[Self.someVault])
        let vaults = try known(atOrBelow: path)
        guard !vaults.isEmpty || path == RemotePath("/") else { throw Self.unknown(path) }
        for vault in vaults { try UnlockedKeys().remove(vault) }
        settings.sayDone(
            vaults.map { Terminal.escaped("Locked \($0.path.text).") }.joined(separator: "\n"))
    }

    private func forget() throws {
        let path = RemotePath(settings[Self.path])
        guard try known(atOrBelow: path).contains(where: { $0.path == path }) else {
            throw Self.unknown(path)
        }
        try KnownVaults(login).forget(atOrBelow: path)
        settings.sayDone()
    }

    private func list() throws {
        var table = Table(["state", "path"])
        var rows: [JSONValue] = []
        for vault in try known(atOrBelow: RemotePath(settings[Self.someVault])) {
            let isUnlocked = try UnlockedKeys().key(of: vault) != nil
            table.add([isUnlocked ? "unlocked" : "locked", vault.path.text])
            rows.append(
                object([
                    ("path", .string(vault.path.text)), ("vault_id", .string(vault.id)),
                    ("unlocked", .boolean(isUnlocked)),
                ]))
        }
        settings.say(rows.isEmpty ? "" : table.text, object([("vaults", array(rows))]))
    }

    /// `/` includes the vaults that other users share.
    private func known(atOrBelow path: RemotePath) throws -> [KnownVaults.Entry] {
        try KnownVaults(login).entries.filter {
            path == RemotePath("/") || $0.path.isAtOrBelow(path)
        }
    }

    private static func unknown(_ path: RemotePath) -> FileCommandError {
        FileCommandError("this machine knows no vault \(path.text); see `cairn vault list`")
    }

    // MARK: Passphrases

    private func passphrase(from file: Key<String?>, prompt: String) throws -> String {
        guard let path = settings[file] else {
            return try Prompt.secret(
                prompt, orElse: "there is no terminal; use --\(file.declaration.name)")
        }
        let text = path == "-" ? readLine() ?? "" : try SmallFile.text(at: path)
        return String(text.prefix { $0 != "\n" && $0 != "\r\n" })
    }

    private func newPassphrase(from file: Key<String?>) throws -> String {
        let text = try passphrase(from: file, prompt: "Choose a passphrase: ")
        // Invalid bytes were replaced, so they add nothing to the passphrase's strength.
        guard text.count >= Self.passphraseCountMin, !text.unicodeScalars.contains("\u{FFFD}")
        else {
            throw FileCommandError(
                "the passphrase must be text of at least \(Self.passphraseCountMin) characters; "
                    + "five random words are a good choice")
        }
        if try settings[file] == nil
            && passphrase(from: file, prompt: "Confirm passphrase: ") != text
        {
            throw FileCommandError("the passphrases don't match; try again")
        }
        guard let check = login.passwordCheck else {
            settings.warn(
                "this login can't tell whether the passphrase is your password; it must not be, "
                    + "because the server sees the password")
            return text
        }
        guard try !check.matches(text) else {
            throw FileCommandError(
                "the passphrase looks like your password, which the server sees; choose another")
        }
        return text
    }
}

extension Settings {
    func warn(_ text: String) {
        Terminal.say(Terminal.escaped("\(command): warning: \(text)") + "\n")
    }
}
