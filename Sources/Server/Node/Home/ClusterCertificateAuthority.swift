internal import Assembly
package import Cluster
internal import Crypto
package import Raft
package import Replication
package import World

/// The cluster's own certificate authority (CA), which signs the nodes' certificates.
package struct ClusterCertificateAuthority: Sendable {
    /// The lifetime of the CA certificate. It is longer than any cluster lives, because every node
    /// and every token trusts this certificate.
    private static let authorityDays: Int64 = 20 * 365
    /// January 2027. The CA must be valid even if it was created before the clock was set.
    private static let earliestDate: Int64 = 1_800_000_000_000_000_000
    package static let nodeLife: Duration = .seconds(365 * 86_400)
    /// Certificates are backdated by this much, because clocks differ.
    fileprivate static let leeway: Duration = .seconds(86_400)

    private let signer: CertificateAuthority
    private let cluster: ClusterID

    /// Loads the CA from the PEM texts in `Certificates`.
    package init(certificate: String, key: String, of cluster: ClusterID) throws {
        signer = try unsafe CertificateAuthority(
            certificate: Certificate(pem: Array(certificate.utf8).span.bytes),
            key: PrivateKey(pem: Array(key.utf8).span.bytes))
        self.cluster = cluster
    }

    /// Creates a CA for a new cluster, and returns its key too.
    package static func make(
        for cluster: ClusterID, at now: WallTime
    ) throws -> (ClusterCertificateAuthority, key: String) {
        let key = try PrivateKey.generate(.p256)
        let signer = try CertificateAuthority.create(
            commonName: "authority of cluster \(cluster.hex)",
            validity: ValidityPeriod(
                from: WallTime(nanosecondsSince1970: 0),
                to: WallTime(
                    nanosecondsSince1970: max(now.nanosecondsSince1970, earliestDate)
                        + authorityDays * 86_400_000_000_000)), key: key)
        return (ClusterCertificateAuthority(signer: signer, cluster: cluster), try text(of: key))
    }

    private init(signer: CertificateAuthority, cluster: ClusterID) {
        self.signer = signer
        self.cluster = cluster
    }

    package var certificate: String {
        get throws { try signer.certificate.pem() }
    }

    /// SHA-256 of the CA's certificate in DER. Admin and join tokens contain it.
    package var fingerprint: [UInt8] { signer.certificate.fingerprint.array }

    /// A certificate for a key that the node has proved to hold.
    package struct IssuedCertificate: Sendable {
        package let pem: String
        package let fingerprint: [UInt8]
        /// The expiry time, in nanoseconds since 1970.
        package let expires: UInt64
    }

    package func issue(
        for request: SigningRequest, to node: NodeID, at now: WallTime, life: Duration = nodeLife
    ) throws -> IssuedCertificate {
        let name = SubjectName.uri(cluster.peerName(of: node).text)
        return try issue(for: request, to: "node \(node)", [name], at: now, life: life)
    }

    func issue(
        for request: SigningRequest, to subject: String, _ names: [SubjectName], at now: WallTime,
        life: Duration = nodeLife
    ) throws -> IssuedCertificate {
        let certificate = try signer.issue(
            to: request.request.publicKey, commonName: subject, names: names,
            validity: Self.validity(life, from: now))
        return IssuedCertificate(
            pem: try certificate.pem(), fingerprint: certificate.fingerprint.array,
            expires: certificate.validity.to.stored)
    }

    private static func validity(_ life: Duration, from now: WallTime) -> ValidityPeriod {
        let now = now.nanosecondsSince1970
        return ValidityPeriod(
            from: WallTime(nanosecondsSince1970: now - leeway.nanoseconds),
            to: WallTime(nanosecondsSince1970: now + life.nanoseconds))
    }
}

extension DataFolder.Certificates {
    /// The time until the node's certificate expires.
    package func timeLeft(at now: WallTime) throws -> Duration {
        let own = try unsafe Certificate(pem: Array(certificate.utf8).span.bytes)
        return .nanoseconds(
            own.validity.to.nanosecondsSince1970 - now.nanosecondsSince1970)
    }
}

extension CertificateRenewalTimes {
    package init(certificate: String) throws {
        let validity = try unsafe Certificate(pem: Array(certificate.utf8).span.bytes).validity
        self.init(from: validity.from, to: validity.to, leeway: ClusterCertificateAuthority.leeway)
    }
}

/// The fingerprint that tokens carry: SHA-256 of the DER form of this PEM certificate.
package func fingerprint(ofAuthority certificate: String) throws -> [UInt8] {
    try unsafe Certificate(pem: Array(certificate.utf8).span.bytes).fingerprint.array
}

/// A certificate request, signed with the node's key.
package struct SigningRequest: Sendable {
    let request: CertificateRequest

    /// Generates a key. Returns the request, and the key in PEM.
    package static func make() throws -> (SigningRequest, key: String) {
        let key = try PrivateKey.generate(.p256)
        let request = try CertificateRequest(commonName: "a node that joins", key: key)
        return (SigningRequest(request: request), try text(of: key))
    }

    /// Creates a request for an existing key in PEM.
    package init(key: String) throws {
        let key = try unsafe PrivateKey(pem: Array(key.utf8).span.bytes)
        request = try CertificateRequest(commonName: "a node", key: key)
    }

    private init(request: CertificateRequest) {
        self.request = request
    }

    /// Parses a request. Throws if it is not signed with its own key.
    package init(der: [UInt8]) throws {
        request = try unsafe CertificateRequest(der: der.span.bytes)
    }

    package var der: [UInt8] {
        get throws { try request.der() }
    }

    /// SHA-256 of the public key.
    package var keyHash: [UInt8] {
        get throws {
            let key = try request.publicKey.der()
            return unsafe SHA256.digest(of: key.span.bytes).array
        }
    }
}

private func text(of key: PrivateKey) throws -> String {
    try key.pem().withBytes { bytes in
        unsafe bytes.withUnsafeBytes { unsafe String(decoding: $0, as: UTF8.self) }
    }
}
