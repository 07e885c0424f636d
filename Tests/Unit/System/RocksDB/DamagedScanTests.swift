import Foundation
import KeyValue
import RandomDraws
import RocksDB
import TestSupport
import Testing

/// RocksDB 7.8 loses the error of a scan that enters a damaged file.
@Suite struct DamagedScanTests {
    /// Makes one level with a file for each of the keys 0 to 4, and damages the row of key 2.
    private func makeDamagedStore(in folder: String) throws -> RocksStore {
        do {
            let store = try RocksStore(in: folder)
            for key in (0..<5 as Range<UInt8>).map({ [$0] }) {
                try store.load { loader throws(StoreError) in
                    try unsafe loader.add(key.span.bytes, key.span.bytes)
                }
            }
        }
        let names = try FileManager.default.contentsOfDirectory(atPath: folder)
        let name = names.filter { $0.hasSuffix(".sst") }.sorted()[2]
        let file = try #require(FileHandle(forWritingAtPath: folder + "/" + name))
        try file.write(contentsOf: Data("XXXX".utf8))
        try file.close()
        return try RocksStore(in: folder)
    }

    @Test(arguments: [false, true])
    func `a scan that enters a damaged file throws`(descending: Bool) throws {
        try withFolder { folder in
            let store = try makeDamagedStore(in: folder)
            for reader in [store, store.snapshot()] as [any StoreReader] {
                var keys: [[UInt8]] = []
                let error = #expect(throws: StoreError.self) {
                    try reader.scan(KeyRange(from: [], to: [9]), descending: descending) { key, _ in
                        keys.append([UInt8](copying: key))
                        return true
                    }
                }
                #expect(error?.kind == .corrupt)
                #expect((descending ? [[4], [3]] : [[0], [1]]).starts(with: keys))
            }
            #expect(throws: StoreError.wouldBlock) {
                try store.nonblocking.pairs(descending: descending)
            }
        }
    }

    @Test(arguments: [false, true])
    func `a seek that passes deleted rows into a damaged file throws`(descending: Bool) throws {
        try withFolder { folder in
            let store = try makeDamagedStore(in: folder)
            var batch = WriteBatch()
            for key in [0, 1, 3, 4] as [UInt8] { batch.remove([key]) }
            try store.write(batch)
            let range = KeyRange(from: [], to: [9])
            let error = #expect(throws: StoreError.self) {
                try store.scan(range, descending: descending) { _, _ in false }
            }
            #expect(error?.kind == .corrupt)
        }
    }

    @Test func `a bulk load whose first block is damaged throws`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            var draws = SeededRandom(seed: 1)
            let value = (0..<100_000).map { _ in UInt8(draws.below(256)) }
            let error = #expect(throws: StoreError.self) {
                try store.load { loader throws(StoreError) in
                    // These rows exceed the writer's buffer, so the first block is in the file.
                    for key in (0..<40 as Range<UInt8>).map({ [$0] }) {
                        try unsafe loader.add(key.span.bytes, value.span.bytes)
                    }
                    let file = FileHandle(forWritingAtPath: folder + "/loading.sst")
                    try? file?.write(contentsOf: Data("XXXX".utf8))
                }
            }
            #expect(error?.kind == .corrupt)
        }
    }

    /// A careful scan is slower. RocksDB opens only 16 files at the start, and the scan the others.
    @Test func `a scan of healthy files doesn't become careful`() throws {
        try withFolder { folder in
            do {
                let store = try RocksStore(in: folder)
                for first in 0..<24 as Range<UInt8> {
                    let value = [UInt8](repeating: first, count: 500)
                    try store.load { loader throws(StoreError) in
                        for key in (0..<200 as Range<UInt8>).map({ [first, $0] }) {
                            try unsafe loader.add(key.span.bytes, value.span.bytes)
                        }
                    }
                }
            }
            var family = ColumnFamilyOptions()
            family.prefix = .capped(byteCount: RocksStore.prefixByteCount)
            let database = try Database(at: folder, families: [family])
            var iterator = database.iterator(in: database.family())
            let keys = try iterator.keysToEnd(from: iterator.seekToFirst())
            let isCareful = iterator.isCareful
            #expect(keys.count == 24 * 200 && !isCareful)
        }
    }

    @Test func `a scan after a failure omits deleted ranges and later writes`() throws {
        try withFolder { folder in
            _ = try makeDamagedStore(in: folder)
            let database = try Database(at: folder)
            try database.put(["a", "b", "c", "d", "e"].map { ($0, $0) })
            var batch = database.batch()
            batch.delete("b"..<"d", in: database.family())
            batch.put("c", "again", in: database.family())
            try database.write(&batch)
            var iterator = database.iterator(in: database.family())
            batch.delete("d", in: database.family())
            batch.put("b", "later", in: database.family())
            try database.write(&batch)
            #expect(throws: StoreError.self) {
                try iterator.keysToEnd(from: iterator.seekToFirst())
            }
            let isAtEntry = try "a".withSpan { try iterator.seek(to: $0) }
            let keys = try iterator.keysToEnd(from: isAtEntry)
            #expect(keys == ["a", "c", "d", "e"])
            _ = try "b".withSpan { try iterator.seek(toLastUpTo: $0) }
            let key = iterator.key
            #expect(key == "a")
        }
    }
}
