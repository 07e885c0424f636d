/// A set of byte offsets, as sorted ranges that neither overlap nor touch. Unlike `RangeSet`, it
/// knows its size, and finds the gaps in a range without visiting the others.
struct ByteRanges: Equatable {
    private(set) var ranges: [Range<Int>] = []
    private(set) var byteCount = 0

    var isEmpty: Bool { ranges.isEmpty }

    mutating func insert(_ range: Range<Int>) {
        guard !range.isEmpty else { return }
        let touched = indices(overlapping: range.lowerBound - 1..<range.upperBound + 1)
        let start = min(range.lowerBound, ranges[touched].first?.lowerBound ?? .max)
        let end = max(range.upperBound, ranges[touched].last?.upperBound ?? 0)
        replace(touched, with: [start..<end])
    }

    mutating func remove(_ range: Range<Int>) {
        let touched = indices(overlapping: range)
        guard let first = ranges[touched].first, let last = ranges[touched].last else { return }
        let before = first.lowerBound..<max(first.lowerBound, range.lowerBound)
        let after = min(range.upperBound, last.upperBound)..<last.upperBound
        replace(touched, with: [before, after].filter { !$0.isEmpty })
    }

    func overlaps(_ range: Range<Int>) -> Bool { !indices(overlapping: range).isEmpty }

    /// The parts of `range` that aren't in the set.
    func gaps(in range: Range<Int>) -> [Range<Int>] {
        var gaps: [Range<Int>] = []
        var start = range.lowerBound
        for present in ranges[indices(overlapping: range)] {
            if start < present.lowerBound { gaps.append(start..<present.lowerBound) }
            start = present.upperBound
        }
        if start < range.upperBound { gaps.append(start..<range.upperBound) }
        return gaps
    }

    private func indices(overlapping range: Range<Int>) -> Range<Int> {
        guard !range.isEmpty else { return 0..<0 }
        let first = ranges.partitionPoint { $0.upperBound > range.lowerBound }
        return first..<ranges.partitionPoint { $0.lowerBound >= range.upperBound }
    }

    private mutating func replace(_ indices: Range<Int>, with new: [Range<Int>]) {
        byteCount += new.reduce(0) { $0 + $1.count } - ranges[indices].reduce(0) { $0 + $1.count }
        ranges.replaceSubrange(indices, with: new)
    }
}

extension ByteRanges {
    init(_ range: Range<Int>) { insert(range) }

    /// Parses `text`, and skips anything malformed.
    init(text: String) {
        for part in text.split(separator: ",") {
            let ends = part.split(separator: "-").compactMap { Int($0) }
            if ends.count == 2, ends[0] < ends[1], ends[1] < .max { insert(ends[0]..<ends[1]) }
        }
    }

    /// The stored form, such as "0-4096,8192-12288".
    var text: String { ranges.map { "\($0.lowerBound)-\($0.upperBound)" }.joined(separator: ",") }
}

extension Array {
    /// The index of the first element that satisfies `isAfter`. All later elements must too.
    func partitionPoint(where isAfter: (Element) -> Bool) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if isAfter(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
