package import Raft

/// The reason why a change to a group, its membership or its leader failed.
package enum GroupError: Error, Equatable, Sendable, CustomStringConvertible {
    // MARK: The request had no effect

    case noGroup(UInt64)
    case exists(UInt64)
    /// The group number belonged to a group that this node was once a member of.
    case used(UInt64)
    /// The group is being created or removed here.
    case changing(UInt64)
    case tooManyGroups(countMax: Int)
    case noRoom(reason: String)
    case notAFounder(NodeID)
    case namelessStore(NodeID)
    case otherStore(named: Incarnation, own: Incarnation)
    case stillMember(NodeID, group: UInt64)
    case refused(Refusal)
    case noSuccessor
    case recoveryRefused(reason: String)
    case peerInUse(NodeID, group: UInt64)
    case ownNode(NodeID)
    case stopping

    // MARK: The request was started

    /// The leadership transfer failed: a member other than the target leads, or the group has no
    /// leader.
    case transferFailed(to: NodeID)
    /// The outcome of the requested change is unknown: it may have taken effect, or still may.
    case unknown

    package var description: String {
        switch self {
        case .noGroup(let group): "group \(group) is not on this node; use one of its members"
        case .exists(let group): "group \(group) is already on this node"
        case .used(let group):
            "this node once had group \(group), or a group with a higher number; create the new "
                + "group with the next unused number, or join if it is the same group"
        case .changing(let group):
            "group \(group) is being created or removed on this node; check again in a moment"
        case .tooManyGroups(let max):
            "this node has reached its limit of \(max) groups; use another node"
        case .noRoom(let reason): reason
        case .notAFounder(let node):
            "node \(node) is not among the founders; join the group instead"
        case .namelessStore(let node):
            "the membership lacks the incarnation of node \(node); get it from the node, then "
                + "create the group with it"
        case .otherStore(let named, let own):
            "the membership names incarnation \(named) for this node, which has \(own); get the "
                + "node's incarnation, then plan again"
        case .stillMember(let node, let group):
            "node \(node) still considers itself a member of group \(group); remove it from the "
                + "membership first, or force the removal if that was done"
        case .refused(let refusal): "\(refusal)"
        case .noSuccessor:
            "no other member can lead now; wait until one has caught up, or specify one"
        case .recoveryRefused(let reason): reason
        case .peerInUse(let node, let group):
            "node \(node) is a member of group \(group); remove it from the membership first"
        case .ownNode(let node): "node \(node) is this node; specify another one"
        case .stopping: "the node is stopping; try another node"
        case .transferFailed(let node):
            "node \(node) did not become the leader in time; check that it is healthy, then try "
                + "again"
        case .unknown:
            "the leader changed or the response was lost, so the change may have been made; check "
                + "the group's membership"
        }
    }
}
