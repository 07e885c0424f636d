internal import Reconcile
internal import World

// A missing item is found again by its name, by its identity or by its content, in that order.
extension SyncEngine {
    /// Removes an item from the local tree. A folder's children stay until the scan has ended.
    func depart(_ id: SyncID, _ scan: inout Scan) {
        guard let local = trees[id].local else { return }
        noteMissing(id, local, needsSecondLook: !hasReliableEvents)
        trees.setLocal(id, nil)
        if local.item.kind == .folder { scan.departedFolders.append(id) }
    }

    private func noteMissing(_ id: SyncID, _ local: LocalItem, needsSecondLook: Bool) {
        let entry = MissingItems.Entry(
            last: local, notBefore: now + (isWatching ? settings.deletionDelay : .zero),
            needsSecondLook: needsSecondLook)
        scanner.missing.insert(entry, for: id, at: local.item.place)
        scanner.mayMatchByContent = true
    }

    /// Removes what is still below the folders that the scan didn't find again.
    func finishDepartures(_ scan: inout Scan) {
        for folder in scan.departedFolders where trees[folder].local == nil {
            let top = scanner.missing.entries[folder]
            if let last = top?.last { scanner.watched.remove(last.identity) }
            for id in trees.descendants(of: folder, on: .local) {
                guard let local = trees[id].local else { continue }
                noteMissing(id, local, needsSecondLook: top?.needsSecondLook ?? false)
                scanner.watched.remove(local.identity)
            }
        }
        trees.pruneRemoved()
        matchByIdentity(&scan, keepingUnmatched: false)
        let gone = scanner.missing.entries.filter { wasSynced($0.key) }.sorted { $0.key > $1.key }
        noteFormer(gone.compactMap(\.value.last))
    }

    /// Restores the record of missing items after a restart.
    func findMissingItems() {
        for id in trees.differing {
            let record = trees[id]
            guard let synced = record.synced, record.local?.item.place != synced.place else {
                continue
            }
            scanner.missing.vacated[synced.place] = id
            guard record.local == nil else { continue }
            scanner.missing.entries[id] = .init(notBefore: now, needsSecondLook: true)
        }
        scanner.mayMatchByContent = true
    }

    /// Forgets the missing items whose deletion or move has reached the server.
    func forgetSettledItems() {
        for id in scanner.missing.entries.keys.sorted()
        where trees[id].synced == nil || trees[id].local != nil {
            scanner.missing.remove(id)
        }
        scanner.missing.vacated = scanner.missing.vacated.filter { place, id in
            scanner.missing.entries[id] != nil || trees[id].synced?.place == place
        }
    }

    /// The item that a new entry continues, because it had the entry's name.
    func predecessor(of entry: ScannedEntry) -> SyncID? {
        guard let id = scanner.missing.vacated[entry.place] else { return nil }
        let record = trees[id]
        guard let local = record.local else {
            let missing = scanner.missing.entries[id]
            return missing != nil && (missing?.last?.item ?? record.synced)?.kind == entry.kind
                ? id : nil
        }
        let hasMovedAway = record.synced?.place == entry.place && local.item.place != entry.place
        guard hasMovedAway, entry.kind != .folder, local.item.kind == entry.kind else { return nil }
        return id
    }

    /// Turns new files into moves of the missing files that had their identities.
    func matchByIdentity(_ scan: inout Scan, keepingUnmatched: Bool) {
        var unmatched: [SyncID] = []
        for new in scan.createdFiles {
            guard let local = trees[new].local else { continue }
            // The file may have moved here from a folder that the scan had already passed.
            for other in trees.ids(with: local.identity) where other != new && wasSynced(other) {
                if isIgnoredWithParents(other) {
                    noteFormer([local])
                } else if hasLeft(other) {
                    depart(other, &scan)
                }
            }
            guard let old = scanner.missing.byIdentity[local.identity], old != new,
                trees[old].local == nil, wasSynced(old),
                let last = scanner.missing.entries[old]?.last, isSameFile(last, local)
            else {
                unmatched.append(new)
                continue
            }
            var moved = local
            if last.item.content.byteCount == local.item.content.byteCount {
                moved.item.content = last.item.content
                if moved.item.kind == .symlink { moved.item.modified = last.item.modified }
            }
            continueMissing(old, with: moved, of: new)
        }
        scan.createdFiles = keepingUnmatched ? unmatched : []
    }

    /// Includes a deleted item that is about to be uploaded again. It needs its id to keep its denials.
    private func wasSynced(_ id: SyncID) -> Bool {
        trees[id].synced != nil || !id.isProvisional && trees[id].remote == nil
    }

    /// Finds the symbolic link that an interrupted operation has moved. Without birth times, a scan
    /// takes it for a new one.
    func matchMovedLink(of operation: SyncOperation) {
        let place = operation.target.place
        guard let last = operation.local, last.item.kind == .symlink,
            trees[operation.id].local == nil,
            let new = trees.child(named: place.name, in: place.parent, on: .local),
            new.isProvisional, var moved = trees[new].local, moved.item.kind == .symlink,
            moved.identity == last.identity,
            moved.item.content.byteCount == last.item.content.byteCount
        else { return }
        (moved.item.content, moved.item.modified) = (last.item.content, last.item.modified)
        continueMissing(operation.id, with: moved, of: new)
    }

    private func hasLeft(_ id: SyncID) -> Bool {
        guard let local = trees[id].local, local.item.kind != .folder, let path = path(of: id)
        else { return false }
        do {
            return try existingStatus(of: path) == nil
                && (try? verifiedPath(ofFolder: local.item.place.parent)) != nil
        } catch {
            return false
        }
    }

    /// Without birth times, an inode may belong to another file by now.
    private func isSameFile(_ old: LocalItem, _ new: LocalItem) -> Bool {
        old.item.kind == new.item.kind
            && (new.identity.birthTime != .zero
                || (saved.attributes.isSame(new.item.modified, as: old.item.modified)
                    && old.item.content.byteCount == new.item.content.byteCount))
    }

    private func continueMissing(_ old: SyncID, with local: LocalItem, of new: SyncID) {
        scanner.missing.remove(old)
        trees.setLocal(new, nil)
        setScanned(old, local)
    }

    /// Notes a file that a user has moved here over an equal one, since its content doesn't show
    /// that. A file that replaces a doubtful one may be its next version.
    func noteReplacement(of previous: LocalItem, by new: LocalItem, at id: SyncID) {
        scanner.replaced[previous.identity] = previous
        if saved.doubtfulFiles.contains(previous.identity) {
            saved.doubtfulFiles.append(new.identity)
        }
        let hasBase = trees[id].synced?.content ?? .unknown != .unknown
        if hasBase ? bringsBase(new, to: id) : saved.lastSynced == nil {
            saved.changedFiles.append(new.identity)
        }
    }

    /// Whether a file comes from another item, and has the content that `id` had when it was synced.
    func bringsBase(_ file: LocalItem, to id: SyncID) -> Bool {
        guard let base = trees[id].synced?.content else { return false }
        let sources =
            trees.ids(with: file.identity).map { trees[$0].local } + [
                scanner.replaced[file.identity],
                scanner.missing.byIdentity[file.identity].flatMap {
                    scanner.missing.entries[$0]?.last
                },
            ]
        return sources.contains {
            $0.map { $0.item.content == base && isSameFile($0, file) } == true
        }
    }

    /// Makes a conflict of such a move and a newer version on the server. The move's source goes
    /// away, so the download would replace the last copy.
    func keepFilesMovedOverOutdatedOnes() {
        for id in saved.changedFiles.flatMap(trees.ids(with:)) {
            let record = trees[id]
            guard let content = record.local?.item.content, content == record.synced?.content,
                content != record.remote?.item.content
            else { continue }
            trees.forgetBase(of: id)
        }
        let open = saved.changedFiles.filter { trees.ids(with: $0).contains { trees[$0].differs } }
        // A mark that a power cut brings back would make a conflict of the next download.
        if open != saved.changedFiles { storage.advancesPass = true }
        saved.changedFiles = open
    }

    /// Turns new files into moves of the missing files that had their contents.
    func matchByContent() {
        defer { scanner.mayMatchByContent = false }
        guard scanner.mayMatchByContent, !scanner.missing.entries.isEmpty else { return }
        var candidates: [SyncItem.Content: [SyncID]] = [:]
        for id in Set(scanner.missing.entries.keys).subtracting(saved.confirmedDeletions).sorted(
            by: >)
        {
            let record = trees[id]
            guard record.local == nil, record.remote != nil, let synced = record.synced,
                synced.kind == .file, synced.content.byteCount > 0,
                scanner.missing.entries[id]?.needsSecondLook == false
            else { continue }
            candidates[synced.content, default: []].append(id)
        }
        guard !candidates.isEmpty else { return }
        for new in trees.differing where new.isProvisional && trees[new].synced == nil {
            guard let local = trees[new].local, local.item.kind == .file,
                scanner.unhashed[local.identity] == nil, let ids = candidates[local.item.content],
                !ids.isEmpty, case let place = local.item.place,
                trees.child(named: place.name, in: place.parent, on: .remote) == nil
            else { continue }
            let sameName = ids.indices.suffix(64).last {
                trees[ids[$0]].synced?.place.name == place.name
            }
            let index = sameName ?? ids.count - 1
            candidates[local.item.content]?.remove(at: index)
            continueMissing(ids[index], with: local, of: new)
        }
    }

    /// The sizes of the files that are about to be hashed. Each may be a missing file's copy.
    func sizesOfUnhashedFiles() -> Set<Int> {
        var sizes: Set<Int> = []
        for identity in scanner.unhashed.keys where scanner.unhashed[identity]?.backoff == nil {
            let hasJob = scanner.hashing.contains(identity)
            for id in trees.ids(with: identity) where trees[id].synced == nil || hasJob {
                if let size = trees[id].local?.item.content.byteCount, size > 0 {
                    sizes.insert(size)
                }
            }
        }
        return sizes
    }

    /// The missing items whose deletion must wait, together with the missing folders above them.
    func heldDeletions() -> Set<SyncID> {
        guard !scanner.missing.entries.isEmpty else { return [] }
        let sizes = sizesOfUnhashedFiles()
        let now = now
        let missing = scanner.missing.entries.filter {
            trees[$0.key].local == nil && trees[$0.key].synced != nil
        }
        // A large deletion waits for its end, so that a stop comes before any of it is sent.
        let isUnderWay =
            missing.count >= settings.massDeletionCountMin
            && missing.values.contains { $0.notBefore > now }
        let stuck = work.blocked.map(\.id) + work.waitingForObjects.keys
        let replaced = deletions(replacedBy: trees.differing)
            .subtracting(deletions(replacedBy: stuck).filter(isInTheWay))
        var held: Set<SyncID> = []
        for (id, entry) in missing {
            guard let synced = trees[id].synced else { continue }
            if entry.notBefore > now { expectWork(at: entry.notBefore) }
            if entry.needsSecondLook { scanner.needsFullScan = true }
            guard
                isUnderWay || entry.notBefore > now || entry.needsSecondLook
                    || scanner.lostScanCount > 0
                    || sizes.contains(synced.content.byteCount) || replaced.contains(id)
            else { continue }
            var next = id
            while trees[next].local == nil, let item = trees[next].synced,
                held.insert(next).inserted
            {
                next = item.place.parent
            }
        }
        return held
    }

    /// The missing files whose content has gone into one of these items, and hasn't reached the
    /// server there. That is an item with the same content, a new file of the same stem (as `gzip`
    /// makes), or the same file in another drive.
    func deletions(replacedBy ids: [SyncID]) -> Set<SyncID> {
        func stem(_ place: SyncItem.Place) -> SyncItem.Place {
            SyncItem.Place(
                parent: place.parent,
                name: String(place.name.prefix(1))
                    + String(place.name.dropFirst().prefix { $0 != "." }))
        }
        var (contents, stems, names) = (
            Set<SyncItem.Content>(), Set<SyncItem.Place>(), Set<String>()
        )
        for id in ids {
            let record = trees[id]
            guard let item = record.local?.item, item.kind != .folder,
                item.content != record.synced?.content, item.content != record.remote?.item.content
            else { continue }
            if item.content.byteCount > 0 { contents.insert(item.content) }
            guard record.synced == nil else { continue }
            stems.insert(stem(item.place))
            names.insert(item.place.name)
        }
        guard !contents.isEmpty || !names.isEmpty else { return [] }
        let moved = Set(saved.confirmedDeletions)
        return Set(scanner.missing.entries.keys).filter { id in
            guard trees.expectedAction(for: id) == .deleteRemote, let item = trees[id].synced,
                item.kind != .folder
            else { return false }
            return contents.contains(item.content) || stems.contains(stem(item.place))
                || moved.contains(id) && names.contains(item.place.name)
        }
    }

    /// Whether another item needs the name of a deleted item, or of a deleted folder above it. The
    /// upload that the deletion would wait for may be waiting for that name.
    private func isInTheWay(_ id: SyncID) -> Bool {
        deletedLineage(of: id).contains { id in
            trees[id].remote.flatMap {
                trees.child(named: $0.item.place.name, in: $0.item.place.parent, on: .local)
            } != nil
        }
    }

    /// A locally deleted item, and the remote folders above it that were deleted with it.
    func deletedLineage(of id: SyncID) -> [SyncID] {
        let lineage = sequence(first: id) { self.trees[$0].remote?.item.place.parent }.prefix(2048)
        return Array(lineage.prefix { trees[$0].local == nil && trees[$0].remote != nil })
    }
}
