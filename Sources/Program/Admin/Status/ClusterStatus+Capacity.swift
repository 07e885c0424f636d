internal import Cluster
internal import Control
internal import JSON
internal import Placement
internal import Schema

extension ClusterStatus {
    /// What the control group's tables say about shards and the placement of chunks.
    struct Layout: Sendable {
        let policy: ShardPolicy
        let shardCount: Int
        let shardCountWanted: Int
        /// Whether the shards and their slots are as the automation wants them.
        let isEven: Bool
        let isMoving: Bool
        /// Empty if the cluster has only the default region.
        let regions: [RegionStatus]
        /// The storage nodes of the current placement, and of the next one, if any.
        let placements: [[UInt64]]
        /// Why users can't change files; empty while they can.
        let readOnlyReason: String
        let regionStorage: [RegionStorage]

        init(_ cluster: ClusterConnection, _ nodes: [ClusterNodeInfo], _ shards: [ShardInfo])
            async throws
        {
            let firstMove = MovesQuery(after: 0, countMax: 1, isActive: false)
            guard case .settings(let settings) = try await cluster.ask(.settings(SettingsQuery())),
                case .slots(let slots) = try await cluster.ask(.slots(SlotsQuery())),
                case .moves(let moves) = try await cluster.ask(.moves(firstMove))
            else { throw ControlError(code: .malformed) }
            regionStorage = try await RegionStorage.all(cluster, shards)
            policy = ShardPolicy(settings)
            readOnlyReason = settings[.readOnlyReason]
            shardCount = shards.count { $0.shard != StateMachineFactory.control }
            let planners = ShardPlanner.all(policy, nodes: nodes, shards: shards, slots: slots)
            shardCountWanted = planners.reduce(0) { $0 + $1.target }
            isEven = planners.allSatisfy(\.isSettled)
            let table = slots.regions ?? .empty
            regions =
                table.regions.isEmpty
                ? [] : await RegionStatus.all(of: table, nodes, shards, cluster)
            isMoving = !moves.moves.isEmpty
            placements = regionStorage.flatMap { [$0.placement.current, $0.placement.next] }
                .compactMap { $0?.members.map(\.node) }
        }
    }

    // MARK: Failure tolerance

    /// How many more nodes may fail, whichever they are, while every group keeps its quorum.
    private var metadataTolerance: Int {
        groups.filter { !$0.isStarting }.map(\.spareCount).min() ?? 0
    }

    private var dataTolerance: Int {
        let ofReplicas = storage.failureTolerance(of: layout.placements)
        return tiered.reduce(ofReplicas) { min($0, $1.tiers.chunks.nodeCount) }
    }

    var toleranceLines: [String] {
        func text(_ count: Int) -> String { count == 1 ? "1 node" : "\(count) nodes" }
        var lines = [
            "Failure tolerance: \(text(metadataTolerance)) for metadata, "
                + "\(text(dataTolerance)) for file data."
        ]
        lines += siteLines
        // A shard's voters are in one region, so the smallest region sets the limit.
        let counts = layout.regions.filter(\.isReady).map {
            $0.nodes.count(where: \.row.takesShards)
        }
        let nodeCount = counts.min() ?? nodes.count(where: \.node.row.takesShards)
        // The next odd number of voters is the first that tolerates another failure.
        let voterCount = (layout.policy.replicaCount + 1) | 1
        if metadataTolerance > 0, voterCount <= min(nodeCount, MembershipPlanner.voterCountMax) {
            lines.append(
                "For metadata to tolerate \(voterCount / 2): `cairn admin settings set "
                    + "shard.replicas \(voterCount)`.")
        }
        let tierLines = tierLines
        if nodeCount > 3, dataTolerance > 0 {
            lines.append(
                tierLines.isEmpty
                    ? "File data has 3 replicas. With 2 nodes down it stays readable, but some uploads "
                        + "fail."
                    : "Uploads write 3 replicas, so some of them fail with 2 nodes down.")
        }
        return lines + tierLines
    }

    var toleranceJSON: JSONValue {
        object([
            ("metadata", JSON.number(metadataTolerance)), ("file_data", JSON.number(dataTolerance)),
        ])
    }

    // MARK: Shards

    /// The control group and the shards. The map group has no load.
    private var workingGroups: [Group] { groups.filter { $0.number != StateMachineFactory.map } }

    private var areShardsSettled: Bool {
        func voterCount(of shard: UInt64) -> Int {
            let hosts =
                layout.regions.first { $0.shards.contains(shard) }?.nodes ?? nodes.map(\.node)
            return min(layout.policy.replicaCount, hosts.count(where: \.row.takesShards))
        }
        return (layout.isEven || !layout.policy.isAutomatic) && !layout.isMoving
            && workingGroups.allSatisfy { group in
                group.leader != nil && group.isSettled && !group.isStarting
                    && (group.number == StateMachineFactory.control
                        || group.voters.count == voterCount(of: group.number))
            }
    }

    /// Whether no node leads two groups more than another voter.
    private var areLeadersBalanced: Bool {
        let groups = workingGroups
        let counts = Set(groups.flatMap(\.voters)).map { node in groups.count { $0.leader == node }
        }
        return (counts.max() ?? 0) - (counts.min() ?? 0) < 2
    }

    /// The hot drives, each with its owner's name unless it belongs to a group.
    static func hotDrives(of nodes: [Node], _ cluster: ClusterConnection) async
        -> [(load: HotDrive, owner: String?)]
    {
        var drives: [(load: HotDrive, owner: String?)] = []
        for hot in HotDrive.all(in: nodes.flatMap { $0.report?.loads ?? [] }) {
            drives.append((hot, await cluster.ownerName(of: hot)))
        }
        return drives
    }

    /// Why the shards can't follow the nodes at the moment.
    private var shardObstacle: String? {
        guard layout.policy.isAutomatic, !layout.isEven else { return nil }
        let obstacle = ShardObstacle(among: nodes.map(\.node), statuses: nodes.compactMap(\.status))
        return obstacle?.description
            ?? nodes.flatMap(\.problems).first { $0.part == ShardObstacle.healthPart }?.message
    }

    /// Says what the shards are about to do, and names the hot drives.
    var shardLines: [String] {
        var lines: [String] = []
        let counts = "Shards: \(layout.shardCount), with a target of \(layout.shardCountWanted)."
        if layout.isMoving {
            lines.append("Slots are moving between shards; see `cairn admin shard list`.")
        } else if layout.policy.isAutomatic, !layout.isEven {
            let isShrinking = layout.shardCount > layout.shardCountWanted
            let time = isShrinking ? layout.policy.shrinkTime : layout.policy.settleTime
            lines.append(
                "\(counts) They are adjusted once all nodes have been healthy and unchanged for "
                    + "\(time.components.seconds) s.")
            if let shardObstacle { lines.append("The adjustment is postponed: \(shardObstacle).") }
        } else if !layout.policy.isAutomatic, layout.shardCount != layout.shardCountWanted {
            lines.append("\(counts) They follow the nodes only while `shard.auto` is true.")
        }
        return lines
            + hotDrives.map { hot, owner in
                "Hot drive: \(String(hot.drive, radix: 16))\(owner.map { " (user \($0))" } ?? "") "
                    + "gets \(hot.rate) of the \(hot.shardRate) requests per second of shard "
                    + "\(hot.shard). The setting `requests.per-minute-account` limits every user. "
                    + "See `cairn admin shard top`."
            }
    }

    var shardsJSON: JSONValue {
        let hot = hotDrives.map { hot, owner in
            object([
                ("drive", .string(String(hot.drive, radix: 16))),
                ("user", owner.map { .string($0) } ?? .null),
                ("shard", JSON.number(hot.shard)), ("requests_per_second", JSON.number(hot.rate)),
                ("shard_requests_per_second", JSON.number(hot.shardRate)),
            ])
        }
        return object([
            ("count", JSON.number(layout.shardCount)),
            ("target", JSON.number(layout.shardCountWanted)),
            ("automatic", .boolean(layout.policy.isAutomatic)),
            ("settled", .boolean(areShardsSettled)),
            ("leaders_balanced", .boolean(areLeadersBalanced)), ("hot_drives", array(hot)),
            ("postponed", shardObstacle.map { .string($0) } ?? .null),
        ])
    }
}
