internal import JSON

/// An item in the trash, with the path that it had.
package struct TrashedItem: Sendable {
    package let item: RemoteItem
    /// Nil if its folder was permanently deleted.
    package let origin: RemotePath?
    /// RFC 3339, to the millisecond.
    package let deleted: String
}

extension APIClient {
    /// The items in the user's trash.
    package func trashedItems() throws -> [TrashedItem] {
        let trashed = try items(of: "trash")
        var known: [String: RemotePath?] = [:]
        /// A folder that is in the trash itself has the path that it was deleted from.
        func path(ofFolder id: String) throws -> RemotePath? {
            if let path = known[id] { return path }
            // The nil placeholder also stops the recursion if the folders form a cycle.
            known.updateValue(nil, forKey: id)
            guard let folder = try itemIfExists(at: "id:\(id)") else { return nil }
            let parent =
                folder.json["trashed_from"]?.string ?? folder.json["parent_folder_id"]?.string
            var found: RemotePath? = RemotePath("/")
            if let parent { found = try path(ofFolder: parent)?.appending(folder.name) }
            known.updateValue(found, forKey: id)
            return found
        }
        return try trashed.map { item in
            let folder = try item.json["trashed_from"]?.string.flatMap { try path(ofFolder: $0) }
            return TrashedItem(
                item: item, origin: folder?.appending(item.name),
                deleted: item.json["trashed_at"]?.string ?? "")
        }
    }
}
