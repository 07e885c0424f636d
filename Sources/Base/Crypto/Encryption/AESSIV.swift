internal import COpenSSL

/// AES-SIV (RFC 5297), which is deterministic: equal inputs give equal outputs, and reveal only
/// that they are equal. It suits names, which must be found again.
package struct AESSIV: Sendable {
    /// The key for CMAC comes first, and then the key for CTR. Each is for AES-256.
    package static let keyByteCount = 64

    private let key: SecretBytes

    package init(key: SecretBytes) throws(CryptoError) {
        guard key.byteCount == Self.keyByteCount else {
            throw .wrongKeyByteCount(found: key.byteCount, expected: Self.keyByteCount)
        }
        self.key = key
    }

    /// Returns the tag of 16 bytes, followed by the ciphertext. An empty item of associated data
    /// differs from no item.
    package func seal(_ plaintext: [UInt8], associatedData: [[UInt8]] = []) -> [UInt8] {
        guard !plaintext.isEmpty else { return tagOfEmptyPlaintext(associatedData) }
        var tag = [UInt8](repeating: 0, count: Tag.byteCount)
        guard let ciphertext = run(plaintext, associatedData, tag: &tag, isSealing: true) else {
            preconditionFailure("AES-SIV cannot encrypt")
        }
        return tag + ciphertext
    }

    package func open(
        _ sealed: [UInt8], associatedData: [[UInt8]] = []
    ) throws(CryptoError) -> [UInt8] {
        guard sealed.count > Tag.byteCount else {
            let tag = tagOfEmptyPlaintext(associatedData)
            guard
                areEqualInConstantTime(
                    RawSpan(_elements: tag.span), RawSpan(_elements: sealed.span))
            else { throw .notAuthentic }
            return []
        }
        var tag = Array(sealed[..<Tag.byteCount])
        let ciphertext = Array(sealed[Tag.byteCount...])
        guard let plaintext = run(ciphertext, associatedData, tag: &tag, isSealing: false) else {
            throw .notAuthentic
        }
        return plaintext
    }

    private func run(
        _ input: [UInt8], _ associatedData: [[UInt8]], tag: inout [UInt8], isSealing: Bool
    ) -> [UInt8]? {
        guard let context = unsafe EVP_CIPHER_CTX_new() else {
            preconditionFailure("out of memory for a cipher context")
        }
        defer {
            unsafe EVP_CIPHER_CTX_free(context)
            OpenSSLErrorQueue.clear()
        }
        var isDone = unsafe key.withUnsafeBytes { key in
            let key = unsafe key.assumingMemoryBound(to: UInt8.self)
            return unsafe EVP_CipherInit_ex2(
                context, Self.method, key.baseAddress, nil, isSealing ? 1 : 0, nil) == 1
        }
        if isDone, !isSealing {
            isDone = unsafe EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, 16, &tag) == 1
        }
        var count: Int32 = 0
        for item in associatedData where isDone {
            // The extra byte gives an empty item an address. OpenSSL ends the message at a null one.
            isDone =
                unsafe EVP_CipherUpdate(context, nil, &count, item + [0], Int32(item.count)) == 1
        }
        var output = input
        guard isDone, let inputCount = Int32(exactly: input.count),
            unsafe EVP_CipherUpdate(context, &output, &count, input, inputCount) == 1,
            unsafe EVP_CipherFinal_ex(context, &output, &count) == 1
        else { return nil }
        guard isSealing else { return output }
        return unsafe EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, 16, &tag) == 1
            ? output : nil
    }

    /// OpenSSL 3.0 refuses an empty plaintext, so this computes S2V (section 2.4) with its CMAC.
    private func tagOfEmptyPlaintext(_ associatedData: [[UInt8]]) -> [UInt8] {
        func doubled(_ block: [UInt8]) -> [UInt8] {
            var result = (0..<16).map { block[$0] << 1 | ($0 < 15 ? block[$0 + 1] >> 7 : 0) }
            result[15] ^= 0x87 & (0 &- block[0] >> 7)
            return result
        }
        var block = cmac([UInt8](repeating: 0, count: 16))
        for item in associatedData { block = zip(doubled(block), cmac(item)).map { $0 ^ $1 } }
        block = doubled(block)
        block[0] ^= 0x80
        return cmac(block)
    }

    private func cmac(_ message: [UInt8]) -> [UInt8] {
        var code = [UInt8](repeating: 0, count: 16)
        let isDone = unsafe key.withUnsafeBytes { key in
            unsafe EVP_Q_mac(
                nil, "CMAC", nil, "AES-256-CBC", nil, key.baseAddress, key.count / 2, message,
                message.count, &code, 16, nil) != nil
        }
        precondition(isDone, "CMAC cannot process its input")
        return code
    }

    /// The cipher is fetched from OpenSSL only once, because a fetch by name is slow.
    private nonisolated(unsafe) static let method: OpaquePointer = {
        guard let method = unsafe EVP_CIPHER_fetch(nil, "AES-256-SIV", nil) else {
            preconditionFailure("this OpenSSL has no AES-256-SIV: \(OpenSSLErrorQueue.drain())")
        }
        return unsafe method
    }()
}
