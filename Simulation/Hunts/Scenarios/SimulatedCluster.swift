internal import Cluster
internal import Journal
internal import KeyValue
internal import Raft
internal import Replication
internal import Requests
internal import Servers
internal import VirtualWorld
internal import World

/// Nodes that run the production code on virtual machines. The first of them found the groups
/// together; the others are spare, and belong to no group until an operator makes them members.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedCluster: @unchecked Sendable {
    let simulator: Simulator
    let network: VirtualNetwork
    let founders: [Node]
    let nodes: [Node]
    /// For each group, the nodes that callers send requests to: its present and recent members.
    private(set) var groups: [UInt64: [Node]] = [:]
    /// The groups that were removed.
    private(set) var removedGroups: [UInt64] = []
    /// Callers send no new requests while the operator holds them, or until `pausedUntil`.
    var isHeld = false
    var pausedUntil = Instant(nanoseconds: 0)
    var isPaused: Bool { isHeld || simulator.now < pausedUntil }
    /// The number of callers that are waiting for an answer.
    var callersWaiting = 0
    private(set) lazy var admin = SimulatedOperator(self)
    private(set) lazy var backups = BackupChecker(self)
    private(set) lazy var traps = PoisonInjector(self)
    /// Whether the plan takes backups.
    let hasBackups: Bool
    /// Whether segments are so small that a journal often has three, and can lose the middle one.
    private let hasSmallSegments: Bool
    let record: SharedCheckerState
    let machine: any StateMachine
    /// Changes the answers that callers get. For tests of the checkers.
    var distort: (Answer) -> Answer = { $0 }
    var healedAt: Instant?
    /// Failures that no injected fault explains.
    private(set) var flaws: [String] = []
    /// Honest disks keep all acknowledged data, so any loss or damage is our bug.
    var hasHonestDisks: Bool
    private(set) var restartCount = 0
    var stopCount = 0
    /// The disks' random crashes, as faults of a plan.
    private(set) var crashes: [Fault] = []
    private(set) var damagedCount = 0
    /// Whether the plan has disk errors that force a node to exit.
    private let mayFail: Bool
    private let usesLeases: Bool
    /// The versions that each node has reported to the control group, and the cluster's format
    /// version.
    private var versionsTold: [NodeID: FormatVersions] = [:]
    private var version = releases.old.max
    let hasDrives: Bool
    private let hasMoves: Bool
    /// Present if the nodes manage their groups themselves.
    private(set) var memberships: MembershipChecker?

    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    final class Node: @unchecked Sendable {
        let id: NodeID
        let machine: Machine
        let device: InMemoryDisk
        /// The incarnation of the machine's current disks.
        var incarnation: Incarnation
        /// Whether the node is a witness in all of its groups.
        let isWitness: Bool
        var host: ReplicaHost?
        var tasks: ClusterBackgroundTasks?
        /// The node hasn't run yet. At its first start it creates the groups in `founds`.
        var isNew = true
        var founds: [UInt64: Membership] = [:]
        /// Damage to the whole store. It lasts until the store is set aside.
        var storeDamage: StoreDamage?
        /// The format versions of the release that the node starts with.
        var versions = releases.old
        /// The cluster's format version, as this node last learned it. Kept outside its disks.
        fileprivate(set) var clusterVersion = releases.old.max
        /// The node is considered permanently down.
        var isLost = false
        /// The peers that the node has learned of from the control group's tables, kept outside its
        /// disks. Nil means all nodes.
        var peersKnown: Set<NodeID>?
        var nodeLast = NodeID(0)
        /// The random generator for events on this node that the plan doesn't schedule.
        var random: SeededGenerator
        /// How long the node will stay down. A fault sets this just before it takes the node down.
        var downtime: Duration?
        /// Counts the node's starts, from 1.
        fileprivate(set) var life = 0

        init(_ id: NodeID, _ machine: Machine, _ device: InMemoryDisk, isWitness: Bool) {
            self.id = id
            self.machine = machine
            self.device = device
            self.isWitness = isWitness
            random = machine.simulator.draws(for: "fate of \(machine.name)")
            incarnation = Incarnation(random.next() | 1)
        }

        var endpoint: Endpoint { Endpoint(host: machine.name, port: 7000) }
    }

    /// The operation at which a store's damage becomes visible.
    enum StoreDamage {
        case whenOpened
        /// The store opens, but fails all writes.
        case whenWritten
    }

    init(_ plan: Plan, simulator: Simulator) {
        self.simulator = simulator
        record = SharedCheckerState(plan, simulator)
        machine = plan.hasDrives ? RecordingStateMachines(record) : RecordingKeyValueMachine(record)
        hasDrives = plan.hasDrives
        hasMoves = plan.hasMoves
        hasBackups = plan.faults.contains { $0.kind == .backup }
        hasSmallSegments = plan.faults.contains { $0.kind == .loseSegment }
        usesLeases = plan.usesLeases
        mayFail =
            plan.disk.syncErrorProbability + plan.disk.readErrorProbability
            + plan.disk.writeErrorProbability > 0
        self.network = VirtualNetwork(simulator: simulator, settings: plan.network)
        hasHonestDisks =
            plan.disk.rotProbability == 0 && plan.disk.lieDuration == .zero
            && !plan.isSelfManaged && !plan.faults.contains { $0.kind.damagesDisks }
        nodes = (1...plan.nodeCount + plan.spareCount).map { number in
            let machine = Machine(
                name: "n\(number)", simulator: simulator, disk: plan.disk,
                isEncrypted: plan.isEncrypted)
            var conditions = InMemoryDisk.SimulationHooks()
            conditions.time = { simulator.time.nanoseconds }
            conditions.earliestPowerCutTime = { simulator.now.nanoseconds }
            let room: @Sendable () throws(StoreError) -> Void = {
                () throws(StoreError) in
                guard machine.disk.settings.byteCountMax > 0 else {
                    throw StoreError(.full, "simulated: the store's disk is full")
                }
            }
            // The closure that reports the store's damage. It is set after the node is created,
            // because the node holds that state.
            let damage = MutableBox<() -> StoreDamage?>({ nil })
            let write: @Sendable () throws(StoreError) -> Void = {
                () throws(StoreError) in
                try room()
                guard damage.value() == nil else {
                    throw StoreError(.corrupt, "simulated: the store is damaged")
                }
            }
            conditions.write = write
            // Store flushes take a random time, so a short one may begin after a long one and end
            // before it.
            let flushes = MutableBox(simulator.draws(for: "flushes of \(machine.name)"))
            conditions.flush = { () throws(StoreError) in
                try write()
                let duration = Duration.milliseconds(1)...(.milliseconds(20))
                simulator.spend(flushes.value.duration(in: duration))
            }
            // Nonblocking reads miss the store's cache never, rarely or often.
            let misses = MutableBox(simulator.draws(for: "cache misses of \(machine.name)"))
            let missRate = [0, 0.02, 0.3][(Int(simulator.seed % 3) + number) % 3]
            conditions.isCached = { !misses.value.chance(missRate) }
            let device = InMemoryDisk(conditions)
            let node = Node(
                NodeID(UInt64(number)), machine, device,
                isWitness: number <= plan.nodeCount && number > plan.nodeCount - plan.witnessCount)
            damage.value = { [unowned node] in node.storeDamage }
            return node
        }
        founders = Array(nodes[..<plan.nodeCount])
        if plan.oldCount > 0 {
            for node in nodes.dropFirst(plan.oldCount) { node.versions = Self.releases.new }
            for node in nodes { versionsTold[node.id] = node.versions }
        }
        for (place, group) in plan.groupNumbers.enumerated() {
            let own = founders.dropFirst(3 * place).prefix(3)
            groups[group] = plan.hasSetbacks && !own.isEmpty ? Array(own) : founders
        }
        if plan.hasMoves { groups[StateMachineFactory.control] = founders }
        if plan.isSelfManaged { groups[StateMachineFactory.map] = founders }
        if plan.isSelfManaged { memberships = MembershipChecker(self, plan) }
        let founding = groups.mapValues { membership(of: $0) }
        for node in founders {
            node.founds = founding.filter { $0.value[node.id] != nil }
        }
        for node in nodes {
            node.machine.whenDown = { [unowned self, unowned node] in
                (node.host, node.tasks) = (nil, nil)
                record.ended(node.id)
                if nodes.allSatisfy({ !$0.machine.isUp }) {
                    record.coverage.note(.allDownAtOnce)
                }
                let whole = node.random.next() % 4 == 0
                node.device.losePower(at: simulator.now.nanoseconds) { count in
                    whole ? 0 : Int.random(in: 0..<count, using: &node.random)
                }
                self.bootLater(node)
            }
            node.machine.whenRandomCrash = { [unowned self, unowned node] in
                var fault = Fault(at: simulator.now - Instant(nanoseconds: 0), .crash)
                fault.nodes = [Int(node.id.rawValue)]
                fault.duration = node.random.duration(in: Self.downtimes)
                node.downtime = fault.duration
                crashes.append(fault)
            }
            boot(node)
        }
    }

    func node(_ id: NodeID) -> Node? { nodes.first { $0.id == id } }

    /// The group numbers, sorted so that dictionary order can't affect a run.
    var groupNumbers: [UInt64] { groups.keys.sorted() }

    /// Sets the nodes that callers ask about a group. Nil removes the group.
    func serve(_ group: UInt64, from nodes: [Node]?) {
        groups[group] = nodes
        if nodes == nil { removedGroups.append(group) }
    }

    // MARK: Nodes

    /// Opens the store for `Node.start`. If its folder was set aside, the store starts empty.
    private func openStore(of node: Node) throws(StoreError) -> any Store {
        let disk = node.machine.disk
        do throws(FileError) {
            try disk.makeFolder(Replication.Node.stateFolder)
            try disk.syncFolder(".")
            node.device.wipe()
            node.storeDamage = nil
        } catch {
            guard error.kind == .exists else { throw StoreError(.failed, "\(error)") }
        }
        guard node.storeDamage != .whenOpened else {
            throw StoreError(.corrupt, "simulated: the store does not open")
        }
        return MemoryStore(on: node.device)
    }

    /// The downtime of a node that goes down outside the plan.
    private static let downtimes: ClosedRange<Duration> = .milliseconds(5)...(.seconds(3))

    /// This release, and a pretended next one with another format version.
    static let releases = (
        old: FormatVersions.program,
        new: FormatVersions(FormatVersions.program.min...FormatVersions.program.max + 1)
    )

    /// Raises the cluster's format version as the control group does, once every node has reported
    /// a later one. The nodes learn of it one by one.
    private func reportVersions(of node: Node, _ versions: FormatVersions) {
        guard !versionsTold.isEmpty else { return }
        versionsTold[node.id] = versions
        if let agreed = FormatVersions.agreed(by: Array(versionsTold.values)), agreed > version {
            simulator.note("the cluster works at format version \(agreed)")
            record.coverage.note(.formatVersionRose)
            version = agreed
            for other in nodes where other !== node { hearVersion(other) }
        }
        hearVersion(node)
    }

    private func hearVersion(_ node: Node) {
        let process = node.machine.process
        let delay = node.random.duration(in: .zero...(.seconds(2)))
        simulator.schedule(after: delay) { [self] in
            guard let host = node.host, node.machine.process === process else { return }
            let version = version
            node.clusterVersion = version
            host.enter { $0.setClusterVersion(at: version) }
        }
    }

    private func bootLater(_ node: Node) {
        restartCount += 1
        let downtime = node.downtime ?? node.random.duration(in: Self.downtimes)
        node.downtime = nil
        simulator.schedule(after: downtime) { [self] in
            if !node.machine.isUp, !node.isLost { boot(node) }
        }
    }

    func boot(_ node: Node) {
        if !nodes.contains(where: \.machine.isUp) { record.blackoutEnded() }
        node.life += 1
        let watch = NodeObserver(node.id, life: node.life, record)
        // Only file services listen for changes of drives.
        node.machine.boot { process in
            var setup = NodeSetup(
                identity: NodeIdentity(
                    cluster: ClusterID(high: 1, low: simulator.seed), node: node.id,
                    incarnation: node.incarnation),
                endpoint: node.endpoint, groups: node.founds,
                store: StoreID(high: 2, low: node.id.rawValue), isNew: node.isNew)
            setup.versions = node.versions
            setup.clusterVersion = node.clusterVersion
            let versions = node.versions
            for other in nodes where other !== node && node.peersKnown?.contains(other.id) ?? true {
                setup.peers[other.id] = other.endpoint
            }
            setup.nodeLast = node.nodeLast
            setup.settings = Self.settings
            if hasMoves {
                // A slot moves only if each of its rows fits into a command, as in a real cluster.
                // The stored answer to a request can be larger than the request.
                setup.settings.raft.commandByteCountMax =
                    setup.settings.raft.messageByteCountMax - Entry.overheadByteCount
            }
            let homes = record.shards.homes
            let slots = hasDrives ? SlotMap { homes[$0] ?? 1 } : nil
            setup.settings.raft.usesLeases = usesLeases
            if simulator.seed % 2 == 0 { setup.settings.loopReadCountMax = 12 }
            // Scrubs are costly with the large states of drives, and honest disks hide no damage.
            if hasDrives, hasHonestDisks {
                (setup.settings.checkTicks, setup.settings.scrubTicks) = (100, 20)
            }
            // A restored state may be compared at any index, so every index needs a digest.
            if hasBackups { setup.settings.digestInterval = 1 }
            // With tiny blocks, a backup can reuse most blocks of the one before it.
            if hasBackups, simulator.seed % 3 == 0 {
                setup.settings.snapshotBlockByteCount = 8
            }
            setup.journal = journalSettings
            // Journal segments must grow with the number of groups, because each segment lists all
            // groups.
            setup.journal.segmentByteCount = max(
                setup.journal.segmentByteCount, (groups.count << 13) & ~4095)
            do throws(NetworkError) {
                _ = try Replication.Node.start(
                    setup,
                    openStore: { [self] () throws(StoreError) in try openStore(of: node) },
                    machine: traps.machine(of: node),
                    world: process.world(on: network),
                    whenStarted: { [self] host in
                        simulator.note("\(node.machine.name) has started")
                        host.assumeIsolated { $0.observer = watch }
                        node.host = host
                        begin(on: node, host, slots)
                        node.isNew = false
                        reportVersions(of: node, versions)
                    },
                    whenFailed: { [self] failure in fail(node, failure) },
                    whenNoticed: { [self] notice in
                        watch.took(notice)
                        take(notice, of: node)
                    })
            } catch {
                flaws.append("a virtual machine has lanes to give: \(error)")
            }
        }
    }

    private func begin(on node: Node, _ host: ReplicaHost, _ slots: SlotMap?) {
        let tasks = host.assumeIsolated {
            ClusterBackgroundTasks.begin(on: $0, slots: slots, watch: nil)
        }
        node.tasks = tasks
        if let settings = memberships?.settings {
            tasks.assumeIsolated { $0.beginReconciling(settings) }
        }
    }

    private func take(_ notice: NodeEvent, of node: Node) {
        simulator.note("\(node.machine.name): \(notice)")
        if case .fenced = notice { damagedCount += 1 }
        traps.took(notice, of: node)
        switch notice {
        case .core, .clockDiffers, .diskIs, .waitsForRoom, .halted: return
        case .fenced(_, .appliedSkippedEntry) where node.id == traps.immune: return
        // A digest may reveal that before the decision arrives.
        case .fenced(let group, .stateDiffers(let index))
        where node.id == traps.immune && index.rawValue >= traps.survived[group] ?? .max:
            return
        default: break
        }
        if notice.isAlarming && hasHonestDisks {
            flaws.append("\(node.machine.name): \(notice), and all disks are honest")
        }
    }

    /// Breaks the reference cycles between the parts. The cluster can't be used afterwards.
    func end() {
        for node in nodes {
            node.machine.whenDown = {}
            node.machine.kill()
            (node.host, node.tasks) = (nil, nil)
        }
        simulator.end()
    }

    func fail(_ node: Node, _ failure: NodeFailure) {
        simulator.note("\(failure)")
        switch failure.kind {
        case .brokenInvariant, .tooOld: flaws.append(failure.description)
        case .device, .damagedStore:
            // Only an I/O error justifies an exit. A disk that is full, corrupt or loses writes
            // doesn't.
            // A single node restarts itself to rebuild a damaged store.
            let rebuilds = failure.kind == .damagedStore && nodes.count == 1 && !hasHonestDisks
            if !mayFail, !rebuilds, node.storeDamage == nil { flaws.append(failure.description) }
        }
        let process = node.machine.process
        simulator.schedule(after: .zero) {
            if node.machine.process === process { node.machine.kill() }
        }
    }

    /// A membership with these nodes as voters.
    func membership(of nodes: [Node]) -> Membership {
        do {
            return try Membership(
                voters: nodes.map {
                    Member($0.id, incarnation: $0.incarnation, isWitness: $0.isWitness)
                })
        } catch {
            preconditionFailure("voters with different ids: \(error)")
        }
    }

    /// Small limits, so that logs are compacted, snapshots sent and segments reused within seconds.
    private static var settings: HostSettings {
        var settings = HostSettings()
        settings.raft.keptByteCount = 4 << 10
        settings.raft.keptTermCount = 2
        settings.raft.stragglerByteCountMax = 16 << 10
        settings.raft.snapshotLogByteCountMax = 512 << 10
        settings.raft.cachedByteCountMax = 1 << 10
        settings.raft.snapshotPieceByteCountMax = 4 << 10
        settings.raft.messageByteCountMax = 2 << 10
        settings.raft.commandByteCountMax = 1 << 10
        settings.raft.memberCountMax = 16
        settings.raft.quiescenceTicks = 20
        settings.raft.probationTicks = 60
        settings.raft.uncommittedByteCountMax = 16 << 10
        settings.raft.applyingByteCountMax = 16 << 10
        settings.raft.inflightByteCountMax = 16 << 10
        settings.raft.inflightMessageCountMax = 16
        settings.raft.pendingReadCountMax = 32
        settings.raft.forwardedProposalCountMax = 32
        settings.waitingCountMax = 12
        settings.entryByteCountMax = 24 << 10
        settings.removedCountMax = 3
        settings.balanceTicks = 40
        settings.idleGroups = [StateMachineFactory.map]
        settings.diskProbationTicks = 100...400
        settings.flushTicks = 10
        settings.requestTicks = 40
        settings.digestInterval = 16
        settings.snapshotByteCountPerTick = 8 << 10
        settings.snapshotBlockByteCount = 1 << 10
        settings.checkTicks = 10
        settings.checkByteCountPerInterval = 128 << 10
        settings.delayedEntryCountMax = 4
        settings.markTicks = 20
        settings.scrubTicks = 2
        settings.scrubByteCount = 64 << 10
        return settings
    }

    private var journalSettings: JournalSettings {
        var settings = JournalSettings()
        settings.segmentByteCount = hasSmallSegments ? 64 << 10 : 256 << 10
        settings.batchByteCountMax = settings.segmentByteCount / 2
        settings.segmentCountMax = (4 << 20) / settings.segmentByteCount
        return settings
    }
}
