internal import Coding
internal import Crypto
internal import Vault

/// Recognises the account's password, so that it is never chosen as a vault's passphrase. The
/// server sees the password at each login.
///
/// Only 16 bits of a salted scrypt hash are kept. Countless texts match them, so a stolen login
/// file doesn't reveal the password.
package struct PasswordCheck: Sendable {
    private static let saltByteCount = 16

    /// The salt and the hash, in Base64.
    let text: String

    init(text: String) { self.text = text }

    package init(of password: String) throws {
        try self.init(password, salt: Random.bytes(count: Self.saltByteCount))
    }

    private init(_ password: String, salt: [UInt8]) throws {
        text = try Base64.encode(salt + MasterkeyFile.derivedKey(from: password, salt: salt)[..<2])
    }

    package func matches(_ passphrase: String) throws -> Bool {
        let salt = (Base64.decode(text) ?? []).prefix(Self.saltByteCount)
        return try Self(passphrase, salt: Array(salt)).text == text
    }
}
