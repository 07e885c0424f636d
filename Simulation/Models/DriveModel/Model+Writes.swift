internal import Schema

// The model's conditional saves. A write is either a create or a save.
extension Model {
    mutating func write(_ write: WriteFile) throws(Refusal) -> DriveResult {
        let found = try occupant(of: write.item, write.name)
        let isMet = holds(write.conditions, for: found)
        if !isMet, write.copiesOnConflict != true || !isVisibleFile(found) {
            throw Refusal(code: .changed)
        }
        let small = if case .small(let small) = write.content.source { small.data.count } else { 0 }
        try requireAllowance(in: limitingLink, byteCount: UInt64(small), isFile: true)
        var result: DriveResult
        if let found {
            if !isVisibleFile(found) { throw Refusal(code: .nameTaken) }
            let base = isMet ? items[found]?.versionLast ?? 0 : .max
            result = try save(
                SaveFile(
                    item: .item(found), baseVersion: base, content: write.content,
                    modified: write.modified), defaultType: write.defaultType)
        } else {
            result = try create(
                CreateItem(
                    parent: write.item, name: write.name ?? "", kind: .file, onClash: .rename,
                    modified: write.modified, type: write.defaultType, content: write.content))
        }
        guard let number = result.item, var item = items[number] else { return result }
        item.type = write.type ?? item.type
        if let mode = write.mode { item.mode = mode % 512 }
        items[number] = item
        try charge(limitingLink, byteCount: item.byteCount, isFile: true)
        if case .upload(let upload) = write.content.source { result.upload = upload.number }
        result.written = WrittenFile(
            parent: item.parent, created: item.created, modified: item.modified,
            byteCount: item.byteCount, type: item.type, checksum: item.versions.last?.checksum,
            saved: item.versions.last?.created ?? 0, mode: item.mode,
            digest: item.versions.last.flatMap(toldDigest), hashes: item.versions.last?.hashes)
        return result
    }

    /// The file or folder that already exists at a write's destination. Always nil for a guest of
    /// an upload-only link.
    func occupant(of reference: ItemReference, _ name: String?) throws(Refusal) -> UInt64? {
        guard let name else { return try file(reference).0 }
        if hasUploadLink(to: reference) {
            _ = try checked(name)
            return nil
        }
        let parent = try folder(reference)
        let wanted = Array(try checked(name).utf8)
        let found = children(of: parent).first { Array($0.item.name.utf8) == wanted }?.number
        if let found, isVisibleFile(found) { try require(.editor, at: found) }
        return found
    }

    func isVisibleFile(_ number: UInt64?) -> Bool {
        guard let number else { return false }
        return items[number]?.kind == .file && role(at: number) != nil
    }

    func holds(_ conditions: [FileCondition], for number: UInt64?) -> Bool {
        conditions.allSatisfy { condition in
            guard let number else { return condition.isNegated }
            let isListed = condition.tags.contains {
                $0.item == number && $0.version == items[number]?.versionLast
                    && $0.saved == items[number]?.versions.last?.created ?? 0
            }
            let matches = condition.isAny || isListed && isVisibleFile(number)
            return condition.isNegated ? !matches : matches
        }
    }
}
