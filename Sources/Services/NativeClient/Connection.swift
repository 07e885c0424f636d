internal import Schema
internal import World

/// A connection to one node. After the handshake it carries requests and answers, one batch per
/// frame. Calls its owner back on the loop.
///
/// `@unchecked Sendable`: used on the loop only.
final class Connection: ConnectionHandler, @unchecked Sendable {
    static let version: UInt32 = 1
    private static let byteCountFrameMax = 1 << 20
    /// How long sent data may stay unacknowledged: about five lost packets in a row. Pending
    /// requests are then retried on another node.
    private static let unacknowledgedMax = Duration.milliseconds(1500)

    let endpoint: Endpoint
    /// The time by which the node has to admit the client.
    let deadline: Instant
    private let secret: AccountSecret?
    private let isRecovering: Bool
    private let loop: any Lane
    private let ended: (Connection, String) -> Void
    private let opened: (Connection, Result<ClientAccepted, ClientError>) -> Void
    private let answered: (ClientAnswer) -> Void
    private var link: (any MessageConnection)?
    private var isOpen = false
    /// When the node last sent data.
    private(set) var heard: Instant
    /// The reason why the connection was aborted.
    private var failure: NetworkError?
    private var outgoing: [ClientRequest] = []
    private var byteCountOutgoing = 0
    private var isFlushDue = false
    private var coder = Coder()
    private var frame: [UInt8] = []

    init(
        to endpoint: Endpoint, expecting expected: PeerName?, over network: any MessageNetwork,
        secret: AccountSecret?, isRecovering: Bool, deadline: Instant, on loop: any Lane,
        opened: @escaping (Connection, Result<ClientAccepted, ClientError>) -> Void,
        answered: @escaping (ClientAnswer) -> Void,
        ended: @escaping (Connection, String) -> Void
    ) {
        self.endpoint = endpoint
        self.deadline = deadline
        self.secret = secret
        self.isRecovering = isRecovering
        self.loop = loop
        self.opened = opened
        self.answered = answered
        self.ended = ended
        heard = loop.clock.now()
        var settings = ConnectionSettings()
        settings.stream.unacknowledgedMax = Self.unacknowledgedMax
        settings.stream.keepsBuffers = true
        settings.byteCountMessageMax = ClusterClient.byteCountMessageMax
        link = network.connect(
            to: endpoint, expecting: expected, settings: settings, on: loop, handler: self)
    }

    func abort(because failure: NetworkError? = nil) {
        self.failure = failure
        link?.abort()
    }

    func close() {
        flush()
        link?.close()
    }

    /// Requests sent in one turn of the loop share a frame.
    func send(_ request: ClientRequest) {
        outgoing.append(request)
        byteCountOutgoing += request.estimatedByteCount
        if byteCountOutgoing >= Self.byteCountFrameMax || outgoing.count == 4096 { return flush() }
        guard !isFlushDue else { return }
        isFlushDue = true
        loop.run { [self] in flush() }
    }

    private func flush() {
        isFlushDue = false
        guard isOpen, !outgoing.isEmpty else { return }
        send(message: ClientRequests(requests: outgoing))
        outgoing.removeAll(keepingCapacity: true)
        byteCountOutgoing = 0
    }

    private func send(message: some Message) {
        frame.removeAll(keepingCapacity: true)
        do throws(SchemaError) { try coder.encode(message, into: &frame) } catch {
            preconditionFailure("limits were checked earlier: \(error)")
        }
        // Abort the connection if its send queue is full, which means that the node has stopped
        // reading.
        if unsafe link?.send(frame.span.bytes, RawSpan()) == .refused { link?.abort() }
    }

    // MARK: The connection

    func connectionOpened(_ link: any MessageConnection) {
        send(
            message: ClientHello(
                versionMin: Self.version, versionMax: Self.version, secret: secret,
                software: "cairn", isRecovering: isRecovering ? true : nil))
    }

    func link(_ link: any MessageConnection, received message: RawSpan) {
        heard = loop.clock.now()
        do throws(SchemaError) {
            guard isOpen else {
                return welcome(try coder.decode(ClientHelloReply.self, from: message))
            }
            for answer in try coder.decode(ClientAnswers.self, from: message).answers {
                answered(answer)
            }
        } catch {
            if !isOpen { opened(self, .failure(.malformed(endpoint))) }
            link.abort()
        }
    }

    private func welcome(_ welcome: ClientHelloReply) {
        switch welcome.answer {
        case .accepted(let accepted):
            isOpen = true
            opened(self, .success(accepted))
            flush()
        case .refused(let failure):
            opened(self, .failure(.refused(failure)))
            link?.close()
        }
    }

    func connectionDrained(_ link: any MessageConnection) {}

    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
        isOpen = false
        self.link = nil
        ended(self, "\(failure ?? reason)")
    }
}

extension ClientRequest {
    fileprivate var estimatedByteCount: Int {
        switch body {
        case .command(let command): 64 + command.operation.count
        case .read(let read): 64 + read.query.count
        case .page(let page): 256 + page.known.count
        default: 256
        }
    }
}
