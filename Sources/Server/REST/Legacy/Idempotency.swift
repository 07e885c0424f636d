internal import Crypto
internal import Files
internal import HTTP
internal import KeyValue
internal import Schema

/// The request id and keys that a gateway derives from a request's `Idempotency-Key`. Every gateway
/// derives the same values.
///
/// A handler is safe to retry if it follows these rules:
///
/// 1. The change is one command, which carries `call.requestID`.
/// 2. Checks that read the state run in the `preparing` closure of that command.
/// 3. The response is made from the command's answer, not from a later query.
/// 4. A random value in the response travels with `call.requestID(keeping:)`, and is taken from the
///    answer with `call.secret(in:)`.
///
/// The digest and the encryption are keyed with the caller's token, which the cluster doesn't
/// store. So stored rows reveal neither the passwords in a request nor the secrets in its response.
struct Idempotency {
    let key: IdempotencyKey
    private let credential: SecretBytes

    /// `body` is empty for a streamed body, whose checksum is added once it is known.
    init(_ text: String, _ request: Request, body: [UInt8], _ session: Authenticator.Session) {
        let secret = Array(session.credential.utf8)
        let credential = unsafe SecretBytes(copying: secret.span.bytes)
        // Guests have no account, so their keys are scoped by their link.
        let link = session.person.actor.link.map { [UInt8]($0.token) } ?? []
        let scope = Self.joined([[UInt8](fixed: session.person.account), link, Array(text.utf8)])
        let id = unsafe SHA256.digest(of: scope.span.bytes)
        let head = [
            "request", text, request.method, request.target.text, request.header("If-Match") ?? "",
            request.header("If-None-Match") ?? "",
        ]
        let digest = Self.code(of: head.map { Array($0.utf8) } + [body], credential)
        self.credential = credential
        key = IdempotencyKey(
            id: FixedBytes { id.bytes[$0] }, digest: FixedBytes(bytes: digest.bytes))
    }

    /// Returns the nonce, the tag and the ciphertext.
    func encrypted(_ secret: String) throws -> [UInt8] {
        var cipher = try AESGCM(key: encryptionKey)
        let nonce = try Nonce.random()
        var bytes = Array(secret.utf8)
        let tag: Tag
        do {
            var span = bytes.mutableSpan
            var raw = unsafe span.mutableBytes
            tag = cipher.seal(&raw, nonce: nonce, header: RawSpan())
        }
        return nonce.withBytes { [UInt8](copying: $0) } + tag.withBytes { [UInt8](copying: $0) }
            + bytes
    }

    func decrypted(_ memo: [UInt8]) throws -> String {
        let start = Nonce.byteCount + Tag.byteCount
        guard memo.count > start else { throw CryptoError.notAuthentic }
        let nonce = Nonce(bytes: .init { memo[$0] })
        let tag = Tag(bytes: .init { memo[Nonce.byteCount + $0] })
        var cipher = try AESGCM(key: encryptionKey)
        var bytes = Array(memo[start...])
        do {
            var span = bytes.mutableSpan
            var raw = unsafe span.mutableBytes
            try cipher.open(&raw, tag: tag, nonce: nonce, header: RawSpan())
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private var encryptionKey: SecretBytes {
        Self.code(of: [Array("memo".utf8), [UInt8](key.id)], credential)
            .withBytes { SecretBytes(copying: $0) }
    }

    private static func code(of parts: [[UInt8]], _ credential: SecretBytes) -> Digest {
        let bytes = joined(parts)
        var hmac = HMAC(key: credential)
        return unsafe hmac.code(of: bytes.span.bytes)
    }

    /// Prefixes each part with its length, so that different parts never give the same bytes.
    private static func joined(_ parts: [[UInt8]]) -> [UInt8] {
        var bytes: [UInt8] = []
        for part in parts { bytes += [UInt8](fixed: UInt64(part.count)) + part }
        return bytes
    }
}

extension APICall {
    /// Nil if the request has no `Idempotency-Key`.
    var requestID: IdempotencyKey? { idempotency?.key }

    /// The group keeps the encrypted secret with its answer.
    func requestID(keeping secret: String) throws -> IdempotencyKey? {
        var key = requestID
        key?.memo = try idempotency?.encrypted(secret)
        return key
    }

    /// The secret of the first attempt. Nil if the request has no key.
    func secret(in memo: [UInt8]?) throws -> String? {
        try idempotency?.decrypted(memo ?? [])
    }
}

extension Route {
    /// Describes the effect of a retry, for routes that ignore the `Idempotency-Key`. Nil for all
    /// other routes.
    var retryWithoutKey: String? { Self.retriesWithoutKey["\(method) \(path)"] }

    private static let readsOnly = "It changes nothing, so it can be repeated."
    private static let retriesWithoutKey = [
        "POST login":
            "Each login starts a new session. A code and a temporary password work once: if the "
            + "response is lost, log in with the next code, or with the new password.",
        "POST logout": "A retry gets 401, because the session has ended.",
        "POST login/link": readsOnly, "POST links/{code}/open": readsOnly,
        "POST files/check-hash": readsOnly,
        "POST me/two-factor": "It changes nothing. Each request returns a new secret.",
        "POST files/upload/init":
            "A retry finds the same upload, and lists the chunks that are still missing.",
        "PUT files/upload/{upload_id}/chunks/{hash}":
            "A chunk can be sent any number of times until its upload is complete.",
    ]
}
