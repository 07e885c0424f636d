package import Assembly
internal import Cluster
package import Platform
internal import Raft
package import Replication
internal import Schema
internal import Storage
internal import Supervisor
internal import Synchronization
package import Telemetry
package import World

/// A node on its data folder, with what only a real process has: certificates, metrics and traces.
package final class NodeServer: Sendable {
    package struct Settings: Sendable {
        package var node: RunningNode.Settings
        /// New addresses of other nodes, by their numbers, if they have moved.
        package var peers: [String: Endpoint] = [:]
        /// Commands that take longer than this are logged.
        package var slowAfter: Duration = .seconds(1)
        /// The collector for spans. Nil turns tracing off.
        package var traces: SpanExporter.Settings?
        /// The lifetime of the certificates that this node signs.
        package var certificateLife = ClusterCertificateAuthority.nodeLife
        package var edgeCache: EdgeCacheFolder?

        package init(_ node: RunningNode.Settings) { self.node = node }
    }

    package let running: RunningNode
    private let platform: SystemPlatform
    private let monitor: ServerMonitor
    package let spans: SpanExporter?
    private let log: Log
    private let renewer: CertificateRenewer
    private let loops = Mutex<[Task<Void, Never>]>([])

    var replicas: Replicas { running.replicas }
    var storage: NodeStorage { running.storage }

    /// `whenReady` is called each time that the node becomes ready; `whenFailed` when the process
    /// has to exit.
    package init(
        _ folder: DataFolder, _ settings: Settings, on loop: EventLoop, log: Log,
        registry: MetricsRegistry, whenReady: @escaping @Sendable () -> Void,
        whenFailed: @escaping @Sendable (NodeFailure) -> Void
    ) async throws {
        self.log = log
        let record = try Self.prepare(folder, settings, log.logger(for: "replicas"))
        let platform = try SystemPlatform(
            folder, of: record.cluster, certificateLife: settings.certificateLife)
        self.platform = platform
        spans = settings.traces.map { traces in
            SpanExporter(
                traces, node: record.node.rawValue, clock: SystemClock.shared, registry: registry)
        }
        let slow = SlowCommandLog(
            log.logger(for: "commands"), threshold: settings.slowAfter, registry)
        monitor = ServerMonitor(platform, NodeMetrics(registry, slow: slow, spans: spans), registry)
        var node = settings.node
        if record.peers.isEmpty, node.versions.max > record.clusterVersion {
            node.hasUpgradeSnapshot = Self.snapshot(folder, record, log.logger(for: "replicas"))
        }
        node.limits.storageClient.workers = globalConcurrentExecutor
        node.edgeCache = try settings.edgeCache?.open(for: folder)
        let removal = "node \(record.node) was removed from its cluster; delete \(folder.path)"
        running = try await RunningNode(
            record, node, on: platform, lane: loop, log: log, monitor: monitor,
            whenReady: whenReady,
            whenRemoved: { whenFailed(NodeFailure(.device, removal)) }, whenFailed: whenFailed)
        platform.certificateClock.follow(running.replicas.client.clock)
        spans?.begin(under: running.supervisor)
        renewer = try CertificateRenewer(
            folder, running, folder.readCertificates(),
            reload: { try platform.reloadCertificates() })
    }

    /// Reads the node's record, and adapts it if the replicas' disk has gone or come back.
    private static func prepare(_ folder: DataFolder, _ settings: Settings, _ logger: Logger) throws
        -> NodeRecord
    {
        try UpgradeSnapshot.requireNoRollback(in: folder)
        var record = try folder.readRecord(peers: settings.peers)
        do { try SpareCopies(in: folder.path).update() } catch {
            logger.warning("spare copies not written", ["reason": .text("\(error)")])
        }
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
        return record
    }

    /// Returns false if that fails, as on a full disk. The node then keeps its format version.
    private static func snapshot(_ folder: DataFolder, _ record: NodeRecord, _ logger: Logger)
        -> Bool
    {
        logger.info("copying the metadata, so that the upgrade can be rolled back")
        do { try UpgradeSnapshot.take(of: folder, at: record.clusterVersion) } catch {
            logger.warning(
                "the metadata was not copied; see `cairn admin upgrade status`",
                ["reason": .text("\(error)")])
            return false
        }
        return true
    }

    /// The fingerprint of the cluster's certificate authority.
    package var authority: [UInt8] { platform.authority }

    /// The date by which the node judges certificates.
    package var date: WallTime { platform.certificateClock.wallTime() }

    /// Starts taking part in the cluster, and announces `endpoint` as the node's HTTP address.
    package func begin(servingHTTPAt endpoint: Endpoint, publicURL: String? = nil) async {
        await storage.disk.setProblemSource { [weak self] in
            await self?.problems() ?? NodeProblems()
        }
        await running.begin(servingHTTPAt: endpoint, publicURL: publicURL)
        let started = [
            running.supervisor.start { await self.renewCertificate() },
            running.supervisor.start { [running, platform] in
                await running.supervisor.run("removing old snapshots", every: .seconds(60)) {
                    try await UpgradeSnapshot.removeExpired(in: platform.folder) {
                        await running.storage.unprovenTime
                    }
                }
            },
            running.supervisor.start {
                await self.finishConversion(
                    of: self.platform.folder, self.log.logger(for: "encryption"))
            },
        ]
        loops.withLock { $0 = started }
    }

    private func renewCertificate() async {
        await running.supervisor.run("renewing the certificate", backoffMax: .milliseconds(100)) {
            guard try await renewer.look() else { return }
            log.logger(for: "reconciler").info(
                "membership", ["note": "the certificate was renewed"])
        } pause: {
            await replicas.pacer.pause()
        }
    }

    /// Shows the state of the HTTPS certificate in health and metrics.
    package func report(_ certificate: ServedCertificate) {
        monitor.served.withLock { $0 = certificate }
    }

    /// Updates the gauges.
    package func refreshMetrics() async {
        var snapshot = await monitor.look(at: running.parts)
        snapshot.storage = await storage.report()
        monitor.metrics.levels.show(snapshot)
    }

    package func health() async -> Health { Health(await monitor.look(at: running.parts)) }

    /// Reloads the certificates from the folder. If they are unusable, the current ones stay in use.
    package func reload() throws { try platform.reloadCertificates() }

    /// Transfers leaderships, answers the requests that finish in time, and flushes.
    package func stop() async {
        for loop in loops.withLock({ $0 }) { loop.cancel() }
        await running.stop()
        spans?.end()
    }
}
