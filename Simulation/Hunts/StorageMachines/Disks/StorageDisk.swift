internal import Chunks
internal import Crypto
package import KeyValue
package import Storage
package import VirtualWorld
package import World

/// The volumes and the chunk index of one storage node, and the checks of that node alone. They see
/// a loss before other replicas and repair hide it.
///
/// 1. After a restart, the node has every chunk that it had indexed and has not removed since.
/// 2. After a restart, inventory, partition digests, index and volumes agree.
/// 3. Every intact record is in use, or is listed as a hole.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class StorageDisk: @unchecked Sendable {
    let machine: Machine
    let injector: DiskFaultInjector
    let device: InMemoryDisk
    /// Called once, when the next chunk is indexed. Its acknowledgement follows at once.
    var whenChunkIndexed: (() -> Void)?
    /// The injector's error count when the node last began to start.
    private var errorCountAtStart = 0
    /// The locations at which chunks were indexed, in the order of time.
    private var promises: [(id: Digest, place: RecordLocation, time: Instant)] = []
    /// Whether volumes were corrupted or lost, so that indexed chunks may be unreadable.
    private var isDamaged = false
    private var random: SeededGenerator

    init(_ machine: Machine) {
        let simulator = machine.simulator
        self.machine = machine
        random = simulator.draws(for: "index of \(machine.name)")
        injector = DiskFaultInjector(for: machine)
        device = InMemoryDisk(in: simulator)
        injector.whenIndexed = { [weak self] in self?.notePromises(in: $0) }
    }

    /// Whether a call has failed since the node began to start.
    var hasSeenErrors: Bool { injector.errorCount > errorCountAtStart }
    var hasEverSeenErrors: Bool { injector.errorCount > 0 }

    /// Opens the index, which is the first step of a node's start.
    func openIndex() -> any Store {
        errorCountAtStart = injector.errorCount
        return injector.index(on: device)
    }

    /// Checks invariants 1 to 3. The node has just started, and serves no requests yet.
    func audit(_ inventory: ChunkInventory, _ digests: PartitionDigests) -> String? {
        let (rows, records) = (IndexRows(on: device), VolumeRecords(on: machine))
        let promised = Dictionary(promises.map { ($0.id, $0.place) }) { $1 }
        let lost = promised.filter { id, place in
            rows.stored[id] == nil && rows.deleted[id] == nil && !records.removed.contains(place)
        }
        promises = rows.stored.map { ($0.key, $0.value.place, machine.simulator.now) }
        if !isDamaged {
            if let id = lost.keys.min() { return "chunk \(id) is lost in a restart" }
            if let flaw = records.danglingRow(in: rows) { return flaw }
        }
        guard PartitionDigests.decoded(digests.encoded()) == digests.partitions else {
            return "the partition digests change on the wire"
        }
        let time = UInt64(clamping: machine.clock.wallTime().nanosecondsSince1970)
        return rows.disagreement(with: inventory, digests, at: time, others: promised.keys.sorted())
            ?? records.leak(beside: rows)
    }

    /// Checks invariant 3. The index must have accepted its last write.
    var leak: String? { VolumeRecords(on: machine).leak(beside: IndexRows(on: device)) }

    private func notePromises(in batch: WriteBatch) {
        var rows = IndexRows()
        batch.forEach { change, key, value in
            if change == .put { rows.add(key, value) }
        }
        promises += rows.stored.map { ($0.key, $0.value.place, machine.simulator.time) }
        if !rows.stored.isEmpty { whenChunkIndexed.take()?() }
    }

    // MARK: Faults

    /// Drops the index's latest writes, as any end of the process does.
    func processEnded() {
        let now = machine.simulator.now
        device.losePower(at: now, using: &random)
        promises.removeAll { $0.time > now }
    }

    /// Empties the volumes and the index. The node has to be down.
    func wipe() {
        machine.disk.wipe()
        device.wipe()
        (promises, isDamaged) = ([], false)
    }

    func flipBit() {
        machine.disk.rot(in: ".")
        isDamaged = true
    }

    /// Removes or truncates one volume. The machine has to be without power.
    func loseVolume() {
        guard let path = machine.disk.paths.randomElement(using: &random),
            let bytes = machine.disk.content(of: path)
        else { return }
        let rest = Array(bytes.prefix(Int.random(in: 0...bytes.count, using: &random)))
        machine.disk.setContent(of: path, to: random.chance(0.5) ? rest : nil)
        machine.simulator.note("\(machine.name) loses all or a part of \(path)")
        isDamaged = true
    }
}

extension InMemoryDisk {
    package convenience init(in simulator: Simulator) {
        var hooks = SimulationHooks()
        hooks.time = { simulator.time.nanoseconds }
        hooks.earliestPowerCutTime = { simulator.now.nanoseconds }
        self.init(hooks)
    }

    package func losePower(at time: Instant, using random: inout SeededGenerator) {
        let extreme = random.next() % 4
        losePower(at: time.nanoseconds) { count in
            extreme == 0 ? 0 : extreme == 1 ? count - 1 : Int.random(in: 0..<count, using: &random)
        }
    }
}

extension StorageNode.Settings {
    /// The settings of simulated nodes that don't draw theirs.
    static var simulated: Self {
        var settings = Self()
        settings.chunks.reservedByteCount = 0
        settings.chunks.preallocationByteCount = 1 << 20
        return settings
    }

    /// Draws limits so small that a few short chunks reach them.
    package init(drawing random: inout SeededGenerator) {
        self.init()
        let block = AlignedBuffer.alignment
        chunks.reservedByteCount = random.pick(0, 16 * block)
        chunks.volumeByteCountMax = random.pick(6, 16, 64, 1 << 18) * block
        chunks.preallocationByteCount = random.pick(1, 3, 8) * block
        chunks.sliceByteCount = random.pick(1, 1, 2) * block
        chunks.probeFailureCountMax = random.pick(2, 30)
        chunks.deletedCountMax = random.pick(1, 3, 1_000)
        chunks.openVolumeCountMax = random.pick(1, 2, 32)
        readerCount = random.pick(1, 2)
        listCountMax = random.pick(1, 2, 1_000)
        pieceByteCount = random.pick(2_000, 8_000, pieceByteCount)
    }
}

extension SeededGenerator {
    package mutating func pick<Value>(_ values: Value...) -> Value {
        values[index(below: values.count)]
    }

    mutating func index(below count: Int) -> Int { Int.random(in: 0..<count, using: &self) }
}
