import APIModel
import JSON
import Testing
import World

private struct Part: APIObject {
    var sizes: [Int] = []

    static let fields: [Field<Self>] = [.required("sizes", \.sizes).limited(to: 1...3)]
}

private struct Example: APIOperation {
    typealias Output = Part
    static let definition = OperationDefinition(
        .patch, "things/{thing_id}", "Change a thing.", access: .writeOrLink)

    var id = ""
    var paging = API.Paging()
    var isForced = false
    var name = ""
    var part: Part?
    var expiry: WallTime??

    static let fields: [Field<Self>] =
        [
            .path("thing_id", \.id), .defaulted("force", \.isForced, in: .query),
            .required("name", \.name), .optional("part", \.part), .clearable("expiry", \.expiry),
        ] + Field.embedding(\.paging, API.Paging.fields)
}

@Suite struct FieldTests {
    private func json(_ text: String) throws -> JSONValue {
        try JSONValue(
            parsing: Array(text.utf8), limits: JSONLimits(byteCountMax: 1 << 16, depthMax: 16))
    }

    private func read(_ body: String, query: [(name: String, value: String)] = []) throws -> Example
    {
        var input = try Example(path: ["thing_id": "7"], query: query) { _ in nil }
        try input.read(body: json(body), .reject)
        return input
    }

    @Test(arguments: [
        (#"{}"#, "name"), (#"{"name": 1}"#, "name"), (#"{"name": null}"#, "name"),
        (#"{"name": "a", "nmae": "a"}"#, "nmae"), (#"{"name": "a", "force": true}"#, "force"),
        (#"{"name": "a", "part": {"sizes": [1, "2"]}}"#, "part.sizes[1]"),
        (#"{"name": "a", "part": {"sizes": [-1]}}"#, "part.sizes[0]"),
        (#"{"name": "a", "part": {"sizes": []}}"#, "part.sizes"),
        (#"{"name": "a", "part": {"sizes": [1], "x": 1}}"#, "part.x"),
        (#"{"name": "a", "expiry": "2027-02-30"}"#, "expiry"), (#"[]"#, ""),
    ])
    func `a wrong body is rejected with the name of the field`(body: String, name: String) {
        let error = #expect(throws: FieldError.self) { try read(body) }
        #expect(error?.name == name)
    }

    @Test(arguments: [("limit", "0"), ("limit", "1001"), ("limit", "x"), ("force", "1"), ("x", "")])
    func `a wrong parameter is rejected by its name`(name: String, value: String) {
        let error = #expect(throws: FieldError.self) {
            try read(#"{"name": "a"}"#, query: [(name, value)])
        }
        #expect(error?.name == name && error?.location == .query)
    }

    @Test func `a repeated parameter is rejected`() {
        #expect(throws: FieldError.self) {
            try read(#"{"name": "a"}"#, query: [("force", "false"), ("force", "true")])
        }
    }

    @Test func `an update tells an absent field from null`() throws {
        #expect(try read(#"{"name": "a"}"#).expiry == .none)
        #expect(try read(#"{"name": "a", "expiry": null}"#).expiry == .some(nil))
        let dated = try read(#"{"name": "a", "expiry": "2027-01-31"}"#)
        #expect(dated.expiry == WallTime(text: "2027-01-31T00:00:00Z"))
    }

    @Test func `a client puts each field in its place`() {
        let request = EncodedRequest(
            Example {
                ($0.id, $0.name, $0.expiry) = ("a/b", "c", .some(nil))
                $0.paging.cursor = "x&y"
            })
        #expect(request.target == "things/a%2Fb?force=false&limit=100&cursor=x%26y")
        #expect(request.body?.text == #"{"name":"c","expiry":null}"#)
    }

    @Test func `a client ignores the fields of a newer server`() throws {
        #expect(try Part(json: json(#"{"sizes": [2], "new": 1}"#), .ignore).sizes == [2])
    }

    @Test func `the document describes what the reader accepts`() throws {
        let document = OpenAPIDocument.json(of: [Example.self])
        let operation = try #require(document["paths"]?["/api/v1/things/{thing_id}"]?["patch"])
        #expect(operation["security"]?.text == #"[{"token":[]},{"link":[]}]"#)
        let parameters = operation["parameters"]?.items.compactMap { $0["name"]?.string }
        #expect(parameters == ["thing_id", "force", "limit", "cursor", "Idempotency-Key"])
        let body = operation["requestBody"]?["content"]?["application/json"]?["schema"]
        #expect(body?["required"]?.text == #"["name"]"#)
        let sizes = document["components"]?["schemas"]?["Part"]?["properties"]?["sizes"]
        #expect(sizes?["maxItems"]?.integer == 3)
    }
}
