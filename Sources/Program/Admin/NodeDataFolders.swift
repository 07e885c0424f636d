package import Backup
package import CommandLine
package import Encryption
package import NativeClient
package import Schema
package import World

/// Operations on the data folders of nodes on this machine. The `Node` module knows their layout,
/// and the program injects the implementation.
package protocol NodeDataFolders: Sendable {
    /// A token that authenticates the folder's owner to its node, as the cluster itself.
    func ownersToken(in folder: String) throws -> (node: PeerName, token: AccessToken)

    /// Throws unless a new node may use the folder, which may be missing.
    func requireEmpty(_ folder: String) throws

    /// Throws unless a backup has all shards that its control group names. Returns its regions.
    func requireShards(
        of manifest: BackupManifest, in archive: BackupArchive
    ) async throws -> RegionTable

    /// Creates a single-node cluster in an empty folder, from a backup's state at `time`. With a
    /// `key`, the folder is encrypted.
    func restore(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64,
        to folder: String, naming node: String, key: UnlockKey?
    ) async throws -> RestoredCluster

    /// Writes the files of a backup as plain files: for one account or for all.
    func export(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64, to folder: String,
        account: String?, path: String
    ) async throws -> ExportedFiles

    /// The same from the data folder of a stopped node. `key` is called if that is encrypted.
    func export(
        node data: String, key: () throws -> UnlockKey?, to folder: String, account: String?,
        path: String
    ) async throws -> ExportedFiles
}

package struct ExportedFiles: Sendable {
    let count: Int
    let byteCount: Int
    /// The number of files that the export skipped because they already existed.
    let skippedCount: Int
    /// The paths that failed, each with the reason.
    let failures: [String]

    package init(count: Int, byteCount: Int, skippedCount: Int, failures: [String]) {
        self.count = count
        self.byteCount = byteCount
        self.skippedCount = skippedCount
        self.failures = failures
    }
}

package struct RestoredCluster: Sendable {
    /// The cluster's ID, as 32 hexadecimal digits.
    let cluster: String
    let node: UInt64
    let administrator: String
    let token: AccessToken
    let lost: LostFiles
    let blocked: [BlockedDrive]

    package init(
        cluster: String, node: UInt64, administrator: String, token: AccessToken,
        lost: LostFiles, blocked: [BlockedDrive]
    ) {
        self.lost = lost
        self.blocked = blocked
        self.cluster = cluster
        self.node = node
        self.administrator = administrator
        self.token = token
    }
}

/// Keys of the commands that create a cluster: `cairn init` and `cairn admin backup restore`.
package enum InitFlags {
    package static let data = Key(
        required: "data", .path, help: "The first node's data folder.")
    package static let name = Key(
        "name", .name, default: "node-1",
        help: "The node's name: lowercase letters, digits and hyphens.")
    /// The key of a data folder, for `cairn init` and `cairn server`.
    package static let key = UnlockKeyFlags(purpose: "encrypts the data folder")
    /// The same, for commands in which `--key-file` is the key of an archive.
    package static let nodeKey = UnlockKeyFlags(
        prefix: "node-", purpose: "encrypts the data folder")
}
