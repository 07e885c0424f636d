package import Schema
internal import Storage

extension RunningNode {
    /// The cluster's regions. Nil until the node has read the control group.
    package var regions: RegionTable? { storage.regions.table }

    /// This node's region. Throws until the node has read the control group.
    package var region: UInt32? {
        get throws { try storage.regions.own }
    }
}
