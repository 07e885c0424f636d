internal import APIModel
internal import Names
internal import Vault

// Paths that may lead into vaults. The functions here describe the items of a vault in plain, while
// `item(at:)` and `items(in:)` see a vault as a folder of ciphertext.
extension APIClient {
    package func knownVaults() throws -> KnownVaults {
        let vaults = try cachedVaults ?? KnownVaults(login)
        cachedVaults = vaults
        return vaults
    }

    /// Looks up the item at `text`, through a vault if there is one.
    package func resolve(_ text: String) throws -> RemoteItem {
        let path = RemotePath(text)
        guard let known = try knownVaults().entry(containing: path) else {
            return try item(at: text)
        }
        var item = try root(of: known)
        for name in path.names.dropFirst(known.path.names.count) {
            guard item.isFolder, let next = try self.item(named: name, in: open(item)) else {
                throw Self.notFound
            }
            item = next
        }
        return item
    }

    /// Returns nil if the item doesn't exist.
    package func resolveIfExists(_ path: String) throws -> RemoteItem? {
        do { return try resolve(path) } catch let error as Refused where error.status == 404 {
            return nil
        }
    }

    /// Returns the root of the vault if `item`, from a listing, is at the path of one.
    package func entering(_ item: RemoteItem, at path: RemotePath) throws -> RemoteItem {
        guard item.vault == nil, let known = try knownVaults().entry(containing: path),
            known.path == path
        else { return item }
        return try root(of: known)
    }

    /// Lists the folder at `path`, through a vault if there is one.
    package func listing(of folder: RemoteItem, at path: RemotePath) throws -> FolderListing {
        let folder = try entering(folder, at: path)
        guard folder.vault != nil else { return FolderListing(items: try items(in: folder)) }
        return try listing(of: open(folder))
    }

    /// The items that other clients have put beside the ciphertext, if the folder is a vault's root.
    func unencryptedItems(in folder: RemoteItem, at path: RemotePath) throws -> [API.Item] {
        guard let vault = try entering(folder, at: path).vault, vault.isRoot else { return [] }
        return try unencryptedItems(inVaultFolder: vault.tree.folderID)
    }

    func unencryptedItems(inVaultFolder id: String) throws -> [API.Item] {
        try list(API.ListFolder { $0.id = id }).filter { try !belongsToVault($0) }
    }

    /// A user's item may have the same name as Cryptomator's note or test folder.
    private func belongsToVault(_ item: API.Item) throws -> Bool {
        let prefixes = [VaultConfiguration.name, MasterkeyFile.name, Self.stagingPrefix]
        if item.name == VaultNames.dataFolder || prefixes.contains(where: item.name.hasPrefix) {
            return true
        }
        guard VaultContents.isOwnItem(named: item.name) else { return false }
        guard item.kind == .file else { return try isEmpty(RemoteItem(item)) }
        // In every language, the note links to the manual. An unreadable file gets reported.
        return (try? content(of: item))?.contains("//docs.cryptomator.org".utf8) == true
    }

    /// Creates the folder and any missing folders above it, through a vault if there is one.
    package func resolveOrMakeFolders(at text: String) throws -> RemoteItem {
        let path = RemotePath(text)
        guard let known = try knownVaults().entry(containing: path) else {
            return try makeFolders(at: text)
        }
        var item = try root(of: known)
        for name in path.names.dropFirst(known.path.names.count) {
            let folder = try open(item)
            item = try self.item(named: name, in: folder) ?? makeFolder(name, in: folder)
            guard item.isFolder else {
                throw VaultAccessError("\"\(name)\" is a file; choose another name")
            }
        }
        return item
    }

    /// Throws if a plain folder that is about to be written to is a vault's folder. This finds the
    /// vaults that were never unlocked on this machine, and costs at most one request.
    package func refuseVault(_ folder: RemoteItem, at path: RemotePath) throws {
        guard folder.vault == nil, folder.metadata.childCount ?? 0 >= 2, link?.isUploadOnly != true,
            try isVault(folder.id)
        else { return }
        throw VaultAccessError.locked(path)
    }

    /// Whether a folder is a vault, while a local folder with these names is no copy of one.
    package func wouldAddPlaintext(_ names: [String], toFolder id: String, at path: RemotePath)
        throws -> Bool
    {
        guard !names.contains(VaultConfiguration.name) else { return false }
        return try knownVaults().entry(containing: path) != nil
            || isVault(id)
    }

    private func isVault(_ folder: String) throws -> Bool {
        try child(VaultConfiguration.name, of: folder)?.name == VaultConfiguration.name
    }

    /// Whether these are the items of a vault's folder.
    package static func isVault(holding items: [RemoteItem]) -> Bool {
        items.count >= 2 && items.contains { $0.vault == nil && $0.name == VaultConfiguration.name }
    }

    /// Verifies, once for each client, that the server still has the vault that was unlocked.
    private func root(of known: KnownVaults.Entry) throws -> RemoteItem {
        if let root = vaultRoots[known.path.text] { return root }
        guard let key = try UnlockedKeys().key(of: known) else {
            throw VaultAccessError.locked(known.path)
        }
        guard var root = try itemIfExists(at: known.path.text), root.isFolder,
            let file = try child(VaultConfiguration.name, of: root.id),
            let bytes = try contentIfExists(of: file),
            let configuration = try? VaultConfiguration(bytes, key: key),
            configuration.id == known.id
        else { throw VaultAccessError.replaced(known.path) }
        let tree = VaultTree(key: key, names: VaultNames(key, configuration), folderID: root.id)
        root.vault = VaultItem(tree: tree, parent: nil, entry: root.metadata)
        vaultRoots[known.path.text] = root
        return root
    }

    /// Status 404 must not leave `root(of:)`, because callers create a missing folder in plain.
    private func contentIfExists(of file: API.Item) throws -> [UInt8]? {
        do { return try content(of: file) } catch let error as Refused where error.status == 404 {
            return nil
        }
    }

    /// Returns the stored item at a relative path, or nil if there is none.
    func child(_ path: String, of folder: String) throws -> API.Item? {
        do {
            return try call(API.GetItem { ($0.id, $0.path) = (folder, "/" + path) })
        } catch let error as Refused where error.status == 404 { return nil }
    }

    /// Downloads one of the small files that describe a vault.
    func content(of file: API.Item) throws -> [UInt8] {
        guard file.kind == .file, file.size ?? 0 <= 16 << 10 else {
            throw VaultError.damaged("\(file.name) is not a small file")
        }
        var bytes: [UInt8] = []
        try download(RemoteFile(RemoteItem(file)), from: 0) { bytes += $0 }
        return bytes
    }
}
