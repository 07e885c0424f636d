internal import APIModel
internal import Client
internal import Coding
internal import KeyValue
internal import NativeClient
internal import Platform
internal import Schema
internal import Synchronization
internal import World

/// Reaches the nodes' admin ports through a gateway's REST API, with the user's own login. Each
/// request becomes an HTTP request, and the gateway checks the user's rights (`AdminRelay`).
final class GatewayNetwork: MessageNetwork {
    /// The address that stands for the gateway itself.
    static let gateway = Endpoint(host: "gateway", port: 0)

    /// The fingerprint of the cluster's certificate authority.
    let authority: [UInt8]
    private let login: Login
    /// HTTP requests block, so each takes a client with a thread of its own.
    private let idle = Mutex<[(client: APIClient, thread: EventLoop)]>([])

    init(_ login: Login) throws {
        self.login = login
        let client = try APIClient(login)
        client.failFast { _, _ in }
        do {
            authority = Base64.decode(try client.call(API.RelayAdminRequest()).authority) ?? []
        } catch {
            throw AdminCommands.Refused(
                description: "\(error)\nThis used your login at \(login.gateway). --data FOLDER or "
                    + "--admin-token also work without a login, and without a quorum.")
        }
        guard authority.count == 32 else { throw ClientError.malformed(Self.gateway) }
    }

    func connect(
        to endpoint: Endpoint, expecting _: PeerName?, settings _: ConnectionSettings,
        on lane: any Lane, handler: any ConnectionHandler
    ) -> any MessageConnection {
        let connection = RelayedConnection(to: endpoint, over: self, on: lane, handler)
        lane.run { handler.connectionOpened(connection) }
        return connection
    }

    func listen(
        at endpoint: Endpoint, settings _: ConnectionSettings, on _: any Lane,
        accept _: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
        refused _: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener {
        throw .notPermitted(endpoint)
    }

    fileprivate func send(
        _ request: ClientRequest, to endpoint: Endpoint,
        whenDone: @escaping @Sendable (Result<ClientAnswer, any Error>) -> Void
    ) {
        do {
            let worker =
                try idle.withLock { $0.popLast() }
                ?? (client: APIClient(login), thread: EventLoop(name: "relay", mayBlock: true))
            let operation = try API.RelayAdminRequest {
                $0.node = endpoint == Self.gateway ? nil : endpoint.description
                $0.request = Base64.encode(try request.encoded())
            }
            // `ClusterClient` has the deadlines and the retries.
            worker.client.supervision = Supervision(silenceMax: .seconds(3_600))
            worker.thread.run { [self] in
                let result = Result {
                    try ClientAnswer(
                        decoding: Base64.decode(worker.client.call(operation).answer ?? "") ?? [])
                }
                idle.withLock { $0.append(worker) }
                whenDone(result)
            }
        } catch { whenDone(.failure(error)) }
    }
}

/// `@unchecked Sendable`: its state is only used on the lane.
private final class RelayedConnection: MessageConnection, @unchecked Sendable {
    let peer = PeerName("gateway")
    let remote: Endpoint
    let byteCountUnsent = 0
    private let network: GatewayNetwork
    private let lane: any Lane
    /// Nil once the connection has closed.
    private var handler: (any ConnectionHandler)?
    private var hasGreeted = false

    init(
        to remote: Endpoint, over network: GatewayNetwork, on lane: any Lane,
        _ handler: any ConnectionHandler
    ) {
        self.remote = remote
        self.network = network
        self.lane = lane
        self.handler = handler
    }

    func send(_ head: RawSpan, _: RawSpan) -> WriteOutcome {
        guard hasGreeted else {
            hasGreeted = true
            // A question about the node's status shows whether it is reachable.
            pass(ClientRequest(ticket: 0, body: .status(ClientStatus()))) { answer in
                if case .refused(let failure) = answer.body {
                    return ClientHelloReply(answer: .refused(failure))
                }
                return ClientHelloReply(
                    answer: .accepted(
                        ClientAccepted(version: 1, cluster: FixedBytes { _ in 0 }, node: 0)))
            }
            return .accepted
        }
        guard let batch = decoded(ClientRequests.self, [UInt8](copying: head)) else {
            return .refused
        }
        for request in batch.requests { pass(request) { ClientAnswers(answers: [$0]) } }
        return .accepted
    }

    private func pass(
        _ request: ClientRequest, reply: @escaping @Sendable (ClientAnswer) -> some Message
    ) {
        network.send(request, to: remote) { [self] result in
            lane.run { [self] in
                let answer: ClientAnswer
                switch result {
                case .success(let received): answer = received
                case .failure(let error as APIClient.Refused)
                where error.status < 500 && error.code != "node_unreachable":
                    let failure = Failure(
                        code: error.code,
                        message: String(error.description.unicodeScalars.prefix(500)),
                        outcome: .notDone)
                    answer = ClientAnswer(ticket: request.ticket, body: .refused(failure))
                case .failure(let error): return end(.unreachable(remote, reason: "\(error)"))
                }
                let bytes = encoded(reply(answer))
                unsafe handler?.link(self, received: bytes.span.bytes)
            }
        }
    }

    func close() { abort() }
    func abort() { lane.run { [self] in end(.closed) } }
    private func end(_ reason: NetworkError) {
        handler.take()?.connectionClosed(self, reason: reason)
    }
}
