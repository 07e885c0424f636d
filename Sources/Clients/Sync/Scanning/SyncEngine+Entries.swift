internal import Crypto
internal import Names
internal import Reconcile
internal import World

/// An entry of a local folder that can sync.
struct ScannedEntry {
    var kind: SyncItem.Kind
    var place: SyncItem.Place
    var rawName: [UInt8]?
    var status: LocalStatus
    var lastEvent: Instant?
}

extension SyncEngine {
    /// Updates the children of a folder in the local tree. An incomplete listing covers only the
    /// names in `part`.
    func compare(
        _ listing: FolderListing, with parent: SyncID, _ part: DirtyFolder, isComplete: Bool,
        _ scan: inout Scan
    ) {
        scan.entryCount += listing.entries.count + 1
        if !isComplete {
            for name in part.names.keys {
                scanner.problems[listing.identity]?[name] = nil
                scanner.skipped[listing.identity]?[name] = nil
            }
        }
        let (changed, unchanged) = separateUnchangedFiles(of: listing, in: parent)
        var (entries, present) = syncableEntries(of: changed, in: parent)
        present += unchanged
        let expected =
            isComplete
            ? trees.children(of: parent, on: .local)
            : part.names.keys.compactMap {
                trees.child(named: String(decoding: $0, as: UTF8.self), in: parent, on: .local)
            }.sorted()
        let occupants = entries.map { trees.child(named: $0.place.name, in: parent, on: .local) }
        present += occupants.compactMap { $0 }
        if present.count != expected.count {
            let present = Set(present)
            for id in expected where !present.contains(id) {
                guard let item = trees[id].local?.item,
                    !isIgnored(item.place, isFolder: item.kind == .folder)
                else { continue }
                depart(id, &scan)
            }
        }
        let prefix = parent == trees.root ? "" : (pathText(of: parent, on: .local) ?? "") + "/"
        for index in entries.indices {
            // An earlier entry may have taken the occupant's id to another name.
            let place = entries[index].place
            let occupant = occupants[index].flatMap {
                trees[$0].local?.item.place == place
                    ? $0 : trees.child(named: place.name, in: parent, on: .local)
            }
            let known = occupant.flatMap { id in trees[id].local.map { (id: id, local: $0) } }
            if let known, entries[index].kind != .folder,
                entries[index].status.vouches(for: known.local, on: saved.attributes),
                entries[index].rawName == known.local.rawName
            {
                continue
            }
            let name = entries[index].rawName ?? Array(entries[index].place.name.utf8)
            entries[index].lastEvent = part.names[name] ?? part.lastEvent
            observe(entries[index], known, pathPrefix: prefix, isDeep: part.isDeep, &scan)
        }
    }

    /// Takes the files that are as the trees have them out of a listing. Most files are.
    private func separateUnchangedFiles(
        of listing: FolderListing, in parent: SyncID
    ) -> (rest: FolderListing, unchanged: [SyncID]) {
        var rest = FolderListing(identity: listing.identity, entries: [])
        var unchanged: [SyncID] = []
        unchanged.reserveCapacity(listing.entries.count)
        for entry in listing.entries {
            let name = String(decoding: entry.name, as: UTF8.self)
            // Names that are equal in NFC can only be found in the whole listing.
            guard entry.name.allSatisfy({ $0 < 0x80 }) || isNormalized(name, entry.name) else {
                return (listing, [])
            }
            if case .success(let status) = entry.status, status.kind == .file,
                let known = trees.agreedLocalItem(at: SyncItem.Place(parent: parent, name: name)),
                status.vouches(for: known.local, on: saved.attributes)
            {
                unchanged.append(known.id)
            } else {
                rest.entries.append(entry)
            }
        }
        return (rest, unchanged)
    }

    private func isNormalized(_ name: String, _ rawName: [UInt8]) -> Bool {
        Names.normalized(name).utf8.elementsEqual(rawName)
    }

    /// Returns the entries that can sync, and the known items whose entries can't be read.
    private func syncableEntries(
        of listing: FolderListing, in parent: SyncID
    ) -> ([ScannedEntry], unknown: [SyncID]) {
        var entries: [ScannedEntry] = []
        var unknown: [SyncID] = []
        entries.reserveCapacity(listing.entries.count)
        for (rawName, result) in listing.entries {
            var place = SyncItem.Place(
                parent: parent, name: String(decoding: rawName, as: UTF8.self))
            do {
                let isASCII = rawName.allSatisfy { $0 < 0x80 }
                if !isASCII { place.name = try normalizedName(rawName) }
                let status = try result.get()
                guard let kind = status.kind else {
                    if let id = coveredFolder(at: place) {
                        unknown.append(id)
                    } else if status.isMountPoint,
                        trees.child(named: place.name, in: parent, on: .local) != nil
                    {
                        throw ItemFailure.hiddenByMount
                    } else {
                        scanner.skipped[listing.identity, default: [:]][rawName] = false
                    }
                    continue
                }
                let isNormal = isASCII || place.name.utf8.elementsEqual(rawName)
                entries.append(
                    ScannedEntry(
                        kind: kind, place: place, rawName: isNormal ? nil : rawName, status: status)
                )
            } catch {
                if (error as? FolderError)?.kind == .notFound { continue }
                let known = trees.child(named: place.name, in: parent, on: .local)
                if let known { unknown.append(known) }
                guard !isIgnored(place, isFolder: false) else { continue }
                scanner.problems[listing.identity, default: [:]][rawName] = ItemFailure(error)
                if error is FolderError || known != nil { noteReadError() }
                if let local = known.flatMap({ trees[$0].local }), local.item.kind == .folder {
                    scanner.unreadable.insert(local.identity)
                }
            }
        }
        if entries.contains(where: { $0.rawName != nil }) {
            renameTwins(&entries, listing.identity)
        }
        return (entries, unknown)
    }

    private func normalizedName(_ rawName: [UInt8]) throws -> String {
        var failure = ItemFailure(
            kind: .lasting, reason: "its name isn't valid UTF-8", remedy: "Rename it.")
        guard let text = String(validating: rawName, as: UTF8.self) else { throw failure }
        do {
            return try Names.validated(text)
        } catch {
            failure.reason = error.description
            throw failure
        }
    }

    /// A synced folder on which something is mounted. Its files are hidden, but not deleted.
    private func coveredFolder(at place: SyncItem.Place) -> SyncID? {
        guard let id = trees.child(named: place.name, in: place.parent, on: .local),
            let local = trees[id].local, local.item.kind == .folder
        else { return nil }
        let failure = ItemFailure(
            kind: .lasting, reason: "a mount or a special file has taken the place of this folder",
            remedy: "Unmount or remove it, or add it to .cairnignore.")
        if !isIgnored(place, isFolder: true) { markUnreadable(local.identity, failure) }
        return id
    }

    /// Gives a conflicted copy's name to all but one of the entries whose names are equal in NFC.
    private func renameTwins(_ entries: inout [ScannedEntry], _ identity: FileIdentity) {
        func rank(_ entry: ScannedEntry) -> Int {
            let known = trees.child(named: entry.place.name, in: entry.place.parent, on: .local)
            let isHeld = saved.holds.hasExactName(of: entry, in: identity)
            return isHeld || known.map { trees[$0].local?.rawName == entry.rawName } == true ? 0 : 1
        }

        var names: Set<String> = []
        let ranked = entries.filter { rank($0) == 0 } + entries.filter { rank($0) != 0 }
        entries = ranked.filter { entry in
            guard !names.insert(entry.place.name).inserted else { return true }
            guard !isIgnored(entry.place, isFolder: entry.kind == .folder) else { return false }
            let rawName = entry.rawName ?? Array(entry.place.name.utf8)
            do {
                guard !isReadOnly, !saved.isPaused else { throw ItemFailure.nameTaken }
                let parent = try verifiedPath(ofFolder: entry.place.parent)
                try whileWritable(entry.place.parent) {
                    try renameAsCopy(parent.appending(rawName), of: entry.place, in: parent)
                }
                markDirty(entry.place.parent)
            } catch {
                scanner.problems[identity, default: [:]][rawName] = ItemFailure(error)
            }
            return false
        }
    }

    private func observe(
        _ entry: ScannedEntry, _ known: (id: SyncID, local: LocalItem)?, pathPrefix: String,
        isDeep: Bool, _ scan: inout Scan
    ) {
        let path = pathPrefix + entry.place.name
        if scanner.ignoreRules.skips(path, isFolder: entry.kind == .folder) {
            if let known,
                !scanner.ignoreRules.skips(path, isFolder: known.local.item.kind == .folder)
            {
                depart(known.id, &scan)
            }
            if known == nil, path != FolderPath.privateName,
                let parent = identity(of: entry.place.parent)
            {
                scanner.skipped[parent, default: [:]][
                    entry.rawName ?? Array(entry.place.name.utf8)] = true
            }
            return
        }
        guard !isHeld(entry.place, at: path) else {
            if !entry.place.name.utf8.allSatisfy({ $0 < 0x80 }) { respellHold(of: entry) }
            // A scan could never find a folder that the held item has replaced.
            if let known, known.local.item.kind == .folder,
                known.local.identity != entry.status.identity
            {
                depart(known.id, &scan)
            }
            return
        }
        if let known, known.local.item.kind == entry.kind {
            guard entry.kind == .folder else { return recordFile(entry, as: known.id, known.local) }
            if known.local.identity == entry.status.identity {
                return recordFolder(entry, as: known.id, isDeep: isDeep, &scan)
            }
        }
        if let known { depart(known.id, &scan) }
        if entry.kind == .folder {
            observeNewFolder(entry, isDeep: isDeep, &scan)
        } else if let id = predecessor(of: entry) {
            // An editor has moved the old file to a backup name before it wrote this one.
            if let moved = trees[id].local { trees.setLocal(trees.newProvisionalID(), moved) }
            recordFile(entry, as: id, scanner.missing.remove(id))
        } else {
            let id = trees.newProvisionalID()
            recordFile(entry, as: id, nil)
            scan.createdFiles.append(id)
        }
    }

    private func observeNewFolder(_ entry: ScannedEntry, isDeep: Bool, _ scan: inout Scan) {
        let identity = entry.status.identity
        let returned = scanner.missing.byIdentity[identity].flatMap {
            scanner.missing.entries[$0]?.last?.item.kind == .folder ? $0 : nil
        }
        guard let id = folderID(with: identity) ?? returned else {
            guard predecessor(of: entry) == nil else { return scan.undecided.append(entry) }
            return recordFolder(entry, as: trees.newProvisionalID(), isDeep: true, &scan)
        }
        var ancestor: SyncID? = entry.place.parent
        while let next = ancestor, next != id { ancestor = trees[next].local?.item.place.parent }
        guard ancestor == nil else {
            // The tree has this folder above itself, so more has moved than the events have told.
            scanner.needsFullScan = true
            return
        }
        let oldName = (trees[id].local ?? scanner.missing.remove(id))?.item.place.name
        // The contents of a moved folder need no scan, unless other rules may now apply to them.
        let mayDiffer =
            identity.birthTime == .zero || !scanner.ignoreText.isEmpty || oldName == ".git"
        recordFolder(entry, as: id, isDeep: isDeep || mayDiffer, &scan)
    }

    func decideFolders(_ scan: inout Scan) {
        let entries = scan.undecided
        scan.undecided = []
        for entry in entries {
            guard folderID(with: entry.status.identity) == nil,
                trees.child(named: entry.place.name, in: entry.place.parent, on: .local) == nil
            else { continue }
            let id = predecessor(of: entry) ?? trees.newProvisionalID()
            scanner.missing.remove(id)
            recordFolder(entry, as: id, isDeep: true, &scan)
        }
    }

    private func recordFolder(
        _ entry: ScannedEntry, as id: SyncID, isDeep: Bool, _ scan: inout Scan
    ) {
        let identity = entry.status.identity
        let item = SyncItem(
            kind: .folder, place: entry.place, content: .empty, mode: trueMode(of: entry),
            modified: .zero)
        let isNew = trees[id].local == nil && trees.children(of: id, on: .local).isEmpty
        setScanned(
            id, LocalItem(item: item, identity: identity, changeTime: .zero, rawName: entry.rawName)
        )
        // A new folder may have the identity of a deleted one, but not its watch, if birth times are
        // missing or too coarse to tell the two apart.
        let mayBeAnother =
            entry.lastEvent != nil
            && (identity.birthTime == .zero
                || !lane.clock.wallTime().isLater(than: identity.birthTime, by: .seconds(10)))
        let needsWatch = isWatching && (mayBeAnother || !scanner.watched.contains(identity))
        guard isDeep || isNew || needsWatch || scanner.unreadable.contains(identity) else { return }
        scan.stack.append(
            (identity, DirtyFolder(needsListing: true, isDeep: true, lastEvent: entry.lastEvent)))
    }

    /// Records a file or symbolic link, and schedules it for hashing unless `previous` is still
    /// valid.
    func recordFile(_ entry: ScannedEntry, as id: SyncID, _ previous: LocalItem?) {
        let status = entry.status
        var item = SyncItem(
            kind: entry.kind, place: entry.place, content: .unhashed(byteCount: status.byteCount),
            mode: status.mode, modified: status.modified)
        // The old content stays until the file is hashed, so that an unchanged file never looks
        // edited.
        if let old = previous?.item, old.content.byteCount == status.byteCount {
            item.content = old.content
            if entry.kind == .symlink { item.modified = old.modified }
        }
        let isVouched = previous.map { status.vouches(for: $0, on: saved.attributes) } ?? false
        let local = LocalItem(
            item: item, identity: status.identity,
            changeTime: isVouched ? status.changeTime : .zero, rawName: entry.rawName)
        var found = local
        found.item.modified = status.modified
        if let previous, previous.identity != status.identity {
            noteReplacement(of: previous, by: found, at: id)
        } else if trees[id].local == nil, bringsBase(found, to: id) {
            // The file may return to its old name after it has counted as another item.
            saved.changedFiles.append(status.identity)
        }
        setScanned(id, local)
        if !isVouched { requestHash(of: id, status.identity, lastEvent: entry.lastEvent) }
        if entry.lastEvent != nil, previous?.item != item { work.failures[id]?.retryAt = now }
    }
}

extension SyncItem.Content {
    private static let unhashedDigest = Digest(bytes: .init(repeating: 0xff))

    /// Stands for the content of a file that wasn't read yet. It equals no real content.
    static func unhashed(byteCount: Int) -> Self {
        Self(digest: unhashedDigest, byteCount: byteCount)
    }
}
