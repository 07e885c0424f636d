package import Schema

/// The rules for nodes that join, renew their certificates, or ask whether they were removed. The
/// caller checks signatures and signs certificates.
///
/// 1. Each request may be repeated, also at several nodes at once. The same key gets the same number.
/// 2. A certificate is signed only for a node's registered key, and never for a removed node.
/// 3. The answer "removed" stops a node, so only nodes that this cluster has removed get it.
package struct NodeRegistry: Sendable {
    /// A certificate as its node gets it, and as the cluster records it.
    package typealias SignedCertificate = (text: String, record: NodeCertificate)

    package struct AdmittedNode: Sendable {
        package let node: ClusterNodeInfo
        package let certificate: String
        /// The nodes that it connects to.
        package let peers: [ClusterNodeInfo]
    }

    /// Another node has this address, usually because a default wasn't changed.
    package struct AddressTaken: Error, CustomStringConvertible {
        let address: NodeAddress
        let node: UInt64

        package var description: String {
            "\(address.endpoint) is the address of node \(node); give this node its own with "
                + "--node-listen, --admin-listen or --advertise, or, if it replaces that node, "
                + "first run `cairn admin node remove \(node) --dead`"
        }
    }

    private let control: any ControlCommandClient

    package init(_ control: any ControlCommandClient) { self.control = control }

    /// Registers a joining node. The control group checks the join token. `origin` is for the audit
    /// log.
    package func admit(
        _ join: RegisterNode, from origin: String,
        sign: (_ node: UInt64) throws -> SignedCertificate
    ) async throws -> AdmittedNode {
        for other in try await control.nodes()
        where other.row.state != .removed && other.row.key != join.node.key {
            if let taken = other.row.addresses.first(where: join.node.addresses.contains) {
                throw AddressTaken(address: taken, node: other.node)
            }
        }
        guard let number = try await control.command(.registerNode(join), origin: origin).number
        else { throw ControlError(code: .malformed) }
        let nodes = try await control.nodes()
        let own = try node(number, among: nodes)
        let signed = try sign(number)
        try await record(signed.record, of: own, origin: origin)
        let peers = nodes.peers(of: number)
        return AdmittedNode(node: own, certificate: signed.text, peers: peers)
    }

    /// Renews a certificate for the node's registered key (invariant 2). The request is signed with
    /// `key`, so anyone may deliver it. The old certificate may have expired, and then couldn't
    /// open a connection between nodes.
    package func renew(
        _ number: UInt64, key: FixedBytes<32>, from origin: String,
        sign: () throws -> SignedCertificate
    ) async throws -> String {
        let own = try await node(number, among: control.nodes())
        guard own.row.key == key else { throw ControlError(code: .forbidden) }
        let signed = try sign()
        try await record(signed.record, of: own, origin: origin)
        return signed.text
    }

    /// A node's state in the cluster. Only a node that this cluster has removed is reported as
    /// removed (invariant 3).
    package func standing(of number: UInt64) async throws -> NodeState {
        // Read the next unassigned node number before the node's row: a node that registers between
        // the two reads must not appear to be removed.
        let nodeNext = try await control.cluster().nodeNext
        if let item = try await control.nodes().first(where: { $0.node == number }) {
            return item.row.state
        }
        // A node whose number was never assigned here is unknown, not removed. The cluster may have
        // been recovered from a state before the node joined.
        guard number < nodeNext else { throw ControlError(code: .noNode, subject: number) }
        // The number was assigned once, so the node was removed and its row deleted.
        return .removed
    }

    /// Records a certificate that a node has signed for itself.
    package func record(_ certificate: NodeCertificate, of number: UInt64) async throws {
        try await record(certificate, of: node(number, among: control.nodes()), origin: nil)
    }

    private func node(_ number: UInt64, among nodes: [ClusterNodeInfo]) throws -> ClusterNodeInfo {
        guard let item = nodes.first(where: { $0.node == number }) else {
            throw ControlError(code: .noNode, subject: number)
        }
        guard item.row.state != .removed else {
            throw ControlError(code: .nodeRemoved, subject: number)
        }
        return item
    }

    /// The cluster also keeps the previous certificate, which may still be in use.
    private func record(
        _ certificate: NodeCertificate, of own: ClusterNodeInfo, origin: String?
    ) async throws {
        for old in own.row.certificates.dropLast() {
            let remove = RemoveCertificate(node: own.node, fingerprint: old.fingerprint)
            do {
                try await control.command(.removeCertificate(remove), origin: origin)
            } catch let error as ControlError where error.code == .noCertificate {
                // Invariant 1: requests may be repeated. Another attempt has already removed the
                // old certificate.
            }
        }
        let add = AddCertificate(node: own.node, certificate: certificate)
        try await control.command(.addCertificate(add), origin: origin)
    }
}
