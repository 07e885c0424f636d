internal import Chunks
package import Crypto
internal import KeyValue
internal import Placement
internal import Schema
internal import Storage
package import VirtualWorld
internal import World

/// Runs storage nodes under faults, with users whose files share a small set of chunks. Each chunk
/// is repeatedly stored, deleted, condemned and stored again, so garbage collection meets its
/// hardest cases within seconds. The shards are a naive model; the scenario `files` runs the real
/// ones.
///
/// 1. At the end, every chunk of a saved file is on all of its owners, and no other chunk is
///    stored.
/// 2. Without faults, every read succeeds, even while the placement changes.
/// 3. No chunk of a saved file is ever deleted, though its bytes would be kept for a while. The
///    chunks of restored files may have been deleted.
/// 4. Unless disks are damaged, a chunk has two replicas when it is acknowledged.
/// 5. Unless disks are damaged, a new owner that confirms a partition has that partition's chunks
///    of all older files.
/// 6. At the end, no disk has a record that is never freed.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class ChunkStorageSimulation: @unchecked Sendable {
    private struct File {
        let shard: Int
        let chunks: [Digest]
        /// Some files outlive a garbage collection cycle.
        var isKept = false
        /// The time of the save. Nil for a copied or restored file, whose chunks weren't checked.
        var saved: Instant?
    }

    package typealias CoverageCounters = VirtualWorld.CoverageCounters<ChunkCoveragePoint>

    package private(set) var flaw: String?
    package private(set) var coverage = CoverageCounters()
    private let machines: StorageMachines
    private let faults: StorageFaults
    private let isCalm: Bool
    private let hasDamage: Bool
    /// Whether chunk maintenance yields to foreground load, and so reads and writes in slices.
    private let isBusy: Bool
    private var random: SeededGenerator
    private let contents: [Digest: [UInt8]]
    private let names: [Digest]
    private var files: [Int: File] = [:]
    /// Uploads whose chunks are declared and may still be in flight.
    private var uploads: [Int: File] = [:]
    private var deleted: [(file: File, time: Instant)] = []
    /// The probability that a user saves a file with chunks that have become garbage.
    private let returnProbability: Double
    /// The number of times that the garbage collector has found each chunk unreferenced.
    private var searchCounts: [Digest: Int] = [:]
    /// Chunks of restored files, which may have been deleted before the restore (invariant 3).
    private var returned: Set<Digest> = []
    private var numberLast = 0
    /// The offsets by which the shards' clocks are ahead.
    private let skews: [Duration]
    private let fileCountUsual: Int
    /// The longest pause between two user actions.
    private let pauseMax: Duration
    private var isOver = false

    /// The maximum age of an upload's chunk check (see `Drive.Limits`), scaled to the time for
    /// which chunks stay marked for deletion.
    private static let checkTimeMax = StorageMachines.maintenance.condemnedTime / 2
    private static let skewMax = StorageMachines.maintenance.condemnedTime / 8
    /// How long the bytes of a deleted chunk are kept. A restore to an earlier time can't recover
    /// them.
    private static let keptTime =
        StorageMachines.maintenance.condemnedTime + StorageMachines.maintenance.deletedTime
        - .seconds(2)
    fileprivate static let answerTime = Duration.seconds(5)

    private var simulator: Simulator { machines.simulator }

    package init(seed: UInt64, keepsTimeline: Bool = false) {
        let simulator = Simulator(seed: seed, keepsTimeline: keepsTimeline)
        var random = simulator.draws(for: "files")
        var network = NetworkSettings()
        let hasFaults = random.chance(0.8)
        if hasFaults {
            network.lossProbability = random.chance(0.5) ? 0.01 : 0
            network.breakProbability = random.chance(0.5) ? 0.005 : 0
        }
        machines = StorageMachines(
            nodes: 1...3, in: simulator, VirtualNetwork(simulator: simulator, settings: network))
        var contents: [Digest: [UInt8]] = [:]
        // With few distinct chunks, each is saved again before garbage collection deletes it.
        let counts = random.chance(0.4) ? 10...60 : 200...500
        for _ in 0..<Int.random(in: counts, using: &random) {
            let byteCount = Int.random(in: 1...6_000, using: &random)
            let bytes = (0..<byteCount).map { _ in UInt8.random(in: 0...255, using: &random) }
            contents[unsafe SHA256.digest(of: bytes.span.bytes)] = bytes
        }
        self.contents = contents
        machines.drawsNodeSettings = true
        isBusy = seed % 2 == 0
        names = contents.keys.sorted()
        skews = (0..<2).map { _ in random.duration(in: .zero...Self.skewMax) }
        fileCountUsual = Int.random(in: 2...10, using: &random)
        returnProbability = [0.02, 0.2, 0.6].randomElement(using: &random) ?? 0
        pauseMax = random.duration(in: .milliseconds(200)...(.milliseconds(600)))
        var plan = StorageFaults.Plan(
            peers: (1...3).map { "s\($0)" }, isPlacementFixed: random.chance(0.5))
        plan.hasDamage = random.chance(0.5)
        plan.isCalm = !hasFaults
        (isCalm, hasDamage) = (plan.isCalm, plan.hasDamage && !plan.isCalm)
        faults = StorageFaults(machines, plan)
        self.random = random
        machines.references = self
        machines.whenConfirmed = { [weak self] in self?.checkConfirmation(by: $0, of: $1) }
    }

    /// The number of faults of each kind.
    package var counts: [String: Int] { faults.counts }

    /// The part of the run's trace that the simulator has kept.
    package var lines: [String] { simulator.trace.lines }

    package func run() {
        simulator.run(for: .seconds(1))
        actLater()
        for _ in 0..<40 {
            checkForDeletedChunks()
            for node in machines.numbers where isBusy {
                machines.host(node)?.run { host in
                    for _ in 0..<10 { host.storage?.demand.countRequest() }
                }
            }
            simulator.run(for: .milliseconds(500))
            let reports = machines.reports()
            faults.look(at: reports)
            if reports.values.contains(where: { $0.condemnedCount > 0 }) {
                coverage.note(.condemned)
            }
            if reports.values.contains(where: { $0.deletedCount > 0 }) { coverage.note(.collected) }
        }
        isOver = true
        machines.network.settings = NetworkSettings()
        faults.heal()
        // Let uploads finish, chunks replicate, and garbage be collected.
        simulator.run(for: .seconds(60))
        let referenced = chunksOfFiles
        for number in files.keys.sorted() { read(number, isLast: true) }
        simulator.run(for: .seconds(30))
        flaw = flaw ?? machines.flaw ?? machines.flaw(referenced) ?? damageLeft
        // Invariant 6: no disk has leaked records.
        flaw = flaw ?? machines.leak()
        machines.stopMaintenance()
        // Let the shards' last answers arrive.
        simulator.run(for: .seconds(5))
        simulator.end()
    }

    /// A first scrub may find damage, and repairs it. A second scrub must find none.
    private var damageLeft: String? {
        let counts = (0..<2).map { _ in
            for node in machines.numbers {
                machines.host(node)?.run { await $0.maintenance?.verify() }
            }
            simulator.run(for: .seconds(15))
            return machines.reports().values.reduce(0) { $0 + $1.damagedCount }
        }
        return counts[0] == counts[1] ? nil : "a damaged copy wasn't replaced"
    }

    // MARK: People

    private func actLater() {
        simulator.schedule(after: random.duration(in: .zero...pauseMax)) { [self] in
            guard !isOver, flaw == nil else { return }
            act()
            actLater()
        }
    }

    private func act() {
        let garbage = deleted.suffix(20).flatMap(\.file.chunks)
        let chunks = (0..<Int.random(in: 1...3, using: &random)).compactMap { _ in
            (garbage.isEmpty || !random.chance(returnProbability) ? names : garbage)
                .randomElement(using: &random)
        }
        let file = File(shard: Int.random(in: 0...1, using: &random), chunks: chunks)
        let number = files.filter { !$0.value.isKept }.keys.sorted().randomElement(using: &random)
        switch (Int.random(in: 0..<100, using: &random), number) {
        case (0..<10, let number?): read(number)
        case (10..<15, let number?):
            add(files[number])
            coverage.note(.copied)
        case (15..<22, _): bringBack()
        case (22..<42, _): saveNamed(file)
        case (_, let number?) where files.count > fileCountUsual:
            delete(number)
        default: saveShort(file)
        }
    }

    private func delete(_ number: Int) {
        guard let file = files.removeValue(forKey: number) else { return }
        deleted.append((file, simulator.now))
        coverage.note(.deleted)
    }

    private func add(_ file: File?, saved: Instant? = nil) {
        numberLast += 1
        let number = numberLast
        files[number] = file
        files[number]?.saved = saved
        // Users read the files that they have just saved.
        guard isCalm else { return }
        simulator.schedule(after: random.duration(in: .zero...(.seconds(2)))) { [self] in
            read(number)
        }
    }

    /// Revives a deleted file, as restoring a backup or a snapshot does.
    private func bringBack() {
        deleted.removeAll { simulator.now - $0.time > Self.keptTime }
        guard
            let place = random.chance(0.5)
                ? deleted.indices.first : deleted.indices.randomElement(using: &random)
        else { return }
        simulator.note("a deleted file comes back")
        var file = deleted.remove(at: place).file
        file.isKept = random.chance(0.5)
        returned.formUnion(file.chunks)
        add(file)
        coverage.note(.broughtBack)
    }

    /// Runs the work in the process of a random running node, which may die meanwhile.
    private func runSomewhere(
        _ body:
            @escaping @Sendable (ChunkStorageSimulation, StorageHost, StorageClient) async throws ->
            Void
    ) {
        let hosts = machines.numbers.compactMap { machines.host($0) }
        hosts.randomElement(using: &random)?.run { [self] host in
            guard let client = host.client else { return }
            do { try await body(self, host, client) } catch { coverage.note(.failed) }
        }
    }

    /// Saves a short file in one command, so no upload protects its chunks from garbage collection
    /// until the command is applied. Chunks that the drive already refers to are sent only if they
    /// aren't stored. `whenChecked` is called after that check.
    private func saveShort(_ file: File, whenChecked: @escaping @Sendable () -> Void = {}) {
        let checked =
            time(of: Int.random(in: 0...1, using: &random))
            + random.duration(in: .zero...Self.skewMax)
        let pause = random.duration(in: .zero...(Self.checkTimeMax * 1.2))
        runSomewhere { run, host, client in
            let saved = run.chunks(in: file.shard)
            let byteCounts = try await client.storedByteCounts(
                of: file.chunks, until: host.deadline)
            for (id, byteCount) in zip(file.chunks, byteCounts)
            where !saved.contains(id) || byteCount == nil {
                try await run.store(id, host, client)
            }
            whenChecked()
            await client.sleep(pause)
            guard run.time(of: file.shard) <= checked + Self.checkTimeMax else {
                return run.coverage.note(.checkTooOld)
            }
            run.simulator.note("saved \(file.chunks)")
            run.returned.subtract(file.chunks)
            run.add(file, saved: run.simulator.now)
            run.coverage.note(.savedShort)
        }
    }

    /// Saves a file through an upload: declares its chunks to the shard, which answers which of
    /// them need not be sent.
    private func saveNamed(_ file: File) {
        numberLast += 1
        let number = numberLast
        uploads[number] = file
        simulator.schedule(after: .seconds(20)) { [self] in uploads[number] = nil }
        let pauses = (0..<2).map { _ in random.duration(in: .zero...(.seconds(8))) }
        runSomewhere { run, host, client in
            let saved = run.chunks(in: file.shard)
            let byteCounts = try await client.storedByteCounts(
                of: file.chunks, until: host.deadline)
            await client.sleep(pauses[0])
            for (id, byteCount) in zip(file.chunks, byteCounts)
            where !saved.contains(id) || byteCount == nil {
                try await run.store(id, host, client)
            }
            await client.sleep(pauses[1])
            try await client.keepStored(
                file.chunks.map { ($0, run.contents[$0]?.count ?? 0) }, within: Self.answerTime)
            guard run.uploads.removeValue(forKey: number) != nil else { return }
            run.simulator.note("completed \(file.chunks)")
            run.returned.subtract(file.chunks)
            run.files[number] = file
            run.files[number]?.saved = run.simulator.now
            run.coverage.note(.savedNamed)
        }
    }

    private func chunks(in shard: Int) -> Set<Digest> {
        Set(files.values.filter { $0.shard == shard }.flatMap(\.chunks))
    }

    private func store(
        _ id: Digest, _ host: StorageHost, _ client: StorageClient
    ) async throws(StorageError) {
        let bytes = contents[id] ?? []
        let chunk = ChunkBuffer(
            id, in: AlignedBuffer(capacity: ChunkBuffer.capacity(for: bytes.count)))
        _ = unsafe chunk.append(bytes.span.bytes)
        try await client.store(chunk, until: host.deadline)
        if !hasDamage, machines.holders(of: id).count < 2 {
            // Invariant 4: an acknowledged chunk has two replicas.
            fail("chunk \(id) is acknowledged, and only \(machines.holders(of: id)) has it")
        }
    }

    /// Checks that a node that confirms taking over a partition has that partition's chunks of all
    /// files saved before the placement change began (invariant 5).
    private func checkConfirmation(by node: UInt64, of partitions: [UInt8]) {
        guard !hasDamage else { return }
        let older = files.values.filter { $0.saved.map { $0 < machines.changeBegan } == true }
        for id in older.flatMap(\.chunks).sorted() {
            let partition = PlacementTable.partition(id.bytes[0], id.bytes[1])
            guard partitions[partition / 8] & 1 << UInt8(partition % 8) != 0,
                !machines.holders(of: id).contains(node)
            else { continue }
            fail("storage node \(node) confirms a partition without chunk \(id) of a file")
        }
    }

    private func read(_ number: Int, isLast: Bool = false) {
        guard let file = files[number] else { return }
        runSomewhere { run, host, client in
            for id in file.chunks {
                let content = run.contents[id] ?? []
                let range = isLast ? content.indices : run.drawRange(of: content.count)
                let expected = Array(content[range])
                do throws(StorageError) {
                    let bytes = try await client.read(id, range, until: host.deadline)
                    let found = bytes.buffer.withBytes {
                        [UInt8](copying: $0.extracting(bytes.range))
                    }
                    if found != expected { run.fail("chunk \(id) has other bytes") }
                    run.coverage.note(range == content.indices ? .read : .readRange)
                } catch {
                    guard isLast || run.isCalm, run.files[number] != nil else { return }
                    run.fail("chunk \(id) of a file can't be read: \(error)")
                }
            }
        }
    }

    /// Draws a whole chunk or a part of it, equally often.
    private func drawRange(of byteCount: Int) -> Range<Int> {
        guard random.chance(0.5) else { return 0..<byteCount }
        let start = Int.random(in: 0..<byteCount, using: &random)
        return start..<Int.random(in: start + 1...byteCount, using: &random)
    }

    /// Checks invariant 3: no chunk of a saved file is ever deleted.
    private func checkForDeletedChunks() {
        let nodes = machines.view.addresses.keys.sorted()
        let saved = chunksOfFiles
        runSomewhere { run, host, client in
            for id in saved.sorted() {
                let states = await client.states(of: id)
                if states.values.contains(where: { $0.condemnedUntil != nil }) {
                    run.replaceFile(with: id)
                }
                guard run.chunksOfFiles.contains(id), !run.returned.contains(id),
                    nodes.allSatisfy({ states[$0] != nil }),
                    states.values.allSatisfy({ $0.byteCount == nil })
                else { continue }
                run.fail("chunk \(id) of a file is deleted on all nodes")
            }
        }
    }

    /// Sometimes replaces a file that uses this chunk, which was marked for deletion while the file
    /// was saved, by a new file with the same chunk, before the garbage collector checks references
    /// again.
    private func replaceFile(with id: Digest) {
        guard !isOver, random.chance(0.3),
            let (number, file) = files.sorted(by: { $0.key < $1.key })
                .first(where: { $0.value.chunks.contains(id) })
        else { return }
        saveShort(file) { [self] in delete(number) }
    }

    private var chunksOfFiles: Set<Digest> { Set(files.values.flatMap(\.chunks)) }

    private func fail(_ reason: String) { flaw = flaw ?? reason }
}

// MARK: Shards

extension ChunkStorageSimulation: ChunkReferences {
    private func time(of shard: Int) -> Instant { simulator.now + skews[shard] }

    /// Simulates the shards' answers about which chunks are referenced. They answer one after the
    /// other, and sometimes late or not at all.
    package func areReferenced(
        _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void
    ) {
        let found = ReferenceCheckResult(chunks.count)
        let delays = (0..<3).map { _ in
            let isLate = !isOver && random.chance(0.1)
            return random.duration(in: .zero...(.milliseconds(isLate ? 8_000 : 500)))
        }
        let isAnswered = isCalm || isOver || random.chance(0.9)
        simulator.schedule(after: delays[0]) { [self] in
            find(chunks, isOfFiles, in: 0, found)
            simulator.schedule(after: delays[1]) { [self] in
                find(chunks, isOfFiles, in: 1, found)
                if !isOfFiles { saveGarbage(chunks, found.areReferenced) }
                simulator.schedule(after: delays[2]) {
                    answer(isAnswered ? found.areReferenced : nil)
                }
            }
        }
    }

    /// Saves a file with a chunk just before the garbage collector marks that chunk for deletion or
    /// deletes it.
    private func saveGarbage(_ chunks: [Digest], _ areReferenced: [Bool]) {
        for (id, isReferenced) in zip(chunks, areReferenced) {
            searchCounts[id] = isReferenced ? nil : searchCounts[id, default: 0] + 1
        }
        guard !isOver, flaw == nil,
            let id = chunks.filter({ searchCounts[$0, default: 0] > 1 })
                .randomElement(using: &random)
        else { return }
        let file = File(shard: Int.random(in: 0...1, using: &random), chunks: [id], isKept: true)
        if random.chance(0.5) { saveShort(file) } else { saveNamed(file) }
    }

    private final class ReferenceCheckResult {
        var areReferenced: [Bool]

        init(_ count: Int) { areReferenced = Array(repeating: false, count: count) }
    }

    private func find(
        _ chunks: [Digest], _ isOfFiles: Bool, in shard: Int, _ found: ReferenceCheckResult
    ) {
        let holders = Array(files.values) + (isOfFiles ? [] : Array(uploads.values))
        let referenced = Set(holders.filter { $0.shard == shard }.flatMap(\.chunks))
        for (place, id) in chunks.enumerated() where referenced.contains(id) {
            found.areReferenced[place] = true
        }
    }

    package func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void) {
        let referenced = Set((Array(files.values) + Array(uploads.values)).flatMap(\.chunks))
        answer(referenced.filter { id in last.map { $0 < id } ?? true }.sorted())
    }

    package func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void) {
        let times = [0, 1].map { time(of: $0).nanoseconds }
        answer(min(times[0], times[1])...max(times[0], times[1]))
    }
}

extension StorageHost {
    fileprivate nonisolated var deadline: Instant {
        lane.clock.now() + ChunkStorageSimulation.answerTime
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
}
