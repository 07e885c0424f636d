import KeyValue
import Synchronization
import Testing

@Suite struct MemoryDeviceTests {
    static func put(_ byte: UInt8, in store: any Store) throws {
        var batch = WriteBatch()
        batch.put([byte], [byte])
        batch.put([byte, 0], [byte])
        try store.write(batch)
    }

    @Test func `a power cut keeps the flushed batches and a prefix of the later batches`()
        throws
    {
        var seen: Set<Int> = []
        for kept in 0..<4 {
            let device = InMemoryDisk()
            let store = MemoryStore(on: device)
            for byte in 0..<5 as Range<UInt8> {
                try Self.put(byte, in: store)
                if byte == 1 { try store.flush() }
            }
            device.losePower { count in
                #expect(count == 4)
                return kept
            }
            let pairs = try MemoryStore(on: device).pairs()
            #expect(pairs.map(\.key) == (0..<UInt8(2 + kept)).flatMap { [[$0], [$0, 0]] })
            seen.insert(pairs.count)
        }
        #expect(seen == [4, 6, 8, 10])
    }

    @Test func `a flush that completes after the power cut has no effect`() throws {
        final class Box: Sendable { let time = Atomic<UInt64>(0) }
        let box = Box()
        var conditions = InMemoryDisk.SimulationHooks()
        conditions.time = { box.time.load(ordering: .relaxed) }
        conditions.earliestPowerCutTime = { 0 }
        conditions.flush = { () throws(StoreError) in
            _ = box.time.add(100, ordering: .relaxed)
        }
        for (cut, least) in [(99 as UInt64, 0), (100, 2)] {
            box.time.store(0, ordering: .relaxed)
            let device = InMemoryDisk(conditions)
            let store = MemoryStore(on: device)
            try Self.put(1, in: store)
            try store.flush()
            // This batch is written after both power cut times.
            try Self.put(2, in: store)
            try store.flush()
            device.losePower(at: cut) { _ in 0 }
            #expect(try MemoryStore(on: device).pairs().count == least, "cut at \(cut)")
        }
    }

    @Test func `a refused write changes nothing`() throws {
        var conditions = InMemoryDisk.SimulationHooks()
        conditions.write = { () throws(StoreError) in throw StoreError(.full, "no space") }
        let store = MemoryStore(on: InMemoryDisk(conditions))
        #expect(throws: StoreError(.full, "no space")) { try Self.put(1, in: store) }
        #expect(try store.pairs().isEmpty)
    }
}
