package import Backup
package import Cluster
package import Control
package import KeyValue
package import NativeClient
package import Raft
package import Replication
package import Schema
package import Storage
package import Telemetry
package import World

/// All that differs between a node of `cairn server` and a simulated one.
package protocol NodePlatform: Sendable {
    /// Its files are the replicas' folder, and its network connects the nodes.
    var world: World { get }
    /// Where tasks without a lane run. Nil stands for the shared thread pool.
    var executor: (any TaskExecutor)? { get }
    var coreCount: Int { get }
    /// Ends early if the task is cancelled.
    func sleep(_ duration: Duration) async
    /// A lane that yields the processor to all others.
    func makeBackgroundLane(_ name: String) throws -> any Lane
    /// Runs `body` on a blocking lane that ends with it.
    func withLane<Result: Sendable>(
        _ name: String, _ body: @escaping @Sendable (any Lane) async throws -> Result
    ) async throws -> Result

    // MARK: The data folder

    /// The path of the replicas' folder, for messages.
    var replicasPath: String { get }
    func write(_ record: NodeRecord) throws
    func openStore(cacheByteCount: Int) throws(StoreError) -> any Store
    func openDisks(_ logger: Logger) throws -> (
        places: [StorageNode.Disk], unavailable: [DiskReport]
    )
    /// The folder that holds `search/`.
    func indexFiles() throws -> any FileSystem

    /// Says what is wrong with the text for a setting. Nil if this machine can use it.
    func problem(with text: String, as format: SettingDefinition.Format) -> String?

    // MARK: The network

    /// The network on which the node serves `cairn admin` and joining nodes.
    var adminNetwork: any MessageNetwork { get }
    /// Connects to the admin addresses of the cluster's nodes.
    func dialer(on lane: any Lane) throws -> Dialer
    /// Nil on a node without the key of the certificate authority.
    var signer: (any CertificateSigner)? { get }

    // MARK: Outside stores

    func objectStore(_ row: ColdStoreRow, _ secrets: ColdSecrets) throws -> any ObjectStore
    /// `timeout` is how long a request to the store may stall.
    func archive(
        at destination: BackupDestination, _ secrets: BackupSecrets, cluster: FixedBytes<16>,
        region: UInt32?, timeout: Duration
    ) throws -> any ScheduledArchive
}

extension NodePlatform {
    package var clock: any Clock { world.clock }
}

/// The cluster's certificate authority. Requests are in DER, and certificates and keys in PEM.
package protocol CertificateSigner: Sendable {
    var certificate: String { get }
    var key: String { get }
    /// Throws unless the request is signed with its own key.
    func keyHash(of request: [UInt8]) throws -> [UInt8]
    func sign(_ request: [UInt8], for node: NodeID) throws -> NodeRegistry.SignedCertificate
    /// Whether the secret belongs to the owner of this node's folder.
    func isOwners(_ secret: [UInt8]) -> Bool
}

/// The archive of scheduled backups. Its calls block.
package protocol ScheduledArchive {
    /// Fails unless `prepare` has marked the archive as this cluster's.
    func open() throws -> BackupArchive
    /// Waits for the lock that writers need, and returns the function that releases it.
    func lock(within time: Duration) async throws -> () -> Void
    /// Marks the archive, and tests that objects can be written, read and removed.
    func prepare(isNew: Bool) async throws
}

package struct UnusableArchive: Error, CustomStringConvertible {
    package let description: String

    package init(description: String) { self.description = description }
}

/// Watches a node: the server's metrics and health, or the simulator's checkers.
package protocol NodeMonitor: Sendable {
    func started(_ host: isolated ReplicaHost)
    func note(_ event: NodeEvent)
    func asked(_ request: ClientRequestBody)
    func answered(_ answer: ClientAnswerBody)
    /// Adds the node's problems, and its metrics if they are wanted.
    func complete(_ report: inout NodeReport, of node: NodeParts, withMetrics: Bool) async
}
