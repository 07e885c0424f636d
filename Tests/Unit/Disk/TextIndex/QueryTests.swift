import RandomDraws
import Testing
import TextIndex

@Suite struct QueryTests {
    @Test(arguments: [
        ("Invoices were PAID", "invoice"), ("Café Zürich", "cafe"), ("cafe\u{301}s", "CAFÉ"),
        ("Straße", "STRASSE"), ("ﬁnal oﬃce", "office"), ("ΟΔΌΣ", "οδος"), ("Łódź", "lodz"),
        ("in\u{ad}voice", "invoice"), ("ＡＢＣ１", "abc1"), ("Ёлка", "елка"), ("бои\u{306}", "БОЙ"),
        ("İstanbul", "istanbul"),
        ("snake_case(x)", "case"), ("東京都に住む", "京都"), ("東京都に住む", "京"), ("東京都", "都"),
        ("iPhoneを買う", "iphone"), ("서울에서", "서울"), ("हिन्दी भाषा", "हिन्दी"),
    ])
    func aWordIsFoundInItsOtherForms(text: String, query: String) throws {
        #expect(try TestIndex(["nothing here", text]).find(query) == [11])
    }

    @Test func theLanguageSelectsTheStemmer() throws {
        #expect(try TestIndex(["zwei Häuser"], language: "german").find("das Haus") == [10])
        #expect(try TestIndex(["красный"], language: "russian").find("красная") == [10])
        #expect(try TestIndex(["invoices"], language: "none").find("invoice") == [])
        #expect(TextIndexStore.languages.contains("english"))
    }

    @Test func aPhraseIsRequiredAndAMinusExcludes() throws {
        let index = try TestIndex(["state of the art", "the art of state", "modern art", "e-mail"])
        #expect(try index.find("modern \"state of the art\"") == [10])
        #expect(try index.find("“of state") == [11])
        #expect(try index.find("art -state") == [12])
        #expect(try index.find("state -\"the art of\"") == [10])
        #expect(try index.find("e-mail") == [13])
        #expect(try index.find("--modern - ") == [12])
        #expect(try index.find("-state") == [])
        #expect(TextQuery("-state \"\" ?").isEmpty)
    }

    @Test func aPhraseMatchesInsideARunOfCharacters() throws {
        let index = try TestIndex(["東京都庁", "東京と京都", "東京 tower"])
        #expect(try index.find("\"東京都\"") == [10])
        #expect(try index.find("\"東京 tower\"") == [12])
    }

    @Test func stopWordsCountOnlyAlone() throws {
        let index = try TestIndex(["the who", "a band"])
        #expect(try index.find("the band") == [11])
        #expect(try index.find("the who") == [10])
    }

    @Test func theSyntaxOfFTS5IsPlainText() throws {
        let index = try TestIndex(["apple pie", "near stems"])
        #expect(try index.find("app*") == [])
        #expect(try index.find("apple NOT pie") == [10])
        #expect(try Set(index.find("stems:apple")) == [10, 11])
        #expect(try index.find("NEAR(x y) ^ { ' \0 ;") == [11])
    }

    @Test func aQueryHasABoundedNumberOfTerms() throws {
        let words = (0..<100).map { "w\($0)" }.joined(separator: " ")
        #expect(TextQuery(words).termCount == 32)
        let index = try TestIndex([words, "w0 other", String(repeating: "x", count: 5000)])
        #expect(try index.find(words + " \"other\"") == [11])
        #expect(try index.find("\"\(words)\"") == [10])
        #expect(try index.find(String(repeating: "x", count: 100_000)) == [12])
    }

    @Test func onlyTheFirstMebibyteIsIndexed() throws {
        let filler = String(repeating: " ", count: TextIndexStore.textByteCountMax - 6)
        let index = try TestIndex([filler + "early late"])
        #expect(try index.find("early") == [10])
        #expect(try index.find("late") == [])
    }

    @Test(arguments: ["english", "arabic", "turkish"])
    func hostileTextsAndQueriesNeverFail(language: String) throws {
        var random = SeededRandom(seed: 1)
        let pieces = [
            "\"", "-", " ", " ", "*", "\u{c}", "\0", "a", "ß", "東", "京", "\u{301}", "\u{ad}", "😀",
            "𠀀", "ال", "İ", "ŉ", "ＡＺ", "\u{5b0}", "\u{37a}", "ﷺ", "'",
        ]
        func text(_ count: Int) -> String { (0..<count).map { _ in random.pick(pieces) }.joined() }
        let index = TestIndex(language: language)
        for id: UInt64 in 10..<30 {
            let bytes = Array(text(300).utf8) + random.bytes(300) + [0xf0, 0x9f]
            try index.apply(file(id, "") + [.text(item: id, version: 1, bytes)])
        }
        for _ in 0..<200 {
            let query = text(1 + random.below(8))
            for item in try index.find(query).prefix(2) {
                let snippet = try #require(try index.snippet(query, of: item))
                #expect(snippet.text.utf16.count <= 300)
                #expect(snippet.highlighted.allSatisfy { !$0.isEmpty })
            }
        }
        try index.apply((10..<30).map { .remove(item: $0) })
        #expect(try index.store.size(of: 7).textCount == 0)
    }
}
