/// Passes bytes to C. The pointer is never null, even for an empty span.
extension RawSpan {
    @inline(__always)
    func withChars<Result, Failure: Error>(
        _ body: (UnsafePointer<CChar>, Int) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        try unsafe withUnsafeBytes { bytes throws(Failure) in
            guard let start = bytes.baseAddress else {
                return try unsafe body(UnsafePointer(noChars), 0)
            }
            return try unsafe body(start.assumingMemoryBound(to: CChar.self), bytes.count)
        }
    }
}

/// The address that stands in for an empty span. It is never read or freed.
private nonisolated(unsafe) let noChars = UnsafeMutablePointer<CChar>.allocate(capacity: 1)

/// Calls `body` with `strings` as an array of C strings, valid during the call.
func withCStrings<Result>(
    _ strings: [String], _ body: ([UnsafePointer<CChar>?]) -> Result
) -> Result {
    let copies = unsafe strings.map { string in
        let chars = string.utf8CString
        let copy = UnsafeMutableBufferPointer<CChar>.allocate(capacity: chars.count)
        _ = unsafe copy.initialize(from: chars)
        return unsafe copy
    }
    defer { unsafe copies.forEach { unsafe $0.deallocate() } }
    return unsafe body(copies.map { unsafe UnsafePointer($0.baseAddress) })
}
