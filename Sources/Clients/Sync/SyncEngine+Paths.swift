internal import IgnoreRules
internal import Reconcile

extension SyncEngine {
    /// Where the scanner last saw an item.
    func path(of id: SyncID) -> FolderPath? {
        trees.localPath(of: id)?.reduce(FolderPath.top) { $0.appending($1) }
    }

    func requirePath(of id: SyncID) throws -> FolderPath {
        guard let path = path(of: id) else { throw ItemFailure.changedLocally }
        return path
    }

    func identity(of id: SyncID) -> FileIdentity? {
        id == trees.root ? scanner.top : trees[id].local?.identity
    }

    func folderID(with identity: FileIdentity) -> SyncID? { folderIDs(with: identity).first }

    /// Without birth times, a new folder may have the identity of one whose deletion no scan has
    /// seen yet.
    func folderIDs(with identity: FileIdentity) -> [SyncID] {
        identity == scanner.top
            ? [trees.root]
            : trees.ids(with: identity).filter { trees[$0].local?.item.kind == .folder }
    }

    /// The drive that holds an item, or that a new item goes to.
    func drive(of id: SyncID) -> UInt64 {
        let lineage = sequence(first: id) { self.trees[$0].local?.item.place.parent }.prefix(2048)
        return lineage.first { trees[$0].remote != nil }?.drive ?? 0
    }

    /// The path of a folder, after checking that the folder is still there.
    func verifiedPath(ofFolder id: SyncID) throws -> FolderPath {
        let path = try requirePath(of: id)
        guard let status = try existingStatus(of: path), status.identity == identity(of: id) else {
            throw ItemFailure.changedLocally
        }
        return path
    }

    /// The status of an item, or nil if the item or a folder above it is missing.
    func existingStatus(of path: FolderPath) throws -> LocalStatus? {
        do {
            return try folder.status(of: path)
        } catch  where error.isAbsence {
            return nil
        }
    }

    func pathText(of id: SyncID, on side: Side) -> String? {
        trees.path(of: id, on: side)?.joined(separator: "/")
    }

    /// The path under which the user knows an item.
    func displayPath(of id: SyncID) -> String {
        let record = trees[id]
        return pathText(of: id, on: .local) ?? pathText(of: id, on: .remote)
            ?? (record.remote?.item ?? record.synced)?.place.name ?? ""
    }

    /// The normalized path of a place in the local tree.
    func pathText(of place: SyncItem.Place) -> String {
        ((trees.path(of: place.parent, on: .local) ?? []) + [place.name]).joined(separator: "/")
    }

    /// Whether a rule ignores the item itself. The folders above it aren't considered.
    func isIgnored(_ place: SyncItem.Place, isFolder: Bool) -> Bool {
        scanner.ignoreRules.skips(pathText(of: place), isFolder: isFolder)
    }

    func isIgnoredWithParents(_ id: SyncID) -> Bool {
        guard let path = pathText(of: id, on: .local), !path.isEmpty else { return false }
        let isFolder = trees[id].local?.item.kind == .folder
        return path != IgnoreRules.fileName
            && scanner.ignoreRules.reasonIncludingParents(for: Array(path.utf8), isFolder: isFolder)
                != nil
    }
}

/// Returns false if `body` fails with the given kind of error.
func succeeds(unless kind: FolderError.Kind, _ body: () throws -> Void) throws -> Bool {
    do {
        try body()
        return true
    } catch let error as FolderError where error.kind == kind {
        return false
    }
}

extension IgnoreRules {
    /// The engine's own folder never syncs, and the file with the rules always does.
    func skips(_ path: String, isFolder: Bool) -> Bool {
        path == FolderPath.privateName
            || (reason(for: Array(path.utf8), isFolder: isFolder) != nil && path != Self.fileName)
    }
}

extension FolderError {
    /// Whether the path doesn't lead to the expected kind of item.
    var isAbsence: Bool { kind == .notFound || kind == .wrongKind }
}

extension LocalStatus {
    /// Whether this is the same item with the same attributes. The change time isn't compared.
    func matches(_ local: LocalItem, on disk: AttributeSupport) -> Bool {
        let item = local.item
        guard identity == local.identity, kind == item.kind else { return false }
        return kind != .file
            || (byteCount == item.content.byteCount && disk.isSame(modified, as: item.modified)
                && (mode == item.mode || !disk.hasModes))
    }

    /// Whether the content is certain to be the one that was hashed.
    func vouches(for local: LocalItem, on disk: AttributeSupport) -> Bool {
        local.changeTime != .zero && changeTime == local.changeTime && matches(local, on: disk)
    }
}

extension FileIdentity {
    /// An order for identities, so that no decision depends on the order of a dictionary.
    static func precedes(_ left: FileIdentity, _ right: FileIdentity) -> Bool {
        (left.inode, left.birthTime) < (right.inode, right.birthTime)
    }
}
