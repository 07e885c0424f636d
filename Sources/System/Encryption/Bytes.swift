internal import Coding

extension [UInt8] {
    init(copying bytes: RawSpan) {
        self = unsafe bytes.withUnsafeBytes { unsafe [UInt8]($0) }
    }

    mutating func append(integer: some FixedWidthInteger) {
        for shift in stride(from: 0, to: integer.bitWidth, by: 8) {
            append(UInt8(truncatingIfNeeded: integer >> shift))
        }
    }

    /// Reads a little-endian integer.
    func integer<Integer: FixedWidthInteger>(at offset: Int) -> Integer {
        self[offset..<offset + Integer.bitWidth / 8].reversed().reduce(0) { $0 << 8 | Integer($1) }
    }

    var checksum: UInt32 { CRC32C.checksum(of: RawSpan(_elements: span)) }

    /// Whether the last four bytes are the checksum of the others.
    var endsWithChecksum: Bool {
        count >= 4 && Array(dropLast(4)).checksum == integer(at: count - 4)
    }
}

extension Int {
    func rounded(downTo unit: Int) -> Int { self / unit * unit }
    func rounded(upTo unit: Int) -> Int { (self + unit - 1) / unit * unit }
}

/// All hexadecimal digits of a number, including leading zeros.
func hexDigits(_ number: some FixedWidthInteger) -> String {
    let digits = String(number, radix: 16)
    return String(repeating: "0", count: number.bitWidth / 4 - digits.count) + digits
}
