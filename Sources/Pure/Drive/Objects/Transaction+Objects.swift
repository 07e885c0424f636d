internal import KeyValue
internal import Names
internal import Schema

/// The result of following the path of an S3 object from the drive's root.
struct ObjectLookup {
    /// The items along the path that exist, beginning with the bucket.
    var found: [EntryRow]
    /// The names after the last item that exists.
    var missing: ArraySlice<String>
    /// Whether the path ends in a slash.
    let isFolder: Bool

    var last: EntryRow { found[found.count - 1] }

    /// The item at the path, if it is of the kind that the path asks for.
    var item: EntryRow? { missing.isEmpty && (last.kind == .folder) == isFolder ? last : nil }

    /// The item at the path, if it counts as an object. A bucket doesn't.
    var object: EntryRow? { found.count > 1 && last.isObject ? item : nil }
}

extension EntryRow {
    /// Whether S3 shows the item under a key of its own (invariant 2).
    var isObject: Bool { (folder?.childCount ?? 0) == 0 || origin == .marker }
}

// The tree as S3 sees it.
//
// 1. A bucket is a folder in the drive's root, and a key is a path below it. Only the drive's owner
//    uses buckets, so no item is hidden.
// 2. Each file is an object. A folder is an object with the key "name/" if it is empty, or if it
//    was put under that key. So each folder has at least one key in or below it.
// 3. A put creates the folders that its key needs. They are *implicit*, and go to the trash along
//    with their last object. A folder stays if a user has shared or otherwise annotated it.
// 4. A team drive is one bucket, whatever the first name of a path is. Its members use it with their
//    rights. A hidden item looks missing, and its name can't be taken.
// 5. A version's id is the tag that it got when it was saved. If the current version is deleted, the
//    one before it is saved again, and keeps its id. The object goes with its last version.
extension Transaction {
    /// Refuses the path unless its bucket exists.
    func lookUpObject(at path: String) throws(Failure) -> ObjectLookup {
        guard isOwner || drive.team != nil else { throw refusal(.noDrive) }
        let slash = UInt8(ascii: "/")
        let isFolder = path.utf8.last == slash
        let names = path.utf8.dropLast(isFolder ? 1 : 0).split(
            separator: slash, maxSplits: Int(limits.depthMax), omittingEmptySubsequences: false
        ).map { String(Substring($0)) }
        var lookup = ObjectLookup(found: [], missing: names[...], isFolder: isFolder)
        var folder = WellKnownItem.root
        if drive.team != nil {
            guard try isVisible(folder) else { throw refusal(.noBucket) }
            lookup.found = [try entry(of: walk(from: folder))]
            lookup.missing = lookup.missing.dropFirst()
        }
        // Normalising a run of combining marks takes quadratic time, so the length is checked first.
        while let name = lookup.missing.first, name.utf8.count <= Limits.rawNameByteCountMax,
            let entry = try child(of: folder, named: Names.normalized(name)),
            try isVisible(entry.item)
        {
            lookup.found.append(entry)
            lookup.missing.removeFirst()
            guard entry.kind == .folder else { break }
            folder = entry.item
        }
        try countLookups(lookup.found.count)
        guard lookup.found.first?.kind == .folder else { throw refusal(.noBucket) }
        return lookup
    }

    func object(_ query: ObjectQuery) throws(Failure) -> ManifestAnswer {
        let lookup = try lookUpObject(at: query.path)
        guard let entry = lookup.found.count == 1 ? lookup.item : lookup.object else {
            throw refusal(.noItem)
        }
        if let id = query.version {
            guard let number = try versionNumber(id, of: entry) else { throw refusal(.noVersion) }
            return try manifest(ManifestQuery(item: entry.item, version: number, page: 0))
        }
        if entry.kind == .file { return try manifest(ManifestQuery(item: entry.item, page: 0)) }
        let item = try walk(from: entry.item).item
        return ManifestAnswer(
            version: 0, byteCount: 0, chunks: [], pageCount: 0, page: 0, start: 0,
            info: info(item.parent, item.name, entry))
    }

    /// A version is saved again only when no later one is left, so it keeps its place (invariant 5).
    private func versionNumber(_ id: FileTag, of entry: EntryRow) throws(Failure) -> UInt64? {
        guard entry.item == id.item, id.version > 0,
            let (number, row) = try versions(
                of: entry.item, beyond: id.version - 1, descending: false, laterThan: 0, countMax: 1
            ).first
        else { return nil }
        return row.formerTag == id || number == id.version && row.created == id.saved ? number : nil
    }

    // MARK: Putting

    func writeObject(_ write: WriteFile) throws(Failure) -> DriveResult {
        var write = write
        let lookup = try lookUpFolders(write.item)
        write.item = ItemReference(number: try addMissingFolders(of: lookup, last: .implicit))
        write.isObject = nil
        return try self.write(write)
    }

    /// Refuses the upload of an object whose save would fail already. Returns the bucket, which is
    /// the upload's target, because the folders below it may come and go until the save.
    func checkObjectDestination(of begin: BeginUpload) throws(Failure) -> AncestorWalk {
        guard let draft = begin.draft, let name = draft.name, begin.declaresChunks != true else {
            throw refusal(.malformed)
        }
        let lookup = try lookUpFolders(begin.item)
        if lookup.missing.isEmpty {
            try checkDestination(of: draft, at: ItemReference(number: lookup.last.item))
        } else {
            try checkDepth(
                below: walk(from: lookup.last.item), height: UInt32(lookup.missing.count))
            for name in lookup.missing + [name] { _ = try checkedKeyPart(name) }
            guard draft.conditions.allSatisfy(\.isNegated) else {
                throw refusal(.changed, name: name)
            }
        }
        // A member may be an editor only below the bucket.
        for folder in lookup.found {
            let walk = try walk(from: folder.item)
            if try role(on: walk)?.includes(.editor) == true { return walk }
        }
        throw refusal(.forbidden, item: lookup.last.item)
    }

    func putFolderMarker(_ put: PutFolderMarker) throws(Failure) -> DriveResult {
        let lookup = try lookUpFolders(ItemReference(number: WellKnownItem.root, path: put.path))
        guard lookup.isFolder, lookup.found.count + lookup.missing.count > 1 else {
            throw refusal(.malformed)
        }
        if put.mustBeNew == true, let existing = lookup.object {
            throw refusal(.changed, item: existing.item)
        }
        guard lookup.missing.isEmpty else {
            return DriveResult(item: try addMissingFolders(of: lookup, last: .marker))
        }
        return try setOrigin(.marker, of: lookup.last)
    }

    /// Follows a path that consists of folders, which may be missing.
    private func lookUpFolders(_ reference: ItemReference) throws(Failure) -> ObjectLookup {
        guard reference.number == WellKnownItem.root, let path = reference.path else {
            throw refusal(.malformed)
        }
        let lookup = try lookUpObject(at: path)
        _ = try folderShape(lookup.last.item, lookup.last)
        guard !isOwner else { return lookup }
        try require(.editor, on: walk(from: lookup.last.item))
        if let name = lookup.missing.first,
            try child(of: lookup.last.item, named: checkedKeyPart(name)) != nil
        {
            throw refusal(.forbidden, item: lookup.last.item)
        }
        return lookup
    }

    /// Returns the number of the path's last folder.
    private func addMissingFolders(
        of lookup: ObjectLookup, last origin: FolderOrigin
    ) throws(Failure) -> UInt64 {
        try addKeyIndexIfDue(to: lookup.last)
        var parent = lookup.last.item
        guard !lookup.missing.isEmpty else { return parent }
        try checkDepth(below: walk(from: parent), height: UInt32(lookup.missing.count - 1))
        for index in lookup.missing.indices {
            let item = ItemRow(parent: parent, name: try checkedKeyPart(lookup.missing[index]))
            var entry = EntryRow(
                item: takeNumber(), kind: .folder, created: time, modified: time, user: actor.user,
                revision: 0, folder: .empty)
            entry.origin = index == lookup.missing.endIndex - 1 ? origin : .implicit
            _ = try add(item, entry)
            parent = entry.item
        }
        return parent
    }

    private func checkedKeyPart(_ name: String) throws(Failure) -> String {
        guard name.utf8.count <= Limits.rawNameByteCountMax else {
            throw refusal(
                .nameTooLong, value: UInt64(name.utf8.count), limit: UInt64(Names.byteCountMax))
        }
        return try Names.checked(name)
    }

    /// Other protocols don't show a folder's origin, so the feed doesn't record this change.
    private func setOrigin(_ origin: FolderOrigin, of entry: EntryRow) throws(Failure)
        -> DriveResult
    {
        var changed = entry
        changed.origin = origin
        if changed != entry { try putEntry(changed, walk(from: entry.item).item) }
        return DriveResult(item: entry.item)
    }

    // MARK: Deleting

    func delete(_ delete: DeleteObject) throws(Failure) -> DriveResult {
        let lookup = try lookUpObject(at: delete.path)
        if let id = delete.version, id.item != lookup.object?.item { try refuseIfTrashed(id) }
        guard let entry = lookup.object else { return DriveResult() }
        if !isOwner {
            try require(delete.version == nil ? .editor : .owner, on: walk(from: entry.item))
        }
        guard delete.conditions.allSatisfy({ $0.holds(for: entry) }) else {
            throw refusal(.changed, item: entry.item)
        }
        if let id = delete.version {
            guard let number = try versionNumber(id, of: entry) else { return DriveResult() }
            if try deleteUnlessLast(version: number, of: entry) {
                return DriveResult(item: entry.item)
            }
        }
        guard entry.folder?.childCount ?? 0 == 0 else { return try setOrigin(.implicit, of: entry) }
        // The topmost folder is trashed with the object inside, so a restore brings back the key.
        var top = entry
        for folder in lookup.found.dropFirst().dropLast().reversed() {
            guard try goesWithLastChild(folder) else { break }
            if !isOwner, try role(on: walk(from: folder.item))?.includes(.editor) != true { break }
            top = folder
        }
        _ = try trash(TrashItem(item: ItemReference(number: top.item)))
        if delete.version != nil {
            _ = try self.delete(DeleteItem(item: ItemReference(number: top.item)))
        }
        return DriveResult(item: entry.item)
    }

    /// Keys don't lead into the trash, but a version there mustn't be reported as deleted.
    private func refuseIfTrashed(_ id: FileTag) throws(Failure) {
        guard try item(id.item) != nil, case let walk = try walk(from: id.item),
            walk.trashed != nil, try versionNumber(id, of: entry(of: walk)) != nil
        else { return }
        throw refusal(.noItem, item: id.item)
    }

    /// Returns false, and changes nothing, if the file has no other version (invariant 5).
    private func deleteUnlessLast(version number: UInt64, of entry: EntryRow) throws(Failure)
        -> Bool
    {
        let file = ItemReference(number: entry.item)
        var doomed = [number]
        if number == entry.version {
            guard
                let (earlier, row) = try versions(
                    of: entry.item, beyond: number, descending: true, laterThan: .max, countMax: 1
                ).first
            else { return false }
            var version = try shared(readableVersion(earlier, of: entry.item))
            version.formerTag =
                row.formerTag ?? FileTag(item: entry.item, version: earlier, saved: row.created)
            version.origin = row.origin ?? VersionOrigin(user: row.user, created: row.created)
            try compare(&version, with: latestVersions(of: entry))
            try chargeRestored(version.byteCountCharged)
            let isKept = try keptVersions(of: entry.item).contains(earlier)
            _ = try setCurrent(
                version, of: walk(from: entry.item), entry, type: version.linkType, isRestore: true)
            if isKept { try put(bytes: [], at: keys.kept(entry.item, number + 1)) }
            doomed.append(earlier)
        }
        // The save may have removed an expired version.
        for number in doomed where try bytes(at: keys.version(entry.item, number)) != nil {
            _ = try delete(DeleteVersion(item: file, version: number))
        }
        return true
    }

    /// Whether the folder is implicit, has one child, and is of no other use (invariant 3).
    private func goesWithLastChild(_ folder: EntryRow) throws(Failure) -> Bool {
        guard folder.origin == .implicit, folder.folder?.childCount == 1, folder.hasAccess != true,
            folder.hasDetails != true, folder.hasStars != true, folder.commentCount == nil
        else { return false }
        guard drive.lockCount != nil else { return true }
        let walk = try walk(from: folder.item)
        guard try !isLocked(walk) else { return false }
        return try !isLocked(self.walk(from: walk.item.parent))
    }

    /// Empty folders from other protocols don't prevent the deletion. Such a folder becomes an object
    /// only after a client has deleted all keys that it had listed.
    func delete(_ delete: DeleteBucket) throws(Failure) -> DriveResult {
        let lookup = try lookUpObject(at: delete.name)
        guard lookup.found.count == 1, lookup.missing.isEmpty else { throw refusal(.noBucket) }
        guard drive.team == nil else { throw refusal(.forbidden) }
        var (waiting, folderCount) = (lookup.found, 0)
        while let entry = waiting.popLast() {
            folderCount += Int(entry.folder?.childCount ?? 0)
            guard entry.kind == .folder, folderCount <= limits.copiedCountMax,
                entry.origin != .marker || entry.item == lookup.last.item
            else { throw refusal(.bucketNotEmpty, item: lookup.last.item) }
            waiting += try children(of: entry.item).map(\.entry)
        }
        return try trash(TrashItem(item: ItemReference(number: lookup.last.item)))
    }
}
