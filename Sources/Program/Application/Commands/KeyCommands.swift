internal import Admin
internal import CommandLine
internal import Encryption
internal import Glibc
internal import JSON
internal import Node
internal import Platform

/// The commands for the keys of encrypted data folders. They work while the node runs.
enum KeyCommand: Sendable {
    case new, list, add, remove, renew

    private static let file = Key(
        optional: "file", .path,
        help: "The file to create. Without it, the key goes to standard output.")
    private static let data = Key(required: "data", .path, help: "The node's data folder.")
    private static let id = Key(
        required: "id", .string, help: "The key's ID, from `cairn admin key list`.")
    private static let known = UnlockKeyFlags(purpose: "unlocks the folder")
    private static let added = UnlockKeyFlags(prefix: "new-", purpose: "is added")
    private static let others = Key(
        optional: "other-key-files", .list(of: .path),
        help: "Files with all other unlock keys of the folder.", reach: .flag)
    private static let folderSection = HelpSection("Folder", [data] + known.keys)

    static let command = Command<KeyCommand>(
        group: "key", summary: "Manage the keys that encrypt nodes and backups.",
        discussion: "An unlock key opens a node's keyring, which holds the data key that encrypts "
            + "its files. To rotate an unlock key, add a new one, give it to the node, and remove "
            + "the old one. These commands work on the node's machine, also while it runs.",
        commands: [
            Command(
                "create", summary: "Create a random unlock key.",
                discussion: "Keep a copy in a safe place: nobody can recover data without its key.",
                examples: [
                    Example(
                        "cairn admin key create /media/key/cairn.key",
                        "Create a key on a USB stick.")
                ], arguments: [file], action: .new),
            Command(
                "list", summary: "List the IDs of a node's unlock keys.",
                discussion: "If a key is given, the list says which one it is.",
                examples: ["cairn admin key list --data /var/lib/cairn/data"],
                sections: [folderSection, HelpSection("Output", [Terminal.json])], action: .list),
            Command(
                "add", summary: "Let another key unlock a node. It can have four.",
                examples: [
                    Example(
                        "cairn admin key add --data ~/cairn --key-file old.key --new-key-file new.key",
                        "Begin a rotation.")
                ], sections: [folderSection, HelpSection("New key", added.keys)], action: .add),
            Command(
                "remove", summary: "Remove an unlock key. This needs one of the keys that stay.",
                examples: [
                    "cairn admin key remove 1a2b3c4d5e6f7a8b --data /var/lib/cairn/data --key-file new.key"
                ],
                arguments: [id], sections: [folderSection],
                asksBecauseIt: "stops the key from unlocking the node",
                action: .remove),
            Command(
                "renew", summary: "Replace a node's data key, and encrypt its files again.",
                discussion: "Use it if someone may have had both a key and a copy of the keyring. "
                    + "The node converts its files from its next start on.",
                examples: ["cairn admin key renew --data /var/lib/cairn/data --key-file cairn.key"],
                sections: [folderSection, HelpSection("Other keys", [others])], action: .renew),
        ])

    func run(_ settings: Settings) throws {
        do {
            switch self {
            case .new: try Self.create(at: settings[Self.file])
            case .list: try Self.list(settings)
            case .add: try Self.add(settings)
            case .remove: try Self.remove(settings)
            case .renew: try Self.renew(settings)
            }
        } catch let error as KeyError {
            guard case .wrongKey = error else { throw error }
            throw UsageError(description: "\(error)")
        }
    }

    private static func create(at path: String?) throws {
        let key = try UnlockKey.random()
        guard let path else { return Terminal.put(key.text) }
        guard unsafe access(path, F_OK) != 0 else {
            throw UsageError(description: "\(path) exists, and may be a key in use; choose another")
        }
        try SmallFile.write(key.text, to: path)
        Terminal.put(
            "Created key \(key.id) in \(path). Keep a copy in a safe place: nobody can recover "
                + "data without its key.\n")
    }

    private static func list(_ settings: Settings) throws {
        let given = try known.sourceOrCredential(settings)?.read().id
        let keyring = try existingKeyring(in: settings[data])
        guard !settings[Terminal.json] else {
            let json = object([
                ("unlock_keys", array(keyring.unlockKeyIDs.map { JSONValue(.string("\($0)")) })),
                ("given_key", given.map { .string("\($0)") } ?? .null),
                ("data_key", .string("\(keyring.currentKeyID)")),
                ("older_data_keys", array(keyring.olderKeyIDs.map { JSONValue(.string("\($0)")) })),
            ])
            return Terminal.put(json.text + "\n")
        }
        for id in keyring.unlockKeyIDs {
            Terminal.put("\(id)\(id == given ? "  (the given key)" : "")\n")
        }
        if let given, !keyring.unlockKeyIDs.contains(given) {
            Terminal.say("The given key \(given) doesn't unlock this folder.\n")
        }
        if !keyring.olderKeyIDs.isEmpty {
            Terminal.say("The data key was renewed, and the node hasn't converted all files yet.\n")
        }
    }

    private static func add(_ settings: Settings) throws {
        guard let new = try added.source(settings)?.read() else {
            throw UsageError(
                description: "give the new key with --new-key-file or --new-key-command")
        }
        try change(settings) { keyring, key in try keyring.add(new, unlockingWith: key) }
        Terminal.put("Key \(new.id) unlocks \(settings[data]).\n")
    }

    private static func remove(_ settings: Settings) throws {
        try change(settings) { keyring, key in
            guard let removed = KeyID(settings[id]), keyring.unlockKeyIDs.contains(removed) else {
                throw UsageError(
                    description: "there is no such key; `cairn admin key list` shows the IDs")
            }
            _ = try keyring.unlock(with: key)
            try keyring.remove(unlockKey: removed)
            guard key.id != removed else {
                throw UsageError(
                    description: "the given key is the one to remove; give a key that stays, to "
                        + "prove that it works")
            }
        }
        Terminal.put("Removed the key. Make sure that the node's next start gets another one.\n")
    }

    private static func renew(_ settings: Settings) throws {
        let others = try (settings[others] ?? []).map { try UnlockKeySource.file($0).read() }
        try change(settings) { keyring, key in try keyring.renew(with: [key] + others) }
        Terminal.put(
            "The folder has a new data key, but the node uses the old one until you restart it. "
                + "`cairn admin status` then shows the progress of the conversion.\n")
    }

    private static func existingKeyring(in folder: String) throws -> Keyring {
        if let keyring = try KeyringFile(in: folder).read() { return keyring }
        throw UsageError(
            description: "\(folder) has no keyring; to encrypt a plain node, restart it with "
                + "--key-file or --key-command")
    }

    private static func change(
        _ settings: Settings, _ body: (inout Keyring, UnlockKey) throws -> Void
    ) throws {
        let folder = settings[data]
        try DataFolder.requireFormat(of: folder)
        _ = try existingKeyring(in: folder)
        guard let key = try known.sourceOrCredential(settings)?.read() else {
            throw DataFolder.UnusableFolder.needsKey(folder)
        }
        try becomeOwner(of: folder + "/keyring")
        try KeyringFile(in: folder).change { try body(&$0, key) }
    }

    /// Only root may be able to read a key. But the node couldn't read a keyring that root writes.
    static func becomeOwner(of path: String) throws {
        var status = stat()
        guard geteuid() == 0, unsafe stat(path, &status) == 0, status.st_uid != 0 else { return }
        guard setgid(status.st_gid) == 0, setuid(status.st_uid) == 0 else {
            throw UsageError(description: "run this command as the owner of \(path)")
        }
    }
}
