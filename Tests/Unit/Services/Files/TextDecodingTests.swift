import Files
import Testing

@Suite struct TextDecodingTests {
    private func decoded(_ bytes: [UInt8]) -> String? {
        PlainText.utf8(of: bytes).flatMap { String(validating: $0, as: UTF8.self) }
    }

    private func stripped(_ html: String) -> String {
        let text = String(decoding: HTMLText.text(of: Array(html.utf8)), as: UTF8.self)
        return text.split(separator: " ").joined(separator: " ")
    }

    @Test func `text is UTF-8, UTF-16 with a mark, or else Latin-1`() {
        #expect(decoded([0xEF, 0xBB, 0xBF] + Array("Käse".utf8)) == "Käse")
        #expect(decoded([0xFF, 0xFE, 0x4B, 0, 0xE4, 0, 0x73]) == "Kä")
        #expect(decoded([0xFE, 0xFF, 0, 0x4B, 0, 0xE4, 0xD8, 0]) == "Kä\u{FFFD}")
        #expect(decoded([0x63, 0x61, 0x66, 0xE9]) == "café")
        #expect(decoded([0xFF, 0xFE]) == "" && decoded([]) == "")
    }

    @Test func `binary data has no text, and a text file has no pages`() {
        #expect(decoded([0x7F, 0x45, 0x4C, 0x46, 0]) == nil)
        #expect(decoded(Array("a\u{0C}b\nc".utf8)) == "a b\nc")
    }

    @Test func `a text that is cut within a character stays UTF-8`() {
        let text = Array(String(repeating: "€", count: 5_000).utf8)
        #expect(decoded(Array(text.dropLast())) == String(repeating: "€", count: 4_999))
        #expect(PlainText.prefix(text, 5).count == 3)
    }

    @Test(arguments: [
        ("<p>one</p><p>t<b>w</b>o</p>", "one two"), ("a<!-- <p>b</p> -->c", "ac"),
        ("a<SCRIPT>if (1<2) x='</p>'</Script >b<style>p{}</style>", "a b"),
        (#"<img alt="a>b" src=c>d"#, "d"), ("1 < 2 & 3", "1 < 2 & 3"),
        ("K&auml;se&nbsp;&#x20AC;&#65;&amp;&yuml;", "Käse €A&ÿ"), ("&#xD800;&#0;&#x;&;", "&;"),
        ("a<b c='", "a"), ("a<script>b", "a"), ("<", "<"),
    ])
    func `the text of HTML has no markup`(html: String, text: String) {
        #expect(stripped(html) == text)
    }

    @Test(arguments: ["<a ", "<!--", "<script>", "&a", "<a b=\""])
    func `unfinished markup isn't read again and again`(start: String) {
        #expect(stripped(String(repeating: start, count: 50_000)).utf8.count <= 100_000)
    }
}
