import Testing
import TextMerge

@Suite struct TextEditTests {
    private static func text(_ string: String) -> TextEdit.Text { Array(string.unicodeScalars) }

    /// All edits of a text of three code points, with up to three steps.
    private static func edits(inserting string: String) -> [TextEdit] {
        let steps: [TextEdit.Step] = [.keep(1), .delete(1), .delete(2), .insert(text(string)[...])]
        return steps.flatMap { a in steps.flatMap { b in steps.map { TextEdit([a, b, $0]) } } }
            .filter { $0.length(from: 3) != nil }
    }

    @Test func `concurrent edits give the same text in both orders, also when composed`() throws {
        let base = Self.text("a😀c")
        for first in Self.edits(inserting: "XY") {
            for second in Self.edits(inserting: "é") {
                let later = second.transformed(past: first, isFirst: false)
                let merged = try #require(first.applied(to: base).flatMap(later.applied))
                let other = second.composed(with: first.transformed(past: second, isFirst: true))
                #expect(other.applied(to: base) == merged)
                #expect(other.length(from: 3) == merged.count)
            }
        }
    }

    /// Copying the text for each step would move 400 GB.
    @Test func `a run of insertions is joined in linear time`() {
        let long = TextEdit.Step.insert(ArraySlice(repeating: "x", count: 5_000_000))
        let steps = [long, .keep(0)] + [TextEdit.Step](repeating: .insert(["y"]), count: 20_000)
        let start = ContinuousClock.now
        let edit = TextEdit(steps)
        #expect(start.duration(to: .now) < .seconds(10))
        #expect([edit.steps.count, edit.length(from: 0)] == [1, 5_020_000])
    }

    @Test func `a position moves with its text`() {
        let edit = TextEdit([.keep(1), .insert(["x", "y"]), .keep(1), .delete(2)])
        #expect((0...5).map(edit.moved) == [0, 1, 4, 4, 4, 5])
        #expect(edit.applied(to: Self.text("abc")) == nil)
    }

    @Test func `a difference touches only what has changed`() {
        let edit = TextEdit(
            from: Self.text("one\r\ntwo\nthree"), to: Self.text("ole\r\ntwo\nthree!"))
        #expect(edit.steps == [.keep(1), .insert(["l"]), .delete(1), .keep(12), .insert(["!"])])
        let texts = ["", "\n", "a", "a\n", "a\nb", "b\na\n", "a\n\na\n", "\nb\nb"].map(Self.text)
        for old in texts {
            for new in texts { #expect(TextEdit(from: old, to: new).applied(to: old) == new) }
        }
    }
}
