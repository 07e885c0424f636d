internal import COpenSSL

/// HMAC-SHA-1, only for the one-time codes of authenticator apps.
package func hmacSHA1(_ bytes: [UInt8], key: [UInt8]) -> [UInt8] {
    var code = [UInt8](repeating: 0, count: 20)
    var byteCount = 0
    let isDone =
        unsafe EVP_Q_mac(
            nil, "HMAC", nil, "SHA1", nil, key, key.count, bytes, bytes.count, &code, code.count,
            &byteCount) != nil
    precondition(isDone && byteCount == code.count, "this OpenSSL has no HMAC-SHA-1")
    return code
}
