package import Replication
package import Requests
internal import Schema

/// The background tasks of a node. For each group that it leads, the node sweeps expired rows,
/// delivers the shard's outbox to other drives, and drives slot moves. Whether it leads a group or
/// not, it executes the steps of its `GroupReconciler`.
///
/// 1. A group is checked after entries were applied, after a change of its leader, when a sweep is
///    due, and some time after a failure. A quiet group is left alone.
/// 2. Every task is idempotent. A former leader may still be running one, so nothing depends on a
///    single leader.
/// 3. Other groups are reached through this node's own replicas or through a peer
///    (`ReplicaHost.ask`).
/// 4. A request without an answer by its deadline has failed.
///
/// The actor runs on the lane of the node's `ReplicaHost`, which calls it (`ReplicaHostHooks`).
package actor ClusterBackgroundTasks {
    /// The tasks of a group that this node leads.
    struct LeaderTasks {
        /// Changes each time the node becomes the leader, so that answers to earlier requests are
        /// ignored.
        let leadership: UInt64
        var outbox = OutboxDelivery()
        var mover = SlotMover()
        /// The group's epoch (its count of recoveries from quorum loss) when its outbox was read.
        var epoch: UInt16 = 0
        /// Whether entries were applied since the current pass over the group's tasks began.
        var isStale = false
        var isSweeping = false
        var sweepCount = 0
        /// When the next sweep of expired rows is due, in the group's time. Nil if nothing is known
        /// to expire.
        var sweepDue: UInt64?
        /// No sweep of expired rows begins before this tick.
        var sweepTick = 0
    }

    enum ReconcilerRequest {
        case tables(ControlQueryQuestion)
        case command(ControlCommandBody)
    }

    enum Question {
        case due
        case sweep
        case deliveries(DeliveriesQuery)
        /// Sends an outbox message to its target drive. If the target refused an earlier one,
        /// `after` is the last delivery that it has received.
        case deliver(Delivery, series: UInt64, after: DeliveryPlace?)
        case clear(Delivery)
        case moves(MovesQuery)
        case move(SlotMover.SlotMoveStepRequest)
        case slots
        case reconciler(ReconcilerRequest)
        case balancer(ShardBalancer.Request)
    }

    struct PendingRequest {
        /// The group whose task sent the request. The request may go to another group.
        let group: UInt64
        let leadership: UInt64
        let question: Question
    }

    /// Statistics about the background tasks, for metrics.
    package struct Statistics: Sendable {
        /// The number of groups that this node leads and has tasks for.
        package var groupCount = 0
        /// The number of pending requests.
        package var pendingCount = 0

        package init() {}
    }

    /// The host owns this actor.
    unowned let host: ReplicaHost
    /// Maps drives to shards. Nil in a cluster without drives, where leaders have no tasks.
    var slots: SlotMap?
    /// The membership reconciler. Nil if an operator manages memberships by hand.
    package internal(set) var reconciler: GroupReconciler?
    var balancer = ShardBalancer()
    /// Receives drive changes. Nil if nothing listens for them.
    let watch: DriveChangeNotifier?
    let changes: ControlChanges?
    var news = NotificationState()
    /// Called at each tick of the host, with whether the host is idle.
    package var whenTicked: (@Sendable (_ isIdle: Bool) -> Void)?
    var led: [UInt64: LeaderTasks] = [:]
    /// Groups whose background tasks are checked with the next tick.
    var due: Set<UInt64> = []
    /// Groups to check again after a failure, and when.
    var again: [UInt64: Int] = [:]
    /// Pending requests, by request number.
    var asked: [UInt64: PendingRequest] = [:]
    var isRefreshingSlots = false
    /// The tick at which the groups that may have background work are checked next.
    var checkTick = 0
    private var numberLast: UInt64 = 0

    /// Ticks between two checks for background work: 0.2 seconds.
    static let checkTicks = 4
    /// Ticks between a failure and the next attempt: a second.
    static let pauseTicks = 20
    /// Ticks until a sweep that met contradictory rows is repeated: several minutes, because each
    /// attempt adds a log entry.
    static let inconsistencyPauseTicks = 10_000
    /// The limit for consecutive sweeps of expired rows in one group.
    static let sweepCountMax = 100

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe host.unownedExecutor
    }

    private init(
        _ host: ReplicaHost, _ slots: SlotMap?, _ watch: DriveChangeNotifier?,
        _ changes: ControlChanges?
    ) {
        self.host = host
        self.changes = changes
        self.watch = watch
        self.slots = slots
    }

    /// Starts the tasks of a node. They stop with its host.
    package static func begin(
        on host: isolated ReplicaHost, slots: SlotMap?, watch: DriveChangeNotifier? = nil,
        changes: ControlChanges? = nil
    ) -> ClusterBackgroundTasks {
        let tasks = ClusterBackgroundTasks(host, slots, watch, changes)
        host.hooks = tasks
        return tasks
    }

    package var statistics: Statistics {
        var statistics = Statistics()
        statistics.groupCount = led.count
        statistics.pendingCount = asked.count
        return statistics
    }

    /// Returns a unique number, to identify a request or a period of leadership.
    func nextNumber() -> UInt64 {
        numberLast += 1
        return numberLast
    }

    /// Combines a shard's number and epoch into the ID of a series of outbox deliveries. Within a
    /// series, no sequence number is used twice (`Transaction+Outbox`). Shard numbers are below
    /// 2^48.
    static func series(of group: UInt64, in epoch: UInt16) -> UInt64 {
        UInt64(epoch) << 48 | group
    }

    /// The groups to check for background work now, in order.
    func takeDue(tick: Int) -> [UInt64] {
        for (group, tickDue) in again where tickDue <= tick { due.insert(group) }
        for (group, led) in led where !led.isSweeping {
            if let sweepDue = led.sweepDue, sweepDue <= time(of: group) { due.insert(group) }
        }
        for group in due { again[group] = nil }
        return due.take().sorted()
    }
}

extension Set {
    fileprivate mutating func take() -> Set {
        defer { self = [] }
        return self
    }
}

extension GroupRequest {
    private init(_ group: UInt64, _ question: ShardQueryQuestion) {
        self.init(group, isQuery: true, encoded(ShardQuery(question: question)))
    }

    private init(_ group: UInt64, _ body: DriveCommandBody) {
        self.init(group, isQuery: false, encoded(DriveCommand(body: body)))
    }

    private init(control question: ControlQueryQuestion) {
        self.init(
            StateMachineFactory.control, isQuery: true,
            encoded(ControlQuery(actor: 0, question: question)))
    }

    private init(control body: ControlCommandBody) {
        self.init(
            StateMachineFactory.control, isQuery: false,
            encoded(ControlCommand(actor: 0, body: body)))
    }

    /// Builds the request for one of `group`'s tasks. `byteCountMax` bounds a piece of a slot's
    /// copy.
    init(
        _ question: ClusterBackgroundTasks.Question, for group: UInt64, _ slots: SlotMap?,
        byteCountMax: Int
    ) {
        switch question {
        case .due where group == StateMachineFactory.control:
            self.init(control: .due(ControlDueQuery()))
        case .due: self.init(group, .due(DueQuery()))
        case .sweep where group == StateMachineFactory.control:
            self.init(control: .sweep(SweepControl()))
        case .sweep: self.init(group, .sweep(SweepDrives()))
        case .deliveries(let query): self.init(group, .deliveries(query))
        case .deliver(let delivery, let series, let after):
            self.init(
                slots?.shard(of: delivery.target) ?? group,
                .deliver(
                    DeliverToDrive(
                        source: delivery.source, drive: delivery.target,
                        sequence: delivery.sequence, delivery: delivery.row, series: series,
                        after: after)))
        case .clear(let delivery):
            self.init(
                group,
                .clear(
                    ClearDelivery(
                        drive: delivery.source, target: delivery.target,
                        sequence: delivery.sequence)))
        case .moves(let query): self.init(control: .moves(query))
        case .move(let ask):
            switch ask.question {
            case .advance(let advance): self.init(control: .advanceMove(advance))
            case .step(let step): self.init(ask.shard, .stepSlot(step))
            case .copy(let piece): self.init(ask.shard, .importRows(piece))
            case .export(let slot, let position):
                self.init(
                    ask.shard,
                    .export(
                        ExportQuery(
                            slot: slot, move: ask.move, from: position,
                            byteCountMax: UInt32(byteCountMax / ask.pieceDivisor))))
            }
        case .slots: self.init(control: .slots(SlotsQuery(after: slots?.epoch)))
        case .reconciler(.tables(let question)), .balancer(.query(let question)):
            self.init(control: question)
        case .reconciler(.command(let body)), .balancer(.command(let body)):
            self.init(control: body)
        }
    }
}
