package import Platform
internal import Raft
package import Schema
internal import Storage
internal import Cluster
package import Replication
package import Supervisor
internal import Synchronization
package import Telemetry
package import World

/// A running node: its replicas, its maintenance tasks, and its listener for native clients.
package final class NodeServer: Sendable {
    package struct Settings: Sendable {
        /// The address on which the node accepts connections from other nodes.
        package var nodeListen: Endpoint
        /// The address on which the node accepts native clients.
        package var adminListen: Endpoint
        /// The address on which the node serves chunks to other nodes.
        package var storageListen: Endpoint
        /// The host name that other nodes and clients use for this machine. If nil, the listening
        /// address is used.
        package var host: String?
        /// New addresses of other nodes, by their numbers, if they have moved.
        package var peers: [String: Endpoint] = [:]
        /// Commands that take longer than this are logged.
        package var slowAfter: Duration = .seconds(1)
        /// The collector for spans. Nil turns tracing off.
        package var traces: SpanExporter.Settings?
        /// The lifetime of the certificates that this node signs.
        package var certificateLife = ClusterCertificateAuthority.nodeLife
        /// The format versions that the node announces.
        package var versions = FormatVersions.program
        /// The program's name and version, for display.
        package var software = "cairn"
        /// The size of the store's read cache.
        package var cacheByteCount = Replicas.cacheByteCount
        package var edgeCache: EdgeCacheFolder?
        package var wrap: StateMachineWrapper = { $0 }

        package init(
            nodeListen: Endpoint, adminListen: Endpoint, storageListen: Endpoint, host: String?
        ) {
            self.nodeListen = nodeListen
            self.adminListen = adminListen
            self.storageListen = storageListen
            self.host = host
        }

        /// The address at which other nodes and clients reach the listener on `endpoint`.
        package func advertised(_ endpoint: Endpoint) -> Endpoint {
            Endpoint(host: host ?? endpoint.host, port: endpoint.port)
        }
    }

    package let cluster: ClusterID
    package let readiness: Readiness
    package let nodeEndpoint: Endpoint
    package let nativeEndpoint: Endpoint
    let folder: DataFolder
    package let replicas: Replicas
    package let storage: NodeStorage
    package let supervisor: Supervisor
    private let maintenance: NodeMaintenance
    private let native: NativeService
    private let metrics: NodeMetrics
    private let spans: SpanExporter?
    private let conversion: Task<Void, Never>?
    private let served = CertificateReport()
    package let node: UInt64
    private let nodeTLS: TLS
    private let nativeTLS: TLS
    private let addresses: [Endpoint]
    let advertised: @Sendable (Endpoint) -> Endpoint

    /// `whenReady` is called each time that the node becomes ready; `whenFailed` when the process
    /// has to exit.
    package init(
        _ folder: DataFolder, _ settings: Settings, on loop: EventLoop, log: Log,
        registry: MetricsRegistry,
        whenReady: @escaping @Sendable () -> Void,
        whenFailed: @escaping @Sendable (NodeFailure) -> Void
    ) async throws {
        var record = try folder.readRecord(peers: settings.peers)
        let certificates = try folder.readCertificates()
        self.folder = folder
        cluster = record.cluster
        // An expired certificate is renewed once the node runs.
        let now = SystemClock.shared.wallTime()
        let isGood = try CertificateRenewalTimes(certificate: certificates.certificate).isGood(
            at: now)
        var (credentials, forClients) = (
            certificates.credentials, certificates.credentialsForClients
        )
        credentials.areChecked = isGood
        forClients.areChecked = isGood
        nodeTLS = try TLS(credentials)
        nativeTLS = try TLS(forClients: forClients)
        do { try SpareCopies(in: folder.path).update() } catch {
            log.logger(for: "replicas").warning(
                "spare copies not written", ["reason": .text("\(error)")])
        }
        let logger = log.logger(for: "replicas")
        let spans = settings.traces.map { traces in
            SpanExporter(
                traces, node: record.node.rawValue, clock: SystemClock.shared, registry: registry,
                logger: log.logger(for: "traces"), on: loop)
        }
        self.spans = spans
        let slow = SlowCommandLog(
            log.logger(for: "commands"), threshold: settings.slowAfter, registry)
        let metrics = NodeMetrics(registry, slow: slow, spans: spans)
        self.metrics = metrics
        node = record.node.rawValue
        if let former = try folder.restoreFormerIncarnation(record) {
            record = former
            logger.warning(
                "the missing disk is back; the node continues with the data on it",
                ["node": .text("\(record.node)"), "folder": .text(folder.replicas)])
        }
        if try folder.hasLostReplicas(of: record) {
            record = try folder.startNewIncarnation(record)
            logger.warning(
                """
                the node's replica data is gone; it is fetched from other nodes; if the \
                disk is just not mounted, stop the node, mount it and start again
                """,
                ["node": .text("\(record.node)"), "folder": .text(folder.replicas)])
        }
        replicas = try await Replicas.start(
            folder, record, speaking: settings.versions, at: settings.nodeListen, tls: nodeTLS,
            cacheByteCount: settings.cacheByteCount, wrap: settings.wrap, whenFailed: whenFailed,
            whenNoticed: { notice in
                metrics.note(notice)
                logger.note(notice)
            })
        await replicas.look { $0.meter = metrics }
        spans?.begin()
        if !record.hasStarted {
            record.hasStarted = true
            try folder.write(record)
        }
        nodeEndpoint = await replicas.look { $0.endpoint } ?? settings.nodeListen
        let readiness = Readiness()
        self.readiness = readiness
        let admission = try NodeCertificateIssuer(
            certificates, of: record.cluster, replicas, life: settings.certificateLife)
        let supervisor = Self.supervisor(logger: log.logger(for: "reconciler"))
        self.supervisor = supervisor
        let refusals = log.logger(for: "native")
        let storageLogger = log.logger(for: "storage")
        storage = try await NodeStorage.start(
            folder, record, replicas, supervisor, tls: nodeTLS, at: settings.storageListen,
            edgeCache: settings.edgeCache?.open(for: folder), logger: storageLogger
        ) {
            refusals.info(
                "connection rejected", ["remote": .text("\($0)"), "reason": .text("\($1)")])
        }

        await storage.maintenance.observeFailures {
            storageLogger.warning(
                "maintenance failed", ["step": .text($0.rawValue), "reason": .text($1)])
        }
        await storage.maintenance.observeDisks { storageLogger.note($0) }
        let native = NativeService(
            record, replicas, metrics, software: settings.software, admission: admission,
            storage: storage, registry: registry,
            isReady: { readiness.obstacle == nil },
            look: { [folder, replicas, storage, node, served] in
                await Self.look(node, readiness, replicas, storage, supervisor, folder, served)
            })
        self.native = native
        nativeEndpoint = try native.listen(at: settings.adminListen, tls: nativeTLS, on: loop) {
            refusals.info(
                "connection rejected", ["remote": .text("\($0)"), "reason": .text("\($1)")])
        }
        let reconciler = log.logger(for: "reconciler")
        let (own, reload) = (record.node, Self.reload(folder, nodeTLS, nativeTLS))
        self.reload = reload
        maintenance = try NodeMaintenance(
            folder, record, certificates, replicas,
            versions: settings.versions,
            in: NodeMaintenance.Environment(
                admission: admission, storage: storage, supervisor: supervisor,
                readiness: readiness, loop: loop,
                whenReady: whenReady,
                recheckConnections: { await native.recheck() }, reload: reload,
                whenRemoved: {
                    whenFailed(
                        NodeFailure(
                            .device,
                            "node \(own) was removed from its cluster; delete \(folder.path)"))
                },
                note: { reconciler.info("membership", ["note": .text($0)]) },
                warn: { reconciler.warning("quorum", ["note": .text($0)]) }))
        addresses = [nodeEndpoint, nativeEndpoint, storage.endpoint].map(settings.advertised)
        advertised = settings.advertised
        conversion = Self.finishConversion(of: folder, storage, log.logger(for: "encryption"))
    }

    private static func supervisor(logger: Logger) -> Supervisor {
        Supervisor(
            clock: SystemClock.shared, sleep: { try? await Task.sleep(for: $0) },
            log: { loop in
                let reason = loop.error ?? ""
                if loop.isStuck {
                    logger.warning(
                        "background task keeps failing",
                        ["task": .text(loop.name), "reason": .text(reason)])
                } else {
                    logger.info(
                        "background task failed",
                        ["task": .text(loop.name), "reason": .text(reason)])
                }
            })
    }

    /// Starts taking part in the cluster, and announces `endpoint` as the node's HTTP address.
    package func begin(servingHTTPAt endpoint: Endpoint, publicURL: String? = nil) async {
        await storage.disk.setProblemSource { [weak self] in
            await self?.problems() ?? NodeProblems()
        }
        let published = publicURL.map { [NodeAddress(publicURL: $0).endpoint] } ?? []
        await maintenance.begin(addresses + [advertised(endpoint)] + published)
    }

    package var jobs: JobReports { native.jobs }
    package var mail: GatewayAccess<ClientMail> { native.mail }
    package var identityProvider: GatewayAccess<ClientCheckProvider> { native.identityProvider }
    package var backups: GatewayAccess<ClientTestBackups> { native.backups }

    /// The HTTP address of each gateway in the cluster.
    package func gateways() async -> [String] {
        let nodes = await replicas.tasks.reconciler?.map?.nodes ?? []
        return nodes.filter { $0.row.state == .active && $0.row.roles.gateway }
            .compactMap { $0.row.httpAddress.map { "\($0)" } }
    }

    /// The public URL of each storage node that has one, by the node's number.
    package func publicURLs() async -> [UInt64: String] {
        var urls: [UInt64: String] = [:]
        for item in await replicas.tasks.reconciler?.map?.nodes ?? []
        where item.row.state == .active && item.row.roles.storage {
            urls[item.node] = item.row.publicURL
        }
        return urls
    }

    /// Shows the state of the HTTPS certificate in health and metrics.
    package func report(_ certificate: ServedCertificate) {
        served.latest.withLock { $0 = certificate }
    }

    private final class CertificateReport: Sendable {
        let latest = Mutex<ServedCertificate?>(nil)
    }

    /// Updates the gauges.
    package func refreshMetrics() async {
        var snapshot = await Self.look(
            node, readiness, replicas, storage, supervisor, folder, served)
        snapshot.storage = await storage.report()
        metrics.levels.show(snapshot)
    }

    package func health() async -> Health {
        Health(await Self.look(node, readiness, replicas, storage, supervisor, folder, served))
    }

    /// Runs on the shared thread pool, whichever executor the caller prefers, because it reads
    /// files.
    private static func look(
        _ node: UInt64, _ readiness: Readiness, _ replicas: Replicas, _ storage: NodeStorage,
        _ supervisor: Supervisor, _ folder: DataFolder, _ served: CertificateReport
    ) async -> NodeMetricsSnapshot {
        await withTaskExecutorPreference(globalConcurrentExecutor) { @concurrent in
            var look = NodeMetricsSnapshot(node: node, obstacle: readiness.obstacle)
            look.host = await replicas.look { $0.statistics }
            look.tasks = await replicas.tasks.statistics
            look.loads = await replicas.look { replicas.client.loads(on: $0) }
            look.loops = supervisor.records
            look.store = replicas.storeStatistics
            look.process = ProcessStatistics()
            look.room = DiskSpace(of: folder.path)
            look.disks = await storage.disk.diskReports()
            look.chunkDiskFailure = await storage.disk.diskFailure
            if look.disks.isEmpty, look.chunkDiskFailure == nil {
                look.chunkSpace = DiskSpace(of: storage.disk.firstDiskName)
            }
            look.encryption = await encryptionReport(of: folder, storage)
            let failures = await storage.maintenance.failures
            look.maintenanceProblems = failures.problems(at: SystemClock.shared.now())
            if look.encryption?.isConverting == true,
                let missing = await storage.disk.missingVolumes.first
            {
                look.maintenanceProblems.append(
                    "encryption can't finish, because volumes are missing on \(missing.disk); the "
                        + "node's log says what to do")
            }
            look.maintenanceFailureCount = failures.count
            look.coldProblems = await storage.maintenance.coldProblems
            look.edgeCache = storage.client.edgeCache?.statistics
            look.zoneRoundTrips = await storage.client.zoneRoundTrips
            look.searchProblem = storage.searchIndexes.withLock { $0 }?.problem()
            let (date, https) = (SystemClock.shared.wallTime(), served.latest.withLock { $0 })
            look.certificateTime = try? folder.readCertificates().timeLeft(at: date)
            look.httpsCertificateTime = https?.timeLeft(at: date)
            look.httpsProblem = https?.problem(at: date)
            return look
        }
    }

    /// Reloads the certificates from the folder. If they are unusable, the current ones stay in
    /// use.
    package let reload: @Sendable () throws -> Void

    private static func reload(
        _ folder: DataFolder, _ nodeTLS: TLS, _ nativeTLS: TLS
    ) -> @Sendable () throws -> Void {
        {
            let certificates = try folder.readCertificates()
            try nodeTLS.reload(certificates.credentials)
            try nativeTLS.reload(certificates.credentialsForClients)
        }
    }

    /// Transfers leaderships, answers the requests that finish in time, and flushes.
    package func stop() async {
        conversion?.cancel()
        await maintenance.end()
        await storage.stop()
        native.stop()
        // Ignore an error from stopping the replicas, because `whenFailed` has already reported it.
        try? await replicas.stop()
        spans?.end()
    }
}

extension Logger {
    fileprivate func note(_ disk: DiskReport) {
        guard let failure = disk.failure else {
            return info("disk back in service", ["disk": .text(disk.path)])
        }
        warning("disk out of service", ["disk": .text(disk.path), "reason": .text(failure)])
    }

    fileprivate func note(_ notice: NodeEvent) {
        switch notice {
        case .linkRefused(let remote, let reason):
            warning(
                "connection rejected", ["remote": .text("\(remote)"), "reason": .text("\(reason)")])
        case .core(let group, .roleChanged(let role, let term, _)):
            if role == .leader {
                info("elected as leader", ["group": .text("\(group)"), "term": .text("\(term)")])
            } else {
                debug("role changed", ["event": .text("\(notice)")])
            }
        // Scheduled backups wake idle groups several times a minute.
        case .core(_, .quiesced), .core(_, .woke):
            debug("replication event", ["event": .text("\(notice)")])
        default:
            if notice.isAlarming {
                warning("replication event", ["event": .text("\(notice)")])
            } else {
                info("replication event", ["event": .text("\(notice)")])
            }
        }
    }
}
