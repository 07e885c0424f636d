internal import Files
package import HTTP
internal import Identity
package import Node
package import Platform
internal import Replication
internal import REST
package import Telemetry
internal import Thumbnails
package import World

/// The client-facing service: an HTTP server on every event loop, all at the same addresses.
package final class HTTPService: Sendable {
    private let servers: [Server]

    package init(
        _ settings: GatewaySettings, _ folder: DataFolder, node: NodeServer,
        registry: MetricsRegistry, log: Log, on loops: [EventLoop]
    ) async throws {
        let events = HTTPEventRecorder(registry: registry, logger: log.logger(for: "http"))
        let serverSettings = settings.server(oneOf: loops.count * settings.listen.count)
        let api = try Self.api(of: node, folder)
        let page = WebPageSource(
            folder: settings.webFolder, on: try EventLoop(name: "page", mayBlock: true))
        var servers: [Server] = []
        // The event loops share the port, so binding wouldn't fail if another process shared it
        // too. Check first that it is free.
        for asked in settings.listen {
            do { try TCPNetwork.requireFree(asked) } catch NetworkError.unknownName {}
        }
        for asked in settings.listen {
            var endpoint = asked
            for loop in loops {
                let server = try await Server.start(
                    at: endpoint, settings: serverSettings,
                    handler: HTTPRouter(node, api, page, registry: registry, on: loop), on: loop
                ) { events.note($0) }
                // If the system chooses the port, all loops use the port that the first loop got.
                endpoint = server.endpoint
                servers.append(server)
            }
        }
        self.servers = servers
    }

    package var endpoints: [Endpoint] {
        servers.map(\.endpoint).reduce(into: []) { endpoints, endpoint in
            if !endpoints.contains(endpoint) { endpoints.append(endpoint) }
        }
    }

    /// New connections get this certificate.
    package func replace(certificate: Certificate) async {
        for server in servers { await server.replace(certificate: certificate) }
    }

    package func stop(within time: Duration) async {
        for server in servers { await server.stop(within: time) }
    }

    private static func api(of node: NodeServer, _ folder: DataFolder) throws -> RESTService {
        let clock = SystemClock.shared
        let (groups, storage) = (node.replicas.client, node.storage.client)
        let lanes = try (0..<EventLoop.coreCount).map {
            try EventLoop(name: "hashing-\($0)", mayBlock: true)
        }
        let authenticator = Authenticator(
            groups, Admission(on: try EventLoop(name: "admission", mayBlock: false)), clock: clock,
            random: SystemRandom(), on: try EventLoop(name: "passwords", mayBlock: true))
        let files = Files(
            groups, storage, ChunkHasher(on: lanes), authenticator, node.replicas.watch,
            clock: clock,
            epoch: node.cluster.low)
        let drawingLanes = try (0..<max(1, EventLoop.coreCount / 2)).map {
            try EventLoop(name: "pictures-\($0)", mayBlock: true)
        }
        let thumbnails = Thumbnails(in: folder.path + "/pictures", on: drawingLanes)
        return RESTService(
            files, authenticator, thumbnails,
            node: RESTService.Node(
                gateways: { await node.gateways() },
                clusterStatus: { await node.clusterStatus },
                isDrained: { node.readiness.obstacle == Readiness.drained }))
    }
}
