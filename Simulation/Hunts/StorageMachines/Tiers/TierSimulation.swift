internal import Crypto
internal import HuntRunner
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Runs storage nodes with erasure coding, several disks, distant zones and a cold store. Chunks age
/// within seconds, so they keep changing their tier while users save, read and delete them.
///
/// A run has three phases: faults (`TierFaults`), a rest after which each chunk must have exactly its
/// wanted pieces (`+Rest`), and a few drills on the healthy cluster (`Drills/`). `PieceLedger`,
/// `CallChecker` and `SimulatedBucket` check every step of all phases.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class TierSimulation: @unchecked Sendable {
    let machines: StorageMachines
    var random: SeededGenerator
    /// Whether the run has no faults, only changes of the placement and the policy.
    let isCalm: Bool
    /// Whether nodes call themselves directly, as real ones do. Otherwise those calls use the
    /// network, where they are checked and may fail.
    let hasLocalCalls: Bool
    let beginsWithoutTiers: Bool
    /// Whether the cold store is the only other tier.
    let neverCodes: Bool
    /// The difference between the shards' clocks.
    let clockSkew: Duration
    /// The only node whose disks may lose data during the faults. Every table survives that.
    private(set) var victim: UInt64?
    let names: [Digest]
    /// The chunks that only drills use.
    let spareNames: [Digest]
    /// A long chunk, which is saved after the faults because it is costly to move.
    let longName: Digest
    /// The chunks that files refer to, and since when.
    var files: [Digest: Instant] = [:]
    /// The chunks that uploads refer to, and until when.
    var uploads: [Digest: Instant] = [:]
    var areUsersActive = true
    private(set) var hasRested = false
    var edits: [UInt64: DiskEdit] = [:]
    let hint = TierHint()
    private(set) lazy var ledger = PieceLedger(self)
    private(set) lazy var calls = CallChecker(self)
    private(set) lazy var cold = ColdStoreModel(self)
    private(set) lazy var faults = TierFaults(self)
    private(set) lazy var gateway = TierGateway(self)
    private lazy var clock = machines.machine(1)?.clock
    private var nodeDisks: [UInt64: [TierDisk]] = [:]
    private var crashTimes: [UInt64: Instant] = [:]

    private static let contents = Dictionary(
        uniqueKeysWithValues: (ChunkContent.tiered + ChunkContent.long).map { ($0.id, $0) })

    var mayLackTiers: Bool { beginsWithoutTiers || neverCodes }
    var allNames: [Digest] { names + spareNames + [longName] }
    var simulator: Simulator { machines.simulator }
    var settings: StorageMaintenance.Settings { machines.limits.maintenance }

    /// The nodes' time, in seconds since 1970.
    var date: UInt32 {
        UInt32((clock?.wallTime().nanosecondsSince1970 ?? 0) / 1_000_000_000)
    }

    init(seed: UInt64, keepsTimeline: Bool) {
        let simulator = Simulator(seed: seed, keepsTimeline: keepsTimeline)
        var random = simulator.draws(for: "tiers")
        isCalm = random.chance(0.2)
        hasLocalCalls = random.chance(0.35)
        beginsWithoutTiers = random.chance(0.15)
        neverCodes = random.chance(0.15)
        clockSkew = .milliseconds(random.pick(300, 1_200))
        longName = ChunkContent.long[random.pick(0, 1)].id
        let sizes = random.pick(3...3, 3...4, 3...4, 4...5, 4...5, 5...6, 6...7)
        let topology = StorageTopology(limits: sizes, mayShrink: false, using: &random)
        victim =
            !isCalm && random.chance(0.5) ? topology.founders.randomElement(using: &random) : nil
        machines = StorageMachines(
            nodes: topology.founders, in: simulator, VirtualNetwork(simulator: simulator),
            topology: topology, isEncrypted: Machine.encrypts(seed: seed))
        let all = ChunkContent.tiered.shuffled(using: &random)
        names = all.prefix(random.pick(8, 12, 20)).map(\.id)
        spareNames = all.filter { $0.bytes.count > 200 }.suffix(5).map(\.id)
        self.random = random
        machines.tiers = self
        machines.references = self
        machines.drawsNodeSettings = true
        machines.whenConfirmed = { [unowned self] in ledger.checkConfirmation(by: $0, of: $1) }
        drawSettings()
        placementFinished()
    }

    private func drawSettings() {
        machines.drawLimits()
        machines.limits.hurry()
        machines.limits.maintenanceByteCountMax = random.pick(200 << 10, 32 << 20, 32 << 20)
        var settings = settings
        let warmAfter = Duration.seconds(random.pick(1, 2, 3))
        settings.warmAfter = warmAfter
        settings.coldAfter = warmAfter + .seconds(random.pick(0, 2, 4))
        settings.tierInterval = .seconds(1)
        settings.comparisonInterval = .seconds(3)
        settings.garbageCollectionInterval = .seconds(1)
        settings.deletedTime = .seconds(random.pick(3, 3, 5))
        settings.limits.confirmedCountMax = random.pick(500, 4_096)
        settings.limits.codedByteCountMin = 200
        settings.limits.convertedCountMax = random.pick(1, 3, 64)
        settings.limits.surveyedCountMax = random.pick(5, 30, 4_000, 4_000)
        machines.limits.maintenance = settings
        let members = machines.topology.members(Array(1...machines.topology.nodeCount))
        let zones = Dictionary(uniqueKeysWithValues: members.map { ("s\($0.node)", $0.zone) })
        let delay = Duration.milliseconds(random.pick(0, 3, 25))
        machines.network.distance = { zones[$0.name] == zones[$1.name] ? .zero : delay }
        simulator.note(
            "calm: \(isCalm), local calls: \(hasLocalCalls), victim: \(victim ?? 0), distance: \(delay), warm after \(warmAfter)"
        )
    }

    func run(_ run: Hunt.Run) {
        if !beginsWithoutTiers {
            if !neverCodes {
                machines.setCoding(ErasureCode.allCases.randomElement(using: &random))
            }
            if neverCodes || random.chance(0.4) { cold.toggle() }
        }
        simulator.run(for: .milliseconds(200))
        gateway.restart()
        for id in names where random.chance(0.8) { save([id]) }
        actLater()
        faults.begin()
        for _ in 0..<run.steps(of: random.pick(8, 20, 30)) where machines.flaw == nil {
            runOneSecond()
        }
        areUsersActive = false
        faults.heal()
        // Most drills need another tier.
        if neverCodes, !cold.isAccepting { cold.toggle() }
        if machines.view.code == nil, !cold.isAccepting, random.chance(0.7) {
            machines.setCoding(ErasureCode.allCases.randomElement(using: &random))
        }
        runOneSecond()
        if random.chance(0.5) { save([longName], isDeclared: true) }
        rest(after: "the faults")
        (hasRested, victim) = (true, nil)
        runDrills()
        machines.stopMaintenance()
        simulator.run(for: .seconds(5))
        if simulator.escapeCount > 0 { fail("a task has left the simulation") }
        simulator.end()
    }

    /// Returns the nodes' reports.
    @discardableResult func runOneSecond() -> [UInt64: StorageReport] {
        count("seconds")
        // In some runs, maintenance yields to foreground load.
        for node in machines.numbers where areUsersActive && simulator.seed % 3 == 0 {
            machines.host(node)?.run { host in
                for _ in 0..<10 { host.storage?.demand.countRequest() }
            }
        }
        simulator.run(for: .milliseconds(500))
        let reports = machines.reports()
        let lost = Set(reports.values.flatMap(\.lost))
        for id in allNames where !lost.isEmpty && lost.contains("\(id)") && !maySeemLost(id) {
            fail("a chunk is reported as lost: \(ledger.describe(id))")
        }
        ledger.endExcuses()
        return reports
    }

    func content(of id: Digest) -> ChunkContent { Self.contents[id] ?? ChunkContent([]) }

    func isLarge(_ id: Digest) -> Bool {
        content(of: id).bytes.count >= settings.limits.codedByteCountMin
    }

    /// Whether a search for the chunk may have failed at some time, through no fault of the nodes.
    func maySeemLost(_ id: Digest) -> Bool {
        if hasRested { return ledger[id].mayBeCalledLost || files[id] == nil }
        return ledger[id].excused.wasSometime(since: Instant(nanoseconds: 0))
            || !ledger[id].unreferencedTimes.isEmpty
    }

    func fail(_ reason: String) { machines.ledger.fail(reason) }

    func count(_ event: String) { machines.counts[event, default: 0] += 1 }

    func note(_ event: String, _ detail: String = "") {
        count(event)
        simulator.note("\(event) \(detail)")
    }

    // MARK: Events of the machines

    func disks(of node: UInt64) -> [TierDisk] {
        if nodeDisks[node] == nil, let base = machines.disks[node] {
            nodeDisks[node] = (0..<random.pick(node == victim ? 2 : 1, 1, 2, 3)).map {
                TierDisk($0, of: node, on: base, isForFragments: $0 > 0 && random.chance(0.3))
            }
        }
        return nodeDisks[node] ?? []
    }

    /// Follows the disks of a node that has recovered, and serves no requests yet.
    func observe(_ node: UInt64, _ storage: StorageNode) async {
        await storage.setLastUseGranularity(.zero)
        let failed = await storage.diskReports().filter { $0.failure != nil }.map(\.path)
        if !failed.isEmpty, node != ledger.unreliableNode { fail("s\(node) can't open \(failed)") }
        for disk in disks(of: node) {
            disk.absentSince = failed.contains(disk.name) ? simulator.now : nil
            disk.index?.whenWritten = { [unowned self, unowned disk] in
                ledger.observe($0, on: disk)
                disk.waitForStall()
            }
        }
        let open = disks(of: node).filter { $0.absentSince == nil }
        ledger.adopt(open, of: node, expectingAllBefore: crashTimes.removeValue(forKey: node))
        if node == ledger.unreliableNode, failed.isEmpty, !faults.hasFaultyDisk {
            ledger.unreliableNode = nil
        }
    }

    func processEnded(_ node: UInt64) {
        crashTimes[node] = crashTimes[node] ?? simulator.now
        cold.clients[node] = nil
        for disk in disks(of: node) { disk.device.losePower(at: simulator.now, using: &random) }
    }

    func placementFinished() {
        let view = machines.view
        calls.epochs[view.epoch] = CallChecker.Epoch(
            view: view, since: simulator.now, acceptsCold: cold.isAccepting)
        ledger.checkDurability("after a placement change")
    }

    /// Completes the view that a node is about to receive.
    func tell(_ node: UInt64, _ view: PlacementView) -> PlacementView {
        calls.news[node, default: []].append((view.epoch, simulator.now))
        simulator.annotate(
            "s\(node) learns epoch \(view.epoch)\(view.next == nil ? "" : ", changing")")
        var view = view
        view.coldStore = cold.store(for: node, clock: machines.machine(node)?.clock)
        for member in view.current.members { view.zones[member.node] = member.zone }
        return view
    }

    func adopted(_ epoch: UInt64, by node: UInt64) {
        calls.adoptions[node, default: []].append((epoch, simulator.now))
    }
}
