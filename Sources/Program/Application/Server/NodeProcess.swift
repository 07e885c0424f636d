internal import Storage
internal import Admin
internal import Assembly
internal import CommandLine
internal import Gateway
internal import NativeClient
internal import Node
internal import Platform
internal import Replication
internal import Schema
internal import Telemetry
internal import World

/// `cairn server`: a node's process, from its start to its last log line.
///
/// It runs the node of its data folder, after creating or joining a cluster if needed, and answers
/// clients and monitoring over HTTP. SIGHUP makes it reload its certificates; SIGTERM and SIGINT stop it gracefully: it
/// transfers its leaderships, and answers the requests in progress.
struct NodeProcess {
    private let settings: Settings
    private let wrap: StateMachineWrapper
    private let registry = MetricsRegistry()
    private let log: Log
    private let logger: Logger

    /// The time that requests get to finish after the process is asked to stop.
    private static let stopTimeout: Duration = .seconds(5)

    init(_ settings: Settings, wrap: @escaping StateMachineWrapper) {
        self.settings = settings
        self.wrap = wrap
        var options = Log.Options()
        options.level = settings[ServerConfigKeys.logLevel].level
        options.levels = settings[ServerConfigKeys.logLevels].mapValues(\.level)
        log = Log(
            options, clock: SystemClock.shared, metrics: registry,
            to: FileDescriptorLogSink.standardError, delivery: .queued)
        logger = log.logger(for: "server")
    }

    func runUntilStopped(applying clusterSettings: [PutSetting]) async throws {
        FileDescriptorLimit.raiseLimit()
        let folder = try await DataFolder.open(
            settings[ServerConfigKeys.data], versions: ServerConfigKeys.versions(settings),
            unlockingWith: InitFlags.key.sourceOrCredential(settings),
            logger: log.logger(for: "encryption"))
        let firstStart = FirstStartBootstrap(settings, folder)
        try await firstStart?.createClusterIfNeeded()
        let loops = try makeLoops()
        try await joinIfRequested(folder, on: loops[0])
        let logger = logger
        let node = try await startNode(in: folder, on: loops[0])
        let certificate = try HTTPSCertificate(settings, folder, logger: log.logger(for: "http"))
        let clients = try await HTTPService(
            GatewaySettings(settings, certificate: certificate?.first), folder, node: node,
            registry: registry, log: log,
            on: loops)
        // A full disk must not stop the node. Admin commands then need --address.
        try? LocalAdminAccess(in: folder.path).write(
            address: node.running.nativeEndpoint.reachableLocally)
        var adminSocket: AdminSocket?
        do { adminSocket = try folder.openAdminSocket() } catch {
            logger.warning(
                "admin commands need --address and --admin-token", ["reason": .text("\(error)")])
        }
        await node.begin(
            servingHTTPAt: clients.endpoints[0], publicURL: settings[ServerConfigKeys.publicURL])
        logger.info(
            "started",
            [
                "storage": .text("\(node.running.storage.endpoint)"),
                "clients": .text(clients.endpoints.map(\.description).joined(separator: " ")),
                "metrics": .text(clients.metricsEndpoint?.description ?? ""),
                "nodes": .text("\(node.running.nodeEndpoint)"),
                "admin": .text("\(node.running.nativeEndpoint)"),
            ])
        let setup = Task {
            await apply(clusterSettings, on: node)
            await firstStart?.printSetupLink(
                of: node, listeningAt: clients.endpoints[0], logger: logger)
        }

        let renewal = Task { await certificate?.watch(clients, of: node) }
        let signals = try EventLoop(name: "signals", mayBlock: true)
        while await signals.nextRequest() == .reload {
            await certificate?.refresh(clients, of: node, isForced: true)
            do {
                try node.reload()
                logger.info("certificate reloaded")
            } catch {
                logger.error("certificate not reloaded", ["reason": .text("\(error)")])
            }
        }
        logger.info("stopping")
        setup.cancel()
        renewal.cancel()
        adminSocket?.close()
        await clients.drain(within: Self.stopTimeout)
        await node.stop()
        await clients.stop()
        for loop in loops + [signals] { loop.stop() }
        logger.info("stopped")
        _ = log.flush(within: .seconds(1))
        withExtendedLifetime(folder) {}
    }

    /// Tries until the cluster has the settings, or the node stops.
    private func apply(_ clusterSettings: [PutSetting], on node: NodeServer) async {
        while !clusterSettings.isEmpty, !Task.isCancelled {
            var pause = Duration.milliseconds(100)
            if node.running.readiness.obstacle == nil {
                do {
                    return try await LocalControlClient(node.running.replicas).apply(
                        clusterSettings)
                } catch {
                    logger.warning("--set not applied yet", ["reason": .text("\(error)")])
                    pause = .seconds(5)
                }
            }
            try? await Task.sleep(for: pause)
        }
    }

    private func startNode(in folder: DataFolder, on loop: EventLoop) async throws -> NodeServer {
        let (log, logger, restart) = (log, logger, SelfRestart())
        @Sendable func end(_ failure: NodeFailure) -> Never {
            logger.error("the node ends", ["reason": .text("\(failure)")])
            _ = log.flush(within: .seconds(1))
            if failure.kind == .damagedStore { restart.replaceProcess() }
            Terminal.exit(.failed)
        }
        do {
            return try await NodeServer(
                folder, nodeSettings, on: loop, log: log, registry: registry,
                whenReady: { logger.info("ready") }, whenFailed: { end($0) })
        } catch let failure as NodeFailure where failure.kind == .damagedStore { end(failure) }
    }

    private var nodeSettings: NodeServer.Settings {
        var running = RunningNode.Settings(
            nodeListen: settings[ServerConfigKeys.nodeListen],
            adminListen: settings[ServerConfigKeys.adminListen],
            storageListen: settings[ServerConfigKeys.storageListen],
            host: settings[ServerConfigKeys.advertise])
        running.software = "cairn \(version)"
        running.versions = ServerConfigKeys.versions(settings)
        running.limits.cacheByteCount = cacheByteCount
        running.wrap = wrap
        if let time = settings[ServerConfigKeys.unsafeGarbageTime] {
            running.limits.maintenance.condemnedTime = time
            running.limits.maintenance.deletedTime = time
        }
        var node = NodeServer.Settings(running)
        node.peers = settings[ServerConfigKeys.peers]
        node.slowAfter = settings[ServerConfigKeys.slowAfter]
        node.traces = settings[ServerConfigKeys.otlpEndpoint].map { collector in
            .init(collector: collector, every: UInt64(settings[ServerConfigKeys.traceEvery]))
        }
        node.certificateLife = settings[ServerConfigKeys.certificateLife]
        node.edgeCache = settings[ServerConfigKeys.cacheDisk].map {
            EdgeCacheFolder(path: $0, byteCountMax: settings[ServerConfigKeys.cacheSize])
        }
        return node
    }

    /// The cache size. If the amount of memory is unknown, 2 GiB is assumed.
    private var cacheByteCount: Int {
        let memory = ProcessMemory().byteCountMax ?? 2 << 30
        return memory / 10_000 * settings[ServerConfigKeys.cacheShare].hundredths
    }

    /// Does nothing if the node already belongs to a cluster, so the join flags may stay in place
    /// after the first start.
    private func joinIfRequested(_ folder: DataFolder, on loop: EventLoop) async throws {
        guard let seeds = settings[ServerConfigKeys.join],
            let text = settings[ServerConfigKeys.token],
            try !folder.isNodes
        else { return }
        let token = try AccessToken(parsing: text)
        guard token.kind == .join else { throw WrongToken() }
        let endpoints = [nodeSettings.node.nodeListen, nodeSettings.node.adminListen]
        let further = [nodeSettings.node.storageListen] + settings[ServerConfigKeys.clientListen]
        // Check the listen addresses before joining, or the cluster would wait for a node that has
        // joined but can't start.
        for endpoint in endpoints + further + (settings[ServerConfigKeys.s3Listen] ?? [])
            + [settings[ServerConfigKeys.metricsListen]].compactMap(\.self)
        {
            try TCPNetwork.requireFree(endpoint)
        }
        if endpoints.contains(where: { $0.port == 0 }) { throw NoFixedPort() }
        let addresses = endpoints.map(nodeSettings.node.advertised)
        // Refuse to join a remote cluster with a loopback address: its nodes couldn't reach this
        // one.
        if !seeds.contains(where: \.isLoopback), let own = addresses.first(where: \.isLoopback) {
            throw UnreachableAddress(address: own)
        }
        // Ports that the system chooses are reported after the node has started.
        let known = further.prefix(2).prefix { $0.port != 0 }.map(nodeSettings.node.advertised)
        var joining = ClusterJoin(addresses: addresses + known)
        joining.nodeName = settings[ServerConfigKeys.name]
        joining.roles = NodeRoles(settings[ServerConfigKeys.roles])
        joining.versions = nodeSettings.node.versions
        let record = try await joining.join(seeds, with: token, as: folder, on: loop)
        logger.info("joined", ["node": .text("\(record.node)")])
    }

    private struct WrongToken: Error, CustomStringConvertible {
        let description =
            "--token is an administrator's; make one for nodes with `cairn admin join-token create`"
    }

    private struct UnreachableAddress: Error, CustomStringConvertible {
        let address: Endpoint
        var description: String {
            "other machines can't reach this node at \(address); let --node-listen and "
                + "--admin-listen name an address of this machine that they reach"
        }
    }

    private struct NoFixedPort: Error, CustomStringConvertible {
        let description =
            "a node that joins needs ports of its own; set --node-listen and --admin-listen"
    }

    private func makeLoops() throws -> [EventLoop] {
        let asked = settings[ServerConfigKeys.loops]
        let count = asked > 0 ? asked : EventLoop.coreCount
        // The task of each request prefers its loop.
        return try (0..<count).map { try EventLoop(name: "loop-\($0)", isPreferred: true) }
    }
}

extension EventLoop {
    /// Waits for the next POSIX signal. Use this only on a dedicated event loop.
    fileprivate func nextRequest() async -> Signals.Request {
        await withCheckedContinuation { continuation in
            run { continuation.resume(returning: Signals.next()) }
        }
    }
}

extension ServerConfigKeys.LogLevel {
    var level: LogSeverity {
        switch self {
        case .debug: .debug
        case .info: .info
        case .warning: .warning
        case .error: .error
        }
    }
}
