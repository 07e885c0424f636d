import Crypto

/// Converts a string literal to bytes.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

func bytes(hex: String) -> [UInt8] {
    let digits = hex.filter { !$0.isWhitespace }.compactMap(\.hexDigitValue)
    return stride(from: 0, to: digits.count, by: 2).map { UInt8(digits[$0] << 4 | digits[$0 + 1]) }
}

func bytes(_ span: RawSpan) -> [UInt8] {
    unsafe span.withUnsafeBytes { unsafe Array($0) }
}

func changing<Result>(
    _ bytes: inout [UInt8], _ body: (inout MutableRawSpan) throws -> Result
) rethrows -> Result {
    var elements = bytes.mutableSpan
    var span = MutableRawSpan(_elements: &elements)
    return try body(&span)
}

// Test macros can't capture spans, so these helpers take arrays.

func digest(_ bytes: [UInt8]) -> Digest { SHA256.digest(of: RawSpan(_elements: bytes.span)) }

func secret(_ bytes: [UInt8]) -> SecretBytes {
    SecretBytes(copying: RawSpan(_elements: bytes.span))
}

func makeNonce(_ bytes: [UInt8]) -> Nonce? { Nonce(copying: RawSpan(_elements: bytes.span)) }

func makeTag(_ bytes: [UInt8]) -> Tag? { Tag(copying: RawSpan(_elements: bytes.span)) }

func hex(_ bytes: [UInt8]) -> String {
    bytes.map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined()
}
