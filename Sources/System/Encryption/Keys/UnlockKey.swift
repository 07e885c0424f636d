internal import Crypto

/// The key that an operator keeps, and that opens a `Keyring`. It is always random, so it needs no
/// slow password hash.
package struct UnlockKey: Sendable {
    private static let prefix = "cairn-key-1-"

    package let id: KeyID
    let secret: SecretBytes

    private init(_ secret: SecretBytes) {
        id = KeyID(of: secret)
        self.secret = secret
    }

    package static func random() throws(KeyError) -> UnlockKey {
        UnlockKey(try KeyError.catching { () throws(CryptoError) in try .random(byteCount: 32) })
    }

    /// Parses a key file. Letter case, white space and lines that start with `#` are ignored.
    package init(text: String) throws(KeyError) {
        let line = text.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("#") }.joined()
            .filter { !$0.isWhitespace }.lowercased()
        guard line.hasPrefix(Self.prefix) else { throw .notAnUnlockKey }
        let parts = line.dropFirst(Self.prefix.count).split(separator: "-")
        guard parts.count == 2, let bytes = Digest(hex: String(parts[0])),
            hexDigits(bytes.array.checksum) == parts[1]
        else { throw .mistypedUnlockKey }
        self.init(bytes.withBytes { SecretBytes(copying: $0) })
    }

    /// The content of a key file. It is secret.
    package var text: String {
        let bytes = secret.withBytes { [UInt8](copying: $0) }
        return "\(Self.prefix)\(Digest(array: bytes).hex)-\(hexDigits(bytes.checksum))\n"
    }
}
