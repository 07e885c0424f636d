internal import Glibc
internal import Names
package import Vault
package import World

/// The plaintext of a vault, on top of a `MountStore` that holds the ciphertext. The store and the
/// sync engine know no key, so plaintext reaches neither the cache nor the server.
///
/// 1. The store's lock protects this class too. Content is encrypted and decrypted outside it.
/// 2. A call first waits for what it needs, and then makes all its changes in one commit.
/// 3. An id or a long name is durable before the row that needs it.
/// 4. The engine's changes mark folders as stale. The next listing tells the kernel what differs.
///
/// `@unchecked Sendable`: the store's lock protects all mutable properties.
package final class MountedVault: MountedTree, @unchecked Sendable {
    let store: MountStore
    let key: VaultKey
    let names: VaultNames
    let root: VaultDirectory

    var directories: [UInt64: VaultDirectory] = [:]
    /// The folder that shows each storage, by its location.
    var owners: [[UInt8]: VaultDirectory] = [:]
    /// The symbolic links that the kernel knows.
    var links: Set<UInt64> = []
    var openFiles: [UInt64: VaultFile] = [:]
    /// The handles whose writes couldn't be committed, as on a full disk. `maintain` tries again.
    var unclosed: [OpenFile] = []
    /// The stale folders of which the kernel may have cached something.
    var outdated: [UInt64: VaultDirectory] = [:]
    /// The ids and long names that couldn't be fetched, each with the folder that lists it.
    var awaited: [UInt64: (file: Inode, directory: VaultDirectory)] = [:]
    var lost: [VaultDirectory] = []
    /// What was removed from each storage, by its location.
    var removed: [[UInt8]: RemovedFiles] = [:]
    /// When the engine last changed the vault. Nil after the search for lost folders has run.
    var lastEngineChange: Instant?

    /// Throws unless the store holds the vault of this key. It may wait for the network.
    package init(_ store: MountStore, key: VaultKey) throws {
        let signed = try store.locked { () -> [UInt8]? in
            guard let file = store.root.entries?[VaultLayout.configurationFile] else { return nil }
            store.awaitContent(of: [file])
            return store.cachedContent(of: file)
        }
        guard let signed else { throw Problem("\(VaultConfiguration.name) can't be fetched") }
        (self.store, self.key) = (store, key)
        names = VaultNames(key, try VaultConfiguration(signed, key: key))
        root = VaultDirectory(store.root, .root)
        try store.locked {
            (root.id, root.location) = (VaultNames.rootID, location(of: VaultNames.rootID))
            directories[root.number] = root
            owners[location(of: VaultNames.rootID)] = root
            lastEngineChange = store.clock.now()
            store.onEngineChange = { [weak self] in self?.noteEngineChange($0, in: $1) }
            store.onRemoval = { [weak self] in self?.noteRemoval(of: $0, by: $1) }
        }
    }

    /// Why an item can't be read.
    struct Problem: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    package var invalidations: InvalidationQueue { store.invalidations }

    package func takeInvalidations(waitingAtMost duration: Duration) -> [Invalidation] {
        let taken = invalidations.take(waitingAtMost: duration)
        try? store.locked {
            let stale = outdated.values
            outdated = [:]
            for directory in stale {
                prepare(directory)
                refresh(directory, storage: try? storage(of: directory))
            }
        }
        return taken + invalidations.take(waitingAtMost: .zero)
    }

    package func maintain() throws {
        try store.locked { exchange(&unclosed, with: []) }.forEach(close)
        try store.maintain()
        try store.locked {
            for (number, (file, directory)) in awaited
            where !file.isLinked || file.data?.isComplete == true {
                awaited[number] = nil
                markStale(directory)
            }
            forgetOldRemovals()
            try findLostFolders()
        }
    }

    // MARK: Looking up

    package func lookUp(_ name: [UInt8], in folder: UInt64) throws -> Attributes? {
        try store.locked {
            let directory = try directory(folder)
            guard name.count <= MountStore.nameByteCountMax else { throw Errno(ENAMETOOLONG) }
            prepare(directory)
            try list(directory)
            guard let normal = try? normalized(name) else { return nil }
            if normal != name { directory.spellings[normal, default: []].insert(name) }
            guard let entry = directory.entries[normal] else { return nil }
            defer { reference(entry) }
            return attributes(of: entry, named: normal, in: directory)
        }
    }

    package func forget(_ number: UInt64, count: UInt64) {
        store.forget(number, count: count)
        try? store.locked {
            guard store.inodes[number]?.lookupCount ?? 0 == 0 else { return }
            links.remove(number)
            if let directory = directories[number], !directory.isLive { drop(directory) }
        }
    }

    package func attributes(of number: UInt64) throws -> Attributes {
        try store.locked {
            if let directory = directories[number] { return attributes(of: directory) }
            return attributes(ofFile: try store.inode(number), isLink: links.contains(number))
        }
    }

    package func list(
        _ number: UInt64, after position: Int,
        add: (_ name: [UInt8], Attributes, _ position: Int) -> Bool
    ) throws {
        try store.locked {
            let directory = try directory(number)
            prepare(directory)
            try list(directory)
            if position < 1, !add(Array(".".utf8), attributes(of: directory), 1) { return }
            let parent = directory.parent ?? directory
            if position < 2, !add(Array("..".utf8), attributes(of: parent), 2) { return }
            let reserved = FolderEntries.reservedPositionMax
            directory.forEach(after: UInt64(max(position, reserved) - reserved)) { name, entry in
                let attributes = attributes(of: entry, named: name, in: directory)
                guard add(name, attributes, Int(entry.payload.number) + reserved) else {
                    return false
                }
                reference(entry)
                return true
            }
        }
    }

    func directory(_ number: UInt64) throws -> VaultDirectory {
        guard let directory = directories[number] else { throw Errno(ESTALE) }
        return directory
    }

    /// The folder of an entry, which learns where it is now.
    func directory(of entry: VaultEntry, named name: [UInt8], in parent: VaultDirectory)
        -> VaultDirectory
    {
        let directory = directories[entry.payload.number] ?? VaultDirectory(entry.payload, .entry)
        directories[directory.number] = directory
        (directory.parent, directory.name) = (parent, name)
        return directory
    }

    func drop(_ directory: VaultDirectory) {
        directories[directory.number] = nil
        if let location = directory.location, owners[location] === directory {
            owners[location] = nil
        }
    }

    func reference(_ entry: VaultEntry) {
        let number = entry.payload.number
        entry.payload.lookupCount += 1
        if entry.kind == .link { links.insert(number) } else { links.remove(number) }
        if entry.kind != .folder, let directory = directories[number] { drop(directory) }
    }

    /// The format stores names in Unicode's normal form C.
    func normalized(_ name: [UInt8]) throws -> [UInt8] {
        guard name.count <= MountStore.nameByteCountMax else { throw Errno(ENAMETOOLONG) }
        guard let text = String(validating: name, as: UTF8.self),
            let normal = try? Names.validated(text)
        else { throw Errno(EILSEQ) }
        return Array(normal.utf8)
    }

    // MARK: Attributes

    func attributes(of entry: VaultEntry, named name: [UInt8], in parent: VaultDirectory)
        -> Attributes
    {
        entry.kind == .folder
            ? attributes(of: directory(of: entry, named: name, in: parent))
            : attributes(ofFile: entry.payload, isLink: entry.kind == .link)
    }

    /// As in Cryptomator, a folder has the permissions and times of its storage.
    private func attributes(of directory: VaultDirectory) -> Attributes {
        let storage = try? storage(of: directory)
        var attributes = (storage ?? directory.anchor).attributes
        (attributes.number, attributes.byteCount) = (directory.number, 0)
        attributes.mode = storage?.attributes.mode ?? S_IFDIR | 0o755
        return attributes
    }

    private func attributes(ofFile inode: Inode, isLink: Bool) -> Attributes {
        var attributes = inode.attributes
        // A file of an impossible size can't be opened. It must not look empty.
        attributes.byteCount =
            (try? VaultFile.plaintextByteCount(ofCiphertext: attributes.byteCount))
            ?? attributes.byteCount
        if isLink { attributes.mode = S_IFLNK | 0o777 }
        return attributes
    }

    package func setAttributes(
        of number: UInt64, mode: UInt32?, modified: WallTime?, byteCount: Int?,
        isAbandoned: () -> Bool
    ) throws -> Attributes {
        if let byteCount { try truncate(number, to: byteCount, isAbandoned: isAbandoned) }
        let stored = try store.locked {
            try directories[number].map { try list($0).number } ?? number
        }
        _ = try store.setAttributes(of: stored, mode: mode, modified: modified)
        return try attributes(of: number)
    }

    // MARK: Disk space

    package func space() throws -> DiskSpace { try store.space() }

    package func setKeepMode(_ mode: KeepMode, of number: UInt64) throws {
        try store.locked {
            try store.setKeepMode(mode, of: storedSubtrees(of: number))
        }
    }

    package func keepMode(of number: UInt64) throws -> KeepMode {
        try store.locked {
            try (directories[number].flatMap { try? storage(of: $0) } ?? store.inode(number))
                .keepMode
        }
    }

    package func keepProgress(of number: UInt64) throws -> KeepProgress {
        try store.locked { store.keepProgress(of: try storedSubtrees(of: number)) }
    }

    /// The inodes that hold an item and all that is below it. Storages aren't nested.
    private func storedSubtrees(of number: UInt64) throws -> [Inode] {
        guard let top = directories[number], top !== root else {
            return [try store.visibleInode(number)]
        }
        prepare(top)
        try list(top)
        var found: Set<[UInt8]> = []
        return top.location.map { reach(from: $0, adding: &found) } ?? []
    }
}

extension MountedVault {
    /// A vault is listed completely before it is mounted.
    package func awaitItems(of folder: UInt64, or name: [UInt8]?, isAbandoned: () -> Bool) {}
}
