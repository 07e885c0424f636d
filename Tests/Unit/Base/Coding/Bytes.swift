import Coding

// Test macros can't capture spans, so these helpers take arrays.

func checksum(_ bytes: [UInt8]) -> UInt32 {
    CRC32C.checksum(of: RawSpan(_elements: bytes.span))
}

func compress(_ bytes: [UInt8], level: Int = 3) throws -> [UInt8] {
    var compressor = try Compressor(level: level)
    return compressor.compress(RawSpan(_elements: bytes.span))
}

func decompress(_ frame: [UInt8], byteCountMax: Int) throws -> [UInt8] {
    var decompressor = Decompressor()
    return try decompressor.decompress(
        RawSpan(_elements: frame.span), byteCountMax: byteCountMax)
}
