/// Connections that carry messages between nodes. A message arrives whole or not at all. Higher
/// layers handle retries, delays and duplicates. The simulator loses, duplicates and reorders
/// messages, although a real connection does so only by closing.
///
/// As with streams, everything happens on the given lane, and a connection's methods never call a
/// handler synchronously.
package protocol MessageNetwork: AnyObject, Sendable {
    func connect(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: ConnectionSettings,
        on lane: any Lane, handler: any ConnectionHandler
    ) -> any MessageConnection

    func listen(
        at endpoint: Endpoint, settings: ConnectionSettings, on lane: any Lane,
        accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
        refused: @escaping @Sendable (_ remote: Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener
}

package struct ConnectionSettings: Sendable {
    package var stream = StreamSettings()
    /// The size limit of a message. The sender rejects a longer message, and the receiver closes
    /// the connection.
    package var byteCountMessageMax = 4 << 20

    package init() {}
}

package protocol MessageConnection: AnyObject, Sendable {
    var peer: PeerName { get }
    /// The SHA-256 of the peer's authenticated public key. Empty if the transport has no keys.
    var peerKey: [UInt8] { get }
    var remote: Endpoint { get }
    var byteCountUnsent: Int { get }
    /// The round-trip time that the system measures. Nil if unknown.
    var roundTrip: Duration? { get }

    /// Copies and queues a message. The message is passed in two parts, so that the caller needn't
    /// copy to add a header. A message longer than `byteCountMessageMax` is refused.
    func send(_ head: RawSpan, _ body: RawSpan) -> WriteOutcome
    /// Sends the queued messages, then closes the connection. `connectionClosed` follows.
    func close()
    func abort()
}

package protocol ConnectionHandler: AnyObject, Sendable {
    /// Called when an outgoing connection has opened. Not called for accepted connections.
    func connectionOpened(_ link: any MessageConnection)
    func link(_ link: any MessageConnection, received message: RawSpan)
    func connectionDrained(_ link: any MessageConnection)
    /// The last callback for a connection, and the only callback if connecting failed.
    func connectionClosed(_ link: any MessageConnection, reason: NetworkError)
}

extension MessageConnection {
    package var peerKey: [UInt8] { [] }
    package var roundTrip: Duration? { nil }
}
