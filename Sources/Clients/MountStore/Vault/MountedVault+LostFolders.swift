internal import World

// Finds the storages that no entry leads to. The engine keeps a file that one computer adds while
// another deletes its folder, but it can't know which entry to keep with it. Two computers can also
// move two folders into each other. These calls expect the lock to be held.
extension MountedVault {
    /// A storage may arrive before its entry, so the search waits until the engine is quiet.
    private static let quietTime = Duration.seconds(3)

    func findLostFolders() throws {
        guard let change = lastEngineChange, store.clock.now() - change >= Self.quietTime,
            let top = root.location
        else { return }
        var storages: [[UInt8]: Inode] = [:]
        for group in store.root.entries?[VaultLayout.dataFolder]?.entries?.inodes ?? []
        where group.name.count == 2 {
            for storage in group.entries?.inodes ?? [] {
                storages[group.name + storage.name] = storage
            }
        }
        // An id that is still on its way may lead to any of them.
        let isWaiting = storages.values.lazy.flatMap(Self.folderPayloads).contains {
            $0.isNeededForListing && $0.data?.isComplete == false
                && $0.data?.download.failure?.isTransient != false
        }
        guard !isWaiting else { return }
        lastEngineChange = nil

        var found: Set<[UInt8]> = []
        _ = reach(from: top, adding: &found)
        let unreached = storages.filter { location, storage in
            !found.contains(location)
                && storage.entries?.inodes.contains { !VaultLayout.payloads(of: $0).isEmpty }
                    == true
        }.sorted { $0.key.lexicographicallyPrecedes($1.key) }
        let inner = Set(unreached.flatMap { subfolders(of: $0.value) })
        var tops: [VaultDirectory] = []
        for (location, storage) in unreached.filter({ !inner.contains($0.key) }) + unreached
        where !found.contains(location) {
            _ = reach(from: location, adding: &found)
            tops.append(directories[storage.number] ?? lostFolder(storage, at: location))
        }
        if !tops.elementsEqual(lost, by: ===) {
            lost = tops
            markStale(root)
        }
        for directory in directories.values
        where !directory.isLive && directory.anchor.lookupCount == 0 {
            drop(directory)
        }
        for directory in tops where directory.id == nil { recoverID(of: directory) }
        do {
            try repair(storages.values)
        } catch {
            lastEngineChange = store.clock.now()
            throw error
        }
    }

    /// Returns the storages at and below a location that aren't in `found` yet.
    func reach(from location: [UInt8], adding found: inout Set<[UInt8]>) -> [Inode] {
        var (storages, stack) = ([Inode](), [location])
        while let location = stack.popLast() {
            guard found.insert(location).inserted, let storage = storage(at: location) else {
                continue
            }
            storages.append(storage)
            stack += subfolders(of: storage)
        }
        return storages
    }

    private static func folderPayloads(in storage: Inode) -> [Inode] {
        (storage.entries?.inodes ?? []).filter { $0.entries != nil }.flatMap(VaultLayout.payloads)
            .filter { $0.kind == .folder }.map(\.inode)
    }

    /// The folders that a storage's entries stand for, with their locations if those are known.
    func folders(in storage: Inode) -> [VaultDirectory] {
        Self.folderPayloads(in: storage).map { file in
            let directory = directories[file.number] ?? VaultDirectory(file, .entry)
            directories[file.number] = directory
            _ = try? location(of: directory)
            return directory
        }
    }

    private func subfolders(of storage: Inode) -> [[UInt8]] {
        folders(in: storage).compactMap(\.location)
    }

    private func lostFolder(_ storage: Inode, at location: [UInt8]) -> VaultDirectory {
        let directory = VaultDirectory(storage, .lost)
        directory.location = location
        directory.id = directories.values.first { $0.location == location && $0.id != nil }?.id
        directories[storage.number] = directory
        store.warn(
            "a folder was deleted or moved while another computer changed it; its files are in "
                + "\"lost+found\" at the top of the mount")
        return directory
    }

    /// Without its id, a folder's names can't be decrypted. It releases the lock meanwhile.
    private func recoverID(of directory: VaultDirectory) {
        guard let backup = directory.anchor.entries?[VaultLayout.backupFile] else { return }
        store.awaitContent(of: [backup])
        guard let id = store.cachedContent(of: backup).flatMap({ try? decrypted($0) }),
            location(of: id) == directory.location
        else { return }
        directory.id = id
        markStale(directory)
    }
}
