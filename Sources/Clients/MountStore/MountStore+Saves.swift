internal import Descriptors
internal import IgnoreRules
internal import Names
internal import Vault
internal import World

/// What a file had when a user removed or renamed it. Editors do that before they write the next
/// version under the same name.
struct Predecessor {
    let keepMode: KeepMode?
    let source: FileVersion?
    let modified: WallTime
    let expiry: Instant
}

// A save begins when a program creates a file, empties it, or first changes the server's version. It
// is finished when the last writer closes the file, calls `fsync`, or renames it over another file.
//
// Changing a part of a file that isn't uploaded begins no save, and neither does a write after
// `fsync`. Undoing those would take finished work away from its name, such as a database's.
extension MountStore {
    /// Turns the unfinished saves of the last mount into conflicted copies, and restores the
    /// versions that they replaced. Call it before the engine or a user sees the store.
    package func setAsideUnfinishedSaves(deviceName: String) throws {
        try locked {
            let rules = try ignoreRules()
            for inode in inodes.values {
                guard let modified = inode.modifiedBeforeSave else { continue }
                try atomically {
                    finishSave(of: inode)
                    // An ignored file isn't published, but under another name it might be.
                    let path = Array(inode.path.utf8)
                    guard rules.reasonIncludingParents(for: path, isFolder: false) == nil else {
                        return
                    }
                    try setAside(inode, restoring: modified, deviceName: deviceName)
                }
            }
            try syncTable()
        }
    }

    /// Call it after a regular unmount. All files are closed then, but the kernel may have dropped
    /// its last messages.
    package func closeAllFiles() {
        try? locked {
            for inode in inodes.values { inode.handles.filter(\.isUserWriter).forEach(release) }
        }
    }

    func beginSave(of inode: Inode) {
        let writers = inode.handles.filter(\.isUserWriter)
        guard inode.modifiedBeforeSave == nil, !writers.isEmpty,
            !writers.contains(where: \.wasSynced)
        else { return }
        inode.modifiedBeforeSave = inode.modified
        if inode.data?.source == nil, let predecessor = predecessor(of: inode) {
            inode.data?.source = predecessor.source
            inode.modifiedBeforeSave = predecessor.modified
        }
        save(inode)
    }

    func finishSave(of inode: Inode) {
        if inode.modifiedBeforeSave.take() != nil { save(inode) }
    }

    /// Call it before a user takes a file from its name.
    func rememberPredecessor(_ inode: Inode) {
        guard let data = inode.data, inode.ownKeepMode != nil || data.source != nil else { return }
        predecessors[inode.path] = Predecessor(
            keepMode: inode.ownKeepMode, source: data.source,
            modified: inode.modifiedBeforeSave ?? inode.modified, expiry: clock.now() + .seconds(5))
    }

    func predecessor(of inode: Inode) -> Predecessor? {
        predecessors.isEmpty || inode.data == nil ? nil : predecessors[inode.path]
    }

    private func setAside(_ inode: Inode, restoring modified: WallTime, deviceName: String) throws {
        guard let folder = inode.parent, let data = inode.data, data.isDirty else { return }
        let name = inode.name
        if data.byteCount > (settings.isVault ? FileCipher.headerByteCount : 0) {
            let first = Names.conflictedCopy(
                of: String(decoding: name, as: UTF8.self), device: deviceName,
                date: String(clock.wallTime().text.prefix(10)))
            let isTaken = folder.entries?[Array(first.utf8)] != nil
            let free = isTaken ? Names.numbered(first, lastNumber + 1) : first
            let copy = try create(Array(free.utf8), in: folder, mode: inode.mode, by: .user)
            swap(&copy.data, &inode.data)
            copy.modified = inode.modified
            warn("the save of \"\(inode.path)\" was cut off; \"\(free)\" has what was written")
        }
        guard let source = data.source.take() else {
            return try remove(name, in: folder, isFolder: false, by: .user)
        }
        replaceData(of: inode, with: nil)
        makePlaceholder(inode, of: source, modified: modified)
        markChanged(inode)
    }

    private func ignoreRules() throws -> IgnoreRules {
        guard let data = root.entries?[Array(IgnoreRules.fileName.utf8)]?.data, data.byteCount > 0
        else { return IgnoreRules() }
        // Like the engine, it takes everything for ignored if the rules can't be read.
        let file = data.isComplete ? try? cache.open(data.number, creating: false) : nil
        return IgnoreRules(try file?.read(min(data.byteCount, 1 << 20), at: 0) ?? Array("*".utf8))
    }
}
