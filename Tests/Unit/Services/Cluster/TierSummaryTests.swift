import Cluster
import Placement
import Schema
import Testing

@Suite struct TierSummaryTests {
    private static let members = (1...3).map {
        Placement.PlacementMember(node: UInt64($0), weight: 1, zone: nil)
    }
    private static let replicas = PlacementTable(for: members, after: nil)
    private static let fragments = FragmentTable(.fourPlusTwo, for: members, after: nil)

    /// Three nodes with coding off. Each has 100 bytes of replicas, and this many of fragments.
    private func summary(fragments count: UInt64, silent: UInt64? = nil) -> TierSummary {
        let row = ClusterNodeRow(
            name: "n", state: .active, roles: .all, weight: 1, incarnation: 1, versionMin: 1,
            versionMax: 1, key: FixedBytes { _ in 0 }, joined: 0, revision: 1)
        var report = StorageReport(
            chunkCount: 1, byteCount: 100 + count, byteCountFree: 1 << 30, partitionCount: 0,
            checked: 0,
            belowTargetCount: 0, repairedCount: 0, repairedByteCount: 0, verified: 0,
            verifiedCount: 0, damagedCount: 0, condemnedCount: 0, deletedCount: 0,
            deletedByteCount: 0, awaitedCount: 0)
        report.fragments = [FragmentTotals(dataCount: 4, count: count, byteCount: count)]
        (report.coldByteCount, report.byteCountSaved) = (10, 1)
        let nodes = Self.members.map(\.node).map {
            StorageSummary.Node(
                ClusterNodeInfo(node: $0, row: row), isReached: $0 != silent,
                storage: $0 == silent ? nil : report)
        }
        return TierSummary(
            nodes, region: nil, voters: [[1, 2, 3]], replicas: Self.replicas,
            fragments: [.fourPlusTwo: Self.fragments], code: nil, mayCode: true)
    }

    @Test func `each chunk counts once, and savings are measured against replicas`() {
        let summary = summary(fragments: 300)
        #expect(
            [summary.hot.byteCount, summary.warm.byteCount, summary.coldByteCount] == [
                100, 600, 30,
            ])
        #expect(summary.savedByteCount == 993)
        #expect(!summary.isVerified)
    }

    @Test func `a code limits the tolerance until its last fragment is gone`() {
        #expect(summary(fragments: 1).chunks.nodeCount == 1)
        #expect(summary(fragments: 1, silent: 3).chunks == .zero)
        let replicated = summary(fragments: 0)
        #expect(replicated.chunks.nodeCount == 2 && replicated.tolerance.nodeCount == 1)
    }
}
