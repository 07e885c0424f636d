internal import Crypto

/// A certificate that a server presents. Nothing about it is verified.
package struct ServerCertificate {
    package let pem: String
    /// The certificate's SHA-256, as 64 lowercase hexadecimal digits.
    package let fingerprint: String

    /// Fetches the server's chain, from its own certificate up to the CA. Sends no request.
    package static func chain(of server: String) throws -> [ServerCertificate] {
        try HTTPConnection.unverifiedChain(of: server).map { pem in
            let certificate = try unsafe Certificate(pem: Array(pem.utf8).span.bytes)
            // Keep only the fingerprinted certificate, and drop any other text that the server
            // sent.
            return ServerCertificate(
                pem: try certificate.pem(), fingerprint: certificate.fingerprint.hex)
        }
    }

    /// Parses a SHA-256 fingerprint. Accepts the uppercase digits and the colons that browsers and
    /// OpenSSL show.
    package static func fingerprint(parsing text: String) -> String? {
        Digest(hex: text.lowercased().filter { $0 != ":" && $0 != " " })?.hex
    }
}
