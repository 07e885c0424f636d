import Crypto
import RandomDraws
import Schema
@testable import Storage
@testable import StorageMachines
import Testing
import VirtualWorld
import World

@Suite final class StorageTests {
    private var simulators: [Simulator] = []

    /// Without this, each test would keep its disks in memory until the process ends.
    deinit { for simulator in simulators { simulator.end() } }

    static func contents(_ count: Int, seed: UInt64 = 7) -> [[UInt8]] {
        var draws = SeededRandom(seed: seed)
        return (0..<count).map { place in
            let byteCount = draws.chance(10) ? 1_500_000 : 1 + draws.below(9_000)
            return (0..<byteCount).map { UInt8(truncatingIfNeeded: $0 &* 31 &+ place &+ Int(seed)) }
        }
    }

    static func machines(
        _ nodes: ClosedRange<UInt64>, seed: UInt64 = 1, network settings: NetworkSettings = .init()
    ) -> StorageMachines {
        let simulator = Simulator(seed: seed)
        let network = VirtualNetwork(simulator: simulator, settings: settings)
        let machines = StorageMachines(nodes: nodes, in: simulator, network)
        simulator.run(for: .seconds(1))
        return machines
    }

    private func start(
        _ nodes: ClosedRange<UInt64>, seed: UInt64 = 1, network: NetworkSettings = .init()
    ) -> StorageMachines {
        let machines = Self.machines(nodes, seed: seed, network: network)
        simulators.append(machines.simulator)
        return machines
    }

    @Test func `a chunk is read through another node while one is dead`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.store(Self.contents(20), through: 1, seen)
        cluster.simulator.run(for: .seconds(5))
        #expect(cluster.simulator.escapeCount == 0)
        #expect(seen.stored.count == 20)
        cluster.stop(1)
        cluster.check(seen, through: 2)
        cluster.simulator.run(for: .seconds(20))
        #expect(seen.readCount == 20 && seen.failures == [])
    }

    @Test func `a node that missed its replicas gets them when it is back`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.stop(3)
        cluster.store(Self.contents(20), through: 1, seen)
        cluster.simulator.run(for: .seconds(20))
        #expect(seen.stored.count == 20)
        cluster.start(3)
        cluster.simulator.run(for: .seconds(20))
        // Now the cluster can also lose one of the first two nodes.
        cluster.stop(1)
        cluster.stop(2)
        cluster.check(seen, through: 3)
        cluster.simulator.run(for: .seconds(20))
        #expect(seen.readCount == 20 && seen.failures == [])
    }

    @Test(arguments: 0..<4)
    func `a node that returns during a comparison doesn't count as complete`(delay: Int) {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.stop(1)
        cluster.store((1...30).map { [UInt8](repeating: 1, count: $0) }, through: 2, seen)
        cluster.simulator.run(for: .seconds(1))
        // Only node 2 gets this chunk, so each of its comparisons asks for the digests twice.
        for node in [1, 3] as [UInt64] { cluster.leaveRoom(0, at: node) }
        cluster.store([[2]], through: 2, seen)
        cluster.simulator.run(for: .seconds(8) + .milliseconds(500 * delay))
        cluster.start(1)
        for _ in 0..<8 { #expect(cluster.reports()[2]?.belowTargetCount ?? 0 > 1) }
    }

    @Test func `without two owners a chunk is refused`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.stop(2)
        cluster.stop(3)
        cluster.store(Self.contents(1), through: 1, seen)
        cluster.simulator.run(for: .seconds(20))
        #expect(seen.stored.isEmpty && seen.failures.map(\.kind) == [.tooFewCopies])
    }

    @Test func `a node without memory for another chunk refuses it, and continues`() throws {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        for node in [2, 3] as [UInt64] {
            cluster.host(node)?.run { host in
                guard let pool = host.storage?.pool else { return }
                var taken: [AlignedBuffer] = []
                for capacity in [16 << 20, 4 << 10] {
                    while let buffer = pool.buffer(capacity: capacity) { taken.append(buffer) }
                }
                await host.client?.sleep(.seconds(2))
                withExtendedLifetime(taken) {}
            }
        }
        cluster.simulator.run(for: .seconds(1))
        for _ in 0..<2 {
            cluster.store([[1, 2, 3]], through: 1, seen)
            cluster.simulator.run(for: .seconds(2))
        }
        #expect(try #require(seen.failures.first).description.contains("no memory"))
        #expect(seen.stored.count == 1)
    }

    @Test func `new owners have all chunks before they confirm a partition`() {
        let cluster = start(1...1)
        let seen = StorageMachines.Seen()
        cluster.store(Self.contents(30), through: 1, seen)
        cluster.simulator.run(for: .seconds(5))
        cluster.place(on: [1, 2, 3])
        // More chunks arrive during the placement change.
        cluster.store(Self.contents(30, seed: 8), through: 1, seen)
        cluster.simulator.run(for: .seconds(60))
        #expect(seen.stored.count == 60 && cluster.isPlaced)
        cluster.stop(1)
        cluster.check(seen, through: 3)
        cluster.simulator.run(for: .seconds(20))
        #expect(seen.readCount == 60 && seen.failures == [])
    }

    @Test func `a chunk of the largest size is repaired`() {
        let cluster = start(1...3)
        cluster.store([[UInt8](repeating: 1, count: 16 << 20)], through: 1, StorageMachines.Seen())
        cluster.simulator.run(for: .seconds(5))
        cluster.wipe(3)
        cluster.simulator.run(for: .seconds(10))
        #expect(cluster.inventory()[3]?.count == 1)
    }

    @Test func `chunks of a lost node get their third replica elsewhere`() {
        let cluster = start(1...4)
        let seen = StorageMachines.Seen()
        cluster.store(Self.contents(30), through: 1, seen)
        cluster.simulator.run(for: .seconds(5))
        cluster.lose(2)
        cluster.place(on: [1, 3, 4])
        cluster.simulator.run(for: .seconds(60))
        #expect(seen.stored.count == 30 && cluster.isPlaced)
        let all = Set(seen.stored.keys)
        #expect(cluster.inventory() == [1: all, 3: all, 4: all])
    }

    /// A stand-in for the shards, which knows the chunks that files refer to.
    final class Files: ChunkReferences {
        var referenced: Set<Digest>
        let simulator: Simulator

        init(_ referenced: Set<Digest>, _ simulator: Simulator) {
            self.referenced = referenced
            self.simulator = simulator
        }

        func areReferenced(
            _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void
        ) { answer(chunks.map(referenced.contains)) }

        func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void) {
            answer(referenced.sorted().filter { id in last.map { $0 < id } ?? true })
        }

        func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void) {
            answer(simulator.time.nanoseconds...simulator.time.nanoseconds)
        }
    }

    @Test func `only unreferenced chunks are deleted, at all owners`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.store(Self.contents(40), through: 1, seen)
        cluster.simulator.run(for: .seconds(3))
        let needed = Set(seen.stored.keys.sorted().prefix(25))
        let files = Files(needed, cluster.simulator)
        cluster.references = files
        cluster.simulator.run(for: .seconds(60))
        #expect(seen.stored.count == 40)
        #expect(cluster.inventory() == [1: needed, 2: needed, 3: needed])
        withExtendedLifetime(files) {}
    }

    @Test func `deleting files lets a full cluster make up for a dead node`() {
        let cluster = start(1...4)
        let seen = StorageMachines.Seen()
        var draws = SeededRandom(seed: 1)
        cluster.store((0..<40).map { _ in draws.bytes(300_000) }, through: 1, seen)
        cluster.simulator.run(for: .seconds(5))
        let files = Files(Set(seen.stored.keys), cluster.simulator)
        cluster.references = files
        for node in cluster.numbers { cluster.leaveRoom(1_200_000, at: node) }
        cluster.stop(2)
        cluster.place(on: [1, 3, 4])
        cluster.simulator.run(for: .seconds(20))
        #expect(!cluster.isPlaced && cluster.reports().values.flatMap(\.lost) == [])
        files.referenced = Set(files.referenced.sorted().prefix(10))
        cluster.simulator.run(for: .seconds(60))
        #expect(cluster.flaw(files.referenced) == nil)
    }

    @Test func `a chunk that is damaged everywhere doesn't hold up a new placement`() throws {
        let cluster = start(1...1)
        let seen = StorageMachines.Seen()
        cluster.store(Self.contents(5), through: 1, seen)
        cluster.simulator.run(for: .seconds(5))
        cluster.machine(1)?.disk.flipBit(8 * 72, of: "00000001.volume")
        cluster.place(on: [1, 2, 3])
        cluster.simulator.run(for: .seconds(30))
        #expect(cluster.isPlaced && cluster.inventory()[2]?.count == 4)
        #expect(Set(cluster.reports().values.flatMap(\.lost)).count == 1)
        // The alarm ends when the file is deleted, although its node owns the chunk no longer.
        cluster.place(on: [2, 3, 4])
        cluster.simulator.run(for: .seconds(20))
        let files = Files(cluster.inventory()[2] ?? [], cluster.simulator)
        cluster.references = files
        cluster.simulator.run(for: .seconds(20))
        #expect(cluster.flaw(files.referenced) == nil)
        #expect(cluster.reports().values.flatMap(\.lost) == [])
    }

    @Test func `a damaged last replica raises an alarm only while a file needs it`() {
        let cluster = start(1...1)
        cluster.limits.maintenance.garbageCollectionInterval = .seconds(3_600)
        cluster.stop(1)
        cluster.start(1)
        cluster.simulator.run(for: .seconds(2))
        cluster.store(Self.contents(5), through: 1, StorageMachines.Seen())
        cluster.simulator.run(for: .seconds(5))
        cluster.machine(1)?.disk.flipBit(8 * 72, of: "00000001.volume")
        let files = Files(cluster.inventory()[1] ?? [], cluster.simulator)
        cluster.references = files
        cluster.place(on: [1, 2, 3])
        cluster.simulator.run(for: .seconds(30))
        var reports = cluster.reports().values
        #expect(reports.contains { $0.belowTargetCount > 0 })
        #expect(Set(reports.flatMap(\.lost)).count == 1)
        files.referenced = cluster.inventory()[2] ?? []
        cluster.simulator.run(for: .seconds(20))
        reports = cluster.reports().values
        #expect(cluster.inventory().mapValues(\.count) == [1: 5, 2: 4, 3: 4])
        #expect(reports.map(\.belowTargetCount) == [0, 0, 0])
        #expect(reports.flatMap(\.lost) == [])
    }

    /// A rewind or a legal hold may need a chunk that is in no file.
    @Test func `a readable last replica is under-replicated although no file needs it`() {
        let cluster = start(1...1)
        cluster.limits.maintenance.garbageCollectionInterval = .seconds(3_600)
        cluster.stop(1)
        cluster.start(1)
        cluster.simulator.run(for: .seconds(2))
        cluster.store(Self.contents(5), through: 1, StorageMachines.Seen())
        cluster.simulator.run(for: .seconds(5))
        let files = Files([], cluster.simulator)
        defer { extendLifetime(files) }
        cluster.references = files
        cluster.place(on: [1, 2, 3])
        for node in 2...3 as ClosedRange<UInt64> { cluster.leaveRoom(0, at: node) }
        cluster.simulator.run(for: .seconds(30))
        #expect(cluster.inventory()[1]?.count == 5)
        #expect(cluster.reports().values.map(\.belowTargetCount).reduce(0, +) == 5)
    }

    @Test func `a full disk that can't take its replicas reports no loss`() {
        let cluster = start(1...3)
        cluster.leaveRoom(0, at: 3)
        cluster.store(Self.contents(5), through: 1, StorageMachines.Seen())
        cluster.simulator.run(for: .seconds(20))
        let reports = cluster.reports().values
        #expect(reports.map(\.belowTargetCount).reduce(0, +) == 5)
        #expect(reports.flatMap(\.lost) == [])
    }

    @Test func `chunks that all owners have lost are reported, until they are back`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        let contents = Self.contents(10)
        cluster.store(contents, through: 1, seen)
        cluster.simulator.run(for: .seconds(10))
        let files = Files(Set(seen.stored.keys), cluster.simulator)
        cluster.references = files
        for node in 1...3 as ClosedRange<UInt64> { cluster.wipe(node) }
        cluster.simulator.run(for: .seconds(40))
        let all = seen.stored.keys.map { "\($0)" }.sorted()
        #expect(all.count == 10 && cluster.reports().values.flatMap(\.lost).sorted() == all)
        cluster.store(contents, through: 2, seen)
        cluster.run { $0.allSatisfy { $0.lost.isEmpty } }
        #expect(cluster.reports().values.flatMap(\.lost) == [])
    }

    @Test func `a read that finds no replica marks the chunk at once, until it is back`() throws {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.store([[1, 2, 3]], through: 1, seen)
        cluster.simulator.run(for: .seconds(1))
        let id = try #require(seen.stored.keys.first)
        for node in cluster.numbers { cluster.wipe(node) }
        cluster.simulator.run(for: .seconds(1))
        cluster.host(2)?.run { host in
            let deadline = host.lane.clock.now() + .seconds(1)
            _ = try? await host.client?.reading(id, 0..<3, until: deadline).bytes()
        }
        cluster.simulator.run(for: .milliseconds(100))
        // No shard has answered so far, so no search has run.
        let report = try #require(cluster.reports()[2])
        #expect(report.lost == ["\(id)"] && report.searched == nil)
        let files = Files([id], cluster.simulator)
        cluster.references = files
        cluster.store([[1, 2, 3]], through: 1, seen)
        cluster.simulator.run(for: .seconds(4))
        #expect(cluster.reports().values.allSatisfy { $0.lost.isEmpty && $0.searched != nil })
        withExtendedLifetime(files) {}
    }

    @Test func `chunks are below the target until a growing cluster has copied them`() {
        let cluster = start(1...1)
        cluster.store([[1], [2], [3]], through: 1, StorageMachines.Seen())
        cluster.simulator.run(for: .seconds(1))
        cluster.place(on: [1, 2, 3])
        cluster.leaveRoom(0, at: 3)
        cluster.simulator.run(for: .seconds(4))
        #expect(!cluster.isPlaced && cluster.reports()[1]?.belowTargetCount == 3)
    }

    @Test func `the replicas of a failed disk don't count, and are made elsewhere`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.store([[1], [2], [3]], through: 1, seen)
        cluster.simulator.run(for: .seconds(1))
        cluster.machine(3)?.disk.settings.writeErrorProbability = 1
        cluster.store([[4]], through: 1, seen)
        cluster.simulator.run(for: .seconds(36))
        let reports = cluster.reports()
        #expect(reports.filter { $0.value.diskFailure != nil }.map(\.key) == [3])
        #expect(reports.values.map(\.belowTargetCount).reduce(0, +) == 4)
        cluster.host(1)?.run { host in
            let failures = await host.client?.diskFailures()
            #expect(failures == [1: false, 2: false, 3: true])
        }
        cluster.place(on: [1, 2, 4])
        cluster.run { _ in cluster.isPlaced }
        #expect(cluster.inventory()[4] == Set(seen.stored.keys))
    }

    /// The owners have condemned the chunk. A client is told that it is missing, and uploads it
    /// again.
    @Test func `a chunk that is saved again while it is condemned keeps all of its replicas`() {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        let contents = Self.contents(5)
        let files = Files([], cluster.simulator)
        cluster.references = files
        cluster.store(contents, through: 1, seen)
        cluster.run { $0.contains { $0.condemnedCount == 5 } }
        files.referenced = Set(seen.stored.keys)
        cluster.store(contents, through: 2, seen)
        cluster.simulator.run(for: .seconds(60))
        let all = Set(seen.stored.keys)
        #expect(all.count == 5 && cluster.inventory() == [1: all, 2: all, 3: all])
    }

    @Test(arguments: [(false, 2), (true, 2), (true, 1)])
    func `repair yields to users, unless only one replica is left`(isBusy: Bool, copyCount: Int) {
        let cluster = start(1...3)
        let seen = StorageMachines.Seen()
        cluster.store((0..<20).map { [UInt8](repeating: $0, count: 1 << 20) }, through: 1, seen)
        cluster.simulator.run(for: .seconds(10))
        if copyCount == 1 { cluster.stop(2) }
        cluster.wipe(3)
        cluster.simulator.run(for: .milliseconds(500))
        cluster.host(3)?.run { await $0.maintenance?.change { $0.repairRateBusy = 1 << 20 } }
        // Each chunk takes half a second. Users use the first node only.
        let reports = (0..<80).compactMap { _ in
            cluster.host(1)?.run { host in
                for _ in 0..<(isBusy ? 10 : 1) { host.storage?.demand.countRequest() }
            }
            return cluster.reports()[3]
        }
        #expect(reports.last?.chunkCount == 20)
        let during = reports.filter { (1..<20).contains($0.chunkCount) }
        guard isBusy, copyCount > 1 else { return #expect(during.count < 10) }
        #expect(during.count > 24)
        let halfway = during.first { $0.chunkCount >= 10 }
        #expect((3...15).contains(halfway?.secondsLeft ?? 0))
    }

    @Test func `a busy node sends its last replicas at full speed`() {
        let cluster = start(1...3)
        let contents = (0..<4).map { [UInt8](repeating: $0, count: 16 << 20) }
        for content in contents { cluster.store([content], through: 1, StorageMachines.Seen()) }
        cluster.simulator.run(for: .seconds(10))
        cluster.stop(2)
        cluster.wipe(3)
        cluster.simulator.run(for: .milliseconds(500))
        cluster.host(3)?.run { await $0.maintenance?.change { $0.repairRate = 1 << 30 } }
        // Each chunk takes half a second. In slices, each chunk would take longer than that.
        let counts = (0..<80).compactMap { _ in
            cluster.host(1)?.run { host in
                for _ in 0..<10 { host.storage?.demand.countRequest() }
            }
            return cluster.reports()[3]?.chunkCount
        }
        #expect(counts.last == 4)
        #expect(counts.count { (1..<4).contains($0) } < 3)
    }

    /// Messages are lost, connections break, and one node at a time loses power.
    @Test(arguments: 0..<20 as Range<UInt64>)
    func `acknowledged chunks are read back after any faults`(seed: UInt64) {
        var draws = SeededRandom(seed: seed)
        var settings = NetworkSettings()
        settings.lossProbability = 0.01
        settings.breakProbability = 0.01
        let cluster = start(1...4, seed: seed, network: settings)
        let seen = StorageMachines.Seen()
        for round in 0..<6 as Range<UInt64> {
            let down = UInt64(1 + draws.below(4))
            cluster.store(
                Self.contents(10, seed: seed * 10 + round), through: down % 4 + 1, seen)
            cluster.simulator.run(for: .milliseconds(draws.below(300)))
            cluster.stop(down)
            cluster.simulator.run(for: .seconds(5))
            cluster.start(down)
            cluster.simulator.run(for: .seconds(30))
        }
        cluster.network.settings = NetworkSettings()
        seen.failures = []
        cluster.check(seen, through: UInt64(1 + draws.below(4)))
        cluster.simulator.run(for: .seconds(60))
        #expect(seen.stored.count > 20)
        #expect(seen.readCount == seen.stored.count && seen.failures == [], "seed \(seed)")
        #expect(cluster.flaw == nil && cluster.simulator.escapeCount == 0)
    }
}
