import Crypto
@testable import Storage
import StorageMachines
import Testing
import VirtualWorld
import World

@Suite struct ChunkCacheTests {
    private let cache = ChunkCache(byteCountMax: 3 * 4_096)

    private func id(_ number: UInt8) -> Digest { Digest(bytes: .init(repeating: number)) }

    private func offer(_ number: UInt8, times count: Int = 2) {
        let (buffer, bytes) = (AlignedBuffer(capacity: 4_096), [0, 0, number, 7, 8])
        _ = unsafe buffer.append(bytes.span.bytes)
        for _ in 0..<count { cache.offer(ChunkBytes(buffer: buffer, range: 2..<5), of: id(number)) }
    }

    private func read(_ number: UInt8, _ range: Range<Int> = 0..<3) -> [UInt8]? {
        cache.bytes(range, of: id(number)).map { found in
            found.buffer.withBytes { bytes in
                unsafe bytes.withUnsafeBytes { unsafe Array($0[found.range]) }
            }
        }
    }

    @Test func `a cached chunk serves its ranges, and nothing beyond its end`() {
        offer(1)
        #expect(read(1) == [1, 7, 8] && read(1, 1..<2) == [7])
        #expect(read(1, 0..<4) == nil && read(2) == nil)
    }

    @Test func `chunks that are read once evict nothing`() {
        offer(1)
        for number in 2...100 as ClosedRange<UInt8> { offer(number, times: 1) }
        #expect(read(1) != nil && cache.byteCount == 4_096)
    }

    @Test func `a full cache evicts chunks without a recent hit`() {
        for number in 1...20 as ClosedRange<UInt8> {
            offer(number)
            #expect(read(1) != nil && cache.byteCount <= 3 * 4_096)
        }
        #expect(read(2) == nil && read(20) != nil)
    }

    @Test func `the cache hides no loss from a storage read, and empties itself`() throws {
        let cluster = StorageTests.machines(1...1)
        let seen = StorageMachines.Seen()
        cluster.store([[1, 2, 3]], through: 1, seen)
        cluster.simulator.run(for: .seconds(1))
        let id = try #require(seen.stored.keys.first)
        cluster.host(1)?.run { host in
            guard let own = host.client, let view = await own.view, let disk = await own.local
            else { return }
            let client = StorageClient(
                1, local: disk, on: host.lane, over: NoNetwork(), byteCountMax: 1 << 20,
                peerName: { _ in nil })
            await client.follow(view)
            let deadline = host.lane.clock.now() + .seconds(5)
            for _ in 0..<2 {
                _ = try? await client.reading(id, 0..<3, fillsCache: true, until: deadline).bytes()
            }
            try? await disk.drop([id], view.epoch)
            let read = try? await client.reading(id, 0..<3, until: deadline).bytes()
            #expect(read == nil && client.cache.bytes(0..<3, of: id) != nil)
            await client.sleep(StorageClient.Limits().cacheTime + .seconds(1))
            #expect(client.cache.byteCount == 0 && client.downloadPool.byteCountUsed == 0)
            seen.readCount += 1
        }
        cluster.simulator.run(for: .seconds(30))
        #expect(seen.readCount == 1)
    }

    /// The network of a client that reads only its own node.
    private final class NoNetwork: MessageNetwork {
        func connect(
            to endpoint: Endpoint, expecting expected: PeerName?, settings: ConnectionSettings,
            on lane: any Lane, handler: any ConnectionHandler
        ) -> any MessageConnection { preconditionFailure("the cluster has one node") }

        func listen(
            at endpoint: Endpoint, settings: ConnectionSettings, on lane: any Lane,
            accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
            refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
        ) throws(NetworkError) -> any Listener { throw .closed }
    }
}
