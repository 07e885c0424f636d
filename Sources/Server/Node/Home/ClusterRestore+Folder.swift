internal import Accounts
package import Assembly
package import Backup
internal import Cluster
internal import Journal
internal import KeyValue
package import NativeClient
internal import Platform
internal import Raft
package import Replication
internal import RocksDB
package import Schema
internal import World

extension ClusterRestore {
    package struct Result: Sendable {
        package let cluster: ClusterID
        package let node: UInt64
        package let administrator: String
        package let token: AccessToken
        package let lost: LostFiles
        package let blocked: [BlockedDrive]
    }

    package func restore(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64,
        as folder: DataFolder
    ) async throws -> Result {
        try folder.requireEmpty()
        return try await build(archive, manifest, at: time, in: folder)
    }

    /// Builds the cluster in a folder that is empty, or has a standby's chunks.
    func build(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64,
        in folder: DataFolder
    ) async throws -> Result {
        try SmallFile.makeFolder(folder.replicas)
        let cluster = ClusterID(high: try Secrets.word(), low: try Secrets.word())
        let (authority, authorityKey) = try ClusterCertificateAuthority.make(for: cluster, at: now)
        let (request, key) = try SigningRequest.make()
        let incarnation = Incarnation(try Secrets.word() | 1)
        let secret = try Secrets.draw(byteCount: AccessToken.secretByteCount)
        let identity = Schema.NodeIdentity(
            name: nodeName, roles: .all, addresses: addresses.map(NodeAddress.init), weight: 100,
            incarnation: incarnation.rawValue, versionMin: FormatVersions.program.min,
            versionMax: FormatVersions.program.max, key: FixedBytes(array: try request.keyHash))
        let lane = try EventLoop(name: "restore", mayBlock: true)
        let disk = try folder.onlyDisk()
        let signer = try AuthoritySigner(authority, key: authorityKey, nodeKey: key)
        let restored = try await onLane(lane) {
            let store = try RocksStore(
                in: "\(folder.replicas)/\(Node.stateFolder)", folder.storeSettings)
            return try Self.applier(on: store, try folder.files(in: "replicas"), lane)
                .assumeIsolated {
                    try restore(
                        archive, manifest, at: time, as: cluster, identity, secret: secret,
                        into: $0, store,
                        disk, clock: SystemClock.shared
                    ) { try signer.sign(request.der, for: $0) }
                }
        }
        lane.stop()
        let certificates = DataFolder.Certificates(
            certificate: restored.certificate, key: key, authority: try authority.certificate,
            authorityKey: authorityKey)
        try folder.write(certificates)
        var record = NodeRecord(
            cluster: cluster, node: NodeID(restored.node), incarnation: incarnation,
            store: StoreID(high: try Secrets.word(), low: try Secrets.word()), isFounder: true)
        // This proves that the restored cluster works.
        let replicas = try await folder.startUnreachable(record, founding: restored.groups)
        try await replicas.waitForLeaders(of: restored.groups)
        try await replicas.stop()
        record.hasStarted = true
        let token = AccessToken(
            .admin, authority: authority.fingerprint, account: restored.administrator.account,
            secret: secret)
        // The next step completes the cluster, so its token must not get lost.
        try folder.writeSecret(token.text + "\n", to: LocalAdminAccess.tokenName)
        try folder.write(record)
        return Result(
            cluster: cluster, node: restored.node, administrator: restored.administrator.name,
            token: token, lost: restored.lost, blocked: restored.blocked)
    }

    /// Restores a backup's metadata into a scratch folder of a standby, and removes it again.
    static func test(
        _ archive: BackupArchive, _ manifest: BackupManifest, in folder: DataFolder
    ) async throws {
        let lane = try EventLoop(name: "restore", mayBlock: true)
        defer { lane.stop() }
        try folder.remove([DataFolder.testName])
        // The next test removes what this one can't.
        defer { try? folder.remove([DataFolder.testName]) }
        try await onLane(lane) {
            let files = try folder.files(in: DataFolder.testName)
            let store = try RocksStore(
                in: "\(folder.path)/\(DataFolder.testName)/\(Node.stateFolder)",
                folder.storeSettings)
            try Self.applier(on: store, files, lane).assumeIsolated {
                _ = try restoreGroups(archive, manifest, at: manifest.time, into: $0)
            }
        }
    }

    /// Restores only the control group, in memory, to check that the backup has all shards that
    /// existed at its point in time. Returns the cluster's regions.
    package static func requireShards(
        of manifest: BackupManifest, in archive: BackupArchive
    ) async throws -> RegionTable {
        let lane = try EventLoop(name: "verify", mayBlock: true)
        defer { lane.stop() }
        return try await onLane(lane) {
            // No snapshots are restored here, so the `Applier` creates no files.
            let files = try OSFileSystem(root: "/")
            let applier = Self.applier(on: MemoryStore(on: InMemoryDisk()), files, lane)
            return try applier.assumeIsolated {
                try restoreGroups(archive, manifest, at: manifest.time, into: $0) {
                    $0 == StateMachineFactory.control
                }
            }
        }
    }

    private var now: WallTime { SystemClock.shared.wallTime() }
}

/// Runs `body` on an executor that may block on files.
func onLane<Result: Sendable>(
    _ lane: EventLoop, _ body: @escaping @Sendable () throws -> Result
) async throws -> Result {
    try await withCheckedThrowingContinuation { continuation in
        lane.run { continuation.resume(with: Swift.Result { try body() }) }
    }
}
