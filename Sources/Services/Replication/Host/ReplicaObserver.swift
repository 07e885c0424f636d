package import Raft

/// Watches a node's replicas without affecting them. Called on the host's lane. The simulator uses
/// it for checks and counts; a production node has no observer.
package protocol ReplicaObserver: AnyObject, Sendable {
    /// Called after a core has handled an input and produced `effects`. Don't keep the core: the
    /// next step would copy it.
    func stepped(_ group: UInt64, _ core: Replica, after input: Input, _ effects: Effects)

    /// Called when leader balancing transfers a group to `node`.
    func balanced(_ group: UInt64, to node: NodeID)

    /// Called when the receiver of a snapshot already had `byteCount` bytes of it, so they aren't
    /// sent.
    func held(_ group: UInt64, byteCount: Int)

    /// Called when the host is about to act on a report from the state.
    func took(_ report: ApplierJobResult)
}
