internal import COpenSSL

/// An error from OpenSSL, with its message.
package enum CryptoError: Error, Equatable, Sendable, CustomStringConvertible {
    /// External input is malformed. `what` names the expected kind of data.
    case malformed(what: String, reason: String)
    /// Authentication failed: the key, nonce, header, ciphertext or tag is wrong or was modified.
    /// GCM can't tell which, and no plaintext is returned.
    case notAuthentic
    case wrongKeyByteCount(found: Int, expected: Int)
    /// The certificate doesn't match the key, or an authority's certificate isn't a CA certificate.
    case mismatch(String)
    /// An operation on good input failed inside the library.
    case failed(what: String, reason: String)

    package var description: String {
        switch self {
        case .malformed(let what, let reason):
            "not a valid \(what): \(reason)"
        case .notAuthentic:
            "decryption failed: wrong key, or the data was modified; use another copy"
        case .wrongKeyByteCount(let found, let expected):
            "a key of \(found) bytes was given; it must have \(expected)"
        case .mismatch(let reason):
            reason
        case .failed(let what, let reason):
            "cannot \(what): \(reason)"
        }
    }
}

/// OpenSSL keeps its errors in a queue per thread. An error that stays there makes the next call on
/// the thread, such as a TLS read, look as if it had failed. So every call here ends with an empty
/// queue.
enum OpenSSLErrorQueue {
    static func clear() {
        ERR_clear_error()
    }

    /// Removes and returns this thread's errors, oldest (the root cause) first.
    static func drain() -> String {
        var reasons: [String] = []
        var data: UnsafePointer<CChar>?
        var flags: Int32 = 0
        while true {
            let code = unsafe ERR_get_error_all(nil, nil, nil, &data, &flags)
            guard code != 0 else { break }
            // Operating system errors have a number, but OpenSSL has no message for them.
            var reason = "error \(code & 0x7fff_ffff)"
            if let text = unsafe ERR_reason_error_string(code) {
                reason = unsafe String(cString: text)
            }
            if flags & ERR_TXT_STRING != 0, let text = unsafe data, unsafe text.pointee != 0 {
                reason += unsafe " (\(String(cString: text)))"
            }
            if reasons.last != reason { reasons.append(reason) }
        }
        return reasons.isEmpty ? "no reason given" : reasons.joined(separator: "; ")
    }
}

/// Calls an OpenSSL function that returns a pointer on success.
func attempt(
    _ what: @autoclosure () -> String, _ call: () -> OpaquePointer?
) throws(CryptoError) -> OpaquePointer {
    OpenSSLErrorQueue.clear()
    guard let result = unsafe call() else {
        throw .failed(what: what(), reason: OpenSSLErrorQueue.drain())
    }
    OpenSSLErrorQueue.clear()
    return unsafe result
}

/// Calls an OpenSSL function that returns a positive number on success.
@discardableResult
func attempt(
    _ what: @autoclosure () -> String, _ call: () -> Int32
) throws(CryptoError) -> Int32 {
    OpenSSLErrorQueue.clear()
    let result = call()
    guard result > 0 else { throw .failed(what: what(), reason: OpenSSLErrorQueue.drain()) }
    OpenSSLErrorQueue.clear()
    return result
}

/// Calls an OpenSSL decoder on external input.
func parse(
    _ what: String, _ call: () -> OpaquePointer?
) throws(CryptoError) -> OpaquePointer {
    OpenSSLErrorQueue.clear()
    guard let result = unsafe call() else {
        throw .malformed(what: what, reason: OpenSSLErrorQueue.drain())
    }
    OpenSSLErrorQueue.clear()
    return unsafe result
}
