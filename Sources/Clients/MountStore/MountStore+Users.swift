internal import Glibc
internal import Names
package import World

// The calls of users on names and attributes. Items are addressed by inode number, as in FUSE.
// Each `Attributes` of a looked-up or new item is a reference, which `forget` gives back.
extension MountStore {
    /// The server's limits.
    package static let nameByteCountMax = 255
    private static let depthMax = 100

    package func lookUp(_ name: [UInt8], in folder: UInt64) throws -> Attributes? {
        try locked {
            let folder = try inode(folder)
            guard name.count <= Self.nameByteCountMax else { throw Errno(ENAMETOOLONG) }
            guard !isPrivate(name, in: folder) else { return nil }
            try awaitItems(of: folder, or: name)
            return try entries(of: folder)[name].map(reference)
        }
    }

    package func forget(_ number: UInt64, count: UInt64) {
        try? locked {
            let inode = try inode(number)
            inode.lookupCount -= min(count, inode.lookupCount)
            freeIfUnused(inode)
        }
    }

    package func attributes(of number: UInt64) throws -> Attributes {
        try locked { try inode(number).attributes }
    }

    package func target(ofLink number: UInt64) throws -> [UInt8] {
        try locked { try inode(number).target }
    }

    /// Visits the entries after `position`, until `add` returns false because it has no space left.
    /// Each added entry other than "." and ".." counts as looked up.
    package func list(
        _ number: UInt64, after position: Int,
        add: (_ name: [UInt8], Attributes, _ position: Int) -> Bool
    ) throws {
        try locked {
            let folder = try inode(number)
            try awaitItems(of: folder)
            let entries = try entries(of: folder)
            if position < 1, !add(Array(".".utf8), folder.attributes, 1) { return }
            if position < 2, !add(Array("..".utf8), (folder.parent ?? folder).attributes, 2) {
                return
            }
            entries.forEach(after: position) { inode, position in
                if isPrivate(inode.name, in: folder) { return true }
                guard add(inode.name, inode.attributes, position) else { return false }
                inode.lookupCount += 1
                return true
            }
        }
    }

    /// Creates a file, folder, symbolic link, FIFO or socket. The last two don't sync.
    package func create(_ name: [UInt8], in folder: UInt64, mode: UInt32, target: [UInt8] = [])
        throws -> Attributes
    {
        try locked {
            let inode = try createForUser(name, in: folder, mode: mode)
            inode.target = target
            return reference(inode)
        }
    }

    /// Creates a file and opens it in one step, so that the engine never sees it without a writer.
    package func createAndOpen(_ name: [UInt8], in folder: UInt64, mode: UInt32, flags: Int32)
        throws -> (Attributes, OpenFile)
    {
        try locked {
            // The engine has just created the file. This error makes the kernel look it up again.
            if flags & O_EXCL == 0, try inode(folder).entries?[name] != nil,
                try !isPrivate(name, in: inode(folder))
            {
                throw Errno(ESTALE)
            }
            let inode = try createForUser(name, in: folder, mode: S_IFREG | mode & 0o7777)
            let handle = open(inode, isUserWriter: flags & O_ACCMODE != O_RDONLY)
            beginSave(of: inode)
            return (reference(inode), handle)
        }
    }

    package func remove(_ name: [UInt8], in folder: UInt64, isFolder: Bool) throws {
        try locked {
            try awaitItems(of: inode(folder).entries?[name])
            let folder = try visibleInode(folder)
            guard !isPrivate(name, in: folder) else { throw Errno(ENOENT) }
            try checkWritable(child(name, of: folder), folder)
            try remove(name, in: folder, isFolder: isFolder, by: .user)
        }
    }

    package func rename(
        _ name: [UInt8], in folder: UInt64, to newName: [UInt8], in newFolder: UInt64,
        mode: RenameMode
    ) throws {
        try locked {
            try awaitItems(of: inode(newFolder).entries?[newName])
            // Programs save by renaming a new file over the old one, often without `fsync`. As on
            // ext4, a power cut must not leave an empty file in that place.
            if let data = try inode(folder).entries?[name]?.data, unflushed.contains(data.number),
                try inode(newFolder).entries?[newName] != nil
            {
                try monitor.unlocked { try cache.sync([data.number]) }
            }
            let (folder, newFolder) = (try visibleInode(folder), try visibleInode(newFolder))
            guard !isPrivate(name, in: folder) else { throw Errno(ENOENT) }
            try checkAllowed(newName, in: newFolder)
            let other = newFolder.entries?[newName]
            try checkWritable(child(name, of: folder), folder, newFolder, other)
            try rename(name, in: folder, to: newName, in: newFolder, mode: mode, by: .user)
            // The kernel may have moved the entry of an item that the engine had just replaced.
            for (folder, name) in [(folder, name), (newFolder, newName)]
            where folder.entries?[name]?.lookupCount == 0 {
                invalidations.add(.entry(folder: folder.number, name: name))
            }
        }
    }

    /// Changing the size may have to fetch the file. `isAbandoned` ends that wait.
    package func setAttributes(
        of number: UInt64, mode: UInt32? = nil, modified: WallTime? = nil, byteCount: Int? = nil,
        isAbandoned: () -> Bool = { false }
    ) throws -> Attributes {
        try locked {
            let inode = try inode(number)
            guard inode.hasWriter || !inode.isHidden else { throw Errno(ESTALE) }
            try checkWritable(inode)
            if let byteCount {
                // The handle tells the engine that the file is being written.
                let handle = open(inode, isUserWriter: true)
                defer { release(handle) }
                try truncate(inode, to: byteCount, isAbandoned: isAbandoned)
            }
            setAttributes(of: inode, mode: mode, modified: modified, by: .user)
            return inode.attributes
        }
    }

    /// Makes an item's content and attributes durable, along with all names.
    package func sync(_ number: UInt64) throws {
        try locked {
            let inode = try inode(number)
            for handle in inode.handles { handle.wasSynced = true }
            finishSave(of: inode)
            try sync(inode)
        }
    }

    /// The local disk's size, and the space that writes can use after evictions.
    package func space() throws -> DiskSpace {
        var space = try cache.space()
        let evictable = try locked { usage.byteCount }
        space.freeByteCount = max(0, space.freeByteCount + evictable - cache.floorByteCount)
        return space
    }

    func inode(_ number: UInt64) throws -> Inode {
        guard let inode = inodes[number] else { throw Errno(ESTALE) }
        return inode
    }

    /// The kernel may still name an item that the engine has replaced or removed. A change to that
    /// item would be lost, so the call fails with ESTALE. The kernel then looks the path up again.
    func visibleInode(_ number: UInt64) throws -> Inode {
        let inode = try inode(number)
        guard !inode.isHidden else { throw Errno(ESTALE) }
        return inode
    }

    /// Refuses a change that the server would refuse. The kernel's own check lets root pass.
    func checkWritable(_ inodes: Inode?...) throws {
        guard inodes.allSatisfy({ $0?.isWritable != false }) else { throw Errno(EACCES) }
    }

    private func reference(_ inode: Inode) -> Attributes {
        inode.lookupCount += 1
        return inode.attributes
    }

    private func createForUser(_ name: [UInt8], in folder: UInt64, mode: mode_t) throws -> Inode {
        let folder = try visibleInode(folder)
        guard [S_IFREG, S_IFDIR, S_IFLNK, S_IFIFO, S_IFSOCK].contains(mode & S_IFMT) else {
            throw Errno(EPERM)
        }
        try checkAllowed(name, in: folder)
        try checkWritable(folder)
        let inode = try create(name, in: folder, mode: mode, by: .user)
        if inode.entries != nil { filling?.filled.insert(inode.number) }
        return inode
    }

    private func isPrivate(_ name: [UInt8], in folder: Inode) -> Bool {
        folder.isRoot && name == Inode.privateName
    }

    /// Refuses the names that the server would refuse, since such an item could never sync.
    private func checkAllowed(_ name: [UInt8], in folder: Inode) throws {
        guard !isPrivate(name, in: folder) else { throw Errno(EPERM) }
        guard name.count <= Self.nameByteCountMax,
            folder.lineage.count(where: { _ in true }) <= Self.depthMax
        else { throw Errno(ENAMETOOLONG) }
        guard let text = String(validating: name, as: UTF8.self),
            (try? Names.validated(text)) != nil
        else { throw Errno(EILSEQ) }
        if let vault = VaultLayout.vault(refusing: text, in: folder) {
            warn(
                "\"\(vault.path)\" is a vault, and this mount would not encrypt \"\(text)\"; run "
                    + "`cairn vault unlock` on the vault, and mount it by itself with --remote")
            throw Errno(ENOKEY)
        }
    }
}
