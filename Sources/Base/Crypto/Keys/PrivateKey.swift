internal import COpenSSL

/// The signing key of a node or a certificate authority, or an operator's key for the gateway.
///
/// `@unchecked Sendable` because the key never changes and OpenSSL counts references atomically.
@safe package final class PrivateKey: @unchecked Sendable {
    /// The kinds of key that can be generated. Other kinds (RSA) can be read and used.
    package enum Kind: Sendable {
        /// Every TLS client supports this curve.
        case p256
        case ed25519
    }

    let handle: OpaquePointer

    init(adopting handle: OpaquePointer) {
        unsafe self.handle = handle
    }

    package static func generate(_ kind: Kind) throws(CryptoError) -> PrivateKey {
        let name =
            switch kind {
            case .p256: "EC"
            case .ed25519: "ED25519"
            }
        let context = try unsafe attempt("generate a key of kind \(name)") {
            unsafe EVP_PKEY_CTX_new_from_name(nil, name, nil)
        }
        defer { unsafe EVP_PKEY_CTX_free(context) }
        try attempt("generate a key") { unsafe EVP_PKEY_keygen_init(context) }
        if kind == .p256 {
            try attempt("generate a key on P-256") {
                unsafe EVP_PKEY_CTX_set_group_name(context, "P-256")
            }
        }
        var key: OpaquePointer?
        let made = try unsafe attempt("generate a key") {
            unsafe EVP_PKEY_generate(context, &key) == 1 ? key : nil
        }
        return unsafe PrivateKey(adopting: made)
    }

    /// Reads PKCS#8 or a traditional format. An encrypted key is rejected, because a server can't
    /// prompt for a password.
    package init(pem: RawSpan) throws(CryptoError) {
        unsafe handle = try unsafe MemoryBIO.read("private key in PEM", pem) {
            stream throws(CryptoError) in
            try unsafe parse("private key in PEM") {
                unsafe PEM_read_bio_PrivateKey(stream, nil, { _, _, _, _ in -1 }, nil)
            }
        }
    }

    deinit { unsafe EVP_PKEY_free(handle) }

    /// Exports the key as unencrypted PKCS#8. Only the file's permissions protect it.
    package func pem() throws(CryptoError) -> SecretBytes {
        try unsafe MemoryBIO.write("write a private key") { stream in
            unsafe PEM_write_bio_PKCS8PrivateKey(stream, handle, nil, nil, 0, nil, nil)
        } _: {
            SecretBytes(copying: $0)
        }
    }

    package func publicKey() throws(CryptoError) -> PublicKey {
        let der = try unsafe MemoryBIO.write("write a public key") { stream in
            unsafe i2d_PUBKEY_bio(stream, handle)
        } _: {
            [UInt8](copying: $0)
        }
        return try PublicKey(der: RawSpan(_elements: der.span))
    }

    /// The hash for signatures with this key. Nil for Ed25519, which has its own.
    var digestMethod: OpaquePointer? {
        unsafe EVP_PKEY_is_a(handle, "ED25519") == 1 ? nil : EVP_sha256()
    }
}

/// The public half of a key pair.
///
/// `@unchecked Sendable` for the same reason as `PrivateKey`.
@safe package final class PublicKey: @unchecked Sendable, Equatable {
    let handle: OpaquePointer

    /// Takes ownership of one reference to `handle`.
    init(adopting handle: OpaquePointer) {
        unsafe self.handle = handle
    }

    /// Reads a SubjectPublicKeyInfo. Trailing bytes are an error.
    package convenience init(der: RawSpan) throws(CryptoError) {
        let handle = try unsafe parseDER("public key", der) {
            unsafe d2i_PUBKEY(nil, $0, $1)
        } free: {
            unsafe EVP_PKEY_free($0)
        }
        unsafe self.init(adopting: handle)
    }

    deinit { unsafe EVP_PKEY_free(handle) }

    package func der() throws(CryptoError) -> [UInt8] {
        try unsafe MemoryBIO.write("write a public key") { stream in
            unsafe i2d_PUBKEY_bio(stream, handle)
        } _: {
            [UInt8](copying: $0)
        }
    }

    package static func == (left: PublicKey, right: PublicKey) -> Bool {
        OpenSSLErrorQueue.clear()
        // Comparing keys of different kinds leaves an error in OpenSSL's queue.
        defer { OpenSSLErrorQueue.clear() }
        return unsafe EVP_PKEY_eq(left.handle, right.handle) == 1
    }
}

/// Decodes one DER value that fills `bytes`. Bytes after it would not be covered by any signature.
func parseDER(
    _ what: String, _ bytes: RawSpan,
    _ decode: (UnsafeMutablePointer<UnsafePointer<UInt8>?>, Int) -> OpaquePointer?,
    free: (OpaquePointer) -> Void
) throws(CryptoError) -> OpaquePointer {
    guard bytes.byteCount <= MemoryBIO.byteCountMax else {
        throw .malformed(
            what: what, reason: "\(bytes.byteCount) bytes are more than \(MemoryBIO.byteCountMax)")
    }
    var usedCount = 0
    let handle = try unsafe parse(what) {
        unsafe bytes.withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress else { return nil }
            var position: UnsafePointer<UInt8>? = unsafe start.assumingMemoryBound(to: UInt8.self)
            let handle = unsafe decode(&position, bytes.count)
            usedCount = unsafe position.map { unsafe UnsafeRawPointer($0) - start } ?? 0
            return unsafe handle
        }
    }
    guard usedCount == bytes.byteCount else {
        unsafe free(handle)
        throw .malformed(what: what, reason: "\(bytes.byteCount - usedCount) bytes follow it")
    }
    return unsafe handle
}
