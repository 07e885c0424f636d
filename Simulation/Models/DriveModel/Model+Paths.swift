internal import Schema

// The model's paths, and its moves and copies over other items.
extension Model {
    func resolve(_ path: String, from start: UInt64) throws(Refusal) -> UInt64 {
        guard role(at: start) != nil, way(up: start).last == 1 else { throw Refusal(code: .noItem) }
        var number = start
        for name in path.split(separator: "/") {
            guard let child = child(of: number, named: normalised(String(name))) else {
                throw Refusal(code: .noItem)
            }
            number = child
        }
        return number
    }

    func child(of folder: UInt64, named name: String) -> UInt64? {
        children(of: folder).first { Array($0.item.name.utf8) == Array(name.utf8) }?.number
    }

    /// Conditions on the tags of folders aren't modelled.
    mutating func place(_ place: PlaceItem) throws(Refusal) -> DriveResult {
        let source = try inTree(place.item, as: place.isCopy ? .viewer : .editor)
        let (parent, target) = try destination(of: place)
        if target == source { throw Refusal(code: .sameItem) }
        if !holds(place.conditions, for: target) { throw Refusal(code: .changed) }
        if let target, way(up: source).contains(target) { throw Refusal(code: .cycle) }
        if !place.isCopy || target != nil,
            !denials(ofFile: source).allSatisfy(denials(ofFile: target).contains)
        {
            throw Refusal(code: .accessKept)
        }
        var result: DriveResult
        if let target, isRegularFile(source), isRegularFile(target) {
            if !place.isCopy { try requireMayMove(from: way(up: source), to: way(up: target)[1]) }
            result = try saveAsVersion(source, of: target, place)
        } else {
            guard let parent else { throw Refusal(code: .notAFile) }
            if let target { _ = try trash(TrashItem(item: .item(target))) }
            result =
                try place.isCopy
                ? copy(
                    CopyItem(
                        item: .item(source), parent: .item(parent), name: place.name,
                        onClash: .refuse, isShallow: place.isShallow, keepsProperties: true))
                : move(
                    MoveItem(
                        item: .item(source), parent: .item(parent), name: place.name,
                        onClash: .refuse))
            if let modified = place.modified {
                result = try setDetails(
                    SetDetails(item: .item(result.item ?? 0), modified: modified))
            }
        }
        result.isReplacement = target == nil ? nil : true
        return result
    }

    private func destination(of place: PlaceItem) throws(Refusal) -> (UInt64?, UInt64?) {
        guard let name = place.name else { return (nil, try file(place.target).0) }
        let parent: UInt64
        do throws(Refusal) { parent = try folder(place.target) } catch {
            throw [.noItem, .notAFolder].contains(error.code)
                ? Refusal(code: .parentMissing) : error
        }
        let target = child(of: parent, named: try checked(name))
        if let target, role(at: target) == nil { throw Refusal(code: .nameTaken) }
        return (parent, target)
    }

    private func denials(ofFile number: UInt64?) -> [Principal] {
        guard let number, let item = items[number], item.kind == .file else { return [] }
        return inheritedDenials(of: item).filter { $0.role == .denied }.map(\.principal)
    }

    private func isRegularFile(_ number: UInt64) -> Bool {
        items[number]?.kind == .file && items[number]?.type?.lowercased() != "inode/symlink"
    }

    private mutating func saveAsVersion(
        _ source: UInt64, of target: UInt64, _ place: PlaceItem
    ) throws(Refusal) -> DriveResult {
        var item = try file(.item(target)).1
        guard let original = items[source] else { throw Refusal(code: .noItem) }
        let isDiscarded = !place.isCopy && isTemporary(original, source)
        item.modified = place.modified ?? original.modified
        let empty = Content(source: .small(SmallContent(data: [])))
        var version = try take(empty, modified: item.modified)
        version = original.versions.last ?? version
        (version.modified, version.isKept, version.committedUpload) = (item.modified, false, [])
        if !isDiscarded { try requireRoom(charge(of: version, after: item.versions[...])) }
        try charge(limitingLink, byteCount: version.byteCount, isFile: true)
        item.details.properties = original.details.properties
        let result = try set(target, item, version)
        if !place.isCopy { _ = try trash(TrashItem(item: .item(source))) }
        if isDiscarded { audit(.deleted, doom(source)) }
        return result
    }

    private func isTemporary(_ file: Item, _ number: UInt64) -> Bool {
        actor.user != 0 && time <= file.created + 3_600_000_000_000 && file.grants.isEmpty
            && !links.values.contains { $0.item == number } && file.comments.isEmpty
            && file.accessOf == nil && (1...2).contains(file.versionLast)
            && file.details.description == nil && file.details.tags.isEmpty
            && file.versions.allSatisfy { $0.user == actor.user }
            && file.versions.dropLast().allSatisfy { $0.byteCount == 0 }
    }
}
