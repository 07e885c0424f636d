import Glibc
import World

internal import COpenSSL
@testable import Crypto

/// Why a certificate was refused, with its subject.
enum CertificateRejection: Error, Hashable, Sendable, CustomStringConvertible {
    case expired(subject: String, ValidityPeriod)
    case notYetValid(subject: String, ValidityPeriod)
    /// No chain leads from the certificate to a trusted authority. `reason` comes from OpenSSL.
    case untrusted(subject: String, issuer: String, reason: String)
    /// The certificate is for another purpose, such as a client's certificate that a server
    /// presents.
    case wrongPurpose(subject: String, reason: String)
    case noNodeIdentity(subject: String)
    /// The certificate names a node of cluster `found`, but our cluster is `expected`.
    case otherCluster(subject: String, found: String, expected: String)
    /// The certificate has a bad signature, bad extensions or a weak key.
    case invalid(subject: String, reason: String)

    var description: String {
        switch self {
        case .expired(let subject, let validity):
            """
            the certificate of “\(subject)” expired at \(validity.to.date); \
            renew it, or correct this machine's clock
            """
        case .notYetValid(let subject, let validity):
            """
            the certificate of “\(subject)” is valid only from \(validity.from.date); \
            wait, or correct this machine's clock
            """
        case .untrusted(let subject, let issuer, let reason):
            """
            the certificate of “\(subject)” is signed by “\(issuer)”, which is not an authority \
            of this cluster (\(reason)); have this cluster sign it
            """
        case .wrongPurpose(let subject, let reason):
            "the certificate of “\(subject)” is not valid for this purpose (\(reason))"
        case .noNodeIdentity(let subject):
            """
            the certificate of “\(subject)” does not name one node (cairn://<cluster>/node/<node>); \
            only nodes may connect here
            """
        case .otherCluster(let subject, let found, let expected):
            "the certificate of “\(subject)” belongs to cluster \(found), this is \(expected)"
        case .invalid(let subject, let reason):
            "the certificate of “\(subject)” is invalid: \(reason)"
        }
    }
}

/// Verifies certificates with OpenSSL against trusted authorities, without a TLS handshake.
///
/// `@unchecked Sendable` because the store is not changed after `init` and OpenSSL locks what it
/// caches inside.
@safe final class TrustAnchors: @unchecked Sendable {
    enum CertificateUsage: Sendable {
        case client
        case server
    }

    /// The limit on intermediate certificates in a chain. Our own chains have none.
    private static let intermediateCountMax: Int32 = 4

    private let store: OpaquePointer

    init(_ authorities: [Certificate]) throws(CryptoError) {
        unsafe store = try unsafe attempt("create a certificate store") { unsafe X509_STORE_new() }
        for authority in authorities {
            guard authority.isAuthority else {
                throw .mismatch("the certificate of “\(authority.subject)” is not a CA certificate")
            }
            try attempt("trust “\(authority.subject)”") {
                unsafe X509_STORE_add_cert(store, authority.handle)
            }
        }
    }

    deinit { unsafe X509_STORE_free(store) }

    /// Throws unless a chain that is valid at `now` leads from the certificate to a trusted
    /// authority.
    func verify(
        _ certificate: Certificate, intermediates: [Certificate] = [], for use: CertificateUsage,
        at now: WallTime
    ) throws(CertificateRejection) {
        OpenSSLErrorQueue.clear()
        defer { OpenSSLErrorQueue.clear() }
        let subject = certificate.subject
        guard let context = unsafe X509_STORE_CTX_new(), let chain = unsafe OPENSSL_sk_new_null()
        else { throw .invalid(subject: subject, reason: "out of memory") }
        defer {
            unsafe X509_STORE_CTX_free(context)
            unsafe OPENSSL_sk_free(chain)
        }
        for intermediate in intermediates {
            unsafe OPENSSL_sk_push(chain, UnsafeRawPointer(intermediate.handle))
        }
        let purpose = use == .client ? X509_PURPOSE_SSL_CLIENT : X509_PURPOSE_SSL_SERVER
        guard unsafe X509_STORE_CTX_init(context, store, certificate.handle, chain) == 1,
            unsafe X509_STORE_CTX_set_purpose(context, purpose) == 1
        else { throw .invalid(subject: subject, reason: OpenSSLErrorQueue.drain()) }
        let parameters = unsafe X509_STORE_CTX_get0_param(context)
        unsafe X509_VERIFY_PARAM_set_time(parameters, now.seconds)
        unsafe X509_VERIFY_PARAM_set_depth(parameters, TrustAnchors.intermediateCountMax)
        // Security level 2 (112 bits) rejects SHA-1 signatures and RSA keys under 2048 bits.
        unsafe X509_VERIFY_PARAM_set_auth_level(parameters, 2)
        if unsafe X509_verify_cert(context) == 1 { return }
        throw unsafe TrustAnchors.refusal(context, of: certificate)
    }

    /// Verifies the certificate of a peer in this cluster, and returns the node's identity.
    func verifyNode(
        _ certificate: Certificate, intermediates: [Certificate] = [], clusterID: String,
        for use: CertificateUsage, at now: WallTime
    ) throws(CertificateRejection) -> NodeIdentity {
        let identity = certificate.nodeIdentity
        // Check the cluster before the signature, although the claim is unproven. Another cluster's
        // certificate would fail both checks, and the cluster's id is more helpful in the log.
        if let identity, identity.clusterID != clusterID {
            throw .otherCluster(
                subject: certificate.subject, found: identity.clusterID, expected: clusterID)
        }
        try verify(certificate, intermediates: intermediates, for: use, at: now)
        guard let identity else { throw .noNodeIdentity(subject: certificate.subject) }
        return identity
    }

    private static func refusal(
        _ context: OpaquePointer, of certificate: Certificate
    ) -> CertificateRejection {
        let code = unsafe X509_STORE_CTX_get_error(context)
        let reason =
            unsafe X509_verify_cert_error_string(Int(code)).map {
                unsafe String(cString: $0)
            } ?? "error \(code)"
        var culprit = certificate
        if let current = unsafe X509_STORE_CTX_get_current_cert(context),
            unsafe X509_up_ref(current) == 1, let found = try? unsafe Certificate(adopting: current)
        {
            culprit = found
        }
        switch code {
        case X509_V_ERR_CERT_HAS_EXPIRED:
            return .expired(subject: culprit.subject, culprit.validity)
        case X509_V_ERR_CERT_NOT_YET_VALID:
            return .notYetValid(subject: culprit.subject, culprit.validity)
        case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT, X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY,
            X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT, X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN,
            X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE, X509_V_ERR_CERT_SIGNATURE_FAILURE:
            return .untrusted(subject: culprit.subject, issuer: culprit.issuer, reason: reason)
        case X509_V_ERR_INVALID_PURPOSE, X509_V_ERR_INVALID_CA, X509_V_ERR_KEYUSAGE_NO_CERTSIGN:
            return .wrongPurpose(subject: culprit.subject, reason: reason)
        default:
            return .invalid(subject: culprit.subject, reason: reason)
        }
    }
}

extension WallTime {
    /// The date in readable form: `2026-11-21T07:29:36Z`.
    var date: String {
        var (seconds, parts) = unsafe (self.seconds, tm())
        unsafe gmtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 32)
        let count = unsafe strftime(&text, text.count, "%Y-%m-%dT%H:%M:%SZ", &parts)
        return String(decoding: text[..<count].map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }
}
