package import Raft

/// The nodes that should vote in each group, computed from the node table and the current voters.
/// Leaders that read the same tables get the same result.
///
/// 1. Current voters stay, unless a rule below says otherwise.
/// 2. A new voter comes from the zone that has the fewest voters of the group. Among several such
///    nodes it is the one with the fewest groups.
/// 3. A lost node stays a voter until another node can replace it: a group with fewer voters would
///    survive no more failures.
/// 4. A voter is exchanged if that spreads the group over zones more evenly, or if the other node
///    has at least two groups fewer. So no exchange is ever reversed.
/// 5. Nodes that an operator has chosen for a group come first, as long as they are joining or
///    active, and not lost.
/// 6. A shard's voters are in its region, even if it then has too few.
/// 7. A group has a voter in its preferred zone, if rules 5 and 6 allow that.
///
/// Only shards count as load: the control group, and groups that it doesn't list, are on many nodes
/// or on the first few.
package struct VoterAssignment {
    private let nodes: [NodeID: ClusterView.Node]
    /// How many shards each node has.
    private var loads: [NodeID: Int] = [:]
    /// The assigned voters of each shard.
    package private(set) var voters: [UInt64: NodeSet] = [:]
    /// The voters of the control group, and of groups that aren't in its shard table.
    package private(set) var control: NodeSet = []
    /// The learners of the control group.
    package private(set) var readers: NodeSet = []

    package init(_ view: ClusterView, controlGroup: UInt64) {
        nodes = Dictionary(view.nodes.map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first })
        control = voters(
            from: view.members[controlGroup] ?? [], zone: view.preferredZones[controlGroup],
            countMax: view.voterCountMax, isLoad: false)
        let others = view.nodes.filter {
            $0.isHere && !$0.isStorageOnly && !control.contains($0.id)
        }
        // Two places stay free for voters that join before others have left.
        let countMax = max(0, view.memberCountMax - control.count - 2)
        readers = NodeSet(others.map(\.id).sorted().prefix(countMax))
        let shards = view.members.keys.filter { $0 != controlGroup }.sorted()
        for shard in shards {
            for node in view.members[shard] ?? [] { loads[node, default: 0] += 1 }
        }
        for shard in shards {
            voters[shard] = voters(
                from: view.members[shard] ?? [], homes: view.homes[shard] ?? [],
                region: view.regions[shard], zone: view.preferredZones[shard],
                countMax: view.shardVoterCountMax, isLoad: true)
        }
    }

    package func voters(of group: UInt64) -> NodeSet { voters[group] ?? control }

    private mutating func voters(
        from present: NodeSet, homes: NodeSet = [], region: UInt32? = nil, zone: String?,
        countMax: Int, isLoad: Bool
    ) -> NodeSet {
        let fit = nodes.values.filter {
            $0.hostsGroups && $0.isFit && (!isLoad || $0.region == region)
        }
        let well = NodeSet(fit.filter { !$0.isLost }.map(\.id))
        // Invariant 5: the nodes that an operator has chosen for the group come first.
        var chosen = NodeSet(homes.intersection(well).prefix(countMax))
        var assigned = present.intersection(well)  // Invariant 1: current voters stay.
        if let zone, chosen.count < countMax, !chosen.contains(where: { nodes[$0]?.zone == zone }) {
            // Invariant 7: a voter stays in the preferred zone, or is added there.
            let near = NodeSet(well.filter { nodes[$0]?.zone == zone })
            if let node = near.intersection(assigned).min() ?? best(of: near, for: assigned) {
                chosen.insert(node)
            }
        }
        for node in chosen.subtracting(assigned) { take(node, &assigned, isLoad) }
        while assigned.count > countMax, let worst = worst(of: assigned, except: chosen) {
            leave(worst, &assigned, isLoad)
        }
        while assigned.count < countMax,
            let best = best(of: well.subtracting(assigned), for: assigned)
        {
            take(best, &assigned, isLoad)
        }
        if assigned.count == countMax { exchange(&assigned, except: chosen, for: well, isLoad) }
        // Lost voters stay until they can be replaced (invariant 3).
        let lost = present.intersection(NodeSet(fit.map(\.id))).subtracting(well)
        return assigned.union(NodeSet(lost.prefix(countMax - assigned.count)))
    }

    /// Exchanges one voter if that improves the spread over zones or the load (invariant 4).
    private mutating func exchange(
        _ assigned: inout NodeSet, except chosen: NodeSet, for well: NodeSet, _ isLoad: Bool
    ) {
        guard let worst = worst(of: assigned, except: chosen) else { return }
        let rest = NodeSet(assigned.filter { $0 != worst })
        guard let best = best(of: well.subtracting(assigned), for: rest) else { return }
        let (crowd, crowdBest) = (crowd(worst, in: rest), self.crowd(best, in: rest))
        guard
            crowdBest < crowd
                || crowdBest == crowd && load(of: best) + 2 <= load(of: worst)
        else { return }
        leave(worst, &assigned, isLoad)
        take(best, &assigned, isLoad)
    }

    private mutating func take(_ node: NodeID, _ assigned: inout NodeSet, _ isLoad: Bool) {
        assigned.insert(node)
        if isLoad { loads[node, default: 0] += 1 }
    }

    private mutating func leave(_ node: NodeID, _ assigned: inout NodeSet, _ isLoad: Bool) {
        assigned.remove(node)
        if isLoad { loads[node, default: 0] -= 1 }
    }

    private func load(of node: NodeID) -> Int { loads[node] ?? 0 }

    /// The number of the group's other voters in the node's zone.
    private func crowd(_ node: NodeID, in assigned: NodeSet) -> Int {
        guard let zone = nodes[node]?.zone else { return 0 }
        return assigned.count { $0 != node && nodes[$0]?.zone == zone }
    }

    /// Chooses a new voter: from the zone with the fewest voters, then the node with the fewest
    /// groups (invariant 2).
    private func best(of others: NodeSet, for assigned: NodeSet) -> NodeID? {
        others.min { rank($0, in: assigned) < rank($1, in: assigned) }
    }

    private func worst(of assigned: NodeSet, except chosen: NodeSet) -> NodeID? {
        assigned.subtracting(chosen).max { rank($0, in: assigned) < rank($1, in: assigned) }
    }

    private func rank(_ node: NodeID, in assigned: NodeSet) -> (Int, Int, NodeID) {
        (crowd(node, in: assigned), load(of: node), node)
    }
}
