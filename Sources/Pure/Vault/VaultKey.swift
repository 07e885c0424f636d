internal import Crypto

/// The two master keys of a vault in Cryptomator's format 8, which is specified at
/// https://docs.cryptomator.org/security/vault/.
package struct VaultKey: Sendable {
    package static let byteCount = 64

    /// The encryption key, and then the MAC key.
    let both: SecretBytes
    let encryption: SecretBytes
    let authentication: SecretBytes
    let siv: AESSIV

    package init(bytes: [UInt8]) throws {
        guard bytes.count == Self.byteCount else {
            throw VaultError.damaged("the key has a wrong length")
        }
        let (first, second) = (Array(bytes[..<32]), Array(bytes[32...]))
        both = SecretBytes(bytes)
        encryption = SecretBytes(first)
        authentication = SecretBytes(second)
        siv = try AESSIV(key: SecretBytes(second + first))
    }

    package static func random() throws -> VaultKey {
        try VaultKey(bytes: Random.bytes(count: byteCount))
    }

    package var bytes: [UInt8] { both.array }

    /// Hex digits that identify the key without revealing it.
    package var fingerprint: String { both.code(of: Array("cairn vault fingerprint".utf8)).hex }
}

extension SecretBytes {
    convenience init(_ bytes: [UInt8]) { self.init(copying: RawSpan(_elements: bytes.span)) }

    var array: [UInt8] {
        withBytes { bytes in unsafe bytes.withUnsafeBytes { unsafe [UInt8]($0) } }
    }

    /// Returns the HMAC-SHA-256 of a message under this key.
    func code(of message: [UInt8]) -> Digest {
        var hmac = HMAC(key: self)
        return hmac.code(of: RawSpan(_elements: message.span))
    }
}

/// Returns a random UUID (version 4), which identifies a vault or one of its folders.
package func randomUUID() throws -> String {
    var bytes = try Random.bytes(count: 16)
    bytes[6] = bytes[6] & 0x0f | 0x40
    bytes[8] = bytes[8] & 0x3f | 0x80
    return [0..<4, 4..<6, 6..<8, 8..<10, 10..<16].map { range in
        bytes[range].map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    }.joined(separator: "-")
}
