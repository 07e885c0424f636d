import RandomDraws
import Testing
@testable import TextMerge

@Suite struct TextMergeTests {
    private func merge(_ base: String, _ ours: String, _ theirs: String) -> String? {
        let (base, ours, theirs) = (Array(base.utf8), Array(ours.utf8), Array(theirs.utf8))
        let merged = TextMerge.merge(base: base, ours: ours, theirs: theirs)
        #expect(merged == TextMerge.merge(base: base, ours: theirs, theirs: ours))
        return merged.map { String(decoding: $0, as: UTF8.self) }
    }

    @Test func `separate changes are merged, and line ends are kept`() {
        #expect(merge("a\r\nb\nc", "A\r\nb\nc", "a\r\nb\nc\nd") == "A\r\nb\nc\nd")
        #expect(merge("a\nb\nc\n", "b\nc\n", "a\nb\n") == "b\n")
    }

    @Test func `equal changes count once`() {
        #expect(merge("a\nb\nc\n", "a\nx\nb\nc\n", "a\nx\nb\nC\n") == "a\nx\nb\nC\n")
    }

    @Test func `changes that overlap or touch are not merged`() {
        #expect(merge("a\n", "b\n", "c\n") == nil)
        #expect(merge("a\nb\n", "A\nb\n", "a\nB\n") == nil)
        #expect(merge("a\n", "a\nb\n", "a\nc\n") == nil)
        #expect(merge("a\nb\n", "a\nb", "a\nb\nc\n") == nil)
        #expect(merge("a\nb\nc\n", "", "a\nB\nc\n") == nil)
        #expect(merge("", "a\n", "b\n") == nil)
    }

    @Test(arguments: 0..<4)
    func `only UTF-8 without NUL up to the limit is merged`(index: Int) {
        let tail: [UInt8] = [[0], [0xFF], [0xC3], Array(repeating: 97, count: 1 << 20)][index]
        let (base, ours) = (Array("a\nb\n".utf8), Array("A\nb\n".utf8))
        #expect(TextMerge.merge(base: base, ours: ours, theirs: base + [97]) != nil)
        #expect(TextMerge.merge(base: base, ours: ours, theirs: base + tail) == nil)
    }

    @Test func `a diff is correct and as short as possible`() throws {
        for seed in 0..<2_000 as Range<UInt64> {
            var random = SeededRandom(seed: seed)
            let old = (0..<random.below(14)).map { _ in random.below(3) }
            let new = (0..<random.below(14)).map { _ in random.below(3) }
            let hunks = try #require(LineDiff.hunks(from: old, to: new))
            var patched = old
            for hunk in hunks.reversed() { patched.replaceSubrange(hunk.old, with: new[hunk.new]) }
            let length = hunks.reduce(0) { $0 + $1.old.count + $1.new.count }
            #expect(patched == new && length == new.difference(from: old).count, "seed \(seed)")
        }
    }

    @Test func `a comparison that would take too long is given up`() {
        var random = SeededRandom(seed: 1)
        let texts = (0..<2).map { _ in (0..<50_000).map { _ in random.below(2) } }
        #expect(LineDiff.hunks(from: texts[0], to: texts[1]) == nil)
    }

    @Test func `a long text with many changes is merged`() {
        func text(_ isChanged: (Int) -> Bool) -> String {
            (0..<20_000).map { $0 % 2 == 1 ? "\n" : isChanged($0) ? "new \($0)\n" : "\($0)\n" }
                .joined()
        }
        let merged = merge(text { _ in false }, text { $0 % 8 == 0 }, text { $0 % 8 == 4 })
        #expect(merged == text { $0 % 4 == 0 })
    }
}
