import Files
import HTTP
import Testing
import World
import XML

@testable import DAV

private func fields(_ body: String, query: String = "", type: String? = nil) throws -> FormFields {
    try FormFields(
        query: try #require(Target("/?" + query)), body: Array(body.utf8), contentType: type)
}

@Suite struct FormFieldsTests {
    @Test func `the query, a form and JSON give the same fields`() throws {
        for parsed in [
            try fields("", query: "path=%2Fa+b%2F%C3%BC&shareType=3"),
            try fields("path=/a b/ü", query: "shareType=3"),
            try fields("path=/a+b/%c3%bc/&shareType=3", type: "application/json"),
            try fields(#"{"path":"a b/ü","shareType":3,"note":null}"#, type: "application/json"),
        ] {
            #expect(parsed.path("path") == ["a b", "ü"])
            #expect(try parsed.number("shareType") == 3 && parsed["note"] == nil)
        }
    }

    @Test func `a malformed body is refused without repeating it`() {
        for (body, type) in [("password=secret%", ""), (#"{"secret":"#, "application/json")] {
            let error = #expect(throws: DAVError.self) { try fields(body, type: type) }
            #expect(error?.status == 400 && error?.message.contains("secret") == false)
        }
    }
}

@Suite struct ShareFieldTests {
    @Test(arguments: [true, false])
    func `no share allows more than its permission bits`(isFolder: Bool) {
        var acceptedCount = 0
        for bits in -2...40 {
            let asked = SharePermissions(rawValue: bits)
            guard let access = try? asked.access(isFolder: isFolder) else { continue }
            acceptedCount += 1
            #expect(asked.isSuperset(of: SharePermissions(access, isFolder: isFolder)), "\(bits)")
        }
        #expect(acceptedCount == (isFolder ? 6 : 16))
    }

    @Test func `an absent setting is kept, and an empty one is removed`() throws {
        let kept = try ShareSettings(fields("label=x"), isFolder: true)
        #expect(kept.access == nil && kept.password == nil && kept.expires == nil)
        let removed = try ShareSettings(fields("password=&expireDate="), isFolder: true)
        #expect(removed.password == .some(nil) && removed.expires == .some(nil))
        let dated = try ShareSettings(fields("expireDate=2031-02-03 00:00:00"), isFolder: true)
        #expect(dated.expires??.text == "2031-02-03T23:59:59Z")
    }

    @Test(arguments: [
        "hideDownload=true", #"attributes=[{"key":"download","value": false}]"#,
        "expireDate=2031-02-30", "expireDate=soon", "permissions=5", "permissions=all",
    ])
    func `a setting that can't be honored is refused`(body: String) {
        #expect(throws: DAVError.self) { try ShareSettings(fields(body), isFolder: true) }
    }
}

@Suite struct PieceNameTests {
    @Test func `the pieces of every app are ordered by number`() {
        let names = ["00001", "10", "0000000010000000", "000000010485760-000000020971519"]
        #expect(names.map(DAVService.pieceNumber(of:)) == [1, 10, 10_000_000, 10_485_760])
        for name in ["", ".file", "+1", "-1", "1-", "1-2-3", "1a", "١", "18446744073709551616"] {
            #expect(DAVService.pieceNumber(of: name) == nil, "\(name)")
        }
    }
}

@Suite struct SearchConditionTests {
    private func condition(_ content: String) throws -> SearchCondition {
        let text = #"<where xmlns="DAV:">\#(content)</where>"#
        return try SearchCondition(XMLElement(parsing: Array(text.utf8)))
    }

    private func term(_ word: String, _ property: String, _ literal: String) -> String {
        "<\(word)><prop><\(property)/></prop><literal>\(literal)</literal></\(word)>"
    }

    @Test func `patterns have wildcards and escapes`() {
        for (pattern, text) in [("%", ""), ("a%b%c", "abbcbc"), ("_ü%", "aü"), (#"1\%"#, "1%")] {
            #expect(LikePattern(pattern).matches(text), "\(pattern)")
        }
        let long = String(repeating: "a", count: 255)
        let hostile = String(repeating: "%a", count: 200) + "b"
        for (pattern, text) in [
            ("", "a"), ("a%b", "abc"), ("_", ""), (#"1\%"#, "12"), (hostile, long),
        ] {
            #expect(!LikePattern(pattern).matches(text), "\(pattern)")
        }
    }

    @Test func `the search for photos uses the index of each type`() throws {
        let types = ["image/%", "video/%"].map { term("like", "getcontenttype", $0) }.joined()
        let before = term("lt", "getlastmodified", "2026-01-01T00:00:00+01:00")
        let filters = try condition("<and><or>\(types)</or><or>\(before)</or></and>").filters(
            in: nil)
        #expect(filters.map(\.mediaType) == ["image/", "video/"])
        #expect(filters.allSatisfy { $0.modifiedBefore?.text == "2025-12-31T23:00:01Z" })
    }

    @Test func `a negation or an open alternative narrows nothing`() throws {
        let named = term("like", "displayname", "%cat%")
        #expect(try condition(named).filters(in: nil).map(\.text) == [" cat "])
        for content in ["<not>\(named)</not>", "<or>\(named)<not>\(named)</not></or>"] {
            #expect(try condition(content).filters(in: nil).map(\.text) == [nil])
        }
    }

    @Test func `hostile conditions are refused or harmless`() throws {
        for content in [
            String(repeating: "<is-collection/>", count: 40), "<contains>x</contains>", "<eq/>",
            term("like", "displayname", String(repeating: "%a", count: 300)),
            term("gt", "getlastmodified", "99999999999999999999"),
        ] {
            #expect(throws: DAVError.self) { try condition(content) }
        }
        let extreme =
            term("eq", "getlastmodified", "9223372035") + term("lt", "getcontentlength", "-1")
        #expect(try condition(extreme).filters(in: nil).count == 1)
    }
}
