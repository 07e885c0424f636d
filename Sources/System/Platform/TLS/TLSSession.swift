internal import COpenSSL
internal import Glibc
internal import World

/// A non-blocking TLS session over a connected socket, which it doesn't own. It is used on one
/// loop.
@safe final class TLSSession {
    enum Role {
        /// If `expecting` is nil, any certificate from the authority is accepted.
        case client(expecting: PeerName?)
        case server
    }

    /// After a read of at least this size, the socket is read again at once. After a smaller read
    /// the socket is usually empty, and signals if it isn't. So a small message costs one system
    /// call.
    private static let byteCountBurst = 16 << 10
    /// The most bytes that a session with `keepBuffers` sends in one system call.
    private static let byteCountBatch = 144 << 10

    private let session: OpaquePointer
    private let expected: PeerName?
    /// SHA-256 of the trusted authority's certificate, used if we don't have that certificate.
    private let pin: [UInt8]?
    /// The name in the peer's certificate. Known once the handshake is done.
    private(set) var peer = PeerName("")
    private(set) var peerKey: [UInt8] = []
    /// The reason why the peer's certificate was rejected, if that aborted the handshake.
    private var trustFailure: TrustFailure?
    private var isEstablished = false
    /// The result that ended the last read: end of stream, or an error. It is reported after the
    /// earlier bytes have been delivered.
    private var last: IOResult?
    /// Whether the socket has to become readable before there is anything more to read.
    private var isDrained = false
    /// Whether records are collected in a buffer in front of the socket.
    private var batchesRecords = false
    /// The bytes that are encrypted, but that no write has reported as moved yet. They are reported
    /// only when the socket has them, so the caller waits for the socket as it would without a
    /// buffer.
    private var byteCountUnreported = 0

    /// Takes ownership of `session`.
    fileprivate init(
        _ session: OpaquePointer, descriptor: Int32, expected: PeerName?, isServer: Bool,
        pin: [UInt8]?
    ) {
        unsafe self.session = session
        self.expected = expected
        self.pin = pin
        // The certificate verification callback finds this object through this pointer. Unretained
        // is safe, because callbacks only happen within our own calls to OpenSSL.
        unsafe SSL_set_ex_data(session, 0, Unmanaged.passUnretained(self).toOpaque())
        unsafe SSL_set_fd(session, descriptor)
        if isServer {
            unsafe SSL_set_accept_state(session)
        } else {
            unsafe SSL_set_connect_state(session)
        }
    }

    convenience init(
        _ session: OpaquePointer, on descriptor: Int32, as role: Role, pin: [UInt8]?
    ) {
        switch role {
        case .client(let expected):
            unsafe self.init(
                session, descriptor: descriptor, expected: expected, isServer: false, pin: pin)
        case .server:
            unsafe self.init(
                session, descriptor: descriptor, expected: nil, isServer: true, pin: pin)
        }
    }

    deinit { unsafe SSL_free(session) }

    /// Whether OpenSSL may have buffered input, which can be read although the socket doesn't
    /// signal it.
    var hasMoreToRead: Bool { last != nil || !isDrained }

    /// Keeps this session's buffers while it is idle, overriding the context's setting. It then
    /// moves several records in each system call. Call this before the handshake.
    func keepBuffers() {
        unsafe SSL_ctrl(session, SSL_CTRL_CLEAR_MODE, Int(SSL_MODE_RELEASE_BUFFERS), nil)
        // OpenSSL's own read-ahead would move all unread bytes to the front of its buffer for each
        // record. So records pass through a buffer in front of the socket, in both directions.
        unsafe SSL_ctrl(session, SSL_CTRL_SET_READ_AHEAD, 0, nil)
        // The buffers have extra space for the records' headers and tags.
        let capacity = Self.byteCountBatch + (16 << 10)
        guard let buffer = unsafe BIO_new(BIO_f_buffer()),
            unsafe BIO_ctrl(buffer, BIO_C_SET_BUFF_SIZE, capacity, nil) == 1
        else { preconditionFailure("OpenSSL is out of memory") }
        let socket = unsafe SSL_get_wbio(session)
        unsafe BIO_up_ref(socket)
        // The session takes one reference to the chain for each direction.
        unsafe SSL_set0_wbio(session, BIO_push(buffer, socket))
        unsafe BIO_up_ref(buffer)
        unsafe SSL_set0_rbio(session, buffer)
        batchesRecords = true
    }

    func handshake() -> IOResult {
        ERR_clear_error()
        let result = unsafe SSL_do_handshake(session)
        guard result != 1 else {
            isEstablished = true
            return .moved(0)
        }
        return refusal(result)
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> IOResult {
        if let last { return last }
        var filled = 0
        isDrained = false
        while filled < buffer.count {
            var count = 0
            ERR_clear_error()
            let result = unsafe SSL_read_ex(
                session, buffer.baseAddress! + filled, buffer.count - filled, &count)
            guard result != 1 else {
                filled += count
                if filled < Self.byteCountBurst, !hasBufferedInput {
                    isDrained = true
                    break
                }
                continue
            }
            let step = refusal(result)
            switch step {
            case .wantsRead: isDrained = true
            case .ended, .failed: last = step
            case .moved, .wantsWrite: break
            }
            if filled == 0 { return step }
            break
        }
        return .moved(filled)
    }

    private var hasBufferedInput: Bool {
        unsafe SSL_has_pending(session) != 0
            || BIO_ctrl(SSL_get_rbio(session), BIO_CTRL_PENDING, 0, nil) > 0
    }

    /// Sends a prefix of the parts, of which there is at least one. The next call has to begin with
    /// the bytes that weren't reported as moved.
    func write(_ parts: UnsafeBufferPointer<iovec>) -> IOResult {
        guard batchesRecords else { return unsafe writeRecord(parts[0], from: 0) }
        if byteCountUnreported == 0, let refused = unsafe encrypt(parts) { return refused }
        if let refused = flush() { return refused }
        var offered = 0
        for index in 0..<parts.count { offered += unsafe parts[index].iov_len }
        let count = min(byteCountUnreported, offered)
        byteCountUnreported -= count
        return .moved(count)
    }

    /// Fills the buffer with one batch of records. Returns nil on success.
    private func encrypt(_ parts: UnsafeBufferPointer<iovec>) -> IOResult? {
        for index in 0..<parts.count {
            var offset = 0
            while unsafe offset < parts[index].iov_len,
                byteCountUnreported + SharedSocketBuffers.byteCountBlock <= Self.byteCountBatch
            {
                let step = unsafe writeRecord(parts[index], from: offset)
                guard case .moved(let count) = step else { return step }
                offset += count
                byteCountUnreported += count
            }
        }
        return nil
    }

    private func writeRecord(_ part: iovec, from offset: Int) -> IOResult {
        var count = 0
        ERR_clear_error()
        let result = unsafe SSL_write_ex(
            session, part.iov_base + offset, part.iov_len - offset, &count)
        return result == 1 ? .moved(count) : refusal(result)
    }

    /// Sends the buffered records. Returns nil when the socket has all of them.
    private func flush() -> IOResult? {
        let output = unsafe SSL_get_wbio(session)
        guard unsafe BIO_ctrl(output, BIO_CTRL_FLUSH, 0, nil) <= 0 else { return nil }
        let code = errno
        guard unsafe BIO_test_flags(output, BIO_FLAGS_SHOULD_RETRY) == 0 else { return .wantsWrite }
        return .failed(code == 0 ? .reset : .system(code))
    }

    /// Sends close_notify, so that the peer knows that the stream wasn't truncated.
    func end() -> IOResult {
        guard isEstablished else { return .moved(0) }
        ERR_clear_error()
        let result = unsafe SSL_shutdown(session)
        if result < 0, case .wantsWrite = refusal(result) { return .wantsWrite }
        if case .wantsWrite = flush() { return .wantsWrite }
        return .moved(0)
    }

    // MARK: Errors

    private func refusal(_ result: Int32) -> IOResult {
        let systemCode = errno
        let kind = unsafe SSL_get_error(session, result)
        // An error left in OpenSSL's error queue would be blamed on the next call.
        defer { ERR_clear_error() }
        switch kind {
        case SSL_ERROR_WANT_READ: return .wantsRead
        case SSL_ERROR_WANT_WRITE: return .wantsWrite
        case SSL_ERROR_ZERO_RETURN: return .ended
        case SSL_ERROR_SYSCALL:
            return .failed(systemCode == 0 ? .reset : .system(systemCode))
        default: return .failed(failure(ERR_peek_error()))
        }
    }

    private func failure(_ code: UInt) -> NetworkError {
        let reason = reasonText(code)
        switch reasonNumber(code) {
        case SSL_R_CERTIFICATE_VERIFY_FAILED:
            return .untrusted(trustFailure ?? .invalid(reason: reason))
        case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
            return .untrusted(.noCertificate)
        case SSL_R_UNEXPECTED_EOF_WHILE_READING:
            // Without close_notify the stream may be truncated, so this isn't a clean end.
            return isEstablished ? .reset : .handshakeFailed(reason: "the peer hung up")
        case SSL_R_UNSUPPORTED_PROTOCOL, SSL_R_VERSION_TOO_LOW, SSL_R_NO_SHARED_CIPHER,
            SSL_R_NO_SUITABLE_KEY_SHARE:
            return .handshakeFailed(reason: reason)
        case let number where number > SSL_AD_REASON_OFFSET:
            // An alert from the peer. Under TLS 1.3 a client receives it after finishing its
            // handshake.
            return .handshakeFailed(reason: "the peer says: \(reason)")
        default:
            return .garbage(reason: reason)
        }
    }

    /// OpenSSL's callback for each certificate in the peer's chain, ending with the peer's own.
    static func peerVerified(_ isValid: Int32, _ store: OpaquePointer?) -> Int32 {
        let index = SSL_get_ex_data_X509_STORE_CTX_idx()
        guard let native = unsafe X509_STORE_CTX_get_ex_data(store, index),
            let pointer = unsafe SSL_get_ex_data(OpaquePointer(native), 0)
        else { return 0 }
        let session = unsafe Unmanaged<TLSSession>.fromOpaque(pointer).takeUnretainedValue()
        guard unsafe isValid == 1 || session.isPinned(store) else {
            session.trustFailure = unsafe TrustFailure(
                code: X509_STORE_CTX_get_error(store),
                of: X509_STORE_CTX_get_current_cert(store))
            return 0
        }
        guard unsafe X509_STORE_CTX_get_error_depth(store) == 0 else { return 1 }
        guard let failure = unsafe session.verifyPeer(X509_STORE_CTX_get_current_cert(store)) else {
            return 1
        }
        session.trustFailure = failure
        unsafe X509_STORE_CTX_set_error(store, X509_V_ERR_APPLICATION_VERIFICATION)
        return 0
    }

    /// Whether the chain's only fault is an unknown authority, and that authority has the pinned
    /// fingerprint. OpenSSL continues to check signatures and dates.
    private func isPinned(_ store: OpaquePointer?) -> Bool {
        guard let pin,
            unsafe X509_STORE_CTX_get_error(store) == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN,
            let authority = unsafe X509_STORE_CTX_get_current_cert(store)
        else { return false }
        var fingerprint = [UInt8](repeating: 0, count: Int(EVP_MAX_MD_SIZE))
        var count: UInt32 = 0
        guard unsafe X509_digest(authority, EVP_sha256(), &fingerprint, &count) == 1,
            fingerprint.prefix(Int(count)) == pin[...]
        else { return false }
        unsafe X509_STORE_CTX_set_error(store, X509_V_OK)
        return true
    }

    /// Checks that a valid certificate belongs to the expected peer.
    private func verifyPeer(_ certificate: OpaquePointer?) -> TrustFailure? {
        guard let name = unsafe peerName(of: certificate) else {
            return .invalid(reason: "it contains no name")
        }
        guard let key = unsafe keyHash(of: certificate) else {
            return .invalid(reason: "its key can't be read")
        }
        peer = name
        peerKey = key
        guard let expected, expected != name else { return nil }
        return .otherPeer(expected: expected, shown: name)
    }
}
