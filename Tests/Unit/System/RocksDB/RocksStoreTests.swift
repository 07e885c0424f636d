import Foundation
import KeyValue
import RandomDraws
import RocksDB
import TestSupport
import Testing

@Suite struct RocksStoreTests {
    static func put(_ byte: UInt8, in store: any Store) throws {
        var batch = WriteBatch()
        batch.put([byte], [byte])
        batch.put([byte, 0], [byte])
        try store.write(batch)
    }

    @Test func `a crash keeps the flushed batches and a prefix of the later batches`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            for byte in 0..<5 as Range<UInt8> {
                try Self.put(byte, in: store)
                if byte == 1 { try store.flush() }
            }
            try copyAsAfterCrash(folder + "/store", to: folder + "/copy")
            let pairs = try RocksStore(in: folder + "/copy").pairs()
            #expect(pairs.count >= 4 && pairs.count % 2 == 0)
            #expect(pairs.prefix(4).map(\.key) == [[0], [0, 0], [1], [1, 0]])
        }
    }

    @Test func `a store that is flushed after writes keeps no filter of unflushed changes`() throws
    {
        var byteCounts: [Double] = []
        for isFlushed in [false, true] {
            try withFolder { folder in
                var settings = RocksStore.Settings()
                settings.isFlushedAfterWrites = isFlushed
                let store = try RocksStore(in: folder + "/store", settings)
                try Self.put(1, in: store)
                #expect(try store.read([1]) == [1] && store.read([2]) == nil)
                byteCounts.append(store.figures()["rocksdb.cur-size-all-mem-tables"] ?? 0)
            }
        }
        #expect(byteCounts[0] - byteCounts[1] > 1_000_000)
    }

    @Test func `a bulk load survives a crash, and so do all earlier writes`()
        throws
    {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            try Self.put(1, in: store)
            try store.load { loader throws(StoreError) in
                let pair: [UInt8] = [7]
                try unsafe loader.add(pair.span.bytes, pair.span.bytes)
            }
            try copyAsAfterCrash(folder + "/store", to: folder + "/copy")
            #expect(
                try RocksStore(in: folder + "/copy").pairs().map(\.key) == [[1], [1, 0], [7]])
        }
    }

    /// If a log line fails on a full disk, RocksDB aborts the process at the next line.
    @Test func `RocksDB's own log stays empty`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            try Self.put(1, in: store)
            try store.flush()
            try store.load { loader throws(StoreError) in
                let pair: [UInt8] = [7]
                try unsafe loader.add(pair.span.bytes, pair.span.bytes)
            }
            let log = try FileManager.default.attributesOfItem(atPath: folder + "/LOG")
            #expect(log[.size] as? Int == 0)
        }
    }

    @Test func `a load that fails leaves nothing, and the next one works`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            #expect(throws: StoreError(.failed, "given up")) {
                try store.load { loader throws(StoreError) in
                    let pair: [UInt8] = [7]
                    try unsafe loader.add(pair.span.bytes, pair.span.bytes)
                    throw StoreError(.failed, "given up")
                }
            }
            #expect(!FileManager.default.fileExists(atPath: folder + "/store/loading.sst"))
            try store.load { loader throws(StoreError) in
                let pair: [UInt8] = [8]
                try unsafe loader.add(pair.span.bytes, pair.span.bytes)
            }
            #expect(try store.pairs().map(\.key) == [[8]])
        }
    }

    @Test func `a checkpoint is a store of its own`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            try Self.put(1, in: store)
            try store.checkpoint(to: folder + "/copy")
            try Self.put(2, in: store)
            #expect(try RocksStore(in: folder + "/copy").pairs().count == 2)
        }
    }

    @Test func `damaged bytes are reported, not returned`() throws {
        try withFolder { folder in
            do {
                let store = try RocksStore(in: folder + "/store")
                for byte in 0..<100 as Range<UInt8> { try Self.put(byte, in: store) }
                try store.flush()
            }
            let file = try #require(
                FileManager.default.contentsOfDirectory(atPath: folder + "/store")
                    .first { $0.hasSuffix(".sst") })
            let path = folder + "/store/" + file
            var bytes = try Data(contentsOf: URL(filePath: path))
            bytes[20] ^= 1
            try bytes.write(to: URL(filePath: path))
            let error = #expect(throws: StoreError.self) {
                _ = try RocksStore(in: folder + "/store").pairs()
            }
            #expect(error?.kind == .corrupt)
        }
    }

    @Test func `opening a store twice fails`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            let error = #expect(throws: StoreError.self) {
                _ = try RocksStore(in: folder + "/store")
            }
            #expect(error?.reason.contains("stop the other process") == true)
            try Self.put(1, in: store)
        }
    }

    @Test func `a write after a large one repeats none of its changes`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            let key: [UInt8] = [1]
            var batch = WriteBatch()
            unsafe batch.put(key.span.bytes, sharing: [UInt8](repeating: 7, count: 4 << 20))
            batch.put([2], [2])
            unsafe batch.put(key.span.bytes, sharing: [8, 9])
            #expect(batch.byteCount == (4 << 20) + 6)
            try store.write(batch)
            try Self.put(3, in: store)
            #expect(try store.pairs().map(\.value) == [[8, 9], [2], [3], [3]])
        }
    }

    @Test func `blob files are copied only while they have garbage`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            func write(_ keys: Range<UInt8>) throws {
                var batch = WriteBatch()
                for key in keys { batch.put([key], [UInt8](repeating: key, count: 4_000)) }
                try store.write(batch)
                try store.flush()
            }
            func isCollecting() throws -> Bool {
                let names = try FileManager.default.contentsOfDirectory(atPath: folder)
                let name = try #require(names.filter { $0.hasPrefix("OPTIONS-") }.max())
                return try String(contentsOfFile: folder + "/" + name, encoding: .utf8)
                    .contains("enable_blob_garbage_collection=true")
            }
            try write(0..<20)
            #expect(try !isCollecting())
            // Half of the first file becomes garbage, which a compaction has to discover.
            try write(0..<10)
            store.compact()
            try store.flush()
            #expect(try isCollecting())
            try write(0..<20)
            store.compact()
            try store.flush()
            #expect(try !isCollecting())
        }
    }

    @Test func `reports its size`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder + "/store")
            var batch = WriteBatch()
            var draws = SeededRandom(seed: 1)
            for number in 0..<4000 { batch.put(Array("\(number)".utf8), draws.bytes(100)) }
            try store.write(batch)
            try store.flush()
            let byteCount = try store.approximateByteCount(of: .all)
            #expect(byteCount > 300_000 && byteCount < 800_000, "\(byteCount)")
            let figures = store.figures()
            #expect(figures["rocksdb.estimate-num-keys"] == 4000)
            #expect(figures["rocksdb.background-errors"] == 0)
        }
    }
}
