internal import Journal
internal import KeyValue
package import Raft
package import Schema
internal import Synchronization
package import World

/// All replicas of a node: their Raft cores, and the lanes of their log and state.
///
/// Everything happens on one event lane. Each input is stepped at once. Its effects are collected
/// until the end of the **round**, a job that runs after all inputs that arrived together. So the
/// effects of many groups, callers and peers make one batch for the journal, one for the state, and
/// one message for each peer.
///
/// 1. The journal gets one batch at a time, and so does the state. Later effects make the next
///    batch. Completions return in one hop.
/// 2. Messages that a connection refuses are dropped. The cores repeat important messages.
/// 3. Each caller gets one answer: that of the applied entry, a refusal, or "unknown" after
///    `requestTicks`.
/// 4. An error of the journal or the state stops the node (`whenFailed`), which then restarts from
///    its disk.
package actor ReplicaHost {
    package let lane: any Lane
    package nonisolated let replicaReader: ReplicaReader
    let world: World
    package let identity: NodeIdentity
    let versions: FormatVersions
    /// The cluster's format version, as far as this node knows (`FormatVersions`).
    package internal(set) var clusterVersion: UInt32
    package let settings: HostSettings
    let whenFailed: @Sendable (NodeFailure) -> Void
    let whenNoticed: @Sendable (NodeEvent) -> Void

    var groups: [UInt64: Group] = [:]
    /// The sorted keys of `groups`, cached until the keys change.
    private(set) var groupNumbers: [UInt64] = []
    /// Groups that are being created or removed, with their callers' completions.
    var changing: [UInt64: Completion] = [:]
    /// Groups that were removed from this node, and must not be founded again.
    var removed = RemovedGroups()
    var isForgettingRemoved = false
    /// The size of all groups' entries in memory.
    private(set) var entryByteCount = 0
    /// The memory and disk limits that each group was last given.
    var share: Raft.GroupResourceBudget
    /// Replicas that start from scratch once their old data is deleted.
    var rebuilding: Set<UInt64> = []
    var stopping: PendingShutdown?
    private var effects = Effects()
    private(set) var isRoundDue = false
    package private(set) var hasFailed = false

    // MARK: Time

    var ticker = TickTimer()
    /// Checks for expired requests and for changed leaders.
    var housekeeping = PeriodicTask()
    var balancing = PeriodicTask()
    /// The number of groups that this node led when they were last counted.
    var ledCount = 0
    var clusterClock = ClusterClock()
    package nonisolated let majorityClock: MajorityClock
    var provenClock = ProvenClock()
    /// Continues `timeSeen` while the clocks are behind it.
    var latestClock = GroupClock()
    nonisolated let sharedDate = Atomic<UInt64>(0)
    var clockDiffers = false
    /// Sends this node's date to its peers.
    var dateExchange = PeriodicTask()

    // MARK: Damage

    var disk: DiskMonitor
    var damaged = DamagedReplicas()
    /// Whether the store is known to be damaged, and stays in use because it can't be rebuilt.
    var isDamagedStoreKept = false
    var journalPosition = JournalPosition()
    var savedMarks = SavedPeerJournalPositions()

    // MARK: The log

    var log: LogWriter?
    let logLane: any Lane
    var logQueue = JournalWorkQueue()
    /// Scrubs the next part of the journal.
    var scrubbing = PeriodicTask()

    // MARK: The state

    var state: Applier?
    var stateFolder: StateFolder?
    let stateLane: any Lane
    let flushLane: any Lane
    var stateQueue = ApplierJobQueue()
    var stateFlush = StateFlush()
    /// Holds back the committed entries of groups that are halted after repeated crashes, or are
    /// about to skip an entry. Usually empty.
    var gates: [UInt64: CommittedEntryGate] = [:]

    // MARK: Snapshots

    var snapshots: SnapshotManager?
    let snapshotLane: any Lane
    var snapshotQueue = SnapshotQueue()
    var stateChecks = StateCheckScheduler()
    /// The options of the snapshot pull that the core is handling now.
    var pullTerms = SnapshotPullOptions()

    // MARK: Other groups

    var relay = RequestRelay()
    var forwarding = ForwardedRequests()
    /// What this node tells its peers while it leads the control group (`Round.tablesIndex`).
    package var tablesIndex: UInt64? {
        didSet {
            // A change of the leader doesn't wait for the next heartbeat.
            guard (oldValue == nil) != (tablesIndex == nil) else { return }
            for peer in peers.values { peer.sentTick = tick - settings.silenceTicksMax }
        }
    }
    /// Whether this node follows the control group without being a member.
    package var isOutside = false
    /// The latest group time that this node has seen, in its own states or in a relayed request.
    package internal(set) var timeSeen: UInt64 = 0

    // MARK: Exports

    var exports: [UInt64: SnapshotExport] = [:]

    // MARK: Callers and peers

    var newRequests = GroupsWithNewRequests()
    var queries = RunningQueries()
    var numberNext: UInt64
    var peers: [NodeID: Peer]
    /// The highest node number that the cluster is known to have assigned. Numbers are never
    /// reused, so a node up to this number that isn't a peer was removed. Callers set this after
    /// they have set the peers.
    package var nodeLast: NodeID
    let peerName: (@Sendable (NodeID) -> PeerName)?
    /// SHA-256 of the public keys of other nodes, as far as they are known (`setPeerKeys`).
    var peerKeys: [NodeID: [UInt8]] = [:]
    var unauthenticated: [UnauthenticatedConnection] = []
    var commitTimer = CommitTimer()
    var trafficCounters = TrafficCounters()
    /// The latest statistics from the journal and the state.
    var journalStatistics: Statistics?
    var stateStatistics = Applier.Statistics()
    var listener: (any Listener)?
    var coder = Coder()
    var frame: [UInt8] = []

    package var hooks: (any ReplicaHostHooks)?
    package var observer: (any ReplicaObserver)?
    package var meter: (any ReplicaMetricsSink)?

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// One replica and its pending requests. It is a class, so that reading a field doesn't copy
    /// the whole core.
    final class Group {
        /// Tells this replica from earlier ones of its group in the same process.
        let serial: UInt64
        var core: Replica
        var requests = Requests()
        var changes = PendingStateChanges()
        var digests = DigestComparison()
        var clock = GroupClock()
        var stopwatch = StageTimer()
        var copy: SecondCopy
        /// The group's log entries that the journal has lost. Cleared once they are recovered.
        var loss: LostLogEntries
        /// The time through which the core has been given ticks. Leases depend on it.
        var tickedThrough: Instant
        /// This group's part of the host's `entryByteCount`.
        var entryByteCount = 0

        init(_ restart: InitialState, serial: UInt64, at now: Instant) throws(InvariantViolation) {
            self.serial = serial
            core = try Replica(restart)
            loss = restart.loss
            copy = SecondCopy(applied: restart.applied.index)
            tickedThrough = now
        }

        /// Reads the core in place, for hot paths. A computed property would otherwise run on a
        /// copy.
        func ask<Value>(_ question: (inout Replica) -> Value) -> Value { question(&core) }
    }

    init(
        identity: NodeIdentity, versions: FormatVersions, clusterVersion: UInt32,
        peers: [NodeID: Endpoint], nodeLast: NodeID,
        peerName: (@Sendable (NodeID) -> PeerName)?, settings: HostSettings,
        world: World, lane: any Lane, logLane: any Lane, stateLane: any Lane,
        flushLane: any Lane,
        snapshotLane: any Lane, replicaReader: ReplicaReader,
        whenFailed: @escaping @Sendable (NodeFailure) -> Void,
        whenNoticed: @escaping @Sendable (NodeEvent) -> Void
    ) {
        self.identity = identity
        self.versions = versions
        self.clusterVersion = clusterVersion
        self.settings = settings
        majorityClock = MajorityClock(world.clock, tolerance: settings.clockTolerance)
        self.world = world
        self.lane = lane
        self.logLane = logLane
        self.stateLane = stateLane
        self.flushLane = flushLane
        self.snapshotLane = snapshotLane
        self.replicaReader = replicaReader
        self.whenFailed = whenFailed
        self.whenNoticed = whenNoticed
        disk = DiskMonitor(probationTicks: settings.diskProbationTicks)
        share = settings.raft.share
        self.peerName = peerName
        self.peers = peers.mapValues { Peer(endpoint: $0) }
        self.nodeLast = nodeLast
        numberNext = world.random.next() >> 1
    }

    /// Starts the groups that were found on disk, and the host's timer.
    func start(
        _ restarts: [UInt64: InitialState], removed: RemovedGroups, log: LogWriter, state: Applier,
        in stateFolder: StateFolder, snapshots: SnapshotManager, marks: [NodeID: JournalMark],
        isDiskDamaged: Bool, at endpoint: Endpoint
    ) throws {
        if isDiskDamaged { disk.noteDamage(at: tick) }
        self.log = log
        self.state = state
        self.stateFolder = stateFolder
        journalPosition.open(
            at: JournalMark(
                incarnation: identity.incarnation.rawValue, life: world.random.next(),
                sequence: log.sequenceFound))
        savedMarks = SavedPeerJournalPositions(marks)
        for (node, peer) in peers { peer.mark = marks[node] }
        self.removed = removed
        self.snapshots = snapshots
        for (group, restart) in restarts { try add(group, restart) }
        groupsChanged()
        distributeBudgets()
        try listen(at: endpoint)
        ticker = TickTimer(
            lane.makeTimer { [weak self] in self?.assumeIsolated { $0.timePassed() } })
        commitTimer = CommitTimer(
            lane.makeTimer { [weak self] in self?.assumeIsolated { $0.commitsAreDue() } })
        arm(ticks: 1)
    }

    func openReplica(_ group: UInt64, _ restart: InitialState) throws(InvariantViolation) {
        try add(group, restart)
        groupsChanged()
        step(group, .share(share))
    }

    private func add(_ group: UInt64, _ restart: InitialState) throws(InvariantViolation) {
        groups[group] = try Group(restart, serial: nextNumber(), at: world.clock.now())
    }

    func groupsChanged() {
        groupNumbers = groups.keys.sorted()
        replicaReader.serve(groupNumbers)
    }

    func fail(_ kind: NodeFailure.Kind, _ reason: String) {
        guard !hasFailed else { return }
        endAll()
        whenFailed(NodeFailure(kind, "node \(identity.node): \(reason)"))
    }

    /// Stops the host: no new work starts, and no Raft core gets any more input.
    func endAll() {
        hasFailed = true
        replicaReader.close()
        endExports()
        ticker.disarm()
        commitTimer.disarm()
        listener?.close()
    }

    /// Runs the final work on each lane, after all work in progress. On a full disk the state may
    /// not be flushed; the next start then applies the journal's entries again.
    func finish(_ whenDone: @escaping @Sendable () -> Void) {
        guard let log, let state else { return whenDone() }
        let (lane, flushLane, logLane, host) = (lane, flushLane, logLane, self)
        @Sendable func fail(_ error: any Error) {
            host.whenFailed(
                NodeFailure(.device, "node \(host.identity.node), while stopping: \(error)"))
        }
        stateLane.run {
            state.assumeIsolated { $0.crashes?.allowRetry() }
            do { _ = try state.assumeIsolated { try $0.carryOut([.writeOut]) } } catch {
                return fail(error)
            }
            flushLane.run {
                do { try state.flush() } catch {
                    guard isOutOfSpace(error) else { return fail(error) }
                }
                logLane.run {
                    do { try log.assumeIsolated { try $0.seal() } } catch {
                        guard isOutOfSpace(error) else { return fail(error) }
                    }
                    lane.run { whenDone() }
                }
            }
        }
    }

    // MARK: Stepping

    func step(_ group: UInt64, _ input: Input) {
        guard !hasFailed, let slot = groups[group] else { return }
        if settings.raft.usesLeases {
            let missed = ticksMissed(by: slot, before: input)
            if missed > 0 { slot.core.step(.late(ticks: missed), into: &effects) }
        }
        slot.core.step(input, into: &effects)
        count(entriesOf: slot)
        if let observer, let core = groups[group]?.core {
            observer.stepped(group, core, after: input, effects)
        }
        gather(group)
        scheduleRound()
    }

    private func count(entriesOf slot: Group) {
        let byteCount = slot.ask { $0.windowByteCount }
        entryByteCount += byteCount - slot.entryByteCount
        slot.entryByteCount = byteCount
    }

    /// Queues the effects of a Raft step, to be carried out in one batch with those of other
    /// groups.
    private func gather(_ group: UInt64) {
        if let violation = effects.violation {
            return fail(.brokenInvariant, "group \(group): \(violation)")
        }
        guard let slot = groups[group] else { return }
        if slot.loss.through > 0, !slot.core.abstains {
            groups[group]?.loss = LostLogEntries()
            tell(.healed(group: group))
        }
        let loss = groups[group]?.loss ?? LostLogEntries()
        for write in effects.writes {
            logQueue.append(
                GroupLogWrite(
                    group: group, incarnation: slot.core.incarnation, loss: loss,
                    write: write))
        }
        for message in effects.messages {
            if case .pullSnapshot(let id, let offset) = message.body {
                enqueue(
                    .compare(
                        group, SnapshotPullPosition(id: id, offset: offset, pull: message), nil))
            } else {
                queue(message.wire(group: group), to: message.to)
            }
        }
        for entries in effects.applies {
            note(.committed, through: entries.last?.index ?? .zero, of: slot)
        }
        queueApplies(effects, of: group, slot)
        for read in effects.logReads { logQueue.append(read, of: group) }
        for snapshot in effects.snapshots {
            take(snapshot, of: group)
        }
        let (answers, reads, notices) = (effects.answers, effects.reads, effects.notices)
        effects.removeAll()
        for notice in notices {
            tell(.core(group: group, notice))
            noticed(group, notice)
        }
        for answer in answers { answered(group, answer) }
        for read in reads { readAnswered(group, read) }
    }

    func scheduleRound() {
        endIdlePause()
        guard !isRoundDue else { return }
        isRoundDue = true
        lane.run { [weak self] in self?.assumeIsolated { $0.endRound() } }
    }

    private func endRound() {
        isRoundDue = false
        guard !hasFailed else { return }
        proposePending()
        // The journal and the state go first, so that they work while messages are encoded.
        submitToLog()
        submitToState()
        sendQueued()
        submitToSnapshots()
    }

    func forgetEntries(of slot: Group) {
        entryByteCount -= slot.entryByteCount
    }

    /// Drops the queued work of a replica that no longer exists.
    func dropWork(of group: UInt64) {
        logQueue.dropWritesAndReads(of: group)
        stateQueue.dropJobs(of: group)
        gates[group]?.waiting = []
        snapshotQueue.dropWork(of: group)
        stateChecks.cancel(group)
    }

    func enqueue(_ job: ApplierJob) {
        stateQueue.append(job)
        scheduleRound()
    }
}

extension ReplicaHost {
    /// Runs `body` on the host's lane, for callers on other lanes.
    package nonisolated func enter(_ body: @escaping @Sendable (isolated ReplicaHost) -> Void) {
        lane.run { self.assumeIsolated { body($0) } }
    }

    /// The address for peers, with the port that was actually bound.
    package var endpoint: Endpoint? { listener?.endpoint }

    /// The groups on this node, in ascending order.
    package var localGroups: [UInt64] { groupNumbers }

    /// The disk state that is reported to peers.
    package var ownDisk: Schema.DiskState { disk.reported.wire ?? .well }

    /// The group's current leader, as far as this node knows.
    package func leader(of group: UInt64) -> NodeID? {
        groups[group]?.core.leader
    }

    package var tick: Int { ticker.tick }

    /// The sequence number of the last batch that is known to be durable, or 0 if unknown.
    package var sequence: UInt64 { journalPosition.sequence }

    /// The time on the host's monotonic clock.
    package var now: Instant { world.clock.now() }

    /// Groups whose replicas are being created, removed or rebuilt here.
    package var groupsUnavailable: Set<UInt64> { damaged.fenced.union(changing.keys) }

    /// Whether a command or query of the group has found rows that contradict each other.
    package func isInconsistent(_ group: UInt64) -> Bool { damaged.isInconsistent(group) }

    package func leads(_ group: UInt64) -> Bool { groups[group]?.core.role == .leader }

    /// The group's epoch, which each recovery of the group increases.
    package func epoch(of group: UInt64) -> UInt16 { groups[group]?.core.term.epoch ?? 0 }
}
