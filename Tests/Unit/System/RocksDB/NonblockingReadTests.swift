import KeyValue
import RandomDraws
import RocksDB
import TestSupport
import Testing

@Suite struct NonblockingReadTests {
    @Test func `unflushed rows are read without blocking`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            var batch = WriteBatch()
            batch.put([1], [7])
            try store.write(batch)
            #expect(try store.nonblocking.read([1]) == [7])
            #expect(try store.nonblocking.read([3]) == nil)
        }
    }

    /// RocksDB opens only 16 files at the start. It reports an empty value for keys in the others.
    @Test func `a row on disk would block until it is cached, and never looks empty or absent`()
        throws
    {
        try withFolder { folder in
            let keys = (0..<24 as Range<UInt8>).map { [$0] }
            do {
                let store = try RocksStore(in: folder)
                for key in keys {
                    try store.load { loader throws(StoreError) in
                        try unsafe loader.add(key.span.bytes, key.span.bytes)
                    }
                }
            }
            let store = try RocksStore(in: folder)
            #expect(throws: StoreError.wouldBlock) { try store.nonblocking.pairs() }
            for key in keys {
                #expect(throws: StoreError.wouldBlock) { try store.nonblocking.read(key) }
                #expect(try store.read(key) == key)
                #expect(try store.nonblocking.read(key) == key)
                guard key != keys.last else { break }
                // A scan must not end quietly at a file that isn't cached.
                #expect(throws: StoreError.wouldBlock) { try store.nonblocking.pairs() }
                #expect(throws: StoreError.wouldBlock) {
                    try store.nonblocking.pairs(descending: true)
                }
            }
            #expect(try store.pairs().count == keys.count)
            #expect(try store.nonblocking.pairs().count == keys.count)
            #expect(try store.nonblocking.pairs(descending: true).count == keys.count)
        }
    }

    /// The cache is so small that filters, indexes and rows are each missing at times.
    @Test func `a nonblocking read never returns an older value, or misses a row`() throws {
        try withFolder { folder in
            var settings = RocksStore.Settings()
            settings.byteCountCached = 128 << 10
            let store = try RocksStore(in: folder, settings)
            let count: UInt64 = 20_000
            for step in [1, 3] as [UInt8] {
                var batch = WriteBatch()
                for number in stride(from: 0, to: count, by: Int(step)) {
                    batch.put([UInt8](fixed: number), Array(repeating: step, count: 500))
                }
                try store.write(batch)
                try store.flush()
            }
            var draws = SeededRandom(seed: 1)
            var counts = (answered: 0, blocked: 0)
            for _ in 0..<1_000 {
                let near = UInt64(draws.below(Int(count) - 50))
                _ = try store.read([UInt8](fixed: near))
                for number in [near + UInt64(draws.below(50)), UInt64(draws.below(Int(count)))] {
                    do throws(StoreError) {
                        let value = try store.nonblocking.read([UInt8](fixed: number))
                        #expect(value?.first == (number % 3 == 0 ? 3 : 1))
                        counts.answered += 1
                    } catch {
                        #expect(error == .wouldBlock)
                        counts.blocked += 1
                    }
                }
            }
            #expect(counts.answered > 0 && counts.blocked > 0)
        }
    }

    @Test func `a scan that passes many deleted rows would block`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            var batch = WriteBatch()
            for number in 0..<2_000 as Range<UInt64> { batch.remove([UInt8](fixed: number)) }
            try store.write(batch)
            #expect(throws: StoreError.wouldBlock) { try store.nonblocking.pairs() }
        }
    }

    @Test func `a value in a blob file would block`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            let value = [UInt8](repeating: 7, count: 10_000)
            var batch = WriteBatch()
            batch.put([1], value)
            try store.write(batch)
            try store.flush()
            #expect(try store.read([1]) == value)
            #expect(throws: StoreError.wouldBlock) { try store.nonblocking.read([1]) }
            #expect(throws: StoreError.wouldBlock) { try store.nonblocking.pairs() }
        }
    }
}
