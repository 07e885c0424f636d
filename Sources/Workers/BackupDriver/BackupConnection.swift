internal import Cluster
package import NativeClient
package import Schema
internal import Supervisor
internal import Synchronization
package import World

/// The connections through which a backup reads from a cluster's nodes.
package final class BackupConnection: ControlClient {
    /// Reaches any node.
    let client: ClusterClient
    let lane: any Lane
    private let secret: AccountSecret?
    private let timeout: Duration
    private let dialer: Dialer
    private let connections = Mutex<[Endpoint: ClusterClient]>([:])
    /// The nodes whose last request has failed.
    private let failed = Mutex<Set<Endpoint>>([])

    package init(
        _ addresses: [Endpoint], secret: AccountSecret?, timeout: Duration, via dialer: Dialer
    ) {
        self.secret = secret
        self.timeout = timeout
        self.dialer = dialer
        lane = dialer.lane
        client = ClusterClient(addresses, secret: secret, timeout: timeout, via: dialer)
    }

    func pause(_ duration: Duration) async throws {
        await lane.wait(duration)
        try Task.checkCancellation()
    }

    package func close() async {
        let open = connections.withLock { $0.sorted { "\($0.key)" < "\($1.key)" }.map(\.value) }
        for client in open + [client] { await client.close() }
    }

    package func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await ask(question) { try await client.read(StateMachineFactory.control, $0) }
    }

    func ask(_ request: ClientRequestBody, of node: Endpoint) async throws -> ClientAnswerBody {
        do {
            let answer = try await connection(to: node).ask(request)
            failed.withLock { _ = $0.remove(node) }
            return answer
        } catch {
            failed.withLock { _ = $0.insert(node) }
            throw error
        }
    }

    /// Moves the nodes that have failed to the end. Each request to them would wait for its timeout.
    func preferringResponsive(_ nodes: [Endpoint]) -> [Endpoint] {
        failed.withLock { failed in
            nodes.filter { !failed.contains($0) } + nodes.filter(failed.contains)
        }
    }

    /// A cached client for one node, suited to transferring megabytes over a slow network.
    private func connection(to endpoint: Endpoint) -> ClusterClient {
        connections.withLock { connections in
            if let client = connections[endpoint] { return client }
            let client = ClusterClient(
                [endpoint], secret: secret, timeout: timeout, silenceMax: .seconds(10), via: dialer)
            connections[endpoint] = client
            return client
        }
    }

    /// Asks a node for its status with a short timeout. Returns nil if the node is down.
    func status(of endpoint: Endpoint) async -> NodeStatus? {
        let client = ClusterClient([endpoint], secret: secret, timeout: .seconds(2), via: dialer)
        let answer = try? await client.ask(.status(ClientStatus()))
        await client.close()
        if case .status(let status) = answer { return status }
        return nil
    }
}
