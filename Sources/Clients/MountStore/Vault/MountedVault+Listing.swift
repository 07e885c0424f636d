internal import Glibc
internal import Names
internal import Vault
internal import World

// Turns storages into plaintext folders. These calls expect the lock to be held.
extension MountedVault {
    func location(of id: [UInt8]) -> [UInt8] {
        Array(names.path(ofDirectory: id).dropFirst().joined().utf8)
    }

    func storage(at location: [UInt8]) -> Inode? {
        let path = [
            VaultLayout.dataFolder, Array(location.prefix(2)), Array(location.dropFirst(2)),
        ]
        let found = path.reduce(Optional(store.root)) { $0?.entries?[$1] }
        return found?.entries == nil ? nil : found
    }

    /// Reads the folder's id, if it hasn't yet.
    func location(of directory: VaultDirectory) throws -> [UInt8] {
        if let location = directory.location { return location }
        guard let content = store.cachedContent(of: directory.anchor) else {
            throw Problem("its id isn't on this computer, and can't be fetched")
        }
        let id = try VaultNames.directoryID(in: content)
        let location = location(of: id)
        (directory.id, directory.location) = (id, location)
        return location
    }

    /// Ids aren't authenticated. Only one folder shows each storage, because a hostile server could
    /// otherwise make the tree endless.
    func storage(of directory: VaultDirectory) throws -> Inode {
        guard directory.isLive else { throw Errno(directory.anchor.isHidden ? ESTALE : ENOENT) }
        let location = try location(of: directory)
        if case let owner = owners[location], owner !== directory {
            let isTaken =
                directory.origin == .entry && owner?.origin != .lost && owner?.isLive == true
            guard !isTaken,
                !directory.lineage.dropFirst().contains(where: { $0.location == location })
            else { throw VaultError.damaged("the folder has the id of another folder") }
            owners[location] = directory
            directory.isStale = true
        }
        guard let storage = storage(at: location) else {
            throw Problem("its entries are missing from the vault, or haven't arrived yet")
        }
        return storage
    }

    /// Waits for the ids and long names that a listing needs. It releases the lock meanwhile.
    func prepare(_ directory: VaultDirectory) {
        if directory.location == nil { store.awaitContent(of: [directory.anchor]) }
        guard let storage = try? storage(of: directory), directory.isStale else { return }
        let inner = storage.entries?.inodes.flatMap { $0.entries?.inodes ?? [] } ?? []
        store.awaitContent(of: inner.filter { $0.isNeededForListing && awaited[$0.number] == nil })
    }

    /// Brings the folder's entries up to date without waiting, and returns its storage.
    @discardableResult
    func list(_ directory: VaultDirectory) throws -> Inode {
        do {
            let storage = try storage(of: directory)
            refresh(directory, storage: storage)
            return storage
        } catch  where !(error is Errno) {
            store.warn("cannot read \"\(directory.path())\": \(error)")
            throw Errno(EIO)
        }
    }

    func refresh(_ directory: VaultDirectory, storage: Inode?) {
        guard directory.isStale else { return }
        let old = directory.entries
        directory.replaceEntries(with: storage.map { entries(in: $0, of: directory) } ?? [:])
        directory.isStale = false
        for (name, entry) in directory.entries where entry.kind == .folder {
            _ = self.directory(of: entry, named: name, in: directory)
        }
        defer { directory.wasListed = true }
        guard directory.wasListed, isKnownToKernel(directory) else { return }
        for name in Set(old.keys).union(directory.entries.keys)
        where old[name]?.payload !== directory.entries[name]?.payload {
            invalidate(name, in: directory)
        }
        invalidations.add(.listing(directory.number))
    }

    func invalidate(_ name: [UInt8], in directory: VaultDirectory, except used: [UInt8]? = nil) {
        for spelling in [name] + (directory.spellings[name] ?? []) where spelling != used {
            invalidations.add(.entry(folder: directory.number, name: spelling))
        }
    }

    func markStale(_ directory: VaultDirectory) {
        directory.isStale = true
        guard isKnownToKernel(directory), outdated[directory.number] == nil else { return }
        if directory.wasListed { outdated[directory.number] = directory }
        invalidations.add(.listing(directory.number))
    }

    private func isKnownToKernel(_ directory: VaultDirectory) -> Bool {
        directory === root || directory.anchor.lookupCount > 0
    }

    func noteEngineChange(_ name: [UInt8], in folder: Inode) {
        let path = folder.lineage.filter { !$0.isRoot }.reversed().map(\.name) + [name]
        guard path[0] == VaultLayout.dataFolder else { return }
        lastEngineChange = store.clock.now()
        let location = Array(path.dropFirst().prefix(2).joined())
        if path.count >= 3 {
            if let owner = owners[location] { markStale(owner) }
        } else {
            for (other, owner) in owners where other.starts(with: location) { markStale(owner) }
        }
    }

    /// The plaintext path of a payload, for messages.
    func path(of payload: Inode) -> String {
        let path = payload.lineage.filter { !$0.isRoot }.reversed().map(\.name)
        guard let owner = owners[Array(path.dropFirst().prefix(2).joined())],
            let name = owner.entries.first(where: { $1.payload === payload })?.key
        else { return payload.path }
        return owner.path(of: name)
    }

    // MARK: Names

    /// No item is hidden. A conflicted copy gets its mark in the plaintext name, and an item whose
    /// name doesn't decrypt keeps its stored name.
    private func entries(in storage: Inode, of directory: VaultDirectory) -> [[UInt8]: VaultEntry] {
        var entries: [[UInt8]: VaultEntry] = [:]
        var copies: [(name: String, entry: VaultEntry)] = []
        let known = directory.plainNames
        directory.plainNames = [:]
        for stored in storage.entries?.inodes ?? [] {
            let payloads = VaultLayout.payloads(of: stored)
            guard !payloads.isEmpty, let storedName = VaultLayout.Name(stored.name) else {
                continue
            }
            for file in stored.entries?.inodes ?? []
            where file.isNeededForListing && file.data?.isComplete == false {
                awaited[file.number] = (file, directory)
            }
            let plain = plainName(of: stored, storedName, in: directory, known: known)
            for payload in payloads {
                let entry = VaultEntry(kind: payload.kind, payload: payload.inode)
                let marks = [storedName.mark, payload.mark].compactMap(\.self)
                if let plain, marks.isEmpty, entries[Array(plain.utf8)] == nil {
                    entries[Array(plain.utf8)] = entry
                } else {
                    let name = plain ?? Names.normalized(storedName.original)
                    let mark = marks.joined(separator: " ")
                    copies.append((mark.isEmpty ? name : Names.marked(name, mark), entry))
                }
            }
        }
        if directory === root {
            copies += lost.filter(\.isLive).map { folder in
                let label = String(decoding: folder.location?.prefix(8) ?? [], as: UTF8.self)
                return ("lost+found (\(label))", VaultEntry(kind: .folder, payload: folder.anchor))
            }
        }
        for (name, entry) in copies.sorted(by: { $0.entry.payload.number < $1.entry.payload.number }
        ) {
            var (free, number) = (name, 1 as UInt64)
            while entries[Array(free.utf8)] != nil {
                // Many copies of one name must not take quadratic time.
                number = number < 9 ? number + 1 : max(number + 1, entry.payload.number)
                free = Names.numbered(name, number)
            }
            entries[Array(free.utf8)] = entry
        }
        return entries
    }

    private func plainName(
        of stored: Inode, _ name: VaultLayout.Name, in directory: VaultDirectory,
        known: [String: String?]
    ) -> String? {
        guard let id = directory.id else { return nil }
        var (original, longName) = (name.original, String?.none)
        if VaultNames.isShortened(original) {
            let file = stored.entries?[VaultLayout.longNameFile]
            longName = file.flatMap(store.cachedContent).map { String(decoding: $0, as: UTF8.self) }
        } else if name.mark != nil, stored.name.count >= Names.byteCountMax - 3 {
            // The mark has cut the name short, but the other file of the conflict has all of it.
            let stem = original.utf8.dropLast(4)
            let whole = stored.parent?.entries?.inodes.first {
                $0.name.starts(with: stem) && !$0.name.contains(UInt8(ascii: " "))
            }
            original = whole.map { String(decoding: $0.name, as: UTF8.self) } ?? original
        }
        let encrypted = original + (longName ?? "")
        var plain = known[encrypted] ?? nil
        if known[encrypted] == nil {
            do {
                plain = try names.name(ofEntry: original, longName: longName, inDirectory: id)
            } catch {
                let reason = error is VaultError ? "\(error)" : "its name doesn't decrypt"
                store.warn(
                    "\"\(directory.path(of: stored.name))\" is listed as it is stored: \(reason)")
            }
        }
        directory.plainNames[encrypted] = .some(plain)
        return plain
    }
}
