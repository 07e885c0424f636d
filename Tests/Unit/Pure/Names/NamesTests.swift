import Names
import Testing

@Suite struct NamesTests {
    @Test func `a name is normalized, or refused with its reason`() throws {
        #expect(try Array(Names.validated("e\u{301}").unicodeScalars) == ["\u{e9}"])
        let refused: [(String, NameError)] = [
            ("", .empty), ("..", .reserved), ("a/b", .slash), ("a\0", .slash), ("\u{378}", .tooNew),
            (String(repeating: "é", count: 128), .tooLong(byteCount: 256)),
        ]
        for (name, error) in refused { #expect(throws: error) { try Names.validated(name) } }
    }

    @Test(
        arguments: ["a.txt", "Makefile", ".profile", "a (2).tar.gz"],
        ["pc", "pc.local", "a/b, (c)"])
    func `a conflicted copy leads back to its original`(name: String, device: String) throws {
        let copy = Names.conflictedCopy(of: name, device: device, date: "2026-12-26")
        #expect(try Names.validated(copy) == copy)
        #expect(Names.original(ofConflictedCopy: copy) == name)
        #expect(Names.original(ofConflictedCopy: Names.numbered(copy, 12)) == name)
        #expect(Names.original(ofConflictedCopy: name) == nil)
    }

    @Test func `a copy of a long name fits, and keeps its mark and extension`() throws {
        let long = String(repeating: "é", count: 125)
        let copy = Names.conflictedCopy(of: long + ".txt", device: long, date: "2026-12-26")
        #expect(try Names.validated(copy).hasSuffix(", 2026-12-26).txt"))
    }

    @Test func `a name without a date isn't a conflicted copy`() {
        #expect(Names.original(ofConflictedCopy: "a (conflicted copy, mine).txt") == nil)
    }
}
