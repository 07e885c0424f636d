import Chunks
import Crypto
@testable import Storage
import Testing
import VirtualWorld
import World

@Suite struct StorageConnectionTests {
    @Test func `any number of chunks can be looked up at once`() throws {
        let cluster = try ReadCluster()
        let ids = (0..<2_500).map { ReadCluster.chunk(Array("\($0)".utf8)).id } + [cluster.id]
        let counts = try cluster.run { client in
            try await client.store(
                ReadCluster.chunk(cluster.content), at: 1, 1, until: cluster.deadline)
            return try await client.byteCounts(of: ids, at: 1, 1, cluster.deadline)
        }
        #expect(counts.count == ids.count && counts[2_500] == cluster.content.count)
    }

    @Test func `a write that times out halfway is finished, so that it holds no memory`() throws {
        let cluster = try ReadCluster()
        let content = [UInt8](repeating: 1, count: ChunkBuffer.byteCountMax)
        let id = ReadCluster.chunk(content).id
        func stored() throws -> [Int?] {
            try cluster.run { try await $0.byteCounts(of: [id], at: 1, 1, cluster.deadline) }
        }
        #expect(try stored() == [nil])
        cluster.network.settings.delay = .milliseconds(400) ... .milliseconds(400)
        #expect(throws: StorageError.self) {
            try cluster.run { client in
                let deadline = cluster.world.clock.now() + .milliseconds(1)
                try await client.store(ReadCluster.chunk(content), at: 1, 1, until: deadline)
            }
        }
        cluster.simulator.run(for: .seconds(20))
        #expect(try stored() == [content.count])
    }
}
