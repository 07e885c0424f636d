internal import Coding
package import Crypto
internal import World

/// Compresses and encrypts objects for a store that isn't trusted.
///
///     version (1) | salt (32) | tag (16) | AES-256-GCM(zstd frame)
///
/// Each object has its own key, HKDF(the store's key, salt), so its nonce is zero. Its name is the
/// associated data, so objects can't be swapped.
package struct ObjectSealer: Sendable {
    package static let saltByteCount = 32

    private static let version: UInt8 = 1
    private static let tagOffset = 1 + saltByteCount
    private static let headerByteCount = tagOffset + Tag.byteCount

    private let key: SecretBytes
    private let purpose: String

    package init(key: SecretBytes, purpose: String) {
        self.key = key
        self.purpose = purpose
    }

    /// The salt must be random.
    package func seal(_ content: RawSpan, as name: String, salt: [UInt8]) throws -> [UInt8] {
        precondition(salt.count == Self.saltByteCount)
        var compressor = try Compressor(level: 1)
        var frame = compressor.compress(content)
        var cipher = try cipher(salt: salt)
        let header = Array(name.utf8)
        var span = frame.mutableSpan
        var bytes = unsafe span.mutableBytes
        let tag = cipher.seal(
            &bytes, nonce: Nonce(prefix: 0, counter: 0), header: RawSpan(_elements: header.span))
        return [Self.version] + salt + (0..<Tag.byteCount).map { tag.bytes[$0] } + frame
    }

    /// Returns nil if the object is damaged, has another name, or exceeds the limit.
    package func open(_ sealed: [UInt8], as name: String, byteCountMax: Int) -> [UInt8]? {
        guard sealed.count > Self.headerByteCount, sealed[0] == Self.version else { return nil }
        var frame = Array(sealed[Self.headerByteCount...])
        let header = Array(name.utf8)
        do {
            var cipher = try cipher(salt: Array(sealed[1..<Self.tagOffset]))
            var span = frame.mutableSpan
            var bytes = unsafe span.mutableBytes
            try cipher.open(
                &bytes, tag: Tag(bytes: .init { sealed[Self.tagOffset + $0] }),
                nonce: Nonce(prefix: 0, counter: 0), header: RawSpan(_elements: header.span))
        } catch { return nil }
        var decompressor = Decompressor()
        return try? decompressor.decompress(
            RawSpan(_elements: frame.span), byteCountMax: byteCountMax)
    }

    private func cipher(salt: [UInt8]) throws(CryptoError) -> AESGCM {
        try AESGCM(key: HKDF.deriveKey(from: key, salt: salt, info: Array(purpose.utf8)))
    }
}
