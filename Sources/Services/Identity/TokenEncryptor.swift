package import Crypto
internal import KeyValue
package import World

/// Encrypts and authenticates small values that pass through untrusted hands, such as cursors.
///
/// A sealed value is a 16-byte salt, a 16-byte tag and the ciphertext. Each value has its own
/// AES-GCM key, which is derived from the salt and the context. So the value opens only in the same
/// context, and one long-lived key can seal any number of values.
package struct TokenEncryptor: Sendable {
    private let key: SecretBytes
    private let random: any RandomSource

    private static let saltByteCount = 16
    private static var nonce: Nonce { Nonce(prefix: 0, counter: 0) }

    package init(key: SecretBytes, random: any RandomSource) {
        self.key = key
        self.random = random
    }

    package func seal(_ plaintext: [UInt8], context: [UInt8]) throws -> [UInt8] {
        let salt = random.bytes(count: Self.saltByteCount)
        var cipher = try cipher(salt: salt, context: context)
        var bytes = plaintext
        let tag: Tag
        do {
            var span = bytes.mutableSpan
            var raw = unsafe span.mutableBytes
            tag = cipher.seal(&raw, nonce: Self.nonce, header: RawSpan())
        }
        return salt + tag.withBytes { [UInt8](copying: $0) } + bytes
    }

    /// Returns nil if the value was changed, or sealed with another key or context.
    package func open(_ sealed: [UInt8], context: [UInt8]) throws -> [UInt8]? {
        let start = Self.saltByteCount + Tag.byteCount
        guard sealed.count >= start else { return nil }
        var cipher = try cipher(salt: Array(sealed[..<Self.saltByteCount]), context: context)
        let tag = Tag(bytes: .init { sealed[Self.saltByteCount + $0] })
        var bytes = Array(sealed[start...])
        do {
            var span = bytes.mutableSpan
            var raw = unsafe span.mutableBytes
            try cipher.open(&raw, tag: tag, nonce: Self.nonce, header: RawSpan())
        } catch { return nil }
        return bytes
    }

    /// A number that identifies the encryption key without revealing anything about it.
    package var fingerprint: UInt64 {
        let digest = code(of: [Array("fingerprint".utf8)])
        return (0..<8).reduce(0) { $0 << 8 | UInt64(digest.bytes[$1]) }
    }

    /// Computes a message authentication code for a list of byte strings.
    func code(of parts: [[UInt8]]) -> Digest {
        let bytes = lengthPrefixed(parts)
        var hmac = HMAC(key: key)
        return unsafe hmac.code(of: bytes.span.bytes)
    }

    private func cipher(salt: [UInt8], context: [UInt8]) throws -> AESGCM {
        let derived = code(of: [Array("seal".utf8), salt, context])
        return try AESGCM(key: derived.withBytes { SecretBytes(copying: $0) })
    }
}

/// Joins byte strings so that different lists never give the same bytes.
package func lengthPrefixed(_ parts: [[UInt8]]) -> [UInt8] {
    var bytes: [UInt8] = []
    for part in parts { bytes += [UInt8](fixed: UInt64(part.count)) + part }
    return bytes
}

extension RandomSource {
    package func bytes(count: Int) -> [UInt8] {
        var bytes: [UInt8] = []
        while bytes.count < count { bytes.append(fixed: next()) }
        return Array(bytes[..<count])
    }
}
