/// The lines of one side of a diff, and which of them have changed.
///
/// Both sides have equally many unchanged lines. So the nth run of changed lines, counting empty
/// runs, faces the nth run of the other side.
struct ChangedLines {
    private let lines: [Int]
    var isChanged: [Bool]

    init(_ lines: [Int]) {
        self.lines = lines
        isChanged = Array(repeating: true, count: lines.count)
    }

    /// The run of changed lines before each unchanged line, and the run at the end.
    var runs: [Range<Int>] {
        var runs: [Range<Int>] = []
        var start = 0
        for index in lines.indices where !isChanged[index] {
            runs.append(start..<index)
            start = index + 1
        }
        return runs + [start..<lines.count]
    }

    /// Among repeated lines, a run can stand in several places. This moves each run to the last
    /// place where it faces a change, or else to its last place, and joins runs that meet.
    ///
    /// So two sides that made the same change get the same hunk. Returns false if no steps are left.
    mutating func slideRuns(facing other: ChangedLines, stepsLeft: inout Int) -> Bool {
        let facesChange = other.runs.map { !$0.isEmpty }
        var run = Run()
        while run.start < lines.count {
            extend(&run)
            if run.count > 0 {
                var (count, facingEnd) = (0, Int?.none)
                while count != run.count {
                    guard stepsLeft > 0 else { return false }
                    count = run.count
                    while slideUp(&run) { stepsLeft -= 1 }
                    facingEnd = nil
                    repeat {
                        if facesChange[run.number] { facingEnd = run.end }
                        stepsLeft -= 1
                    } while slideDown(&run)
                }
                while let facingEnd, run.end > facingEnd, slideUp(&run) {}
            }
            run = Run(start: run.end + 1, end: run.end + 1, number: run.number + 1)
        }
        return true
    }

    private struct Run {
        var start = 0
        var end = 0
        /// The number of unchanged lines before the run.
        var number = 0

        var count: Int { end - start }
    }

    private func extend(_ run: inout Run) {
        while run.start > 0, isChanged[run.start - 1] { run.start -= 1 }
        while run.end < lines.count, isChanged[run.end] { run.end += 1 }
    }

    private mutating func slideUp(_ run: inout Run) -> Bool {
        guard run.start > 0, lines[run.start - 1] == lines[run.end - 1] else { return false }
        isChanged.swapAt(run.start - 1, run.end - 1)
        run = Run(start: run.start - 1, end: run.end - 1, number: run.number - 1)
        extend(&run)
        return true
    }

    private mutating func slideDown(_ run: inout Run) -> Bool {
        guard run.end < lines.count, lines[run.start] == lines[run.end] else { return false }
        isChanged.swapAt(run.start, run.end)
        run = Run(start: run.start + 1, end: run.end + 1, number: run.number + 1)
        extend(&run)
        return true
    }
}
