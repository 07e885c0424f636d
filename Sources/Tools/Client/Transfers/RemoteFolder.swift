internal import APIModel
internal import JSON

/// A folder in the cluster that receives uploads.
///
/// A missing folder is created when the first file is ready for it. So independent folders are
/// created in parallel, and files that can't be read leave no folder behind.
actor RemoteFolder {
    /// The cost of looking up one name, measured in entries of a folder listing.
    private static let lookupCost = 20

    nonisolated let path: RemotePath
    private nonisolated let origin: Origin
    /// The local folder whose time and permissions a new folder gets.
    private let source: FileStatus?
    private var creation: Task<String, any Error>?
    /// The folder's id if this run created it and has saved nothing in it yet.
    private var unusedID: String?

    private enum Origin: Sendable {
        case existing(id: String, childCount: Int)
        case missing(parent: RemoteFolder, name: String)
    }

    init(_ item: RemoteItem, at path: RemotePath) {
        self.path = path
        source = nil
        origin = .existing(id: item.id, childCount: item.json["child_count"]?.integer ?? 0)
    }

    init(missing name: String, in parent: RemoteFolder, like source: FileStatus? = nil) {
        self.source = source
        path = parent.path.appending(name)
        origin = .missing(parent: parent, name: name)
    }

    /// Finds the folder at `path`, which may be missing, as may the folders above it.
    static func find(_ path: RemotePath, _ client: APIClient) throws -> RemoteFolder {
        let item: RemoteItem
        do { item = try client.item(at: path.text) } catch let refusal as APIClient.Refused {
            guard refusal.status == 404, let name = path.names.last else {
                throw TransferError("\(path.text): \(refusal)")
            }
            return RemoteFolder(missing: name, in: try find(path.parent, client))
        }
        guard item.isFolder else {
            throw TransferError("\(path.text) is a file; choose a folder as the destination")
        }
        return RemoteFolder(item, at: path)
    }

    /// The folders on this path that don't exist yet, including this folder. Parents come first.
    nonisolated var missingFolders: [RemoteFolder] {
        guard case .missing(let parent, _) = origin else { return [] }
        return parent.missingFolders + [self]
    }

    /// Returns the items with these names. A few names in a large folder are looked up
    /// individually.
    nonisolated func items(
        named names: [String], _ client: APIClient
    ) throws -> [String: RemoteItem] {
        guard case .existing(let id, let childCount) = origin, !names.isEmpty,
            client.link?.isUploadOnly != true
        else { return [:] }
        var items: [String: RemoteItem] = [:]
        if names.count * Self.lookupCost < childCount {
            for name in names {
                items[name] = try client.itemIfExists(at: path.appending(name).text)
            }
        } else {
            for item in try client.items(inFolder: id) { items[item.name] = item }
        }
        return items
    }

    /// Returns the folder's id, and creates the folder first if it is missing.
    func id(_ transfers: Transfers) async throws -> String {
        switch origin {
        case .existing(let id, _): return id
        case .missing(let parent, let name):
            let task = creation ?? Task { try await self.create(name, in: parent, transfers) }
            creation = task
            return try await task.value
        }
    }

    private func create(
        _ name: String, in parent: RemoteFolder, _ transfers: Transfers
    ) async throws -> String {
        let parentID = try await parent.id(transfers)
        let (path, source) = (path.text, source)
        do {
            let id = try await transfers.run {
                try $0.makeFolder(name, inFolder: parentID, like: source).id
            }
            unusedID = id
            return id
        } catch let refusal as APIClient.Refused {
            // Another client may have created the folder since the plan was made.
            if refusal.code == "name_taken",
                let item = try await transfers.run({ try $0.itemIfExists(at: path) }), item.isFolder
            {
                return item.id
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
