internal import COpenSSL

/// HKDF with SHA-256 (RFC 5869).
package enum HKDF {
    /// Derives a key from a secret that isn't empty. `info` names the key's purpose.
    package static func deriveKey(
        from secret: SecretBytes, salt: [UInt8] = [], info: [UInt8], byteCount: Int = 32
    ) -> SecretBytes {
        guard let context = unsafe EVP_KDF_CTX_new(method) else {
            preconditionFailure("out of memory for a KDF context")
        }
        defer { unsafe EVP_KDF_CTX_free(context) }
        func set(_ parameter: OSSL_PARAM) {
            let isSet = unsafe EVP_KDF_CTX_set_params(
                context, [parameter, OSSL_PARAM_construct_end()])
            precondition(isSet == 1, "HKDF refuses a parameter")
        }
        func set(_ name: StaticString, _ bytes: UnsafeRawBufferPointer) {
            guard unsafe !bytes.isEmpty else { return }
            unsafe set(
                OSSL_PARAM_construct_octet_string(
                    HMAC.chars(name), UnsafeMutableRawPointer(mutating: bytes.baseAddress),
                    bytes.count))
        }
        unsafe set(
            OSSL_PARAM_construct_utf8_string(
                HMAC.chars("digest"), UnsafeMutablePointer(mutating: HMAC.chars("SHA256")), 0))
        unsafe secret.withUnsafeBytes { unsafe set("key", $0) }
        unsafe salt.withUnsafeBytes { unsafe set("salt", $0) }
        unsafe info.withUnsafeBytes { unsafe set("info", $0) }
        return unsafe SecretBytes(byteCount: byteCount) { key in
            let start = unsafe key.assumingMemoryBound(to: UInt8.self).baseAddress
            let isDone = unsafe EVP_KDF_derive(context, start, byteCount, nil)
            precondition(isDone == 1, "HKDF cannot derive a key")
        }
    }

    /// The algorithm is fetched from OpenSSL only once, because a fetch by name is slow.
    private nonisolated(unsafe) static let method: OpaquePointer = {
        guard let method = unsafe EVP_KDF_fetch(nil, "HKDF", nil) else {
            preconditionFailure("this OpenSSL has no HKDF: \(OpenSSLErrorQueue.drain())")
        }
        return unsafe method
    }()
}
