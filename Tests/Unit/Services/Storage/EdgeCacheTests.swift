import Chunks
import Crypto
@testable import Storage
import Testing
import VirtualWorld
import World

@Suite struct EdgeCacheTests {
    private let cluster: ReadCluster
    private let cache: EdgeCache

    init() throws {
        var limits = EdgeCache.Limits(byteCountMax: 200_000)
        limits.ageMax = .seconds(100)
        limits.byteCountFreeMin = 0
        cluster = try ReadCluster(cache: limits)
        cache = try #require(cluster.client.edgeCache)
        try cluster.storeFragments(0..<6)
    }

    private func isCachedAfterRead(isUse: Bool = true) throws -> Bool {
        _ = try cluster.read(isUse: isUse)
        cluster.simulator.run(for: .seconds(1))
        return cache.contains(cluster.id)
    }

    private func offer(_ chunk: ChunkBuffer) {
        cache.missed(
            chunk.id, whole: ChunkBytes(buffer: chunk.storage.buffer, range: chunk.storage.range))
        cluster.simulator.run(for: .seconds(1))
    }

    @Test func `a cached chunk serves its ranges, but doesn't count as stored`() throws {
        #expect(try isCachedAfterRead())
        for node in cluster.holders { cluster.silence(node) }
        for range in [0..<70_001, 65_535..<65_537, 70_000..<70_001] {
            #expect(try cluster.read(range) == Array(cluster.content[range]))
        }
        #expect(throws: StorageError.self) { try cluster.storedByteCount() }
    }

    @Test func `neither jobs nor reads from the own zone fill the cache`() throws {
        #expect(try !isCachedAfterRead(isUse: false))
        for node in 1...ReadCluster.gateway { cluster.view.zones[node] = "here" }
        #expect(try !isCachedAfterRead())
    }

    @Test func `bytes that don't match their hash stay out`() {
        offer(ReadCluster.chunk([1, 2, 3], as: cluster.id))
        #expect(!cache.contains(cluster.id))
    }

    @Test func `a chunk leaves in time even if the clock was ahead when it came`() throws {
        let clock = try #require(cluster.world.clock as? MachineClock)
        clock.wallOffset = .seconds(86_400)
        #expect(try isCachedAfterRead())
        clock.wallOffset = .zero
        cluster.simulator.run(for: .seconds(100))
        cache.trim()
        cluster.simulator.run(for: .seconds(1))
        #expect(!cache.contains(cluster.id))
    }

    @Test func `the oldest chunks leave a full cache, and all leave in time`() {
        let chunks = (0..<4).map { ReadCluster.chunk(cluster.content + [$0]) }
        for chunk in chunks { offer(chunk) }
        #expect(chunks.map { cache.contains($0.id) } == [false, false, true, true])
        cluster.simulator.run(for: .seconds(100))
        cache.trim()
        cluster.simulator.run(for: .seconds(1))
        #expect(cache.statistics.byteCount == 0 && !cache.contains(chunks[3].id))
    }
}
