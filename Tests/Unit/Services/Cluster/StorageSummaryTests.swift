import Cluster
import Schema
import Testing

@Suite struct StorageSummaryTests {
    private static let half = StorageSummary([]).uncountedCount / 2

    /// One of two nodes. It has counted half of the partitions, and has found nothing wrong.
    private func node(_ number: UInt64, epoch: UInt64, isChanging: Bool) -> StorageSummary.Node {
        let row = ClusterNodeRow(
            name: "n", state: .active,
            roles: NodeRoles(metadata: true, storage: true, gateway: true), addresses: [],
            weight: 100, incarnation: 1, versionMin: 1, versionMax: 1, key: FixedBytes { _ in 0 },
            joined: 0, revision: 1)
        let report = StorageReport(
            chunkCount: 1, byteCount: 1, byteCountFree: 1 << 30, partitionCount: UInt32(Self.half),
            checked: 1, belowTargetCount: 0, repairedCount: 0, repairedByteCount: 0, verified: 0,
            verifiedCount: 0, damagedCount: 0, condemnedCount: 0, deletedCount: 0,
            deletedByteCount: 0, awaitedCount: 0, epoch: epoch, isPlacementChanging: isChanging,
            replicaCount: 2, searched: 1)
        return StorageSummary.Node(
            ClusterNodeInfo(node: number, row: row), isReached: true, storage: report)
    }

    @Test func `counts under different placements don't add up to health`() {
        let current = node(1, epoch: 2, isChanging: false)
        #expect(StorageSummary([current, node(2, epoch: 2, isChanging: false)]).state == .healthy)
        for stale in [node(2, epoch: 1, isChanging: false), node(2, epoch: 2, isChanging: true)] {
            let summary = StorageSummary([current, stale])
            #expect(summary.state == .unknown && summary.uncountedCount == Self.half)
        }
    }
}
