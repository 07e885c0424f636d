internal import CommandLine
internal import Files
internal import Gateway
internal import HTTP
internal import Identity
internal import Platform
internal import Node
internal import Replication
internal import REST
internal import Telemetry
internal import Thumbnails
internal import World

/// The client-facing service: an HTTP server on every event loop, all at the same addresses.
final class HTTPService: Sendable {
    private let settings: Settings
    private let folder: DataFolder
    private let logger: Logger
    private let servers: [Server]

    init(
        _ settings: Settings, _ folder: DataFolder, node: NodeServer, registry: MetricsRegistry,
        log: Log,
        on loops: [EventLoop]
    ) async throws {
        self.settings = settings
        self.folder = folder
        let logger = log.logger(for: "http")
        self.logger = logger
        let events = HTTPEventRecorder(registry: registry, logger: logger)
        let serverCount = loops.count * settings[ServerConfigKeys.clientListen].count
        let serverSettings = try Self.serverSettings(settings, folder, serverCount: serverCount)
        let api = try Self.api(of: node, folder)
        let page = WebPageSource(
            folder: settings[ServerConfigKeys.web], on: try EventLoop(name: "page", mayBlock: true))
        var servers: [Server] = []
        // The event loops share the port, so binding wouldn't fail if another process shared it
        // too. Check first that it is free.
        for asked in settings[ServerConfigKeys.clientListen] {
            do { try TCPNetwork.requireFree(asked) } catch NetworkError.unknownName {}
        }
        for asked in settings[ServerConfigKeys.clientListen] {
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

    var endpoints: [Endpoint] {
        servers.map(\.endpoint).reduce(into: []) { endpoints, endpoint in
            if !endpoints.contains(endpoint) { endpoints.append(endpoint) }
        }
    }

    /// Reloads the certificates. If the new ones are unusable, the current ones stay in use.
    func reload() async {
        do {
            guard let certificate = try Self.certificate(settings, folder) else { return }
            for server in servers { await server.replace(certificate: certificate) }
            logger.info("certificate reloaded")
        } catch {
            logger.error("certificate not reloaded", ["reason": .text("\(error)")])
        }
    }

    func stop(within time: Duration) async {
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

    private static func serverSettings(
        _ settings: Settings, _ folder: DataFolder, serverCount: Int
    ) throws -> ServerSettings {
        var server = ServerSettings()
        // Half of the file descriptors are reserved for files and peers, without which a node
        // exits.
        let countMax = min(
            settings[ServerConfigKeys.connectionsMax],
            (ProcessStatistics().descriptorCountMax ?? .max) / 2)
        server.connectionCountMax = (countMax + serverCount - 1) / serverCount
        server.byteCountHeaderMax = settings[ServerConfigKeys.requestHeaderMax]
        server.byteCountConnection = max(server.byteCountConnection, 2 * server.byteCountHeaderMax)
        server.byteCountBodyMax = settings[ServerConfigKeys.requestBodyMax]
        server.idleTimeout = settings[ServerConfigKeys.idleTimeout]
        server.byteRateMin = settings[ServerConfigKeys.uploadRateMin]
        server.certificate = try certificate(settings, folder)
        server.sharesPort = true
        return server
    }

    /// Returns nil for plain HTTP.
    private static func certificate(
        _ settings: Settings, _ folder: DataFolder
    ) throws -> Certificate? {
        guard !settings[ServerConfigKeys.clientPlain] else { return nil }
        if let chain = settings[ServerConfigKeys.clientCertificate],
            let key = settings[ServerConfigKeys.clientKey]
        {
            return try Certificate(
                pemChain: Array(SmallFile.text(at: chain).utf8),
                pemKey: Array(SmallFile.text(at: key).utf8))
        }
        let hosts =
            settings[ServerConfigKeys.clientListen].map(\.host)
            + [settings[ServerConfigKeys.advertise]].compactMap(\.self)
        guard let own = try folder.makeClientCertificate(for: hosts) else { throw NoCertificate() }
        return try Certificate(pemChain: Array(own.chain.utf8), pemKey: Array(own.key.utf8))
    }

    private struct NoCertificate: Error, CustomStringConvertible {
        let description =
            "this node can't sign a certificate for HTTPS, because it has no metadata role; give it "
            + "one with --client-tls-certificate and --client-tls-key, or set --client-plain behind "
            + "a proxy"
    }
}

/// Counts the events of the HTTP servers, and logs those that need an operator's attention.
private struct HTTPEventRecorder: Sendable {
    private let logger: Logger
    private let events: MetricFamily<Counter>

    init(registry: MetricsRegistry, logger: Logger) {
        self.logger = logger
        events = registry.counter(
            "cairn_http_events_total", "What happened to HTTP connections, by kind.",
            labels: ["kind"])
    }

    func note(_ event: ServerEvent) {
        switch event {
        case .connectionAccepted:
            events.child("accepted").add()
        case .webSocketOpened:
            events.child("websocket_opened").add()
        case .webSocketClosed:
            events.child("websocket_closed").add()
        case .connectionRefused(let code):
            events.child("connection_refused").add()
            logger.warning("connection refused", ["code": .text(code)])
        case .requestRefused(let code):
            events.child("request_refused").add()
            logger.info("request refused", ["code": .text(code)])
        case .clientTooSlow(let slowness):
            events.child("too_slow").add()
            logger.info("client too slow", ["with": .text("\(slowness)")])
        case .handlerFailed(let method, let path, let reason):
            events.child("handler_failed").add()
            logger.error(
                "request failed",
                ["method": .text(method), "path": .text(path), "reason": .text(reason)])
        case .note(let text):
            logger.debug("http engine", ["note": .text(text)])
        }
    }
}
