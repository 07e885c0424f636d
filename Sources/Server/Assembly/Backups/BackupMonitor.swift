internal import Backup
internal import Identity
internal import Schema
internal import Supervisor
internal import Telemetry

/// Shows the state of scheduled backups in the metrics, and notifies administrators. It runs on
/// every node, because the node that should make the backups may be dead.
struct BackupMonitor: Sendable {
    private let node: RunningNode
    private let authenticator: Authenticator
    private let states: [(state: BackupHealth.State, gauge: Gauge)]
    private let backedUp: Gauge
    private let verified: Gauge

    private static let second: UInt64 = 1_000_000_000
    private static let reminderInterval = 86_400 * second

    init(
        _ node: RunningNode, _ authenticator: Authenticator, _ registry: MetricsRegistry
    ) {
        self.node = node
        self.authenticator = authenticator
        let family = registry.gauge(
            "cairn_backup_state", "1 for the state that scheduled backups are in.",
            labels: ["state"])
        states = BackupHealth.State.allCases.map { ($0, family.child($0.rawValue)) }
        backedUp = registry.gauge(
            "cairn_backup_last_success_timestamp_seconds",
            "When the last good scheduled backup ended; 0 if there is none.")
        verified = registry.gauge(
            "cairn_backup_last_verification_timestamp_seconds",
            "When a scheduled backup was last found intact; 0 if never.")
    }

    /// Runs until it is cancelled.
    func run() async {
        var isScheduled = true
        await node.supervisor.run("watching backups") {
            guard let health = await node.backupHealth() else { return }
            isScheduled = health.row.destination != nil
            for (state, gauge) in states { gauge.set(state == health.state ? 1 : 0) }
            let history = health.row.history
            backedUp.set(Int((history.backup?.time ?? 0) / Self.second))
            verified.set(Int((history.verification?.time ?? 0) / Self.second))
            for region in node.regions?.numbers ?? [] {
                guard let schedule = await node.backupSchedule(of: region) else { continue }
                if schedule.row.destination != nil { isScheduled = true }
                if await node.health(of: schedule)?.needsOperator == true {
                    try await notify(last: schedule.row.notified, region)
                }
            }
        } pause: {
            await node.replicas.pause(node.replicas.pollInterval(.seconds(2)), hasWork: isScheduled)
        }
    }

    /// Notifies at most once a day.
    private func notify(last: UInt64?, _ region: UInt32?) async throws {
        let now = node.date
        guard last.map({ max($0, now) - min($0, now) >= Self.reminderInterval }) ?? true,
            await node.leadsControlGroup
        else { return }
        // The time is stored first, so that a drive that fails can't cause a flood in others.
        let note = ChangeBackupSchedule(
            region: region, step: .alert(NoteBackupAlert(time: now)))
        try await LocalControlClient(node.replicas).command(.changeBackupSchedule(note))
        try await authenticator.notifier.reportOverdueBackups()
    }
}
