/// Detects sequential reads of an open file, and says how far to fetch ahead of them.
struct ReadAhead {
    /// The kernel's own read-ahead sends requests in parallel, so they arrive slightly out of order.
    private static let reorderDistanceMax = 512 << 10
    /// Reads count as sequential after this many bytes, so that reading a header stays cheap.
    private static let streakByteCountMin = 256 << 10
    /// A large window advances in steps of this size, so that it is fetched in few requests.
    private static let stepByteCount = 4 << 20

    /// The bytes that the reader will probably need next. It is empty for random reads.
    private(set) var range = 0..<0
    private var end = 0
    private var streakByteCount = 0

    mutating func record(_ read: Range<Int>, windowMax: Int) {
        let distanceMax = min(Self.reorderDistanceMax, 4 * read.count)
        if abs(read.lowerBound - end) <= distanceMax {
            streakByteCount += read.count
            end = max(end, read.upperBound)
        } else {
            (streakByteCount, end) = (0, read.upperBound)
        }
        guard streakByteCount >= Self.streakByteCountMin else { return range = 0..<0 }
        var windowEnd = end + min(4 * streakByteCount, windowMax)
        if windowEnd - end >= 2 * Self.stepByteCount { windowEnd -= windowEnd % Self.stepByteCount }
        range = read.lowerBound..<windowEnd
    }
}
