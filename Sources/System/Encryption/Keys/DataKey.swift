package import Crypto

/// The public name of a data key or an unlock key.
package struct KeyID: Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt64

    package init(rawValue: UInt64) {
        self.rawValue = rawValue
    }

    /// Parses the 16 hexadecimal digits of `description`.
    package init?(_ text: String) {
        guard text.utf8.count == 16, let number = UInt64(text, radix: 16) else { return nil }
        rawValue = number
    }

    /// An id is derived from its key, so an equal id proves that the key is right.
    init(of secret: SecretBytes) {
        let bytes = HKDF.deriveKey(from: secret, info: Array("cairn key id".utf8), byteCount: 8)
        rawValue = bytes.withBytes { [UInt8](copying: $0) }.integer(at: 0)
    }

    package var description: String { hexDigits(rawValue) }
}

/// The key from which the keys of files are derived.
package struct DataKey: Sendable {
    package static let byteCount = 32

    package let id: KeyID
    package let secret: SecretBytes

    package init(_ secret: SecretBytes) {
        precondition(secret.byteCount == Self.byteCount)
        id = KeyID(of: secret)
        self.secret = secret
    }

    package static func random() throws(CryptoError) -> DataKey {
        DataKey(try .random(byteCount: byteCount))
    }
}

/// The content of an unlocked keyring.
package struct DataKeys: Sendable {
    /// The key of new files.
    package let current: DataKey
    /// The keys that were renewed, and that some files may still use.
    package let older: [DataKey]

    package init(current: DataKey, older: [DataKey] = []) {
        self.current = current
        self.older = older
    }

    package var all: [DataKey] { [current] + older }

    package subscript(id: KeyID) -> DataKey? { all.first { $0.id == id } }
}
