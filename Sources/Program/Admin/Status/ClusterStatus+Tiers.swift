internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Placement
internal import Schema

extension ClusterStatus {
    /// What the control group's tables say about the storage of one region.
    struct RegionStorage: Sendable {
        let number: UInt32?
        /// Nil if the cluster has only one region.
        let name: String?
        let placement: PlacementAnswer
        /// The control group and the region's shards.
        let groups: [UInt64]

        var suffix: String { name.map { " in region \($0)" } ?? "" }

        static func all(_ cluster: ClusterConnection, _ shards: [ShardInfo]) async throws -> [Self]
        {
            let table = try await cluster.regions()
            var all: [Self] = []
            for number in table.numbers {
                let query = PlacementQuery(region: number)
                let placement = try await cluster.ask(query)
                let groups = shards.filter {
                    $0.shard == StateMachineFactory.control
                        || $0.row.region == number && $0.row.state != .starting
                }
                all.append(
                    Self(
                        number: number, name: table.regions.isEmpty ? nil : table.name(of: number),
                        placement: placement, groups: groups.map(\.shard)))
            }
            return all
        }
    }

    func storageNodes(in region: RegionStorage) -> [Node] {
        nodes.filter {
            $0.node.row.region == region.number && $0.node.row.roles.storage && !$0.isDrained
        }
    }

    func reports(in region: RegionStorage) -> [StorageReport] {
        storageNodes(in: region).compactMap { $0.report?.storage }
    }

    /// Nil if the region has no placement yet.
    func tiers(of region: RegionStorage) -> TierSummary? {
        let placement = region.placement
        guard let replicas = placement.current?.replicaTable else { return nil }
        return TierSummary(
            nodes.map { .init($0.node, isReached: $0.report != nil, storage: $0.report?.storage) },
            region: region.number,
            voters: groups.filter { region.groups.contains($0.number) }.map(\.voters),
            replicas: replicas, fragments: placement.current?.fragmentTables ?? [:],
            code: placement.latest?.code, mayCode: placement.mayCode)
    }

    /// The regions that use more than one tier.
    var tiered: [(region: RegionStorage, tiers: TierSummary)] {
        layout.regionStorage.filter { region in
            let reports = reports(in: region)
            return !reports.codes(including: region.placement.latest?.code).isEmpty
                || reports.contains { $0.coldCount ?? 0 > 0 }
        }.compactMap { region in tiers(of: region).map { (region, $0) } }
    }

    var tierLines: [String] {
        tiered.flatMap { region, tiers in
            [
                "Tiers\(region.suffix): \(shortByteCount(tiers.hot.byteCount)) hot, "
                    + "\(shortByteCount(tiers.warm.byteCount)) warm, "
                    + "\(shortByteCount(tiers.coldByteCount)) cold; "
                    + "\(shortByteCount(tiers.savedByteCount)) saved.", tiers.toleranceText,
            ]
        }
    }

    var tierAdvice: [String] {
        tiered.flatMap { region, tiers in
            tiers.obstacles.map {
                "chunks\(region.suffix) wait to change tiers: " + Terminal.escaped($0)
            }
        }
    }

    var tiersJSON: JSONValue { object(tiered.map { ($0.name ?? "default", $1.json.content) }) }
}

extension TierSummary {
    var toleranceText: String {
        "Files survive the loss of \(tolerance.text(hasZones: hasZones))"
            + (chunks == metadata
                ? ""
                : " (file data: \(chunks.text(hasZones: hasZones)); metadata: \(metadata.text(hasZones: hasZones)))")
            + (isVerified || tolerance.nodeCount == 0
                ? "." : ", once all chunks are checked and repaired.")
    }
}
