import Files
import HTTP
import Testing
import World
import XML

@testable import DAV

private func document(_ root: String, _ content: String) throws -> XMLElement {
    let text = """
        <D:\(root) xmlns:D="DAV:" xmlns:o="http://owncloud.org/ns" xmlns:x="u:x" xml:lang="de">\
        \(content)</D:\(root)>
        """
    return try XMLElement(parsing: Array(text.utf8))
}

@Suite struct HeaderURLTests {
    @Test(arguments: [
        "/dav/a%20b/%c3%bc%3F", "/dav/a b/ü?", "https://h:1/dav/a%20b//%C3%BC%3f/",
        "HTTPS://me@H:1/dav/a b/ü?", "https%3A//h%3A1/dav/a%20b/%C3%BC%3F",
    ])
    func `every spelling of a destination has the same names`(text: String) throws {
        let url = try HeaderURL(text)
        #expect(url.names == ["dav", "a b", "ü?"])
        #expect(url.site == (text.hasPrefix("/") ? nil : "https://h:1"))
    }

    @Test(arguments: [
        "", "a", "a/b/c", "http://", "http:///a", "/dav/../a", "/dav/%2e%2E/a", "/dav/a%2Fb",
        "/dav/%", "/dav/%00", "/dav/%ff",
    ])
    func `a malformed destination is refused`(text: String) {
        #expect(throws: (any Error).self) { try HeaderURL(text) }
    }

    @Test func `the tree has three addresses`() {
        #expect(TreeURL(["dav", "a"])?.path == ["a"])
        #expect(TreeURL(["remote.php", "webdav"])?.path == [])
        #expect(TreeURL(["remote.php", "dav", "files", "anna", "a"])?.user == "anna")
        #expect(TreeURL(["remote.php", "dav", "files"]) == nil)
        #expect(TreeURL(["remote.php", "dav", "uploads", "anna"]) == nil)
    }
}

@Suite struct PropertySelectionTests {
    @Test func `only what is asked for is read`() throws {
        func details(_ content: String) throws -> TreeDetails {
            try PropertySelection(propfind: document("propfind", content)).details
        }
        #expect(try details("<D:prop><D:getetag/><o:dDC/></D:prop>stray text") == [])
        #expect(try details("<D:prop><o:size/></D:prop>") == .folderSizes)
        #expect(try details("<D:prop><x:a/></D:prop>") == .properties)
        #expect(try details("<D:propname/>") == .properties)
    }

    @Test func `a repeated name is answered once`() throws {
        let names = String(repeating: "<D:getetag/><x:a/>", count: 100)
        let selection = try PropertySelection(prop: document("prop", names))
        #expect(selection.live == [.entityTag] && selection.dead.map(\.key) == ["{u:x}a"])
    }

    @Test func `the live properties fit into the writer's bit set`() {
        #expect(LiveProperty.allCases.count <= UInt64.bitWidth)
    }
}

@Suite struct PropertyPatchTests {
    private func patch(_ instructions: (String, String)...) throws -> PropertyPatch {
        let content = instructions.map { "<D:\($0)><D:prop>\($1)</D:prop></D:\($0)>" }.joined()
        return try PropertyPatch(document("propertyupdate", content))
    }

    @Test func `the last instruction for a property decides`() throws {
        let update = try patch(
            ("set", "<x:a>1</x:a>"), ("remove", "<x:a/><x:b/>"), ("set", "<x:b>2</x:b>")
        ).update
        #expect(update.removedProperties == ["{u:x}a"])
        #expect(update.properties.map(\.value) == [#"<b xmlns="u:x" xml:lang="de">2</b>"#])
        #expect(update.properties.map(\.xmlName) == [XMLName("b", in: "u:x")])
    }

    @Test func `one failed instruction fails the others`() throws {
        let patch = try patch(("set", "<x:a/><D:getetag/><D:lastmodified>soon</D:lastmodified>"))
        #expect(!patch.isValid && patch.groups.map(\.status) == [403, 409, 424])
    }

    @Test func `a time in seconds never overflows`() {
        #expect(WallTime(secondsText: "1614834367.5")?.secondsSince1970 == 1_614_834_367)
        #expect(WallTime(secondsText: "\(Int64.min)")?.secondsSince1970 == 0)
        for text in ["", "1e9", "9223372037", "\(Int64.max)"] {
            #expect(WallTime(secondsText: text) == nil)
        }
    }
}
