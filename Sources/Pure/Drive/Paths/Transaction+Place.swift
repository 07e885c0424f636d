internal import KeyValue
internal import Names
internal import Schema

// Moves and copies that may replace an item.
//
// 1. Many editors save by writing a temporary file and moving it over the original. So a file that
//    replaces a file becomes its next version, and the id, history, shares and comments stay.
// 2. The source of such a move goes to the trash. A temporary file is deleted instead, because the
//    target has all that it held, and each save would otherwise cost its size twice.
// 3. Any other item that is replaced goes to the trash.
// 4. The result has the properties of the source.
// 5. A file that is hidden from a user moves only over a file that is hidden from them too. Some
//    editors save by moving the original aside, and the new file under its name wouldn't be hidden.
//    The same goes for a copy that replaces an item.
extension Transaction {
    /// A file counts as temporary for this many nanoseconds after its creation.
    private static let temporaryTime: UInt64 = 3_600 * 1_000_000_000

    func place(_ place: PlaceItem) throws(Failure) -> DriveResult {
        let source = try visible(place.item)
        try requireInTree(source)
        if !place.isCopy { try require(.editor, on: source) }
        let (parent, target) = try destination(of: place)
        if let target {
            guard target.number != source.number else { throw refusal(.sameItem) }
            try require(place.conditions, of: target, epoch: place.epoch)
            guard !source.contains(target.number) else {
                throw refusal(.cycle, item: source.number)
            }
        } else if !place.conditions.allSatisfy(\.isNegated) {
            throw refusal(.changed, name: place.name)
        }
        if !place.isCopy || target != nil,
            try !denials(ofFile: source).allSatisfy(denials(ofFile: target).contains)
        {
            throw refusal(.accessKept, item: source.number, value: 2)
        }
        var result: DriveResult
        if let target, try entry(of: source).canBeVersion(of: entry(of: target)) {
            if !place.isCopy, target.item.parent != source.item.parent {
                try requireMayMove(source, to: walk(from: target.item.parent))
            }
            result = try saveAsVersion(source, of: target, place)
        } else {
            guard let parent else { throw refusal(.notAFile, item: source.number) }
            if let target { _ = try trash(TrashItem(item: ItemReference(number: target.number))) }
            result = try moveOrCopy(source, into: parent, place)
        }
        result.isReplacement = target == nil ? nil : true
        return result
    }

    private func denials(ofFile walk: AncestorWalk?) throws(Failure) -> [Principal] {
        guard let walk, try entry(of: walk).kind == .file else { return [] }
        return try inheritedDenials(on: walk.number).filter { $0.role == .denied }.map(\.principal)
    }

    /// Finds the destination folder, and the item that has the name there.
    private func destination(
        of place: PlaceItem
    ) throws(Failure) -> (parent: UInt64?, target: AncestorWalk?) {
        guard let given = place.name else { return (nil, try editableFile(place.target).0) }
        let parent: AncestorWalk
        do throws(Failure) { parent = try editableFolder(place.target) } catch {
            guard case .refused(let reason) = error, [.noItem, .notAFolder].contains(reason.code)
            else { throw error }
            throw refusal(.parentMissing)
        }
        let name = try Names.checked(given)
        guard let child = try child(of: parent.number, named: name) else {
            return (parent.number, nil)
        }
        guard try isVisible(child.item) else { throw refusal(.nameTaken, name: name) }
        return (parent.number, try walk(from: child.item))
    }

    private func moveOrCopy(
        _ source: AncestorWalk, into parent: UInt64, _ place: PlaceItem
    ) throws(Failure) -> DriveResult {
        let (item, folder) = (ItemReference(number: source.number), ItemReference(number: parent))
        let result =
            if place.isCopy {
                try copy(
                    CopyItem(
                        item: item, parent: folder, name: place.name, onClash: .refuse,
                        isShallow: place.isShallow, keepsProperties: true))
            } else {
                try move(MoveItem(item: item, parent: folder, name: place.name, onClash: .refuse))
            }
        guard let modified = place.modified else { return result }
        return try setDetails(
            SetDetails(item: ItemReference(number: result.item), modified: modified))
    }

    private func saveAsVersion(
        _ source: AncestorWalk, of target: AncestorWalk, _ place: PlaceItem
    ) throws(Failure) -> DriveResult {
        try require(.editor, on: target)
        let original = try entry(of: source)
        var file = try entry(of: target)
        let isDiscarded = try place.isCopy ? false : isTemporary(original, source.item)
        let modified = place.modified ?? original.modified
        var version: VersionRow
        if let number = original.version {
            version = try shared(readableVersion(number, of: original.item))
            version.modified = modified
            try compare(&version, with: latestVersions(of: file))
            // The sweep refunds a discarded source at once, so a file that fits once is accepted.
            if isDiscarded, byteCountFree(below: .max) >= version.byteCountCharged {
                drive.byteCountUsed += version.byteCountCharged
            } else {
                try charge(version.byteCountCharged)
            }
        } else {
            let empty = Content(source: .small(SmallContent(data: [])))
            version = try self.version(of: empty, modified: modified, for: file)
        }
        try chargeLink(limitingLink()?.token, byteCount: version.byteCount, fileCount: 1)
        try copyProperties(of: original, to: &file)
        let result = try setCurrent(version, of: target, file)
        guard !place.isCopy else { return result }
        _ = try trash(TrashItem(item: ItemReference(number: source.number)))
        if isDiscarded { _ = try doom(walk(from: source.number)) }
        return result
    }

    /// Whether the actor has just written the file, and it has nothing but its current content
    /// (invariant 2). Some clients create an empty file before they write to it.
    private func isTemporary(_ file: EntryRow, _ item: ItemRow) throws(Failure) -> Bool {
        guard actor.user != 0, time <= file.created + Self.temporaryTime, file.hasAccess != true,
            file.commentCount == nil, item.accessOf == nil, let current = file.version,
            current <= 2,
            case let details = try details(of: file), details.description == nil,
            details.tags.isEmpty
        else { return false }
        return try versions(of: file.item, before: current + 1).allSatisfy {
            $0.row.user == actor.user && ($0.number == current || $0.row.byteCount == 0)
        }
    }

    /// Gives an item the properties of another. The caller persists the changed entry.
    func copyProperties(of original: EntryRow, to entry: inout EntryRow) throws(Failure) {
        let before = try details(of: entry)
        var after = before
        after.properties = try details(of: original).properties
        guard after != before else { return }
        // Writing costs more than reading. This keeps a command's changes within a few megabytes.
        try countWork(onByteCount: 8 * Int(MetadataFee.details(after)))
        try putDetails(after, of: entry.item, before: before)
        entry.hasDetails = after == DetailsRow() ? nil : true
    }
}

extension EntryRow {
    /// A symbolic link and a regular file never become versions of each other by a move or a copy.
    fileprivate func canBeVersion(of other: EntryRow) -> Bool {
        kind == .file && other.kind == .file && !isSymlink && !other.isSymlink
    }
}
