package import Schema

// Order-preserving encodings for the components of a key.

extension [UInt8] {
    package init(fixed number: UInt64) {
        self = []
        append(fixed: number)
    }

    /// Appends the number as eight bytes, big-endian.
    package mutating func append(fixed number: UInt64) {
        for shift in stride(from: 56 as UInt64, through: 0, by: -8) {
            append(UInt8(truncatingIfNeeded: number >> shift))
        }
    }

    /// Appends a length byte, then the number in as few big-endian bytes as possible.
    package mutating func append(ordered number: UInt64) {
        let byteCount = (64 - number.leadingZeroBitCount + 7) / 8
        append(UInt8(byteCount))
        for place in stride(from: byteCount - 1, through: 0, by: -1) {
            append(UInt8(truncatingIfNeeded: number >> (8 * UInt64(place))))
        }
    }

    package init<let byteCount: Int>(_ bytes: FixedBytes<byteCount>) {
        self = bytes.array
    }
}

/// Decodes the components of a key. The methods return nil if the key is malformed.
package struct KeyReader {
    private var rest: ArraySlice<UInt8>

    package init(_ bytes: ArraySlice<UInt8>) {
        rest = bytes
    }

    package var isAtEnd: Bool { rest.isEmpty }

    package mutating func byte() -> UInt8? { rest.popFirst() }

    package mutating func fixed() -> UInt64? { number(byteCount: 8) }

    package mutating func ordered() -> UInt64? {
        guard let byteCount = rest.popFirst(), byteCount <= 8 else { return nil }
        return number(byteCount: Int(byteCount))
    }

    package mutating func bytes(_ count: Int) -> ArraySlice<UInt8>? {
        guard rest.count >= count else { return nil }
        defer { rest = rest.dropFirst(count) }
        return rest.prefix(count)
    }

    /// All remaining bytes.
    package mutating func remainder() -> ArraySlice<UInt8> {
        defer { rest = [] }
        return rest
    }

    private mutating func number(byteCount: Int) -> UInt64? {
        bytes(byteCount)?.reduce(0) { $0 << 8 | UInt64($1) }
    }
}
