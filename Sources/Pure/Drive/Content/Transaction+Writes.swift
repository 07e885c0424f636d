internal import KeyValue
internal import Names
package import Schema

// Conditional saves, by name or by number.
//
// 1. The lookup of the name, the conditions and the save are one step. So a save never replaces a
//    version that its conditions exclude.
// 2. Permissions are checked first, so conditions reveal nothing about a hidden file's versions.
// 3. An upload-only link sees every name as absent. Its result doesn't depend on the other files.
extension Transaction {
    /// The state of a write's destination.
    private enum Destination {
        case absent(name: String, OnClash)
        case file(AncestorWalk, EntryRow)
        /// The name is taken by a folder, or by a file that the actor can't see.
        case taken(name: String)
    }

    func write(_ write: WriteFile) throws(Failure) -> DriveResult {
        if write.isObject == true { return try writeObject(write) }
        let destination = try destination(write.item, write.name)
        let isConflict = try conflicts(
            destination, with: write.conditions,
            mayCopy: write.copiesOnConflict == true || write.office != nil)
        let link = try limitingLink()
        if let link {
            // A batch has to start over if one of its files is refused after it has changed rows.
            let small =
                if case .small(let small) = write.content.source { small.data.count } else { 0 }
            try requireAllowance(in: link.row, byteCount: UInt64(small), fileCount: 1)
        }
        var result: DriveResult
        switch destination {
        case .taken(let name): throw refusal(.nameTaken, name: name)
        case .absent(let name, let onClash):
            result = try create(
                CreateItem(
                    parent: write.item, name: name, kind: .file, onClash: onClash,
                    modified: write.modified, type: write.type ?? write.defaultType,
                    content: write.content, mode: write.mode))
        case .file(let walk, let entry) where write.office != nil:
            result = try saveFromOffice(write, over: walk, entry, isOutdated: isConflict)
        case .file(let walk, let entry):
            try requireMayReplace(entry)
            let version = try version(
                of: write.content, modified: write.modified ?? time, for: isConflict ? nil : entry)
            let type = write.type ?? (entry.isSymlink ? write.defaultType : nil)
            result =
                try isConflict
                ? addConflictedCopy(of: walk, entry, version, type: type, mode: write.mode)
                : setCurrent(version, of: walk, entry, type: type, mode: write.mode)
        }
        if case .upload(let upload) = write.content.source { result.upload = upload.number }
        result.written = try written(result.item ?? 0)
        try chargeLink(link?.token, byteCount: result.written?.byteCount ?? 0, fileCount: 1)
        return result
    }

    /// Refuses an upload whose save would fail already, before any of its bytes are sent.
    func checkDestination(of draft: FileDraft, at item: ItemReference) throws(Failure) {
        let destination = try destination(item, draft.name)
        let isConflict = try conflicts(
            destination, with: draft.conditions, mayCopy: draft.copiesOnConflict == true)
        if case .file(let walk, _) = destination, !isConflict { try requireUnlocked(walk) }
        if case .taken(let name) = destination { throw refusal(.nameTaken, name: name) }
    }

    /// The size of the file that an upload would replace; 0 if there is none.
    func replacedByteCount(of draft: FileDraft, at item: ItemReference) throws(Failure) -> UInt64 {
        guard case .file(_, let entry) = try destination(item, draft.name) else { return 0 }
        return entry.byteCount ?? 0
    }

    private func destination(
        _ item: ItemReference, _ name: String?
    ) throws(Failure) -> Destination {
        guard let given = name else {
            let (walk, entry) = try editableFile(item)
            return .file(walk, entry)
        }
        if try hasUploadLink(to: item) {
            // Invariant 3: an upload-only link sees every name as absent.
            return .absent(name: try Names.checked(given), .rename)
        }
        let folder = try editableFolder(item)
        let name = try Names.checked(given)
        guard try !isFree(NameKey(name), in: folder.number),
            let child = try child(of: folder.number, named: name)
        else { return .absent(name: name, .refuse) }
        guard child.kind == .file, try isVisible(child.item) else { return .taken(name: name) }
        let (walk, entry) = try editableFile(ItemReference(number: child.item))
        return .file(walk, entry)
    }

    /// Whether the write must become a conflicted copy. Throws if a condition fails and there can
    /// be no such copy.
    private func conflicts(
        _ destination: Destination, with conditions: [FileCondition], mayCopy: Bool
    ) throws(Failure) -> Bool {
        switch destination {
        case .absent(let name, _):
            guard conditions.allSatisfy(\.isNegated) else { throw refusal(.changed, name: name) }
            return false
        case .taken(let name):
            // No ETag matches a file that the actor can't see, so conditions reveal nothing about
            // it (invariant 2).
            guard conditions.allSatisfy({ $0.isAny != $0.isNegated }) else {
                throw refusal(.changed, name: name)
            }
            return false
        case .file(let walk, let entry):
            if conditions.allSatisfy({ $0.holds(for: entry) }) { return false }
            guard mayCopy else { throw refusal(.changed, item: walk.number, name: walk.item.name) }
            return true
        }
    }

    private func written(_ number: UInt64) throws(Failure) -> WrittenFile {
        guard let item = try item(number) else { throw damaged("a file", keys.item(number)) }
        let entry = try entry(of: number, item)
        return WrittenFile(
            parent: item.parent, created: entry.created, modified: entry.modified,
            byteCount: entry.byteCount ?? 0, type: entry.type, checksum: entry.checksum,
            saved: entry.saved ?? 0, mode: entry.mode, digest: entry.digest, hashes: entry.hashes,
            scan: scanState(of: entry))
    }
}

extension FileCondition {
    package func holds(for entry: EntryRow) -> Bool {
        (isAny || entry.kind == .file && tags.contains(entry.tag)) != isNegated
    }
}

extension EntryRow {
    /// Identifies a file's current version.
    package var tag: FileTag { FileTag(item: item, version: version ?? 0, saved: saved ?? 0) }

    /// Stores permission bits, if any are stated. The setuid, setgid and sticky bits are dropped.
    mutating func setMode(_ stated: UInt32?) {
        if let stated { mode = stated & 0o777 }
    }
}
