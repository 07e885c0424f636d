internal import Backup
internal import Cluster
internal import Platform
internal import Schema
internal import World

extension BackupHealth {
    init(_ schedule: BackupScheduleAnswer, among nodes: [ClusterNodeInfo]) {
        self.init(
            schedule, at: SystemClock.shared.wallTime().stored,
            among: nodes)
    }

    /// The line for `cairn admin status`.
    var summary: String {
        guard let destination = row.destination else {
            return "Backups: not scheduled; `cairn admin backup schedule set` turns them on"
        }
        let (backup, verification) = (row.history.backup, row.history.verification)
        return "Backups: to \(destination.location); "
            + (backup.map { "last good backup \(BackupTime.text(of: $0.time))" } ?? "none yet")
            + (verification.map { ", last verified \(BackupTime.text(of: $0.time))" } ?? "")
    }
}

extension ClusterConnection {
    func backupSchedule(of region: UInt32? = nil) async throws -> BackupScheduleAnswer {
        try await ask(BackupScheduleQuery(region: region))
    }
}
