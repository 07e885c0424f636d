internal import Crypto
internal import KeyValue
package import Schema

/// Lets a group recognise a request that a client sends again, through whatever gateway.
///
/// A use case is safe to retry if it follows these rules:
///
/// 1. The change is one command, which carries `caller.request`.
/// 2. Checks that read the state run in the `preparing` closure of that command.
/// 3. The result is made from the command's answer, not from a later query.
/// 4. A random value in the result travels with `keeping(_:)`, and is taken from the answer with
///    `secret(in:)`.
package struct IdempotencyKey: Sendable {
    /// The Raft group stores the answer to the request's first attempt under this id.
    package private(set) var id: FixedBytes<16>
    /// A hash of the request's content. The Raft group refuses the same id with another digest.
    package private(set) var digest: FixedBytes<32>
    /// The Raft group stores these bytes with the first attempt's answer, and returns them to each
    /// retry.
    package private(set) var memo: [UInt8]?
    fileprivate var sealer: TokenEncryptor?

    package init(
        id: FixedBytes<16>, digest: FixedBytes<32> = FixedBytes { _ in 0 }, memo: [UInt8]? = nil
    ) {
        self.id = id
        self.digest = digest
        self.memo = memo
    }

    /// Adds something to the digest that wasn't known at first, such as the checksum of a body.
    package func including(_ bytes: [UInt8]) -> IdempotencyKey {
        var sha = SHA256()
        digest.withBytes { sha.update($0) }
        unsafe sha.update(bytes.span.bytes)
        let hash = sha.finish()
        var key = self
        key.digest = FixedBytes(bytes: hash.bytes)
        return key
    }

    /// The key of one command of a request that needs several. Part 0 has the request's own id.
    package func part(_ number: Int) -> IdempotencyKey {
        guard number > 0 else { return self }
        let input = [UInt8](id) + [UInt8](fixed: UInt64(number))
        let hash = unsafe SHA256.digest(of: input.span.bytes)
        var key = self
        key.id = FixedBytes { hash.bytes[$0] }
        return key
    }

    /// Returns a key that makes the Raft group store the secret, encrypted, with its answer, so
    /// that a retry gets the same secret.
    package func keeping(_ secret: String) throws -> IdempotencyKey {
        var key = self
        key.memo = try sealer?.seal(Array(secret.utf8), context: [UInt8](id))
        return key
    }

    /// Decrypts the secret that the request's first attempt stored with its answer.
    package func secret(in memo: [UInt8]?) throws -> String {
        guard let bytes = try sealer?.open(memo ?? [], context: [UInt8](id)) else {
            throw CryptoError.notAuthentic
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension Authenticator {
    /// Derives the key of a request from the client's own key. Every gateway derives the same one.
    /// `content` is everything that tells this request from another.
    ///
    /// The digest and the memo are keyed with the caller's token, which the cluster doesn't store.
    /// So stored rows reveal neither the passwords in a request nor the secrets in its response.
    package func idempotencyKey(
        _ text: String, content: [[UInt8]], for caller: Caller
    ) -> IdempotencyKey {
        // A retry may follow a refresh of the session, which changes only the part after the dot.
        let credential = caller.credential.utf8
        let secret = Array(credential.prefix { caller.token == nil || $0 != UInt8(ascii: ".") })
        let sealer = TokenEncryptor(
            key: unsafe SecretBytes(copying: secret.span.bytes), random: random)
        // Guests have no account, so their keys are scoped by their link.
        let link = caller.actor.link.map { [UInt8]($0.token) } ?? []
        let scope = lengthPrefixed([
            [UInt8](fixed: caller.account.rawValue), link, Array(text.utf8),
        ])
        let id = unsafe SHA256.digest(of: scope.span.bytes)
        let digest = sealer.code(of: [Array("request".utf8), Array(text.utf8)] + content)
        var key = IdempotencyKey(
            id: FixedBytes { id.bytes[$0] }, digest: FixedBytes(bytes: digest.bytes))
        key.sealer = sealer
        return key
    }
}
