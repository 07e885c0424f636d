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
        let digits = String(UInt128(high) << 64 | UInt128(low), radix: 16)
        return String(repeating: "0", count: 32 - digits.utf8.count) + digits
    }
}
