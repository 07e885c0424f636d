internal import Accounts
package import Backup
internal import Cluster
internal import Control
internal import Journal
internal import KeyValue
package import NativeClient
internal import Platform
internal import Raft
package import Replication
internal import RocksDB
package import Schema
package import World

/// Restores a backup into an empty folder, as a single-node cluster.
///
/// The result is a new cluster with its own CA and nodes, and with all accounts, drives and
/// settings. As after `ClusterBootstrap`, it is complete and stopped, and more nodes can join it.
package struct ClusterRestore {
    package var nodeName: String
    /// The addresses for other nodes and for clients.
    package var addresses: [Endpoint]

    package init(nodeName: String, addresses: [Endpoint]) {
        self.nodeName = nodeName
        self.addresses = addresses
    }

    package struct Result: Sendable {
        package let cluster: ClusterID
        package let node: UInt64
        package let administrator: String
        package let token: AccessToken
        package let lost: LostFiles
        package let blocked: [BlockedDrive]
    }

    private struct FoundingNode {
        let number: UInt64
        let administrator: (account: UInt64, name: String)
        let certificate: String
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
        let cluster = ClusterID(high: try word(), low: try word())
        let (authority, authorityKey) = try ClusterCertificateAuthority.make(for: cluster, at: now)
        let (request, key) = try SigningRequest.make()
        let incarnation = Incarnation(try word() | 1)
        let secret = try Secrets.draw(byteCount: AccessToken.secretByteCount)
        let identity = Schema.NodeIdentity(
            name: nodeName, roles: .all, addresses: addresses.map(NodeAddress.init), weight: 100,
            incarnation: incarnation.rawValue, versionMin: FormatVersions.program.min,
            versionMax: FormatVersions.program.max, key: FixedBytes(array: try request.keyHash))
        let lane = try EventLoop(name: "restore", mayBlock: true)
        let disk = try NodeStorage.place(in: folder)
        let (founder, lost, groups, blocked) = try await onLane(lane) {
            let store = try RocksStore(
                in: "\(folder.replicas)/\(Node.stateFolder)", folder.storeSettings)
            let applier = Self.applier(on: store, try folder.files(in: "replicas"), lane)
            return try applier.assumeIsolated { applier in
                for group in manifest.groups {
                    try archive.restore(group, at: time, into: applier)
                }
                try Self.requireShards(of: manifest, applier)
                let empty = try Self.addEmptyShards(to: manifest, applier)
                let groups = manifest.groups.map(\.group) + empty
                let founder = try settle(
                    applier, cluster, identity, manifest.region, secret: secret,
                    authority: authority, request)
                let blocked = try blockDrives(in: empty, applier)
                let membership = try Membership(
                    voters: [Member(NodeID(founder.number), incarnation: incarnation)])
                var chunks = try RestoredChunkWriter(archive, to: disk)
                try chunks.restore(manifest, in: store)
                // Opening the drives aborts slot moves, so it is done only to search for lost files.
                let drives =
                    try chunks.missing.isEmpty
                    ? [] : RestoredUserDriveReader.all(at: time, in: applier)
                for group in groups { try applier.found(group, membership) }
                return (
                    founder, try LostFiles(lacking: chunks.missing, in: drives, applier), groups,
                    blocked
                )
            }
        }
        lane.stop()
        let certificates = DataFolder.Certificates(
            certificate: founder.certificate, key: key, authority: try authority.certificate,
            authorityKey: authorityKey)
        try folder.write(certificates)
        var record = NodeRecord(
            cluster: cluster, node: NodeID(founder.number), incarnation: incarnation,
            store: StoreID(high: try word(), low: try word()), isFounder: true)
        try await smokeTest(groups, folder, record, certificates)
        record.hasStarted = true
        let token = AccessToken(
            .admin, authority: authority.fingerprint, account: founder.administrator.account,
            secret: secret)
        // The next step completes the cluster, so its token must not get lost.
        try folder.writeSecret(token.text + "\n", to: LocalAdminAccess.tokenName)
        try folder.write(record)
        return Result(
            cluster: cluster, node: founder.number, administrator: founder.administrator.name,
            token: token, lost: lost, blocked: blocked)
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
            try Self.applier(on: store, files, lane).assumeIsolated { applier in
                for group in manifest.groups {
                    try archive.restore(group, at: manifest.time, into: applier)
                }
                try requireShards(of: manifest, applier)
            }
        }
    }

    /// Creates an `Applier`, which runs the state machines, to restore the backup's Raft groups
    /// into `store`.
    static func applier(
        on store: any Store, _ files: any FileSystem, folder: String = Node.snapshotFolder,
        _ lane: any Lane
    ) -> Applier {
        Applier(
            store: store, machine: StateMachineFactory(), files: files, folder: folder,
            digestInterval: HostSettings().digestInterval,
            byteCountMaxAtOnce: HostSettings().snapshotByteCountPerTick, lane: lane)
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
            return try applier.assumeIsolated { applier in
                for group in manifest.groups where group.group == StateMachineFactory.control {
                    try archive.restore(group, at: manifest.time, into: applier)
                }
                try requireShards(of: manifest, applier)
                return try slots(applier).regions ?? RegionTable.empty
            }
        }
    }

    /// Throws unless the backup has all shards that the restored control group names for its region.
    private static func requireShards(
        of manifest: BackupManifest, _ applier: isolated Applier
    ) throws {
        let regions = try slots(applier).regions ?? .empty
        let named = Set(try shards(applier).backedUp(by: manifest.region, regions))
        let had = Set(manifest.groups.map(\.group)).subtracting([StateMachineFactory.map])
        guard had == named else {
            throw RestoreError.otherShards(
                missing: named.subtracting(had).sorted(), unknown: had.subtracting(named).sorted())
        }
    }

    /// Adapts the restored control group to the new cluster: registers its node and gives an
    /// administrator access.
    private func settle(
        _ applier: isolated Applier, _ cluster: ClusterID, _ identity: Schema.NodeIdentity,
        _ region: UInt32?,
        secret: [UInt8], authority: ClusterCertificateAuthority, _ request: SigningRequest
    ) throws -> FoundingNode {
        let joined = try perform(
            .restoreCluster(
                RestoreCluster(cluster: cluster.bytes16, node: identity, region: region)), applier)
        guard let number = joined.number else { throw ControlError(code: .malformed) }
        let issued = try authority.issue(for: request, to: NodeID(number), at: now)
        // A clock that was ahead may have taken the backup's date past the certificate's end.
        let expires = max(issued.expires, (applier.time(of: StateMachineFactory.control) ?? 0) + 1)
        try perform(
            .addCertificate(
                AddCertificate(
                    node: number,
                    certificate: NodeCertificate(
                        fingerprint: FixedBytes(array: issued.fingerprint), expires: expires)
                )),
            applier)
        try perform(
            .setNodeState(SetNodeState(node: number, state: .active, isForced: false)), applier)
        let account = try administrator(applier)
        try perform(
            .administratorToken(secret, of: account.account, "cairn admin backup restore"), applier)
        return FoundingNode(
            number: number, administrator: (account.account, account.row.name),
            certificate: issued.pem)
    }

    @discardableResult
    func perform(
        _ body: ControlCommandBody, _ applier: isolated Applier
    ) throws -> ControlAnswer {
        let command = ControlCommand(actor: 0, origin: "restored from a backup", body: body)
        let bytes = try applier.perform(StateMachineFactory.control, encoded(command))
        let answer = try ControlAnswer(decoding: bytes)
        if let refused = answer.refused { throw RestoreError.refused("\(refused)") }
        return answer
    }

    /// The first active administrator account.
    private func administrator(_ applier: isolated Applier) throws -> AccountInfo {
        var after: UInt64 = 0
        while true {
            let query = ControlQuery(
                actor: 0, question: .accounts(AccountsQuery(after: after, countMax: 1000)))
            let bytes = try applier.ask(StateMachineFactory.control, encoded(query))
            guard
                case .accounts(let page) = try ControlQueryAnswer(decoding: bytes).answer
            else { throw RestoreError.refused("its accounts can't be read") }
            let found = page.accounts.first {
                $0.row.isAdministrator && $0.row.status == .active
            }
            if let found { return found }
            guard page.hasMore, let last = page.accounts.last else {
                throw RestoreError.refused("it has no active administrator")
            }
            after = last.account
        }
    }

    /// Runs the node, unreachable from outside, until its groups answer. This proves that the
    /// restored cluster works.
    private func smokeTest(
        _ groups: [UInt64], _ folder: DataFolder, _ record: NodeRecord,
        _ certificates: DataFolder.Certificates
    ) async throws {
        let replicas = try await Replicas.start(
            folder, record, founding: groups, at: Endpoint(host: "127.0.0.1", port: 0),
            tls: TLS(certificates.credentials), whenFailed: { _ in }, whenNoticed: { _ in })
        try await replicas.waitForLeaders(of: groups)
        try await replicas.stop()
    }

    private func word() throws -> UInt64 {
        try Secrets.draw(byteCount: 8).reduce(0) { $0 << 8 | UInt64($1) }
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
