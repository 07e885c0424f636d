package import Raft

/// The cluster as a node sees it when it plans the memberships of its groups.
package struct ClusterView: Equatable, Sendable {
    package enum NodeState: Sendable {
        case joining, active, draining, drained, removed
    }

    package struct Node: Equatable, Sendable {
        package var id: NodeID
        package var state: NodeState
        package var hostsGroups: Bool
        /// The node's failure zone. Nil if the node is a zone of its own.
        package var zone: String?
        package var region: UInt32?
        /// Whether the node has been unreachable for at least a short time.
        package var isAway = false
        /// Whether the node has been unreachable for so long that it counts as lost.
        package var isLost = false
        /// False for a joining node that isn't connected.
        package var isReached = true
        package var isStorageOnly = false

        package init(
            _ id: NodeID, _ state: NodeState, hostsGroups: Bool = true, zone: String? = nil,
            region: UInt32? = nil,
            isAway: Bool = false, isLost: Bool = false
        ) {
            self.id = id
            self.state = state
            self.hostsGroups = hostsGroups
            self.zone = zone
            self.region = region
            self.isAway = isAway || isLost
            self.isLost = isLost
        }

        /// Whether the node should be a member of groups.
        var isFit: Bool { state == .joining || state == .active }

        /// Whether the node should be a member of groups, or may still be one while it drains.
        var isHere: Bool { isFit || state == .draining }
    }

    /// A group that this node leads.
    package struct Group: Equatable, Sendable {
        package var number: UInt64
        /// The target of the running membership change, or else the current membership.
        package var voters: NodeSet
        package var learners: NodeSet
        /// The current voters.
        package var present: NodeSet
        /// Whether the next membership change may be planned, because the latest configuration is
        /// committed and isn't joint.
        package var takesPlans: Bool
        /// The log index of the current membership. A planned change must name it, so that stale
        /// plans are refused.
        package var plannedOn: LogIndex
        /// Voters that may lack a part of the leader's log.
        package var behind: NodeSet

        package init(
            _ number: UInt64, voters: NodeSet, learners: NodeSet = [], present: NodeSet,
            takesPlans: Bool, plannedOn: LogIndex, behind: NodeSet = []
        ) {
            self.number = number
            self.voters = voters
            self.learners = learners
            self.present = present
            self.takesPlans = takesPlans
            self.plannedOn = plannedOn
            self.behind = behind
        }
    }

    /// The node that has this view.
    package var own: NodeID
    package var nodes: [Node]
    /// The voters of each shard, as the control group has recorded them.
    package var members: [UInt64: NodeSet]
    /// For each shard, the index in its own log of the membership that the control group has
    /// recorded.
    package var membershipIndexes: [UInt64: LogIndex] = [:]
    /// The nodes that an operator has pinned each shard to.
    package var homes: [UInt64: NodeSet] = [:]
    /// The region of each shard outside the default region.
    package var regions: [UInt64: UInt32] = [:]
    /// The zones from which groups should be led.
    package var preferredZones: [UInt64: String] = [:]
    /// Members of groups that the control group doesn't list, from this node's replicas. They may
    /// include removed nodes. Nil if a replica is missing here.
    package var unlisted: NodeSet?
    /// New shards, which get drives only after all members have joined.
    package var starting: Set<UInt64>
    package var led: [Group]
    /// The maximum number of voters in the control group, and in a shard.
    package var voterCountMax = MembershipPlanner.voterCountMax
    package var shardVoterCountMax = MembershipPlanner.voterCountMax
    /// The maximum number of members in one group.
    package var memberCountMax = MembershipPlanner.memberCountMax

    package init(
        of own: NodeID, nodes: [Node], members: [UInt64: NodeSet], unlisted: NodeSet?,
        starting: Set<UInt64> = [], led: [Group]
    ) {
        self.own = own
        self.nodes = nodes
        self.members = members
        self.unlisted = unlisted
        self.starting = starting
        self.led = led
    }
}
