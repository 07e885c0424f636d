import Foundation  // Files.
import RandomDraws
import TestSupport
import Testing
import TextMerge

/// Merges random edits, and compares the results with those of `git merge-file`.
@Suite struct GitComparisonTests {
    /// Lines that start with "new" or "old" are unique. The others repeat, like empty lines and
    /// braces in source code.
    private struct Case {
        var texts: [[String]] = []

        init(seed: UInt64, repeatPercent: Int) {
            var random = SeededRandom(seed: seed)
            var count = 0
            func lines(_ lineCount: Int, _ prefix: String) -> [String] {
                (0..<lineCount).map { _ in
                    count += 1
                    return random.chance(repeatPercent)
                        ? random.pick(["", "}", "end\r"]) : "\(prefix) \(count)"
                }
            }
            func edited(_ text: [String], times: Int) -> [String] {
                var text = text
                for _ in 0..<times {
                    let start = random.below(text.count + 1)
                    let end = min(text.count, start + random.below(3))
                    text.replaceSubrange(start..<end, with: lines(random.below(3), "new"))
                }
                return text
            }
            let base = lines(random.below(40), "old")
            let shared = edited(base, times: random.below(2))
            texts = [base] + (0..<2).map { _ in edited(shared, times: 1 + random.below(3)) }
            texts = texts.map { random.chance(5) ? $0 : $0 + [""] }
        }

        func bytes(_ index: Int) -> [UInt8] { Array(texts[index].joined(separator: "\n").utf8) }

        /// The unique lines that a side has added, or that both have kept.
        var survivors: [String] {
            let (ours, theirs) = (Set(texts[1]), Set(texts[2]))
            return ours.union(theirs).filter {
                $0.hasPrefix("new")
                    || $0.hasPrefix("old") && ours.contains($0) && theirs.contains($0)
            }.sorted()
        }
    }

    /// Returns git's result for each case, or nil for a conflict.
    private func mergeWithGit(_ cases: [Case]) throws -> [[UInt8]?] {
        let folder = try ScratchFolder()
        for (number, example) in cases.enumerated() {
            for index in 0..<3 {
                try Data(example.bytes(index)).write(
                    to: URL(filePath: folder("\(number).\(index)")))
            }
        }
        let script = """
            cd "$0"
            for n in $(seq 0 \(cases.count - 1)); do git merge-file -q $n.1 $n.0 $n.2; echo $?; done
            """
        let run = try Run(
            "/bin/bash", ["-c", script, folder.path], variables: ["PATH": "/usr/bin:/bin"])
        #expect(run.talk == "")
        return try run.output.split(separator: "\n").enumerated().map { number, code in
            code == "0" ? Array(try Data(contentsOf: URL(filePath: folder("\(number).1")))) : nil
        }
    }

    /// With repeated lines, several diffs are equally short, and the choice among them matters.
    @Test(arguments: [0, 25, 70])
    func `a merge loses no line and agrees with git`(repeatPercent: Int) throws {
        let cases = (0..<1_000).map { Case(seed: $0, repeatPercent: repeatPercent) }
        let expected = try mergeWithGit(cases)
        try #require(expected.count == cases.count)
        for (seed, example) in cases.enumerated() {
            let merged = TextMerge.merge(
                base: example.bytes(0), ours: example.bytes(1), theirs: example.bytes(2))
            #expect(merged == expected[seed], "seed \(seed)")
            guard let merged else { continue }
            let lines = merged.split(separator: 10).map { String(decoding: $0, as: UTF8.self) }
            let unique = lines.filter { $0.hasPrefix("new") || $0.hasPrefix("old") }
            #expect(Set(unique).sorted() == example.survivors, "seed \(seed)")
        }
        #expect(expected.count { $0 != nil } > 300)
    }
}
