package import Client
internal import CommandLine

/// Returns the ID of the item at a local path, or nil if no synced folder or mount has one there.
package typealias LocalItemFinder = @Sendable (_ path: String, Login) throws -> String?

/// Whether a path begins with `.` or `..`. In a synced folder, it then never means a remote path.
package func isExplicitlyLocal(_ path: String) -> Bool {
    [".", ".."].contains(path.prefix { $0 != "/" })
}

extension FileCommands {
    static let remoteOrLocal = Key(
        required: "path", .path,
        help: "A path in the cluster, or a local one in a synced folder or a mount.")

    /// The item that `remoteOrLocal` names. A path that fits two different items is refused.
    static func item(_ settings: Settings, _ client: APIClient, _ findLocal: LocalItemFinder) throws
        -> RemoteItem
    {
        let path = settings[remoteOrLocal]
        guard RemotePath(path).root == .drive, let id = try findLocal(path, login(settings)) else {
            return try client.item(at: path)
        }
        if !isExplicitlyLocal(path), let other = try client.itemIfExists(at: path), other.id != id {
            let (local, remote) =
                path.hasPrefix("/") ? ("id:\(id)", "id:\(other.id)") : ("./\(path)", "/\(path)")
            throw FileCommandError(
                "a local item and another in your drive have this path; write \(local) for the local one, or \(remote)"
            )
        }
        return try client.item(at: "id:\(id)")
    }
}
