import Testing
import XML

private func parse(_ text: String, _ limits: XMLLimits = XMLLimits()) throws -> XMLElement {
    try XMLElement(parsing: Array(text.utf8), limits: limits)
}

@Suite struct ParsingTests {
    @Test func `names are resolved, whatever their prefixes are`() throws {
        let root = try parse(
            #"<p:a xmlns:p="DAV:" xmlns="u:d" x="1" p:y="2"><b/><p:c xmlns:p="u:c"/><p:d/></p:a>"#)
        #expect(root.name == XMLName("a", in: "DAV:"))
        #expect(root.children.map(\.name.description) == ["{u:d}b", "{u:c}c", "{DAV:}d"])
        #expect(root.attributes.map(\.name.description) == ["{}x", "{DAV:}y"])
    }

    @Test func `text is joined across references, sections and comments`() throws {
        let root = try parse("<a> x&amp;&#x10000;<![CDATA[<]]><!-- c -->y\n</a>")
        #expect(root.content == [.text(" x&\u{10000}<y\n")])
        #expect(root.trimmedText == "x&\u{10000}<y")
    }

    @Test func `a document may be in UTF-16`() throws {
        let bytes = "\u{FEFF}<a>ü</a>".utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
        #expect(try XMLElement(parsing: bytes).text == "ü")
    }

    @Test(arguments: [
        "", "<a>", "<a></b>", "<a/><a/>", "<a>&b;</a>", "<a>&#1;</a>", "<p:a/>", "<a p:b='1'/>",
        "<a xmlns:p=''/>", "<p:1 xmlns:p='u'/>", "<p:\u{300} xmlns:p='u'/>", "<p: xmlns:p='u'/>",
        "<p:a:b xmlns:p='u'/>", "<a xmlns:p='u' xmlns:q='u' p:b='' q:b=''/>", "<a xmlns:xml='u'/>",
        "<a><b xmlns:p='u'/><p:c/></a>", "<a xmlns='http://www.w3.org/2000/xmlns/'/>",
    ])
    func `a malformed document is refused`(text: String) {
        #expect(throws: XMLError.self) { try parse(text) }
    }

    @Test(arguments: [
        #"<!DOCTYPE a [<!ENTITY b "c"><!ENTITY d "&b;&b;">]><a>&d;</a>"#,
        #"<!DOCTYPE a [<!ENTITY b SYSTEM "file:///etc/passwd">]><a>&b;</a>"#,
        #"<!DOCTYPE a SYSTEM "http://localhost/a.dtd"><a/>"#,
    ])
    func `entities can't be defined`(text: String) {
        #expect(throws: XMLError.documentType) { try parse(text) }
    }

    @Test func `each limit admits its value and no more`() throws {
        let text = "<a b=''><c><d/></c></a>"
        let exact = XMLLimits(byteCountMax: text.utf8.count, depthMax: 3, nodeCountMax: 4)
        _ = try parse(text, exact)
        for limit in [\XMLLimits.byteCountMax, \.depthMax, \.nodeCountMax] {
            var limits = exact
            limits[keyPath: limit] -= 1
            #expect(throws: XMLError.self) { try parse(text, limits) }
        }
    }

    @Test func `a long namespace isn't multiplied by its attributes`() {
        let attributes = (0..<40_000).map { " p:a\($0)=''" }.joined()
        let text = "<a xmlns:p='\(String(repeating: "u", count: 500_000))'\(attributes)/>"
        #expect(throws: XMLError.tooLarge(limit: 128, unit: "attributes in a tag")) {
            try parse(text)
        }
    }
}

@Suite struct WritingTests {
    @Test func `every character is read back, or replaced if XML has no form for it`() throws {
        let values = Array(0...0x100) + [0xD7FF, 0xE000, 0xFFFD, 0xFFFE, 0xFFFF, 0x10FFFF]
        for scalar in values.compactMap({ Unicode.Scalar(UInt32($0)) }) {
            let isValid =
                "\t\n\r".unicodeScalars.contains(scalar)
                || scalar >= " " && scalar != "\u{FFFE}" && scalar != "\u{FFFF}"
            var writer = XMLWriter()
            writer.markup("<a")
            writer.attribute("b", "x\(scalar)")
            writer.markup(">")
            writer.text("]]\(scalar)y")
            writer.close("a")
            let root = try XMLElement(parsing: writer.bytes)
            let expected = isValid ? "\(scalar)" : "\u{FFFD}"
            #expect(root.text == "]]\(expected)y")
            #expect(root.attribute(XMLName("b")) == "x\(expected)")
        }
    }

    @Test func `a tree keeps its meaning inside another document`() throws {
        let tree = try parse(
            #"<a xmlns:p="u:p" xml:lang="de" p:b="&quot;">x<p:ü p:c="" p:d=""><e/></p:ü><xml:f/></a>"#
        )
        var writer = XMLWriter()
        writer.open("outer", namespace: "u:outer")
        writer.write(tree)
        writer.close("outer")
        #expect(try XMLElement(parsing: writer.bytes).children == [tree])
    }

    @Test func `numbers and paths have their exact form`() {
        var writer = XMLWriter()
        writer.element("n", Int.min)
        writer.number(42, width: 4)
        writer.percentEncoded("a/ü +~_.-@[`{:,", keepingSlashes: true)
        writer.percentEncoded("/")
        #expect(
            String(decoding: writer.takeBytes(), as: UTF8.self)
                == "<n>-9223372036854775808</n>0042a/%C3%BC%20%2B~_.-%40%5B%60%7B%3A%2C%2F")
        #expect(writer.byteCount == 0)
    }

    @Test func `the output survives the growth of its buffer`() throws {
        let text = String(repeating: "<ü", count: 50_000)
        var writer = XMLWriter()
        writer.element("a", text)
        #expect(try XMLElement(parsing: writer.bytes).text == text)
    }
}
