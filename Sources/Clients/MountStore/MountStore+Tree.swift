internal import Glibc
internal import World

/// How a rename treats an item that has the new name.
package enum RenameMode: Sendable { case replace, noReplace, exchange }

// Changes to the tree, which users and the engine share.
extension MountStore {
    func entries(of folder: Inode) throws -> FolderEntries {
        guard let entries = folder.entries else { throw Errno(ENOTDIR) }
        guard folder.isLinked else { throw Errno(ENOENT) }
        return entries
    }

    func child(_ name: [UInt8], of folder: Inode) throws -> Inode {
        guard let inode = try entries(of: folder)[name] else { throw Errno(ENOENT) }
        return inode
    }

    func create(_ name: [UInt8], in folder: Inode, mode: mode_t, by author: Author) throws -> Inode
    {
        guard try entries(of: folder)[name] == nil else { throw Errno(EEXIST) }
        try commit()
        let inode = makeInode(mode: mode)
        if mode & S_IFMT == S_IFREG {
            inode.data = FileData(number: inode.birthTime.nanosecondsSince1970, replacing: nil)
        }
        link(inode, as: name, in: folder, by: author)
        return inode
    }

    /// Gives a new, empty file the content of a version on the server.
    func makePlaceholder(_ inode: Inode, of source: FileVersion, modified: WallTime) {
        inode.modified = modified
        inode.data = FileData(number: tick().nanosecondsSince1970, of: source)
        indexSource(of: inode)
        applyKeepMode(inode)
    }

    func remove(_ name: [UInt8], in folder: Inode, isFolder: Bool, by author: Author) throws {
        let inode = try child(name, of: folder)
        try checkRemovable(inode, isFolder: isFolder)
        onRemoval?(inode, author)
        if author == .user { rememberPredecessor(inode) }
        folder.entries?.remove(name)
        entryChanged(name, in: folder, by: author)
        unlink(inode, by: author)
    }

    func rename(
        _ name: [UInt8], in folder: Inode, to newName: [UInt8], in newFolder: Inode,
        mode: RenameMode, by author: Author
    ) throws {
        let inode = try child(name, of: folder)
        let other = try entries(of: newFolder)[newName]
        guard other == nil || mode != .noReplace else { throw Errno(EEXIST) }
        guard other !== inode else { return }
        guard !newFolder.lineage.contains(where: { $0 === inode }) else { throw Errno(EINVAL) }
        try commit()
        let (keepMode, otherKeepMode) = (inode.keepMode, other?.keepMode)
        if mode == .exchange {
            guard let other else { throw Errno(ENOENT) }
            guard !folder.lineage.contains(where: { $0 === other }) else { throw Errno(EINVAL) }
            // A new version from the server takes over the mode of the file that it replaces.
            if author == .engine { swap(&inode.ownKeepMode, &other.ownKeepMode) }
            link(other, as: name, in: folder, by: author)
        } else {
            if let other {
                try checkRemovable(other, isFolder: inode.entries != nil)
                inode.ownKeepMode = inode.ownKeepMode ?? other.ownKeepMode
                unlink(other, by: author)
                finishSave(of: inode)
            }
            if newFolder.isHidden { onRemoval?(inode, author) }
            if author == .user { rememberPredecessor(inode) }
            folder.entries?.remove(name)
            entryChanged(name, in: folder, by: author)
        }
        link(inode, as: newName, in: newFolder, by: author)
        if inode.keepMode != keepMode { inode.forEachInSubtree(applyKeepMode) }
        if let other, other.isLinked, other.keepMode != otherKeepMode {
            other.forEachInSubtree(applyKeepMode)
        }
    }

    func setAttributes(of inode: Inode, mode: mode_t?, modified: WallTime?, by author: Author) {
        if let mode { inode.mode = inode.mode & S_IFMT | mode & 0o7777 }
        if let modified { inode.modified = modified }
        markChanged(inode)
        report(inode.name, in: inode.parent)
        if author == .engine { invalidateAttributes(of: inode) }
    }

    func invalidateAttributes(of inode: Inode) {
        if inode.entries != nil, let parent = inode.parent { onEngineChange?(inode.name, parent) }
        if inode.isRoot || inode.lookupCount > 0 { invalidations.add(.attributes(inode.number)) }
    }

    /// Keeps the files that a vault's listings need, so that its folders can be listed offline.
    func noteName(of inode: Inode) {
        if settings.isVault { inode.isNeededForListing = VaultLayout.isNeededForListing(inode) }
    }

    private func checkRemovable(_ inode: Inode, isFolder: Bool) throws {
        guard let entries = inode.entries else {
            if isFolder { throw Errno(ENOTDIR) }
            return
        }
        guard isFolder else { throw Errno(EISDIR) }
        guard entries.isEmpty else { throw Errno(ENOTEMPTY) }
    }

    private func link(_ inode: Inode, as name: [UInt8], in folder: Inode, by author: Author) {
        (inode.parent, inode.name) = (folder, name)
        folder.entries?.insert(inode)
        if author == .user, inode.ownKeepMode == nil {
            inode.ownKeepMode = predecessor(of: inode)?.keepMode
        }
        noteName(of: inode)
        markChanged(inode)
        entryChanged(name, in: folder, by: author)
    }

    private func unlink(_ inode: Inode, by author: Author) {
        inode.parent = nil
        inode.wasRemovedByEngine = author == .engine
        markChanged(inode)
        freeIfUnused(inode)
    }

    private func entryChanged(_ name: [UInt8], in folder: Inode, by author: Author) {
        markChanged(folder)
        folder.modified = folder.changed
        report(name, in: folder)
        if author == .engine { onEngineChange?(name, folder) }
        if author == .engine, folder.isRoot || folder.lookupCount > 0 {
            invalidations.add(.entry(folder: folder.number, name: name))
            invalidations.add(.listing(folder.number))
        }
    }
}
