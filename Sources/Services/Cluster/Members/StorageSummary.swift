internal import Placement
package import Schema

/// The storage reports of all nodes, combined. The admin commands and the web page both use it, so
/// that they agree.
package struct StorageSummary {
    package struct Node {
        let node: ClusterNodeInfo
        let isReached: Bool
        let storage: StorageReport?

        package init(_ node: ClusterNodeInfo, isReached: Bool, storage: StorageReport?) {
            self.node = node
            self.isReached = isReached
            self.storage = storage
        }
    }

    package let reports: [StorageReport]
    package let silentNodes: [UInt64]
    package let failedDisks: [UInt64]
    /// The nodes that answer, and have a working disk with space for another chunk.
    private let writableNodes: [UInt64]
    /// For each region, the reports whose replica counts can be added up.
    private let regionCounts: [[StorageReport]]
    /// The IDs of lost chunks. Any node may have found them, even one that stores no chunks.
    package let lost: [String]

    package init(_ all: [Node], region: UInt32? = nil) {
        let nodes = all.filter { $0.node.row.roles.storage && $0.node.row.state != .drained }
        reports = nodes.compactMap { $0.storage }
        silentNodes = nodes.filter { $0.storage == nil }.map(\.node.node)
        failedDisks = nodes.filter { $0.storage?.hasDiskOutOfService == true }.map(\.node.node)
        writableNodes = nodes.filter { $0.storage?.takesChunks == true }.map(\.node.node)
        let regions = Set(nodes.map { $0.node.row.region ?? 0 } + [region ?? 0]).sorted()
        regionCounts = regions.map { region in
            Self.counts(of: nodes.filter { $0.node.row.region ?? 0 == region })
        }
        lost = Set(all.flatMap { $0.storage?.lost ?? [] }).sorted()
    }

    /// The nodes' reports whose replica counts are based on the latest placement table. Counts
    /// based on different tables may overlap, and so can't be added up.
    private static func counts(of nodes: [Node]) -> [StorageReport] {
        let (reports, answering) = (
            nodes.compactMap(\.storage), nodes.filter(\.isReached).map(\.node)
        )
        let replicaCount = min(answering.placementMembers.count, PlacementTable.copyCountMax)
        func stage(_ report: StorageReport) -> (UInt64, Int) {
            (report.epoch ?? 0, report.isPlacementChanging == false ? 1 : 0)
        }
        guard let latest = reports.map(stage).max(by: <) else { return [] }
        return reports.filter {
            stage($0) == latest && $0.partitionCount > 0 && $0.isCounted(forReplicas: replicaCount)
        }
    }

    private var counts: [StorageReport] { regionCounts.flatMap(\.self) }
    private var countedCount: Int {
        regionCounts.map { $0.reduce(0) { $0 + Int($1.partitionCount) } }.min() ?? 0
    }
    /// The number of chunk partitions whose replicas no node has counted. Their health is unknown.
    package var uncountedCount: Int { max(0, PlacementTable.partitionCount - countedCount) }
    /// Whether the replicas of all chunk partitions have been counted. The nodes' totals alone
    /// don't prove that: partitions may be counted twice while a node doesn't answer.
    package var isCounted: Bool {
        uncountedCount == 0 && reports.allSatisfy { $0.checked != 0 || $0.diskFailure != nil }
    }

    /// When the oldest search for lost chunks began. Nil until all partitions have been searched.
    package var searched: UInt64? {
        let times = counts.map(\.searched)
        return isCounted && !times.contains(nil) ? times.compactMap(\.self).min() : nil
    }

    package var belowTargetCount: UInt64 { reports.reduce(0) { $0 + $1.belowTargetCount } }
    package var awaitedCount: Int { reports.reduce(0) { $0 + Int($1.awaitedCount) } }
    /// The time of the oldest of the nodes' counts of chunk replicas.
    package var checked: UInt64 { isCounted ? counts.map(\.checked).min() ?? 0 : 0 }

    package var missingCount: UInt64 { reports.compactMap(\.missingCount).reduce(0, +) }
    package var copiedCount: UInt64 { reports.reduce(0) { $0 + $1.repairedCount } }
    /// The estimated time until repair finishes. Nodes copy in parallel, so the slowest one
    /// determines it.
    package var secondsLeft: UInt64? { reports.compactMap(\.secondsLeft).max() }

    package enum State: String {
        /// The nodes have shown that each chunk of a file has all of its replicas.
        case healthy
        case degraded
        /// No problem is known, but the count or the search for lost chunks hasn't finished.
        case unknown
    }

    package var state: State {
        if belowTargetCount > 0 || needsOperator { return .degraded }
        return searched == nil ? .unknown : .healthy
    }

    /// How many more storage nodes may fail, whichever they are, while every chunk can be read and
    /// written. A write needs two of the three owners. `placements` has each table's members. The
    /// result is 0 until the replicas have been counted.
    package func failureTolerance(of placements: [[UInt64]]) -> Int {
        let isWhole = placements.allSatisfy { members in
            members.count >= PlacementTable.copyCountMax
                && members.allSatisfy(writableNodes.contains)
        }
        let isReplicated = isCounted && belowTargetCount == 0 && lost.isEmpty
        return isWhole && !placements.isEmpty && isReplicated ? 1 : 0
    }

    /// Whether all replicas are verified, and no chunk is moving.
    package var isWell: Bool { state == .healthy && awaitedCount == 0 && missingCount == 0 }

    /// Whether repair can't finish without an operator.
    package var needsOperator: Bool {
        !lost.isEmpty || !silentNodes.isEmpty || !failedDisks.isEmpty || isOutOfSpace
    }

    /// Whether a node lacks replicas, and has no space for a chunk of the largest size.
    package var isOutOfSpace: Bool {
        reports.contains {
            !$0.hasSpaceForChunk && ($0.awaitedCount > 0 || $0.missingCount ?? 0 > 0)
        }
    }

    /// The number of nodes with less than a tenth of their space free. Such nodes collect garbage
    /// continuously.
    package var fullCount: Int {
        reports.count(where: \.isNearlyFull)
    }
}

extension StorageReport {
    /// Whether a chunk of the largest size fits.
    fileprivate var hasSpaceForChunk: Bool { byteCountFree >= 16 << 20 }
    fileprivate var takesChunks: Bool { diskFailure == nil && hasSpaceForChunk }
}
