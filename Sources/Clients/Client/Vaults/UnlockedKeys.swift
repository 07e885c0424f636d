internal import Coding
internal import Glibc
internal import Platform
package import Vault

/// The keys of the unlocked vaults. They are files in memory, which only their user can read and a
/// restart removes: in `XDG_RUNTIME_DIR`, or else in `/dev/shm`.
package struct UnlockedKeys {
    private let folder: String

    package init() {
        let runtime = unsafe getenv("XDG_RUNTIME_DIR").map { unsafe String(cString: $0) } ?? ""
        // After `su`, the variable may name another user's folder.
        let isOwn = (try? LocalPath(root: runtime).status())?.owner == geteuid()
        folder = isOwn ? runtime + "/cairn-vaults" : "/dev/shm/cairn-vaults-\(geteuid())"
    }

    /// Returns nil if the vault is locked.
    package func key(of vault: KnownVaults.Entry) throws -> VaultKey? {
        try key(withFingerprint: vault.fingerprint)
    }

    package func key(withFingerprint fingerprint: String) throws -> VaultKey? {
        guard try folderExists(), let text = try? SmallFile.text(at: path(fingerprint)),
            let key = try? VaultKey(bytes: Base64.decode(text) ?? [])
        else { return nil }
        return key.fingerprint == fingerprint ? key : nil
    }

    package func add(_ key: VaultKey) throws {
        try SmallFile.makeFolder(folder)
        // Another user could remove a folder of theirs now, and put it back after the check.
        guard try folderExists() else { throw TransferError(cannot: "create \(folder)") }
        try SmallFile.write(Base64.encode(key.bytes), to: path(key.fingerprint))
    }

    package func remove(_ vault: KnownVaults.Entry) throws {
        guard try folderExists(), unsafe unlink(path(vault.fingerprint)) != 0, errno != ENOENT
        else { return }
        throw TransferError(cannot: "remove the key from \(folder)")
    }

    private func path(_ fingerprint: String) -> String { folder + "/" + fingerprint }

    /// Throws unless the folder is private, because any user could create it in `/dev/shm`.
    private func folderExists() throws -> Bool {
        var found = stat()
        guard unsafe lstat(folder, &found) == 0 else { return false }
        let status = FileStatus(found)
        guard status.kind == .folder, status.owner == geteuid(), status.permissions == 0o700 else {
            throw VaultAccessError(
                "\(folder) is not a private folder of yours; remove it, or set XDG_RUNTIME_DIR")
        }
        return true
    }
}
