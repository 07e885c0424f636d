internal import APIModel
internal import Vault

// Creates and unlocks vaults. The passphrase and the keys never leave this machine.
extension APIClient {
    /// Makes a missing or empty folder a vault, and unlocks it.
    package func createVault(at path: RemotePath, passphrase: () throws -> String) throws {
        try checkVaultPath(path)
        if let known = try knownVaults().entries.first(where: { $0.path.isAtOrBelow(path) }) {
            throw VaultAccessError(
                "this machine knows the vault \(known.path.text); choose another path, or run "
                    + "`cairn vault forget \(known.path.text)` if that vault is gone")
        }
        if let found = try itemIfExists(at: path.text), try !found.isFolder || !isEmpty(found) {
            throw VaultAccessError(
                "it exists and is not an empty folder; choose a new folder, and `cairn put` the "
                    + "files into it")
        }
        let (key, configuration) = (try VaultKey.random(), try VaultConfiguration())
        let masterkey = try MasterkeyFile.content(of: key, passphrase: passphrase())
        let folder = try makeFolders(at: path.text).id
        try save(masterkey, as: MasterkeyFile.name, folder)
        let tree = VaultTree(key: key, names: VaultNames(key, configuration), folderID: folder)
        _ = try makeStorage(forDirectory: VaultNames.rootID, in: tree)
        // This file makes the folder a vault, so it comes last.
        try save(configuration.content(signedWith: key), as: VaultConfiguration.name, folder)
        try remember(path, configuration, key)
    }

    /// Unlocks a vault. Returns the names of the unencrypted items that lie in its folder.
    package func unlockVault(at path: RemotePath, passphrase: () throws -> String) throws
        -> [String]
    {
        let vault = try readVault(at: path, passphrase: passphrase)
        try remember(path, vault.configuration, vault.key)
        return try unencryptedItems(inVaultFolder: vault.folder).map(\.name)
    }

    /// Wraps the vault's keys under a new passphrase, and deletes the file's earlier versions.
    package func changePassphrase(
        ofVault path: RemotePath, old: () throws -> String, new: () throws -> String
    ) throws {
        let vault = try readVault(at: path, passphrase: old)
        try knownVaults().remember(path, vault.configuration, vault.key)
        let saved = try save(
            MasterkeyFile.content(of: vault.key, passphrase: new()), as: MasterkeyFile.name,
            vault.folder, ifMatch: vault.masterkey.etag, ifNoneMatch: nil)
        do {
            for version in try versions(ofFile: saved.id)
            where Int(version.id) ?? .max < saved.version ?? 0 {
                try call(API.DeleteVersion { ($0.file, $0.version) = (saved.id, version.id) })
            }
        } catch {
            throw VaultAccessError(
                "the new passphrase is set, but the old one still opens an earlier version of "
                    + "\(MasterkeyFile.name), which the vault's owner should delete: \(error)")
        }
    }

    private func readVault(at path: RemotePath, passphrase: () throws -> String) throws -> (
        folder: String, masterkey: API.Item, configuration: VaultConfiguration, key: VaultKey
    ) {
        try checkVaultPath(path)
        guard let folder = try itemIfExists(at: path.text), folder.isFolder,
            let file = try child(VaultConfiguration.name, of: folder.id),
            let masterkey = try child(MasterkeyFile.name, of: folder.id)
        else {
            guard try knownVaults().entry(containing: path) == nil else {
                throw VaultAccessError.replaced(path)
            }
            throw VaultAccessError(
                "there is no folder with \(VaultConfiguration.name) and \(MasterkeyFile.name); "
                    + "`cairn vault create` makes a vault")
        }
        let signed = try content(of: file)
        try VaultConfiguration.checkFormat(of: signed)
        let key = try MasterkeyFile.key(in: content(of: masterkey), passphrase: passphrase())
        return (folder.id, masterkey, try VaultConfiguration(signed, key: key), key)
    }

    private func checkVaultPath(_ path: RemotePath) throws {
        guard link == nil, path != RemotePath("/") else {
            throw VaultAccessError("a vault can be neither a whole drive nor behind a public link")
        }
        if let outer = try knownVaults().entry(containing: path), outer.path != path {
            throw VaultAccessError("it is inside the vault \(outer.path.text)")
        }
    }

    func isEmpty(_ folder: RemoteItem) throws -> Bool {
        try list(API.ListFolder { $0.id = folder.id }, limit: 1).isEmpty
    }

    private func remember(
        _ path: RemotePath, _ configuration: VaultConfiguration, _ key: VaultKey
    ) throws {
        try knownVaults().remember(path, configuration, key)
        try UnlockedKeys().add(key)
        cachedVaults = nil
    }
}
