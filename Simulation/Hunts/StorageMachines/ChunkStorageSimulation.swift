internal import Crypto
internal import Schema
internal import Storage
package import VirtualWorld
internal import World

/// Runs storage nodes under faults, with users whose files share a small set of chunks. Each chunk
/// is repeatedly stored, deleted, condemned and stored again, so garbage collection meets its
/// hardest cases within seconds. The shards are a naive model; the scenario `files` runs the real
/// ones.
///
/// `ReplicaLedger` checks each removal of a replica, and `CheckedClient` each answer. In addition:
///
/// 1. At the end, every chunk of a saved file is intact on all of its owners, and on no other node.
///    No other chunk is stored or retained, and no disk has a record that is never freed.
/// 2. Without faults, every read succeeds, even while the placement changes.
/// 3. A new owner that confirms a partition has that partition's chunks of all older files.
/// 4. At the end, the nodes report no problem. They then report exactly the chunks that are lost.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class ChunkStorageSimulation: @unchecked Sendable {
    struct File {
        let shard: Int
        let chunks: [Digest]
        /// Some files outlive a garbage collection cycle.
        var isKept = false
        /// The time of the save. Nil for a copied or restored file, whose chunks weren't checked.
        var saved: Instant?
    }

    package typealias CoverageCounters = VirtualWorld.CoverageCounters<ChunkCoveragePoint>

    package internal(set) var coverage = CoverageCounters()
    let machines: StorageMachines
    let faults: StorageFaults
    let hostilePeer: HostilePeer?
    let isCalm: Bool
    let hasDamage: Bool
    var random: SeededGenerator
    let pool: ChunkPool
    var files: [Int: File] = [:]
    /// Uploads whose chunks are declared and may still be in flight.
    var uploads: [Int: File] = [:]
    var deleted: [File] = []
    /// The probability that a user saves a file with chunks that have become garbage.
    let returnProbability: Double
    /// The number of times that the garbage collector has found each chunk unreferenced.
    var searchCounts: [Digest: Int] = [:]
    /// Chunks of restored files, which may have been deleted before the restore.
    var returned: Set<Digest> = []
    var numberLast = 0
    /// The offsets by which the shards' clocks are ahead.
    let skews: [Duration]
    let fileCountUsual: Int
    let chunkCountMax: Int
    /// The longest pause between two user actions.
    let pauseMax: Duration
    /// The longest usual delay of a shard's answer.
    let shardDelayMax: Duration
    var isOver = false

    /// When the shards will have given all answers that they owe.
    var answeredAt = Instant(nanoseconds: 0)
    /// The maximum age of an upload's chunk check (see `Drive.Limits`), scaled to the time for
    /// which chunks stay marked for deletion.
    let checkTimeMax: Duration
    let skewMax: Duration

    var simulator: Simulator { machines.simulator }
    var ledger: ReplicaLedger { machines.ledger }

    package var flaw: String? { machines.flaw }

    package init(seed: UInt64, keepsTimeline: Bool = false) {
        let simulator = Simulator(seed: seed, keepsTimeline: keepsTimeline)
        var random = simulator.draws(for: "files")
        var network = NetworkSettings()
        isCalm = random.chance(0.15)
        hasDamage = !isCalm && random.chance(0.5)
        if !isCalm {
            network.lossProbability = random.chance(0.3) ? 0.01 : 0
            network.breakProbability = random.chance(0.5) ? 0.005 : 0
        }
        // A single replica survives no damage.
        let topology = StorageTopology(
            limits: (hasDamage ? 2 : 1)...8, mayShrink: true, using: &random)
        machines = StorageMachines(
            nodes: topology.founders, in: simulator,
            VirtualNetwork(simulator: simulator, settings: network), topology: topology,
            isEncrypted: Machine.encrypts(seed: seed))
        machines.drawsNodeSettings = true
        machines.drawLimits()
        // Most runs collect garbage so fast that it is deleted and purged between the faults.
        let isFast = random.chance(0.75)
        if isFast { machines.limits.hurry() }
        let condemnedTime = machines.limits.maintenance.condemnedTime
        (checkTimeMax, skewMax) = (condemnedTime / 2, condemnedTime / 8)
        pool = ChunkPool(using: &random)
        skews = (0..<2).map { _ in random.duration(in: .zero...(condemnedTime / 8)) }
        fileCountUsual = Int.random(in: 4...12, using: &random)
        chunkCountMax = random.chance(0.3) ? 6 : 3
        returnProbability = [0.02, 0.2, 0.6].randomElement(using: &random) ?? 0
        pauseMax = random.duration(in: .milliseconds(200)...(.milliseconds(600)))
        let hasSmallQueries = machines.limits.maintenance.limits.askedCountMax < 20
        shardDelayMax = .milliseconds(hasSmallQueries || isFast ? 60 : 500)
        hostilePeer = !isCalm && random.chance(0.5) ? HostilePeer(machines) : nil
        var plan = StorageFaults.Plan(
            peers: topology.founders.map { "s\($0)" }, isPlacementFixed: random.chance(0.35))
        (plan.isCalm, plan.hasDamage, plan.callDelayMax) = (isCalm, hasDamage, .seconds(15))
        plan.pauseFactor = [1, 2, 5].randomElement(using: &random) ?? 1
        faults = StorageFaults(machines, plan)
        self.random = random
        machines.references = self
        machines.whenConfirmed = { [weak self] in self?.checkConfirmation(by: $0, of: $1) }
        ledger.isPromised = { [weak self] in self?.isPromised($0) == true }
        ledger.gracePeriod = condemnedTime + max(skews[0] - skews[1], skews[1] - skews[0])
    }

    /// The number of faults of each kind.
    package var counts: [String: Int] { faults.counts }

    /// The part of the run's trace that the simulator has kept.
    package var lines: [String] { simulator.trace.lines }

    package func run(seconds: Int = 40) {
        var tables = simulator.draws(for: "placement tables")
        if let flaw = PlacementChecker.flaw(using: &tables) { ledger.fail(flaw) }
        simulator.run(for: .milliseconds(100))
        saveKeptFiles()
        actLater()
        for _ in 0..<seconds where flaw == nil { runOneSecond() }
        isOver = true
        machines.network.settings = NetworkSettings()
        faults.heal()
        if flaw == nil { checkEnd() }
        machines.stopMaintenance()
        // Let the shards' last answers arrive.
        simulator.run(until: max(answeredAt, simulator.now) + .seconds(5))
        simulator.end()
    }

    private func runOneSecond() {
        replaceCondemnedFiles()
        // In every other run, maintenance yields to foreground load, and so works in slices.
        for node in machines.numbers where simulator.seed % 2 == 0 {
            machines.host(node)?.run { host in
                for _ in 0..<10 { host.storage?.demand.countRequest() }
            }
        }
        simulator.run(for: .milliseconds(500))
        let reports = machines.reports()
        for (node, report) in reports.sorted(by: { $0.key < $1.key }) {
            ledger.check(report, of: node)
        }
        if !ledger.hasLastReplicas { faults.look(at: reports) }
        if reports.values.contains(where: { $0.condemnedCount > 0 }) { coverage.note(.condemned) }
        if reports.values.contains(where: { $0.deletedCount > 0 }) { coverage.note(.collected) }
    }

    var chunksOfFiles: Set<Digest> { Set(files.values.flatMap(\.chunks)) }

    private func isPromised(_ id: Digest) -> Bool {
        !returned.contains(id) && files.values.contains { $0.chunks.contains(id) }
    }

    /// Checks invariant 3.
    private func checkConfirmation(by node: UInt64, of partitions: [UInt8]) {
        let older = files.values.filter { $0.saved.map { $0 < machines.changeBegan } == true }
        let lacking = older.flatMap(\.chunks).filter { id in
            partitions[id.partitionNumber / 8] & 1 << UInt8(id.partitionNumber % 8) != 0
                && !ledger[id].isExcused && !ledger[id][node].held.isNow
        }
        guard let id = lacking.min() else { return }
        ledger.fail("storage node \(node) confirms a partition without chunk \(id) of a file")
    }
}

/// Events that runs should reach occasionally.
package enum ChunkCoveragePoint: Int, CaseIterable, Sendable {
    case savedShort
    case savedNamed
    case copied
    case deleted
    case broughtBack
    case condemned
    case collected
    case checkTooOld
    case failed
    case read
    case readRange
    case backedUp
    case lossReported
}
