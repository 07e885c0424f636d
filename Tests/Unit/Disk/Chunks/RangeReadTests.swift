@testable import Chunks
import Crypto
import Foundation  // Files, to damage them.
import KeyValue
import Platform
import RandomDraws
import TestSupport
import Testing
import World

@Suite struct RangeReadTests {
    private let folder: ScratchFolder

    init() throws { folder = try ScratchFolder() }

    /// Opens the store with an empty index, which it rebuilds from the volumes.
    private func open() throws -> ChunkStore {
        var settings = ChunkStore.Settings()
        (settings.reservedByteCount, settings.preallocationByteCount) = (0, 1 << 20)
        return try ChunkStore(
            files: OSFileSystem(root: folder.path), index: MemoryStore(on: InMemoryDisk()), settings
        )
    }

    private func content(_ byteCount: Int) -> [UInt8] {
        var random = SeededRandom(seed: UInt64(byteCount))
        return random.bytes(byteCount)
    }

    private func read(_ range: Range<Int>, of id: Digest, in store: ChunkStore) -> [UInt8]? {
        store.reader().read(range, of: id) { AlignedBuffer(capacity: $0) }.map { found in
            found.buffer.withBytes { [UInt8](copying: $0.extracting(found.range)) }
        }
    }

    @Test(arguments: [4_097, 8_120, 8_192, 65_536, 65_537, 300_000])
    func `every range of a chunk has the right bytes`(byteCount: Int) throws {
        let (store, bytes) = (try open(), content(byteCount))
        if try store.beginSlices(of: chunk(bytes), at: 0) {
            while try store.writeSlice() == .unfinished {}
        } else {
            try store.write([chunk([1]), chunk(bytes)], at: 0)
        }
        let edges = [0, 1, 4_023, 4_024, 4_095, 4_096, 16_384, 16_385, byteCount - 1, byteCount]
        for start in edges {
            for end in edges where start < end && end <= byteCount {
                let isRight =
                    read(start..<end, of: id(of: bytes), in: store) == Array(bytes[start..<end])
                #expect(isRight, "\(start..<end)")
            }
        }
        #expect(read(1..<byteCount + 1, of: id(of: bytes), in: store) == nil)
    }

    @Test func `a damaged block is never served, and the other blocks still are`() throws {
        let (store, bytes) = (try open(), content(100_000))
        try store.write([chunk(bytes)], at: 0)
        let volume = try FileHandle(forUpdating: URL(filePath: folder(Volume.name(1))))
        try volume.seek(toOffset: UInt64(RecordHeader.byteCount + 20_000))
        try volume.write(contentsOf: [bytes[20_000] ^ 1])
        try volume.synchronize()
        for range in [20_000..<20_001, 0..<50_000, 32_767..<32_769] {
            #expect(read(range, of: id(of: bytes), in: store) == nil)
        }
        #expect(
            read(32_768..<32_770, of: id(of: bytes), in: store) == Array(bytes[32_768..<32_770]))
        try volume.truncate(atOffset: 40_960)
        #expect(read(40_000..<40_001, of: id(of: bytes), in: store) == nil)
    }

    @Test func `a chunk without block checksums gets them after it was read whole`() throws {
        let bytes = content(100_000)
        try open().write([chunk(bytes)], at: 0)
        let store = try open()
        #expect(read(5..<9, of: id(of: bytes), in: store) == nil)
        let whole = try store.reader().read(id(of: bytes)) { AlignedBuffer(capacity: $0) }
        try store.restoreBlockChecksums(of: #require(whole))
        #expect(read(5..<9, of: id(of: bytes), in: store) == Array(bytes[5..<9]))
    }

    @Test func `block checksums leave the index with their chunk`() throws {
        let (store, removed, deleted) = (try open(), content(10_000), content(20_000))
        try store.write([chunk(removed), chunk(deleted)], at: 0)
        let ids = [id(of: removed), id(of: deleted)]
        let places = try ids.map { try #require(try store.index.place(of: $0)) }
        try store.remove([ids[0]])
        let numbers = try store.condemn([ids[1]], at: 1, until: 9)
        try store.delete([(ids[1], numbers[0])], at: 2)
        try store.restoreBlockChecksums(of: chunk(removed))
        for (id, place) in zip(ids, places) {
            #expect(try store.index.blockChecksums(of: id, byteCount: Int(place.byteCount)) == nil)
        }
    }
}
