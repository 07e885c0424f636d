package import Raft
package import Schema

/// A state of a node that postpones changes to the shards.
package enum ShardObstacle: Equatable, Sendable, CustomStringConvertible {
    case draining(node: UInt64)
    case unreachable(node: UInt64)
    /// A new shard with a replica on this node might never start.
    case badDisk(node: UInt64)
    case mixedVersions

    /// The part of a node's report that names further obstacles, which only that node knows.
    package static let healthPart = "shards"

    /// Finds the first obstacle, if any. `unfit` has the nodes with a bad metadata disk.
    package init?(among nodes: [ClusterNodeInfo], reached: NodeSet, unfit: NodeSet) {
        let active = nodes.filter(\.row.takesShards)
        if let item = nodes.first(where: { $0.row.roles.metadata && $0.row.state == .draining }) {
            self = .draining(node: item.node)
        } else if let item = active.first(where: { !reached.contains(NodeID($0.node)) }) {
            self = .unreachable(node: item.node)
        } else if let item = active.first(where: { unfit.contains(NodeID($0.node)) }) {
            self = .badDisk(node: item.node)
        } else if active.contains(where: { $0.row.versionMax != active[0].row.versionMax }) {
            self = .mixedVersions
        } else {
            return nil
        }
    }

    /// Finds the first obstacle from the statuses of the nodes that answer.
    package init?(among nodes: [ClusterNodeInfo], statuses: [NodeStatus]) {
        self.init(
            among: nodes, reached: NodeSet(statuses.map { NodeID($0.node) }),
            unfit: NodeSet(statuses.filter { $0.disk != .well }.map { NodeID($0.node) }))
    }

    package var description: String {
        switch self {
        case .draining(let node): "node \(node) is draining"
        case .unreachable(let node): "node \(node) is unreachable"
        case .badDisk(let node): "the disk of node \(node) is full, stalls or is damaged"
        case .mixedVersions: "the nodes support different format versions"
        }
    }
}
