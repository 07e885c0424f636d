internal import Coding
internal import JSON
internal import Schema
internal import Synchronization
internal import World

/// Sends a request to the identity provider: a POST, or a GET if there is no body.
package typealias ProviderTransport =
    @Sendable (_ url: String, _ headers: [String], _ body: [UInt8]?) async throws -> (
        status: Int, body: [UInt8]
    )

/// A gateway's requests to the identity provider. Only logins make them, so sessions outlast the
/// provider's outage.
final class ProviderClient: Sendable {
    /// The provider's discovery document and keys.
    struct Metadata: Sendable {
        let issuer: String
        let authorizationURL: String
        let tokenURL: String
        let userInfoURL: String?
        let acceptsBasicAuthentication: Bool
        let keys: [SigningKey]
        let loaded: Instant
    }

    /// A key that the provider has withdrawn is trusted for at most this long.
    private static let cacheTime = Duration.seconds(10 * 60)
    private static let reloadInterval = Duration.seconds(60)

    private let transport: ProviderTransport
    private let clock: any Clock
    private let requests: FairShare
    private let cache = Mutex<Metadata?>(nil)
    private let lastReload = Mutex<(issuer: String, time: Instant)?>(nil)

    init(_ transport: @escaping ProviderTransport, clock: any Clock, on lane: any Lane) {
        self.transport = transport
        self.clock = clock
        requests = FairShare(
            "requests to the identity provider",
            .init(total: 32, perClient: 8, waitingPerClient: 32, waitTime: .seconds(5)), on: lane)
    }

    // MARK: Discovery

    func metadata(of issuer: String, for client: ClientID) async throws -> Metadata {
        if let known = cache.withLock({ $0 }), known.issuer == issuer,
            clock.now() - known.loaded < Self.cacheTime
        {
            return known
        }
        return try await load(issuer, for: client)
    }

    /// Returns the provider's keys. If none has signed the token, they may have been rotated.
    func keys(of issuer: String, toVerify token: SignedToken, for client: ClientID) async throws
        -> [SigningKey]
    {
        let keys = try await metadata(of: issuer, for: client).keys
        if token.isSigned(byOneOf: keys) { return keys }
        let now = clock.now()
        let mayReload = lastReload.withLock { last in
            if let last, last.issuer == issuer, now - last.time < Self.reloadInterval {
                return false
            }
            last = (issuer, now)
            return true
        }
        return mayReload ? try await load(issuer, for: client).keys : keys
    }

    func load(_ issuer: String, for client: ClientID) async throws -> Metadata {
        let base = issuer.dropLast(issuer.hasSuffix("/") ? 1 : 0)
        let document = try await get("\(base)/.well-known/openid-configuration", for: client)
        guard document["issuer"]?.string == issuer else {
            throw Self.failure(
                "calls itself \(Self.quoted(document["issuer"])); set exactly that issuer")
        }
        func url(_ name: String) throws -> String {
            guard let url = document[name]?.string, SiteAddress(url)?.isSecure == true else {
                throw Self.failure("has no \(name) with https")
            }
            return url
        }
        let listed = try await get(url("jwks_uri"), for: client)["keys"]?.items ?? []
        let keys = listed.compactMap { SigningKey($0) }
        guard (1...100).contains(keys.count) else {
            throw Self.failure("must have 1 to 100 keys for RS256 or ES256")
        }
        let methods = document["token_endpoint_auth_methods_supported"]?.strings
        let metadata = Metadata(
            issuer: issuer, authorizationURL: try url("authorization_endpoint"),
            tokenURL: try url("token_endpoint"), userInfoURL: document["userinfo_endpoint"]?.string,
            acceptsBasicAuthentication: methods?.contains("client_secret_basic") ?? true,
            keys: keys, loaded: clock.now())
        cache.withLock { $0 = metadata }
        return metadata
    }

    // MARK: Requests

    /// Exchanges an authorization code for tokens. The answer may be an error.
    func redeem(
        code: String, verifier: String, redirectURL: String, at provider: IdentityProviderRow,
        secret: String, for client: ClientID
    ) async throws -> (status: Int, json: JSONValue?) {
        let metadata = try await metadata(of: provider.issuer, for: client)
        var fields = [
            ("grant_type", "authorization_code"), ("code", code), ("code_verifier", verifier),
            ("redirect_uri", redirectURL),
        ]
        var headers = ["Content-Type: application/x-www-form-urlencoded"]
        if metadata.acceptsBasicAuthentication {
            let login = "\(percentEncoded(provider.client)):\(percentEncoded(secret))"
            headers.append("Authorization: Basic \(Base64.encode(Array(login.utf8)))")
        } else {
            fields += [("client_id", provider.client), ("client_secret", secret)]
        }
        return try await send(
            metadata.tokenURL, headers, Array(Self.form(fields).utf8), for: client)
    }

    /// Returns nil if the provider refuses the token that it has just issued, as Glewlwyd 2.7 can.
    /// Other failures throw, because an outage must not take a user's groups away.
    func userInfo(at url: String, accessToken: String, for client: ClientID) async throws
        -> JSONValue?
    {
        let (status, json) = try await send(
            url, ["Authorization: Bearer \(accessToken)"], nil, for: client)
        if status == 401 { return nil }
        return try Self.document(json, at: url, status: status)
    }

    private func get(_ url: String, for client: ClientID) async throws -> JSONValue {
        let (status, json) = try await send(url, [], nil, for: client)
        return try Self.document(json, at: url, status: status)
    }

    private static func document(_ json: JSONValue?, at url: String, status: Int) throws
        -> JSONValue
    {
        guard status == 200, let json else {
            throw Self.failure("has no JSON document at \(url) (status \(status))")
        }
        return json
    }

    private func send(_ url: String, _ headers: [String], _ body: [UInt8]?, for client: ClientID)
        async throws -> (status: Int, json: JSONValue?)
    {
        guard SiteAddress(url)?.isSecure == true else {
            throw Self.failure("must have a URL with https")
        }
        let lease = try await requests.acquire(for: client)
        defer { lease.release() }
        do {
            let (status, body) = try await transport(
                url, headers + ["Accept: application/json"], body)
            return (status, JSONValue(untrusted: body))
        } catch {
            throw Self.failure(
                "can't be reached (\(error)); try again later, or check its address and certificate"
            )
        }
    }

    static func form(_ fields: [(String, String)]) -> String {
        fields.map { "\($0)=\(percentEncoded($1))" }.joined(separator: "&")
    }

    /// Makes a text of the provider safe for a message.
    static func quoted(_ value: JSONValue?) -> String {
        let printable = (value?.string ?? "").utf8.prefix(120).filter { (0x20...0x7e).contains($0) }
        return "\"\(String(decoding: printable, as: UTF8.self))\""
    }

    /// The error isn't `unavailable`, which would make clients and proxies avoid a healthy gateway.
    static func failure(_ text: String) -> ServiceError {
        ServiceError(.conflict, "provider_failed", "the identity provider \(text)")
    }
}
