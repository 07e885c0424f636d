internal import Control
package import Raft
internal import Replication
package import Schema
package import World

/// The control group's tables of nodes and shards, and the settings for placing replicas.
package struct ClusterMap: Equatable, Sendable {
    package var nodes: [ClusterNodeInfo] = []
    package var shards: [UInt64: ShardRow] = [:]
    package var lostTime: Duration = .seconds(15 * 60)
    package var policy = ShardPolicy()
    package var moveCountMax = SlotMover.largeCountMax

    package init() {}

    package func node(_ node: NodeID) -> ClusterNodeRow? {
        nodes.first { $0.node == node.rawValue }?.row
    }

    package var members: [UInt64: NodeSet] {
        shards.mapValues { row in NodeSet(row.members.map { NodeID($0.node) }) }
    }
}

/// Brings the replicas of a node into line with the tables of the control group. It creates missing
/// replicas, removes surplus ones, reports changes of the node, and plans the memberships of the
/// groups that the node leads.
///
///     check → (tables have changed) nodes, page by page → shards → settings → steps
///
/// 1. The reconciler reads the tables again after each change. A node without a working replica of
///    the control group learns of changes from that group's leader, and reads through a peer.
/// 2. A new shard's first replica is created only in the store that its row names. If that store is
///    lost, no other store creates the replica: there would be two groups with the same number.
/// 3. A replica is removed after `leftTime` without a table, a leader or a command that needs it,
///    or after `safeTime` if the whole shard is gone. If its own log says that it votes, the tables
///    must name a later membership without it. A leader that was cut off may not have recorded the
///    latest membership yet, and the group may need this vote.
/// 4. A command names the revision that the decision is based on, so a late one is refused.
/// 5. A step isn't repeated while it is in progress.
/// 6. A leaving node has `leaveTime` to remove its replicas before it is declared drained. A node
///    that is unreachable is declared drained at once.
package struct GroupReconciler: Sendable {
    package struct Settings: Sendable {
        /// Groups without a row in the control group. They run on the control group's voters.
        package var unlisted: [UInt64] = []
        package var voterCountMax = MembershipPlanner.voterCountMax
        package var memberCountMax = MembershipPlanner.memberCountMax
        /// How long a node may be unreachable before it counts as lost. Overrides the cluster's
        /// setting.
        package var lostTime: Duration?
        /// How long a node may be unreachable before other nodes are preferred to it.
        package var awayTime: Duration = .seconds(2)
        /// How long an unneeded replica is kept (invariant 3). It spans several elections.
        package var leftTime: Duration = .seconds(3)
        package var leaveTime: Duration = .seconds(6)
        /// How long a replica of a removed shard is kept. It is longer than any operation that
        /// relies on a shard can take.
        package var safeTime: Duration = .seconds(60)
        /// The format versions that this node supports.
        package var versions: ClosedRange<UInt32>
        /// This node's addresses. If empty, the control group keeps the addresses that it has.
        package var addresses: [NodeAddress] = []
        package var shards = ShardBalancer.Settings()

        package init(versions: ClosedRange<UInt32>) {
            self.versions = versions
        }
    }

    /// The node's local knowledge, apart from the control group's tables.
    package struct View: Sendable {
        package struct Replica: Sendable {
            package var hasLeader: Bool
            /// The members according to the replica's log, including learners and both joint
            /// halves.
            package var members: NodeSet
            package var membershipIndex: LogIndex
            /// The leader's view of the group. Nil unless the replica is the leader.
            package var led: ClusterView.Group?

            package init(
                hasLeader: Bool, members: NodeSet, membershipIndex: LogIndex = .zero,
                led: ClusterView.Group? = nil
            ) {
                self.hasLeader = hasLeader
                self.members = members
                self.membershipIndex = membershipIndex
                self.led = led
            }
        }

        package var now: Instant
        /// An index of the control group that changes with the tables. Zero if it isn't known.
        package var applied: LogIndex
        /// The nodes that this node is connected to.
        package var reached: NodeSet
        package var replicas: [UInt64: Replica]

        package init(
            now: Instant, applied: LogIndex, reached: NodeSet, replicas: [UInt64: Replica]
        ) {
            self.now = now
            self.applied = applied
            self.reached = reached
            self.replicas = replicas
        }
    }

    package enum Input: Sendable {
        case look(View)
        /// Answers from the control group. In this case and the next two, nil means that no answer
        /// came.
        case nodes(NodesAnswer?)
        case shards(ShardsAnswer?)
        case settings(SettingsAnswer?)
        case ended(Step)
    }

    package enum Step: Equatable, Sendable {
        /// Creates a replica. With `isFirst` it is the first replica of a new group. Otherwise it
        /// starts empty, and the leader fills it.
        case create(UInt64, isFirst: Bool)
        case clear(UInt64)
        case change(group: UInt64, to: NodeSet, learners: NodeSet, plannedOn: LogIndex)
        case handOver(group: UInt64, to: NodeSet)
        case command(ControlCommandBody)
    }

    package struct Effects: Equatable, Sendable {
        package var ask: ControlQueryQuestion?
        package var steps: [Step] = []

        package init() {}
    }

    static let pageCountMax: UInt32 = 1000
    /// A copy of the control group's tables that is older than this counts as stale.
    static let freshTime: Duration = .seconds(2)
    static let pollTime: Duration = .seconds(3)

    package let own: NodeID
    package let incarnation: Incarnation
    package var settings: Settings
    /// The control group's node and shard tables as last read. Nil before the first read.
    package private(set) var map: ClusterMap?
    /// The groups that this node should have, as of the last check, and whether it votes in each.
    package private(set) var home: [UInt64: Bool] = [:]
    /// The desired voters of each group, as of the last check.
    var assignment: VoterAssignment? { plan?.assignment }
    /// What follows from the latest view of the cluster, which rarely changes between two checks.
    private var plan: (view: ClusterView, assignment: VoterAssignment, steps: [MembershipStep])?
    /// The nodes that have only the storage role.
    private(set) var storageNodes: Set<NodeID> = []
    private var reading: ClusterMap?
    private var readingSince = Instant(nanoseconds: 0)
    private var readingAt = LogIndex.zero
    private var mapSince = Instant(nanoseconds: 0)
    private var seen = LogIndex.zero
    /// Whether the control group's tables were read since the last check.
    private var isNews = false
    /// Whether the control group's node and shard tables must be read again before an unneeded
    /// replica can be removed (invariant 3).
    private var needsMap = false
    private var heard: [NodeID: Instant] = [:]
    /// Since when each replica has been unneeded.
    private var idle: [UInt64: Instant] = [:]
    /// Since when each leaving node has had no vote in any group.
    private var gone: [NodeID: Instant] = [:]
    private var underWay: [Step] = []

    package init(_ own: NodeID, _ incarnation: Incarnation, _ settings: Settings) {
        self.own = own
        self.incarnation = incarnation
        self.settings = settings
    }

    /// Whether this node follows the control group without being a member.
    package var isOutside: Bool { assignment != nil && home[StateMachineFactory.control] == nil }

    package mutating func step(_ input: Input, into effects: inout Effects) {
        switch input {
        case .look(let view): look(view, into: &effects)
        case .nodes(let answer?):
            reading?.nodes += answer.nodes
            let next = answer.hasMore ? answer.nodes.last?.node : nil
            effects.ask =
                next.map { .nodes(NodesQuery(after: $0, countMax: Self.pageCountMax)) }
                ?? .shards(ShardsQuery(countMax: Self.pageCountMax))
        case .shards(let answer?):
            for item in answer.shards { reading?.shards[item.shard] = item.row }
            let next = answer.hasMore ? answer.shards.last?.shard : nil
            effects.ask =
                next.map { .shards(ShardsQuery(after: $0, countMax: Self.pageCountMax)) }
                ?? .settings(SettingsQuery())
        case .settings(let answer?):
            reading?.take(answer)
            map = reading ?? map
            storageNodes = Set(
                map?.nodes.filter(\.row.roles.isStorageOnly).map { NodeID($0.node) } ?? [])
            mapSince = readingSince
            seen = readingAt
            reading = nil
            isNews = true
        case .nodes(nil), .shards(nil), .settings(nil): reading = nil
        case .ended(let step): underWay.removeAll { $0 == step }
        }
    }

    private mutating func look(_ view: View, into effects: inout Effects) {
        for node in view.reached { heard[node] = view.now }
        guard reading == nil else { return }
        // Without a leader in reach, only a peer can say where it is.
        let isDue =
            view.applied > .zero
            ? view.applied != seen || needsMap
            : !view.reached.isEmpty && view.now - readingSince >= Self.pollTime
        if !isNews, isDue {
            needsMap = false
            reading = ClusterMap()
            readingSince = view.now
            readingAt = view.applied
            effects.ask = .nodes(NodesQuery(after: 0, countMax: Self.pageCountMax))
            return
        }
        isNews = false
        var steps: [Step] = []
        if let map { decide(map, view, into: &steps) }
        // Invariant 5: a step that is in progress isn't started again.
        for step in steps where !underWay.contains(step) {
            underWay.append(step)
            effects.steps.append(step)
        }
    }

    private mutating func decide(_ map: ClusterMap, _ view: View, into steps: inout [Step]) {
        guard let row = map.node(own), row.state != .removed else { return home = [:] }
        let cluster = clusterView(map, view)
        if plan?.view != cluster {
            plan = (
                cluster, VoterAssignment(cluster, controlGroup: StateMachineFactory.control),
                MembershipPlanner.steps(cluster, controlGroup: StateMachineFactory.control)
            )
        }
        guard let (_, assignment, planned) = plan else { return }
        home = assignment.readers.contains(own) ? [StateMachineFactory.control: false] : [:]
        for group in [StateMachineFactory.control] + settings.unlisted
        where assignment.control.contains(own) {
            home[group] = true
        }
        for (shard, row) in map.shards where shard != StateMachineFactory.control {
            if assignment.voters(of: shard).contains(own) || isFirst(of: row) { home[shard] = true }
        }
        report(row, into: &steps)
        for group in home.keys.sorted() where view.replicas[group] == nil {
            let isFirst = map.shards[group].map { self.isFirst(of: $0) } ?? false
            steps.append(.create(group, isFirst: isFirst))
        }
        removeUnneeded(map, view, into: &steps)
        forget(map, planned)
        for step in planned {
            if case .declareDrained(let node) = step, isLeaving(node, cluster, at: view.now) {
                continue
            }
            steps.append(self.step(step, map))
        }
    }

    /// Whether a leaving node still has time to remove its replicas (invariant 6).
    private mutating func isLeaving(
        _ node: NodeID, _ cluster: ClusterView, at now: Instant
    ) -> Bool {
        let since = gone[node] ?? now
        gone[node] = since
        let isAway = cluster.nodes.first { $0.id == node }?.isAway ?? true
        return !isAway && now - since < settings.leaveTime
    }

    /// Drops the records of nodes that are no longer leaving, or no longer listed.
    private mutating func forget(_ map: ClusterMap, _ planned: [MembershipStep]) {
        for node in gone.keys.sorted() where !planned.contains(.declareDrained(node)) {
            gone[node] = nil
        }
        guard heard.count >= map.nodes.count else { return }
        let listed = Set(map.nodes.map(\.node))
        heard = heard.filter { listed.contains($0.key.rawValue) }
    }

    /// Whether this node's store is the one chosen to create the new shard's first replica
    /// (invariant 2).
    private func isFirst(of shard: ShardRow) -> Bool {
        shard.state == .starting && shard.founder == incarnation.rawValue
    }

    /// Nodes that have been unreachable for `lostTime`. Other nodes take over their work.
    package func lostNodes(at now: Instant) -> Set<UInt64> {
        guard let lostTime = settings.lostTime ?? map?.lostTime else { return [] }
        return Set(
            heard.filter { $0.key != own && now - $0.value >= lostTime }.keys.map(\.rawValue))
    }

    private mutating func clusterView(_ map: ClusterMap, _ view: View) -> ClusterView {
        let lostTime = settings.lostTime ?? map.lostTime
        let nodes = map.nodes.map { item in
            var node = ClusterView.Node(item)
            guard node.id != own else { return node }
            let heard = heard[node.id] ?? view.now
            // A node that was never heard from counts as silent since the first check.
            self.heard[node.id] = heard
            node.isReached = node.state != .joining || view.reached.contains(node.id)
            node.isLost = view.now - heard >= lostTime
            node.isAway = node.isLost || view.now - heard >= settings.awayTime
            return node
        }
        let unlisted = settings.unlisted.map { view.replicas[$0]?.members }
        let starting = map.shards.filter { $0.value.state == .starting }.keys
        let led = view.replicas.keys.sorted().compactMap { group in
            isListed(group, map) ? view.replicas[group]?.led : nil
        }
        var cluster = ClusterView(
            of: own, nodes: nodes, members: map.members,
            unlisted: unlisted.contains { $0 == nil }
                ? nil : unlisted.compactMap(\.self).reduce(NodeSet()) { $0.union($1) },
            starting: Set(starting), led: led)
        cluster.membershipIndexes = map.shards.mapValues(\.membershipIndexNow)
        cluster.homes = map.shards.mapValues { NodeSet($0.homes.map { NodeID($0.node) }) }
        cluster.regions = map.shards.compactMapValues(\.region)
        cluster.preferredZones = map.shards.compactMapValues(\.preferredZone)
        cluster.memberCountMax = settings.memberCountMax
        cluster.voterCountMax = min(settings.voterCountMax, settings.memberCountMax - 2)
        cluster.shardVoterCountMax = min(settings.voterCountMax, map.policy.replicaCount)
        return cluster
    }

    /// Whether the group still exists. False for a removed shard, which needs no plan.
    private func isListed(_ group: UInt64, _ map: ClusterMap) -> Bool {
        map.shards[group] != nil || settings.unlisted.contains(group)
    }

    /// Reports this node's incarnation, format versions and addresses to the control group, if the
    /// node table is out of date.
    private func report(_ row: ClusterNodeRow, into steps: inout [Step]) {
        guard !isKnown(by: row) else { return }
        steps.append(
            .command(
                .reportNode(
                    ReportNode(
                        node: own.rawValue, revision: row.revision,
                        incarnation: incarnation.rawValue,
                        versionMin: settings.versions.lowerBound,
                        versionMax: settings.versions.upperBound,
                        addresses: settings.addresses))))
    }

    private func isKnown(by row: ClusterNodeRow) -> Bool {
        row.incarnation == incarnation.rawValue
            && row.versionMin == settings.versions.lowerBound
            && row.versionMax == settings.versions.upperBound
            && (settings.addresses.isEmpty || row.addresses == settings.addresses)
    }

    /// Whether the control group's node table has this node's current incarnation, format versions
    /// and addresses.
    package var isKnown: Bool { map?.node(own).map(isKnown) ?? false }

    /// Removes replicas that are no longer needed (invariant 3).
    private mutating func removeUnneeded(_ map: ClusterMap, _ view: View, into steps: inout [Step])
    {
        let members = map.members
        for group in view.replicas.keys.sorted() {
            guard let replica = view.replicas[group] else { continue }
            let isSpokenFor =
                home[group] != nil || (members[group]?.contains(own) ?? false)
                || isListed(group, map) && replica.hasLeader
            guard !isSpokenFor else {
                idle[group] = nil
                continue
            }
            let since = idle[group] ?? view.now
            idle[group] = since
            let time = isListed(group, map) ? settings.leftTime : settings.safeTime
            guard view.now - since >= time else { continue }
            let isFresh = mapSince - since >= time && view.now - mapSince < Self.freshTime
            if !replica.members.contains(own) {
                steps.append(.clear(group))
            } else if settings.unlisted.contains(group) {
                continue
            } else if !isFresh {
                needsMap = true
            } else if map.shards[group].map({ $0.membershipIndexNow > replica.membershipIndex })
                ?? true
            {
                steps.append(.clear(group))
            }
        }
        for group in idle.keys.sorted() where view.replicas[group] == nil { idle[group] = nil }
    }

    private func step(_ step: MembershipStep, _ map: ClusterMap) -> Step {
        switch step {
        case .change(let group, let voters, let learners, let plannedOn):
            .change(group: group, to: voters, learners: learners, plannedOn: plannedOn)
        case .handOver(let group, let heirs): .handOver(group: group, to: heirs)
        case .note(let shard, let nodes, let index):
            .command(
                .setShardMembers(
                    SetShardMembers(
                        shard: shard, revision: map.shards[shard]?.revision,
                        members: nodes.map { ShardMember(node: $0.rawValue, role: .voter) },
                        membershipIndex: index.rawValue)))
        case .serve(let shard):
            .command(
                .setShardState(
                    SetShardState(
                        shard: shard, revision: map.shards[shard]?.revision, state: .serving)))
        case .activate(let node): set(node, .active, map)
        case .declareDrained(let node): set(node, .drained, map)
        }
    }

    private func set(_ node: NodeID, _ state: NodeState, _ map: ClusterMap) -> Step {
        .command(
            .setNodeState(
                SetNodeState(
                    node: node.rawValue, revision: map.node(node)?.revision, state: state,
                    isForced: false)))
    }
}

extension ClusterMap {
    fileprivate mutating func take(_ answer: SettingsAnswer) {
        lostTime = answer[.nodeLostTime]
        policy = ShardPolicy(answer)
        moveCountMax = max(1, Int(clamping: answer[.concurrentMovesMax]))
    }
}

extension ShardRow {
    fileprivate var membershipIndexNow: LogIndex { LogIndex(membershipIndex ?? 0) }
}

extension ClusterView.Node {
    fileprivate init(_ item: ClusterNodeInfo) {
        let state: ClusterView.NodeState =
            switch item.row.state {
            case .joining: .joining
            case .active: .active
            case .draining: .draining
            case .drained: .drained
            case .removed: .removed
            }
        self.init(
            NodeID(item.node), state, hostsGroups: item.row.roles.metadata, zone: item.row.zone,
            region: item.row.region)
        isStorageOnly = item.row.roles.isStorageOnly
    }
}

extension ClusterView.Group {
    /// The leader's view of a group. Nil unless this member leads it. `reached` has the nodes with
    /// an open connection, because a quiet leader doesn't notice that a connection has closed.
    init?(_ status: GroupStatus, reached: NodeSet) {
        guard status.role == .leader else { return nil }
        let configuration = status.membership.configuration
        let target = status.membership.target
        let behind = status.members.filter { $0.keptUpTicks == 0 || !reached.contains($0.id) }
        self.init(
            status.group, voters: target?.voters ?? configuration.incoming.voters,
            learners: target?.learners ?? configuration.learners,
            present: configuration.incoming.voters,
            takesPlans: !configuration.isJoint && status.membershipIndex <= status.commit,
            plannedOn: status.membershipIndex, behind: NodeSet(behind.map(\.id)))
    }
}
