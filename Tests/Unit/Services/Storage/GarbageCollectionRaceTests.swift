import Crypto
import RandomDraws
import Schema
@testable import Storage
@testable import StorageMachines
import Synchronization
import Testing
import VirtualWorld
import World

/// Orders of events in which a simpler collector would delete a needed chunk, or keep garbage.
@Suite struct GarbageCollectionRaceTests {
    private let cluster = StorageTests.machines(1...3)
    private let seen = StorageMachines.Seen()
    private let contents = StorageTests.contents(1)
    private var ids: [Digest] { Array(seen.stored.keys) }
    private var copyCount: Int { cluster.inventory().values.count { !$0.isEmpty } }

    private func upload() {
        cluster.store(contents, through: 1, seen)
        cluster.simulator.run(for: .seconds(1))
    }

    /// The request uses the third node's client.
    private func ask<Answer: Sendable>(
        _ ask: @escaping @Sendable (StorageClient) async throws -> Answer
    ) throws -> Answer {
        let answer = Mutex<Answer?>(nil)
        cluster.host(3)?.run { host in
            guard let client = host.client, let found = try? await ask(client) else { return }
            answer.withLock { $0 = found }
        }
        cluster.simulator.run(for: .milliseconds(500))
        return try #require(answer.withLock { $0 })
    }

    private func isStored() throws -> Bool {
        try ask { try await $0.storedByteCounts(of: ids, until: $0.now + .seconds(1)) } != [nil]
    }

    @Test func `a chunk that two owners have condemned isn't stored, whatever the third says`()
        throws
    {
        upload()
        #expect(try isStored())
        for owner in [1, 2] as [UInt64] { _ = try ask { try await $0.condemn(ids, at: owner, 1) } }
        #expect(try !isStored())
    }

    @Test func `a late deletion doesn't hit a chunk that was sent and condemned again`() throws {
        upload()
        let old = try ask { try await $0.condemn(ids, at: 1, 1) }
        upload()
        let new = try ask { try await $0.condemn(ids, at: 1, 1) }
        try ask { try await $0.delete([(ids[0], old[0])], at: 1, 1) }
        #expect(copyCount == 3)
        try ask { try await $0.delete([(ids[0], new[0])], at: 1, 1) }
        #expect(copyCount == 2)
    }

    /// The shard refuses a save that comes even later (`checkTooOld`).
    @Test func `a file that is saved after its chunk was checked and condemned keeps it`() throws {
        upload()
        #expect(try isStored())
        let files = StorageTests.Files([], cluster.simulator)
        cluster.references = files
        cluster.run { $0.contains { $0.condemnedCount == 1 } }
        cluster.simulator.run(for: .seconds(2))
        files.referenced = Set(ids)
        cluster.simulator.run(for: .seconds(10))
        #expect(copyCount == 3)
        withExtendedLifetime(files) {}
    }

    /// This happens after restoring a backup whose files refer to chunks that were deleted since.
    @Test func `files that come back find the bytes of deleted chunks`() {
        let files = StorageTests.Files([], cluster.simulator)
        cluster.references = files
        cluster.store(StorageTests.contents(5), through: 1, seen)
        cluster.run { $0.allSatisfy { $0.chunkCount == 0 && $0.deletedCount == 5 } }
        files.referenced = Set(seen.stored.keys)
        cluster.check(seen, through: 3)
        cluster.simulator.run(for: .seconds(60))
        let all = Set(seen.stored.keys)
        #expect(seen.readCount == 5 && seen.failures == [])
        #expect(cluster.inventory() == [1: all, 2: all, 3: all])
    }

    @Test func `time that only a clock claims purges no deleted chunk`() {
        let files = StorageTests.Files([], cluster.simulator)
        (cluster.references, cluster.unprovenTime) = (files, .seconds(3_600))
        upload()
        cluster.run { $0.allSatisfy { $0.deletedCount == 1 } }
        cluster.simulator.run(for: .seconds(120))
        files.referenced = Set(ids)
        cluster.check(seen, through: 3)
        cluster.simulator.run(for: .seconds(60))
        #expect(seen.readCount == 1 && seen.failures == [])
    }

    @Test(arguments: [0, 86_400])
    func `a disk that is full of deleted chunks purges them, whatever their date`(clockError: Int)
        throws
    {
        let files = StorageTests.Files([], cluster.simulator)
        let machine = try #require(cluster.machine(1))
        cluster.references = files
        machine.clock.wallOffset = .seconds(clockError)
        var draws = SeededRandom(seed: 1)
        let content = (0..<1_500_000).map { _ in UInt8(draws.below(256)) }
        cluster.store([content], through: 1, seen)
        cluster.run { $0.allSatisfy { $0.deletedCount == 1 } }
        machine.clock.wallOffset = .zero
        cluster.leaveRoom(64 << 10, at: 1)
        cluster.simulator.run(for: .seconds(10))
        #expect(cluster.reports().mapValues(\.deletedCount) == [1: 0, 2: 1, 3: 1])
        withExtendedLifetime(files) {}
    }

    @Test func `a server that runs for less than the interval collects garbage`() {
        let simulator = Simulator(seed: 1)
        let network = VirtualNetwork(simulator: simulator, settings: .init())
        let server = StorageMachines(nodes: 1...1, in: simulator, network)
        server.limits.maintenance = StorageMaintenance.Settings()
        let files = StorageTests.Files([], simulator)
        server.references = files
        simulator.run(for: .seconds(1))
        server.store(contents, through: 1, seen)
        simulator.run(for: .seconds(1_800))
        #expect(server.inventory()[1]?.count == 1)
        simulator.run(for: .seconds(5_400))
        #expect(server.inventory()[1]?.count == 0)
        withExtendedLifetime(files) {}
    }

    private func contentsForBackup() throws -> [Schema.ChunkContent] {
        let read = ClientReadChunks(chunks: ids.joinedBytes, offset: 0)
        return try ask { await $0.contents(of: read, within: .seconds(1)).chunks }
    }

    /// A backup's log covers moments at which the file still existed.
    @Test func `a backup gets the bytes of a deleted chunk, also from full disks`() throws {
        upload()
        for owner in cluster.numbers {
            let numbers = try ask { try await $0.condemn(ids, at: owner, 1) }
            try ask { try await $0.delete([(ids[0], numbers[0])], at: owner, 1) }
        }
        for node in cluster.numbers { cluster.leaveRoom(0, at: node) }
        #expect(try copyCount == 0 && contentsForBackup().map(\.data) == contents)
    }

    @Test func `a backup isn't told that a chunk is absent while its holders are down`() throws {
        cluster.stop(3)
        upload()
        for owner in [1, 2] as [UInt64] { cluster.machine(owner)?.kill() }
        cluster.start(3)
        cluster.simulator.run(for: .seconds(1))
        #expect(try contentsForBackup() == [ChunkContent(byteCount: .max, data: [])])
    }

    @Test func `a replica that was owed doesn't bring a deleted chunk back`() throws {
        cluster.leaveRoom(0, at: 3)
        upload()
        for owner in [1, 2] as [UInt64] {
            let numbers = try ask { try await $0.condemn(ids, at: owner, 1) }
            try ask { try await $0.delete([(ids[0], numbers[0])], at: owner, 1) }
        }
        cluster.leaveRoom(1 << 30, at: 3)
        cluster.simulator.run(for: .seconds(10))
        #expect(ids.count == 1 && copyCount == 0)
    }

    @Test func `a full disk keeps the deleted chunks of files that have come back`() {
        let files = StorageTests.Files([], cluster.simulator)
        cluster.references = files
        cluster.store([[UInt8](repeating: 1, count: 3 << 20)], through: 1, seen)
        cluster.run { $0.allSatisfy { $0.chunkCount == 0 && $0.deletedCount == 1 } }
        files.referenced = Set(ids)
        // There is space for the record of a removal, and not for the chunk.
        for node in cluster.numbers { cluster.leaveRoom(2 << 20, at: node) }
        cluster.simulator.run(for: .seconds(40))
        for node in cluster.numbers { cluster.leaveRoom(1 << 30, at: node) }
        cluster.simulator.run(for: .seconds(10))
        #expect(copyCount == 3)
    }
}
