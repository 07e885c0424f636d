internal import Coding
internal import Crypto
package import Schema

/// The secret of a session or an API token: `cairn_` followed by 43 characters. The cluster stores
/// only its SHA-256.
package struct BearerToken: Sendable {
    package static let prefix = "cairn_"
    package let text: String
    package let hash: FixedBytes<32>

    package static func draw(from random: RandomBytes) throws -> BearerToken {
        let secret = try random(32)
        return BearerToken(text: prefix + Base64URL.encode(secret))
    }

    /// Wraps any text as a token, without validation. An invalid token simply matches no account.
    package init(text: String) {
        self.text = text
        let digest = unsafe SHA256.digest(of: Array(text.utf8).span.bytes)
        hash = FixedBytes(bytes: digest.bytes)
    }

    /// The token with which a session began. After a refresh, a dot and a new secret follow it.
    package var first: BearerToken {
        BearerToken(
            text: String(decoding: text.utf8.prefix { $0 != UInt8(ascii: ".") }, as: UTF8.self))
    }

    package func refreshed(with secret: [UInt8]) -> BearerToken {
        BearerToken(text: "\(first.text).\(Base64URL.encode(secret))")
    }
}
