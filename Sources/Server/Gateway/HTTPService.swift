internal import APIModel
internal import Assembly
internal import Cluster
internal import DAV
internal import Encryption
internal import Files
internal import Frontend
package import HTTP
internal import Identity
internal import Jobs
internal import Mail
package import Node
internal import Office
internal import Outbound
package import Platform
internal import Push
internal import REST
internal import S3
internal import SCIM
internal import Scanner
internal import Schema
internal import Supervisor
package import Telemetry
internal import Thumbnails
internal import WOPI
package import World

/// The client-facing service: an HTTP server on every event loop, all at the same addresses.
package final class HTTPService: Sendable {
    private let servers: [Server]
    /// The first servers are those of the web page. The others serve only S3.
    private let mainServerCount: Int
    private let metricsServer: Server?
    private let services: NodeServices
    private let loops: [Task<Void, Never>]

    package init(
        _ settings: GatewaySettings, _ folder: DataFolder, node: NodeServer,
        registry: MetricsRegistry, log: Log, on loops: [EventLoop]
    ) async throws {
        let events = HTTPEventRecorder(registry: registry, logger: log.logger(for: "http"))
        let serverSettings = settings.server(
            oneOf: loops.count * (settings.listen + settings.s3Listen).count)
        let running = node.running
        services = try NodeServices(
            running, admission: settings.admissionOfNode,
            logins: Self.loginOptions(log.logger(for: "login")),
            operations: Mailer.operations + Office.operations,
            log: log)
        let (admission, authenticator) = (services.admission, services.authenticator)
        let history = ActivityHistory(clock: authenticator.clock)
        let admitter = RequestAdmitter(
            authenticator, isDrained: { running.readiness.obstacle == Readiness.drained })
        let monitor = RequestMonitor(
            admitter, history, registry: registry, log: log, logsAccess: settings.logsAccess,
            spans: node.spans)
        var files = services.files
        let queries = QueryEmbeddings(EmbeddingsHealth(authenticator))
        files.embedder = queries
        let disk = try folder.files(in: ".")
        let workFolder = WorkFolder(in: folder.path, isInMemory: disk is EncryptedFileSystem)
        let thumbnails = try Thumbnails(in: folder.path, disk, workFolder, files, admission) {
            try EventLoop(name: $0, mayBlock: true)
        }
        let embedding = EmbeddingJobs(
            files: files, authenticator: authenticator, health: queries.health)
        let (table, handlers) = try Self.services(
            of: node, services, files, thumbnails, workFolder, admitter, history)
        let scanner = ScanJobs(socket: settings.clamdSocket, files, authenticator)
        let mailer = Mailer(authenticator)
        let mailJobs = MailJobs(mailer, files, logger: log.logger(for: "mail"))
        let pushJobs = PushJobs(
            files, authenticator, clock: files.clock, logger: log.logger(for: "push"))
        try await services.begin(
            with: [scanner] + handlers + [embedding, mailJobs, pushJobs], registry: registry
        ) { queries.follow($0) }
        let listeners: [(Endpoint, ServiceTable)] =
            settings.listen.map { ($0, table) } + settings.s3Listen.map { ($0, table.onlyS3) }
        let page = WebPageSource(
            folder: settings.webFolder, on: try EventLoop(name: "page", mayBlock: true))
        mainServerCount = loops.count * settings.listen.count
        let servers = try await Self.listen(at: listeners, serverSettings, on: loops, events) {
            HTTPRouter(node, $0, page, monitor, registry: registry, on: $1)
        }
        self.servers = servers
        metricsServer = try await Self.startMetricsServer(
            at: settings.metricsListen,
            MetricsRouter(node, admitter, admission, registry: registry, on: loops[0]),
            on: loops[0],
            logger: log.logger(for: "http"))
        self.loops = [
            running.supervisor.start {
                await ProxySettingsWatcher.run(authenticator, running, servers, page)
            },
            running.supervisor.start {
                await running.supervisor.run("sampling disk space", every: .seconds(30)) {
                    await history.sampleSpace(of: running)
                }
            },
        ]
    }

    /// Starts a server on each loop for each address.
    private static func listen(
        at listeners: [(Endpoint, ServiceTable)], _ settings: ServerSettings,
        on loops: [EventLoop], _ events: HTTPEventRecorder,
        router: (ServiceTable, EventLoop) -> HTTPRouter
    ) async throws -> [Server] {
        // The event loops share the port, so binding wouldn't fail if another process shared it
        // too. Check first that it is free.
        for (asked, _) in listeners {
            do { try TCPNetwork.requireFree(asked) } catch NetworkError.unknownName {}
        }
        var servers: [Server] = []
        for listener in listeners {
            var endpoint = listener.0
            for loop in loops {
                let server = try await Server.start(
                    at: endpoint, settings: settings, handler: router(listener.1, loop), on: loop
                ) { events.note($0) }
                // If the system chooses the port, all loops use the port that the first loop got.
                endpoint = server.endpoint
                servers.append(server)
            }
        }
        return servers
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
        servers.prefix(mainServerCount).map(\.endpoint).reduce(into: []) { endpoints, endpoint in
            if !endpoints.contains(endpoint) { endpoints.append(endpoint) }
        }
    }

    /// New connections get this certificate.
    package func replace(certificate: Certificate) async {
        for server in servers { await server.replace(certificate: certificate) }
    }

    /// Lets the running requests end, and gives up jobs and backups. The node must still be running.
    package func drain(within time: Duration) async {
        await withDiscardingTaskGroup { group in
            for server in servers { group.addTask { await server.stop(within: time) } }
        }
        await services.stopJobs()
    }

    package func stop() async {
        for loop in loops { loop.cancel() }
        await metricsServer?.stop(within: .seconds(1))
        await services.stop()
    }

    private static func loginOptions(_ logger: Logger) -> Authenticator.Options {
        var options = Authenticator.Options()

        options.providerTransport = { url, headers, body in
            let response =
                if let body {
                    try await HTTPPost(url, headers: headers, body: body, timeout: .seconds(10))
                        .send()
                } else {
                    try await httpGet(url, headers: headers, timeout: .seconds(10))
                }
            return (response.status, response.body)
        }
        options.onSkippedMembers = { group, users in
            logger.warning(
                "SCIM skipped unknown members", ["name": .text(group), "users": .text("\(users)")])
        }
        options.onFailedLogin = { login in
            let reason = login.reason.rawValue + (login.detail.map { ": \($0)" } ?? "")
            logger.warning(
                "login failed",
                [
                    "user": .text(login.name ?? ""), "address": .text(login.address),
                    "reason": .text(reason),
                ])
        }
        return options
    }

    private static func services(
        of node: NodeServer, _ services: NodeServices, _ files: Files, _ thumbnails: Thumbnails,
        _ workFolder: WorkFolder,
        _ admitter: RequestAdmitter,
        _ history: ActivityHistory
    ) throws -> (ServiceTable, [any JobHandler]) {
        let office = Office(files)
        let rest = RESTService(
            files, services.administration, admitter, thumbnails, office,
            node: RESTService.Node(
                gateways: { await node.running.gateways(nearerTo: $0) },
                publicURLs: { await node.running.publicURLs() },
                clusterStatus: { try await node.clusterStatus },
                backgroundStatus: { await node.backgroundStatus },
                history: { period in
                    await history.sampleSpace(of: node.running)
                    return API.NodeHistory {
                        $0.node = Int(clamping: node.running.node)
                        $0.samples = history.samples(ofLast: period == .day ? 24 * 60 : 60)
                    }
                }, authority: node.authority,
                relay: { [relay = services.relay] in
                    try await relay.pass($0, to: $1, for: $2, at: $3)
                }, backups: NodeBackupSetup(services: services)))
        let table = ServiceTable(
            rest: rest,
            dav: DAVService(files, admitter, thumbnails) { await node.running.rollbackCount },
            scim: SCIMService(admitter), wopi: WOPIService(files, admitter, office),
            s3: S3Service(
                files, admitter, prefix: S3Service.pathPrefix),
            rootS3: S3Service(files, admitter, prefix: "", reserving: ServiceTable.siteNames),
            soleS3: S3Service(files, admitter, prefix: ""))
        let textJobs: [any JobHandler] = [JobKind.text, .ocr].map { kind in
            TextJobs(kind, in: workFolder, files) {
                try EventLoop(name: $0, mayBlock: true)
            }
        }
        return (table, [ThumbnailJobs(files, thumbnails)] + textJobs)
    }
}

extension ActivityHistory {
    fileprivate func sampleSpace(of node: RunningNode) async {
        let report = await node.storage.report()
        setSpace(
            used: Int(clamping: report.byteCountOnDisk), free: Int(clamping: report.byteCountFree))
    }
}
