internal import APIModel
internal import Files
package import HTTP
internal import Identity
package import Node
package import Platform
internal import Replication
internal import REST
internal import Schema
package import Telemetry
internal import Thumbnails
package import World

/// The client-facing service: an HTTP server on every event loop, all at the same addresses.
package final class HTTPService: Sendable {
    private let servers: [Server]
    private let metricsServer: Server?
    private let sampling: Task<Void, Never>
    private let proxyWatching: Task<Void, Never>

    package init(
        _ settings: GatewaySettings, _ folder: DataFolder, node: NodeServer,
        registry: MetricsRegistry, log: Log, on loops: [EventLoop]
    ) async throws {
        let events = HTTPEventRecorder(registry: registry, logger: log.logger(for: "http"))
        let serverSettings = settings.server(oneOf: loops.count * settings.listen.count)
        let admission = Admission(
            settings.admissionOfNode, on: try EventLoop(name: "admission", mayBlock: false))
        let history = ActivityHistory(clock: SystemClock.shared)
        let monitor = RequestMonitor(
            history, registry: registry, log: log, logsAccess: settings.logsAccess)
        let api = try Self.api(of: node, folder, admission, history, log.logger(for: "login"))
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
                    handler: HTTPRouter(node, api, page, monitor, registry: registry, on: loop),
                    on: loop
                ) { events.note($0) }
                // If the system chooses the port, all loops use the port that the first loop got.
                endpoint = server.endpoint
                servers.append(server)
            }
        }
        self.servers = servers
        metricsServer = try await Self.startMetricsServer(
            at: settings.metricsListen,
            MetricsRouter(node, api, admission, registry: registry, on: loops[0]), on: loops[0],
            logger: log.logger(for: "http"))
        proxyWatching = Task { [servers] in
            await ProxySettingsWatcher.run(api.authenticator, node.replicas, servers)
        }
        sampling = Task {
            repeat {
                await history.sampleSpace(of: node)
            } while (try? await Task.sleep(for: .seconds(30))) != nil
        }
    }

    /// Starts the metrics server. If several nodes share a machine, only one of them can have the
    /// default address.
    private static func startMetricsServer(
        at endpoint: Endpoint?, _ router: MetricsRouter, on loop: EventLoop, logger: Logger
    ) async throws -> Server? {
        var settings = ServerSettings()
        settings.connectionCountMax = 64
        do {
            return try await Server.start(
                at: endpoint ?? GatewaySettings.defaultMetricsListen, settings: settings,
                handler: router, on: loop)
        } catch {
            guard endpoint == nil else { throw error }
            logger.warning(
                "metrics are not served; set --metrics-listen", ["reason": .text("\(error)")])
            return nil
        }
    }

    package var metricsEndpoint: Endpoint? { metricsServer?.endpoint }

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
        sampling.cancel()
        proxyWatching.cancel()
        for server in servers { await server.stop(within: time) }
        await metricsServer?.stop(within: time)
    }

    private static func api(
        of node: NodeServer, _ folder: DataFolder, _ admission: Admission,
        _ history: ActivityHistory, _ logger: Logger
    ) throws -> RESTService {
        let clock = SystemClock.shared
        let (groups, storage) = (node.replicas.client, node.storage.client)
        let lanes = try (0..<EventLoop.coreCount).map {
            try EventLoop(name: "hashing-\($0)", mayBlock: true)
        }
        var options = Authenticator.Options()
        options.onFailedLogin = { login in
            logger.warning(
                "login failed",
                [
                    "user": .text(login.name ?? ""), "address": .text(login.address),
                    "reason": .text(login.reason.rawValue),
                ])
        }
        let authenticator = Authenticator(
            groups, admission, clock: clock,
            random: SystemRandom(), on: try EventLoop(name: "passwords", mayBlock: true), options)
        let files = Files(
            groups, storage, ChunkHasher(on: lanes), authenticator, node.replicas.watch,
            clock: clock,
            epoch: node.cluster.low)
        let thumbnails = try Thumbnails(
            in: folder.path + "/pictures", files, authenticator.admission
        ) { try EventLoop(name: $0, mayBlock: true) }
        return RESTService(
            files, authenticator, thumbnails,
            node: RESTService.Node(
                gateways: { await node.gateways() },
                publicURLs: { await node.publicURLs() },
                clusterStatus: { await node.clusterStatus },
                history: { period in
                    await history.sampleSpace(of: node)
                    return API.NodeHistory {
                        $0.node = Int(clamping: node.node)
                        $0.samples = history.samples(ofLast: period == .day ? 24 * 60 : 60)
                    }
                },
                isDrained: { node.readiness.obstacle == Readiness.drained }))
    }
}

extension ActivityHistory {
    fileprivate func sampleSpace(of node: NodeServer) async {
        let report = await node.storage.report()
        setSpace(used: Int(clamping: report.byteCount), free: Int(clamping: report.byteCountFree))
    }
}
