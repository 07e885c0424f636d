internal import COpenSSL

/// Encrypts a web push message for a browser (RFC 8291), as a single record of RFC 8188.
///
/// `browserKey` and `secret` come from the browser's subscription. Each message needs a new `key`
/// on P-256 and a new `salt` of 16 bytes. Push services accept up to 3,993 bytes of plaintext.
package func encryptPushMessage(
    _ plaintext: [UInt8], for browserKey: [UInt8], secret: [UInt8], key: PrivateKey, salt: [UInt8]
) throws(CryptoError) -> [UInt8] {
    let ownKey = try key.p256Point()
    let material = hkdf(
        try key.sharedSecret(with: PublicKey(p256Point: browserKey)), salt: secret,
        info: Array("WebPush: info\0".utf8) + browserKey + ownKey)
    func derive(_ name: String, count: Int) -> [UInt8] {
        let info = Array("Content-Encoding: \(name)\0".utf8)
        return Array(hkdf(material, salt: salt, info: info).prefix(count))
    }
    let recordSize: [UInt8] = [0, 0, 0x10, 0]
    let lastRecordMark: UInt8 = 2
    let record = try sealWithAES128GCM(
        plaintext + [lastRecordMark], key: derive("aes128gcm", count: 16),
        nonce: derive("nonce", count: 12))
    return salt + recordSize + [UInt8(ownKey.count)] + ownKey + record
}

/// The first 32 bytes of HKDF with SHA-256 (RFC 5869).
private func hkdf(_ material: [UInt8], salt: [UInt8], info: [UInt8]) -> [UInt8] {
    HKDF.deriveKey(
        from: SecretBytes(copying: RawSpan(_elements: material.span)), salt: salt, info: info
    ).withBytes { [UInt8](copying: $0) }
}

/// Returns the ciphertext, followed by the tag.
private func sealWithAES128GCM(
    _ plaintext: [UInt8], key: [UInt8], nonce: [UInt8]
) throws(CryptoError) -> [UInt8] {
    let what = "encrypt a push message"
    let context = try unsafe attempt(what) { unsafe EVP_CIPHER_CTX_new() }
    defer { unsafe EVP_CIPHER_CTX_free(context) }
    var ciphertext = plaintext
    var tag = [UInt8](repeating: 0, count: Tag.byteCount)
    var count: Int32 = 0
    try attempt(what) { unsafe EVP_EncryptInit_ex2(context, EVP_aes_128_gcm(), key, nonce, nil) }
    try attempt(what) {
        unsafe EVP_EncryptUpdate(context, &ciphertext, &count, plaintext, Int32(plaintext.count))
    }
    try attempt(what) { unsafe EVP_EncryptFinal_ex(context, &tag, &count) }
    try attempt(what) { unsafe EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, 16, &tag) }
    return ciphertext + tag
}
