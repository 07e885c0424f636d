/// The rolling hash of FastCDC (Xia and others, 2016). Its value depends on the last 64 bytes.
///
/// The table and the thresholds must never change, because chunks that were cut differently are
/// not deduplicated.
enum GearHash {
    private static let windowByteCount = 64

    /// The first 256 numbers of SplitMix64 with the seed zero.
    private static let table: [UInt64] = (1...256).map { (index: UInt64) in
        var mixed = index &* 0x9E37_79B9_7F4A_7C15
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }

    /// Finds the first byte of `range` at which the hash is low enough for a cut, and returns the
    /// index after it. In random data, such bytes are `spacing` apart on average.
    ///
    /// No byte before `chunkStart` affects the hash.
    static func firstCut(in bytes: [UInt8], range: Range<Int>, chunkStart: Int, spacing: Int)
        -> Int?
    {
        precondition(0 <= chunkStart && chunkStart <= range.lowerBound)
        precondition(range.upperBound <= bytes.count)
        let threshold = UInt64.max / UInt64(spacing)
        let end = range.upperBound
        return unsafe table.withUnsafeBufferPointer { table in
            unsafe bytes.withUnsafeBufferPointer { bytes in
                guard let gear = table.baseAddress, let bytes = bytes.baseAddress else {
                    return nil
                }
                var hash: UInt64 = 0
                var index = max(chunkStart, range.lowerBound - windowByteCount)
                while index < range.lowerBound {
                    hash = unsafe hash &* 2 &+ gear[Int(bytes[index])]
                    index &+= 1
                }
                // This loop skips four bytes at a time, and the next one finds the exact place.
                while index &+ 4 <= end {
                    let first = unsafe hash &* 2 &+ gear[Int(bytes[index])]
                    if first < threshold { break }
                    let second = unsafe first &* 2 &+ gear[Int(bytes[index &+ 1])]
                    if second < threshold { break }
                    let third = unsafe second &* 2 &+ gear[Int(bytes[index &+ 2])]
                    if third < threshold { break }
                    let fourth = unsafe third &* 2 &+ gear[Int(bytes[index &+ 3])]
                    if fourth < threshold { break }
                    hash = fourth
                    index &+= 4
                }
                while index < end {
                    hash = unsafe hash &* 2 &+ gear[Int(bytes[index])]
                    index &+= 1
                    if hash < threshold { return index }
                }
                return nil
            }
        }
    }
}
