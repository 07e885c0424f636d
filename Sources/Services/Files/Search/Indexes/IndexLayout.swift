internal import Identity
package import Schema
internal import Synchronization
internal import World

/// Says which gateways have the search index of a drive.
///
/// Each drive ranks the gateways by rendezvous hashing, and the first two build its index. So a
/// gateway that joins or leaves moves only its own share of the indexes. Nodes may briefly disagree
/// about the layout. That only wastes work, because an index is a cache.
package struct IndexLayout: Sendable, Equatable {
    /// The active gateways that don't count as lost. Empty if search by content is off.
    package var gateways: [UInt64]
    /// The gateways to which this node has no connection.
    package var unreachable: Set<UInt64>
    /// The node that has this view.
    package var own: UInt64
    package var language: String
    /// Only the gateways of a drive's region have its index. If nil, regions are ignored.
    package var regions: RegionTable?
    /// The region of each gateway outside the default region.
    package var gatewayRegions: [UInt64: UInt32] = [:]

    private static let copyCount = 2

    package init(gateways: [UInt64], unreachable: Set<UInt64>, own: UInt64, language: String) {
        self.gateways = gateways
        self.unreachable = unreachable
        self.own = own
        self.language = language
    }

    /// Whether this node builds the drive's index without being asked for it.
    func builds(_ drive: DriveID) -> Bool {
        ranking(for: drive).prefix(Self.copyCount).contains(own)
    }

    /// Whether this node answers for the drive. It also stands in for an unreachable gateway.
    func keeps(_ drive: DriveID) -> Bool { nodesToAsk(for: drive).contains(own) }

    /// The nodes that a search asks for the drive's index, in order.
    func nodesToAsk(for drive: DriveID) -> [UInt64] {
        let nodes = ranking(for: drive).filter { !unreachable.contains($0) }.prefix(Self.copyCount)
        return builds(drive) ? [own] + nodes.filter { $0 != own } : Array(nodes)
    }

    private func ranking(for drive: DriveID) -> [UInt64] {
        let region = regions?.region(ofAccount: drive.owner.rawValue)
        return gateways.filter { gatewayRegions[$0] == region }
            .map { (scrambled(scrambled($0) ^ drive.rawValue), $0) }.sorted(by: >).map(\.1)
    }
}

/// The layout that a node's indexer has last been given, for the node's searches.
final class CurrentIndexLayout: Sendable {
    let value = Mutex<IndexLayout?>(nil)
}
