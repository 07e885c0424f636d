package import Raft
package import Schema

/// Notifies a node's other components of events of its replicas. Called on the host's lane, where
/// implementations may call the host: requests (`ask`), groups (`createGroup`, `removeGroup`),
/// memberships (`changeMembership`, `transferLeadership`).
package protocol ReplicaHostHooks: AnyObject, Sendable {
    /// Called on each tick of the host's clock, after the groups have ticked. An idle node skips
    /// ticks; `ReplicaHost.tick` has the current count.
    func ticked()

    /// Called after entries of a group were applied on this node.
    func applied(_ group: UInt64)

    /// Called when this node becomes the leader of a group.
    func leads(_ group: UInt64)

    /// Called when a new connection to a peer is ready. Messages on the previous connection may
    /// have been lost.
    func linked(_ node: NodeID)

    /// Called when a peer reports changes in a group that it leads, or when a snapshot has replaced
    /// the state of a group.
    func heard(_ news: ChangeNotification)

    /// The nodes that should stay in a group. Leader balancing chooses only among them. Nil allows
    /// any member.
    func voters(wantedIn group: UInt64) -> NodeSet?

    /// The nodes that probably have a replica of a group. Empty if they aren't known.
    func hosts(of group: UInt64) -> NodeSet

    /// The nodes of the group's preferred zone. Empty if it has none.
    func preferredLeaders(of group: UInt64) -> NodeSet
}
