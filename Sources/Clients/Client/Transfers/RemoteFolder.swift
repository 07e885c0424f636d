internal import APIModel
internal import Vault

/// A folder in the cluster that receives uploads.
///
/// A missing folder is created when the first file is ready for it. So independent folders are
/// created in parallel, and files that can't be read leave no folder behind.
actor RemoteFolder {
    /// The cost of looking up one name, measured in entries of a folder listing.
    private static let lookupCost = 20

    nonisolated let path: RemotePath
    /// Set if the folder is in a vault.
    nonisolated let vaultKey: VaultKey?
    private nonisolated let origin: Origin
    /// The local folder whose time and permissions a new folder gets.
    private let source: FileStatus?
    private var creation: Task<Target, any Error>?
    /// The folder's id if this run created it and has saved nothing in it yet.
    private var unusedID: String?

    /// A folder that exists.
    enum Target: Sendable {
        case plain(id: String)
        case encrypted(VaultFolder)

        init(_ item: RemoteItem, _ client: APIClient) throws {
            self = item.vault == nil ? .plain(id: item.id) : .encrypted(try client.open(item))
        }
    }

    private enum Origin: Sendable {
        case existing(RemoteItem, Target)
        case missing(parent: RemoteFolder, name: String)
    }

    init(_ item: RemoteItem, at path: RemotePath, _ client: APIClient) throws {
        self.path = path
        source = nil
        vaultKey = item.vault?.tree.key
        origin = .existing(item, try Target(item, client))
    }

    init(missing name: String, in parent: RemoteFolder, like source: FileStatus? = nil) {
        self.source = source
        path = parent.path.appending(name)
        vaultKey = parent.vaultKey
        origin = .missing(parent: parent, name: name)
    }

    /// Finds the folder at `path`, which may be missing, as may the folders above it.
    static func find(_ path: RemotePath, _ client: APIClient) throws -> RemoteFolder {
        let item: RemoteItem
        do { item = try client.resolve(path.text) } catch let refusal as APIClient.Refused {
            guard refusal.status == 404, let name = path.names.last else {
                throw TransferError("\(path.text): \(refusal)")
            }
            let parent = try find(path.parent, client)
            if case .existing(let above, _) = parent.origin {
                try client.refuseVault(above, at: parent.path)
            }
            return RemoteFolder(missing: name, in: parent)
        }
        guard item.isFolder else {
            throw TransferError("\(path.text) is a file; choose a folder as the destination")
        }
        return try RemoteFolder(item, at: path, client)
    }

    /// The folders on this path that don't exist yet, including this folder. Parents come first.
    nonisolated var missingFolders: [RemoteFolder] {
        guard case .missing(let parent, _) = origin else { return [] }
        return parent.missingFolders + [self]
    }

    nonisolated var existing: RemoteItem? {
        if case .existing(let item, _) = origin { item } else { nil }
    }

    /// Returns the items with these names. Unless the folder is `listed` already, a few names in a
    /// large folder are looked up individually. Throws if the folder is a vault that was never unlocked here.
    nonisolated func items(
        named names: [String], listed: [RemoteItem]?, _ client: APIClient
    ) throws -> [String: RemoteItem] {
        guard case .existing(let folder, let target) = origin, !names.isEmpty,
            client.link?.isUploadOnly != true
        else { return [:] }
        var items: [String: RemoteItem] = [:]
        // A local vault may be uploaded as it is, which sends only ciphertext.
        let isCopyOfVault = names.contains(VaultConfiguration.name)
        switch target {
        case .encrypted(let vault) where names.count == 1:
            items[names[0]] = try client.item(named: names[0], in: vault)
        case .encrypted(let vault):
            for item in try client.listing(of: vault).items { items[item.name] = item }
        case .plain
        where listed == nil && names.count * Self.lookupCost < folder.metadata.childCount ?? 0:
            if !isCopyOfVault { try client.refuseVault(folder, at: path) }
            for name in names {
                items[name] = try client.itemIfExists(at: path.appending(name).text)
            }
        case .plain(let id):
            let listed = try listed ?? client.items(inFolder: id)
            guard isCopyOfVault || !APIClient.isVault(holding: listed) else {
                throw VaultAccessError.locked(path)
            }
            for item in listed { items[item.name] = item }
        }
        return items
    }

    /// Returns the folder, and creates it first if it is missing.
    func target(_ transfers: Transfers) async throws -> Target {
        switch origin {
        case .existing(_, let target): return target
        case .missing(let parent, let name):
            let task = creation ?? Task { try await self.create(name, in: parent, transfers) }
            creation = task
            return try await task.value
        }
    }

    private func create(
        _ name: String, in parent: RemoteFolder, _ transfers: Transfers
    ) async throws -> Target {
        let above = try await parent.target(transfers)
        let (path, source) = (path.text, source)
        if case .plain(let parent) = above,
            let id = await transfers.folderCreator.create(name, in: parent, like: source, transfers)
        {
            unusedID = id
            return .plain(id: id)
        }
        do {
            let made: Target = try await transfers.run { client in
                switch above {
                case .plain(let id):
                    .plain(id: try client.makeFolder(name, inFolder: id, like: source).id)
                case .encrypted(let vault):
                    .encrypted(try client.makeFolder(name, in: vault, like: source).folder)
                }
            }
            if case .plain(let id) = made { unusedID = id }
            return made
        } catch let refusal as APIClient.Refused {
            // Another client may have created the folder since the plan was made.
            if refusal.code == "name_taken",
                let item = try await transfers.run({ try $0.resolveIfExists(path) }), item.isFolder
            {
                return try await transfers.run { try Target(item, $0) }
            }
            throw TransferError("cannot create the folder \(path): \(refusal)")
        }
    }

    /// Marks this folder and its ancestors as used, so that they aren't removed.
    func keep() async {
        guard unusedID != nil, case .missing(let parent, _) = origin else { return }
        unusedID = nil
        await parent.keep()
    }

    /// Removes the folder if this upload created it but saved nothing in it. It goes to the trash,
    /// because another client may save a file in it between the check and the removal.
    func removeIfUnused(_ transfers: Transfers) async throws {
        guard let id = unusedID else { return }
        try await transfers.run { client in
            guard try client.call(API.GetItem { $0.id = id }).childCount == 0 else { return }
            try client.call(API.DeleteItem { $0.id = id })
        }
    }
}
