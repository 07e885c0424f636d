import Chunks
import Crypto
import Placement
import Schema
@testable import Storage
import Testing
import VirtualWorld
import World

@Suite struct TierReadTests {
    private let cluster: ReadCluster
    private let ranges = [0..<70_001, 0..<1, 17_535..<17_537, 9..<60_000, 70_000..<70_001]

    init() throws { cluster = try ReadCluster() }

    private func readError() -> StorageError? {
        #expect(throws: StorageError.self) { try cluster.read() }
    }

    @Test(arguments: [[], [0], [0, 3], [1, 4], [4, 5]])
    func `every range is read promptly while two holders are silent`(silent: [Int]) throws {
        try cluster.storeFragments(0..<6)
        for index in silent { cluster.silence(cluster.holders[index]) }
        for range in ranges {
            let began = cluster.simulator.now
            #expect(try cluster.read(range) == Array(cluster.content[range]))
            #expect(cluster.simulator.now - began < .seconds(3))
        }
        #expect(cluster.simulator.escapeCount == 0)
    }

    @Test func `a range needs only its own fragment, which the hint finds at once`() throws {
        try cluster.storeFragments([1])
        let hint = TierHint()
        _ = try cluster.read(20_000..<20_010, hint: hint)
        let before = cluster.network.messageCount
        _ = try cluster.read(20_000..<20_010, hint: hint)
        #expect(cluster.network.messageCount - before == 2)
    }

    @Test func `a wrong parity is never served, and another takes its place`() throws {
        try cluster.storeFragments(1...3)
        try cluster.storeFragments([4], of: cluster.content.reversed())
        #expect(readError()?.kind == .refused(.damaged))
        try cluster.storeFragments([5])
        #expect(try cluster.read() == cluster.content)
    }

    @Test func `a chunk that will be stored again is checked against its hash`() throws {
        try cluster.storeFragments([0], of: cluster.content.reversed())
        try cluster.storeFragments(1..<6)
        let chunk = try cluster.run { try await $0.readChunk(cluster.id, until: cluster.deadline) }
        #expect(chunk.matchesHash)
    }

    @Test func `a chunk is missing only if the holders say so`() throws {
        let owners = cluster.view.owners(of: cluster.id)
        let indexes = (0..<6).sorted {
            owners.contains(cluster.holders[$0]) && !owners.contains(cluster.holders[$1])
        }
        try cluster.storeFragments(indexes[..<3])
        #expect(readError()?.kind == .refused(.missing))
        cluster.silence(cluster.holders[indexes[5]])
        #expect(readError()?.isLoss == false)
    }

    @Test func `a read finds replicas that appear while it asks for fragments`() throws {
        let owners = cluster.view.owners(of: cluster.id)
        try cluster.storeFragments((0..<6).filter { owners.contains(cluster.holders[$0]) })
        for node in cluster.holders where !owners.contains(node) {
            cluster.machines[node]?.freeze(for: .seconds(3))
        }
        let read = try cluster.run {
            $0.reading(cluster.id, 0..<70_001, of: 70_001, until: cluster.deadline)
        }
        cluster.simulator.run(for: .seconds(1))
        let bytes = try cluster.run {
            try await $0.store(ReadCluster.chunk(cluster.content), until: cluster.deadline)
            return try await read.bytes()
        }
        #expect(bytes.byteCount == 70_001)
    }

    @Test func `a gateway with an old placement reports no loss`() throws {
        cluster.view.fragmentTables = [:]
        for node in cluster.nodes.values { try cluster.run { _ in await node.follow(2) } }
        #expect(readError()?.isLoss == false)
    }

    @Test func `fragments count as stored only if all are there without a mark`() throws {
        try cluster.storeFragments(0..<5)
        #expect(try cluster.storedByteCount() == nil)
        try cluster.storeFragments([5])
        #expect(try cluster.storedByteCount() == 70_001)
        _ = try cluster.run {
            try await $0.condemn(
                [cluster.id], at: cluster.holders[5], 1, kind: ReadCluster.code.kinds[5])
        }
        #expect(try cluster.storedByteCount() == nil)
    }

    @Test func `during a change fragments must be stored in both tables`() throws {
        try cluster.storeFragments(0..<6)
        let next = FragmentTable(ReadCluster.code, for: ReadCluster.members(2...7), after: nil)
        cluster.view.next = cluster.view.current
        cluster.view.nextFragmentTables = [ReadCluster.code: next]
        #expect(try cluster.storedByteCount() == nil)
        try cluster.storeFragments(
            0..<6, at: next.holders(of: cluster.id.partition).compactMap(\.self))
        #expect(try cluster.storedByteCount() == 70_001)
    }

    @Test func `a save writes replicas while a holder is silent, but not with a wrong length`()
        throws
    {
        try cluster.storeFragments(0..<6)
        cluster.silence(cluster.view.owners(of: cluster.id)[0])
        let began = cluster.simulator.now
        #expect(try cluster.storedByteCount() == nil)
        #expect(throws: StorageError.malformed) {
            try cluster.run {
                try await $0.keepStored([(cluster.id, 70_000)], within: .seconds(20))
            }
        }
        try cluster.run { try await $0.keepStored([(cluster.id, 70_001)], within: .seconds(20)) }
        #expect(try cluster.storedByteCount() == 70_001)
        #expect(cluster.simulator.now - began < .seconds(10))
    }

    @Test func `a backup gets a chunk from four fragments`() throws {
        try cluster.storeFragments(2..<6)
        let request = ClientReadChunks(
            chunks: [cluster.id, ReadCluster.chunk([1]).id].joinedBytes, offset: 5)
        let found = try cluster.run { await $0.contents(of: request, within: .seconds(5)) }.chunks
        #expect(found.map(\.byteCount) == [70_001, 0])
        #expect(found.first?.data == Array(cluster.content[5...]))
    }

    @Test(arguments: 0..<3) func `a replica is read from the own zone`(near: Int) throws {
        try cluster.run {
            try await $0.store(ReadCluster.chunk(cluster.content), until: cluster.deadline)
        }
        cluster.simulator.run(for: .seconds(1))
        var owners = cluster.view.owners(of: cluster.id)
        cluster.view.zones = [ReadCluster.gateway: "here", owners.remove(at: near): "here"]
        for node in owners { cluster.silence(node) }
        let began = cluster.simulator.now
        #expect(try cluster.read() == cluster.content)
        #expect(cluster.simulator.now - began < StorageClient.hedgeDelay)
    }
}
