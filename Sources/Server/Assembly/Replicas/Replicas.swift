package import Cluster
internal import Control
internal import Drive
internal import KeyValue
internal import Raft
package import Replication
internal import Requests
package import Schema
internal import Synchronization
package import World

/// Lets a test program put a faulty state machine around the real one.
package typealias StateMachineWrapper = @Sendable (any StateMachine) -> any StateMachine

/// The replicas of a running node, as the rest of the process accesses them.
package final class Replicas: Sendable {
    /// Sends commands and reads to groups.
    package let client: LocalClient
    /// The background tasks, which run on the executor of the `ReplicaHost`.
    package let tasks: ClusterBackgroundTasks
    package var host: ReplicaHost { client.host }
    /// Reports changes to drives.
    package let watch: DriveChangeNotifier
    let platform: any NodePlatform
    let limits: NodeLimits
    package let pacer: TickPacer
    private let waiting: PendingCalls
    /// Whether the node has started without the disk of its replicas.
    private let hasLostReplicas: Bool

    private init(
        _ client: LocalClient, _ tasks: ClusterBackgroundTasks, _ waiting: PendingCalls,
        _ watch: DriveChangeNotifier, _ platform: any NodePlatform, _ limits: NodeLimits,
        hasLostReplicas: Bool
    ) {
        self.hasLostReplicas = hasLostReplicas
        self.watch = watch
        self.client = client
        self.tasks = tasks
        self.waiting = waiting
        self.platform = platform
        self.limits = limits
        pacer = TickPacer(by: platform.clock)
    }

    var now: Instant { platform.clock.now() }
    /// The date in nanoseconds since 1970, by this machine's clock unless it is outvoted.
    var date: UInt64 { client.clock.wallTime().stored }

    /// Loads the replicas in the folder, and returns when the host runs. After that, `whenFailed`
    /// is called if the process has to exit. Pending and later requests then fail with the reason.
    package static func start(
        _ record: NodeRecord, founding groups: [UInt64] = firstGroups,
        speaking versions: FormatVersions = .program, at endpoint: Endpoint,
        on platform: any NodePlatform, _ limits: NodeLimits = NodeLimits(),
        wrap: StateMachineWrapper = { $0 },
        whenStarted: @escaping @Sendable (isolated ReplicaHost) -> Void = { _ in },
        whenFailed: @escaping @Sendable (NodeFailure) -> Void,
        whenNoticed: @escaping @Sendable (NodeEvent) -> Void
    ) async throws -> Replicas {
        var setup = NodeSetup(
            identity: NodeIdentity(
                cluster: record.cluster, node: record.node, incarnation: record.incarnation),
            endpoint: endpoint, groups: record.isFounder ? try founding(groups, record) : [:],
            store: record.store, isNew: !record.hasStarted)
        // `cairn init` doesn't wait for space on the disk, because the operator can run it again.
        setup.waitsForRoom = !record.isFounder || record.hasStarted
        setup.versions = versions
        setup.clusterVersion = record.clusterVersion
        setup.peers = record.peers
        setup.nodeLast = record.nodeLast
        (setup.settings, setup.journal) = (limits.host, limits.journal)
        setup.settings.idleGroups = [StateMachineFactory.map]
        setup.settings.queryLaneCount = min(max(8, platform.coreCount), 16)
        let (cluster, world) = (record.cluster, platform.world)
        setup.peerName = { cluster.peerName(of: $0) }
        let (waiting, watch, changes) = (PendingCalls(), DriveChangeNotifier(), ControlChanges())
        // Half of the cache holds rows that the drives' state machines read often, and half holds
        // RocksDB blocks. A cached row takes a tenth of the memory of the blocks that contain it.
        let rowByteCount = limits.cacheByteCount / 2
        let started = Mutex<CheckedContinuation<(LocalClient, ClusterBackgroundTasks), any Error>?>(
            nil)
        let running = Mutex<LocalClient?>(nil)
        let take = { @Sendable in started.withLock { $0.take() } }
        let (client, tasks) = try await withCheckedThrowingContinuation { continuation in
            started.withLock { $0 = continuation }
            do {
                _ = try Node.start(
                    setup,
                    openStore: { () throws(StoreError) in
                        try platform.openStore(cacheByteCount: limits.cacheByteCount - rowByteCount)
                    },
                    machine: wrap(
                        StateMachineFactory(
                            control: Control(limits: limits.control),
                            drive: Drive(limits: limits.drive), keptByteCountMax: rowByteCount,
                            watch: watch, changes: changes)),
                    world: world,
                    whenStarted: { host in
                        // Start with a new cluster's map from slots (partitions of the drives) to
                        // shards. Later changes are read from the control group.
                        let slots = SlotMap.initial
                        host.assumeIsolated { host in
                            whenStarted(host)
                            let tasks = ClusterBackgroundTasks.begin(
                                on: host, slots: slots, watch: watch, changes: changes)
                            let client = LocalClient(
                                on: host, slots: slots, seed: world.random.next(), changes: changes)
                            running.withLock { $0 = client }
                            take()?.resume(returning: (client, tasks))
                        }
                    },
                    whenFailed: { failure in
                        if let continuation = take() {
                            continuation.resume(throwing: failure)
                        } else {
                            whenFailed(failure)
                            waiting.end(failure)
                            running.withLock { $0 }?.end(.notDone(.stopping, "\(failure)"))
                        }
                    }, whenNoticed: whenNoticed)
            } catch {
                take()?.resume(throwing: error)
            }
        }
        return Replicas(
            client, tasks, waiting, watch, platform, limits, hasLostReplicas: !record.former.isEmpty
        )
    }

    /// The groups that a new cluster has on its first node.
    package static let firstGroups = [
        StateMachineFactory.control, StateMachineFactory.firstShard, StateMachineFactory.map,
    ]

    private static func founding(
        _ groups: [UInt64], _ record: NodeRecord
    ) throws -> [UInt64: Membership] {
        let membership = try Membership(
            voters: [Member(record.node, incarnation: record.incarnation)])
        return Dictionary(uniqueKeysWithValues: groups.map { ($0, membership) })
    }

    /// Stops gracefully: hands over leadership, and flushes all data.
    package func stop() async throws(RequestRefusal) {
        let answer = await waiting.ask(host) { host, ticket, client in
            host.stop { client.answered(ticket, .done([])) }
        }
        if case .refused(let reason) = answer { throw reason }
    }

    // MARK: Requests

    /// Waits up to a minute for leaders. A new cluster elects them as fast as its disk allows.
    package func waitForLeaders(of groups: [UInt64]) async throws(Schema.Failure) {
        let deadline = now + .seconds(60)
        for group in groups { try await client.mark(group: group, until: deadline) }
    }

    /// Reads from this node's replica of the control group, which may be stale. A node that needs no
    /// such replica reads from a peer's.
    func queryLocal(_ group: UInt64, _ query: [UInt8]) async throws(RequestRefusal) -> [UInt8] {
        let isOutside = await look { [hasLostReplicas] in
            $0.isOutside || $0.status(of: group) == nil && !hasLostReplicas
        }
        if isOutside { return try await queryRemote(group, query, mayBeStale: true) }
        let answer = await waiting.ask(host) { host, ticket, client in
            host.queryLocal(group, query, ticket: ticket, client: client)
        }
        if case .done(let bytes) = answer { return bytes }
        throw answer.refusal
    }

    /// Reads a group that has no replica here, through any node that has one.
    func queryRemote(_ group: UInt64, _ query: [UInt8], mayBeStale: Bool = false)
        async throws(RequestRefusal) -> [UInt8]
    {
        let peerCount = await look { $0.connectedPeers.count }
        for _ in 0..<peerCount where !Task.isCancelled {
            let answer = await waiting.ask(host) { host, ticket, client in
                var request = GroupRequest(group, isQuery: true, query)
                request.mayBeStale = mayBeStale
                host.ask(request, ticket: ticket, client: client)
            }
            if case .done(let bytes) = answer { return bytes }
        }
        throw .refused(reason: "no reachable node answers for group \(group)")
    }

    /// The applied index of the local replica of the control group, if there is one. Outside the
    /// group, it changes only with the tables of nodes, shards, placement and settings.
    ///
    /// A linearizable read wakes the group on all nodes for seconds. So a periodic task notes this
    /// index before it reads, and reads again only once the index has changed.
    package var controlIndex: UInt64? {
        get async {
            await look {
                $0.isOutside
                    ? $0.tablesIndexHeard
                    : $0.status(of: StateMachineFactory.control)?.applied.rawValue
            }
        }
    }

    /// Calls `read` unless `controlIndex` is still `seen`, and updates `seen` if that returns a value.
    /// A node without that index always reads.
    package func readIfControlChanged<Value>(
        since seen: inout UInt64?, _ read: () async throws -> Value?
    ) async rethrows -> Value? {
        let index = await controlIndex
        guard index == nil || index != seen, let value = try await read() else { return nil }
        seen = index
        return value
    }

    /// Pauses a task that follows the cluster's state, for at least `interval`. Any change keeps
    /// the node awake for seconds, so the pause is longer on an idle node, unless the task `hasWork`.
    /// Returns false if the task is cancelled.
    @discardableResult
    package func pause(_ interval: Duration, hasWork: Bool = false) async -> Bool {
        if hasWork {
            await platform.sleep(interval)
        } else {
            await pacer.pause(interval, whenIdle: max(interval, .seconds(30)))
        }
        return !Task.isCancelled
    }

    /// Lengthens the interval of a poll that would go over the network from this node.
    func pollInterval(_ interval: Duration) async -> Duration {
        await look { $0.isOutside } ? max(interval, .seconds(10)) : interval
    }

    /// Runs `body` on the executor of the `ReplicaHost`.
    package func look<Result: Sendable>(
        _ body: @escaping @Sendable (isolated ReplicaHost) -> Result
    ) async -> Result {
        await withCheckedContinuation { looked in
            host.enter { looked.resume(returning: body($0)) }
        }
    }
}

extension Answer {
    fileprivate var refusal: RequestRefusal {
        switch self {
        case .refused(let reason): reason
        case .forgotten(let reason): .refused(reason: "\(reason)")
        case .unknown, .done, .opened: .refused(reason: "no node has answered in time")
        }
    }
}

/// The callers that wait for an answer from the `ReplicaHost`, by request number.
private final class PendingCalls: ResponseReceiver {
    private struct State {
        var next: UInt64 = 0
        var waiters: [UInt64: CheckedContinuation<Answer, Never>] = [:]
        /// The answer that all callers get once the host has failed and stopped answering.
        var last: Answer?
    }

    private let state = Mutex(State())

    func ask(
        _ host: ReplicaHost,
        _ body: @escaping @Sendable (isolated ReplicaHost, UInt64, any ResponseReceiver) -> Void
    ) async -> Answer {
        await withCheckedContinuation { continuation in
            let (ticket, last) = state.withLock { state in
                state.next += 1
                if state.last == nil { state.waiters[state.next] = continuation }
                return (state.next, state.last)
            }
            if let last { return continuation.resume(returning: last) }
            host.enter { body($0, ticket, self) }
        }
    }

    func end(_ failure: NodeFailure) {
        let last = Answer.refused(.refused(reason: "\(failure)"))
        let waiters = state.withLock { state in
            state.last = last
            defer { state.waiters = [:] }
            return state.waiters
        }
        for waiter in waiters.values { waiter.resume(returning: last) }
    }

    func answered(_ ticket: UInt64, _ answer: Answer) {
        state.withLock { $0.waiters.removeValue(forKey: ticket) }?.resume(returning: answer)
    }
}
