import Testing
import TextIndex

@Suite struct SnippetTests {
    private let filler = String(repeating: "lorem ipsum ", count: 50)

    @Test func aShortTextIsShownWholeOnOneLine() throws {
        let snippet = try #require(try TestIndex(["\n😀 Two  Cafés,\r\n\tclosed\n"]).snippet("cafe"))
        #expect(snippet == Snippet(text: "😀 Two Cafés, closed", highlights: [7..<12], page: nil))
    }

    @Test func thePassageWithTheMostTermsIsShown() throws {
        let index = try TestIndex(["rent rent \(filler) the rent was raised \(filler)"])
        let snippet = try #require(try index.snippet("raise rent missing"))
        #expect(snippet.highlighted == ["rent", "raised"])
        #expect(snippet.text.hasPrefix("…lorem ") || snippet.text.hasPrefix("…ipsum "))
        #expect(snippet.text.hasSuffix(" lorem…") || snippet.text.hasSuffix(" ipsum…"))
        #expect((280...300).contains(snippet.text.utf16.count))
    }

    @Test func aSnippetStaysOnItsPage() throws {
        let index = try TestIndex(["one rent\u{c}raised\u{c}\u{c}raised rent\u{c}five\u{c}"])
        let snippet = try #require(try index.snippet("rent raised"))
        #expect(snippet.text == "raised rent" && snippet.page == 4)
        #expect(try index.snippet("one")?.page == 1)
    }

    @Test func aPhraseIsHighlightedOnlyAsAWhole() throws {
        let index = try TestIndex(["to be, to x be, to to be or not; 東京都庁と京"])
        #expect(try index.snippet("\"to be or\"")?.highlighted == ["to be or"])
        #expect(try index.snippet("東京都")?.highlighted == ["東京都"])
        #expect(try index.snippet("京")?.highlighted == ["京", "京"])
    }

    @Test func endlessRepetitionsAreNotReadToTheEnd() throws {
        let index = try TestIndex([String(repeating: "x ", count: 30_000) + "y"])
        #expect(try index.snippet("x y")?.text.hasPrefix("x x") == true)
        let phrase = "\"" + String(repeating: "x ", count: 31) + "y\""
        #expect(try index.snippet(phrase)?.text.hasPrefix("x x") == true)
    }

    @Test func anotherVersionHasNoSnippet() throws {
        let index = try TestIndex(["old"])
        try index.apply(file(10, "new", version: 2))
        #expect(try index.snippet("new") == nil)
        #expect(try index.snippet("new", of: 99) == nil)
    }
}
