package struct WebSocketSettings: Sendable {
    /// The size limit of a message. A longer message closes the WebSocket with code 1009.
    package var byteCountMessageMax = 1 << 20
    /// The high watermark: with this many bytes unsent, `send` asks the caller to pause.
    /// `webSocketDrained` ends the pause at a quarter of this.
    package var highWatermark = 256 << 10
    /// With this many bytes unsent, `send` rejects further messages.
    package var byteCountUnsentMax = 2 << 20
    /// A peer that is silent for this long gets a ping.
    package var pingInterval: Duration = .seconds(30)
    /// A peer that stays silent for this long after a ping is dropped.
    package var pongTimeout: Duration = .seconds(20)
    /// A peer that reads none of its pending bytes for this long is dropped.
    package var sendTimeout: Duration = .seconds(30)
    /// How long the peer may take to answer our close frame.
    package var closeTimeout: Duration = .seconds(5)

    package init() {}
}

/// The reason why a WebSocket closed (RFC 6455, section 7.4).
package struct WebSocketCloseCode: Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt16

    package init(_ rawValue: UInt16) {
        self.rawValue = rawValue
    }

    package static let normal = WebSocketCloseCode(1000)
    package static let goingAway = WebSocketCloseCode(1001)
    package static let protocolError = WebSocketCloseCode(1002)
    /// The peer's close frame had no code. This code is never sent.
    package static let none = WebSocketCloseCode(1005)
    /// The connection broke without a close frame. This code is never sent.
    package static let abnormal = WebSocketCloseCode(1006)
    package static let policyViolation = WebSocketCloseCode(1008)
    package static let messageTooBig = WebSocketCloseCode(1009)
    package static let internalError = WebSocketCloseCode(1011)

    package var description: String { "\(rawValue)" }
}

/// Receives a WebSocket's events. All methods are called on the server's loop.
package protocol WebSocketHandler: AnyObject, Sendable {
    func webSocketOpened(_ socket: WebSocket)
    func webSocket(_ socket: WebSocket, received text: String)
    func webSocket(_ socket: WebSocket, received bytes: RawSpan)
    /// Most of the unsent bytes have been sent, so a paused sender may continue.
    func webSocketDrained(_ socket: WebSocket)
    /// The last callback for this WebSocket.
    func webSocketClosed(_ socket: WebSocket, _ code: WebSocketCloseCode, reason: String)
}
