internal import KeyValue
internal import Schema
internal import World

/// A network with one connection to a storage node, which delivers replies without delay. So a
/// checker sees the node's state at the moment of each reply.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class DirectConnection: MessageNetwork, MessageConnection, Listener, @unchecked Sendable {
    let peer = PeerName("caller")
    let endpoint = Endpoint(host: "node", port: 7403)
    var remote: Endpoint { endpoint }
    let byteCountUnsent = 0
    /// Called with each reply and its raw bytes. Returns whether the node has to pause.
    var whenReplied: (StorageReply, [UInt8]) -> Bool = { _, _ in false }
    var whenAborted: () -> Void = {}
    private let lane: any Lane
    private var handler: (any ConnectionHandler)?
    private var coder = Coder()

    init(on lane: any Lane) { self.lane = lane }

    var isOpen: Bool { handler != nil }

    /// Hands a call to the node. `StorageFrame` has the layout.
    func deliver(_ call: StorageCall, _ body: ArraySlice<UInt8> = []) {
        var head: [UInt8] = []
        try? coder.encode(call, into: &head)
        let message = UInt16(head.count).littleEndianByteArray + head + body
        lane.run { [self] in unsafe handler?.link(self, received: message.span.bytes) }
    }

    func drain() { lane.run { [self] in handler?.connectionDrained(self) } }

    func send(_ head: RawSpan, _ body: RawSpan) -> WriteOutcome {
        guard let reply = try? coder.decode(StorageReply.self, from: head.extracting(2...)) else {
            return .refused
        }
        return whenReplied(reply, [UInt8](copying: body)) ? .acceptedPause : .accepted
    }

    /// Releases the node, which refers to this connection.
    func close() { handler = nil }

    func abort() { whenAborted() }

    func connect(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: ConnectionSettings,
        on lane: any Lane, handler: any ConnectionHandler
    ) -> any MessageConnection {
        preconditionFailure("a storage node only accepts connections")
    }

    func listen(
        at endpoint: Endpoint, settings: ConnectionSettings, on lane: any Lane,
        accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
        refused: @escaping @Sendable (_ remote: Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener {
        handler = accept(self)
        return self
    }
}
