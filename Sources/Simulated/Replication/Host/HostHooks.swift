package import Raft
package import Schema

/// Tells a node's other parts about events of its replicas. Called on the host's lane, where
/// implementations may call the host: requests (`ask`), groups (`createGroup`, `removeGroup`),
/// memberships (`changeMembership`, `transferLeadership`).
package protocol HostHooks: AnyObject, Sendable {
    /// Called on each tick of the host's clock, after the groups have ticked. An idle node skips
    /// ticks; `ReplicaHost.tick` has the current count.
    func ticked()

    /// Entries of a group were applied here.
    func applied(_ group: UInt64)

    /// This node has begun to lead a group.
    func leads(_ group: UInt64)

    /// A new link to a peer is ready. Messages on the link before it may have been lost.
    func linked(_ node: NodeID)

    /// A peer has sent news of a group that it leads, or a snapshot has replaced the state of a
    /// group.
    func heard(_ news: GroupNews)

    /// The nodes that should stay in a group. Leader balancing chooses only among them. Nil allows
    /// any member.
    func voters(wantedIn group: UInt64) -> NodeSet?
}
