internal import Chunks
package import Crypto
internal import KeyValue
internal import Placement
package import Schema
package import Storage
internal import Synchronization
package import VirtualWorld
package import World

/// Storage nodes on virtual machines of their own, and the placement that they follow.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class StorageMachines: @unchecked Sendable {
    package let simulator: Simulator
    package let network: VirtualNetwork
    package private(set) var view: PlacementView
    /// The time at which the latest placement change began.
    private(set) var changeBegan = Instant(nanoseconds: 0)
    private var machines: [UInt64: Machine] = [:]
    private(set) var disks: [UInt64: StorageDisk] = [:]
    private var random: SeededGenerator
    private var hosts: [UInt64: StorageHost] = [:]
    /// The chunks that each node has, or had when it went down.
    fileprivate(set) var inventories: [UInt64: ChunkInventory] = [:]
    /// Called when a node confirms that it has the chunks of partitions that it owns in the next
    /// placement. The bitmap has one bit per partition.
    var whenConfirmed: (_ node: UInt64, _ partitions: [UInt8]) -> Void = { _, _ in }
    /// Clients on other machines, which also receive placement changes.
    /// The partitions of the next placement that each node has confirmed.
    private var confirmed: [UInt64: [UInt8]] = [:]
    /// The number of partitions, from the first, that all new owners are known to have confirmed.
    private var confirmedCount = 0
    /// The first violation: a node could not start, or failed a check.
    package var flaw: String? { ledger.flaw }
    private(set) lazy var ledger = ReplicaLedger(self)
    private(set) lazy var callFaults = CallFaults(self)
    var topology: StorageTopology
    var limits = StorageLimits()
    /// The number of faults and other events of each kind.
    var counts: [String: Int] = [:]
    fileprivate(set) var runningNodes: [UInt64: StorageNode] = [:]
    private let disk: DiskSettings
    private let isEncrypted: Bool
    /// Whether each node draws small limits when it starts.
    package var drawsNodeSettings = false
    /// Reports which chunks files refer to. Nil in runs without files, in which no chunk is ever
    /// deleted.
    package weak var references: (any ChunkReferences)?
    /// How far the clocks have jumped ahead, as the groups report it.
    package var unprovenTime = Duration.zero
    /// The run that supplies and checks the nodes' disks, instead of `disks` and `ledger`.
    weak var tiers: TierSimulation?
    /// The placement before the latest change of the members.
    private var previous: PlacementView?

    package init(
        nodes: ClosedRange<UInt64>, in simulator: Simulator, _ network: VirtualNetwork,
        disk: DiskSettings = DiskSettings(), topology: StorageTopology = StorageTopology(),
        isEncrypted: Bool = false
    ) {
        self.topology = topology
        self.simulator = simulator
        self.network = network
        self.disk = disk
        self.isEncrypted = isEncrypted
        random = simulator.draws(for: "storage machines")
        view = PlacementView(
            epoch: 1, current: PlacementTable(for: topology.members(Array(nodes)), after: nil),
            next: nil,
            addresses: Dictionary(uniqueKeysWithValues: nodes.map { ($0, Self.address($0)) }))
        for node in nodes { start(node) }
    }

    static func address(_ node: UInt64) -> Endpoint { Endpoint(host: "s\(node)", port: 7403) }

    // MARK: Nodes

    package var numbers: [UInt64] { machines.keys.sorted() }

    package func machine(_ node: UInt64) -> Machine? { machines[node] }

    /// Returns nil while the node is down.
    package func host(_ node: UInt64) -> StorageHost? { hosts[node] }

    package func start(_ node: UInt64) {
        guard !lost.contains(node) else { return }
        let machine =
            machines[node]
            ?? Machine(name: "s\(node)", simulator: simulator, disk: disk, isEncrypted: isEncrypted)
        machines[node] = machine
        guard !machine.isUp else { return }
        disks[node] = disks[node] ?? StorageDisk(machine)
        machine.whenDown = { [unowned self] in
            (hosts[node], runningNodes[node]) = (nil, nil)
            disks[node]?.processEnded()
            tiers?.processEnded(node)
        }
        machine.boot { process in
            let host = StorageHost(node, on: process.makeLane("storage", mayBlock: false))
            hosts[node] = host
            host.run { [self] in await $0.begin(process.world(on: network), self) }
        }
    }

    /// Starts a node that is down after a moment, as a service manager does.
    func startSoon(_ node: UInt64) {
        simulator.schedule(after: random.duration(in: .zero...(.milliseconds(300)))) { [self] in
            if machines[node] != nil { start(node) }
        }
    }

    fileprivate func index(of node: UInt64) -> any Store {
        let index = ObservedIndex(disks[node]?.openIndex() ?? MemoryStore(on: InMemoryDisk()))
        ledger.indexes[node] = index
        return index
    }

    fileprivate func nodeSettings() -> StorageNode.Settings {
        var settings = drawsNodeSettings ? StorageNode.Settings(drawing: &random) : .simulated
        guard tiers != nil else { return settings }
        // Short pages and long probes would take most of a run's time.
        settings.chunks.probeFailureCountMax = 2
        settings.silentCheckCountMax = 3
        if random.chance(0.6) { settings.listCountMax = 1_000 }
        return settings
    }

    /// Checks a node that has just started.
    fileprivate func audit(_ node: UInt64, _ storage: StorageNode) async {
        let digests = await storage.digests
        guard let found = disks[node]?.audit(storage.inventory, digests) else { return }
        ledger.fail("storage node \(node): \(found)")
    }

    /// The node starts again with an empty disk.
    package func wipe(_ node: UInt64) {
        stop(node)
        disks[node]?.wipe()
        start(node)
    }

    /// Stops background maintenance. From now on, storage nodes only answer requests.
    package func stopMaintenance() {
        for node in hosts.keys.sorted() { hosts[node]?.run { await $0.maintenance?.end() } }
        simulator.run(for: .seconds(2))
    }

    /// Returns the chunks of all running nodes. Takes a moment of virtual time.
    package func inventory() -> [UInt64: Set<Digest>] {
        gather { host in
            guard let storage = host.storage else { return nil }
            return Set(await storage.names())
        }
    }

    /// The nodes that have the chunk at this moment, or had it when they went down.
    package func holders(of id: Digest) -> [UInt64] {
        inventories.filter { $0.value.byteCounts(of: [id], at: .max) != [nil] }.keys.sorted()
    }

    /// Returns the reports of all running nodes. Takes a moment of virtual time.
    package func reports() -> [UInt64: StorageReport] { gather { await $0.maintenance?.report() } }

    private func gather<Answer: Sendable>(
        _ ask: @escaping @Sendable (isolated StorageHost) async -> Answer?
    ) -> [UInt64: Answer] {
        let answers = Mutex<[UInt64: Answer]>([:])
        for node in hosts.keys.sorted() {
            hosts[node]?.run { host in
                guard let answer = await ask(host) else { return }
                answers.withLock { $0[host.node] = answer }
            }
        }
        simulator.run(for: .milliseconds(500))
        return answers.withLock { $0 }
    }

    /// Checks the replicas long after all faults have ended. `referenced` are the chunks that files
    /// refer to.
    package func flaw(_ referenced: Set<Digest>) -> String? {
        let stored = inventory()
        guard isPlaced else { return "the placement still changes" }
        for id in referenced.sorted() {
            for owner in view.owners(of: id) where stored[owner]?.contains(id) != true {
                return "storage node \(owner) lacks a copy of chunk \(id)"
            }
        }
        for (node, chunks) in stored.sorted(by: { $0.key < $1.key }) {
            if let garbage = chunks.subtracting(referenced).min() {
                return "storage node \(node) still has chunk \(garbage), which no file refers to"
            }
        }
        return nil
    }

    /// Finds a record that takes space forever. Call this after all faults have ended.
    package func leak() -> String? {
        numbers.lazy.compactMap { [self] node in
            disks[node]?.leak.map { "storage node \(node): \($0)" }
        }.first
    }

    package private(set) var lost: Set<UInt64> = []

    /// Permanently removes a node and its disk.
    package func lose(_ node: UInt64) {
        lost.insert(node)
        machines.removeValue(forKey: node)?.crash()
        disks[node] = nil
        hosts[node] = nil
        view.addresses[node] = nil
        ledger.noteLoss(of: node)
    }

    /// Cuts the node's power.
    package func stop(_ node: UInt64) { machines[node]?.crash() }

    fileprivate func failed(_ node: UInt64, _ error: any Error) {
        // Errors of a process that has already ended are expected.
        guard let host = hosts[node] else { return }
        guard disks[node]?.hasSeenErrors == true else {
            return ledger.fail("storage node \(node): \(error)")
        }
        // A node that can't open its disk exits.
        simulator.schedule(after: .zero) { [self] in
            guard hosts[node] === host else { return }
            machines[node]?.kill()
            startSoon(node)
        }
    }

    // MARK: Placement

    /// Starts a placement change to these nodes, as the control group does, and abandons an
    /// unfinished change. The old table applies until the new owners have confirmed all partitions.
    package func place(on nodes: [UInt64]) {
        for node in nodes where machines[node] == nil { start(node) }
        let members = topology.members(nodes)
        guard members != (view.next ?? view.current).members else { return }
        view.next = PlacementTable(for: members, after: view.current)
        view.nextFragmentTables = [:]
        for node in nodes { view.addresses[node] = Self.address(node) }
        beginEpoch()
    }

    /// Returns to the previous tables, whose holders may still be handing off their pieces.
    func undoPlacement() -> Bool {
        guard let previous, lost.isEmpty else { return false }
        (view.next, view.nextFragmentTables) = (previous.current, previous.fragmentTables)
        beginEpoch()
        return true
    }

    func setCoding(_ code: ErasureCode?, mayCode: Bool = true) {
        simulator.note("coding \(code?.description ?? "off")\(mayCode ? "" : ", paused")")
        (view.code, view.mayCode) = (code, mayCode)
        beginEpoch()
    }

    /// Begins a change to the next tables, or else to the same ones.
    func beginEpoch() {
        if view.next == nil {
            (view.next, view.nextFragmentTables) = (view.current, view.fragmentTables)
        }
        let members = view.next?.members ?? []
        for code in ErasureCode.allCases where view.nextFragmentTables[code] == nil {
            let old = view.fragmentTables[code]
            guard old != nil || code == view.code else { continue }
            view.nextFragmentTables[code] = FragmentTable(code, for: members, after: old)
        }
        view.epoch += 1
        changeBegan = simulator.now
        (confirmed, confirmedCount) = ([:], 0)
        simulator.note("placement \(view.epoch) on \(members.map(\.node))")
        publishPlacement()
        finishPlacement()
    }

    package var isPlaced: Bool { view.next == nil }

    /// Whether the node has confirmed the partition in a change that is still unfinished.
    func hasConfirmed(_ partition: Int, by node: UInt64) -> Bool {
        !isPlaced && (confirmed[node]?[partition / 8] ?? 0) & 1 << UInt8(partition % 8) != 0
    }

    func confirm(_ epoch: UInt64, by node: UInt64, _ partitions: [UInt8]) {
        guard epoch == view.epoch else { return }
        whenConfirmed(node, partitions)
        ledger.checkConfirmation(by: node, of: partitions)
        let known = confirmed[node] ?? [UInt8](repeating: 0, count: partitions.count)
        confirmed[node] = zip(known, partitions).map { $0 | $1 }
        finishPlacement()
    }

    /// Finishes the placement change if all new owners have confirmed all partitions.
    private func finishPlacement() {
        guard let next = view.next else { return }
        let tables = view.fragmentTables.map { ($1, view.nextFragmentTables[$0] ?? $1) }.filter(!=)
        for partition in confirmedCount..<PlacementTable.partitionCount {
            confirmedCount = partition
            let isShrinking = next.copyCount < view.current.copyCount
            let old = isShrinking ? [] : view.current.owners(of: partition)
            let holders = tables.flatMap { old, new in
                zip(old.holders(of: partition), new.holders(of: partition)).compactMap {
                    $0 == $1 ? nil : $1
                }
            }
            for node in next.owners(of: partition).filter({ !old.contains($0) }) + holders {
                let bits = confirmed[node]?[partition / 8] ?? 0
                guard bits & 1 << UInt8(partition % 8) != 0 else { return }
            }
        }
        if next != view.current { previous = view }
        (view.current, view.fragmentTables) = (next, view.nextFragmentTables)
        (view.next, view.nextFragmentTables) = (nil, [:])
        simulator.note("placement \(view.epoch) counts alone")
        ledger.notePlacement()
        tiers?.placementFinished()
        publishPlacement()
    }

    /// Sends the placement to each node, at a different moment for each.
    func publishPlacement() {
        for node in hosts.keys.sorted() {
            simulator.schedule(after: newsDelay) { [self] in tell(node) }
        }
    }

    private func tell(_ node: UInt64) {
        if let end = tiers?.faults.isolatedUntil[node], end > simulator.now {
            return simulator.schedule(at: end) { [self] in tell(node) }
        }
        hosts[node]?.follow(self)
    }

    fileprivate func view(for node: UInt64) -> PlacementView { tiers?.tell(node, view) ?? view }

    private var newsDelay: Duration {
        random.duration(
            in: .zero...(.milliseconds(random.chance(limits.lateNewsProbability) ? 2_000 : 50)))
    }
}

/// Reports which chunks files refer to. Each query is answered exactly once, with nil if the result
/// isn't known now.
package protocol ChunkReferences: AnyObject {
    /// Reports whether each chunk is referenced. With `isOfFiles`, references from uploads in
    /// progress don't count.
    func areReferenced(
        _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void)
    /// Lists some referenced chunks after `last`, sorted by hash.
    func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void)
    func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void)
}

/// The process of a storage node. Its client is used by the node itself, and by tests.
package actor StorageHost {
    package let node: UInt64
    package nonisolated let lane: any Lane
    package private(set) var storage: StorageNode?
    package private(set) var client: StorageClient?
    package private(set) var maintenance: StorageMaintenance?

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(_ node: UInt64, on lane: any Lane) {
        self.node = node
        self.lane = lane
    }

    package nonisolated func run(_ body: @escaping @Sendable (isolated StorageHost) async -> Void) {
        lane.run { [self] in
            Task(executorPreference: lane) { await body(self) }
        }
    }

    fileprivate nonisolated func follow(_ machines: StorageMachines) {
        let view = machines.view(for: node)
        run { host in
            await host.client?.follow(view)
            await host.maintenance?.follow(view)
            guard let storage = host.storage else { return }
            await storage.follow(view.epoch)
            machines.tiers?.adopted(view.epoch, by: host.node)
        }
    }

    fileprivate func begin(_ world: World, _ machines: StorageMachines) async {
        do {
            let settings = machines.nodeSettings()
            try await machines.tiers?.editDisks(of: node, settings.chunks, world)
            let disk = StorageNode.Disk(world.files) { [node] in machines.index(of: node) }
            let storage = try await StorageNode.start(
                node, machines.tiers?.disks(of: node).map(\.configuration) ?? [disk], on: lane,
                makeLane: world.makeLane, settings)
            if let run = machines.tiers {
                await run.observe(node, storage)
            } else {
                await machines.audit(node, storage)
            }
            let local = machines.tiers?.hasLocalCalls == false ? nil : storage
            machines.inventories[node] = storage.inventory
            try machines.ledger.observe(node)
            await storage.follow(machines.view(for: node).epoch)
            machines.runningNodes[node] = storage
            let (network, limits) = (machines.faulty(world.messages, of: node), machines.limits)
            _ = try await storage.listen(
                at: StorageMachines.address(node), over: network, isMember: { _ in true },
                refused: { _, _ in })
            let client = StorageClient(
                node, local: local, on: lane, over: network, byteCountMax: 64 << 20,
                limits: limits.client,
                peerName: { _ in nil })
            if machines.callFaults.delaysFirstPlacement() {
                machines.simulator.schedule(after: .milliseconds(500)) { [self] in
                    follow(machines)
                }
            } else {
                await client.follow(machines.view(for: node))
            }
            (self.storage, self.client) = (storage, client)
            let maintenanceClient = StorageClient(
                node, local: local, on: try world.makeLane("maintenance", false),
                over: network, byteCountMax: limits.maintenanceByteCountMax, isForMaintenance: true,
                limits: limits.client,
                peerName: { _ in nil })
            let maintenance = StorageMaintenance(
                of: storage, maintenanceClient, machines.groups(for: node), limits.maintenance)
            await maintenance.follow(machines.view(for: node))
            self.maintenance = maintenance
            await maintenance.run()
        } catch { machines.failed(node, error) }
    }
}
