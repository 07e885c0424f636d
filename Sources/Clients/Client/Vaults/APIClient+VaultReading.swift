internal import APIModel
internal import Vault

// Reads the tree of a vault. The server may be hostile, so everything is checked.
extension APIClient {
    static let vaultDepthMax = 128

    /// Opens a folder of a vault, or its root.
    package func open(_ folder: RemoteItem) throws -> VaultFolder {
        guard let item = folder.vault, folder.isFolder else {
            throw VaultAccessError("\"\(folder.name)\" is not a folder of a vault")
        }
        var lineage = [VaultNames.rootID]
        if let parent = item.parent, let file = item.payload {
            let id = try VaultNames.directoryID(in: content(of: file))
            guard !parent.lineage.contains(id), parent.lineage.count < Self.vaultDepthMax else {
                throw VaultError.damaged("the folder lies inside itself, or too deep")
            }
            lineage = parent.lineage + [id]
        }
        let path = item.tree.names.path(ofDirectory: lineage[lineage.count - 1])
        guard let storage = try child(path.joined(separator: "/"), of: item.tree.folderID),
            storage.kind == .folder
        else { throw VaultError.damaged("the folder's content is missing") }
        return VaultFolder(tree: item.tree, storageID: storage.id, lineage: lineage)
    }

    /// Returns nil if the folder has no such item.
    package func item(named name: String, in folder: VaultFolder) throws -> RemoteItem? {
        let stored = try folder.tree.names.entry(for: name, inDirectory: folder.directoryID)
        return try child(stored.name, of: folder.storageID).map {
            Self.item(name, stored: $0, holding: try parts(of: $0), in: folder)
        }
    }

    /// Lists a folder, sorted by name.
    package func listing(of folder: VaultFolder) throws -> FolderListing {
        var listing = FolderListing()
        for entry in try list(API.ListFolder { $0.id = folder.storageID })
        where entry.name != VaultNames.backupFile {
            var shown = "the entry id:\(entry.id)"
            do {
                let parts = try parts(of: entry)
                // A rename that has lost a conflict leaves an entry that stands for no item.
                let isEmpty = parts.keys.allSatisfy { $0 == VaultNames.longNameFile }
                if entry.kind == .folder, isEmpty { continue }
                let file = VaultNames.isShortened(entry.name) ? parts[VaultNames.longNameFile] : nil
                let name = try folder.tree.names.name(
                    ofEntry: entry.name,
                    longName: try file.map { String(decoding: try content(of: $0), as: UTF8.self) },
                    inDirectory: folder.directoryID)
                shown = "\"\(name)\""
                let item = Self.item(name, stored: entry, holding: parts, in: folder)
                if let damage = item.vault?.damage { throw damage }
                listing.items.append(item)
            } catch  where error is VaultError || error is VaultNames.UnreadableName {
                listing.problems.append(VaultAccessError("\(shown) is unreadable: \(error)"))
            }
        }
        listing.items.sort { $0.name < $1.name }
        return listing
    }

    /// The files in an entry that is a folder.
    private func parts(of entry: API.Item) throws -> [String: API.Item] {
        guard entry.kind == .folder else { return [:] }
        let files = try list(API.ListFolder { $0.id = entry.id }, limit: 100)
        return Dictionary(files.filter { $0.kind == .file }.map { ($0.name, $0) }) { one, _ in one }
    }

    /// Describes an entry in plain.
    static func item(
        _ name: String, stored entry: API.Item, holding parts: [String: API.Item],
        in folder: VaultFolder
    ) -> RemoteItem {
        var vault = VaultItem(tree: folder.tree, parent: folder, entry: entry)
        let kinds = [
            VaultNames.directoryFile, VaultNames.symbolicLinkFile, VaultNames.contentsFile,
        ]
        vault.payload = entry.kind == .file ? entry : kinds.compactMap { parts[$0] }.first
        let isFolder = vault.payload?.name == VaultNames.directoryFile
        var plain = isFolder ? entry : vault.payload ?? entry
        (plain.name, plain.kind) = (name, isFolder ? .folder : .file)
        (plain.checksum, plain.digest, plain.childCount, plain.path) = (nil, nil, nil, nil)
        let isLink = vault.payload?.name == VaultNames.symbolicLinkFile
        plain.mediaType = isLink ? RemoteItem.symbolicLinkType : nil
        if !isFolder {
            plain.size = try? FileCipher.plaintextByteCount(ofCiphertext: plain.size ?? 0)
            if plain.size == nil { vault.damage = .damaged("the file is truncated or missing") }
        }
        if parts.keys.contains(where: { !kinds.contains($0) && $0.hasSuffix(".c9r") }) {
            vault.damage = .damaged("it holds a conflicted copy")
        }
        var item = RemoteItem(plain)
        item.vault = vault
        return item
    }

    // MARK: Content

    /// Passes a whole file of a vault to `sink`, which gets only authentic bytes.
    func download(decrypting file: RemoteItem, _ sink: @escaping ([UInt8]) throws -> Void) throws {
        let (stored, key) = try Self.ciphertext(of: file)
        var (pending, index) = ([UInt8](), 0)
        var cipher: FileCipher?
        func flush(isLast: Bool) throws {
            if cipher == nil, pending.count >= FileCipher.headerByteCount {
                let header = Array(pending[..<FileCipher.headerByteCount])
                cipher = try FileCipher(header: header, key: key)
                pending.removeFirst(header.count)
            }
            let chunkCount = pending.count / FileCipher.sealedChunkByteCount
            let end = isLast ? pending.count : chunkCount * FileCipher.sealedChunkByteCount
            guard let cipher, end > 0 else { return }
            try sink(cipher.decrypt(pending[..<end], firstChunk: index))
            pending.removeFirst(end)
            index += chunkCount
        }
        try download(stored, from: 0) { bytes in
            pending += bytes
            try flush(isLast: false)
        }
        try flush(isLast: true)
    }

    private static func ciphertext(of file: RemoteItem) throws -> (file: RemoteFile, key: VaultKey)
    {
        if let damage = file.vault?.damage { throw damage }
        guard let item = file.vault, let payload = item.payload, !file.isFolder else {
            throw VaultAccessError("\"\(file.name)\" is not a file of a vault")
        }
        return (try RemoteFile(RemoteItem(payload)), item.tree.key)
    }
}
