internal import Schema

// The model's conditional saves. A write is either a create or a save.
extension Model {
    mutating func write(_ write: WriteFile) throws(Refusal) -> DriveResult {
        let found = try occupant(of: write.node, write.name)
        let isMet = holds(write.conditions, for: found)
        if !isMet, write.copiesOnConflict != true || !isVisibleFile(found) {
            throw Refusal(code: .changed)
        }
        var result: DriveResult
        if let found {
            if !isVisibleFile(found) { throw Refusal(code: .nameTaken) }
            let base = isMet ? nodes[found]?.versionLast ?? 0 : .max
            result = try save(
                SaveFile(
                    node: .node(found), baseVersion: base, content: write.content,
                    modified: write.modified))
        } else {
            result = try create(
                CreateNode(
                    parent: write.node, name: write.name ?? "", kind: .file, onClash: .rename,
                    modified: write.modified, type: write.defaultType, content: write.content))
        }
        guard let number = result.node, var node = nodes[number] else { return result }
        node.type = write.type ?? node.type
        if let mode = write.mode { node.mode = mode % 512 }
        nodes[number] = node
        if case .upload(let upload) = write.content.source { result.upload = upload.number }
        result.written = WrittenFile(
            parent: node.parent, created: node.created, modified: node.modified,
            byteCount: node.byteCount, type: node.type, checksum: node.versions.last?.checksum,
            saved: node.versions.last?.created ?? 0, mode: node.mode)
        return result
    }

    /// The file or folder at a write's destination. An upload-only link finds none.
    func occupant(of reference: NodeReference, _ name: String?) throws(Refusal) -> UInt64? {
        guard let name else { return try file(reference).0 }
        if hasUploadLink(to: reference) {
            _ = try checked(name)
            return nil
        }
        let parent = try folder(reference)
        let wanted = Array(try checked(name).utf8)
        let found = children(of: parent).first { Array($0.node.name.utf8) == wanted }?.number
        if let found, isVisibleFile(found) { try require(.editor, at: found) }
        return found
    }

    func isVisibleFile(_ number: UInt64?) -> Bool {
        guard let number else { return false }
        return nodes[number]?.kind == .file && role(at: number) != nil
    }

    func holds(_ conditions: [FileCondition], for number: UInt64?) -> Bool {
        conditions.allSatisfy { condition in
            guard let number else { return condition.isNegated }
            let isListed = condition.tags.contains {
                $0.node == number && $0.version == nodes[number]?.versionLast
                    && $0.saved == nodes[number]?.versions.last?.created ?? 0
            }
            let matches = condition.isAny || isListed && isVisibleFile(number)
            return condition.isNegated ? !matches : matches
        }
    }
}
