@testable import Chunks
import Crypto
import KeyValue
import Placement
import Platform
import TestSupport
import Testing
import World

/// Tests of last uses, stores of fragments, and compressed records, on real files.
@Suite struct PieceStoreTests {
    private static let text = noise(200_001, valueCount: 4)
    private let second: UInt64 = 1_000_000_000
    private let folders: [ScratchFolder]
    private let index = MemoryStore(on: InMemoryDisk())
    private let hash = id(of: text)

    init() throws { folders = [try ScratchFolder(), try ScratchFolder()] }

    private func open(
        _ kind: PieceKind = .replica, at seconds: UInt64 = 1, losingIndex: Bool = false
    ) throws -> ChunkStore {
        var settings = ChunkStore.Settings()
        (settings.reservedByteCount, settings.preallocationByteCount) = (0, 1 << 20)
        return try ChunkStore(
            files: OSFileSystem(root: folders[kind == .replica ? 0 : 1].path),
            index: losingIndex ? MemoryStore(on: InMemoryDisk()) : index, settings.storing(kind),
            at: seconds * second)
    }

    private func lastUses(_ store: ChunkStore) throws -> [UInt32] {
        try store.reader().listPieces(after: nil, countMax: 9, at: 0).map(\.lastUse)
    }

    private func compressed(_ bytes: [UInt8] = text) -> ChunkBuffer {
        let buffer = chunk(bytes)
        #expect(buffer.compress())
        return buffer
    }

    @Test func `a last use only moves forward`() throws {
        let store = try open()
        try store.write([chunk(Self.text)], at: 100 * second)
        try store.touch([hash], at: 109 * second, granularity: 10)
        try store.touch([hash], at: 50 * second, granularity: 10)
        #expect(try lastUses(store) == [100])
        try store.touch([hash], at: 110 * second, granularity: 10)
        let moved = chunk(Self.text)
        moved.lastUse = 20
        try store.write([moved], at: 200 * second, areReplaced: true)
        #expect(try store.reader().read(hash) { AlignedBuffer(capacity: $0) }?.lastUse == 110)
        try store.write([chunk(Self.text)], at: 300 * second)
        #expect(try lastUses(open(at: 400)) == [300])
        #expect(try lastUses(open(at: 500, losingIndex: true)) == [500])
    }

    @Test func `restored chunks age from the first start on`() throws {
        try open(at: 0).write([chunk([7])], at: 0)
        #expect(try lastUses(open(at: 100)) == [100])
        #expect(try lastUses(open(at: 200)) == [100])
        #expect(try open().reader().content(of: id(of: [7])) == [7])
    }

    @Test func `a removal needs the current mark, and leaves nothing to revive`() throws {
        let store = try open()
        func mark() throws -> [(id: Digest, number: UInt64)] {
            [(hash, try store.condemn([hash], at: 1, until: 10)[0])]
        }
        try store.write([chunk(Self.text)], at: 1)
        try store.delete(mark(), at: 1)
        try store.write([chunk(Self.text)], at: 1)
        let (earlier, later) = (try mark(), try mark())
        #expect(try !store.isDurable(hash, at: 1))
        try store.remove(earlier, at: 1)
        try store.remove(later, at: 10)
        try store.write([chunk(Self.text)], at: 1)
        try store.remove(later, at: 1)
        #expect(try store.isDurable(hash, at: 1))
        #expect(try store.reader().state(of: hash).deleted != nil)
        try store.remove(mark(), at: 1)
        for store in [store, try open(losingIndex: true)] {
            #expect(try store.reader().state(of: hash) == StoredChunk())
        }
    }

    @Test func `a replica and a fragment share an index, and are recovered without it`() throws {
        let kind = PieceKind.fragment(.twoPlusTwo, index: 3)
        let (replicas, fragments) = (try open(), try open(kind))
        let coded = Fragments.encode(chunk(Self.text), .twoPlusTwo)
        try replicas.write([chunk(Self.text)], at: 1)
        // The second write must replace the wrong bytes of the first.
        for fragment in coded[2...] { try fragments.write([fragment], at: 1) }
        #expect(try replicas.reader().content(of: hash) == Self.text)
        try replicas.remove([hash])
        for store in [fragments, try open(kind), try open(kind, losingIndex: true)] {
            #expect(try store.reader().content(of: hash) == coded[3].array)
            #expect(store.digests.count == 1 && !store.inventory.contains(hash))
        }
    }

    // MARK: Compression

    @Test func `compression must save an eighth of the blocks`() {
        #expect(!chunk([UInt8](repeating: 0, count: 4_000)).compress())
        #expect(!chunk(noise(60_000) + [UInt8](repeating: 0, count: 5_000)).compress())
        #expect(chunk(noise(50_000) + [UInt8](repeating: 0, count: 15_000)).compress())
        #expect(chunk([UInt8](repeating: 0, count: ChunkBuffer.byteCountMax)).compress())
    }

    @Test func `a compressed record reads like any other, also without the index`() throws {
        let store = try open()
        try store.write([compressed()], at: 1)
        for range in [0..<1, 65_535..<65_537, 70_000..<196_608, 200_000..<200_001] {
            let found = store.reader().read(range, of: hash) { AlignedBuffer(capacity: $0) }
            let (buffer, place) = try #require(found)
            #expect(
                buffer.withBytes { [UInt8](copying: $0.extracting(place)) }[...] == Self.text[range]
            )
        }
        for store in [store, try open(), try open(losingIndex: true)] {
            #expect(try store.reader().content(of: hash) == Self.text)
            #expect(store.inventory.byteCounts(of: [hash], at: 1) == [Self.text.count])
            #expect(store.digests.byteCount == Self.text.count && store.byteCountSaved > 100_000)
        }
    }

    @Test func `a read follows a record that shrinks meanwhile`() throws {
        let store = try open()
        try store.write([chunk(Self.text)], at: 5 * second)
        let reader = store.reader()
        let reading = try reader.begin(hash, evenIfDeleted: false) { AlignedBuffer(capacity: $0) }
        try store.shrink(compressed(), at: 9 * second)
        #expect(try reader.finish(#require(reading))?.wasCompressed == true)
        #expect(try lastUses(store) == [5])
    }

    @Test func `shrinking neither clears a mark nor brings a chunk back`() throws {
        let store = try open()
        try store.write([chunk(Self.text)], at: 1)
        let number = try store.condemn([hash], at: 1, until: 10)[0]
        try store.shrink(compressed(), at: 1)
        try store.delete([(hash, number)], at: 1)
        try store.shrink(compressed(), at: 1)
        #expect(store.digests.count == 0)
    }

    @Test func `retirement keeps compression and last uses`() throws {
        let deleted = Self.text + [1]
        var store = try open()
        try store.write([compressed(), compressed(deleted)], at: 5 * second)
        let number = try store.condemn([id(of: deleted)], at: 1, until: 10)[0]
        try store.delete([(id(of: deleted), number)], at: 1)
        let saved = store.byteCountSaved
        store = try open()
        try store.retire(volumesNamed: [Volume.name(1)])
        for _ in 0..<10 { _ = try store.continueRetirement(at: 9 * second) }
        #expect(store.byteCountToRetire == nil && store.byteCountSaved == saved)
        #expect(try lastUses(store) == [5])
        let reader = store.reader()
        let found = try reader.read(id(of: deleted), evenIfDeleted: true) {
            AlignedBuffer(capacity: $0)
        }
        #expect(found?.array == deleted)
        #expect(try reader.state(of: id(of: deleted)).byteCountDeleted == deleted.count)
    }

    @Test func `a record can't be forged in compressed bytes`() throws {
        // The first frame doesn't compress, so zstd copies it after a short header.
        var bytes = noise(65_536) + [UInt8](repeating: 0, count: 131_072)
        let stored = try #require(compressed(bytes).compressed).array
        let shift = try #require((0..<64).first { stored[$0...].starts(with: bytes.prefix(16)) })
        let none: [ChunkRemovalRecord.Removal] = []
        let forged = ChunkRemovalRecord.make(of: none, at: .init(volume: 1, block: 1, byteCount: 0))
            .withBytes { [UInt8](copying: $0.extracting(0..<RecordHeader.byteCount)) }
        bytes.replaceSubrange(4_096 - shift - forged.count..<4_096 - shift, with: forged)
        let store = try open()
        try store.write([compressed(bytes)], at: 1)
        #expect(try store.index.place(of: id(of: bytes))?.block == 1)
    }
}
