/// The CRC-64 of the NVMe specification, which S3 clients send as `x-amz-checksum-crc64nvme`.
/// Debian's ISA-L lacks this polynomial, so it is computed with tables, eight bytes at a time.
package struct CRC64NVME: Sendable {
    /// The checksum of all bytes so far.
    package private(set) var value: UInt64 = 0

    private static let reflectedPolynomial: UInt64 = 0x9a6c_9329_ac4b_c9b5

    /// Eight tables of 256 entries. Table `n` has the remainder of a byte that `n` zeros follow.
    private static let tables: [UInt64] = {
        var tables = (0..<256 as Range<UInt64>).map { byte in
            (0..<8).reduce(byte) { rest, _ in rest >> 1 ^ (rest & 1) * reflectedPolynomial }
        }
        for index in 0..<(7 * 256) {
            tables.append(tables[index] >> 8 ^ tables[Int(tables[index] & 0xff)])
        }
        return tables
    }()

    package init() {}

    package mutating func update(_ bytes: RawSpan) {
        let tables = Self.tables
        var register = ~value
        var position = 0
        while position + 8 <= bytes.byteCount {
            let next = unsafe bytes.unsafeLoadUnaligned(fromByteOffset: position, as: UInt64.self)
            let word = register ^ UInt64(littleEndian: next)
            register = 0
            for place in 0..<8 {
                register ^= tables[(7 - place) * 256 + Int(word &>> UInt64(8 * place) & 0xff)]
            }
            position += 8
        }
        for offset in position..<bytes.byteCount {
            let byte = unsafe bytes.unsafeLoad(fromByteOffset: offset, as: UInt8.self)
            register = register >> 8 ^ tables[Int(UInt8(truncatingIfNeeded: register) ^ byte)]
        }
        value = ~register
    }
}
