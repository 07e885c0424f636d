internal import Accounts
internal import Cluster
internal import Raft
internal import Schema

/// Signs certificates for nodes that join or renew, by the rules of `NodeRegistry`. Every node with
/// the CA's key can do it.
struct NodeCertificateIssuer: Sendable {
    let signer: (any CertificateSigner)?
    let registry: NodeRegistry

    init(_ replicas: Replicas) {
        signer = replicas.platform.signer
        registry = NodeRegistry(LocalControlClient(replicas))
    }

    /// Thrown if this node doesn't have the CA's key. The caller should try another node.
    struct NoSigner: Error {}

    /// Registers a joining node and signs its certificate. `remote` is for the audit log.
    func admit(_ join: ClientJoin, from remote: String) async throws -> JoinAccepted {
        guard let signer else { throw NoSigner() }
        let key = try keyHash(of: join.request, signer)
        let identity = Schema.NodeIdentity(
            name: join.name, roles: join.roles, addresses: join.addresses, weight: 100,
            incarnation: join.incarnation, versionMin: join.versionMin,
            versionMax: join.versionMax, key: key)
        let secret = join.secret.array
        let register = RegisterNode(
            tokenHash: FixedBytes(array: Secrets.hash(secret)), node: identity)
        let admitted = try await registry.admit(register, from: remote) {
            try signer.sign(join.request, for: NodeID($0))
        }
        return JoinAccepted(
            node: admitted.node.node, certificate: admitted.certificate,
            authority: signer.certificate,
            authorityKey: admitted.node.row.roles.metadata ? signer.key : nil,
            nodes: admitted.peers.map { KnownNode(node: $0.node, addresses: $0.row.addresses) })
    }

    func renew(_ renew: ClientRenew, from remote: String) async throws -> String {
        guard let signer else { throw NoSigner() }
        let key = try keyHash(of: renew.request, signer)
        return try await registry.renew(
            renew.node, key: key, from: remote
        ) {
            try signer.sign(renew.request, for: NodeID(renew.node))
        }
    }

    private func keyHash(of request: [UInt8], _ signer: any CertificateSigner) throws -> FixedBytes<
        32
    > {
        do { return FixedBytes(array: try signer.keyHash(of: request)) } catch {
            throw ControlError(code: .malformed)
        }
    }
}
