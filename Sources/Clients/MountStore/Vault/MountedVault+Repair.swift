internal import Glibc
internal import World

/// The files that were removed from a storage in the last moments, or together with their folder.
struct RemovedFiles {
    struct File {
        /// The names and modes from the vault's top down to the file.
        let path: [(name: [UInt8], mode: mode_t)]
        let modified: WallTime
        let source: FileVersion?
        /// An id or a long name is kept here, because listings can't wait for the server.
        let content: [UInt8]?
        let time: Instant
    }

    var files: [File] = []
    /// Set if the folder was deleted, which the removal of its `dirid.c9r` shows.
    var deleter: MountStore.Author?
}

// A folder's entry, id and storage are one unit, but the engine has no key and merges each by itself.
// These calls repair what that leaves after a conflict. They expect the lock to be held.
extension MountedVault {
    private static let removalLifetime = Duration.seconds(15)
    private static let removedFileCountMax = 100_000

    func noteRemoval(of file: Inode, by author: MountStore.Author) {
        let path = file.lineage.filter { !$0.isRoot }.reversed().map { ($0.name, $0.mode) }
        guard let data = file.data, path.count > 3, path[0].0 == VaultLayout.dataFolder else {
            return
        }
        let location = path[1].0 + path[2].0
        removed[location, default: RemovedFiles()].files.append(
            RemovedFiles.File(
                path: path, modified: file.modified, source: data.source,
                content: file.isNeededForListing ? store.cachedContent(of: file) : nil,
                time: store.clock.now()))
        if file.name == VaultLayout.backupFile { removed[location]?.deleter = author }
    }

    func forgetOldRemovals() {
        let now = store.clock.now()
        let isFull = removed.values.reduce(0) { $0 + $1.files.count } > Self.removedFileCountMax
        removed = removed.compactMapValues { removals in
            guard removals.deleter == nil || isFull else { return removals }
            let recent = removals.files.filter { now - $0.time < Self.removalLifetime }
            return recent.isEmpty ? nil : RemovedFiles(files: recent, deleter: removals.deleter)
        }
    }

    /// It releases the lock meanwhile.
    func repair(_ storages: some Collection<Inode>) throws {
        guard store.root.entries?[VaultLayout.dataFolder]?.isWritable == true else { return }
        // An entry may outlive its storage merely because its deletion is still on its way. So only
        // the two computers of the conflict take that for a rename.
        var revived = storages.flatMap(folders(in:)).filter { directory in
            let deleter = directory.location.flatMap { removed[$0]?.deleter }
            return deleter == .user || (deleter != nil && directory.anchor.isIDOfRenamedFolder)
        }
        while let directory = revived.popLast() {
            guard let location = directory.location, let removals = removed[location],
                removals.deleter != nil
            else { continue }
            if storage(at: location)?.entries?[VaultLayout.backupFile] == nil {
                for file in removals.files.reversed() { try restore(file) }
            }
            removed[location] = nil
            markStale(directory)
            revived += storage(at: location).map(folders(in:)) ?? []
        }
        for directory in [root] + storages.flatMap(folders(in:)) {
            let stored = directory.location.flatMap(storage(at:))?.entries?.inodes ?? []
            let copies = stored.filter { $0.entries != nil }.flatMap(VaultLayout.payloads)
                .filter {
                    $0.mark != nil
                        || $0.inode.parent.flatMap { VaultLayout.Name($0.name) }?.mark != nil
                }
            for copy in copies { try? giveOwnEntry(to: copy.inode, in: directory) }
        }
    }

    /// The engine uploads a placeholder by reference to its version, which is in the trash.
    private func restore(_ file: RemovedFiles.File) throws {
        guard let last = file.path.last, file.content != nil || file.source != nil else { return }
        try store.withNewData(file.content.map { [$0] } ?? [], isDurable: true) { data in
            let folder = try file.path.dropLast().reduce(store.root) {
                try $0.entries?[$1.name]
                    ?? store.create($1.name, in: $0, mode: $1.mode, by: .engine)
            }
            guard let entries = folder.entries, entries[last.name] == nil else { return }
            if let data = data.first {
                try store.create(last.name, in: folder, mode: last.mode, holding: data)
            } else if let source = file.source {
                let inode = try store.create(last.name, in: folder, mode: last.mode, by: .engine)
                store.makePlaceholder(inode, of: source, modified: file.modified)
            }
        }
    }
}
