internal import Control
package import Schema

/// The settings that decide how many shards a cluster should have.
package struct ShardPolicy: Equatable, Sendable {
    /// Whether shards follow the nodes.
    package var isAutomatic = false
    package var replicaCount = MembershipPlanner.voterCountMax
    package var replicaCountPerNode = 2
    /// How long the nodes must be unchanged and reachable before shards are added.
    package var settleTime = Duration.seconds(60)

    package init() {}

    package init(_ settings: SettingsAnswer) {
        isAutomatic = settings[.automaticShards]
        replicaCount = max(1, Int(clamping: settings[.replicaCount]))
        replicaCountPerNode = Int(clamping: settings[.replicaCountPerNode])
        settleTime = settings[.shardSettleTime]
    }

    /// How long the nodes must be unchanged before a shard is emptied. An operator who replaces a
    /// node has this much time to add the new one.
    package var shrinkTime: Duration { settleTime * 10 }

    /// The number of shards for these nodes. It never falls when a node joins.
    ///
    /// More shards spread the load more evenly, but each gets smaller batches, which cost more CPU
    /// per request. If every node has a replica of every shard anyway, one shard is best.
    package func shardCount(for nodes: [ClusterNodeInfo]) -> Int {
        let nodeCount = nodes.count(where: \.row.takesShards)
        guard nodeCount > max(3, replicaCount) else { return 1 }
        return max(1, nodeCount * replicaCountPerNode / replicaCount)
    }
}

extension ClusterNodeRow {
    /// Whether the node counts toward the number of shards, even while it is unreachable.
    package var takesShards: Bool { state == .active && roles.metadata }
}
