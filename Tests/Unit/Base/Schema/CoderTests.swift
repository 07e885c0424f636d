import AllocationCounter
import Schema
import Testing

@Suite struct CoderTests {
    @Test(arguments: 0..<200 as Range<UInt64>)
    func `a message round-trips`(seed: UInt64) throws {
        func comesBack<S: Sample>(_ type: S.Type) throws {
            var seeded = Seeded(seed)
            let message = S.random(&seeded)
            #expect(try decode(type, encode(message)) == message)
        }
        for sample in samples { try comesBack(sample) }
    }

    @Test(arguments: 0..<50 as Range<UInt64>)
    func `the same value gives the same bytes, whatever the coder did before`(seed: UInt64) throws {
        func isDeterministic<S: Sample>(_ type: S.Type) throws {
            var seeded = Seeded(seed)
            let message = S.random(&seeded)
            var used = Coder()
            var buffer: [UInt8] = []
            for sample in samples { try used.encode(sample.fixed, into: &buffer) }
            let start = buffer.count
            try used.encode(message, into: &buffer)
            #expect(try Array(buffer[start...]) == encode(message))
            // Decoding and encoding again gives the same bytes.
            #expect(try encode(decode(type, encode(message))) == encode(message))
        }
        for sample in samples { try isDeterministic(sample) }
    }

    @Test func `encoding appends, and leaves the buffer alone when it fails`() throws {
        var coder = Coder()
        var buffer: [UInt8] = [1, 2, 3]
        try coder.encode(Detail.fixed, into: &buffer)
        #expect(try buffer == [1, 2, 3] + encode(Detail.fixed))
        let before = buffer
        let tooLong = Detail(name: String(repeating: "x", count: 65), value: "")
        #expect(throws: SchemaError.tooLong(field: "Detail.name", byteCount: 65, max: 64)) {
            try coder.encode(tooLong, into: &buffer)
        }
        #expect(buffer == before)
    }

    @Test(.enabled(if: countsAllocations, "a sanitizer has its own allocator"))
    func `encoding into a buffer with enough capacity allocates nothing`() throws {
        var coder = Coder()
        var buffer: [UInt8] = []
        buffer.reserveCapacity(1024)
        let entry = LogEntry.fixed
        func once() throws(SchemaError) {
            buffer.removeAll(keepingCapacity: true)
            try coder.encode(entry, into: &buffer)
        }
        for _ in 0..<10 { try once() }
        let before = allocation_count()
        for _ in 0..<1000 { try once() }
        #expect(allocation_count() - before == 0)
    }

    @Test(.enabled(if: countsAllocations, "a sanitizer has its own allocator"))
    func `decoding allocates once for each array and long text`() throws {
        var coder = Coder()
        let bytes = try encode(LogEntry.fixed)  // one array: the payload
        for _ in 0..<10 { _ = try unsafe coder.decode(LogEntry.self, from: bytes.span.bytes) }
        let before = allocation_count()
        for _ in 0..<1000 { _ = try unsafe coder.decode(LogEntry.self, from: bytes.span.bytes) }
        #expect(allocation_count() - before == 1000)
    }
}

private let countsAllocations = {
    let before = allocation_count()
    let array = Array(repeating: UInt8(before & 1), count: 4096)
    return array.count == 4096 && allocation_count() != before
}()
