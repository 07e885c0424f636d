internal import APIModel
package import Sync

// The shares use the connections of the user's own drive.
extension RESTSyncServer: ShareSource {
    package func server(ofShare id: String) throws -> any SyncServer {
        try RESTSyncServer(connections, folder: id, device: device)
    }

    package func watch(_ cursors: [(id: String, cursor: String)], known: String?, wait: Duration)
        async throws -> ShareList
    {
        let own = folder.text(root)
        var operation = API.WatchFolders { $0.shareList = known }
        operation.folders = cursors.map { id, cursor in
            API.WatchedFolder { ($0.id, $0.cursor) = (id.isEmpty ? own : id, cursor) }
        }
        if wait > .zero { (operation.wait, operation.keepsAlive) = (Self.seconds(of: wait), true) }
        guard
            let answer = try await wait > .zero
                ? poll(operation, for: wait) : connections.call(operation, .listing)
        else {
            throw ServerError(.unavailable, "the wait was interrupted")
        }
        let ids = answer.shares.map(\.id)
        try ServerError.require(
            Set(ids).count == ids.count && ids.allSatisfy { RemoteFolderID($0) != nil },
            "a share has a wrong id")
        return ShareList(
            name: answer.name, shares: answer.shares.map { ($0.id, $0.name) },
            fingerprint: answer.shareList,
            changed: Set(answer.changed.map { $0 == own ? "" : $0 }))
    }
}
