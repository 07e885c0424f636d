@testable import Chunks
import Crypto
import Foundation  // Files, to damage them.
import KeyValue
import Platform
import RandomDraws
import TestSupport
import Testing
import World

/// Tests on real files, with direct I/O.
@Suite struct ChunkStoreTests {
    private let folder: ScratchFolder
    private let files: OSFileSystem

    init() throws {
        folder = try ScratchFolder()
        files = try OSFileSystem(root: folder.path)
    }

    private func open(
        _ index: any Store = MemoryStore(on: InMemoryDisk()),
        _ change: (inout ChunkStore.Settings) -> Void = { _ in }
    ) throws -> ChunkStore {
        var settings = ChunkStore.Settings()
        settings.reservedByteCount = 0
        settings.preallocationByteCount = 1 << 20
        change(&settings)
        return try ChunkStore(files: files, index: index, settings)
    }

    private func contents(_ count: Int, seed: UInt64 = 1) -> [[UInt8]] {
        var contents = Contents(draws: SeededRandom(seed: seed))
        return (0..<count).map { _ in contents.next() }
    }

    @Test func `chunks come back byte for byte, also without the index`() throws {
        let contents = contents(50)
        let store = try open()
        try store.write(contents.map(chunk), at: 0)
        for store in [store, try open()] {
            let reader = store.reader()
            for content in contents { #expect(try reader.content(of: id(of: content)) == content) }
            #expect(try reader.content(of: id(of: [])) == nil)
        }
    }

    @Test func `reads through the page cache see later writes, and serve no damage`() throws {
        let store = try open()
        let reader = store.reader()
        func isRead(_ content: [UInt8]) -> Bool {
            reader.readCached(id(of: content)) { AlignedBuffer(capacity: $0) }?.byteCount
                == content.count
        }
        for content in [Self.first] + contents(20) {
            try store.write([chunk(content)], at: 0)
            #expect(isRead(content))
        }
        try damageVolume { $0[200] ^= 4 }
        #expect(reader.readCached(id(of: Self.first)) { AlignedBuffer(capacity: $0) } == nil)
    }

    @Test func `a chunk that is stored takes no more space`() throws {
        let store = try open()
        let content = contents(1)[0]
        try store.write([chunk(content), chunk(content)], at: 0)
        let volumes = try files.list(".")
        try store.write([chunk(content)], at: 0)
        #expect(try files.list(".") == volumes)
        // With one record the next chunk begins right behind it.
        try store.write([chunk([1])], at: 0)
        #expect(try store.reader().content(of: id(of: [1])) == [1])
    }

    @Test func `a full volume is followed by another`() throws {
        let contents = contents(100)
        let store = try open { $0.volumeByteCountMax = 200_000 }
        for start in stride(from: 0, to: 100, by: 10) {
            try store.write(contents[start..<start + 10].map(chunk), at: 0)
        }
        #expect(try files.list(".").count > 4)
        let reader = try open().reader()
        for content in contents { #expect(try reader.content(of: id(of: content)) == content) }
    }

    @Test func `removed chunks free their space and stay removed`() throws {
        let contents = (0..<8).map { [UInt8](repeating: $0, count: 1 << 20) }
        let store = try open()
        try store.write(contents.map(chunk), at: 0)
        func blockCount() throws -> Int {
            try files.list(".").reduce(0) { sum, name in
                var status = stat()
                #expect(unsafe stat("\(folder.path)/\(name)", &status) == 0)
                return sum + Int(status.st_blocks)
            }
        }
        let before = try blockCount()
        try store.remove(contents[..<4].map(id) + [id(of: [])])
        #expect(try blockCount() < before - 4 * 1900, "four MiB are 8192 blocks")
        for store in [store, try open()] {
            let reader = store.reader()
            for content in contents[..<4] {
                #expect(try reader.content(of: id(of: content)) == nil)
            }
            for content in contents[4...] {
                #expect(try reader.content(of: id(of: content)) == content)
            }
        }
        // A chunk that is stored again survives the replay of its removal after a restart.
        let again = try open()
        try again.write([chunk(contents[0])], at: 0)
        #expect(try open().reader().content(of: id(of: contents[0])) == contents[0])
    }

    /// The first record is 72 bytes of header and 5,000 bytes of content, in two blocks.
    @Test(arguments: [0, 12, 40, 64, 71, 72, 100, 2_572, 5_071])
    func `a flipped bit is reported, and never served`(offset: Int) throws {
        let store = try open()
        try store.write([chunk(Self.first), chunk(Self.second)], at: 0)
        try damageVolume { $0[offset] ^= 4 }
        let reader = store.reader()
        #expect(throws: ChunkError.damaged(id(of: Self.first))) {
            try reader.content(of: id(of: Self.first))
        }
        #expect(try reader.content(of: id(of: Self.second)) == Self.second)
        // After the index is lost, the chunk is not found at all.
        #expect(try open().reader().content(of: id(of: Self.first)) == nil)
    }

    @Test func `a damaged chunk counts as missing, also after a crash, until it is written again`()
        throws
    {
        let disk = InMemoryDisk()
        let id = id(of: Self.first)
        var store = try open(MemoryStore(on: disk))
        try store.write([chunk(Self.first)], at: 0)
        try damageVolume { $0[200] ^= 4 }
        try store.markDamaged(id)
        try store.recheck(id)
        for isRestarted in [false, true] {
            if isRestarted { store = try open(MemoryStore(on: disk)) }
            #expect(store.damaged == [id])
            #expect(store.inventory.byteCounts(of: [id], at: 0) == [nil])
            #expect(try store.reader().byteCounts(of: [id], at: 0) == [nil])
            #expect(try !store.isDurable(id, at: 0))
        }
        try store.write([chunk(Self.first)], at: 0)
        #expect(store.damaged.isEmpty)
        #expect(store.inventory.byteCounts(of: [id], at: 0) == [Self.first.count])
        #expect(try store.reader().content(of: id) == Self.first)
    }

    @Test(arguments: [false, true], [false, true])
    func `a truncated or zeroed volume is noticed, and its chunks can be replaced`(
        isTruncated: Bool, isRestarted: Bool
    ) throws {
        let index = MemoryStore(on: InMemoryDisk())
        var store = try open(index)
        try store.write([chunk(Self.first), chunk(Self.second)], at: 0)
        try damageVolume { $0 = isTruncated ? $0.prefix(4_096) : Data(count: $0.count) }
        if isRestarted { store = try open(index) }
        for content in [Self.first, Self.second] {
            if isTruncated, isRestarted {
                #expect(try store.reader().content(of: id(of: content)) == nil)
            } else {
                #expect(throws: ChunkError.damaged(id(of: content))) {
                    try store.reader().content(of: id(of: content))
                }
            }
            try store.write([chunk(content)], at: 0, areReplaced: true)
            #expect(try store.reader().content(of: id(of: content)) == content)
        }
    }

    @Test func `a new record that is torn in its padding doesn't replace the old one`() throws {
        try open().write([chunk(Self.large)], at: 0)
        let (old, new) = (
            URL(filePath: folder(Volume.name(1))), URL(filePath: folder(Volume.name(2)))
        )
        let before = try Data(contentsOf: old)
        try open().write([chunk(Self.large)], at: 0, areReplaced: true)
        // The power fails before the write is complete, and so before the old record is freed.
        try before.write(to: old)
        try Data(contentsOf: new).prefix(chunk(Self.large).recordByteCount - 1).write(to: new)
        #expect(try open().reader().content(of: id(of: Self.large)) == Self.large)
    }

    private func damageVolume(_ change: (inout Data) -> Void) throws {
        let url = URL(filePath: folder(try #require(try files.list(".").first)))
        var bytes = try Data(contentsOf: url)
        change(&bytes)
        let file = try FileHandle(forUpdating: url)
        try file.write(contentsOf: bytes)
        try file.truncate(atOffset: UInt64(bytes.count))
        try file.synchronize()
    }

    @Test func `a full disk refuses chunks, and still reads and removes`() throws {
        let contents = contents(2)
        let index = MemoryStore(on: InMemoryDisk())
        try open(index).write([chunk(contents[0])], at: 0)
        let store = try open(index) { $0.reservedByteCount = .max / 2 }
        #expect(throws: ChunkError.self) { try store.write([chunk(contents[1])], at: 0) }
        #expect(try store.reader().content(of: id(of: contents[0])) == contents[0])
        try store.remove([id(of: contents[0])])
        #expect(try store.reader().content(of: id(of: contents[0])) == nil)
    }

    @Test func `a file that contains a volume isn't taken for one`() throws {
        let inner = try open()
        try inner.write([chunk([7, 7, 7])], at: 0)
        let volume = try Data(contentsOf: URL(filePath: folder(try files.list(".")[0])))
        let outer = [UInt8](volume.prefix(8192))
        try inner.remove([id(of: [7, 7, 7])])
        try inner.write([chunk(outer)], at: 0)
        let reader = try open().reader()
        #expect(try reader.content(of: id(of: [7, 7, 7])) == nil)
        #expect(try reader.content(of: id(of: outer)) == outer)
    }

    @Test func `a removal that is forged inside a torn chunk destroys nothing`() throws {
        let store = try open { $0.sliceByteCount = 4 << 10 }
        try store.write([chunk([7, 7, 7])], at: 0)
        let victim = ChunkRemovalRecord.Removal(
            id: id(of: [7, 7, 7]), place: ChunkLocation(volume: 1, block: 0, byteCount: 3))
        // Embed forged record headers in the content, which are valid if the chunk begins at block
        // 1 or 2.
        var content = [UInt8](repeating: 0, count: 4_096 - RecordHeader.byteCount)
        for block: UInt32 in [2, 4] {
            let place = ChunkLocation(volume: 1, block: block, byteCount: 0)
            content += ChunkRemovalRecord.make(of: [victim], at: place).withBytes {
                .init(copying: $0)
            }
        }
        #expect(try !store.beginSlices(of: chunk(content), at: 0))
        try store.write([chunk(content)], at: 0)
        #expect(try open().reader().content(of: id(of: content)) == content)
        // The block with the chunk's own header didn't reach the disk.
        var header = try #require(try store.index.place(of: id(of: content)))
        header.byteCount = 0
        try store.punch(header)
        #expect(try open().reader().content(of: victim.id) == [7, 7, 7])
    }
}

/// Tests of the deletion of unreferenced chunks.
extension ChunkStoreTests {
    private static let (first, second) = (
        [UInt8](repeating: 1, count: 5_000), [2, 2, 2] as [UInt8]
    )

    @Test func `a condemned chunk counts as missing, can be read, and is deleted by its number`()
        throws
    {
        let store = try open()
        try store.write([chunk(Self.first), chunk(Self.second)], at: 0)
        let (ids, reader) = ([id(of: Self.first), id(of: Self.second)], store.reader())
        let numbers = try store.condemn(ids + [id(of: [9])], at: 100, until: 200)
        #expect(numbers[2] == 0 && numbers[0] != numbers[1])
        #expect(store.inventory.byteCounts(of: [ids[0]], at: 150) == [nil])
        #expect(store.inventory.byteCounts(of: [ids[0]], at: 200) == [5_000], "it has ended")
        #expect(try reader.content(of: ids[0]) == Self.first)
        // The second chunk is stored again, which invalidates its condemnation.
        try store.write([chunk(Self.second)], at: 150)
        #expect(store.inventory.byteCounts(of: [ids[1]], at: 150) == [3])
        try store.delete(Array(zip(ids, numbers)), at: 160)
        #expect(try reader.content(of: ids[0]) == nil)
        #expect(try reader.content(of: ids[1]) == Self.second)
        #expect(store.digests.count == 1 && store.digests.byteCount == 3)
    }

    @Test func `the inventory follows all changes, and is the same after a start`() throws {
        let index = MemoryStore(on: InMemoryDisk())
        let store = try open(index)
        // These hashes fall into few buckets, so that each bucket has many entries.
        let contents = (0..<40_000).map { Array("\($0)".utf8) }.filter { id(of: $0).bytes[0] < 3 }
        let ids = contents.map(id)
        try store.write(contents.map(chunk), at: 0)
        try store.remove(Array(ids[..<100]))
        let numbers = try store.condemn(Array(ids[100..<300]), at: 1, until: 9)
        try store.delete(Array(zip(ids[100..<200], numbers)), at: 2)
        for inventory in [store.inventory, try open(index).inventory] {
            for (time, firstStored) in [(3, 300), (9, 200)] as [(UInt64, Int)] {
                let expected = contents.indices.map { $0 < firstStored ? nil : contents[$0].count }
                #expect(inventory.byteCounts(of: ids, at: time) == expected)
            }
        }
    }

    // MARK: Slices

    private static let large = (0..<20_000).map { UInt8(truncatingIfNeeded: $0 % 251) }

    @Test func `a chunk in slices survives a power cut, though the index has later chunks`() throws
    {
        let device = InMemoryDisk()
        let store = try open(MemoryStore(on: device)) { $0.sliceByteCount = 8 << 10 }
        #expect(try store.beginSlices(of: chunk(Self.large), at: 0))
        #expect(try store.writeSlice() == .unfinished)
        try store.write([chunk(Self.first)], at: 0)
        try store.checkpoint()
        #expect(try store.reader().content(of: id(of: Self.large)) == nil)
        #expect(try store.writeSlice() == .unfinished && store.writeSlice() == .stored)
        device.losePower { _ in 0 }
        let reader = try open(MemoryStore(on: device)).reader()
        #expect(try reader.content(of: id(of: Self.large)) == Self.large)
        #expect(try reader.content(of: id(of: Self.first)) == Self.first)
    }

    @Test func `recovery frees the space of a chunk whose slices weren't finished`() throws {
        let store = try open { $0.sliceByteCount = 8 << 10 }
        #expect(try store.beginSlices(of: chunk(Self.large), at: 0))
        #expect(try store.writeSlice() == .unfinished)
        try store.write([chunk(Self.first)], at: 0)
        #expect(try open().reader().content(of: id(of: Self.first)) == Self.first)
        let volume = try Data(contentsOf: URL(filePath: folder("00000001.volume")))
        #expect(volume.count > 20 << 10 && volume.prefix(20 << 10).allSatisfy { $0 == 0 })
    }

    @Test func `slices are abandoned if the chunk was stored and removed meanwhile`() throws {
        let store = try open { $0.sliceByteCount = 8 << 10 }
        #expect(try store.beginSlices(of: chunk(Self.large), at: 0))
        #expect(try store.writeSlice() == .unfinished)
        try store.write([chunk(Self.large)], at: 0)
        try store.remove([id(of: Self.large)])
        #expect(try store.writeSlice() == .givenUp)
        #expect(try store.beginSlices(of: chunk(Self.large), at: 0))
        while try store.writeSlice() == .unfinished {}
        #expect(try open().reader().content(of: id(of: Self.large)) == Self.large)
    }

    @Test func `a chunk is read in slices`() throws {
        let store = try open { $0.sliceByteCount = 8 << 10 }
        try store.write([chunk(Self.large), chunk(Self.first)], at: 0)
        let reader = store.reader()
        let reading = try #require(
            try reader.begin(id(of: Self.large), evenIfDeleted: false) {
                AlignedBuffer(capacity: 2 * $0)
            })
        #expect((0..<3).map { _ in reader.readSlice(of: reading) } == [true, true, false])
        #expect(try reader.finish(reading)?.matchesHash == true)
    }

    @Test func `the bytes of a deleted chunk are kept until they are purged`() throws {
        let index = MemoryStore(on: InMemoryDisk())
        let store = try open(index)
        try store.write([chunk(Self.first)], at: 0)
        let id = id(of: Self.first)
        try store.delete([(id, store.condemn([id], at: 1, until: 9)[0])], at: 2)
        let kept = try store.reader().read(id, evenIfDeleted: true) { AlignedBuffer(capacity: $0) }
        #expect(kept != nil)
        #expect(try store.deleted(before: 2) == [] && store.deleted(before: 3) == [id])
        try store.purge([id])
        #expect(try store.deletedTotals().count == 0)
        let gone = try store.reader().read(id, evenIfDeleted: true) { AlignedBuffer(capacity: $0) }
        #expect(gone == nil)
        // Rebuilding the index doesn't bring the chunk back either.
        #expect(try open().reader().content(of: id) == nil)
    }

    @Test func `the chunks of a missing volume are no longer stored`() throws {
        let index = MemoryStore(on: InMemoryDisk())
        let store = try open(index)
        try store.write([chunk(Self.first)], at: 0)
        try store.checkpoint()
        try files.remove(try #require(try files.list(".").first))
        let empty = try open(index)
        #expect(empty.digests == PartitionDigests())
        #expect(try empty.reader().content(of: id(of: Self.first)) == nil)
        try empty.write([chunk(Self.first)], at: 0)
        #expect(try empty.reader().content(of: id(of: Self.first)) == Self.first)
    }

    /// A store whose first chunk is deleted and kept, and whose second chunk is stored.
    private func storeWithDeletedChunk(_ index: any Store) throws -> ChunkStore {
        let store = try open(index)
        try store.write([chunk(Self.first), chunk(Self.second)], at: 0)
        let id = id(of: Self.first)
        try store.delete([(id, store.condemn([id], at: 1, until: 9)[0])], at: 2)
        return store
    }

    @Test func `chunks of a volume that was away come back, and deleted ones stay deleted`() throws
    {
        let index = MemoryStore(on: InMemoryDisk())
        _ = try storeWithDeletedChunk(index)
        let name = try #require(try files.list(".").first)
        try files.rename(name, to: "away")
        try open(index).write([chunk([3])], at: 3)
        try files.rename("away", to: name)
        let store = try open(index)
        #expect(try store.reader().content(of: id(of: Self.first)) == nil)
        try store.write([chunk(Self.first)], at: 4)
        try store.purge([id(of: Self.first)])
        for content in [Self.first, Self.second, [3]] {
            #expect(try store.reader().content(of: id(of: content)) == content)
        }
    }

    @Test func `purging a chunk of a lost volume damages no new chunk`() throws {
        let index = MemoryStore(on: InMemoryDisk())
        _ = try storeWithDeletedChunk(index)
        try files.remove(try #require(try files.list(".").first))
        _ = try open(index)
        let store = try open(index)
        try store.write([chunk([3])], at: 3)
        try store.purge([id(of: Self.first)])
        #expect(try store.reader().content(of: id(of: [3])) == [3])
    }

    @Test func `a damaged replica is replaced when the chunk is written again`() throws {
        let store = try open()
        try store.write([chunk(Self.first)], at: 0)
        try damageVolume { $0[200] = 77 }
        #expect(throws: ChunkError.self) { try store.reader().content(of: id(of: Self.first)) }
        try store.write([chunk(Self.first)], at: 0)
        #expect(try store.reader().content(of: id(of: Self.first)) == Self.first)
    }
}
