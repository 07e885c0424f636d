import Crypto
import Reconcile
import World

// Without a merge base, a file that only this device has may be new, or others may have deleted or
// moved it. The trash and the files that only the server has tell which. A file that the server
// has removed is held, because uploading it would bring it back for everybody.
//
// A rejoin pairs by name, and an editor may have given a private item's name to one that he can read.
// So in a shared folder, or in a drive that hides items, it holds all items that the server lacks,
// and uploads no file that differs.
extension SyncEngine {
    private struct Unpaired {
        /// The topmost items that only this device has, each with its folder on the server.
        var local: [(id: SyncID, parent: SyncID)] = []
        var remote: [SyncItem] = []
        /// The local files that differ from their namesakes, or haven't been hashed yet.
        var differing: [(identity: FileIdentity, twin: ServerItem)] = []
        /// The folders that have namesakes, and can only be compared later.
        var unreadable: [FileIdentity] = []
    }

    /// Returns false while the decision waits for files to be hashed. Nothing is planned until then.
    func holdRemovedFiles() async throws -> Bool {
        guard saved.isJoining, mode != .inspecting else { return true }
        let hides = try await rootDriveHides()
        var unpaired = Unpaired()
        findUnpaired(trees.root, trees.root, &unpaired)
        unpaired.differing.removeAll { !saved.wasSynced && !$0.twin.driveHides }
        guard !unpaired.differing.contains(where: { scanner.hashing.contains($0.identity) }) else {
            return false
        }
        if hides { saved.mayHaveHiddenItems = true }
        // Nothing tells what the owner of a share has moved out of it, or has hidden.
        let isRootDoubtful = saved.wasSynced && (settings.isShare || hides)
        let isDoubtful = { (id: SyncID) in isRootDoubtful || id.drive != 0 }
        let reason = "the server doesn't have it, and the drive's owner may have removed it"
        hold(unpaired.local.filter { isDoubtful($0.parent) }.map { ($0.id, reason) }, .doubtful)
        unpaired.local.removeAll { isDoubtful($0.parent) }
        guard let removed = try await removedItems(in: unpaired) else { return false }

        let shared = try await sharedItems(
            among: unpaired.local.map(\.parent)
                + unpaired.differing.map(\.twin.id).filter { !isDoubtful($0) })
        hold(
            unpaired.local.filter { shared.contains($0.parent) }.map {
                ($0.id, "the server doesn't have it, and its folder there is shared")
            }, .doubtful)
        hold(removed.map { ($0, "it was deleted or moved on the server") }, .removed)
        saved.doubtfulFiles = unpaired.differing.filter {
            $0.twin.driveHides || isDoubtful($0.twin.id) || shared.contains($0.twin.id)
        }.map(\.identity)
        if saved.wasSynced { saved.doubtfulFiles += unpaired.unreadable }
        (saved.isJoining, work.deletedFiles) = (false, nil)
        return true
    }

    /// A first run finds none, because the user has asked for the two folders to be merged.
    private func sharedItems(among ids: [SyncID]) async throws -> Set<SyncID> {
        guard saved.wasSynced, !ids.isEmpty, try await server.isShared(drive: 0) else { return [] }
        var found: Set<SyncID> = []
        for id in Set(ids).sorted() {
            try checkNotStopping()
            if try await server.sharing(of: id)?.shared.isEmpty != true { found.insert(id) }
        }
        return found
    }

    /// Nil while the answer depends on files that are being hashed.
    private func removedItems(in unpaired: Unpaired) async throws -> [SyncID]? {
        guard !unpaired.local.isEmpty else { return [] }
        if work.deletedFiles == nil { work.deletedFiles = try await server.deletedFiles() }
        let removed = (work.deletedFiles ?? []) + unpaired.remote.map(DeletedFile.init)
        let sizes = Set(removed.map(\.byteCount))
        let (times, best) = (
            Set(removed.compactMap(\.fingerprints.first)),
            Set(removed.compactMap(\.fingerprints.last))
        )
        // A renamed file keeps its content and its modification time.
        let renamed = Set(unpaired.remote.filter { $0.content.byteCount > 0 }.map(\.anonymous))
        var isDecided = true
        let found = unpaired.local.flatMap { top in
            removedItems(at: top.id) { local in
                guard sizes.contains(local.item.content.byteCount) else { return false }
                let own = DeletedFile(local.item).fingerprints
                // The digest of a large file depends on how it was cut, so its time counts too.
                if own.contains(where: best.contains)
                    || isLarge(local.item) && times.contains(own[0])
                {
                    return true
                }
                if scanner.hashing.contains(local.identity) { isDecided = false }
                return renamed.contains(local.item.anonymous)
            } ?? []
        }
        return isDecided ? found : nil
    }

    /// Each item tells whether its drive hides any. If there is none, a rejoin asks the server.
    private func rootDriveHides() async throws -> Bool {
        let tops = trees.children(of: trees.root, on: .remote)
        guard saved.wasSynced, tops.allSatisfy({ $0 == CombinedServer.sharesFolder }) else {
            return tops.contains { trees[$0].remote?.driveHides == true }
        }
        return try await server.tree(below: trees.root, page: nil).root?.driveHides == true
    }

    private func findUnpaired(_ local: SyncID, _ remote: SyncID, _ unpaired: inout Unpaired) {
        var paired: Set<SyncID> = []
        for id in trees.children(of: local, on: .local) {
            guard let item = trees[id].local?.item else { continue }
            guard let twin = trees.child(named: item.place.name, in: remote, on: .remote),
                trees[twin].remote?.item.kind == item.kind
            else {
                unpaired.local.append((id, remote))
                continue
            }
            paired.insert(twin)
            if let identity = identity(of: id), scanner.unreadable.contains(identity) {
                unpaired.unreadable.append(identity)
            } else if item.kind == .folder {
                findUnpaired(id, twin, &unpaired)
            } else if let theirs = trees[twin].remote, theirs.item.content != item.content,
                let identity = identity(of: id)
            {
                unpaired.differing.append((identity, theirs))
            }
        }
        for top in trees.children(of: remote, on: .remote) where !paired.contains(top) {
            unpaired.remote += ([top] + trees.descendants(of: top, on: .remote)).compactMap {
                trees[$0].remote?.item
            }.filter { $0.kind != .folder }
        }
    }

    /// The topmost items of a subtree whose files were all removed. Nil if it has no files.
    private func removedItems(at id: SyncID, where isRemoved: (LocalItem) -> Bool) -> [SyncID]? {
        guard let local = trees[id].local else { return nil }
        guard local.item.kind == .folder else { return isRemoved(local) ? [id] : [] }
        var (found, isWhole) = ([] as [SyncID], nil as Bool?)
        for child in trees.children(of: id, on: .local) {
            guard let below = removedItems(at: child, where: isRemoved) else { continue }
            found += below
            isWhole = isWhole != false && below == [child]
        }
        return isWhole.map { $0 ? [id] : found }
    }
}

extension SyncItem {
    /// The item without its place and its mode.
    fileprivate var anonymous: SyncItem {
        SyncItem(
            kind: kind, place: Place(parent: SyncID(0), name: ""), content: content, mode: 0,
            modified: modified)
    }
}
