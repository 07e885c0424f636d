internal import Accounts
internal import Crypto
internal import Schema

/// A new access key. Neither its id nor its secret can be looked up later.
package struct NewAccessKey: Sendable {
    /// The number under which the key is listed and revoked, like any other token.
    package let token: UInt64
    package let id: String
    package let secret: String
}

// Access keys are the credentials of S3. A client signs each request with the key's secret, so a
// gateway must know the secret itself and not just its hash.
//
// 1. The secret is derived from the key's id and the cluster's key. So a gateway can verify a
//    signature before it has looked anything up.
// 2. The cluster stores only the hash of the id. So the cluster's key and its rows, as in a backup,
//    aren't enough to sign a request.
// 3. A verified id is admitted like an API token, and is revoked like one. It is never accepted as
//    a bearer token, because presigned URLs reveal it.
extension Authenticator {
    /// Creates an access key, which doesn't expire.
    package func createAccessKey(
        _ name: String, isReadOnly: Bool, for caller: Caller
    ) async throws -> NewAccessKey {
        _ = try caller.session()
        let sealer = try await sealer()
        let id = try AccessKeyID.draw(from: random.bytes)
        let created = try await create(
            .accessKey, text: id.text, hash: id.hash, name: name, isReadOnly: isReadOnly,
            for: caller)
        return NewAccessKey(
            token: created.id, id: created.secret,
            secret: sealer.secret(ofAccessKey: created.secret))
    }

    /// Returns the secret that belongs to an id, whether or not that key exists (invariant 1).
    /// Returns nil if the text doesn't have the form of an id.
    package func secret(ofAccessKey id: String) async throws -> String? {
        guard AccessKeyID(id) != nil else { return nil }
        return try await sealer().secret(ofAccessKey: id)
    }
}

extension TokenEncryptor {
    /// The secret has 40 letters and digits, which need no quotes in any configuration file.
    fileprivate func secret(ofAccessKey id: String) -> String {
        let digest = code(of: [Array("access key".utf8), Array(id.utf8)])
        return OneTimeCode.text(of: Array(digest.array[..<25])).lowercased()
    }
}
