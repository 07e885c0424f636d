internal import Glibc
internal import Names
internal import Vault

// Creates, removes and renames items.
extension MountedVault {
    private typealias Kind = VaultLayout.Kind

    /// A name that a call is about to give.
    private struct NewName {
        let directory: VaultDirectory
        let spelling: [UInt8]
        let plain: [UInt8]
        let stored: [UInt8]
        /// The content of `name.c9s`. The list is empty unless the name is shortened.
        let files: [[UInt8]]
    }

    package func create(_ name: [UInt8], in folder: UInt64, mode: UInt32, target: [UInt8]) throws
        -> Attributes
    {
        try store.locked { try add(name, in: folder, mode: mode, target: target, ifTaken: EEXIST) }
    }

    package func createAndOpen(_ name: [UInt8], in folder: UInt64, mode: UInt32, flags: Int32)
        throws -> (Attributes, OpenFile)
    {
        try store.locked {
            // ESTALE makes the kernel look up the file that the engine has just created.
            let attributes = try add(
                name, in: folder, mode: S_IFREG | mode & 0o7777, target: [],
                ifTaken: flags & O_EXCL == 0 ? ESTALE : EEXIST)
            let inode = try store.inode(attributes.number)
            defer { store.beginSave(of: inode) }
            return (attributes, try open(file: inode, flags: flags, isNew: true).handle)
        }
    }

    package func remove(_ spelling: [UInt8], in folder: UInt64, isFolder: Bool) throws {
        try store.locked {
            let (directory, name) = (try directory(folder), try normalized(spelling))
            prepare(name, in: directory)
            try list(directory)
            guard let entry = directory.entries[name] else { throw Errno(ENOENT) }
            try checkWritable(entry, in: directory)
            let storage = try checkRemovable(entry, isFolder: isFolder)
            try store.atomically {
                if let storage { try removeStorage(storage) }
                if entry.payload !== storage { try unlink(entry.payload) }
            }
            try noteChange(to: nil, of: spelling, in: directory)
        }
    }

    package func rename(
        _ spelling: [UInt8], in folder: UInt64, to newName: [UInt8], in newFolder: UInt64,
        mode: RenameMode
    ) throws {
        guard mode != .exchange else { throw Errno(EINVAL) }
        let name = try normalized(spelling)
        let directory = try store.locked { try self.directory(folder) }
        let new = try store.locked { try self.newName(newName, in: newFolder) }
        let replacing: VaultEntry? = try store.locked {
            prepare(directory)
            prepare(new.plain, in: new.directory)
            try list(directory)
            return new.directory.entries[new.plain] == nil ? nil : directory.entries[name]
        }
        // As on ext4, a crash must not leave an empty file in the place of the old one.
        if let replacing, replacing.kind == .file { try syncContent(of: replacing.payload) }
        try store.locked {
            try store.withNewData(new.files, isDurable: true) { files in
                try move(spelling, in: directory, to: new, files.first, mode: mode)
            }
        }
    }

    private func move(
        _ spelling: [UInt8], in directory: VaultDirectory, to new: NewName, _ longName: FileData?,
        mode: RenameMode
    ) throws {
        let (oldStorage, storage) = (try list(directory), try list(new.directory))
        guard let entry = directory.entries[try normalized(spelling)],
            let parent = entry.payload.parent
        else {
            throw Errno(ENOENT)
        }
        let (payload, other) = (entry.payload, new.directory.entries[new.plain])
        guard other == nil || mode != .noReplace else { throw Errno(EEXIST) }
        guard other?.payload !== payload else { return }
        // A lost folder has no entry to move. After this error, `mv` copies it instead.
        guard payload.data != nil, other?.payload.entries == nil else { throw Errno(EXDEV) }
        guard !new.directory.lineage.contains(where: { $0.anchor === payload }) else {
            throw Errno(EINVAL)
        }
        try checkWritable(entry, in: directory)
        try checkWritable(other, in: new.directory)
        let emptied = try other.flatMap { try checkRemovable($0, isFolder: entry.kind == .folder) }
        // Moving a whole wrapper lets the engine merge two renames of it like those of a file.
        let movesWrapper =
            entry.kind != .file && other == nil && longName == nil && parent !== oldStorage
            && parent.entries?.inodes.map(\.name) == [Array(entry.kind.payloadName.utf8)]
            && storage.entries?[new.stored] == nil
        try store.atomically {
            if entry.kind == .folder {
                payload.isIDOfRenamedFolder = true
                store.save(payload)
            }
            if movesWrapper {
                return try store.rename(
                    parent.name, in: oldStorage, to: new.stored, in: storage, mode: .noReplace,
                    by: .user)
            }
            if let emptied { try removeStorage(emptied) }
            let place: (folder: Inode, name: [UInt8])
            if let other, other.kind == entry.kind, let folder = other.payload.parent {
                // The engine uploads this as a new version of the other file.
                place = (folder, other.payload.name)
            } else {
                if let other { try unlink(other.payload) }
                place = try makePlace(for: entry.kind, named: new, longName, in: storage)
            }
            try store.rename(
                payload.name, in: parent, to: place.name, in: place.folder, mode: .replace,
                by: .user)
            if parent !== oldStorage { try removeIfUnused(wrapper: parent) }
        }
        try noteChange(to: nil, of: spelling, in: directory)
        try noteChange(to: entry, of: new.spelling, in: new.directory)
        // The kernel may have moved the entry of an item that the engine had just replaced.
        if payload.lookupCount == 0 { invalidate(new.plain, in: new.directory) }
    }

    /// Stores a conflicted copy under the name that the mount shows, so that other programs can read
    /// it and its original. All mounts make the same change. It releases the lock meanwhile.
    func giveOwnEntry(to payload: Inode, in directory: VaultDirectory) throws {
        prepare(directory)
        try list(directory)
        guard let (name, entry) = directory.entries.first(where: { $1.payload === payload }),
            VaultLayout.Name(name) == nil  // A name that doesn't decrypt is shown as it is stored.
        else { return }
        let new = try newName(name, in: directory.number)
        try store.withNewData(new.files, isDurable: true) { files in
            let storage = try list(directory)
            guard directory.entries[name]?.payload === payload, let wrapper = payload.parent else {
                return
            }
            try checkWritable(entry, in: directory)
            try store.atomically {
                let place = try makePlace(for: entry.kind, named: new, files.first, in: storage)
                try store.rename(
                    payload.name, in: wrapper, to: place.name, in: place.folder, mode: .noReplace,
                    by: .user)
                try removeIfUnused(wrapper: wrapper)
            }
        }
    }

    /// Checks a folder, and all parts of one of its items.
    private func checkWritable(_ entry: VaultEntry?, in directory: VaultDirectory) throws {
        let inner = entry.flatMap { directories[$0.payload.number] }
        try store.checkWritable(
            list(directory), entry?.payload, entry?.payload.parent,
            inner.flatMap { try? storage(of: $0) })
    }

    // MARK: Adding

    /// It releases the lock meanwhile.
    private func newName(_ name: [UInt8], in folder: UInt64) throws -> NewName {
        let (directory, plain) = (try directory(folder), try normalized(name))
        prepare(directory)
        try list(directory)
        guard let id = directory.id else { throw Errno(EPERM) }
        let entry = try names.entry(for: String(decoding: plain, as: UTF8.self), inDirectory: id)
        return NewName(
            directory: directory, spelling: name, plain: plain, stored: Array(entry.name.utf8),
            files: entry.longName.map { [Array($0.utf8)] } ?? [])
    }

    /// It releases the lock before it changes anything.
    private func add(
        _ name: [UInt8], in folder: UInt64, mode: mode_t, target: [UInt8], ifTaken code: Int32
    ) throws -> Attributes {
        let kinds: [mode_t: Kind] = [S_IFREG: .file, S_IFDIR: .folder, S_IFLNK: .link]
        guard let kind = kinds[mode & S_IFMT] else { throw Errno(EPERM) }
        let new = try newName(name, in: folder)
        let id = kind == .folder ? Array(try randomUUID().utf8) : []
        let contents = try kind == .folder ? [id, encrypted(id)] : [encrypted(target)]
        let isDurable = kind != .file || !new.files.isEmpty
        return try store.withNewData(contents + new.files, isDurable: isDurable) { files in
            let storage = try list(new.directory)
            guard new.directory.entries[new.plain] == nil else { throw Errno(code) }
            try checkWritable(nil, in: new.directory)
            let payload = try store.atomically {
                if kind == .folder {
                    try makeStorage(for: id, mode: mode, backup: files[1], below: storage)
                }
                let longName = new.files.isEmpty ? nil : files.last
                let place = try makePlace(for: kind, named: new, longName, in: storage)
                return try store.create(
                    place.name, in: place.folder, mode: kind == .file ? mode : 0o644,
                    holding: files[0])
            }
            let entry = VaultEntry(kind: kind, payload: payload)
            try noteChange(to: entry, of: new.spelling, in: new.directory)
            defer { reference(entry) }
            return attributes(of: entry, named: new.plain, in: new.directory)
        }
    }

    private func makeStorage(for id: [UInt8], mode: mode_t, backup: FileData, below parent: Inode)
        throws
    {
        let location = location(of: id)
        let (first, rest) = (Array(location.prefix(2)), Array(location.dropFirst(2)))
        let data = try store.child(VaultLayout.dataFolder, of: store.root)
        let group =
            try data.entries?[first]
            ?? store.create(first, in: data, mode: S_IFDIR | 0o755, by: .user)
        let storage = try store.create(rest, in: group, mode: mode, by: .user)
        storage.ownKeepMode = parent.ownKeepMode
        try store.create(VaultLayout.backupFile, in: storage, mode: 0o644, holding: backup)
    }

    /// Returns where the payload of a new entry goes, after it has made the wrapper for it.
    private func makePlace(
        for kind: Kind, named new: NewName, _ longName: FileData?, in storage: Inode
    ) throws -> (folder: Inode, name: [UInt8]) {
        if let old = storage.entries?[new.stored] { try removeIfUnused(wrapper: old) }
        // What still has the stored name isn't listed under it. It may hold a conflicted copy.
        if let old = storage.entries?[new.stored] {
            let aside = Names.numbered(String(decoding: new.stored, as: UTF8.self), old.number)
            try store.rename(
                new.stored, in: storage, to: Array(aside.utf8), in: storage, mode: .noReplace,
                by: .user)
            markStale(new.directory)
        }
        guard kind != .file || longName != nil else { return (storage, new.stored) }
        let wrapper = try store.create(new.stored, in: storage, mode: S_IFDIR | 0o755, by: .user)
        if let longName {
            try store.create(VaultLayout.longNameFile, in: wrapper, mode: 0o644, holding: longName)
        }
        return (wrapper, Array(kind.payloadName.utf8))
    }

    /// Updates the entries after a user's change, which the kernel knows only under this spelling.
    private func noteChange(to entry: VaultEntry?, of spelling: [UInt8], in parent: VaultDirectory)
        throws
    {
        let name = try normalized(spelling)
        parent.set(entry, for: name)
        if let entry, entry.kind == .folder { _ = directory(of: entry, named: name, in: parent) }
        invalidate(name, in: parent, except: spelling)
    }

    // MARK: Removing

    /// Also waits for the id of the entry, if it is a folder.
    private func prepare(_ name: [UInt8], in directory: VaultDirectory) {
        prepare(directory)
        guard (try? list(directory)) != nil, let entry = directory.entries[name],
            entry.kind == .folder
        else { return }
        store.awaitContent(of: [entry.payload])
    }

    /// Returns the storage that goes away with a folder. A damaged folder has none, and so can be
    /// removed.
    private func checkRemovable(_ entry: VaultEntry, isFolder: Bool) throws -> Inode? {
        guard isFolder == (entry.kind == .folder) else { throw Errno(isFolder ? ENOTDIR : EISDIR) }
        guard isFolder else { return nil }
        let directory = try directory(entry.payload.number)
        guard let storage = try? storage(of: directory) else {
            // With an id that is only out of reach, the folder may have content.
            if store.cachedContent(of: entry.payload) == nil { try list(directory) }
            return nil
        }
        guard storage.entries?.inodes.allSatisfy({ VaultLayout.payloads(of: $0).isEmpty }) == true
        else { throw Errno(ENOTEMPTY) }
        return storage
    }

    /// Files that don't belong to the format stay, and their storage with them.
    private func removeStorage(_ storage: Inode) throws {
        for stored in storage.entries?.inodes ?? [] { try removeIfUnused(wrapper: stored) }
        try remove(storage, withFilesNamed: VaultNames.backupFile)
    }

    private func unlink(_ payload: Inode) throws {
        guard let parent = payload.parent else { return }
        try store.remove(payload.name, in: parent, isFolder: false, by: .user)
        try removeIfUnused(wrapper: parent)
    }

    /// It does nothing to an inode that is no wrapper.
    private func removeIfUnused(wrapper: Inode) throws {
        guard wrapper.entries != nil, VaultLayout.Name(wrapper.name) != nil,
            VaultLayout.payloads(of: wrapper).isEmpty
        else { return }
        try remove(wrapper, withFilesNamed: VaultNames.longNameFile)
    }

    private func remove(_ folder: Inode, withFilesNamed name: String) throws {
        for file in folder.entries?.inodes ?? []
        where file.entries == nil && VaultLayout.Name(file.name)?.original == name {
            try store.remove(file.name, in: folder, isFolder: false, by: .user)
        }
        guard folder.entries?.isEmpty == true, let parent = folder.parent else { return }
        try store.remove(folder.name, in: parent, isFolder: true, by: .user)
    }
}
