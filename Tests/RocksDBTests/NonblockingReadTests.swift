import KeyValue
import RocksDB
import TestSupport
import Testing

@Suite struct NonblockingReadTests {
    @Test func `unflushed rows are read without blocking, even empty ones`() throws {
        try withFolder { folder in
            let store = try RocksStore(in: folder)
            var batch = WriteBatch()
            batch.put([1], [7])
            batch.put([2], [])
            try store.write(batch)
            #expect(try store.nonblocking.read([1]) == [7])
            #expect(try store.nonblocking.read([2]) == [])
            #expect(try store.nonblocking.read([3]) == nil)
            #expect(try store.nonblocking.pairs() == store.pairs())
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
                // A scan must not end quietly at a file that isn't cached.
                guard key != keys.last else { break }
                #expect(throws: StoreError.wouldBlock) { try store.nonblocking.pairs() }
                #expect(throws: StoreError.wouldBlock) {
                    try store.nonblocking.pairs(descending: true)
                }
            }
            #expect(try store.nonblocking.pairs().map(\.key) == keys)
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
