internal import Crypto
package import Schema

/// The public half of an S3 access key: `CK` followed by 24 letters and digits. The cluster stores
/// only its hash.
package struct AccessKeyID: Sendable {
    private static let prefix = "CK"
    private static let randomByteCount = 15
    private static let byteCount = 26

    package let text: String

    package static func draw(from random: RandomBytes) throws -> AccessKeyID {
        AccessKeyID(unchecked: prefix + OneTimeCode.text(of: try random(randomByteCount)))
    }

    /// Returns nil if the text doesn't have the form of an id.
    package init?(_ text: String) {
        guard text.utf8.count == Self.byteCount, text.utf8.starts(with: Self.prefix.utf8) else {
            return nil
        }
        self.text = text
    }

    private init(unchecked text: String) { self.text = text }

    /// The hashed bytes begin with one that UTF-8 never has. So no bearer token has this hash.
    package var hash: FixedBytes<32> {
        let bytes = [0xff] + text.utf8
        return FixedBytes(bytes: unsafe SHA256.digest(of: bytes.span.bytes).bytes)
    }
}
