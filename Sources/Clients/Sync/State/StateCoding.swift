internal import Chunking
internal import Crypto
internal import World

/// A value that the engine keeps in its state. Fields follow each other without tags, so a layout
/// may only grow at the end of a row or behind a flag. Any other change needs a new format.
protocol StateValue {
    init(from reader: inout StateReader) throws
    func write(to writer: inout StateWriter)
}

extension StateValue {
    init(decoding bytes: [UInt8]) throws {
        var reader = StateReader(bytes: bytes)
        try self.init(from: &reader)
        guard reader.remainingCount == 0 else { throw StateError.malformed }
    }

    var encoded: [UInt8] {
        var writer = StateWriter()
        writer.bytes.reserveCapacity(128)
        write(to: &writer)
        return writer.bytes
    }
}

extension StateError {
    static let malformed = StateError(isDamaged: true, "the sync state has a malformed row")
}

struct StateWriter {
    var bytes: [UInt8] = []

    mutating func put(_ value: some StateValue) { value.write(to: &self) }

    /// Writes seven bits per byte, the lowest first.
    mutating func put(number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(rest))
    }

    mutating func put(bytes more: some Collection<UInt8>) {
        put(number: UInt64(more.count))
        bytes += more
    }
}

struct StateReader {
    let bytes: [UInt8]
    var offset = 0

    var remainingCount: Int { bytes.count - offset }

    mutating func take<Value: StateValue>() throws -> Value { try Value(from: &self) }

    mutating func takeNumber<Number: FixedWidthInteger>() throws -> Number {
        var number: UInt64 = 0
        var shift: UInt64 = 0
        while offset < bytes.count, shift < 64 {
            let byte = bytes[offset]
            offset += 1
            number |= UInt64(byte & 0x7f) << shift
            shift += 7
            guard byte < 0x80 else { continue }
            guard let exact = Number(exactly: number) else { break }
            return exact
        }
        throw StateError.malformed
    }

    mutating func takeBytes(count: Int? = nil) throws -> ArraySlice<UInt8> {
        let count = try count ?? takeNumber()
        guard count <= remainingCount else { throw StateError.malformed }
        offset += count
        return bytes[(offset - count)..<offset]
    }

    mutating func takeCase<Case: RawRepresentable<UInt8>>() throws -> Case {
        guard let value = Case(rawValue: try takeNumber()) else { throw StateError.malformed }
        return value
    }
}

extension [UInt8] {
    init(row: RawSpan) { self = unsafe row.withUnsafeBytes { unsafe Array($0) } }
}

extension Optional: StateValue where Wrapped: StateValue {
    init(from reader: inout StateReader) throws {
        self = try reader.takeNumber() == 0 ? nil : Wrapped(from: &reader)
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: self == nil ? 0 : 1)
        if let self { writer.put(self) }
    }
}

extension Array: StateValue where Element: StateValue {
    init(from reader: inout StateReader) throws {
        let count: Int = try reader.takeNumber()
        guard count <= reader.remainingCount else { throw StateError.malformed }
        self = try (0..<count).map { _ in try Element(from: &reader) }
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: UInt64(count))
        for element in self { writer.put(element) }
    }
}

extension String: StateValue {
    init(from reader: inout StateReader) throws {
        self.init(decoding: try reader.takeBytes(), as: UTF8.self)
    }

    func write(to writer: inout StateWriter) { writer.put(bytes: utf8) }
}

extension WallTime: StateValue {
    static let zero = WallTime(nanosecondsSince1970: 0)

    init(from reader: inout StateReader) throws {
        self.init(nanosecondsSince1970: Int64(bitPattern: try reader.takeNumber()))
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: UInt64(bitPattern: nanosecondsSince1970))
    }

    /// Whether this time is more than `duration` after `other`. It never overflows.
    func isLater(than other: WallTime, by duration: Duration) -> Bool {
        Int128(nanosecondsSince1970) - Int128(other.nanosecondsSince1970)
            > Int128(duration.nanoseconds)
    }
}

extension Digest: StateValue {
    init(from reader: inout StateReader) throws {
        let bytes = try reader.takeBytes(count: Self.byteCount)
        self.init(bytes: .init { bytes[bytes.startIndex + $0] })
    }

    func write(to writer: inout StateWriter) { append(to: &writer.bytes) }
}

extension ChunkInfo: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(hash: reader.take(), byteCount: reader.takeNumber())
    }

    func write(to writer: inout StateWriter) {
        writer.put(hash)
        writer.put(number: UInt64(byteCount))
    }
}
