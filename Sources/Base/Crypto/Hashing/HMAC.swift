internal import COpenSSL

/// HMAC-SHA-256 with one key, which is processed only once for any number of messages.
///
/// `@unchecked Sendable` because the context has one owner and every use of it is `mutating`.
@safe package struct HMAC: ~Copyable, @unchecked Sendable {
    private let context: OpaquePointer

    /// RFC 2104 allows any key length. 32 bytes is the recommended one.
    package init(key: SecretBytes) {
        guard let context = unsafe EVP_MAC_CTX_new(HMAC.method) else {
            preconditionFailure("out of memory for a MAC context")
        }
        unsafe self.context = context
        let isDone = unsafe key.withUnsafeBytes { key in
            let parameters = unsafe [
                OSSL_PARAM_construct_utf8_string(
                    HMAC.chars("digest"), UnsafeMutablePointer(mutating: HMAC.chars("SHA256")), 0),
                OSSL_PARAM_construct_end(),
            ]
            let key = unsafe key.assumingMemoryBound(to: UInt8.self)
            return unsafe EVP_MAC_init(context, key.baseAddress, key.count, parameters)
        }
        precondition(isDone == 1, "HMAC-SHA-256 cannot start")
    }

    deinit { unsafe EVP_MAC_CTX_free(context) }

    package mutating func update(_ bytes: RawSpan) {
        let isDone = unsafe bytes.withUnsafeBytes { bytes in
            let bytes = unsafe bytes.assumingMemoryBound(to: UInt8.self)
            return unsafe EVP_MAC_update(context, bytes.baseAddress, bytes.count)
        }
        precondition(isDone == 1, "HMAC-SHA-256 cannot process its input")
    }

    /// Returns the authentication code of the current message, and starts the next message.
    package mutating func finish() -> Digest {
        var bytes = [32 of UInt8](repeating: 0)
        var byteCount = 0
        var output = bytes.mutableSpan
        let isDone = unsafe output.withUnsafeMutableBufferPointer { output in
            unsafe EVP_MAC_final(context, output.baseAddress, &byteCount, output.count)
        }
        precondition(isDone == 1 && byteCount == Digest.byteCount, "HMAC-SHA-256 cannot finish")
        let isReady = unsafe EVP_MAC_init(context, nil, 0, nil)
        precondition(isReady == 1, "HMAC-SHA-256 cannot start again")
        return Digest(bytes: bytes)
    }

    package mutating func code(of bytes: RawSpan) -> Digest {
        update(bytes)
        return finish()
    }

    /// An OpenSSL parameter keeps pointers to its strings, so they must be static. A `String`
    /// passed to C is temporary.
    static func chars(_ text: StaticString) -> UnsafePointer<CChar> {
        unsafe UnsafeRawPointer(text.utf8Start).assumingMemoryBound(to: CChar.self)
    }

    /// The algorithm is fetched from OpenSSL only once, because a fetch by name is slow.
    private nonisolated(unsafe) static let method: OpaquePointer = {
        guard let method = unsafe EVP_MAC_fetch(nil, "HMAC", nil) else {
            preconditionFailure("this OpenSSL has no HMAC: \(OpenSSLErrorQueue.drain())")
        }
        return unsafe method
    }()
}
