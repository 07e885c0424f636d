internal import Assembly
internal import Cluster
internal import Platform
internal import Raft
internal import World

/// Keeps a node's certificate valid, with the same key. `CertificateRenewalScheduler` says when to renew it.
///
/// 1. A node with the CA's key signs its own certificate, even if no other node can be reached.
///    After a year without power, no two nodes could connect otherwise. The nodes with the CA's key
///    host the control group, which can then admit the remaining nodes.
/// 2. A new certificate is tested before it replaces the old one. Open connections keep the old
///    one.
/// 3. A node with an expired certificate starts and renews it first. It needs no valid certificate
///    for the request (`PeerRPCClient`): it is signed with the node's key.
actor CertificateRenewer {
    private let folder: DataFolder
    private let node: RunningNode
    private let signer: (any CertificateSigner)?
    private let reload: @Sendable () throws -> Void
    private var plan: CertificateRenewalScheduler
    /// A certificate that this node signed and hasn't yet registered with the cluster.
    private var unknown: NodeRegistry.SignedCertificate?

    init(
        _ folder: DataFolder, _ node: RunningNode, _ certificates: DataFolder.Certificates,
        reload: @escaping @Sendable () throws -> Void
    ) throws {
        self.folder = folder
        self.node = node
        signer = node.platform.signer
        self.reload = reload
        plan = CertificateRenewalScheduler(
            try CertificateRenewalTimes(certificate: certificates.certificate))
    }

    /// Renews the node's certificate if it is due, and returns whether there is a new one. Call
    /// this periodically.
    func look() async throws -> Bool {
        let clock = node.replicas.client.clock
        guard plan.begins(at: clock.now(), clock.wallTime()) else {
            // The cluster refuses the record while its date is wrong, which must not stop renewals.
            if let issued = unknown {
                try await NodeRegistry(LocalControlClient(node.replicas)).record(
                    issued.record, of: node.node)
                unknown = nil
            }
            return false
        }
        var certificates = try folder.readCertificates()
        plan.age = try CertificateRenewalTimes(certificate: certificates.certificate)
        // An operator may have replaced the certificate already.
        guard plan.age.isDue(at: clock.wallTime()) else { return false }
        let request = try SigningRequest(key: certificates.key).der
        // Invariant 1: a node with the CA's key signs its own certificate.
        let issued = try signer?.sign(request, for: NodeID(node.node))
        if let issued {
            certificates.certificate = issued.text
        } else {
            certificates.certificate = try await node.requestCertificate(request)
        }
        // Invariant 2: test the new certificate before it replaces the old one.
        _ = try TLS(certificates.credentials, clock: clock)
        try folder.write(certificate: certificates.certificate)
        try reload()
        plan.age = try CertificateRenewalTimes(certificate: certificates.certificate)
        // The pause is for failures. If the clock was ahead, this certificate is soon due again.
        if !plan.age.isDue(at: clock.wallTime()) { plan = CertificateRenewalScheduler(plan.age) }
        unknown = issued
        return true
    }
}
