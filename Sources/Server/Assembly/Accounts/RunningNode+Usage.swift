internal import Cluster
internal import Control
package import Schema
internal import Storage
internal import Usage
internal import World

// Measures the drives and the disks, for usage reports.
extension RunningNode {
    /// The schedule in this node's replica, which may be stale. Nil if it can't be read.
    package func usageSchedule() async -> ClusterUsageAnswer? {
        let answer = try? await LocalControlClient(replicas).queryLocal(
            .clusterUsage(ClusterUsageQuery(countMax: 1)))
        guard case .clusterUsage(let schedule) = answer else { return nil }
        return schedule
    }

    /// Stores today's sizes. The cluster's row comes last, so a day counts only if it is complete.
    package func measureUsage() async throws {
        let control = LocalControlClient(replicas)
        let day = ClusterUsageRow.day(at: await replicas.client.timeAgreed())
        var total = ClusterUsageRow(day: day, measured: 0, byteCount: 0)
        try await control.forEachPageOfAccounts { accounts in
            var sizes = RecordSizes(day: day)
            for account in accounts.map(\.account) {
                let row = try await size(ofDriveOf: account)
                total.byteCount &+= row.byteCount
                sizes.accounts.append(AccountUsage(account: account, row: row))
            }
            try await control.command(.recordUsage(RecordUsage(step: .sizes(sizes))))
        }
        total.disks = await diskUsage(of: try await control.nodes())
        try await control.command(.recordUsage(RecordUsage(step: .cluster(total))))
    }

    private func size(ofDriveOf account: UInt64) async throws -> UsageRow {
        let answer = try await replicas.client.query(
            drive: SharedWithMeDrives.drive(ofAccount: account), by: Actor(user: account),
            .driveStat(DriveStatQuery()), until: now + .seconds(10))
        if case .refused(let error) = answer, error.code != .noDrive { throw error }
        var row = UsageRow.zero
        if case .driveStat(let found) = answer {
            (row.byteCount, row.itemCount) = (found.drive.byteCountUsed, found.drive.itemCount)
        }
        return row
    }

    /// Nil if a disk is missing, because the others alone would look like a drop in usage.
    private func diskUsage(of all: [ClusterNodeInfo]) async -> DiskUsage? {
        let nodes = all.filter { $0.row.roles.storage && $0.row.state == .active }
        let reports = await storage.client.problems(of: Set(nodes.map(\.node))).values
            .compactMap(\.storage).filter { $0.diskFailure == nil }
        guard reports.count == nodes.count, !reports.isEmpty else { return nil }
        return DiskUsage(of: reports.map { ($0.byteCountOnDisk, $0.byteCountFree) })
    }
}
