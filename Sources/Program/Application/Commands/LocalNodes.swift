internal import Admin
internal import Assembly
internal import Backup
internal import Encryption
internal import NativeClient
internal import Node
internal import Schema
internal import World

/// The data folders of this machine's nodes, for administrators' commands.
struct LocalNodes: NodeDataFolders {
    /// The addresses of a newly created node. When it starts, it reports its real addresses to the
    /// cluster.
    static let addresses = [7401, 7402].map { Endpoint(host: "127.0.0.1", port: $0) }

    func ownersToken(in folder: String) throws -> (node: PeerName, token: AccessToken) {
        try DataFolder.ownersToken(in: folder)
    }

    func requireEmpty(_ folder: String) throws {
        try DataFolder.requireEmpty(folder)
    }

    func requireShards(
        of manifest: BackupManifest, in archive: BackupArchive
    ) async throws -> RegionTable {
        try await ClusterRestore.requireShards(of: manifest, in: archive)
    }

    func restore(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64,
        to folder: String, naming node: String, key: UnlockKey?
    ) async throws -> RestoredCluster {
        let made = try await ClusterRestore(nodeName: node, addresses: Self.addresses)
            .restore(archive, manifest, at: time, as: DataFolder(folder, key: key))
        return RestoredCluster(
            cluster: made.cluster.hex, node: made.node, administrator: made.administrator,
            token: made.token, lost: made.lost, blocked: made.blocked)
    }

    func export(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64, to folder: String,
        account: String?, path: String
    ) async throws -> ExportedFiles {
        ExportedFiles(
            try await FileExport.run(
                archive, manifest, at: time, to: folder, account: account, path: path))
    }

    func export(
        node data: String, key: () throws -> UnlockKey?, to folder: String, account: String?,
        path: String
    ) async throws -> ExportedFiles {
        ExportedFiles(
            try await FileExport.run(
                fromNode: data, key: key, to: folder, account: account, path: path))
    }
}

extension ExportedFiles {
    fileprivate init(_ counts: FileExport.Counts) {
        self.init(
            count: counts.fileCount, byteCount: counts.byteCount,
            skippedCount: counts.skippedCount, failures: counts.failures)
    }
}
