import Crypto
@testable import Storage
import StorageMachines
import Testing
import VirtualWorld
import World

@Suite struct LocalReadTests {
    private let cluster = StorageTests.machines(1...3)
    private let seen = StorageMachines.Seen()
    private let content = (0..<20_000).map { UInt8(truncatingIfNeeded: $0 % 251) }

    init() {
        cluster.store([content], through: 1, seen)
        cluster.simulator.run(for: .seconds(1))
        cluster.stopMaintenance()
    }

    /// Returns whether node 1 delivers the range within a second.
    private func reads(_ range: Range<Int>) throws -> Bool {
        let id = try #require(seen.stored.keys.first)
        let (seen, expected) = (StorageMachines.Seen(), Array(content[range]))
        cluster.host(1)?.run { host in
            let deadline = host.lane.clock.now() + .seconds(5)
            guard let read = try? await host.client?.reading(id, range, until: deadline).bytes()
            else { return }
            read.buffer.withBytes { bytes in
                let found = unsafe bytes.withUnsafeBytes { unsafe Array($0[read.range]) }
                if found == expected { seen.readCount += 1 }
            }
        }
        cluster.simulator.run(for: .seconds(1))
        return seen.readCount == 1
    }

    @Test func `a local replica serves its ranges without other nodes`() throws {
        for node in [2, 3] as [UInt64] { cluster.stop(node) }
        #expect(try reads(0..<20_000) && reads(5_000..<5_010) && reads(1..<20_000))
        #expect(cluster.simulator.escapeCount == 0)
    }

    @Test func `other owners answer each time that the local disk is slow`() throws {
        cluster.machine(1)?.disk.settings.callDuration = .seconds(20)...(.seconds(20))
        cluster.machine(1)?.disk.settings.bytesPerSecond = 1_000
        for _ in 0..<3 { #expect(try reads(0..<20_000)) }
    }

    @Test func `other owners answer if the local disk fails to read`() throws {
        cluster.machine(1)?.disk.settings.readErrorProbability = 1
        #expect(try reads(0..<20_000) && reads(5_000..<5_010))
    }
}
