import Cluster
import Schema
import Testing

@Suite struct ClusterHealthTests {
    /// The health of a storage node, and of a gateway that reports `problems`.
    private func summary(
        _ problems: [HealthProblem]? = [], isDrained: Bool = false, mayBeSlow: Bool = false,
        groups: [ClusterHealth.Problem] = [], backups: [String] = [], readOnly: String = "",
        part: KeyPath<ClusterHealth, String> = \.summary,
        _ change: (inout StorageReport) -> Void = { _ in }
    ) -> String {
        let nodes = [1, 2].map { (number: UInt64) in
            let row = ClusterNodeRow(
                name: "n", state: isDrained && number == 2 ? .drained : .active,
                roles: NodeRoles(metadata: true, storage: number == 1, gateway: true),
                addresses: [],
                weight: 100, incarnation: 1, versionMin: 1, versionMax: 1,
                key: FixedBytes { _ in 0 },
                joined: 0, revision: 1)
            return ClusterNodeInfo(node: number, row: row)
        }
        var report = StorageReport(
            chunkCount: 1, byteCount: 1, byteCountFree: 1 << 40, partitionCount: 4_096,
            checked: 1, belowTargetCount: 0, repairedCount: 0, repairedByteCount: 0, verified: 0,
            verifiedCount: 0, damagedCount: 0, condemnedCount: 0, deletedCount: 0,
            deletedByteCount: 0, awaitedCount: 0, epoch: 1, isPlacementChanging: false,
            replicaCount: 1, searched: 1)
        change(&report)
        return ClusterHealth(
            nodes: [
                .init(nodes[0], problems: [], mayBeSlow: false),
                .init(nodes[1], problems: problems, mayBeSlow: mayBeSlow),
            ],
            groups: groups,
            storage: StorageSummary([.init(nodes[0], isReached: true, storage: report)]),
            backupAlarms: backups, readOnlyReason: readOnly
        )[keyPath: part]
    }

    @Test func `a cluster is healthy only on evidence`() {
        #expect(summary() == "Healthy" && summary(nil, isDrained: true) == "Healthy")
        #expect(summary { $0.searched = nil } == "Unknown: the nodes are still checking replicas")
        #expect(
            summary { $0.belowTargetCount = 1 } == "Degraded: some chunks are not fully replicated")
        #expect(summary(backups: ["backups are overdue"]) == "Degraded: backups are overdue")
        #expect(summary(readOnly: "moving") == "Read-only: moving")
        for (part, severity) in [
            ("clock", HealthSeverity.high), ("search", .warning), ("disk", .warning),
        ] {
            let problem = HealthProblem(part: part, severity: severity, message: "")
            #expect(summary([problem]) == "Degraded: node 2 needs attention")
        }
    }

    @Test func `being read-only hides no error`() {
        #expect(summary(readOnly: "moving", part: \.level) == "warning")
        #expect(summary(readOnly: "moving", part: \.level) { $0.lost = ["00"] } == "error")
    }

    @Test func `the worst problem comes first, but none follows from a slow answer`() {
        #expect(summary(nil) { $0.belowTargetCount = 1 } == "Degraded: 1 of 2 nodes is unreachable")
        #expect(
            summary(nil) { $0.lost = ["00"] } == "Degraded: some chunks have no readable replica")
        #expect(
            summary(nil, mayBeSlow: true, groups: [.noLeader(group: 0)])
                == "Unknown: nodes [2] didn't answer in time")
    }
}
