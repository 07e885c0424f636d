internal import Accounts
internal import Cluster
internal import Control
internal import NativeClient
internal import Platform
internal import Raft
package import Replication
package import Schema
internal import World

/// Admits nodes that have a token: registers them with the control group, which checks the token,
/// and signs their certificates, at first and for renewals. Every node with the authority's key can
/// do it.
///
/// Each step may be repeated: the same key with the same token gets the same number.
package struct Admission: Sendable {
    private let authority: Authority?
    private let certificates: DataFolder.Certificates
    private let control: ControlGroup
    private let life: Duration

    package init(
        _ certificates: DataFolder.Certificates, of cluster: ClusterID, _ replicas: Replicas,
        life: Duration
    ) throws {
        self.certificates = certificates
        self.life = life
        authority = try certificates.authorityKey.map {
            try Authority(certificate: certificates.authority, key: $0, of: cluster)
        }
        control = ControlGroup(replicas)
    }

    /// This node doesn't have the authority's key. Another node does.
    struct NoSigner: Error {}

    /// Another node has this address, usually because a default wasn't changed.
    struct AddressTaken: Error, CustomStringConvertible {
        let address: Endpoint
        let node: UInt64

        var description: String {
            "\(address) is the address of node \(node); let --node-listen, --native-listen or "
                + "--advertise give this node its own, or, if it comes in that node's place, first "
                + "`cairn admin node remove \(node) --dead`"
        }
    }

    /// `remote` is for the audit trail.
    package func admit(_ join: ClientJoin, from remote: String) async throws -> JoinAccepted {
        guard let authority else { throw NoSigner() }
        let request = try read(join.request)
        let identity = Schema.NodeIdentity(
            name: join.name, roles: join.roles, addresses: join.addresses, weight: 100,
            incarnation: join.incarnation, versionMin: join.versionMin,
            versionMax: join.versionMax, key: fixed(try request.keyHash))
        try await requireAddresses(of: identity)
        let secret = (0..<AccessToken.secretByteCount).map { join.secret[$0] }
        let registered = try await control.command(
            .registerNode(RegisterNode(tokenHash: fixed(Secrets.hash(secret)), node: identity)),
            origin: remote)
        guard let number = registered.number else { throw ControlError(code: .malformed) }
        let nodes = try await control.nodes()
        guard let own = nodes.first(where: { $0.node == number })?.row else {
            throw ControlError(code: .noNode, subject: number)
        }
        let certificate = try await issue(to: number, own, request, authority, origin: remote)
        let others = nodes.filter { $0.row.state != .removed && $0.node != number }
        return JoinAccepted(
            node: number, certificate: certificate, authority: certificates.authority,
            authorityKey: own.roles.metadata ? certificates.authorityKey : nil,
            nodes: others.map { KnownNode(node: $0.node, addresses: $0.row.addresses) })
    }

    private func requireAddresses(of identity: Schema.NodeIdentity) async throws {
        let others = try await control.nodes().filter {
            $0.row.state != .removed && $0.row.key != identity.key
        }
        for other in others {
            guard let taken = other.row.addresses.first(where: identity.addresses.contains)
            else { continue }
            throw AddressTaken(address: taken.endpoint, node: other.node)
        }
    }

    /// A new certificate for a known node. The request is signed with the node's key, so anybody
    /// may bring it, and the old certificate may have expired. An expired certificate could open no
    /// link between nodes.
    package func renew(_ renew: ClientRenew, from remote: String) async throws -> String {
        guard let authority else { throw NoSigner() }
        let request = try read(renew.request)
        guard let own = try await control.nodes().first(where: { $0.node == renew.node })?.row
        else { throw ControlError(code: .noNode, subject: renew.node) }
        guard own.state != .removed else {
            throw ControlError(code: .nodeRemoved, subject: renew.node)
        }
        guard own.key == fixed(try request.keyHash) else { throw ControlError(code: .forbidden) }
        return try await issue(to: renew.node, own, request, authority, origin: remote)
    }

    package func standing(of node: UInt64) async throws -> NodeState {
        if let item = try await control.nodes().first(where: { $0.node == node }) {
            return item.row.state
        }
        // A node that joined a cluster recovered without this node is unknown here, not removed.
        guard try await node < control.cluster().nodeNext else {
            throw ControlError(code: .noNode, subject: node)
        }
        return .removed  // and forgotten
    }

    /// Whether the secret belongs to the owner of this node's folder.
    func isOwners(_ secret: [UInt8]) -> Bool {
        guard let key = certificates.authorityKey else { return false }
        let own = Secrets.ofOwner(authorityKey: key, nodeKey: certificates.key)
        return Secrets.matches(secret, hash: Secrets.hash(own))
    }

    private func read(_ request: [UInt8]) throws -> KeyRequest {
        do { return try KeyRequest(der: request) } catch { throw ControlError(code: .malformed) }
    }

    /// Signs this node's own certificate. Returns nil without the authority's key.
    func sign(_ request: KeyRequest, for node: NodeID) throws -> Authority.Issued? {
        try authority?.issue(
            for: request, to: node, at: SystemClock.shared.wallTime(), life: life)
    }

    func note(_ issued: Authority.Issued, of node: NodeID) async throws {
        guard let row = try await control.nodes().first(where: { $0.node == node.rawValue })?.row
        else { throw ControlError(code: .noNode, subject: node.rawValue) }
        try await note(issued, of: node.rawValue, row, origin: nil)
    }

    private func issue(
        to node: UInt64, _ row: ClusterNodeRow, _ request: KeyRequest, _ authority: Authority,
        origin: String
    ) async throws -> String {
        let issued = try authority.issue(
            for: request, to: NodeID(node), at: SystemClock.shared.wallTime(), life: life)
        try await note(issued, of: node, row, origin: origin)
        return issued.pem
    }

    /// Records the new certificate. The cluster also keeps the previous one, which may still be in
    /// use.
    private func note(
        _ issued: Authority.Issued, of node: UInt64, _ row: ClusterNodeRow, origin: String?
    ) async throws {
        for old in row.certificates.dropLast() {
            try await control.command(
                .removeCertificate(
                    RemoveCertificate(node: node, fingerprint: old.fingerprint)),
                origin: origin)
        }
        try await control.command(
            .addCertificate(
                AddCertificate(
                    node: node,
                    certificate: NodeCertificate(
                        fingerprint: fixed(issued.fingerprint), expires: issued.expires))),
            origin: origin)
    }
}
