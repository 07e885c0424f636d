internal import CMicroHTTPD
internal import Glibc
internal import Platform

/// Owns the file descriptor that carries a WebSocket.
///
/// Without TLS it is a duplicate of the connection's socket. The upgrade is ended at once, so that
/// libmicrohttpd frees the connection and closes the original. The duplicate stays open. With TLS
/// it is one end of a socket pair, to which libmicrohttpd passes the decrypted input. Output goes
/// directly to the TLS session, because libmicrohttpd 0.9.75 would send it in records of four bytes.
@safe final class WebSocketTransport {
    /// The socket's descriptor. Negative if no descriptor was available.
    let descriptor: Int32
    private var handle: OpaquePointer?
    /// The connection's own socket, which tells when `send` can continue. Nil without TLS.
    let tlsDescriptor: Int32?
    /// libmicrohttpd keeps the session and its socket until the upgrade is ended.
    private let tls: gnutls_session_t?
    private unowned let server: Server

    init(
        upgraded socket: Int32, handle: OpaquePointer, tls: gnutls_session_t?,
        of connection: Connection
    ) {
        server = connection.server
        unsafe self.tls = tls
        tlsDescriptor = unsafe tls == nil ? nil : connection.pollDescriptor.fd
        if tlsDescriptor != nil {
            descriptor = socket
            unsafe self.handle = handle
        } else {
            descriptor = fcntl(socket, F_DUPFD_CLOEXEC, 0)
            unsafe end_upgrade(handle)
            server.runSoon()
        }
    }

    private var isClosed = false

    /// Returns the number of bytes sent, or nil if the connection has failed. After a result of 0, the
    /// next call must begin with the same bytes.
    func send(_ bytes: [UInt8]) -> Int? {
        guard !isClosed else { return nil }
        guard let tls = unsafe tls else {
            let count = unsafe Glibc.send(descriptor, bytes, bytes.count, sendFlags)
            return count >= 0 ? count : errno == EAGAIN || errno == EINTR ? 0 : nil
        }
        let count = unsafe gnutls_record_send(tls, bytes, bytes.count)
        if count >= 0 { return count }
        return count == GNUTLS_E_AGAIN || count == GNUTLS_E_INTERRUPTED ? 0 : nil
    }

    func close() {
        guard !isClosed else { return }
        isClosed = true
        if let handle = unsafe handle {
            // Ending the upgrade also closes the descriptor, after the remaining output was sent.
            // libmicrohttpd notices in its next runs.
            unsafe end_upgrade(handle)
            server.runSoon()
            server.loop.run { [server] in server.runSoon() }
        } else if descriptor >= 0 {
            Glibc.close(descriptor)
        }
    }

    deinit { close() }
}
