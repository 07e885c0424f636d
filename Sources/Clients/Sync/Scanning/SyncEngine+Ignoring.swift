internal import IgnoreRules
internal import Names
internal import Reconcile

// A change from the server must never make the engine upload an ignored item, or any editor of a
// shared folder could take such items. So before the engine changes the rules or moves a folder, it
// holds all ignored items that could be affected. The next scan releases those that are still
// ignored. A user's own changes add no holds.
extension SyncEngine {
    /// Every name is matched against every rule, so larger files would slow scans down too much.
    static let ignoreByteCountMax = 64 << 10

    var ignoreFilePlace: SyncItem.Place {
        SyncItem.Place(parent: trees.root, name: IgnoreRules.fileName)
    }

    /// Reads the rules, if they may have changed.
    func readIgnoreRules() throws {
        let top = scanner.top.flatMap { scanner.dirty[$0] }
        let name = Array(IgnoreRules.fileName.utf8)
        guard
            scanner.needsFullScan || top?.needsListing == true || top?.names[name] != nil
                || !saved.holds.isEmpty
        else { return }
        var text: [UInt8] = []
        do {
            text = try folder.open(FolderPath.top.appending(name))
                .read(at: 0, count: Self.ignoreByteCountMax + 1)
        } catch {
            // Syncing without the rules could upload files that the user wants to keep private.
            guard error.isAbsence else {
                scanner.hasCurrentRules = false
                if onDemandFolder != nil { return }
                throw Interruption.cannotWrite("cannot read \(IgnoreRules.fileName): \(error)")
            }
        }
        scanner.hasCurrentRules = text.count <= Self.ignoreByteCountMax
        guard text != scanner.ignoreText else { return }
        scanner.ignoreText = text
        // A file that is too large ignores everything but itself, so that its repair still arrives.
        scanner.ignoreRules = IgnoreRules(scanner.hasCurrentRules ? text : Array("*".utf8))
        scanner.needsFullScan = true
    }

    /// Turns the server's move of the file with the rules into a deletion and a new file. The rules
    /// may ignore its new place, and would then hold here for ever.
    func splitMoveOfIgnoreFile() {
        let place = ignoreFilePlace
        guard let id = trees.child(named: place.name, in: place.parent, on: .local),
            trees[id].synced?.place == place, let remote = trees[id].remote,
            remote.item.place != place
        else { return }
        trees.rekey(id, to: trees.newProvisionalID())
    }

    var ignoreProblems: [SyncProblem] {
        guard scanner.ignoreText.count > Self.ignoreByteCountMax else { return [] }
        return [
            SyncProblem(
                path: IgnoreRules.fileName,
                reason:
                    "it is larger than \(Self.ignoreByteCountMax >> 10) KiB, so no other item syncs",
                remedy: "Shorten it, or restore an earlier version.")
        ]
    }

    /// The paths of the synced items below a folder that the user's rules ignore.
    func newlyIgnoredPaths(below parent: SyncID, prefix: String = "") -> [String] {
        guard !scanner.ignoreText.isEmpty, scanner.hasCurrentRules else { return [] }
        return trees.children(of: parent, on: .local).flatMap { id -> [String] in
            guard let item = trees[id].local?.item, trees[id].synced != nil else { return [] }
            let (path, isFolder) = (prefix + item.place.name, item.kind == .folder)
            if scanner.ignoreRules.skips(path, isFolder: isFolder) { return [path] }
            return isFolder ? newlyIgnoredPaths(below: id, prefix: path + "/") : []
        }
    }

    func isHeld(_ place: SyncItem.Place, at path: String) -> Bool {
        !saved.holds.isEmpty
            && saved.holds.contains(path, named: place.name, in: identity(of: place.parent))
    }

    func place(of hold: Holds.Hold) -> SyncItem.Place? {
        folderID(with: hold.folder).map {
            SyncItem.Place(parent: $0, name: Names.normalized(hold.names.last ?? ""))
        }
    }

    // MARK: Holding

    /// Holds the ignored items that a local operation could bring out from under the rules.
    func holdIgnoredItems(before operation: SyncOperation) throws {
        guard !scanner.ignoreText.isEmpty else { return }
        let (source, target) = (operation.local?.item.place, operation.target.place)
        let top: SyncID
        if source == ignoreFilePlace || target == ignoreFilePlace {
            guard operation.action != .updateLocal || operation.changesContent else { return }
            top = trees.root
        } else {
            guard operation.local?.item.kind == .folder, source != target else { return }
            top = operation.id
        }
        try holdIgnoredItems(below: top)
        markDirty(target.parent)
    }

    func holdIgnoredItems(below top: SyncID) throws {
        let found = try ignoredItems(below: top)
        if !found.isEmpty { saved.holds = Holds(saved.holds.all + found) }
    }

    /// The items that the user's rules ignore, and that the server doesn't have as they are.
    private func ignoredItems(below top: SyncID) throws -> [Holds.Hold] {
        typealias Visit = (id: SyncID?, path: FolderPath, isIgnored: Bool, hold: Holds.Hold?)
        var found: [Holds.Hold] = []
        var stack: [Visit] = [(top, try verifiedPath(ofFolder: top), false, nil)]
        while let visit = stack.popLast() {
            let listing: FolderListing
            do {
                listing = try folder.list(visit.path)
            } catch {
                // A folder that can't be read may contain ignored items.
                guard error.kind == .denied, let hold = visit.hold else { throw error }
                found.append(hold)
                continue
            }
            for (rawName, result) in listing.entries {
                guard let name = String(validating: rawName, as: UTF8.self) else { continue }
                let path = visit.path.appending(rawName)
                let hold = Holds.Hold(folder: listing.identity, path: path.description)
                guard path != .privateFolder, hold.path != IgnoreRules.fileName,
                    !saved.holds.contains(hold.path, named: name, in: hold.folder)
                else { continue }
                let status = try? result.get()
                let isFolder = status == nil || status?.kind == .folder
                let isIgnored =
                    visit.isIgnored
                    || scanner.ignoreRules.reason(for: hold.rulePath, isFolder: isFolder)
                        == .userRule
                let id = visit.id.flatMap { trees.child(named: name, in: $0, on: .local) }
                if isIgnored, !isSynced(id, as: status) {
                    found.append(hold)
                } else if isFolder {
                    stack.append((id, path, isIgnored, hold))
                }
            }
        }
        return found.sorted { $0.path < $1.path }
    }

    private func isSynced(_ id: SyncID?, as status: LocalStatus?) -> Bool {
        guard let id, let local = trees[id].local, trees[id].remote != nil else { return false }
        return status?.matches(local, on: saved.attributes) == true
            && trees[id].synced?.content == local.item.content
    }

    // MARK: Releasing

    /// Follows the held items' moves, and releases those that are ignored again or gone. Call it
    /// after a scan. Only a full scan releases a missing item, since an editor may be replacing it.
    func reviewHolds(afterFullScan isFull: Bool) {
        guard !saved.holds.isEmpty, scanner.lostScanCount == 0, scanner.hasCurrentRules else {
            return
        }
        var kept: [Holds.Hold] = []
        var present: [Holds.Hold] = []
        for old in saved.holds.all {
            var hold = old
            let names = old.names
            let parent =
                folderID(with: old.folder).flatMap(path)
                ?? names.dropLast().reduce(FolderPath.top) { $0.appending($1) }
            let path = parent.appending(names[names.count - 1])
            hold.path = path.description
            // An error releases nothing.
            let status = Result { try existingStatus(of: path) }
            switch status {
            case .success(let status?):
                let reason = scanner.ignoreRules.reasonIncludingParents(
                    for: hold.rulePath, isFolder: status.kind == .folder)
                // An editor's rule must not erase another cause.
                guard reason == nil || hold.cause != .ignored, status.kind != nil else { continue }
                if reason == nil { present.append(hold) }
                // A held path isn't uploaded. If a file was moved there, keep it at its old path too.
                if hold.cause != .ignored, status.kind != .folder,
                    let id = scanner.missing.byIdentity[status.identity], trees[id].local == nil,
                    let last = scanner.missing.entries[id]?.last,
                    status.matches(last, on: saved.attributes)
                {
                    cancelDeletion(of: id)
                }
            case .success(nil):
                guard !isFull, find(hold.path, on: .remote) == nil else { continue }
            case .failure: present.append(hold)
            }
            if folderID(with: old.folder) == nil, let status = try? folder.status(of: parent) {
                hold.folder = status.identity
            }
            // The scan may have passed over another item at the old path.
            if hold.path != old.path { scanner.needsFullScan = true }
            kept.append(hold)
        }
        scanner.held = present
        guard kept != saved.holds.all else { return }
        saved.holds = Holds(kept)
        trees.reconsiderScope()
    }

    /// Follows a held item whose name has changed only in its Unicode form.
    func respellHold(of entry: ScannedEntry) {
        var all = saved.holds.all
        guard let folder = identity(of: entry.place.parent),
            !saved.holds.hasExactName(of: entry, in: folder),
            let parent = path(of: entry.place.parent),
            let index = all.firstIndex(where: { place(of: $0) == entry.place })
        else { return }
        all[index].path =
            parent.appending(entry.rawName ?? Array(entry.place.name.utf8)).description
        saved.holds = Holds(all)
    }

    func releaseHolds(where isReleased: (Holds.Hold) -> Bool) {
        guard saved.holds.all.contains(where: isReleased) else { return }
        saved.holds = Holds(saved.holds.all.filter { !isReleased($0) })
        scanner.held.removeAll(where: isReleased)
        scanner.needsFullScan = true
    }
}

extension Holds.Hold {
    /// The path as the rules see it.
    var rulePath: [UInt8] {
        Array((path.utf8.allSatisfy { $0 < 0x80 } ? path : Names.normalized(path)).utf8)
    }
}
