import DAV
import Files
import Testing

@Suite struct IfHeaderTests {
    private typealias Condition = IfHeader.Condition

    @Test func `parses lists with tokens, ETags and negations`() throws {
        let header = try #require(IfHeader(parsing: #"(<a:1> [W/"x])"])  (nOt<DAV:no-lock>)"#))
        #expect(
            header.lists == [
                .init(resource: nil, [Condition(.token("a:1")), Condition(.tag(#""x])""#))]),
                .init(resource: nil, [Condition(.token("DAV:no-lock"), isNegated: true)]),
            ])
        #expect(header.tokens == ["a:1", "DAV:no-lock"])
    }

    @Test func `a resource applies to all lists up to the next resource`() {
        let header = IfHeader(parsing: #"</a (1)> (<t:1>) (["e"])\#t<http://h/ü> (Not ["e"]) "#)
        #expect(header?.lists.map(\.resource) == ["/a (1)", "/a (1)", "http://h/ü"])
    }

    @Test(arguments: [
        "", " ", "()", "(", "(<a:1>", "(<a:1)", "(<>)", "(Not)", "(Not Not <a:1>)", "(a)", "([e])",
        #"(["e")"#, #"(["e])"#, "</a>", "</a> </b> (<a:1>)", "(<a:1>) </a> (<a:1>)", "(<a:1>) x",
        "((<a:1>))", String(repeating: "(<a:1>)", count: IfHeader.listCountMax + 1),
    ])
    func `refuses a malformed header`(_ text: String) {
        #expect(IfHeader(parsing: text) == nil)
    }

    @Test func `takes the first timeout that it understands`() {
        #expect(Duration(lockTimeout: "Second-x, second-90, Infinite") == .seconds(90))
        #expect(Duration(lockTimeout: "Second-0") == .seconds(1))
        for header in [nil, "Infinite, Second-5", "Second--1", "Second-99999999999999999999"] {
            #expect(Duration(lockTimeout: header) > .seconds(3_600))
        }
    }

    @Test func `a lock token has only the form of a UUID`() {
        let text = "01234567-89ab-4def-8123-456789abcdef"
        #expect(LockToken(text.uppercased())?.description == text)
        for other in [text + "x", text.filter { $0 != "-" }, "０" + text.dropFirst(), ""] {
            #expect(LockToken(other) == nil)
        }
    }
}
