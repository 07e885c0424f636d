internal import Coding
internal import KeyValue
internal import Schema

/// Makes URLs that stand in for one caller's credentials, each for one request.
///
/// 1. A signature is the caller's credentials and an expiry time, encrypted with the cluster's key.
///    It opens only for the method and the target that it was made for.
/// 2. The credentials that come out of it are checked like any others. So a URL gives no right of
///    its own, and revocation takes effect at once.
/// 3. It holds the token itself, which the cluster doesn't store. So not even the cluster's key and
///    its rows, as in a backup, are enough to forge a URL.
package struct URLSigner: Sendable {
    package static let lifetime = Duration.seconds(15 * 60)
    /// For a player or an editor, which can't ask for a new URL.
    package static let longLifetime = Duration.seconds(10 * 3_600)

    fileprivate let sealer: TokenEncryptor
    fileprivate let plaintext: [UInt8]

    /// `target` is the path and the query of the request, without the signature.
    package func signature(method: String, target: String) throws -> String {
        Base64URL.encode(try sealer.seal(plaintext, context: Self.context(method, target)))
    }

    fileprivate static func context(_ method: String, _ target: String) -> [UInt8] {
        lengthPrefixed(["signed URL", method, target].map { Array($0.utf8) })
    }
}

extension Authenticator {
    /// Returns a signer for a caller that `admit` has made from `credentials`.
    package func signer(
        for caller: Caller, presenting credentials: Credentials,
        lifetime: Duration = URLSigner.lifetime
    ) async throws -> URLSigner {
        // Only the parts that were verified are included, which also bounds their length.
        let parts = [
            caller.token == nil ? nil : credentials.token,
            caller.link == nil ? nil : credentials.link?.code,
            caller.actor.link?.password == nil ? nil : credentials.link?.key,
        ]
        var plaintext = [UInt8](fixed: now + UInt64(lifetime / .nanoseconds(1)))
        for part in parts.map({ Array(($0 ?? "").utf8) }) {
            plaintext.append(ordered: UInt64(part.count))
            plaintext += part
        }
        return URLSigner(sealer: try await sealer(), plaintext: plaintext)
    }

    /// Returns the credentials that a signature stands for. They still have to pass `admit`.
    package func credentials(
        signature: String, method: String, target: String, from address: String,
        lifetime: Duration = URLSigner.lifetime
    ) async throws -> Credentials {
        let context = URLSigner.context(method, target)
        let plaintext = try await sealer().open(Base64URL.decode(signature) ?? [], context: context)
        var reader = KeyReader((plaintext ?? [])[...])
        let expiry = reader.fixed()
        guard let expiry, isCurrent(until: expiry, lifetime: lifetime) else {
            // Like an invalid token, this counts against the rate limit of the address.
            try await rateLimiter.admit(.guest, from: address)
            throw expiry == nil ? Self.signatureInvalid : Self.urlExpired
        }
        func next() -> String? {
            let bytes = reader.bytes(Int(clamping: reader.ordered() ?? 0)) ?? []
            return bytes.isEmpty ? nil : String(decoding: bytes, as: UTF8.self)
        }
        var credentials = Credentials(from: address)
        credentials.token = next()
        (credentials.wasAdmitted, credentials.outlastsRefreshes) = (
            true, lifetime > URLSigner.lifetime
        )
        if let code = next() { credentials.link = (code, next()) }
        return credentials
    }

    private static let signatureInvalid = ServiceError(
        .forbidden, "signature_invalid",
        "the signature wasn't made for this request; use the URL unchanged, and with its method")
    private static let urlExpired = ServiceError(
        .forbidden, "url_expired", "the URL has expired; ask the gateway for a new one")
}
