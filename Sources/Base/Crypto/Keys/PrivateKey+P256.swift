internal import COpenSSL

// Keys on P-256 in the raw forms of web push: a scalar of 32 bytes, and a point of 65.
extension PrivateKey {
    /// The scalar must be above zero, and below the order of the curve.
    package convenience init(p256Scalar scalar: [UInt8]) throws(CryptoError) {
        // An ECPrivateKey (RFC 5915) without its public key, which OpenSSL then computes.
        let der = [0x30, 0x31, 0x02, 0x01, 0x01, 0x04, 0x20] + scalar + [0xa0, 0x0a] + p256Name
        let handle = try unsafe parseDER("private key", RawSpan(_elements: der.span)) {
            unsafe d2i_PrivateKey(EVP_PKEY_EC, nil, $0, $1)
        } free: {
            unsafe EVP_PKEY_free($0)
        }
        unsafe self.init(adopting: handle)
    }

    package func p256Point() throws(CryptoError) -> [UInt8] {
        Array(try publicKey().der().suffix(65))
    }

    /// Signs for a JSON Web Token (RFC 7518, 3.4): the two numbers of ECDSA, with 32 bytes each.
    package func signES256(_ message: [UInt8]) throws(CryptoError) -> [UInt8] {
        let context = try unsafe attempt("sign") { unsafe EVP_MD_CTX_new() }
        defer { unsafe EVP_MD_CTX_free(context) }
        try attempt("sign") { unsafe EVP_DigestSignInit(context, nil, EVP_sha256(), nil, handle) }
        var der = [UInt8](repeating: 0, count: 72)
        var count = der.count
        try attempt("sign") { unsafe EVP_DigestSign(context, &der, &count, message, message.count) }
        der.removeLast(der.count - count)
        let signature = try unsafe parseDER("signature", RawSpan(_elements: der.span)) {
            unsafe d2i_ECDSA_SIG(nil, $0, $1)
        } free: {
            unsafe ECDSA_SIG_free($0)
        }
        defer { unsafe ECDSA_SIG_free(signature) }
        var (r, s) = ([UInt8](repeating: 0, count: 32), [UInt8](repeating: 0, count: 32))
        try attempt("sign") { unsafe BN_bn2binpad(ECDSA_SIG_get0_r(signature), &r, 32) }
        try attempt("sign") { unsafe BN_bn2binpad(ECDSA_SIG_get0_s(signature), &s, 32) }
        return r + s
    }

    /// The result of ECDH with another key on P-256.
    func sharedSecret(with peer: PublicKey) throws(CryptoError) -> [UInt8] {
        let what = "agree on a key"
        let context = try unsafe attempt(what) { unsafe EVP_PKEY_CTX_new(handle, nil) }
        defer { unsafe EVP_PKEY_CTX_free(context) }
        try attempt(what) { unsafe EVP_PKEY_derive_init(context) }
        try attempt(what) { unsafe EVP_PKEY_derive_set_peer(context, peer.handle) }
        var secret = [UInt8](repeating: 0, count: 32)
        var count = secret.count
        try attempt(what) { unsafe EVP_PKEY_derive(context, &secret, &count) }
        return secret
    }
}

extension PublicKey {
    /// Reads an uncompressed point, which must be on the curve.
    package convenience init(p256Point point: [UInt8]) throws(CryptoError) {
        guard point.count == 65, point[0] == 4 else {
            throw .malformed(what: "public key", reason: "it isn't an uncompressed point on P-256")
        }
        // A SubjectPublicKeyInfo (RFC 5480).
        let header: [UInt8] = [0x30, 0x59, 0x30, 0x13, 6, 7, 0x2a, 0x86, 0x48, 0xce, 0x3d, 2, 1]
        let der = header + p256Name + [0x03, 0x42, 0] + point
        try self.init(der: RawSpan(_elements: der.span))
    }
}

/// The curve's object identifier, in DER.
private let p256Name: [UInt8] = [6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7]
