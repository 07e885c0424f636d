internal import APIModel
internal import Crypto
internal import Vault

// Changes the tree of a vault, in steps that each leave a valid vault.
//
// 1. An entry that consists of several files is built in a staging folder outside `d`, and is then
//    moved into place.
// 2. The storage of a folder exists for as long as its entry does.
// 3. So an interruption may leave unreachable ciphertext, or a renamed file under both names.
extension APIClient {
    static let stagingPrefix = ".cairn-staging-"

    /// Where the content of a file is saved.
    struct Slot: Sendable {
        let folderID: String
        let name: String
        /// Set if the folder is a staging folder, which `publish` moves to this place.
        var destination: (folderID: String, name: String)?
    }

    /// Prepares the save of a file or symbolic link. `publish` or `abandon` must follow.
    func slot(
        for name: String, in folder: VaultFolder, isLink: Bool, replacing existing: RemoteItem?
    ) throws -> Slot {
        if let item = existing?.vault, let payload = item.payload {
            let parent = item.entry.kind == .folder ? item.entry.id : folder.storageID
            return Slot(folderID: parent, name: payload.name)
        }
        let entry = try folder.tree.names.entry(for: name, inDirectory: folder.directoryID)
        guard isLink || entry.longName != nil else {
            return Slot(folderID: folder.storageID, name: entry.name)
        }
        return try stage(
            entry, in: folder,
            for: isLink ? VaultNames.symbolicLinkFile : VaultNames.contentsFile)
    }

    private func stage(
        _ entry: VaultNames.Entry, in folder: VaultFolder, for payload: String,
        like status: FileStatus? = nil
    ) throws -> Slot {
        let name = Self.stagingPrefix + (try randomUUID())
        let id = try makeFolder(name, inFolder: folder.tree.folderID, like: status).id
        if let long = entry.longName { try save(Array(long.utf8), as: VaultNames.longNameFile, id) }
        return Slot(folderID: id, name: payload, destination: (folder.storageID, entry.name))
    }

    /// Returns the entry, if it was staged.
    @discardableResult
    func publish(_ slot: Slot) throws -> API.Item? {
        guard let (folder, name) = slot.destination else { return nil }
        return try move(slot.folderID, to: name, in: folder)
    }

    /// Runs the steps that fill and publish a slot, and cleans up if they fail.
    private func filling<Value>(_ slot: Slot, _ steps: () throws -> Value) throws -> Value {
        do { return try steps() } catch {
            abandon(slot, after: error)
            throw error
        }
    }

    /// Returns whether a staging folder was removed.
    @discardableResult
    func abandon(_ slot: Slot, after error: any Error) -> Bool {
        // The folder may have been published by a request whose answer was lost.
        guard slot.destination != nil, !Self.affectsAllRequests(error),
            let folder = try? call(API.GetItem { $0.id = slot.folderID }),
            folder.name.hasPrefix(Self.stagingPrefix)
        else { return false }
        return (try? delete(folder.id)) != nil
    }

    // MARK: Folders

    /// Fails with the code `name_taken` if the name exists.
    package func makeFolder(_ name: String, in parent: VaultFolder) throws -> RemoteItem {
        try makeFolder(name, in: parent, like: nil).item
    }

    func makeFolder(_ name: String, in parent: VaultFolder, like status: FileStatus?) throws
        -> (item: RemoteItem, folder: VaultFolder)
    {
        let entry = try parent.tree.names.entry(for: name, inDirectory: parent.directoryID)
        guard parent.lineage.count < Self.vaultDepthMax else {
            throw VaultAccessError("a vault has at most \(Self.vaultDepthMax) levels of folders")
        }
        let id = Array(try randomUUID().utf8)
        let storage = try makeStorage(forDirectory: id, in: parent.tree)
        let slot = try stage(entry, in: parent, for: VaultNames.directoryFile, like: status)
        do {
            let file = try save(id, as: slot.name, slot.folderID)
            guard let entry = try publish(slot) else { throw Refused.malformed }
            return (
                Self.item(name, stored: entry, holding: [slot.name: file], in: parent),
                VaultFolder(tree: parent.tree, storageID: storage, lineage: parent.lineage + [id])
            )
        } catch {
            if abandon(slot, after: error) { try? delete(storage) }
            throw error
        }
    }

    /// Creates the folder for the entries of a directory, and returns its id.
    func makeStorage(forDirectory id: [UInt8], in tree: VaultTree) throws -> String {
        let path = tree.names.path(ofDirectory: id)
        var above = try child(path[0] + "/" + path[1], of: tree.folderID)?.id
        if above == nil {
            above = try path.dropLast().reduce(tree.folderID) { parent, name in
                if let known = try child(name, of: parent) { return known.id }
                do { return try makeFolder(name, inFolder: parent).id } catch let error as Refused {
                    // Another connection may have created it meanwhile.
                    guard let known = try child(name, of: parent) else { throw error }
                    return known.id
                }
            }
        }
        guard let above else { throw Refused.malformed }
        let storage = try makeFolder(path[2], inFolder: above).id
        let cipher = try FileCipher(key: tree.key)
        try save(cipher.header + cipher.encrypt(id), as: VaultNames.backupFile, storage)
        return storage
    }

    // MARK: Moving

    /// Moves an item within its vault. Fails with the code `name_taken` if the name exists.
    package func move(_ item: RemoteItem, to name: String, in folder: VaultFolder) throws {
        guard let source = item.vault, let parent = source.parent, let payload = source.payload,
            source.tree.folderID == folder.tree.folderID
        else { throw item.vault?.damage ?? VaultAccessError("it is not in the same vault") }
        if item.isFolder, try folder.lineage.contains(content(of: payload)) {
            throw VaultAccessError("a folder cannot be moved into itself")
        }
        let new = try folder.tree.names.entry(for: name, inDirectory: folder.directoryID)
        let (id, wasShortened) = (source.entry.id, VaultNames.isShortened(source.entry.name))
        if new.name == source.entry.name { return }
        guard try child(new.name, of: folder.storageID) == nil else {
            throw Refused(
                status: 409, code: "name_taken",
                description: "\"\(name)\" exists there; choose another name, or remove it first")
        }
        guard wasShortened || new.longName != nil else {
            try move(id, to: new.name, in: folder.storageID)
            return
        }
        guard item.isFolder || payload.name == VaultNames.symbolicLinkFile else {
            // The entry changes between a file and a folder, or in two places at once.
            let slot = try slot(for: name, in: folder, isLink: false, replacing: nil)
            try filling(slot) {
                let copy = API.CopyItem {
                    ($0.item, $0.parent, $0.name) = (payload.id, slot.folderID, slot.name)
                }
                _ = try complete(copy) { _ in }
                try publish(slot)
            }
            return try delete(id)
        }
        // The file with the long name may change only while the entry has a short name.
        if let long = new.longName {
            if wasShortened {
                let interim = try parent.tree.names.entry(
                    for: "m" + randomUUID().prefix(7), inDirectory: parent.directoryID)
                try move(id, to: interim.name, in: parent.storageID)
            }
            try save(Array(long.utf8), as: VaultNames.longNameFile, id, ifNoneMatch: nil)
        }
        try move(id, to: new.name, in: folder.storageID)
        if new.longName == nil, let stale = try child(VaultNames.longNameFile, of: id) {
            try delete(stale.id)
        }
    }

    @discardableResult
    private func move(_ id: String, to name: String, in folder: String) throws -> API.Item? {
        try change(API.UpdateItem { ($0.id, $0.parent, $0.name) = (id, folder, name) })
    }

    // MARK: Removing

    /// Removes an item of a vault, and everything below it. Its ciphertext goes to the trash,
    /// unless the removal is permanent.
    package func remove(_ item: RemoteItem, isPermanent: Bool = false) throws {
        guard let stored = item.vault, !stored.isRoot else {
            throw VaultAccessError("it is not inside a vault")
        }
        var folder: VaultFolder?
        // A damaged folder has no content that could be reached.
        do { folder = item.isFolder ? try open(item) : nil } catch is VaultError {}
        if let folder {
            for child in try listing(of: folder).items where child.isFolder {
                try remove(child, isPermanent: isPermanent)
            }
        }
        try delete(stored.entry.id, isPermanent: isPermanent)
        if let folder { try delete(folder.storageID, isPermanent: isPermanent) }
    }

    private func delete(_ id: String, isPermanent: Bool = false) throws {
        try call(API.DeleteItem { ($0.id, $0.isPermanent) = (id, isPermanent ? true : nil) })
    }

    // MARK: Stored files

    /// Saves one of the vault's own small files. `Transfers` uploads the files of users.
    @discardableResult
    func save(
        _ bytes: [UInt8], as name: String, _ folder: String, ifMatch: String? = nil,
        ifNoneMatch: String? = "*"
    ) throws -> API.Item {
        var fields = API.FileFields()
        (fields.name, fields.parent) = (name, folder)
        (fields.conditions.ifMatch, fields.conditions.ifNoneMatch) = (ifMatch, ifNoneMatch)
        let request = API.UploadFile(fields, checksum: SHA256.digest(array: bytes))
        guard let item = try call(request, body: .bytes(bytes)).item else {
            throw Refused.malformed
        }
        return item
    }
}

extension API.UploadFile {
    init(_ fields: API.FileFields, checksum: Digest) {
        self.init()
        (folder, name) = (fields.parent ?? "", fields.name ?? "")
        (content.modified, content.mode) = (fields.modified, fields.mode)
        content.checksum.sha256 = checksum
        content.conditions.headers.ifMatch = fields.conditions.ifMatch
        content.conditions.headers.ifNoneMatch = fields.conditions.ifNoneMatch
    }
}
