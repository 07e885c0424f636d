internal import APIModel
internal import JSON
package import World

/// A user's files as of an earlier time. Considers the files that exist now and those in the trash,
/// and picks the version of that time. Items that were moved since appear at their current
/// location. Permanently deleted items exist only in backups.
package struct PointInTime: Sendable {
    private let time: WallTime
    /// The items in the trash, by the id of the folder that they were in.
    private let trash: [String?: [RemoteItem]]

    package init(_ time: WallTime, _ client: APIClient) throws {
        self.time = time
        trash = Dictionary(grouping: try client.trash()) {
            $0.metadata.trashedFrom
        }
    }

    func item(at path: RemotePath, _ client: APIClient) throws -> RemoteItem {
        guard path.root == .drive else {
            throw TransferError("--at works only for paths in your own drive")
        }
        if let vault = try client.knownVaults().entry(containing: path), vault.path != path {
            throw TransferError("--at doesn't work inside the vault \(vault.path.text)")
        }
        var item = try client.item(at: "/")
        for name in path.names {
            guard item.isFolder,
                let next = try items(in: item, client).first(where: { $0.name == name })
            else { throw TransferError("there was no \(path.text) at that time") }
            item = next
        }
        return item
    }

    func items(in folder: RemoteItem, _ client: APIClient) throws -> [RemoteItem] {
        let deleted = (trash[folder.id] ?? []).filter { !has("trashed_at", of: $0.json) }
        return (try client.items(in: folder) + deleted).filter { has("created_at", of: $0.json) }
    }

    func version(of file: RemoteItem, _ client: APIClient) throws -> RemoteFile {
        for version in try client.versions(ofFile: file.id)
        where has("modified_at", of: version.json) {
            return try RemoteFile(version: version.json, of: file.id)
        }
        throw TransferError("its version of that time isn't kept any more; a backup may have it")
    }

    /// Whether the JSON field `name` holds a time at or before this point in time. Compares whole
    /// seconds, as users write them.
    private func has(_ name: String, of json: JSONValue) -> Bool {
        guard let text = json[name]?.string, let moment = WallTime(text: secondsText(text)) else {
            return false
        }
        return moment.nanosecondsSince1970 <= time.nanosecondsSince1970
    }
}
