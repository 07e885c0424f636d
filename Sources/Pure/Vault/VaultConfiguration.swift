internal import Coding
internal import Crypto
internal import JSON

/// `vault.cryptomator`, a JSON Web Token that is signed with the vault's keys.
package struct VaultConfiguration: Equatable, Sendable {
    package static let name = "vault.cryptomator"
    private static let keyID = "masterkeyfile:" + MasterkeyFile.name
    private static let defaultThreshold = 220

    package let id: String
    /// An encrypted name with more characters is shortened.
    package let shorteningThreshold: Int

    /// Makes the configuration of a new vault.
    package init() throws { (id, shorteningThreshold) = (try randomUUID(), Self.defaultThreshold) }

    /// Reads a file, and verifies its signature.
    package init(_ content: [UInt8], key: VaultKey) throws {
        let token = try Token(content)
        let code = key.both.code(of: token.signed)
        guard token.signature.count == Digest.byteCount,
            code.isEqual(inConstantTimeTo: Digest(array: token.signature))
        else { throw VaultError.damaged("\(Self.name) isn't signed with the vault's key") }
        let threshold = token.claims["shorteningThreshold"]?.integer ?? Self.defaultThreshold
        guard let id = token.claims["jti"]?.string, threshold >= 36 else { throw Token.malformed }
        (self.id, shorteningThreshold) = (id, threshold)
    }

    /// Refuses an unsupported vault, which needs no key.
    package static func checkFormat(of content: [UInt8]) throws { _ = try Token(content) }

    package func content(signedWith key: VaultKey) -> [UInt8] {
        let header = object([
            ("kid", .string(Self.keyID)), ("typ", .string("JWT")), ("alg", .string("HS256")),
        ])
        let claims = object([
            ("format", number(8)), ("shorteningThreshold", number(shorteningThreshold)),
            ("jti", .string(id)), ("cipherCombo", .string("SIV_GCM")),
        ])
        let parts = [header, claims].map { Base64URL.encode(Array($0.text.utf8)) }
        let signed = Array(parts.joined(separator: ".").utf8)
        return signed + Array(("." + Base64URL.encode(key.both.code(of: signed).array)).utf8)
    }

    /// A token of a supported format, whose signature isn't verified yet.
    private struct Token {
        static let malformed = VaultError.damaged("\(name) is malformed")

        let signed: [UInt8]
        let claims: JSONValue
        let signature: [UInt8]

        init(_ content: [UInt8]) throws {
            let parts = content.split(
                separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
            // Some programs pad the parts, or end the file with a line break.
            let decoded = parts.compactMap { part in
                let letters = part.prefix { !"=\r\n".utf8.contains($0) }
                return Base64URL.decode(String(decoding: letters, as: UTF8.self))
            }
            guard parts.count == 3, decoded.count == 3,
                let header = try? JSONValue(parsing: decoded[0], limits: .vaultFile),
                let claims = try? JSONValue(parsing: decoded[1], limits: .vaultFile)
            else { throw Self.malformed }
            for (what, found, expected) in [
                ("signature", header["alg"]?.string, "HS256"),
                ("key source", header["kid"]?.string, keyID),
                ("format", claims["format"]?.integer.map { "\($0)" }, "8"),
                ("cipher", claims["cipherCombo"]?.string, "SIV_GCM"),
            ] where found != expected {
                throw VaultError.unsupported("the \(what) \"\((found ?? "").prefix(80))\"")
            }
            signed = Array(content[..<parts[1].endIndex])
            self.claims = claims
            signature = decoded[2]
        }
    }
}
