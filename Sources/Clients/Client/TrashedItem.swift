internal import APIModel
package import World

/// An item in the trash, with the path that it had.
package struct TrashedItem: Sendable {
    package let item: RemoteItem
    /// The path that the item was deleted from. Nil if its folder was permanently deleted.
    package let origin: RemotePath?
    package let deleted: WallTime
}

extension APIClient {
    /// The items in the user's trash, and those that the user has trashed in shared folders.
    func trash() throws -> [RemoteItem] {
        try (list(API.ListTrash()) + list(API.ListSharedTrash())).map { RemoteItem($0) }
    }

    /// The items of `trash`, and those of the teams that `paths` are in, with their paths.
    package func trashedItems(near paths: [String] = []) throws -> [TrashedItem] {
        var trashed = try trash()
        var teams = Set(paths.compactMap { RemotePath($0).team })
        for case .id(let id) in paths.map({ RemotePath($0).root }) {
            if let team = try team(ofItem: id) { teams.insert(team) }
        }
        let own = Set(trashed.map(\.id))
        for team in teams.sorted() {
            trashed += try list(API.ListTeamTrash { $0.name = team })
                .filter { !own.contains($0.id) }.map { RemoteItem($0) }
        }
        guard !trashed.isEmpty else { return [] }
        let root = try item(at: "/").metadata
        var known: [String: RemotePath?] = [root.id: RemotePath("/")]
        /// A folder that is in the trash itself has the path that it was deleted from.
        func path(ofFolder id: String) throws -> RemotePath? {
            if let path = known[id] { return path }
            // The nil placeholder also stops the recursion if the folders form a cycle.
            known.updateValue(nil, forKey: id)
            guard let folder = try itemIfExists(at: "id:\(id)")?.metadata else { return nil }
            var found = try (folder.trashedFrom ?? folder.parent).flatMap(path(ofFolder:))?
                .appending(folder.name)
            if found == nil, folder.owner != root.owner { found = try path(ofShared: id) }
            known.updateValue(found, forKey: id)
            return found
        }
        func path(ofShared id: String) throws -> RemotePath {
            try sharedPath(of: id) ?? RemotePath("id:\(id)")
        }
        return try trashed.map { item in
            let folder = try item.metadata.trashedFrom.flatMap(path(ofFolder:))
            let isShare = folder == nil && item.metadata.owner != root.owner
            return TrashedItem(
                item: item,
                origin: isShare ? try path(ofShared: item.id) : folder?.appending(item.name),
                deleted: item.metadata.trashed ?? .zero)
        }
    }
}
