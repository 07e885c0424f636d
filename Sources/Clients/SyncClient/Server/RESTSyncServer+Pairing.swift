internal import APIModel
package import Client
internal import Sync

// The steps of a first run. They block their thread, and throw `ServerError`.
extension RESTSyncServer {
    /// Returns the id of a folder, which `remote` names by a path or by its id. With `creating`, a
    /// missing folder is created with its parents, even if other devices do the same.
    package static func resolveFolder(
        _ remote: String, creating: Bool, _ login: Login
    ) throws
        -> String
    {
        // A short text such as `2026-12` is a name, although it has the form of an id.
        let isID = RemoteFolderID(remote) != nil && remote.prefix { $0 != "-" }.count >= 12
        let path = isID ? "id:" + remote : remote
        let folder = try withClient(login) { client in
            guard creating else { return try client.item(at: path) }
            // Each lost race means that one more of the path's folders exists.
            for _ in RemotePath(path).names {
                do { return try client.makeFolders(at: path) } catch let error as APIClient.Refused
                    where error.code == "name_taken"
                {}
            }
            return try client.makeFolders(at: path)
        }
        guard folder.isFolder else {
            throw ServerError(.invalid, "\(remote) is a file; choose a folder")
        }
        try ServerError.require(RemoteFolderID(folder.id) != nil, "a folder has a wrong id")
        return folder.id
    }

    /// The path of a folder. Nil if it is in the trash, or in another user's drive.
    static func path(ofOwnFolder id: String, _ login: Login) throws -> String? {
        try withClient(login) { client in
            let top = try client.call(API.GetItem { $0.id = "root" })
            guard top.id != id else { return "/" }
            let item = try client.call(API.GetItem { ($0.id, $0.includesAncestors) = (id, true) })
            guard item.owner == top.owner, item.trashed == nil, let ancestors = item.ancestors
            else { return nil }
            let names = ancestors.filter { $0.id != top.id }.map(\.name) + [item.name]
            return "/" + names.joined(separator: "/")
        }
    }

    /// The name in the list of devices is `COMPUTER: FOLDER`. This is the part for conflicted copies.
    static func computer(ofDevice name: String) -> String {
        name.firstRange(of: ": ").map { String(name[..<$0.lowerBound]) } ?? name
    }

    /// Adds a device to the account's list, and returns its id. A long name is cut.
    package static func registerDevice(
        named name: String, of folder: String? = nil, _ login: Login
    )
        throws -> String
    {
        if let folder {
            // The server refuses some characters that a local folder's name can have.
            do {
                return try registerDevice(named: "\(name): \(folder)", login)
            } catch let error as ServerError where error.kind == .invalid {}
        }
        var name = name
        while name.utf8.count > 64 { name.removeLast() }
        let register = API.RegisterDevice {
            ($0.name, $0.type, $0.system) = (name, "desktop", "Linux")
        }
        let id = try withClient(login) { try $0.call(register).id }
        try ServerError.require(
            id.utf8.count <= 16 && UInt64(id, radix: 16) != nil, "a device has a wrong id")
        return id
    }

    static func withClient<Value>(
        _ login: Login, _ body: (APIClient) throws -> Value
    )
        throws -> Value
    {
        do {
            let client = try APIClient(login)
            client.supervision = Supervision(silenceMax: .seconds(15))
            return try body(client)
        } catch { throw ServerError(error) }
    }
}
