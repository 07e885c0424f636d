/// Merges two edits of a text line by line, as diff3 does, but never writes conflict markers.
///
/// Lines keep their line ends. A change that both sides made counts once. The result doesn't depend
/// on which side is called ours.
package enum TextMerge {
    /// The size of the largest text that is merged.
    package static let byteCountMax = 1 << 20

    /// Whether `bytes` are UTF-8 without NUL, and at most `byteCountMax` long.
    package static func canMerge(_ bytes: [UInt8]) -> Bool {
        bytes.count <= byteCountMax && !bytes.contains(0)
            && String(validating: bytes, as: UTF8.self) != nil
    }

    /// Returns the text with the changes of both sides, or nil if both files must be kept.
    ///
    /// That is the case if changes overlap or touch, if an input fails `canMerge`, or if comparing
    /// the texts would take too long.
    package static func merge(base: [UInt8], ours: [UInt8], theirs: [UInt8]) -> [UInt8]? {
        guard canMerge(base), canMerge(ours), canMerge(theirs) else { return nil }
        if ours == theirs || theirs == base { return ours }
        if ours == base { return theirs }
        var table = LineTable()
        let original = table.add(base)
        guard let ourEdit = Edit(from: original, to: table.add(ours)),
            let theirEdit = Edit(from: original, to: table.add(theirs)),
            let merged = merge(ourEdit, theirEdit, into: original)
        else { return nil }
        return merged.flatMap { table.lines[$0] }
    }

    private static func merge(_ ours: Edit, _ theirs: Edit, into base: [Int]) -> [Int]? {
        var (ours, theirs) = (ours, theirs)
        var merged: [Int] = []
        var position = 0
        while let start = [ours.nextStart, theirs.nextStart].compactMap(\.self).min() {
            merged += base[position..<start]
            let (ourStart, theirStart) = (start + ours.growth, start + theirs.growth)
            // The region grows for as long as a hunk of either side overlaps or touches it.
            var end = start
            var (isOurs, isTheirs) = (false, false)
            while true {
                if ours.takeHunk(extending: &end) {
                    isOurs = true
                } else if theirs.takeHunk(extending: &end) {
                    isTheirs = true
                } else {
                    break
                }
            }
            let ourLines = ours.lines[ourStart..<end + ours.growth]
            let theirLines = theirs.lines[theirStart..<end + theirs.growth]
            if isOurs, isTheirs, ourLines != theirLines { return nil }
            merged += isOurs ? ourLines : theirLines
            position = end
        }
        return merged + base[position...]
    }

    /// One side's lines, and its hunks that aren't merged yet.
    private struct Edit {
        let lines: [Int]
        private var hunks: ArraySlice<LineDiff.Hunk>
        /// The number of lines that the merged hunks have added, less those they have removed.
        private(set) var growth = 0

        init?(from base: [Int], to lines: [Int]) {
            guard let hunks = LineDiff.hunks(from: base, to: lines) else { return nil }
            self.lines = lines
            self.hunks = hunks[...]
        }

        var nextStart: Int? { hunks.first?.old.lowerBound }

        /// Takes the next hunk if it starts at or before the base's line `end`.
        mutating func takeHunk(extending end: inout Int) -> Bool {
            guard let hunk = hunks.first, hunk.old.lowerBound <= end else { return false }
            hunks.removeFirst()
            end = max(end, hunk.old.upperBound)
            growth += hunk.new.count - hunk.old.count
            return true
        }
    }

    /// Gives equal lines the same number.
    private struct LineTable {
        private(set) var lines: [ArraySlice<UInt8>] = []
        private var numbers: [ArraySlice<UInt8>: Int] = [:]

        mutating func add(_ text: [UInt8]) -> [Int] {
            var result: [Int] = []
            var rest = text[...]
            while !rest.isEmpty {
                let end = rest.firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? rest.endIndex
                let line = rest[..<end]
                let number = numbers[line] ?? lines.count
                if number == lines.count {
                    numbers[line] = number
                    lines.append(line)
                }
                result.append(number)
                rest = rest[end...]
            }
            return result
        }
    }
}
