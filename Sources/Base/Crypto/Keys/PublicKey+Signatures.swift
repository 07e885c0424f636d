internal import COpenSSL

// Verifies the signatures of JSON Web Tokens and of passkeys.
extension PublicKey {
    /// The algorithms that Cairn verifies, with their names in RFC 7518.
    package enum Algorithm: String, Sendable {
        case rs256 = "RS256"
        case es256 = "ES256"
    }

    package convenience init(rsaModulus: [UInt8], exponent: [UInt8]) throws(CryptoError) {
        let der = derSequence(of: [rsaModulus, exponent])
        let handle = try unsafe parseDER("public key", RawSpan(_elements: der.span)) {
            unsafe d2i_PublicKey(EVP_PKEY_RSA, nil, $0, $1)
        } free: {
            unsafe EVP_PKEY_free($0)
        }
        unsafe self.init(adopting: handle)
    }

    /// The key decides the algorithm, so a forger can't. Nil for other and for weak keys.
    package var algorithm: Algorithm? {
        let (type, bitCount) = unsafe (EVP_PKEY_get_base_id(handle), EVP_PKEY_get_bits(handle))
        if type == EVP_PKEY_RSA, (2_048...8_192).contains(bitCount) { return .rs256 }
        return type == EVP_PKEY_EC && bitCount == 256 ? .es256 : nil
    }

    /// Checks a signature with SHA-256. A signature of ECDSA is in DER.
    package func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        guard algorithm != nil, let context = unsafe EVP_MD_CTX_new() else { return false }
        defer {
            unsafe EVP_MD_CTX_free(context)
            OpenSSLErrorQueue.clear()
        }
        return unsafe EVP_DigestVerifyInit(context, nil, EVP_sha256(), nil, handle) == 1
            && EVP_DigestVerify(context, signature, signature.count, message, message.count) == 1
    }

    /// Checks the signature of a JSON Web Token, where ECDSA's two numbers have 32 bytes each.
    package func verifies(tokenSignature signature: [UInt8], of message: [UInt8]) -> Bool {
        guard algorithm == .es256 else { return verifies(signature, of: message) }
        guard signature.count == 64 else { return false }
        let der = derSequence(of: [Array(signature[..<32]), Array(signature[32...])])
        return verifies(der, of: message)
    }
}

/// Encodes unsigned big-endian integers as a sequence in DER.
private func derSequence(of integers: [[UInt8]]) -> [UInt8] {
    func element(_ tag: UInt8, _ content: [UInt8]) -> [UInt8] {
        if content.count < 0x80 { return [tag, UInt8(content.count)] + content }
        let length: [UInt8] = [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: content.count >> $0) }
        let digits = Array(length.drop { $0 == 0 })
        return [tag, 0x80 | UInt8(digits.count)] + digits + content
    }
    var content: [UInt8] = []
    for integer in integers {
        var digits = Array(integer.drop { $0 == 0 })
        if digits.first ?? 0x80 >= 0x80 { digits.insert(0, at: 0) }
        content += element(0x02, digits)
    }
    return element(0x30, content)
}
