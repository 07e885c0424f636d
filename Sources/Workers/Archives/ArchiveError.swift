package import Encryption
package import World

/// Why an archive can't be opened. None of these says that a backup is damaged.
package enum ArchiveError: Error, CustomStringConvertible {
    case invalid(String)
    case store(FileError)
    case key(KeyError, ArchiveLocation)
    case empty(ArchiveLocation)
    case needsKey(ArchiveLocation)
    case notEncrypted(ArchiveLocation)

    package var description: String {
        switch self {
        case .invalid(let reason): reason
        case .store(let error): "\(error)"
        case .key(let error, let location): "\(location): \(error)"
        case .empty(let location):
            "there is no backup in \(location): check "
                + (ArchiveLocation.isS3("\(location)") ? "its name" : "that its disk is mounted")
                + "; for the first backup, add --new to `backup create` or `backup schedule set`"
        case .needsKey(let location):
            "the backups in \(location) are encrypted; add --key-file or --key-command"
        case .notEncrypted(let location):
            "a key was given, but \(location) has backups and no keyring. If they aren't "
                + "encrypted, leave out the key, or start a new archive elsewhere. Otherwise "
                + "`keyring` was removed; put back a copy"
        }
    }
}
