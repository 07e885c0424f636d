package import Raft
package import Schema
package import World

/// Makes the shards follow the nodes. Every node watches how long the cluster has been steady, and
/// the leader of the control group sends the commands of `ShardPlanner`, one at a time:
///
///     check → moves → shards → slots → command
///
/// 1. The cluster is steady while the same nodes are in the same states, and there is no
///    `ShardObstacle`. Nothing is planned before it has been steady for `ShardPolicy.settleTime`.
///    So nodes that join in a row count as one change.
/// 2. An unreachable node still counts. So an outage or a restart only postpones changes.
/// 3. Nothing is planned while a slot is moving, or while a shard's voters are changing.
/// 4. A shard that doesn't start is removed, even if an operator has added it. It has no slots,
///    its first node may be gone, and it would hold up drains and backups.
///    Planning then pauses, twice as long after each failure in a row. A change of the nodes' states
///    or of the policy ends the pause.
///
/// Nothing depends on a single leader. A late or repeated command is refused, or at worst leaves an
/// empty shard or uneven slots, which the next plan corrects.
package struct ShardBalancer: Sendable {
    package struct Settings: Sendable {
        /// How long a new shard may take until it serves (invariant 4).
        package var startTime = Duration.seconds(60)
        /// The first and the longest pause after a shard has failed to start.
        package var pauseTimes = Duration.seconds(120)...Duration.seconds(4 * 3600)
        /// The number of slots, from the first one, that are spread over the shards.
        package var slotCount = Int(HashSlots.count)

        package init() {}
    }

    package struct View: Sendable {
        package var now: Instant
        package var map: ClusterMap
        /// The nodes that this node is connected to, and itself.
        package var reached: NodeSet
        /// The nodes that report a bad metadata disk.
        package var unfit: NodeSet
        package var leadsControl: Bool
        /// The voters that each shard should have.
        package var voters: [UInt64: NodeSet]

        package init(
            now: Instant, map: ClusterMap, reached: NodeSet, unfit: NodeSet, leadsControl: Bool,
            voters: [UInt64: NodeSet]
        ) {
            self.now = now
            self.map = map
            self.reached = reached
            self.unfit = unfit
            self.leadsControl = leadsControl
            self.voters = voters
        }
    }

    package enum Input: Sendable {
        case look(View)
        /// The answer to a query. Nil if none came, and after a command.
        case answered(ControlQueryAnswerAnswer?)
    }

    package enum Request: Equatable, Sendable {
        case query(ControlQueryQuestion)
        case command(ControlCommandBody)
    }

    /// Everything that a plan depends on. The slot table changes only along with a shard's row.
    private struct Basis: Equatable, Sendable {
        let map: ClusterMap
        let mayShrink: Bool
    }

    private let settings: Settings
    private var policy = ShardPolicy()
    private var states: [UInt64: NodeState] = [:]
    private var steadySince: Instant?
    private var startingSince: [UInt64: Instant] = [:]
    /// The last pause after a failed start.
    private var pause: (length: Duration, end: Instant)?
    private var isWaiting = false
    /// The basis of the plan in progress, and the shards that were read for it.
    private var basis: Basis?
    private var shards: [ShardInfo] = []
    /// The latest basis for which there was nothing to do. It keeps a settled cluster quiet.
    private var settled: Basis?

    package init(_ settings: Settings = Settings()) {
        self.settings = settings
    }

    /// Returns a request for the control group. Each must be followed by `answered`.
    package mutating func step(_ input: Input) -> Request? {
        let request: Request?
        switch input {
        case .look(let view):
            watch(view)
            guard !isWaiting else { return nil }
            request = begin(view)
        case .answered(let answer): request = answer.flatMap { take($0) }
        }
        isWaiting = request != nil
        return request
    }

    /// The rest of the pause after a shard has failed to start (invariant 4).
    package func pauseLeft(at now: Instant) -> Duration? {
        guard let pause, policy.isAutomatic, now < pause.end else { return nil }
        return pause.end - now
    }

    /// Tracks since when the cluster has been steady (invariant 1), and each new shard starting.
    private mutating func watch(_ view: View) {
        let present = view.map.nodes.filter {
            $0.row.roles.metadata && $0.row.state != .drained && $0.row.state != .removed
        }
        let before = states
        states = Dictionary(uniqueKeysWithValues: present.map { ($0.node, $0.row.state) })
        let obstacle = ShardObstacle(among: present, reached: view.reached, unfit: view.unfit)
        steadySince = states == before && obstacle == nil ? steadySince ?? view.now : nil
        let known = startingSince
        startingSince = [:]
        for (shard, row) in view.map.shards where row.state == .starting {
            startingSince[shard] = known[shard] ?? view.now
        }
        let ended = known.keys.filter { startingSince[$0] == nil }
        if ended.contains(where: { view.map.shards[$0] == nil }) {
            let times = settings.pauseTimes
            let length = pause.map { min($0.length * 2, times.upperBound) } ?? times.lowerBound
            pause = (length, view.now + length)
        } else if !ended.isEmpty || states != before || view.map.policy != policy {
            pause = nil
        }
        policy = view.map.policy
    }

    private mutating func begin(_ view: View) -> Request? {
        guard view.leadsControl else { return nil }
        let stuck = startingSince.filter { view.now - $0.value >= settings.startTime }.keys.min()
        if let stuck {
            let remove = RemoveShard(shard: stuck, revision: view.map.shards[stuck]?.revision)
            return .command(.removeShard(remove))
        }
        guard policy.isAutomatic, pauseLeft(at: view.now) == nil else { return nil }
        guard let steadySince, view.now - steadySince >= policy.settleTime else { return nil }
        basis = Basis(map: view.map, mayShrink: view.now - steadySince >= policy.shrinkTime)
        guard basis != settled else { return nil }
        let members = view.map.members
        guard view.voters.allSatisfy({ members[$0.key] == $0.value }) else { return nil }
        return .query(.moves(MovesQuery(after: 0, countMax: 1, isActive: false)))
    }

    /// The shards are read again, because the map may be older than this node's last command.
    private mutating func take(_ answer: ControlQueryAnswerAnswer) -> Request? {
        guard let basis else { return nil }
        switch answer {
        case .moves(let answer) where answer.moves.isEmpty:
            return .query(.shards(ShardsQuery(countMax: GroupReconciler.pageCountMax)))
        // Only an operator can have created more shards than fit into a page.
        case .shards(let answer) where !answer.hasMore:
            shards = answer.shards
            return .query(.slots(SlotsQuery()))
        case .slots(let answer):
            let planners = ShardPlanner.all(
                basis.map.policy, nodes: basis.map.nodes, shards: shards, slots: answer,
                slotCount: settings.slotCount)
            let command = planners.compactMap { $0.next(mayShrink: basis.mayShrink) }.first
            let isCurrent =
                shards.count == basis.map.shards.count
                && shards.allSatisfy { basis.map.shards[$0.shard] == $0.row }
            if command == nil, isCurrent { settled = basis }
            return command.map { .command($0) }
        default: return nil
        }
    }
}
