internal import Cluster
internal import Files
internal import Schema
internal import Supervisor
internal import Telemetry
internal import World

/// Stores a gateway's download counts. On the control group's leader, it also measures the drives.
actor UsageRecorder {
    private let node: RunningNode
    private let downloads: DownloadCounter
    private let logger: Logger

    /// Each write to the control group invalidates all gateways' token caches, so they are rare.
    private static let intervalMax = Duration.seconds(60)

    init(_ node: RunningNode, _ downloads: DownloadCounter, _ logger: Logger) {
        self.node = node
        self.downloads = downloads
        self.logger = logger
    }

    /// Runs until it is cancelled.
    func run() async {
        var last = node.now
        var (schedule, index) = (nil as ClusterUsageAnswer?, nil as UInt64?)
        var interval = Self.intervalMax
        await node.supervisor.run("recording usage", backoffMax: Self.intervalMax) {
            let latest = await node.replicas.readIfControlChanged(since: &index) {
                await node.usageSchedule()
            }
            schedule = latest ?? schedule
            guard let schedule else { return }
            interval = min(.nanoseconds(schedule.interval), Self.intervalMax)
            guard node.now - last >= interval else { return }
            await storeDownloads()
            if await node.leadsControlGroup, await node.replicas.client.timeAgreed() >= schedule.due
            {
                try await node.measureUsage()
            }
            last = node.now
        } pause: {
            await node.replicas.pause(.seconds(2), hasWork: interval < Self.intervalMax)
        }
    }

    /// Stores the last counts, unless that would delay the node's exit.
    func finish() async {
        guard await node.usageSchedule() != nil else { return }
        await withTaskGroup { tasks in
            tasks.addTask { await self.storeDownloads() }
            tasks.addTask { [node] in await node.platform.sleep(.milliseconds(500)) }
            _ = await tasks.next()
            tasks.cancelAll()
        }
    }

    private func storeDownloads() async {
        var rest = downloads.take()[...]
        defer { downloads.putBack(rest) }
        while case let batch = rest.prefix(100), !batch.isEmpty {
            rest = rest.dropFirst(batch.count)
            let record = RecordUsage(step: .downloads(AddDownloads(accounts: Array(batch))))
            do { try await LocalControlClient(node.replicas).command(.recordUsage(record)) } catch {
                // A batch that may have been stored is dropped, so that nothing counts twice.
                if (error as? Failure)?.outcome == .notDone { return downloads.putBack(batch) }
                return logger.warning("downloads may be uncounted", ["reason": .text("\(error)")])
            }
        }
    }
}
