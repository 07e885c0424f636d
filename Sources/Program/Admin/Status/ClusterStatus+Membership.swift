internal import Cluster
internal import Control
internal import Raft
internal import Schema

extension ClusterStatus {
    /// The groups that a node votes in, now and after it has left. Replacements are chosen by the
    /// same rules that the nodes use, except that nodes without an answer count as lost at once.
    func changes(without leaver: UInt64) async throws -> [(before: Group, after: Group)] {
        let assignment = VoterAssignment(
            try await view(without: leaver), controlGroup: StateMachineFactory.control)
        let answering = nodes.filter { $0.report != nil }.map(\.number)
        return groups.filter { $0.voters.contains(leaver) }.map { before in
            var after = before
            after.voters = assignment.voters(of: before.number).map(\.rawValue)
            after.answering = after.voters.filter { answering.contains($0) }
            return (before, after)
        }
    }

    func view(without leaver: UInt64) async throws -> ClusterView {
        let shards = try await source.shards()
        var view = ClusterView(
            of: NodeID(leaver),
            nodes: nodes.map { node in
                let row = node.node.row
                let stays = node.number != leaver && (row.state == .joining || row.state == .active)
                return ClusterView.Node(
                    NodeID(node.number), stays ? .active : .draining,
                    hostsGroups: row.roles.metadata, zone: row.zone, region: row.region,
                    isLost: node.report == nil)
            },
            members: [:], unlisted: nil, led: [])
        for item in shards {
            view.regions[item.shard] = item.row.region
            view.preferredZones[item.shard] = item.row.preferredZone
            view.members[item.shard] = NodeSet(item.row.members.map { NodeID($0.node) })
            view.homes[item.shard] = NodeSet(item.row.homes.map { NodeID($0.node) })
        }
        view.shardVoterCountMax = Int(clamping: try await source.settings()[.replicaCount])
        return view
    }
}
