internal import Coding

/// A token, encoded as one word that is easy to copy. The CA's fingerprint in it authenticates the
/// cluster to the holder, and a random secret authenticates the holder to the cluster.
///
///     cairn-admin-BASE64URL     for an administrator's account
///     cairn-join-BASE64URL      for nodes that join
///
///     0   32   SHA-256 of the CA's certificate in DER
///     32   8   account, big-endian; 0 in a join token
///     40  32   secret
///     72   4   CRC-32C of the preceding bytes, big-endian: tells a typo from a wrong token
package struct AccessToken: Equatable, Sendable {
    package enum Kind: String, Sendable {
        case admin
        case join
    }

    package static let secretByteCount = 32
    private static let fingerprintByteCount = 32
    private static let byteCount = 76

    package let kind: Kind
    package let authority: [UInt8]
    package let account: UInt64
    package let secret: [UInt8]

    package init(_ kind: Kind, authority: [UInt8], account: UInt64 = 0, secret: [UInt8]) {
        precondition(
            authority.count == Self.fingerprintByteCount && secret.count == Self.secretByteCount)
        self.kind = kind
        self.authority = authority
        self.account = account
        self.secret = secret
    }

    /// The reason why a text isn't a valid token.
    package struct Malformed: Error, CustomStringConvertible {
        package let description: String
    }

    package init(parsing text: String) throws(Malformed) {
        let parts = text.split(separator: "-", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0] == "cairn", let kind = Kind(rawValue: String(parts[1]))
        else {
            throw Malformed(
                description: "not a token: tokens begin with cairn-admin- (from `cairn init`) "
                    + "or cairn-join- (from `cairn admin join-token create`)")
        }
        guard let bytes = Base64URL.decode(parts[2]), bytes.count == Self.byteCount,
            Self.checksum(bytes.prefix(72)) == Array(bytes[72...])
        else {
            throw Malformed(
                description: "a part of this token is missing or was mistyped; copy it again")
        }
        self.init(
            kind, authority: Array(bytes[..<32]),
            account: bytes[32..<40].reduce(0) { $0 << 8 | UInt64($1) },
            secret: Array(bytes[40..<72]))
    }

    package var text: String {
        var bytes = authority
        for shift in stride(from: 56, through: 0, by: -8) {
            bytes.append(UInt8(truncatingIfNeeded: account >> UInt64(shift)))
        }
        bytes += secret
        bytes += Self.checksum(bytes[...])
        return "cairn-\(kind.rawValue)-\(Base64URL.encode(bytes))"
    }

    private static func checksum(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
        let sum = unsafe CRC32C.checksum(of: Array(bytes).span.bytes)
        return (0..<4).map { UInt8(truncatingIfNeeded: sum >> UInt32(24 - 8 * $0)) }
    }
}
