/// Finds a shortest edit between two lists of line numbers, in linear space (Myers, 1986).
struct LineDiff {
    /// The lines `old` were replaced by the lines `new`. An unchanged line separates two hunks.
    struct Hunk {
        var old: Range<Int>
        var new: Range<Int>
    }

    /// The search gives up after this many steps, which take about a tenth of a second.
    private static let stepCountMax = 30_000_000

    private let old: [Int]
    private let new: [Int]
    private var stepsLeft = stepCountMax
    /// The pairs of lines that the edit keeps.
    private var kept: [(old: Int, new: Int)] = []

    /// Returns nil if the search would take too long.
    static func hunks(from old: [Int], to new: [Int]) -> [Hunk]? {
        // A line that only one side has is certainly changed, so the search leaves it out.
        let (inOld, inNew) = (Set(old), Set(new))
        let oldIndices = old.indices.filter { inNew.contains(old[$0]) }
        let newIndices = new.indices.filter { inOld.contains(new[$0]) }
        var diff = LineDiff(old: oldIndices.map { old[$0] }, new: newIndices.map { new[$0] })
        guard diff.compare(oldIndices.indices, newIndices.indices) else { return nil }
        var (removed, added) = (ChangedLines(old), ChangedLines(new))
        for pair in diff.kept {
            removed.isChanged[oldIndices[pair.old]] = false
            added.isChanged[newIndices[pair.new]] = false
        }
        guard removed.slideRuns(facing: added, stepsLeft: &diff.stepsLeft),
            added.slideRuns(facing: removed, stepsLeft: &diff.stepsLeft)
        else { return nil }
        return zip(removed.runs, added.runs).map(Hunk.init).filter {
            !$0.old.isEmpty || !$0.new.isEmpty
        }
    }

    private mutating func compare(_ oldRange: Range<Int>, _ newRange: Range<Int>) -> Bool {
        var (left, right) = (oldRange, newRange)
        while let x = left.first, let y = right.first, old[x] == new[y] {
            kept.append((left.removeFirst(), right.removeFirst()))
        }
        while let x = left.last, let y = right.last, old[x] == new[y] {
            kept.append((left.removeLast(), right.removeLast()))
        }
        guard !left.isEmpty, !right.isEmpty else { return true }
        guard let (x, y) = middle(left, right) else { return false }
        return compare(left.lowerBound..<x, right.lowerBound..<y)
            && compare(x..<left.upperBound, y..<right.upperBound)
    }

    /// Searches from both ends at once, and returns the point where the two searches meet. It
    /// divides a shortest edit into halves.
    private mutating func middle(_ left: Range<Int>, _ right: Range<Int>) -> (Int, Int)? {
        let (width, height) = (left.count, right.count)
        // For each diagonal x - y, these hold the furthest x that a search has reached.
        let zero = height + 1
        var forward = [Int](repeating: -1, count: width + height + 3)
        var backward = [Int](repeating: .max, count: width + height + 3)
        forward[zero] = 0
        backward[zero + width - height] = width
        var distance = 0
        while stepsLeft > 0 {
            distance += 1
            for diagonal in Self.diagonals(around: 0, distance, within: -height...width) {
                let index = zero + diagonal
                var x = min(
                    max(forward[index - 1] + 1, forward[index + 1]), width, height + diagonal)
                let start = x
                while x < width, x - diagonal < height,
                    old[left.lowerBound + x] == new[right.lowerBound + x - diagonal]
                { x += 1 }
                stepsLeft -= 1 + x - start
                forward[index] = x
                if backward[index] <= x {
                    return (left.lowerBound + x, right.lowerBound + x - diagonal)
                }
            }
            for diagonal in Self.diagonals(
                around: width - height, distance, within: -height...width)
            {
                let index = zero + diagonal
                var x = max(min(backward[index - 1], backward[index + 1] - 1), 0, diagonal)
                let start = x
                while x > 0, x - diagonal > 0,
                    old[left.lowerBound + x - 1] == new[right.lowerBound + x - diagonal - 1]
                { x -= 1 }
                stepsLeft -= 1 + start - x
                backward[index] = x
                if forward[index] >= x {
                    return (left.lowerBound + x, right.lowerBound + x - diagonal)
                }
            }
        }
        return nil
    }

    /// The diagonals that `distance` insertions and deletions can reach from `center`.
    private static func diagonals(around center: Int, _ distance: Int, within all: ClosedRange<Int>)
        -> StrideThrough<Int>
    {
        let top = min(center + distance, all.upperBound - (center + distance - all.upperBound) & 1)
        return stride(from: top, through: max(center - distance, all.lowerBound), by: -2)
    }
}
