internal import COpenSSL

/// MD5 over bytes that arrive in pieces, for S3 clients. Collisions are easy to make, so it must
/// never serve to find content or to check a secret.
package struct MD5: ~Copyable, Sendable {
    package typealias Digest = ShortDigest<16>

    private nonisolated(unsafe) static let method = unsafe DigestContext.method(named: "MD5")
    private var context = unsafe DigestContext(MD5.method)

    package init() {}

    package mutating func update(_ bytes: RawSpan) { context.update(bytes) }

    /// Returns the digest, and starts again.
    package mutating func finish() -> Digest { context.finish() }

    package static func digest(of bytes: RawSpan) -> Digest {
        var hash = MD5()
        hash.update(bytes)
        return hash.finish()
    }
}

/// SHA-1 over bytes that arrive in pieces, for Nextcloud and S3 clients. Like `MD5`, it only
/// detects accidental damage.
package struct SHA1: ~Copyable, Sendable {
    package typealias Digest = ShortDigest<20>

    private nonisolated(unsafe) static let method = unsafe DigestContext.method(named: "SHA1")
    private var context = unsafe DigestContext(SHA1.method)

    package init() {}

    package mutating func update(_ bytes: RawSpan) { context.update(bytes) }

    /// Returns the digest, and starts again.
    package mutating func finish() -> Digest { context.finish() }

    package static func digest(of bytes: RawSpan) -> Digest {
        var hash = SHA1()
        hash.update(bytes)
        return hash.finish()
    }
}

/// OpenSSL's state of one digest. Its calls fail only on misuse or exhausted memory, so they trap.
///
/// `@unchecked Sendable` because the context has one owner and every use of it is `mutating`.
@safe private struct DigestContext: ~Copyable, @unchecked Sendable {
    private let context: OpaquePointer

    /// Fetches an algorithm, even if the system prefers FIPS algorithms, which exclude MD5.
    static func method(named name: String) -> OpaquePointer {
        guard let method = unsafe EVP_MD_fetch(nil, name, "-fips") else {
            preconditionFailure("this OpenSSL has no \(name): \(OpenSSLErrorQueue.drain())")
        }
        return unsafe method
    }

    init(_ method: OpaquePointer) {
        guard let context = unsafe EVP_MD_CTX_new(),
            unsafe EVP_DigestInit_ex2(context, method, nil) == 1
        else { preconditionFailure("out of memory for a digest context") }
        unsafe self.context = context
    }

    deinit { unsafe EVP_MD_CTX_free(context) }

    mutating func update(_ bytes: RawSpan) {
        let isDone = unsafe bytes.withUnsafeBytes { [context = unsafe context] bytes in
            unsafe EVP_DigestUpdate(context, bytes.baseAddress, bytes.count)
        }
        precondition(isDone == 1, "a digest cannot process its input")
    }

    mutating func finish<let byteCount: Int>() -> ShortDigest<byteCount> {
        var bytes = [UInt8](repeating: 0, count: Int(EVP_MAX_MD_SIZE))
        var count: UInt32 = 0
        guard unsafe EVP_DigestFinal_ex(context, &bytes, &count) == 1, count == byteCount,
            unsafe EVP_DigestInit_ex2(context, nil, nil) == 1
        else { preconditionFailure("a digest cannot finish") }
        return ShortDigest(bytes: .init { bytes[$0] })
    }
}
