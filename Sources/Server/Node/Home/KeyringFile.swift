package import Encryption
internal import Glibc
internal import Platform
internal import World

/// The keyring of a data folder. `cairn admin key` may change it while the node runs. All calls block.
package struct KeyringFile: Sendable {
    private let folder: String

    package init(in folder: String) {
        self.folder = folder
    }

    /// Returns nil if the folder has no keyring.
    package func read() throws -> Keyring? {
        do {
            return try Keyring.read(DataFolder.keyringName, in: OSFileSystem(root: folder))
        } catch let error as KeyError {
            throw DataFolder.UnusableFolder.locked(folder, error)
        }
    }

    func write(_ keyring: Keyring) throws(FileError) {
        try keyring.write(to: DataFolder.keyringName, in: OSFileSystem(root: folder))
    }

    /// Reads, changes and replaces the keyring, while other processes wait to do the same.
    package func change(_ body: (inout Keyring) throws -> Void) throws {
        let lock = unsafe open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        defer { if lock >= 0 { close(lock) } }
        guard lock >= 0, flock(lock, LOCK_EX) == 0 else {
            let code = errno
            throw FileError(
                kind: .other(code: code), operation: "lock", path: folder,
                reason: unsafe String(cString: strerror(code)))
        }
        guard let before = try read() else { throw DataFolder.UnusableFolder.noKeyring(folder) }
        var keyring = before
        try body(&keyring)
        if keyring != before { try write(keyring) }
    }
}
