import APIModel
import Administration
import Coding
import Crypto
import Identity
import Schema
import World

/// An identity provider that returns whatever ID token a test gives it.
///
/// `@unchecked Sendable`, because the object is only used on the test's thread.
final class FakeProvider: @unchecked Sendable {
    var issuer = "https://idp.example"
    /// The number of the key that the provider publishes.
    var key: UInt8 = 1
    var idToken = ""
    /// The answer of the UserInfo endpoint. Without one, the provider issues no access token.
    var userInfo: [String: String]?
    var isDown = false
    private(set) var keyRequestCount = 0
    private(set) var tokenRequest = ""

    static func key(_ number: UInt8) throws -> PrivateKey {
        try PrivateKey(p256Scalar: [UInt8](repeating: number, count: 32))
    }

    /// Each value is JSON with single quotes. An empty one leaves its member out.
    static func json(_ members: [String: String]) -> [UInt8] {
        let text = members.filter { $1 != "" }.map { "'\($0)':\($1)" }.sorted().joined(
            separator: ",")
        return "{\(text)}".utf8.map { $0 == UInt8(ascii: "'") ? UInt8(ascii: "\"") : $0 }
    }

    /// The changes `alg` and `key` forge the header and the signature. The others replace claims.
    func token(_ changes: [String: String], at time: WallTime) throws -> String {
        let now = Int(time.stored / 1_000_000_000)
        var claims = [
            "iss": "'\(issuer)'", "aud": "'cairn'", "sub": "'s1'", "iat": "0", "exp": "300",
            "preferred_username": "'carla'",
        ].merging(changes) { $1 }
        for name in ["iat", "exp", "nbf", "auth_time"] {
            if let offset = Int(claims[name] ?? "") { claims[name] = "\(now + offset)" }
        }
        let message = [["alg": changes["alg"] ?? "'ES256'"], claims]
            .map { Base64URL.encode(Self.json($0)) }.joined(separator: ".")
        let signer = try Self.key(UInt8(changes["key"] ?? "") ?? key)
        return "\(message).\(Base64URL.encode(try signer.signES256(Array(message.utf8))))"
    }

    func answer(_ url: String, _ body: [UInt8]?) throws -> (status: Int, body: [UInt8]) {
        if isDown { throw CancellationError() }
        if let body {
            tokenRequest = String(decoding: body, as: UTF8.self)
            let access = userInfo == nil ? "" : "'access'"
            return (200, Self.json(["id_token": "'\(idToken)'", "access_token": access]))
        }
        if url.hasSuffix("/user"), let userInfo { return (200, Self.json(userInfo)) }
        guard url.hasSuffix("/keys") else {
            let paths = [
                "issuer": "", "jwks_uri": "/keys", "authorization_endpoint": "/auth",
                "token_endpoint": "/token", "userinfo_endpoint": "/user",
            ]
            return (200, Self.json(paths.mapValues { "'\(issuer)\($0)'" }))
        }
        keyRequestCount += 1
        let point = try Self.key(key).p256Point()
        let (x, y) = (Base64URL.encode(Array(point[1...32])), Base64URL.encode(Array(point[33...])))
        return (200, Self.json(["keys": "[{'kty':'EC','crv':'P-256','x':'\(x)','y':'\(y)'}]"]))
    }
}

extension VirtualGateway {
    static let guest = Caller(guestFrom: "192.0.2.1")

    /// A cluster at https://cairn.example that trusts `provider`.
    static func withProvider() throws -> VirtualGateway {
        let gateway = try VirtualGateway()
        try gateway.set("cluster.url", SettingValue(text: "https://cairn.example"))
        try gateway.trustProvider()
        return gateway
    }

    func trustProvider(secret: String? = "secret") throws {
        var settings = API.SetIdentityProvider { $0.secret = secret }
        (settings.issuer, settings.client) = (provider.issuer, "cairn")
        (settings.groupsClaim, settings.administratorGroup) = ("groups", "admins")
        try perform(settings, for: logIn("root").caller)
    }

    func set(_ name: String, _ value: SettingValue) throws {
        try command(.putSetting(PutSetting(name: name, value: value)))
    }

    func caller(_ token: String?) throws -> Caller { try run { try await $0.admit(token ?? "") } }

    func works(_ token: String?) -> Bool { (try? caller(token)) != nil }

    func hasRecentLogin(_ token: String?) throws -> Bool {
        let caller = try caller(token)
        return try refusal { try await $0.requireRecentLogin(of: caller) } == nil
    }
}

/// The code of the error, or nil if the call succeeds.
func errorCode<Value>(_ call: () throws -> Value) -> String? { Result { try call() }.code }
