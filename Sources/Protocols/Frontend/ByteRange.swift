/// The bytes that a `Range` header requests. A header with several ranges is ignored, as the
/// standard allows.
package enum ByteRange {
    case whole
    case part(Range<UInt64>)
    /// The range lies outside the file.
    case none

    package init(_ header: String, of byteCount: UInt64) {
        guard header.hasPrefix("bytes="), !header.contains(",") else {
            self = .whole
            return
        }
        let ends = header.dropFirst(6).split(separator: "-", omittingEmptySubsequences: false)
        guard ends.count == 2 else {
            self = .whole
            return
        }
        switch (UInt64(ends[0]), UInt64(ends[1])) {
        case (let first?, let last) where ends[1].isEmpty || last != nil:
            if let last, last < first {
                self = .whole
            } else {
                self =
                    first < byteCount
                    ? .part(first..<min(last ?? .max, byteCount - 1) + 1) : .none
            }
        case (nil, let count?) where ends[0].isEmpty:
            self =
                count > 0 && byteCount > 0
                ? .part(byteCount - min(count, byteCount)..<byteCount) : .none
        default: self = .whole
        }
    }
}
