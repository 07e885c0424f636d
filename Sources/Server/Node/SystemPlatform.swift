internal import Accounts
internal import Archives
package import Assembly
internal import Cluster
internal import Control
internal import KeyValue
internal import NativeClient
internal import Platform
internal import Raft
package import Replication
internal import RocksDB
internal import Schema
internal import Storage
internal import Synchronization
internal import Telemetry
internal import World

/// A data folder, TLS, RocksDB, threads and S3.
final class SystemPlatform: NodePlatform {
    let world: World
    let adminNetwork: any MessageNetwork
    let signer: (any CertificateSigner)?
    let folder: DataFolder
    let authority: [UInt8]
    let certificateClock: CertificateClock
    private let nodeTLS: TLS
    private let adminTLS: TLS
    private let store = Mutex<RocksStore?>(nil)

    init(
        _ folder: DataFolder, of cluster: ClusterID,
        certificateLife: Duration = ClusterCertificateAuthority.nodeLife
    ) throws {
        let clock = CertificateClock()
        (self.folder, certificateClock) = (folder, clock)
        let certificates = try folder.readCertificates()
        var (credentials, forClients) = (
            certificates.credentials, certificates.credentialsForClients
        )
        // An expired certificate is renewed once the node runs.
        let isGood = try CertificateRenewalTimes(certificate: certificates.certificate)
            .isGood(at: clock.wallTime())
        (credentials.areChecked, forClients.areChecked) = (isGood, isGood)
        nodeTLS = try TLS(credentials, clock: clock)
        adminTLS = try TLS(forClients: forClients, clock: clock)
        let system = try World.system(folder: folder.replicas, tls: nodeTLS)
        world = World(
            clock: system.clock, files: try folder.files(in: "replicas"), messages: system.messages,
            random: system.random, makeLane: system.makeLane)
        adminNetwork = FramedNetwork(over: TCPNetwork(tls: adminTLS))
        authority = try fingerprint(ofAuthority: certificates.authority)
        signer = try certificates.authorityKey.map { key in
            try AuthoritySigner(
                ClusterCertificateAuthority(
                    certificate: certificates.authority, key: key, of: cluster),
                key: key, nodeKey: certificates.key, life: certificateLife, clock: clock)
        }
    }

    var executor: (any TaskExecutor)? { nil }
    var coreCount: Int { EventLoop.coreCount }
    var replicasPath: String { folder.replicas }
    /// The store's statistics. May block for a moment.
    var storeStatistics: [String: Double] { store.withLock { $0 }?.figures() ?? [:] }

    func reloadCertificates() throws {
        let certificates = try folder.readCertificates()
        try nodeTLS.reload(certificates.credentials)
        try adminTLS.reload(certificates.credentialsForClients)
    }

    func sleep(_ duration: Duration) async { try? await Task.sleep(for: duration) }

    func makeBackgroundLane(_ name: String) throws -> any Lane {
        try EventLoop(name: name, isBackground: true)
    }

    func withLane<Result: Sendable>(
        _ name: String, _ body: @escaping @Sendable (any Lane) async throws -> Result
    ) async throws -> Result {
        let lane = try EventLoop(name: name, mayBlock: true)
        defer { lane.stop() }
        return try await Task.detached(executorPreference: lane) { try await body(lane) }.value
    }

    func write(_ record: NodeRecord) throws { try folder.write(record) }

    func openStore(cacheByteCount: Int) throws(StoreError) -> any Store {
        var settings = folder.storeSettings
        (settings.byteCountCached, settings.isFlushedAfterWrites) = (cacheByteCount, true)
        // Release the store of an earlier attempt first, because it may still hold RocksDB's lock.
        store.withLock { $0 = nil }
        let opened = try RocksStore(in: "\(folder.replicas)/\(Node.stateFolder)", settings)
        store.withLock { $0 = opened }
        return opened
    }

    func problem(with text: String, as format: SettingDefinition.Format) -> String? {
        format.problem(with: text)
    }

    func openDisks(_ logger: Logger) throws -> (
        places: [StorageNode.Disk], unavailable: [DiskReport]
    ) {
        try folder.openDisks { disk, error in
            logger.warning(
                "the chunk index is damaged, and is rebuilt; the start waits until all chunks are read",
                ["disk": .text(disk.path), "reason": .text("\(error)")])
        }
    }

    func indexFiles() throws -> any FileSystem { try folder.files(in: ".") }

    func dialer(on lane: any Lane) throws -> Dialer {
        try Dialer(pinning: authority, on: lane, clock: certificateClock)
    }

    func objectStore(_ row: ColdStoreRow, _ secrets: ColdSecrets) throws -> any ObjectStore {
        try S3ObjectStore(row.location, folder: row.folder, secrets.credentials)
    }

    func archive(
        at destination: BackupDestination, _ secrets: BackupSecrets, cluster: FixedBytes<16>,
        region: UInt32?, timeout: Duration
    ) throws -> any ScheduledArchive {
        try ArchiveDestination(
            destination, secrets, cluster: cluster, region: region, timeout: timeout)
    }
}

/// Signs the certificates of nodes with the cluster's key.
struct AuthoritySigner: CertificateSigner {
    let certificate: String
    let key: String
    private let authority: ClusterCertificateAuthority
    private let nodeKey: String
    private let life: Duration
    private let clock: any Clock

    init(
        _ authority: ClusterCertificateAuthority, key: String, nodeKey: String,
        life: Duration = ClusterCertificateAuthority.nodeLife, clock: any Clock = SystemClock.shared
    ) throws {
        self.clock = clock
        certificate = try authority.certificate
        (self.authority, self.key, self.nodeKey, self.life) = (authority, key, nodeKey, life)
    }

    func keyHash(of request: [UInt8]) throws -> [UInt8] { try SigningRequest(der: request).keyHash }

    func sign(_ request: [UInt8], for node: NodeID) throws -> NodeRegistry.SignedCertificate {
        let issued = try authority.issue(
            for: SigningRequest(der: request), to: node, at: clock.wallTime(),
            life: life)
        return (
            issued.pem,
            NodeCertificate(
                fingerprint: FixedBytes(array: issued.fingerprint), expires: issued.expires)
        )
    }

    func isOwners(_ secret: [UInt8]) -> Bool {
        Secrets.matches(
            secret, hash: Secrets.hash(Secrets.ofOwner(authorityKey: key, nodeKey: nodeKey)))
    }
}

extension DataFolder {
    /// Runs the folder's replicas where no other node finds them, to initialize or test them.
    package func startUnreachable(
        _ record: NodeRecord, founding groups: [UInt64] = Replicas.firstGroups,
        speaking versions: FormatVersions = .program
    ) async throws -> Replicas {
        try await Replicas.start(
            record, founding: groups, speaking: versions, at: Endpoint(host: "127.0.0.1", port: 0),
            on: SystemPlatform(self, of: record.cluster), whenFailed: { _ in },
            whenNoticed: { _ in })
    }

    /// Creates the only disk of a folder that is to become a node.
    func onlyDisk() throws -> StorageNode.Disk { try open(ChunkDisk(path: path + "/chunks")) }
}
