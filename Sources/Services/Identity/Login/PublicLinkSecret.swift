internal import Coding
internal import Crypto
internal import KeyValue
package import Schema
package import World

/// The secret at the end of a link's URL: 8 bytes that identify the drive, and 16 random bytes.
/// Its hash finds the link, whose row has the secret only in encrypted form.
package struct PublicLinkSecret: Sendable {
    package let text: String
    /// The drive that the text names, until a lookup finds that the link has moved.
    var drive: UInt64

    package var token: FixedBytes<32> {
        let digest = unsafe SHA256.digest(of: Array(text.utf8).span.bytes)
        return FixedBytes(bytes: digest.bytes)
    }

    init?(_ text: String) {
        guard let bytes = Base64URL.decode(text), bytes.count == 24 else { return nil }
        self.text = text
        drive = bytes[..<8].reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Generates the secret of a new public link.
    package init(for drive: UInt64, random: any RandomSource) {
        let start = (0..<8).map { UInt8(truncatingIfNeeded: drive >> (56 - 8 * UInt64($0))) }
        text = Base64URL.encode(start + random.bytes(count: 16))
        self.drive = drive
    }

    /// Returns the key that a guest presents after entering the correct password. The key is valid
    /// until the password changes, and can't be computed without the stored password hash.
    func key(forPassword stored: [UInt8]) -> String {
        let bytes = Array("cairn link \(text) ".utf8) + stored
        return unsafe SHA256.digest(of: bytes.span.bytes).description
    }
}

extension TokenEncryptor {
    package func seal(_ secret: PublicLinkSecret) throws -> [UInt8] {
        try seal(Array(secret.text.utf8), context: Self.context(ofLink: secret.token))
    }

    package func code(ofLink token: FixedBytes<32>, sealed: [UInt8]) throws -> String? {
        try open(sealed, context: Self.context(ofLink: token)).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    private static func context(ofLink token: FixedBytes<32>) -> [UInt8] {
        Array("link code".utf8) + [UInt8](token)
    }
}
