/// A host name or IP address and a port, to listen at or connect to.
package struct Endpoint: Hashable, Sendable, CustomStringConvertible {
    /// A host name or IP address. An IPv6 address has no brackets.
    package let host: String
    /// Port 0 lets the system choose a free port when listening.
    package let port: UInt16

    package init(host: String, port: UInt16) {
        self.host = host
        self.port = port
    }

    package var description: String {
        host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
    }
}

/// The peer's name, as proven by its certificate. Empty without TLS.
package struct PeerName: Hashable, Sendable, CustomStringConvertible {
    package let text: String

    package init(_ text: String) {
        self.text = text
    }

    package var description: String { text }
}

/// Opens and accepts byte streams. `connect`, a stream's methods and its handler all run on the
/// given lane. A stream's methods never call the handler synchronously, so a handler may call any
/// of them. A stream stays open, even without references to it, until it is closed locally, by the
/// peer, or by a timeout.
package protocol StreamNetwork: AnyObject, Sendable {
    /// Starts connecting, and returns at once. `expected` is the name that the peer's certificate
    /// must contain; nil accepts any certificate that the certificate authority has signed.
    func connect(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: StreamSettings,
        on lane: any Lane, handler: any StreamHandler
    ) -> any ByteStream

    /// `accept` is called for each stream once it is open (with TLS: once the peer is
    /// authenticated). It returns the stream's handler, or nil to abort the stream. `refused`
    /// receives, for the log, each connection that failed before it was open, and the reason.
    /// `listen` may be called from any thread.
    func listen(
        at endpoint: Endpoint, settings: StreamSettings, on lane: any Lane,
        accept: @escaping @Sendable (any ByteStream) -> (any StreamHandler)?,
        refused: @escaping @Sendable (_ remote: Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener
}

package struct StreamSettings: Sendable {
    /// The time limit for opening a stream, including name lookup and the TLS handshake.
    package var connectTimeout: Duration = .seconds(5)
    /// The stream closes when the peer's machine has acknowledged no sent byte for this long, as
    /// after a power cut. A slow peer process doesn't trigger this, because its kernel still
    /// acknowledges. Nil uses the system's limit of 15 minutes.
    package var unacknowledgedMax: Duration? = nil
    /// The stream closes after this long without traffic in either direction. Nil disables the
    /// timeout.
    package var idleTimeout: Duration? = nil
    /// How long closing may take: sending the remaining bytes, and waiting for the peer to close.
    package var closeTimeout: Duration = .seconds(5)
    /// The high watermark: with this many bytes unsent, `write` asks the caller to pause.
    /// `streamDrained` ends the pause below the low watermark.
    package var highWatermark = 1 << 20
    package var lowWatermark = 256 << 10
    /// A write is refused if it would leave more than this many bytes unsent.
    package var byteCountUnsentMax = 8 << 20
    /// The limit on bytes that the handler hasn't consumed. At the limit, the socket isn't read
    /// until `resumeReading`.
    package var byteCountUnreadMax = 1 << 20
    /// Keeps the TLS record buffers, about 80 KiB, while the stream is idle. Use it for a few busy
    /// connections. Otherwise the buffers are allocated and freed for each record.
    package var keepsBuffers = false
    /// The limit on a listener's concurrent connections. Further connections are closed at once.
    package var connectionCountMax = 16_384

    package init() {}
}

package protocol Listener: AnyObject, Sendable {
    /// The listening address, with the port that was actually bound if 0 was requested.
    var endpoint: Endpoint { get }
    /// Stops accepting connections. Open streams stay open. May be called from any thread.
    func close()
}

package enum WriteOutcome: Equatable, Sendable {
    case accepted
    /// The bytes were accepted, but the peer reads too slowly: pause until `streamDrained`.
    case acceptedPause
    /// No bytes were accepted. Either the stream isn't open, or the write would exceed the limit on
    /// unsent bytes. In the latter case `streamDrained` signals when there is space.
    case refused
}

package protocol ByteStream: AnyObject, Sendable {
    /// The peer's authenticated name. Empty without TLS.
    var peer: PeerName { get }
    /// The SHA-256 of the peer's authenticated public key. Empty without TLS.
    var peerKey: [UInt8] { get }
    var remote: Endpoint { get }
    var byteCountUnsent: Int { get }
    /// The round-trip time that the system measures. Nil if unknown.
    var roundTrip: Duration? { get }

    /// Whether a write of this size would be accepted now. If not, and the stream is open,
    /// `streamDrained` signals when to try again.
    func hasSpace(for byteCount: Int) -> Bool
    /// Accepts all of the bytes or none. A write larger than `byteCountUnsentMax` always fails.
    func write(_ bytes: RawSpan) -> WriteOutcome
    /// Resumes reading the socket, and delivers the unconsumed bytes again.
    func resumeReading()
    /// Sends the accepted bytes, then closes the stream. No more input is delivered. `streamClosed`
    /// follows.
    func close()
    /// Closes the stream at once, drops unsent bytes, and resets the connection. `streamClosed`
    /// follows.
    func abort()
}

package protocol StreamHandler: AnyObject, Sendable {
    /// Called when an outgoing stream has opened. Not called for accepted streams.
    func streamOpened(_ stream: any ByteStream)
    /// Returns how many bytes the handler consumed from the start. The rest is delivered again,
    /// together with later bytes.
    func stream(_ stream: any ByteStream, received bytes: RawSpan) -> Int
    func streamDrained(_ stream: any ByteStream)
    /// The last callback for a stream, and the only callback if connecting failed.
    func streamClosed(_ stream: any ByteStream, reason: NetworkError)
}

/// The reason why a connection closed, or failed to open.
package enum NetworkError: Error, Equatable, Sendable, CustomStringConvertible {
    case closedByPeer
    /// The local side closed the connection.
    case closed
    case refused(Endpoint)
    case unreachable(Endpoint, reason: String)
    case unknownName(String)
    case timedOut(after: Duration)
    case idle(for: Duration)
    case reset
    /// The listener has reached its connection limit.
    case tooManyConnections(countMax: Int)
    case addressInUse(Endpoint)
    case addressNotAvailable(Endpoint)
    case notPermitted(Endpoint)
    case tooManyOpenFiles
    case untrusted(TrustFailure)
    /// The peer aborted the TLS handshake, for example because it doesn't trust our certificate.
    case handshakeFailed(reason: String)
    /// The received bytes violate the protocol.
    case garbage(reason: String)
    case other(code: Int32, reason: String)

    package var description: String {
        switch self {
        case .closedByPeer: "the peer closed the connection"
        case .closed: "closed"
        case .refused(let endpoint): "connection refused by \(endpoint)"
        case .unreachable(let endpoint, let reason): "cannot reach \(endpoint): \(reason)"
        case .unknownName(let name): "cannot resolve the host name \(name)"
        case .timedOut(let limit): "no response within \(limit)"
        case .idle(let limit): "idle for \(limit)"
        case .reset: "the connection was reset"
        case .tooManyConnections(let countMax):
            "\(countMax) connections are open, which is the limit; raise it or add a node"
        case .addressInUse(let endpoint):
            "\(endpoint) is in use by another process; stop it or choose another port"
        case .addressNotAvailable(let endpoint):
            "\(endpoint) is not an address of this machine"
        case .notPermitted(let endpoint):
            "not permitted to listen at \(endpoint); ports below 1024 need privileges"
        case .tooManyOpenFiles:
            "too many open files; raise the limit (ulimit -n, LimitNOFILE=)"
        case .untrusted(let failure): "\(failure)"
        case .handshakeFailed(let reason): "the TLS handshake failed: \(reason)"
        case .garbage(let reason): "protocol error: \(reason)"
        case .other(let code, let reason): "\(reason) (error \(code))"
        }
    }
}

/// Why a certificate was not accepted.
package enum TrustFailure: Error, Equatable, Sendable, CustomStringConvertible {
    case noCertificate
    case expired
    case notYetValid
    /// The certificate wasn't signed by this cluster's certificate authority.
    case otherAuthority(reason: String)
    case otherPeer(expected: PeerName, shown: PeerName)
    case invalid(reason: String)

    package var description: String {
        switch self {
        case .noCertificate: "the peer presented no certificate"
        case .expired: "the peer's certificate has expired"
        case .notYetValid: "the peer's certificate is not valid yet; compare the clocks"
        case .otherAuthority(let reason):
            "the peer's certificate is not signed by this cluster's authority: \(reason)"
        case .otherPeer(let expected, let shown):
            "the peer is \(shown), not \(expected)"
        case .invalid(let reason): "the peer's certificate is not acceptable: \(reason)"
        }
    }
}

extension ByteStream {
    package var peerKey: [UInt8] { [] }
    package var roundTrip: Duration? { nil }
}
