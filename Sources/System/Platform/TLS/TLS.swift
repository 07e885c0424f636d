internal import COpenSSL
internal import Glibc
internal import Synchronization
package import World

/// Certificates and trust for TLS connections, replaceable while connections are open.
///
/// Both sides of a connection present a certificate signed by an authority in `authority`, and
/// speak TLS 1.3. There is no renegotiation and no session resumption: every connection checks the
/// peer's certificate again. So an expired certificate or a removed authority is rejected from the
/// next connection on.
///
/// Two configurations authenticate only the server: a listener for clients, which identify
/// themselves in other ways, and a client that knows only the fingerprint of the authority.
package final class TLS: Sendable {
    private let context: Mutex<TLSContext>

    /// Certificates must be valid at the date of `clock`.
    package init(
        _ credentials: TLSCredentials,
        clock: any Clock = SystemClock.shared
    ) throws(TLSError) {
        context = Mutex(
            try TLSContext(credentials, verifiesPeers: true, clock: clock))
    }

    /// Configures a listener that doesn't request client certificates. The chain should end with
    /// the authority, so that clients with only its fingerprint can check it.
    package init(forClients credentials: TLSCredentials, clock: any Clock = SystemClock.shared)
        throws(TLSError)
    {
        context = Mutex(
            try TLSContext(credentials, verifiesPeers: false, clock: clock))
    }

    /// Configures a client without a certificate. It trusts the authority in the server's chain
    /// whose certificate, in DER, has this SHA-256.
    package init(pinning fingerprint: [UInt8], clock: any Clock = SystemClock.shared)
        throws(TLSError)
    {
        context = Mutex(try TLSContext(pinning: fingerprint, clock: clock))
    }

    /// New connections use `credentials`; open ones stay as they are. An error leaves everything
    /// unchanged.
    package func reload(_ credentials: TLSCredentials) throws(TLSError) {
        let before = current
        let renewed = try TLSContext(
            credentials, verifiesPeers: before.verifiesPeers,
            clock: before.clock)
        context.withLock { $0 = renewed }
    }

    var current: TLSContext { context.withLock { $0 } }
}

/// Certificates and key as PEM text.
package struct TLSCredentials: Sendable {
    /// The trusted authorities. There are several while an authority is being replaced.
    package var authority: String
    /// Our own certificate, followed by any intermediate certificates.
    package var chain: String
    /// The key of our certificate, not encrypted.
    package var key: String
    /// Whether loading checks that peers that trust `authority` would accept `chain` today. Off
    /// when a node starts with a certificate that it must renew, and when a test plays an untrusted
    /// peer.
    package var areChecked = true

    package init(authority: String, chain: String, key: String) {
        self.authority = authority
        self.chain = chain
        self.key = key
    }
}

/// Why the certificates or the key can't be used. The current credentials stay in use.
package enum TLSError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The PEM text of the authority or the chain contains no certificate.
    case noCertificate(in: String)
    case badCertificate(in: String, reason: String)
    case badKey(reason: String)
    case keyOfAnotherCertificate
    /// No peer would accept our certificate.
    case notAcceptable(TrustFailure)
    case other(reason: String)

    package var description: String {
        switch self {
        case .noCertificate(let part):
            "no certificate in the \(part); expected PEM text (-----BEGIN CERTIFICATE-----)"
        case .badCertificate(let part, let reason):
            "a certificate in the \(part) cannot be used: \(reason)"
        case .badKey(let reason):
            "the key cannot be used: \(reason); expected a PEM key without a passphrase"
        case .keyOfAnotherCertificate:
            "the key does not belong to the certificate; provide a matching pair"
        case .notAcceptable(let failure):
            "no peer would accept our own certificate: \(failure.ownCertificateDescription); renew it"
        case .other(let reason): "TLS cannot be set up: \(reason)"
        }
    }
}

extension TrustFailure {
    fileprivate var ownCertificateDescription: String {
        switch self {
        case .noCertificate: "there is none"
        case .expired: "it has expired"
        case .notYetValid: "it is not valid yet; compare the clocks"
        case .otherAuthority(let reason): "the authority has not signed it (\(reason))"
        case .otherPeer(let expected, let shown): "it names \(shown), not \(expected)"
        case .invalid(let reason): reason
        }
    }
}
