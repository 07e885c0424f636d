// The text forms of W3C Trace Context.
extension TraceID {
    /// Reads the trace's id from a `traceparent` header. Returns nil if the header is invalid.
    package init?(traceparent: String) {
        let parts = traceparent.utf8.split(
            separator: UInt8(ascii: "-"), maxSplits: 4, omittingEmptySubsequences: false)
        func isHexadecimal(_ byte: UInt8) -> Bool {
            (48...57).contains(byte) || (97...102).contains(byte)
        }
        guard parts.prefix(4).map(\.count) == [2, 32, 16, 2],
            parts.prefix(4).joined().allSatisfy(isHexadecimal),
            let id = UInt128(Substring(parts[1]), radix: 16), id != 0
        else { return nil }
        self.init(high: UInt64(id >> 64), low: UInt64(truncatingIfNeeded: id))
    }

    /// The 32 hexadecimal digits that the log shows too.
    package var text: String {
        unsafe String(unsafeUninitializedCapacity: 32) { digits in
            for index in 0..<32 {
                let digit = UInt8((index < 16 ? high : low) >> (60 - index % 16 * 4) & 15)
                unsafe digits[index] = digit + (digit < 10 ? 48 : 87)
            }
            return 32
        }
    }
}
