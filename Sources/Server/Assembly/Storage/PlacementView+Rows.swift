internal import Cluster
internal import Control
internal import Schema
internal import Storage

extension PlacementView {
    /// The view of one region's placement and nodes. Nil if there is no placement yet. The tables of
    /// the `known` view are reused if they are the same, because most commands don't change them.
    init?(_ placement: PlacementAnswer, _ nodes: [ClusterNodeInfo], known: PlacementView?) {
        let epoch = placement.epochNext ?? placement.epoch
        if let known, known.epoch == epoch, (known.next == nil) == (placement.next == nil) {
            self = known
        } else {
            guard let current = placement.current?.replicaTable,
                let fragments = placement.current?.fragmentTables
            else { return nil }
            self = PlacementView(
                epoch: epoch, current: current, next: placement.next?.replicaTable, addresses: [:])
            code = placement.latest?.code
            fragmentTables = fragments
            nextFragmentTables = placement.next?.fragmentTables ?? [:]
            mayCode = placement.mayCode
        }
        (addresses, zones) = ([:], [:])
        // No node waits for the chunks of a node without an address.
        for item in nodes where item.row.state != .removed && item.row.isDead != true {
            addresses[item.node] = item.row.addressForChunks
            zones[item.node] = item.row.zone
        }
    }
}
