import Cluster
import Schema
import Testing

@Suite struct FailureToleranceTests {
    /// The tolerance of three storage nodes that have counted all replicas. `change` edits the
    /// last node's report.
    private func tolerance(
        of members: [UInt64] = [1, 2, 3], _ change: (inout StorageReport) -> Void = { _ in }
    ) -> Int {
        let row = ClusterNodeRow(
            name: "n", state: .active, roles: .all, weight: 1, incarnation: 1, versionMin: 1,
            versionMax: 1, key: FixedBytes { _ in 0 }, joined: 0, revision: 1)
        let nodes = ([1, 2, 3] as [UInt64]).map { number in
            var report = StorageReport(
                chunkCount: 1, byteCount: 1, byteCountFree: 1 << 30,
                partitionCount: UInt32(StorageSummary([]).uncountedCount / 3 + 1), checked: 1,
                belowTargetCount: 0, repairedCount: 0, repairedByteCount: 0, verified: 0,
                verifiedCount: 0, damagedCount: 0, condemnedCount: 0, deletedCount: 0,
                deletedByteCount: 0, awaitedCount: 0, epoch: 2, isPlacementChanging: false,
                replicaCount: 3)
            if number == 3 { change(&report) }
            return StorageSummary.Node(
                ClusterNodeInfo(node: number, row: row), isReached: true, storage: report)
        }
        return StorageSummary(nodes).failureTolerance(of: [members])
    }

    @Test func `file data tolerates a failure only with counted replicas and writable nodes`() {
        #expect(tolerance() == 1)
        #expect(tolerance { $0.checked = 0 } == 0)
        #expect(tolerance { $0.epoch = 1 } == 0)
        #expect(tolerance { $0.belowTargetCount = 1 } == 0)
        #expect(tolerance { $0.byteCountFree = 1 << 20 } == 0)
        #expect(tolerance { $0.diskFailure = "gone" } == 0)
        // Node 4 was removed, but the placement still names it.
        #expect(tolerance(of: [1, 2, 4]) == 0)
    }

    @Test func `a group can't rely on a halted replica, or on a bad disk`() {
        let replicas = ([1, 2] as [UInt64]).map { group in
            NodeGroupStatus(
                group: group, role: .follower, term: 1, commit: 9, applied: 8, last: 9,
                isSettled: true, haltedAt: group == 2 ? 9 : nil)
        }
        var status = NodeStatus(node: 1, software: "", isReady: true, disk: .well, groups: replicas)
        #expect([1, 2, 3].map { status.isReliable(in: $0) } == [true, false, false])
        status.disk = .full
        #expect(!status.isReliable(in: 1))
    }
}
