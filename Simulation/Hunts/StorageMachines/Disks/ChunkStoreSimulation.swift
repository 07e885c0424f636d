internal import Chunks
internal import Crypto
internal import HuntRunner
internal import KeyValue
internal import Placement
internal import Storage
internal import VirtualWorld

/// Runs one `ChunkStore` without threads or a network, so that it crashes thousands of times a
/// second. Any call to its volumes or index may fail, or be the last one of its process.
///
/// 1. Without faults, an operation succeeds, and changes exactly what it should.
/// 2. Each chunk's `Promise` holds after any operation, error or restart.
/// 3. A restart changes nothing that a checkpoint has covered, unless the index is lost.
/// 4. A read returns the right bytes. It fails only after an error or damage.
/// 5. Inventory, partition digests, index and volumes agree.
/// 6. After a checkpoint without faults, records that aren't needed take no space.
/// 7. No part of a chunk's content is a valid record.
final class ChunkStoreSimulation {
    /// What the store has acknowledged about a chunk.
    enum Promise {
        case none
        case stored
        /// The chunk is stored, or it is deleted and its bytes are retained.
        case retained
        case gone
    }

    struct Chunk {
        let content: ChunkContent
        var promise = Promise.gone
        /// A write has voided the deletion marks up to this number.
        var voidedNumber: UInt64 = 0
        /// The numbers of all of its deletion marks.
        var numbers: [UInt64] = []
        /// Whether a failed operation may have left a record, which recovery may index.
        var mayReturn = false
        var isCheckpointed = false

        var id: Digest { content.id }
    }

    /// The step of the store's clock: one second, which is the unit of a last use.
    static let tick: UInt64 = 1_000_000_000

    private(set) var flaw: String?
    var counts: [String: Int] = [:]
    let simulator: Simulator
    let machine: Machine
    let injector: DiskFaultInjector
    let device = InMemoryDisk()
    let settings: ChunkStore.Settings
    /// All deletion marks last equally long, as those of a node do.
    let markDuration: UInt64
    var random: SeededGenerator
    var chunks: [Chunk]
    var time = tick
    var numberLast: UInt64 = 0
    /// The index after the last step.
    var rows = IndexRows()
    /// Whether the last change succeeded. Otherwise the next one may first complete it.
    var isSettled = true
    /// The chunk that is being written in slices.
    var sliced: Int?
    var slicedLastUse: UInt32 = 0
    var pendingRead: (chunk: Int, place: RecordLocation?, read: ChunkReader.PendingRead)?
    /// The records that were corrupted or lost.
    var damaged: Set<RecordLocation> = []
    /// The records whose space the store has reported as freed.
    var freed: [RecordLocation] = []
    /// A lost volume that can return, its chunks that no operation has touched since, and its
    /// intact records of deleted chunks.
    var unmounted: (path: String, bytes: [UInt8], chunks: [Int], deleted: [RecordLocation])?
    /// Whether recovery may scan records again that a checkpoint has covered, which clears marks.
    var mayRescan = false
    private var opened: (store: ChunkStore, reader: ChunkReader)?
    private let actions: [Action]
    private let errorProbability: Double
    private let deathProbability: Double

    init(seed: UInt64, round: Int, keepsTimeline: Bool) {
        var random = SeededGenerator(seed: seed, for: "chunk store \(round)")
        simulator = Simulator(seed: random.next(), keepsTimeline: keepsTimeline)
        machine = Machine(
            name: "store", simulator: simulator, isEncrypted: Machine.encrypts(seed: seed))
        injector = DiskFaultInjector(for: machine)
        settings = StorageNode.Settings(drawing: &random).chunks
            .storing(random.pick(.replica, .replica, .fragment(.fourPlusTwo, index: 5)))
        var contents = (0..<random.pick(1, 2, 4, 8)).map { _ in ChunkContent(drawing: &random) }
        for number in contents.indices where random.chance(0.4) {
            contents[number] = contents[number].compressible(&random)
        }
        if random.chance(0.02) {
            // One removal record can't name this many chunks.
            contents += (0..<120).map { _ in ChunkContent(byteCount: 8, &random) }
        } else if random.chance(0.2) {
            contents += ChunkContent.neighbours.shuffled(using: &random).prefix(14)
        }
        chunks = contents.map { Chunk(content: $0) }
        actions = Action.allCases.flatMap { action in
            let isUsed = action == .write || random.chance(0.75)
            return [Action](repeating: action, count: isUsed ? action.weight : 0)
        }
        errorProbability = random.pick(0, 0.02, 0.1, 0.25)
        deathProbability = random.pick(0, 0.01, 0.04)
        markDuration = Self.tick * random.pick(4, 12, 1_000)
        self.random = random
        injector.targets = injector.drawTargets()
        // The disk orders writes and syncs by their times.
        injector.whenCalled = { [simulator] _ in simulator.run(for: .nanoseconds(1)) }
    }

    func run(_ run: Hunt.Run) {
        open(isIndexKept: true)
        guard random.chance(0.97) else { return runWithLargeChunk() }
        for _ in 0..<run.steps(of: chunks.count > 100 ? 25 : 80) {
            guard flaw == nil, let (store, reader) = opened else { return }
            if random.chance(0.7) { time += Self.tick }
            let action = actions[random.index(below: actions.count)]
            perform(sliced != nil && random.chance(0.4) ? .slice : action, store, reader)
            if injector.isDead { restart() } else { observe() }
        }
        guard flaw == nil else { return }
        restart()
        if let store = opened?.store, checkpoint(store, hasFaults: false) { checkSpace() }
        machine.plaintextFlaw.map(fail)
    }

    /// Large chunks are slow to check, so they get only a few steps.
    private func runWithLargeChunk() {
        let byteCount = random.pick(1 << 20, (1 << 20) + 1, 4 << 20, ChunkBuffer.byteCountMax)
        chunks.insert(Chunk(content: ChunkContent([UInt8](repeating: 1, count: byteCount))), at: 0)
        count("large chunk")
        for step in 0..<3 {
            guard flaw == nil, let (store, reader) = opened else { return }
            switch step {
            case 0: write(Array(chunks.indices), store)
            case 1:
                read(0, store, reader)
                if !injector.isDead { remove([0], store) }
                freed = []
            default: return read(1, store, reader)
            }
            restart(losingIndex: true)
        }
    }

    func fail(_ reason: String) { flaw = flaw ?? reason }

    func count(_ event: String) {
        counts[event, default: 0] += 1
        simulator.note(event)
    }

    // MARK: Faults

    enum Outcome {
        case succeeded
        /// The operation has succeeded although a call failed.
        case disturbed
        case failed

        var isAcknowledged: Bool { self != .failed }
    }

    /// Runs an operation under faults. An error without a cause is a flaw, unless it `isExpected`.
    func attempt(
        hasFaults: Bool = true, isExpected: (ChunkError) -> Bool = { _ in false },
        _ body: () throws -> Void
    ) -> Outcome {
        let errorCount = injector.errorCount
        if hasFaults {
            injector.errorProbability = errorProbability
            injector.deathProbability = deathProbability
        }
        defer { (injector.errorProbability, injector.deathProbability) = (0, 0) }
        do {
            try body()
            return injector.isDead
                ? .failed : injector.errorCount > errorCount ? .disturbed : .succeeded
        } catch {
            guard !injector.isDead, injector.errorCount == errorCount, opened?.store.failure == nil
            else { return .failed }
            if (error as? ChunkError).map(isExpected) != true {
                fail("an operation fails on a healthy disk: \(error)")
            }
            return .failed
        }
    }

    var isSpaceLimited: Bool { machine.disk.settings.byteCountMax < DiskSettings().byteCountMax }

    // MARK: Restarts

    /// Ends the process, and starts another. `meanwhile` runs while the machine has no power.
    func restart(losingIndex: Bool = false, meanwhile: (() -> Void)? = nil) {
        stop(cuttingPower: meanwhile != nil)
        meanwhile?()
        if losingIndex {
            count("chunk index lost")
            device.wipe()
            // Without the index, the store may reuse the number of a lost volume.
            unmounted = nil
            damaged = damaged.filter { machine.disk.content(of: $0.path) != nil }
        }
        open(isIndexKept: !losingIndex)
    }

    private func stop(cuttingPower: Bool = false) {
        (opened, sliced, pendingRead, injector.isDead) = (nil, nil, nil, false)
        counts["chunk store restarted", default: 0] += 1
        if cuttingPower || random.chance(0.6) { machine.crash() } else { machine.kill() }
        device.losePower { random.pick(0, $0 - 1, random.index(below: $0)) }
        time += Self.tick
    }

    private func open(isIndexKept: Bool) {
        for tryCount in 0...3 {
            machine.boot { _ in }
            var store: ChunkStore?
            let outcome = attempt(hasFaults: tryCount < 3 && random.chance(0.3)) {
                store = try ChunkStore(
                    files: machine.files, index: injector.index(on: device), settings, at: time)
            }
            if outcome.isAcknowledged, let store {
                opened = (store, store.reader())
                return checkRecovery(isIndexKept: isIndexKept, isClean: outcome == .succeeded)
            }
            stop()
            guard flaw == nil else { return }
        }
    }

    // MARK: Checks

    private func checkRecovery(isIndexKept: Bool, isClean: Bool) {
        let before = rows
        isSettled = true
        observe()
        for (number, chunk) in chunks.enumerated() {
            var expected = before.stored[chunk.id]
            let found = rows.stored[chunk.id]
            if mayRescan, found?.mark == nil { expected?.mark = nil }
            // A scanned record counts as used at the start that has found it.
            if mayRescan, let found, found.lastUse + 3 >= now { expected?.lastUse = found.lastUse }
            if isIndexKept, chunk.isCheckpointed, !isDamaged(chunk.id, in: before),
                found != expected || rows.deleted[chunk.id] != before.deleted[chunk.id]
            {
                fail("a restart changes chunk \(chunk.id), which a checkpoint has covered")
            }
            chunks[number].isCheckpointed = false
            chunks[number].mayReturn = chunk.mayReturn || !isClean
            // Other nodes count a chunk that the store reports as a replica.
            if isClean, found != nil, !isDamaged(chunk.id, in: rows) {
                chunks[number].promise = .stored
            }
        }
        if isClean { noteCheckpoint() }
        checkSpace(isCheckpointed: isClean)
    }

    func isDamaged(_ id: Digest, in rows: IndexRows) -> Bool {
        [rows.stored[id]?.place, rows.deleted[id]?.place].contains {
            $0.map(damaged.contains) == true
        }
    }

    func noteCheckpoint() {
        for number in chunks.indices where number != sliced {
            (chunks[number].mayReturn, chunks[number].isCheckpointed) = (false, true)
        }
    }

    /// Reads the index, and checks the promises and the summaries in memory (invariants 2 and 5).
    private func observe() {
        guard let store = opened?.store else { return }
        rows = IndexRows(on: device, kind: settings.kind)
        for chunk in chunks {
            let (stored, deleted) = (rows.stored[chunk.id], rows.deleted[chunk.id])
            let isKept =
                switch chunk.promise {
                case .none: true
                case .stored: stored != nil
                case .retained: stored != nil || deleted != nil
                case .gone: stored == nil && deleted == nil
                }
            if !isKept { fail("chunk \(chunk.id) should be \(chunk.promise), and is not") }
            if let stored, stored.byteCount != chunk.content.bytes.count || stored.lastUse == 0 {
                fail("chunk \(chunk.id) has a wrong length, or no last use")
            }
            if let mark = stored?.mark, time < mark.end, mark.number <= chunk.voidedNumber {
                fail("chunk \(chunk.id) has a deletion mark that a write has voided")
            }
        }
        let saved = rows.stored.values.reduce(0) { $0 + $1.byteCount - $1.place.byteCount }
        if store.byteCountSaved != saved { fail("the savings of compression are miscounted") }
        rows.disagreement(with: store.inventory, store.digests, at: time, others: chunks.map(\.id))
            .map(fail)
    }

    /// Reads all volumes, and checks invariants 5 to 7.
    func checkSpace(isCheckpointed: Bool = true) {
        let (rows, records) = (
            IndexRows(on: device, kind: settings.kind), VolumeRecords(on: machine)
        )
        (records.danglingRow(in: rows, damaged: damaged) ?? records.leak(beside: rows)).map(fail)
        if let place = records.forgery { fail("a chunk's content is a valid record: \(place)") }
        guard isCheckpointed else { return }
        if let place = rows.holes.first { fail("a checkpoint leaves a hole pending: \(place)") }
        if sliced == nil, let place = records.reservations.first {
            fail("the space of an abandoned write is never freed: \(place)")
        }
        for place in freed {
            let bytes = machine.content(of: place.path) ?? []
            if bytes[place.range.clamped(to: bytes.indices)].contains(where: { $0 != 0 }) {
                fail("a removed record still takes space: \(place)")
            }
        }
        freed = freed.suffix(4)
    }
}
