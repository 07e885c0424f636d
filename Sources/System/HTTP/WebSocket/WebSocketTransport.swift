internal import CMicroHTTPD
internal import Glibc
internal import Platform

/// Owns the file descriptor that carries a WebSocket.
///
/// Without TLS it is a duplicate of the connection's socket. The upgrade is ended at once, so that
/// libmicrohttpd frees the connection and closes the original. The duplicate stays open. With TLS
/// it is one end of a socket pair, and libmicrohttpd translates between the other end and the
/// connection.
@safe final class WebSocketTransport {
    /// The socket's descriptor. Negative if no descriptor was available.
    let descriptor: Int32
    private var handle: OpaquePointer?
    private unowned let server: Server

    init(upgraded socket: Int32, handle: OpaquePointer, server: Server) {
        self.server = server
        if server.settings.certificate != nil {
            descriptor = socket
            unsafe self.handle = handle
        } else {
            descriptor = fcntl(socket, F_DUPFD_CLOEXEC, 0)
            unsafe end_upgrade(handle)
            server.runSoon()
        }
    }

    private var isClosed = false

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
