internal import Assembly
internal import Crypto
package import World

extension DataFolder {
    /// A certificate for HTTPS and its key, both in PEM. The cluster's CA signs it, so clients that
    /// know the CA trust every gateway. Nil on nodes without the CA's key.
    package func makeClientCertificate(
        for hosts: [String], at date: WallTime
    ) throws -> (chain: String, key: String)? {
        let certificates = try readCertificates()
        guard let authorityKey = certificates.authorityKey else { return nil }
        let authority = try ClusterCertificateAuthority(
            certificate: certificates.authority, key: authorityKey, of: readRecord().cluster)
        let (request, key) = try SigningRequest.make()
        let issued = try authority.issue(for: request, toHosts: hosts, at: date)
        return (issued.pem + certificates.authority, key)
    }
}

extension ClusterCertificateAuthority {
    fileprivate func issue(
        for request: SigningRequest, toHosts hosts: [String], at now: WallTime
    ) throws -> IssuedCertificate {
        let names = Set(hosts + ["localhost", "127.0.0.1", "::1"]).sorted().map { host in
            host.contains(":") || host.allSatisfy { $0.isNumber || $0 == "." }
                ? SubjectName.ip(host) : .dns(host)
        }
        return try issue(for: request, to: "gateway", names, at: now)
    }
}
