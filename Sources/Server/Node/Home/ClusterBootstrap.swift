internal import Accounts
internal import Assembly
internal import Cluster
internal import Journal
package import NativeClient
internal import Platform
internal import Raft
package import Replication
internal import Schema
package import World

/// Creates a single-node cluster in an empty folder.
///
/// Afterwards the cluster is complete and stopped, and `cairn server` can run it. After an
/// interruption, the next attempt starts over.
package struct ClusterBootstrap {
    /// The name of the first account.
    package static let administrator = Replicas.administrator
    /// The start of 2026. A new cluster believes its first date. If that were decades ago, its first
    /// trash and versions would expire as soon as the clock is set.
    private static let earliestDate: Int64 = 1_767_225_600_000_000_000

    package var nodeName: String
    /// The addresses for other nodes and for clients.
    package var addresses: [Endpoint]
    /// Whether the node offers a `SetupLink` when it starts.
    package var wantsSetupLink = false
    package var versions = FormatVersions.program

    package init(nodeName: String, addresses: [Endpoint]) {
        self.nodeName = nodeName
        self.addresses = addresses
    }

    package struct Result: Sendable {
        package let cluster: ClusterID
        package let token: AccessToken
    }

    private struct ClockNotSet: Error, CustomStringConvertible {
        let date: WallTime
        var description: String {
            "this machine's clock shows \(date.text); set it (timedatectl), and try again"
        }
    }

    package func found(in folder: DataFolder) async throws -> Result {
        guard now.nanosecondsSince1970 >= Self.earliestDate else { throw ClockNotSet(date: now) }
        try folder.beginInitialization()
        let cluster = ClusterID(high: try Secrets.word(), low: try Secrets.word())
        let (authority, authorityKey) = try ClusterCertificateAuthority.make(for: cluster, at: now)
        let (request, key) = try SigningRequest.make()
        let node = NodeID(1)
        let issued = try authority.issue(for: request, to: node, at: now)
        let certificates = DataFolder.Certificates(
            certificate: issued.pem, key: key, authority: try authority.certificate,
            authorityKey: authorityKey)
        try folder.write(certificates)
        var record = NodeRecord(
            cluster: cluster, node: node, incarnation: Incarnation(try Secrets.word() | 1),
            store: StoreID(high: try Secrets.word(), low: try Secrets.word()), isFounder: true)
        record.clusterVersion = versions.max
        let secret = try Secrets.draw(byteCount: AccessToken.secretByteCount)
        let identity = Schema.NodeIdentity(
            name: nodeName, roles: .all, addresses: addresses.map(NodeAddress.init), weight: 100,
            incarnation: record.incarnation.rawValue, versionMin: versions.min,
            versionMax: versions.max, key: FixedBytes(array: try request.keyHash),
            certificate: NodeCertificate(
                fingerprint: FixedBytes(array: issued.fingerprint), expires: issued.expires))
        let account = try await folder.startUnreachable(record, speaking: versions)
            .found(cluster.bytes16, as: identity, secret: secret)
        record.hasStarted = true
        let token = AccessToken(
            .admin, authority: authority.fingerprint, account: account, secret: secret)
        try folder.writeSecret(token.text + "\n", to: LocalAdminAccess.tokenName)
        if wantsSetupLink { try SetupLink.markPending(in: folder) }
        try folder.finishInitialization(with: record)
        return Result(cluster: cluster, token: token)
    }

    private var now: WallTime { SystemClock.shared.wallTime() }
}
