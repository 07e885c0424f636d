import Placement
import Testing
import VirtualWorld
import World

@testable import Storage

@Suite struct ChunkDateTests {
    @Test func `a disk dates its changes by the cluster's clock`() throws {
        let cluster = try ReadCluster()
        let (node, before) = (try #require(cluster.nodes[1]), cluster.world.clock.time)
        cluster.machines[1]?.clock.wallOffset = .seconds(-86_400)
        let date = try cluster.run { _ in try await node.disks[0].writer.withStore(.replica) { $1 }
        }
        #expect(date ?? 0 >= before)
    }
}
