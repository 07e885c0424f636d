import Client
import Crypto
import Foundation  // Base64.
import JSON
import TestSupport
import Testing

/// Every way to save a file follows the same rules. One server serves all checks.
@Suite(.ownThread) struct SaveTests {
    @Test func `all ways to save keep conditions, checksums, times and retries`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let saver = Saver(client: try anna.client())
            for way in Saver.Way.allCases {
                try checkConditions(way, saver)
                try checkChecksumsAndRetries(way, saver)
            }
            try checkChunks(saver)
            try checkBatch(saver)
            try checkForm(saver)
            try checkDetails(saver)
            try checkUnknownFields(saver)
            try checkUploadLink(saver)
            try checkFalseChecksum(saver, anonymous: anna.anonymousClient())
            #expect(server.stop() == 0)
        }
    }

    private func checkConditions(_ way: Saver.Way, _ saver: Saver) throws {
        let name = "conditions \(way)"
        let stale = try saver.save(.name, name, "one").text("etag")
        let current = try saver.save(.name, name, "two").text("etag")
        for (field, value, outcome) in [
            ("if_match", stale, "412 changed"), ("if_match", "W/" + current, "412 changed"),
            ("if_match", #""other""#, "412 changed"), ("if_none_match", "*", "412 changed"),
            ("if_none_match", "\(stale), \(current)", "412 changed"),
            ("if_match", String(current.dropFirst()), "400 bad_condition"),
            ("if_none_match", "*, " + stale, "400 bad_condition"),
        ] {
            let answer = try saver.save(way, name, "lost", [field: value])
            #expect(answer.outcome == outcome, "\(way): \(field) \(value)")
        }
        #expect(try saver.content(of: name) == "two", "\(way)")
        let copy = try saver.save(way, name, "mine", ["if_match": stale, "on_conflict": "copy"])
        #expect(try copy.json["is_conflict"] != nil && saver.content(of: name) == "two", "\(way)")
        #expect(copy.text("checksum") == sha256("mine"), "\(way)")
        let both = ["if_match": "\(stale), \(current)", "if_none_match": stale]
        #expect(try saver.save(way, name, "three", both).outcome == "saved", "\(way)")
        #expect(try saver.content(of: name) == "three", "\(way)")
        guard way != .id else { return }
        for tag in ["*", current] {
            let answer = try saver.save(way, name + " absent", "lost", ["if_match": tag])
            #expect(answer.outcome == "412 changed", "\(way)")
        }
    }

    private func checkChecksumsAndRetries(_ way: Saver.Way, _ saver: Saver) throws {
        // The contents cover an empty file, an inline file and a file of one chunk.
        for content in ["", "small", String(repeating: "large", count: 5_000)] {
            let name = "retries \(way) \(content.count)"
            let base = try saver.save(.name, name, "base").text("etag")
            let wrong = try saver.save(way, name, content, ["checksum": sha256("other")])
            #expect(wrong.outcome == "400 checksum_mismatch", "\(name)")
            let time = "2020-02-03T04:05:06.000000007Z"
            let request = try saver.request(
                way, name, content, ["modified_at": time, "if_match": base])
            let first = try saver.send(request, key: name)
            let listed = try saver.client.items(in: saver.client.item(at: "/"))
            for file in [first.json, try #require(listed.first { $0.name == name }).json] {
                #expect(file["checksum"]?.string == sha256(content), "\(name)")
                #expect(file["modified_at"]?.string == time, "\(name)")
            }
            _ = try saver.save(.name, name, "newer")
            let second = try saver.send(request, key: name)
            #expect(second.json.text == first.json.text, "\(name)")
            #expect(try saver.content(of: name) == "newer", "\(name)")
        }
    }

    private func checkChunks(_ saver: Saver) throws {
        let base = try saver.save(.name, "chunks", "one").text("etag")
        let overtaken = try saver.begin("chunks", ["a", "b"], ["if_match": base])
        let unconditional = try saver.begin("chunks", ["a", "b"], [:])
        _ = try saver.save(.name, "chunks", "two")
        #expect(try saver.send(overtaken).outcome == "412 changed")
        var late = unconditional
        late.headers.append("If-Match: \(base)")
        #expect(try saver.send(late).outcome == "412 changed")
        #expect(try saver.send(unconditional).text("checksum") == sha256("ab"))
        let stated = try saver.begin("chunks", ["c", "d"], ["checksum": sha256("cd")])
        #expect(try saver.send(stated).text("checksum") == sha256("cd"))

        // The file has more chunks than one command lists, so the gateway creates an upload itself.
        let bytes = [UInt8](repeating: 7, count: 33 << 20)
        let large = Saver.Request("PUT", "folders/root/files/large", bytes, ["If-None-Match: *"])
        for _ in 0..<2 {
            let checksum = unsafe SHA256.digest(of: bytes.span.bytes).hex
            #expect(try saver.send(large, key: "large").text("checksum") == checksum)
        }
        #expect(try saver.client.ask("GET", "me")["quota"]?["reserved"]?.integer == 0)
    }

    /// Checks that a guest can't store a false checksum. The owner's client would consider the file
    /// unchanged, and never upload it again.
    private func checkFalseChecksum(_ saver: Saver, anonymous: APIClient) throws {
        let id = try saver.client.makeFolders(at: "/edited").id
        let link = try saver.client.ask(
            "POST", "shares/public", Saver.json(["resource_id": id, "permission": "write"]))
        var visitor = Saver(client: anonymous)
        visitor.headers = ["Cairn-Link: \(try #require(link["short_code"]?.string))"]
        let fields = ["parent_folder_id": id, "checksum": sha256("ab")]
        let forged = try visitor.send(visitor.begin("forged", ["x", "y"], fields))
        #expect(forged.outcome == "400 checksum_mismatch")
        let honest = try visitor.send(visitor.begin("honest", ["a", "b"], fields))
        #expect(honest.text("checksum") == sha256("ab"))
        let verified = try visitor.send(visitor.begin("verified", ["ab"], fields))
        #expect(verified.text("checksum") == sha256("ab"))
    }

    private func checkBatch(_ saver: Saver) throws {
        _ = try saver.save(.name, "taken", "old")
        let entries: [[String: String]] = [
            ["name": "first"], ["name": "taken", "if_none_match": "*"], ["name": "a/b"],
            ["name": "time", "modified_at": "yesterday"], ["name": "sum", "checksum": sha256("")],
            ["name": String(repeating: "x", count: 2_000)], ["name": "last"],
        ]
        let body = entries.flatMap { Saver.entry($0, "batch") }
        func results() throws -> [JSONValue] {
            let response = try saver.client.send(
                "POST", "files/batch", .bytes(body), ["Idempotency-Key: mixed"])
            return try APIClient.value(of: response)["results"]?.items ?? []
        }
        let first = try results()
        #expect(first.map { $0["name"]?.string } == entries.map { $0["name"] })
        #expect(
            first.map { $0["error"]?["status"]?.integer } == [nil, 412, 400, 400, 400, 400, nil])
        // Now the second entry could be saved, which must not make the batch a new request.
        try saver.client.ask("DELETE", "files/\(saver.client.item(at: "/taken").id)")
        _ = try saver.save(.name, "first", "newer")
        #expect(try results().map(\.text) == first.map(\.text))
        #expect(try saver.content(of: "first") == "newer")
        let whole = Saver.Request("POST", "files/batch", body, ["If-Match: *"])
        #expect(try saver.send(whole).outcome == "400 bad_condition")
    }

    private func checkForm(_ saver: Saver) throws {
        let folder = try saver.client.makeFolders(at: "/forms").id
        let fields = ["parent_folder_id": folder, "metadata": #"{"description":"late"}"#]
        let made = try saver.save(.form, "a;b", "form", fields)
        #expect(made.text("parent_folder_id") == folder && made.text("description") == "late")
        #expect(made.text("name") == "a;b")
        for field in ["file", "folder"] {
            #expect(try saver.save(.form, "refused", "x", [field: "y"]).outcome == "400 bad_form")
        }
        #expect(try saver.client.itemIfExists(at: "/refused") == nil)
    }

    private func checkDetails(_ saver: Saver) throws {
        let client = saver.client
        let digest = unsafe SHA256.digest(of: Array("one".utf8).span.bytes)
        let header = "sha-256=:\(Data((0..<32).map { digest.bytes[$0] }).base64EncodedString()):"
        func put(_ content: String, _ header: String) throws -> Saver.Answer {
            try saver.send(.init("PUT", "folders/root/files/d", Array(content.utf8), [header]))
        }
        #expect(try put("two", "Repr-Digest: \(header)").outcome == "400 checksum_mismatch")
        #expect(try put("one", "Repr-Digest: sha-256=:AA==:").outcome == "400 bad_hash")
        #expect(try put("one", "Content-Encoding: gzip").outcome == "415 unsupported_encoding")
        #expect(try put("one", "Content-Range: bytes 3-5/6").outcome == "400 bad_range")
        #expect(try client.itemIfExists(at: "/d") == nil)
        let id = try put("one", "Repr-Digest: \(header)").text("file_id")
        #expect(try put("two", "Content-Type: text/csv").text("mime_type") == "text/csv")
        let download = try client.send("GET", "files/\(id)/download?version=1")
        #expect(download.headers["repr-digest"] == header)
        let restored = try client.ask("POST", "files/\(id)/versions/1/restore")
        for file in [restored, try client.ask("POST", "files/\(id)/copy")] {
            #expect(file["checksum"]?.string == digest.hex)
        }
        let versions = try client.ask("GET", "files/\(id)/versions")["versions"]?.items ?? []
        #expect(versions.map { $0["checksum"]?.string } == ["one", "two", "one"].map(sha256))
        let details = ["modified_at": "2001-02-03T04:05:06.123456Z", "mime_type": "text/plain"]
        let changed = try client.ask("PATCH", "files/\(id)", Saver.json(details))
        for (field, value) in details { #expect(changed[field]?.string == value) }
        #expect(changed["etag"]?.string == restored["etag"]?.string)
    }

    private func checkUnknownFields(_ saver: Saver) throws {
        let id = try saver.save(.name, "typo", "kept").text("file_id")
        for way in Saver.Way.allCases {
            let answer = try saver.save(way, "typo", "lost", ["ifmatch": "stale"])
            #expect(answer.outcome.hasPrefix("400 bad_"), "\(way)")
        }
        let form = try saver.save(.form, "typo", "lost", ["metadata": #"{"ifmatch":"stale"}"#])
        #expect(form.outcome == "400 bad_field")
        for (method, path, body, outcome) in [
            ("POST", "me/tokens", #"{"name":"a","read_only":true}"#, "400 bad_field"),
            ("POST", "shares/public", #"{"resource_id":"\#(id)","pasword":"a"}"#, "400 bad_field"),
            ("DELETE", "files/\(id)?permanent=1", "", "400 bad_query"),
        ] {
            #expect(try saver.send(.init(method, path, Array(body.utf8))).outcome == outcome)
        }
        #expect(try saver.content(of: "typo") == "kept")
    }

    private func checkUploadLink(_ saver: Saver) throws {
        let folder = try saver.client.makeFolders(at: "/inbox").id
        let place = ["parent_folder_id": folder]
        let secret = try saver.save(.batch, "secret", "kept", place).text("etag")
        let link = try saver.client.ask(
            "POST", "shares/public", Saver.json(["resource_id": folder, "permission": "upload"]))
        var visitor = saver
        visitor.headers = ["Cairn-Link: \(try #require(link["short_code"]?.string))"]
        for way in [Saver.Way.form, .chunks, .batch] {
            for condition in [["if_match": "*"], ["if_match": secret], ["if_none_match": "*"]] {
                let answers = try ["secret", "absent \(way)"].map { name in
                    let fields = place.merging(condition) { one, _ in one }
                    let answer = try visitor.save(way, name, "new", fields)
                    return answer.outcome + answer.json.text.replacing(name, with: "")
                }
                #expect(answers[0] == answers[1], "\(way): \(condition)")
            }
        }
        // The precondition fails before the chunks are read back, which would find the wrong checksum.
        let end = try visitor.begin(
            "late", ["la", "te"], place.merging(["checksum": sha256("x")]) { one, _ in one })
        let refused = try visitor.send(
            .init("POST", "files/upload/complete", end.body, ["If-Match: *"]))
        #expect(refused.outcome.hasPrefix("412"))
        #expect(try saver.content(of: "inbox/secret") == "kept")
    }
}

private func sha256(_ text: String) -> String {
    let bytes = Array(text.utf8)
    return unsafe SHA256.digest(of: bytes.span.bytes).hex
}

/// Sends the same save in each of the API's ways. Fields have the names that they have in JSON.
private struct Saver {
    enum Way: CaseIterable { case name, id, form, chunks, batch }

    struct Request {
        let method: String
        let path: String
        let body: [UInt8]
        var headers: [String]

        init(_ method: String, _ path: String, _ body: [UInt8], _ headers: [String] = []) {
            (self.method, self.path, self.body, self.headers) = (method, path, body, headers)
        }
    }

    struct Answer {
        /// "saved", or the status and the code of a refusal.
        let outcome: String
        var json = JSONValue(.null)

        func text(_ field: String) -> String { json[field]?.string ?? "no \(field): \(outcome)" }
    }

    let client: APIClient
    var headers: [String] = []

    static func json(
        _ fields: [String: String], _ others: [(String, JSONValue.Content)] = []
    ) -> JSONValue {
        object(fields.map { ($0.key, JSONValue.Content.string($0.value)) } + others)
    }

    static func entry(_ fields: [String: String], _ content: String) -> [UInt8] {
        Array("\(json(fields, [("size", number(content.utf8.count))]).text)\n\(content)".utf8)
    }

    func content(of path: String) throws -> String {
        let id = try client.item(at: "/" + path).id
        return String(decoding: try client.send("GET", "files/\(id)/download").body, as: UTF8.self)
    }

    func save(
        _ way: Way, _ name: String, _ content: String, _ fields: [String: String] = [:]
    ) throws -> Answer {
        do { return try send(request(way, name, content, fields)) } catch let error
            as APIClient.Refused
        {
            return Answer(outcome: "\(error.status) \(error.code)")
        }
    }

    func send(_ request: Request, key: String? = nil) throws -> Answer {
        let all = headers + request.headers + (key.map { ["Idempotency-Key: \($0)"] } ?? [])
        do {
            let json = try APIClient.value(
                of: client.send(request.method, request.path, .bytes(request.body), all))
            let file = json["results"]?.items.first ?? json
            guard let error = file["error"] else { return Answer(outcome: "saved", json: file) }
            return Answer(
                outcome: "\(error["status"]?.integer ?? 0) \(error["code"]?.string ?? "")")
        } catch let error as APIClient.Refused {
            return Answer(outcome: "\(error.status) \(error.code)")
        }
    }

    /// The request that saves the file. For chunks, the requests before it are sent here.
    func request(
        _ way: Way, _ name: String, _ content: String, _ fields: [String: String]
    ) throws -> Request {
        switch way {
        case .name, .id:
            var path = "folders/root/files/\(name.replacing(" ", with: "%20"))?"
            if way == .id { path = "files/\(try client.item(at: "/" + name).id)/content?" }
            var headers: [String] = []
            for (field, value) in fields {
                if field.hasPrefix("if_") {
                    headers.append("\(field.replacing("_", with: "-")): \(value)")
                } else {
                    path += "\(field == "checksum" ? "sha256" : field)=\(value)&"
                }
            }
            return Request("PUT", String(path.dropLast()), Array(content.utf8), headers)
        case .form:
            let start = "--boundary\r\nContent-Disposition: form-data; name="
            var body = "\(start)\"file\"; filename=\"\(name)\"\r\n\r\n\(content)\r\n"
            for (field, value) in fields { body += "\(start)\"\(field)\"\r\n\r\n\(value)\r\n" }
            return Request(
                "POST", "files/upload", Array("\(body)--boundary--\r\n".utf8),
                ["Content-Type: multipart/form-data; boundary=boundary"])
        case .chunks: return try begin(name, content.isEmpty ? [] : [content], fields)
        case .batch:
            let named = fields.merging(["name": name]) { one, _ in one }
            return Request("POST", "files/batch", Self.entry(named, content))
        }
    }

    /// Begins an upload and sends its chunks. Returns the request that completes it.
    func begin(_ name: String, _ chunks: [String], _ fields: [String: String]) throws -> Request {
        let details: [(String, JSONValue.Content)] = [
            ("name", .string(name)), ("size", number(chunks.joined().utf8.count)),
            ("chunk_hashes", array(chunks.map { JSONValue(.string(sha256($0))) })),
            ("chunk_sizes", array(chunks.map { JSONValue(number($0.utf8.count)) })),
        ]
        let body = Array(Self.json(fields, details).text.utf8)
        let begun = try APIClient.value(
            of: client.send("POST", "files/upload/init", .bytes(body), headers))
        let id = try #require(begun["upload_id"]?.string)
        for chunk in chunks {
            let path = "files/upload/\(id)/chunks/\(sha256(chunk))"
            _ = try client.send("PUT", path, .bytes(Array(chunk.utf8)), headers)
        }
        return Request(
            "POST", "files/upload/complete", Array(Self.json(["upload_id": id]).text.utf8))
    }
}
