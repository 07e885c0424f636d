import Drive
import Schema
import Testing

extension DriveOperationAction {
    /// Puts an empty object, or a folder marker if the path ends in a slash.
    static func putObject(_ path: String, conditions: [FileCondition] = []) -> DriveOperationAction
    {
        guard !path.hasSuffix("/") else { return .putFolderMarker(PutFolderMarker(path: path)) }
        let end = path.lastIndex(of: "/").map(path.index(after:)) ?? path.startIndex
        return .write(
            WriteFile(
                item: ItemReference(number: WellKnownItem.root, path: String(path[..<end])),
                isObject: true, name: String(path[end...]),
                content: Content(source: .small(SmallContent(data: []))), conditions: conditions))
    }

    static func deleteObject(at path: String) -> DriveOperationAction {
        .deleteObject(DeleteObject(path: path))
    }
}

extension Shard {
    func page(_ query: ObjectsQuery) throws -> ObjectsAnswer {
        guard case .objects(let page) = try ask(.objects(query)) else {
            throw DriveError(code: .malformed)
        }
        return page
    }

    /// The keys and common prefixes from all pages. Builds the indexes that the listing needs.
    mutating func keys(
        in folder: String = "b/", prefix: String = "", delimiter: String = "", start: [UInt8] = [],
        countMax: UInt32 = 1_000
    ) throws -> [String] {
        var query = ObjectsQuery(
            folder: folder, prefix: Array(prefix.utf8),
            delimiter: delimiter.isEmpty ? nil : Array(delimiter.utf8), start: start,
            countMax: countMax)
        var keys: [String] = []
        while true {
            let page = try page(query)
            #expect(page.objects.count <= countMax)
            keys += page.objects.map(\.key)
            guard let next = page.next else { return keys }
            if let folder = page.unindexedFolder {
                _ = try done(.buildKeyIndex(BuildKeyIndex(folder: folder)))
            } else {
                try #require(query.start.lexicographicallyPrecedes(next))
            }
            query.start = next
        }
    }

    /// Why the object can't be read; nil if it can.
    func refusal(ofObject path: String) throws -> DriveErrorCode? {
        guard case .refused(let error) = try ask(.object(ObjectQuery(path: path))) else {
            return nil
        }
        return error.code
    }
}
