internal import Control
package import JSON
package import Placement
package import Schema

/// The bytes in each tier of one region, and the losses that its files survive. The admin commands
/// and the web page both use it.
package struct TierSummary {
    package struct Tier {
        /// The size of the tier's chunks, each counted once.
        package var byteCount: UInt64 = 0
        /// The size of all their replicas or fragments, before compression.
        package var storedByteCount: UInt64 = 0
    }

    package let code: ErasureCode?
    package private(set) var hot = Tier()
    package private(set) var warm = Tier()
    package private(set) var coldByteCount: UInt64 = 0
    package private(set) var compressedAwayByteCount: UInt64 = 0
    /// The further losses after which all chunks can be read, and all groups have a quorum.
    package let chunks: LossTolerance
    package let metadata: LossTolerance
    /// Whether the nodes have shown that no replica or fragment is missing, as `chunks` assumes.
    package let isVerified: Bool
    package let hasZones: Bool
    /// Why chunks don't move to their tiers.
    package let obstacles: [String]
    private let replicaCount: UInt64

    /// `nodes` are all nodes of the cluster. `voters` has a list for each group that the region needs.
    package init(
        _ nodes: [StorageSummary.Node], region: UInt32?, voters: [[UInt64]],
        replicas: PlacementTable,
        fragments: [ErasureCode: FragmentTable], code: ErasureCode?, mayCode: Bool
    ) {
        let own = nodes.filter { $0.node.row.region == region }
        let storage = StorageSummary(own, region: region)
        self.code = code
        replicaCount = UInt64(max(1, replicas.copyCount))
        isVerified = storage.isCounted && storage.belowTargetCount == 0 && storage.lost.isEmpty
        hasZones = own.contains { $0.node.row.zone != nil }
        let lost = Set(storage.silentNodes + storage.failedDisks)
        chunks = storage.reports.codes(including: code).compactMap { fragments[$0] }
            .reduce(replicas.tolerance(without: lost)) { $0.lesser($1.tolerance(without: lost)) }
        metadata = LossTolerance(
            groups: voters, among: nodes.map(\.node),
            without: Set(nodes.filter { !$0.isReached }.map(\.node.node)))
        if let code, !mayCode {
            obstacles = [
                "erasure coding is paused, because these nodes survive fewer losses than you have "
                    + "accepted: add a node, or run `cairn admin storage coding set \(code) --accept-less`"
            ]
        } else {
            obstacles = Set(storage.reports.compactMap(\.tierObstacle)).sorted()
        }
        for report in storage.reports { add(report) }
        hot.byteCount = hot.storedByteCount / replicaCount
    }

    private mutating func add(_ report: StorageReport) {
        for totals in report.fragments {
            guard let code = ErasureCode(dataCount: totals.dataCount) else { continue }
            warm.byteCount += totals.byteCount * UInt64(code.dataCount) / UInt64(code.fragmentCount)
        }
        warm.storedByteCount += report.fragmentByteCount
        hot.storedByteCount += report.byteCount - min(report.byteCount, report.fragmentByteCount)
        coldByteCount += report.coldByteCount ?? 0
        compressedAwayByteCount += report.byteCountSaved ?? 0
    }

    /// The losses that files survive. A file needs both its chunks and its metadata.
    package var tolerance: LossTolerance { chunks.lesser(metadata) }

    /// The further disk space that uncompressed replicas of all chunks would take.
    package var savedByteCount: UInt64 {
        let replicated = (warm.byteCount + coldByteCount) * replicaCount
        return replicated - min(replicated, warm.storedByteCount) + compressedAwayByteCount
    }

    package var json: JSONValue {
        object([
            ("coding", .string(code?.description ?? "off")),
            ("hot_bytes", number(hot.byteCount)), ("hot_bytes_stored", number(hot.storedByteCount)),
            ("warm_bytes", number(warm.byteCount)),
            ("warm_bytes_stored", number(warm.storedByteCount)),
            ("cold_bytes", number(coldByteCount)), ("saved_bytes", number(savedByteCount)),
            ("saved_bytes_compression", number(compressedAwayByteCount)),
            ("survives", tolerance.json(hasZones: hasZones)),
            ("file_data_survives", chunks.json(hasZones: hasZones)),
            ("metadata_survives", metadata.json(hasZones: hasZones)),
            ("verified", .boolean(isVerified)),
            ("obstacles", array(obstacles.map { JSONValue(.string($0)) })),
        ])
    }
}

extension [StorageReport] {
    /// The codes of which some node has fragments, and the wanted code.
    package func codes(including wanted: ErasureCode?) -> [ErasureCode] {
        let stored = flatMap(\.fragments).filter { $0.count > 0 }.map { Int($0.dataCount) }
        return ErasureCode.allCases.filter { $0 == wanted || stored.contains($0.dataCount) }
    }
}

extension StorageReport {
    package var fragmentByteCount: UInt64 { fragments.reduce(0) { $0 + $1.byteCount } }
}

extension LossTolerance {
    /// The further losses after which each of these groups of voters has a quorum.
    package init(groups: [[UInt64]], among nodes: [ClusterNodeInfo], without lost: Set<UInt64>) {
        let all = groups.map { voters in
            let members = voters.map { voter in
                Placement.PlacementMember(
                    node: voter, weight: 1, zone: nodes.first { $0.node == voter }?.row.zone)
            }
            return LossTolerance(voters: members, without: lost)
        }
        self = all.reduce(all.first ?? .zero) { $0.lesser($1) }
    }

    /// Completes the phrase "survives the loss of".
    package func text(hasZones: Bool) -> String {
        guard nodeCount > 0 else { return "no node" }
        let nodes = nodeCount == 1 ? "1 node" : "\(nodeCount) nodes"
        return nodes + (!hasZones ? "" : includesZone ? " or a zone" : " but no zone")
    }

    package func json(hasZones: Bool) -> JSONValue.Content {
        object([("nodes", number(nodeCount)), ("zone", hasZones ? .boolean(includesZone) : .null)])
            .content
    }
}
