/// An MD5 or SHA-1 digest. It is stored inline, so copies don't allocate.
package struct ShortDigest<let byteCount: Int>: Equatable, Sendable, CustomStringConvertible {
    package let bytes: [byteCount of UInt8]

    package init(bytes: [byteCount of UInt8]) {
        self.bytes = bytes
    }

    /// Returns nil unless the array has exactly `byteCount` bytes.
    package init?(array: [UInt8]) {
        guard array.count == Self.byteCount else { return nil }
        bytes = .init { array[$0] }
    }

    /// Returns nil unless there are exactly two hexadecimal digits for each byte, of either case.
    package init?(hex: some StringProtocol) {
        let digits = hex.utf8.compactMap(hexValue)
        guard digits.count == 2 * Self.byteCount, digits.count == hex.utf8.count else { return nil }
        bytes = .init { digits[2 * $0] << 4 | digits[2 * $0 + 1] }
    }

    package var array: [UInt8] { (0..<Self.byteCount).map { bytes[$0] } }

    package var hex: String { hexString(bytes.span) }

    package var description: String { hex }

    package static func == (left: Self, right: Self) -> Bool {
        (0..<Self.byteCount).allSatisfy { left.bytes[$0] == right.bytes[$0] }
    }
}
