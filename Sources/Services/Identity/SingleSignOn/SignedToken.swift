internal import Coding
internal import Crypto
internal import JSON
internal import Schema

/// A JSON Web Token (RFC 7519) from the identity provider. Only `claims` reveals its content.
struct SignedToken {
    /// How far the provider's clock may differ from ours, in seconds.
    static let clockSkew = 60
    /// A token arrives right after it was issued. An older one is refused, whatever its expiry.
    static let ageMax = 600

    /// The header and the payload, as they were signed.
    let message: [UInt8]
    private let keyID: String?
    private let algorithm: PublicKey.Algorithm
    private let payload: JSONValue
    private let signature: [UInt8]

    init(_ text: String) throws {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        let decoded = parts.compactMap { Base64URL.decode($0) }
        guard parts.count == 3, decoded.count == 3, let header = JSONValue(untrusted: decoded[0]),
            let payload = JSONValue(untrusted: decoded[1]), header["crit"] == nil
        else { throw Self.refusal("it is malformed or encrypted") }
        guard let algorithm = PublicKey.Algorithm(rawValue: header["alg"]?.string ?? "") else {
            throw Self.refusal("it isn't signed with RS256 or ES256")
        }
        self.algorithm = algorithm
        self.payload = payload
        keyID = header["kid"]?.string
        message = Array("\(parts[0]).\(parts[1])".utf8)
        signature = decoded[2]
    }

    func isSigned(byOneOf keys: [SigningKey]) -> Bool {
        keys.contains {
            (keyID == nil || $0.id == keyID) && $0.key.algorithm == algorithm
                && $0.key.verifies(tokenSignature: signature, of: message)
        }
    }

    /// Makes the checks that ID tokens and logout tokens share. `now` is in seconds since 1970.
    func claims(from provider: IdentityProviderRow, keys: [SigningKey], now: Int) throws
        -> JSONValue
    {
        guard isSigned(byOneOf: keys) else { throw Self.refusal("its signature is wrong") }
        guard payload["iss"]?.string == provider.issuer else {
            throw Self.refusal("it is from another issuer")
        }
        let audience = payload["aud"]?.strings ?? []
        let party = payload["azp"]?.strings ?? audience
        guard audience.contains(provider.client), party == [provider.client] else {
            throw Self.refusal("it is meant for another client")
        }
        let (earliest, latest) = (now - Self.clockSkew, now + Self.clockSkew)
        guard let issued = payload["iat"]?.seconds, issued > now - Self.ageMax, issued <= latest,
            payload["exp"].map({ $0.seconds ?? 0 > earliest }) ?? true,
            payload["nbf"].map({ $0.seconds ?? .max <= latest }) ?? true
        else { throw Self.refusal("it has expired, or a clock is wrong") }
        return payload
    }

    static func refusal(_ reason: String) -> ServiceError {
        ServiceError(
            .invalid, "bad_provider_token", "the identity provider's token was refused: \(reason)")
    }
}

/// A JSON Web Key (RFC 7517) with which the provider signs.
struct SigningKey: Sendable {
    let id: String?
    let key: PublicKey

    /// Returns nil for a key of another use, type or strength.
    init?(_ json: JSONValue) {
        func bytes(_ name: String) -> [UInt8] { Base64URL.decode(json[name]?.string ?? "") ?? [] }
        // Some providers drop a coordinate's leading zeros, and others add one.
        func coordinate(_ name: String) -> [UInt8] {
            ([UInt8](repeating: 0, count: 32) + bytes(name)).suffix(32)
        }
        let key: PublicKey? =
            switch (json["kty"]?.string, json["crv"]?.string) {
            case ("RSA", _): try? PublicKey(rsaModulus: bytes("n"), exponent: bytes("e"))
            case ("EC", "P-256"): try? PublicKey(p256Point: [4] + coordinate("x") + coordinate("y"))
            default: nil
            }
        guard let key, key.algorithm != nil, json["use"]?.string ?? "sig" == "sig" else {
            return nil
        }
        self.key = key
        id = json["kid"]?.string
    }
}

extension JSONValue {
    init?(untrusted bytes: [UInt8]) {
        let limits = JSONLimits(
            byteCountMax: 1 << 20, depthMax: 16, valueCountMax: 10_000, limitsMarks: true)
        try? self.init(parsing: bytes, limits: limits)
    }

    /// The values of a claim that is one string or a list of them.
    var strings: [String] { string.map { [$0] } ?? items.compactMap(\.string) }

    /// The value of a claim that is a time. It may have a fraction.
    var seconds: Int? {
        guard case .number(let number) = content else { return nil }
        return Double(number.text).flatMap { Int(exactly: $0.rounded(.down)) }
    }
}
