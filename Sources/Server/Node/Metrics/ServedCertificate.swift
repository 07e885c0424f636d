internal import Cluster
package import World

/// The state of the certificate with which a node serves HTTPS.
package struct ServedCertificate: Sendable {
    private let times: CertificateRenewalTimes
    /// False if the cluster's CA has signed it.
    package let isOperators: Bool
    /// Why its successor can't be used.
    package var failure: String?

    package init(chain: String, isOperators: Bool) throws {
        times = try CertificateRenewalTimes(certificate: chain)
        self.isOperators = isOperators
    }

    package func isDue(at date: WallTime) -> Bool { times.isDue(at: date) }

    func timeLeft(at date: WallTime) -> Duration {
        .nanoseconds(times.end.nanosecondsSince1970 - date.nanosecondsSince1970)
    }

    func problem(at date: WallTime) -> String? {
        if let failure {
            return "the HTTPS certificate can't be replaced, and the previous one stays in use: "
                + failure
        }
        // ACME clients renew when a third of the lifetime is left, which may be only two days.
        let life = timeLeft(at: times.begin)
        guard date < times.begin || timeLeft(at: date) < min(life / 5, .seconds(14 * 86_400))
        else { return nil }
        return "the HTTPS certificate is valid only from \(times.begin.text) to \(times.end.text); "
            + (isOperators ? "renew the file of --client-tls-certificate" : "check the clock")
    }
}
