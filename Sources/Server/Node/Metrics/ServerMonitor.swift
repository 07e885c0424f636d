internal import Assembly
internal import Cluster
internal import Platform
internal import Replication
internal import Schema
internal import Storage
internal import Supervisor
internal import Synchronization
internal import Telemetry
internal import World

/// Turns what a node does into its metrics and its health.
final class ServerMonitor: NodeMonitor {
    let metrics: NodeMetrics
    let served = Mutex<ServedCertificate?>(nil)
    private let platform: SystemPlatform
    private let registry: MetricsRegistry

    private static let metricsByteCountMax = 3 << 20

    init(_ platform: SystemPlatform, _ metrics: NodeMetrics, _ registry: MetricsRegistry) {
        self.platform = platform
        self.metrics = metrics
        self.registry = registry
    }

    func started(_ host: isolated ReplicaHost) { host.meter = metrics }
    func note(_ event: NodeEvent) { metrics.note(event) }
    func asked(_ request: ClientRequestBody) { metrics.asked(request) }
    func answered(_ answer: ClientAnswerBody) { metrics.answered(answer) }

    func complete(_ report: inout NodeReport, of node: NodeParts, withMetrics: Bool) async {
        let look = await look(at: node)
        (report.problems, report.encryption) = (
            Health(look).reported(countMax: 255), look.encryption
        )
        guard withMetrics else { return }
        metrics.levels.show(look)
        var bytes: [UInt8] = []
        registry.write(to: &bytes)
        report.metrics = bytes.count <= Self.metricsByteCountMax ? bytes : nil
    }

    /// Runs on the shared thread pool, whichever executor the caller prefers, because it reads files.
    func look(at parts: NodeParts) async -> NodeMetricsSnapshot {
        let (replicas, storage, folder) = (parts.replicas, parts.storage, platform.folder)
        return await withTaskExecutorPreference(globalConcurrentExecutor) { @concurrent in
            var look = NodeMetricsSnapshot(node: parts.node, obstacle: parts.readiness.obstacle)
            look.host = await replicas.look { $0.statistics }
            look.tasks = await replicas.tasks.statistics
            look.loads = await replicas.look { replicas.client.loads(on: $0) }
            look.loops = parts.supervisor.records
            look.store = platform.storeStatistics
            look.process = ProcessStatistics()
            look.room = DiskSpace(of: folder.path)
            look.disks = await storage.disk.diskReports()
            look.chunkDiskFailure = await storage.disk.diskFailure
            if look.disks.isEmpty, look.chunkDiskFailure == nil {
                look.chunkSpace = DiskSpace(of: storage.disk.firstDiskName)
            }
            look.encryption = await NodeServer.encryptionReport(of: folder, storage)
            let failures = await storage.maintenance.failures
            look.loops += failures.steps.map {
                .init(name: $0.name, lastSuccess: $0.lastSuccess, failureCount: $0.failureCount)
            }
            look.maintenanceProblems = failures.problems(at: SystemClock.shared.now())
            if look.encryption?.isConverting == true,
                let missing = await storage.disk.missingVolumes.first
            {
                look.maintenanceProblems.append(
                    "encryption can't finish, because volumes are missing on \(missing.disk); the "
                        + "node's log says what to do")
            }
            if folder.isRenewalPending {
                look.maintenanceProblems.append(
                    "the renewed data key isn't in use yet; restart the node")
            }
            if let (path, error) = folder.encryption?.unrepairedHeaders.withLock({ $0.first }) {
                look.maintenanceProblems.append(
                    "cannot repair the encryption header in \(path): \(error.reason); check the "
                        + "disk, and restart the node")
            }
            look.maintenanceFailureCount = failures.count
            look.coldProblems = await storage.maintenance.coldProblems
            look.edgeCache = storage.client.edgeCache?.statistics
            look.zoneRoundTrips = await storage.client.zoneRoundTrips
            look.searchProblem = storage.searchIndexes.withLock { $0 }?.problem()
            let (date, https) = (platform.certificateClock.wallTime(), served.withLock { $0 })
            look.certificateTime = try? folder.readCertificates().timeLeft(at: date)
            look.httpsCertificateTime = https?.timeLeft(at: date)
            look.httpsProblem = https?.problem(at: date)
            return look
        }
    }
}
