package import Replication
package import Schema
package import World

extension NodeRoles {
    package static var all: NodeRoles { NodeRoles(metadata: true, storage: true, gateway: true) }

    /// Such nodes aren't members of the control group, and exchange only chunks with each other.
    package var isStorageOnly: Bool { !metadata && !gateway }
}

extension NodeAddress {
    package init(_ endpoint: Endpoint) {
        self.init(host: endpoint.host, port: UInt32(endpoint.port))
    }

    /// The whole URL takes the place of the host, and the port means nothing.
    package init(publicURL: String) {
        self.init(host: publicURL, port: 443)
    }

    package var endpoint: Endpoint {
        Endpoint(host: host, port: UInt16(clamping: port))
    }
}

extension ClusterNodeRow {
    /// The address at which other nodes connect to this node. It is the first in `addresses`.
    package var addressForNodes: Endpoint? { addresses.first?.endpoint }
    package var addressForClients: Endpoint? { addresses.dropFirst().first?.endpoint }
    package var addressForChunks: Endpoint? { addresses.dropFirst(2).first?.endpoint }
    package var httpAddress: Endpoint? { addresses.dropFirst(3).first?.endpoint }
    /// The URL at which clients exchange chunks with this node, if the operator has given one.
    package var publicURL: String? { addresses.dropFirst(4).first?.host }
}

extension FormatVersions {
    /// The format versions that the node last reported.
    package init(_ row: ClusterNodeRow) {
        self.init(row.versionMin...Swift.max(row.versionMin, row.versionMax))
    }
}

extension [ClusterNodeInfo] {
    package func inRegion(_ region: UInt32?) -> Self { filter { $0.row.region == region } }

    /// The nodes with which a node exchanges the messages of groups.
    package func peers(of node: UInt64) -> Self {
        let isStorageOnly = contains { $0.node == node && $0.row.roles.isStorageOnly }
        return filter {
            $0.node != node && $0.row.state != .removed
                && !(isStorageOnly && $0.row.roles.isStorageOnly)
        }
    }

    /// The nodes that should store chunks, in ascending order of their IDs.
    package var placementMembers: [PlacementMember] {
        filter { $0.row.state == .active && $0.row.roles.storage && $0.row.weight > 0 }
            .sorted { $0.node < $1.node }
            .map { PlacementMember(node: $0.node, weight: $0.row.weight, zone: $0.row.zone) }
    }
}
