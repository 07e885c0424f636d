internal import Control
internal import Identity
internal import Schema
internal import Supervisor
internal import Telemetry

/// Shows security alerts in the metrics of every node. The control group's leader also logs them,
/// and sends their notifications.
struct AlertMonitor: Sendable {
    private let node: RunningNode
    private let authenticator: Authenticator
    private let logger: Logger
    private let latest: MetricFamily<Gauge>

    init(
        _ node: RunningNode, _ authenticator: Authenticator, _ registry: MetricsRegistry,
        _ logger: Logger
    ) {
        self.node = node
        self.authenticator = authenticator
        self.logger = logger
        latest = registry.gauge(
            "cairn_security_alert_last_timestamp_seconds",
            "When the latest security alert of a kind was raised; 0 if never.", labels: ["kind"])
        for kind in AlertKind.allCases { latest.child(kind.name).set(0) }
    }

    /// Runs until it is cancelled. It reads only after the control group has changed.
    func run() async {
        var (delivered, seenIndex) = (0 as UInt64, nil as UInt64?)
        await node.supervisor.run("delivering security alerts") {
            let found = await node.replicas.readIfControlChanged(since: &seenIndex) {
                await node.alerts(after: delivered)
            }
            guard let found else { return }
            for row in found.alerts {
                latest.child(row.alert.kind.name).set(Int(row.alert.time / 1_000_000_000))
            }
            delivered = found.log.delivered
            let pending = found.alerts.filter { $0.sequence > found.log.delivered }
            guard !pending.isEmpty else { return }
            seenIndex = nil  // Read again until they are delivered.
            if await node.leadsControlGroup { try await deliver(pending) }
        } pause: {
            await node.replicas.pause(.seconds(2))
        }
    }

    private func deliver(_ alerts: [AlertRow]) async throws {
        try await authenticator.notifier.deliver(alerts)
        for row in alerts {
            let alert = await authenticator.notifier.describe(row.alert)
            logger.info("security alert", ["kind": .text(alert.kind), "text": .text(alert.text)])
        }
    }
}
