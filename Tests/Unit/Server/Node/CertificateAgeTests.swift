import Cluster
import Node
import Raft
import Replication
import Testing
import World

@Suite struct CertificateAgeTests {
    @Test func `a certificate is due for renewal after two thirds of its lifetime`() throws {
        let cluster = ClusterID(high: 1, low: 2)
        let now = WallTime(nanosecondsSince1970: 1_800_000_000_000_000_000)
        let (authority, _) = try ClusterCertificateAuthority.make(for: cluster, at: now)
        let (request, _) = try SigningRequest.make()
        let issued = try authority.issue(for: request, to: 3, at: now, life: .seconds(300))
        let age = try CertificateRenewalTimes(certificate: issued.pem)
        let seconds = { (time: WallTime) in
            (time.nanosecondsSince1970 - now.nanosecondsSince1970) / 1_000_000_000
        }
        #expect(seconds(age.renewal) == 200)
        #expect(seconds(age.end) == 300)
        #expect(!age.isDue(at: now) && age.isDue(at: age.renewal))
        #expect(age.isGood(at: age.end))
    }

    @Test func `a certificate from a clock that was ahead is due for renewal, and not valid yet`()
        throws
    {
        let cluster = ClusterID(high: 1, low: 2)
        let day: Int64 = 86_400_000_000_000
        let now = WallTime(nanosecondsSince1970: 1_800_000_000_000_000_000)
        let ahead = WallTime(nanosecondsSince1970: now.nanosecondsSince1970 + 30 * day)
        let (authority, _) = try ClusterCertificateAuthority.make(for: cluster, at: now)
        let (request, _) = try SigningRequest.make()
        let age = try CertificateRenewalTimes(
            certificate: authority.issue(for: request, to: 3, at: ahead).pem)
        #expect(age.isDue(at: now) && !age.isGood(at: now))
        #expect(!age.isDue(at: ahead) && age.isGood(at: ahead))
    }

    @Test func `a certificate request for an existing key contains that key`() throws {
        let (request, key) = try SigningRequest.make()
        #expect(try SigningRequest(key: key).keyHash == request.keyHash)
    }
}
