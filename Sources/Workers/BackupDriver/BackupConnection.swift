internal import Cluster
package import NativeClient
package import Platform
package import Schema
internal import Synchronization
package import World

/// The connections through which a backup reads from a cluster's nodes.
package final class BackupConnection: ControlClient {
    /// Reaches any node.
    let client: ClusterClient
    private let token: AccessToken
    private let timeout: Duration
    private let loop: EventLoop
    private let connections = Mutex<[Endpoint: ClusterClient]>([:])

    package init(
        _ addresses: [Endpoint], token: AccessToken, timeout: Duration, on loop: EventLoop
    ) throws {
        self.token = token
        self.timeout = timeout
        self.loop = loop
        client = try ClusterClient(addresses, token: token, timeout: timeout, on: loop)
    }

    package func close() async {
        for client in connections.withLock({ Array($0.values) }) + [client] { await client.close() }
    }

    package func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await ask(question) { try await client.read(StateMachineFactory.control, $0) }
    }

    /// A cached client for one node, suited to transferring megabytes over a slow network.
    func connection(to endpoint: Endpoint) throws -> ClusterClient {
        try connections.withLock { connections in
            if let client = connections[endpoint] { return client }
            let client = try ClusterClient(
                [endpoint], token: token, timeout: timeout, silenceMax: .seconds(10), on: loop)
            connections[endpoint] = client
            return client
        }
    }

    /// Asks a node for its status with a short timeout. Returns nil if the node is down.
    func status(of endpoint: Endpoint) async throws -> NodeStatus? {
        let client = try ClusterClient([endpoint], token: token, timeout: .seconds(2), on: loop)
        let answer = try? await client.ask(.status(ClientStatus()))
        await client.close()
        if case .status(let status) = answer { return status }
        return nil
    }
}
