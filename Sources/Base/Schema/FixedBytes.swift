/// A fixed number of bytes, stored inline. Used for IDs, digests and tokens.
package struct FixedBytes<let byteCount: Int>: Hashable, Sendable {
    package let bytes: [byteCount of UInt8]

    package init(bytes: [byteCount of UInt8]) {
        self.bytes = bytes
    }

    package init(_ byte: (Int) -> UInt8) {
        bytes = .init(byte)
    }

    /// The array must have exactly `byteCount` bytes.
    package init(array: [UInt8]) {
        precondition(array.count == Self.byteCount, "the array has the wrong length")
        bytes = unsafe array.span.bytes.unsafeLoadUnaligned(as: [byteCount of UInt8].self)
    }

    /// Returns nil unless there are exactly `byteCount` bytes.
    package init?(_ bytes: RawSpan) {
        guard bytes.byteCount == Self.byteCount else { return nil }
        self.bytes = unsafe bytes.unsafeLoadUnaligned(as: [byteCount of UInt8].self)
    }

    package subscript(index: Int) -> UInt8 { bytes[index] }

    package var array: [UInt8] {
        unsafe bytes.span.withUnsafeBufferPointer { unsafe Array($0) }
    }

    package func withBytes<Result>(_ body: (RawSpan) -> Result) -> Result {
        unsafe body(bytes.span.bytes)
    }

    package static func == (left: Self, right: Self) -> Bool {
        let (left, right) = (left.bytes, right.bytes)
        let (one, other) = (left.span, right.span)
        for index in one.indices where one[index] != other[index] { return false }
        return true
    }

    package func hash(into hasher: inout Hasher) {
        unsafe bytes.span.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
    }
}

extension FixedBytes: CustomStringConvertible {
    /// The bytes in lower-case hexadecimal.
    package var description: String {
        (0..<Self.byteCount).reduce(into: "") { text, index in
            if bytes[index] < 16 { text += "0" }
            text += String(bytes[index], radix: 16)
        }
    }
}
