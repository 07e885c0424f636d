internal import Archives
internal import CommandLine
internal import Encryption
internal import JSON

/// Commands that change which keys unlock an encrypted archive.
struct ArchiveKeyCommands {
    private static let added = UnlockKeyFlags(prefix: "new-", purpose: "is to be added")
    private static let id = Key(
        required: "id", .string, help: "The key's ID, from `cairn admin backup key list`.")

    static let command = AdminCLICommand(
        group: "key", summary: "Manage the keys of an encrypted archive.",
        commands: [
            Command(
                "list", summary: "List the IDs of the keys that unlock an archive.",
                examples: ["cairn admin backup key list --backups /mnt/backups"],
                sections: [ArchiveFlags.section, HelpSection("Output", [Terminal.json])],
                action: AdminAction { settings, _ in try Self(settings: settings).list() }),
            Command(
                "add", summary: "Let another key unlock an archive, up to four.",
                discussion:
                    "To rotate a key, add the new one, give it to `cairn admin backup schedule "
                    + "set` and to each standby, and remove the old one. No backup is rewritten.",
                examples: [
                    Example(
                        "cairn admin backup key add --backups /mnt/backups --key-file old.key "
                            + "--new-key-file new.key", "Add a key.")
                ],
                sections: [ArchiveFlags.section, HelpSection("Key", added.keys + [Terminal.json])],
                action: AdminAction { settings, _ in try await Self(settings: settings).add() }),
            Command(
                "remove", summary: "Stop a key from unlocking an archive.",
                discussion: "Unlock the archive with a key that stays. If the removed key has "
                    + "leaked together with a copy of the archive, start a new archive.",
                examples: [
                    "cairn admin backup key remove 1a2b3c4d5e6f7a8b --backups /mnt/backups --key-file new.key"
                ],
                arguments: [id],
                sections: [ArchiveFlags.section, HelpSection("Output", [Terminal.json])],
                asksBecauseIt: "stops the key from unlocking the archive",
                action: AdminAction { settings, _ in try await Self(settings: settings).remove() }),
        ])

    let settings: Settings

    private func list() throws {
        let storage = ArchiveStorage(try ArchiveFlags.location(settings))
        show(try keyring(of: storage), marking: try ArchiveFlags.key(settings))
    }

    private func add() async throws {
        let advice =
            "Added the key. Before you remove the old one, give the new one to `cairn admin "
            + "backup schedule set` and to each standby."
        try await changeKeyring(thenSay: advice) { keyring, key in
            guard let added = try Self.added.source(settings)?.read() else {
                throw UsageError(description: "add --new-key-file or --new-key-command")
            }
            try keyring.add(added, unlockingWith: key)
        }
    }

    private func remove() async throws {
        let advice =
            "Removed the key. Scheduled backups and standbys that still use it fail, until "
            + "you give them another one."
        try await changeKeyring(thenSay: advice) { keyring, key in
            _ = try keyring.unlock(with: key)
            guard let id = KeyID(settings[Self.id]), id != key.id else {
                throw UsageError(
                    description: "give an ID from `cairn admin backup key list`, and unlock the "
                        + "archive with another key, which stays")
            }
            try keyring.remove(unlockKey: id)
        }
    }

    private func changeKeyring(
        thenSay advice: String, _ change: (inout Keyring, UnlockKey) throws -> Void
    ) async throws {
        let storage = ArchiveStorage(try ArchiveFlags.location(settings))
        let key = try ArchiveFlags.key(settings)
        _ = try keyring(of: storage)
        guard let key else { throw ArchiveError.needsKey(storage.location) }
        try storage.requireFormat(key: key)
        let lock = try await storage.waitForLock()
        defer { lock.release() }
        var keyring = try keyring(of: storage)
        try change(&keyring, key)
        try storage.write(keyring)
        show(keyring, marking: key)
        if !settings[Terminal.json] { Terminal.say(advice + "\n") }
    }

    private func keyring(of storage: ArchiveStorage) throws -> Keyring {
        guard let keyring = try storage.keyring() else {
            throw AdminCommands.Refused(
                description: "there is no encrypted archive in \(storage.location); `cairn admin "
                    + "backup create --new --key-file FILE` starts one in an empty place")
        }
        return keyring
    }

    private func show(_ keyring: Keyring, marking given: UnlockKey?) {
        let ids = keyring.unlockKeyIDs
        settings.say(
            ids.map { "\($0)" + ($0 == given?.id ? "  (the given key)" : "") }.joined(
                separator: "\n"),
            JSONValue(
                array(
                    ids.map {
                        object([("id", .string("\($0)")), ("is_given", .boolean($0 == given?.id))])
                    })))
    }
}
