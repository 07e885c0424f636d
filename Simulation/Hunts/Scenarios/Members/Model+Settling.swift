internal import ControlModel
internal import Schema

extension Model {
    /// What the cluster has done to its shards. The simulated operator's commands name an origin.
    var automaticShardCounts: [String: Int] {
        let own = audit.filter { $0.origin == nil }
        return [
            "shard added automatically": own.count { $0.kind == .shardAdded },
            "shard removed automatically": own.count { $0.kind == .shardRemoved },
        ]
    }

    /// Says why the shards haven't followed the nodes, with three voters each and two replicas per
    /// node. Only the first `slotCount` slots are spread.
    func unsettledShards(slotCount: Int) -> String? {
        let nodeCount = nodes.values.count { $0.state == .active }
        let data = shards.filter { $0.key != 0 }
        let fixedCount = data.count { $0.key == 1 || !$0.value.homes.isEmpty }
        let wanted = max(fixedCount, nodeCount <= 3 ? 1 : nodeCount * 2 / 3)
        let counts = data.keys.sorted().map { shard in slots[..<slotCount].count { $0 == shard } }
        guard data.count == wanted, data.values.allSatisfy({ $0.state == .serving }),
            (counts.max() ?? 0) - (counts.min() ?? 0) <= 1
        else {
            return "\(nodeCount) nodes have come to rest with shards \(data.keys.sorted()), which "
                + "have \(counts) slots"
        }
        return nil
    }
}
