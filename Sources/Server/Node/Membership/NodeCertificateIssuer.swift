internal import Accounts
internal import Cluster
internal import Control
internal import NativeClient
internal import Platform
internal import Raft
package import Replication
package import Schema
internal import World

/// Signs certificates for nodes that join or renew, by the rules of `NodeRegistry`. Every node with
/// the CA's key can do it.
package struct NodeCertificateIssuer: Sendable {
    private let authority: ClusterCertificateAuthority?
    private let certificates: DataFolder.Certificates
    let registry: NodeRegistry
    private let life: Duration

    package init(
        _ certificates: DataFolder.Certificates, of cluster: ClusterID, _ replicas: Replicas,
        life: Duration
    ) throws {
        self.certificates = certificates
        self.life = life
        authority = try certificates.authorityKey.map {
            try ClusterCertificateAuthority(
                certificate: certificates.authority, key: $0, of: cluster)
        }
        registry = NodeRegistry(LocalControlClient(replicas))
    }

    /// Thrown if this node doesn't have the CA's key. The caller should try another node.
    struct NoSigner: Error {}

    /// Registers a joining node and signs its certificate. `remote` is for the audit log.
    package func admit(_ join: ClientJoin, from remote: String) async throws -> JoinAccepted {
        guard let authority else { throw NoSigner() }
        let request = try read(join.request)
        let identity = Schema.NodeIdentity(
            name: join.name, roles: join.roles, addresses: join.addresses, weight: 100,
            incarnation: join.incarnation, versionMin: join.versionMin,
            versionMax: join.versionMax, key: FixedBytes(array: try request.keyHash))
        let secret = join.secret.array
        let register = RegisterNode(
            tokenHash: FixedBytes(array: Secrets.hash(secret)), node: identity)
        let admitted = try await registry.admit(register, from: remote) {
            try sign(request, for: NodeID($0), by: authority)
        }
        return JoinAccepted(
            node: admitted.node.node, certificate: admitted.certificate,
            authority: certificates.authority,
            authorityKey: admitted.node.row.roles.metadata ? certificates.authorityKey : nil,
            nodes: admitted.peers.map { KnownNode(node: $0.node, addresses: $0.row.addresses) })
    }

    package func renew(_ renew: ClientRenew, from remote: String) async throws -> String {
        guard let authority else { throw NoSigner() }
        let request = try read(renew.request)
        return try await registry.renew(
            renew.node, key: FixedBytes(array: request.keyHash), from: remote
        ) {
            try sign(request, for: NodeID(renew.node), by: authority)
        }
    }

    /// Whether the secret belongs to the owner of this node's folder.
    func isOwners(_ secret: [UInt8]) -> Bool {
        guard let key = certificates.authorityKey else { return false }
        let own = Secrets.ofOwner(authorityKey: key, nodeKey: certificates.key)
        return Secrets.matches(secret, hash: Secrets.hash(own))
    }

    private func read(_ request: [UInt8]) throws -> SigningRequest {
        do { return try SigningRequest(der: request) } catch {
            throw ControlError(code: .malformed)
        }
    }

    /// Signs this node's own certificate. Returns nil without the CA's key.
    func sign(_ request: SigningRequest, for node: NodeID) throws -> NodeRegistry.SignedCertificate?
    {
        try authority.map { try sign(request, for: node, by: $0) }
    }

    private func sign(
        _ request: SigningRequest, for node: NodeID, by authority: ClusterCertificateAuthority
    ) throws -> NodeRegistry.SignedCertificate {
        let issued = try authority.issue(
            for: request, to: node, at: SystemClock.shared.wallTime(), life: life)
        let record = NodeCertificate(
            fingerprint: FixedBytes(array: issued.fingerprint), expires: issued.expires)
        return (issued.pem, record)
    }
}
