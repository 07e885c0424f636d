/// A server's limits. A client that exceeds one gets an error response or, if that is impossible,
/// is disconnected. A `ServerEvent` reports it.
package struct ServerSettings: Sendable {
    /// The limit on concurrent connections. Further connections get status 503 and are closed.
    package var connectionCountMax = 16_384
    /// The limit on connections from one IPv4 address or IPv6 /64 network. A trusted proxy's
    /// connection counts towards the limit of the client of its latest request.
    package var connectionCountPerAddressMax = 4_096
    /// The limit on requests in asynchronous handlers. Further requests get status 503.
    package var requestCountMax = 4_096
    /// The size limit of the request line and header fields; a larger header gets status 431. It
    /// must be at most half of `byteCountConnection`.
    package var byteCountHeaderMax = 16 << 10
    /// A body that is declared or found to be larger gets status 413. Bodies are streamed, so this
    /// limits the size of a request, not memory.
    package var byteCountBodyMax = 64 << 30
    /// The time limit for a request's header. For the first request it counts from accepting the
    /// connection, including the TLS handshake. For later requests it counts from the request line.
    package var headerTimeout: Duration = .seconds(10)
    /// The time limit from the end of one response to the header of the next request.
    package var idleTimeout: Duration = .seconds(75)
    /// The minimum transfer rate, in bytes per second. A client that sends or reads more slowly is
    /// disconnected, if the server is waiting only for it. `rateGrace` is how far the client may
    /// fall behind.
    package var byteRateMin = 1024
    package var rateGrace: Duration = .seconds(10)
    /// The buffer of each connection, for the header and for body bytes that were read ahead. Above
    /// 32 KiB it is mapped separately, and so is returned to the system afterwards.
    package var byteCountConnection = 36 << 10
    /// The certificate to serve TLS with. See `Server.replace(certificate:)`.
    package var certificate: Certificate? = nil
    /// Whether browsers trust the certificate, and are told never to use plain HTTP for its host.
    package var hasPublicCertificate = false
    /// Lets servers on other loops listen at the same port, each with a share of the connections.
    package var sharesPort = false
    package var webSocket = WebSocketSettings()

    package init() {}

    /// How often deadlines are checked. Each is enforced within a quarter of the shortest timeout.
    var sweepInterval: Duration {
        let shortest =
            [
                headerTimeout, idleTimeout, rateGrace, webSocket.pingInterval,
                webSocket.pongTimeout,
                webSocket.sendTimeout, webSocket.closeTimeout,
            ].min() ?? .seconds(1)
        return min(max(shortest / 4, .milliseconds(5)), .seconds(1))
    }
}

/// An event that operators may want to count or log. Reported on the loop.
package enum ServerEvent: Sendable, Equatable {
    case connectionAccepted
    case connectionRefused(code: String)
    /// The server itself rejected the request.
    case requestRefused(code: String)
    /// The client was disconnected for being too slow in this phase.
    case clientTooSlow(TimeoutPhase)
    /// The handler threw an error other than `HTTPError`, or returned an invalid response.
    case handlerFailed(method: String, path: String, reason: String)
    case webSocketOpened
    case webSocketClosed(WebSocketCloseCode)
    /// A log message from libmicrohttpd, such as for a bad request or a failed handshake.
    case note(String)

    package enum TimeoutPhase: Sendable, Equatable {
        case header, idle, upload, download, webSocketPong, webSocketReading
    }
}
