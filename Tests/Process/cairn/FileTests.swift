import Client
import Crypto
import Foundation  // Files and folders.
import JSON
import TestSupport
import Testing
import World

/// Tests of file operations through a real server.
@Suite(.ownThread) struct FileTests {
    private func write(_ byteCount: Int, to path: String) throws -> Data {
        let source = try #require(FileHandle(forReadingAtPath: "/dev/urandom"))
        let bytes = try source.read(upToCount: byteCount) ?? Data()
        try bytes.write(to: URL(filePath: path))
        return bytes
    }

    @Test func `folders survive a round trip over HTTPS`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder, isPlain: false)
            let anna = try TestUser("anna", of: server, isPlain: false)
            try FileManager.default.createDirectory(
                atPath: folder + "/photos/2026", withIntermediateDirectories: true)
            var contents: [String: Data] = [:]
            // The sizes cover empty files, inline files, single requests, and chunked files with
            // duplicate chunks.
            for (name, byteCount) in [
                ("empty", 0), ("small", 10_000), ("2026/medium é", 3_000_000),
                ("2026/large", 9_500_000),
            ] {
                contents[name] = try write(byteCount, to: "\(folder)/photos/\(name)")
            }
            let put = try anna.cairn("put", folder + "/photos", "/backup")
            #expect(put.code == 0, "\(put.talk)")
            #expect(put.output.split(separator: "\n").count == 4)
            let again = try anna.cairn("put", folder + "/photos", "/backup")
            #expect(again.talk.contains("4 unchanged"), "\(again.talk)")
            #expect(try anna.cairn("ls", "/backup/photos").output == "2026/\nempty\nsmall\n")

            let back = folder + "/back"
            try FileManager.default.createDirectory(
                atPath: back, withIntermediateDirectories: false)
            let get = try anna.cairn("get", "/backup/photos", back)
            #expect(get.code == 0, "\(get.talk)")
            for (name, content) in contents {
                let isSame =
                    try Data(contentsOf: URL(filePath: "\(back)/photos/\(name)")) == content
                #expect(isSame, "\(name)")
            }
            #expect(server.stop() == 0)
        }
    }

    @Test func `files are moved, copied, replaced, removed and restored`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            func done(_ words: String...) throws -> String {
                let run = try Run(words, variables: ["HOME": anna.home])
                #expect(run.code == 0, "\(words): \(run.talk)")
                return run.output
            }
            try "one".write(toFile: folder + "/a.txt", atomically: true, encoding: .utf8)
            _ = try done("put", folder + "/a.txt")
            _ = try done("mkdir", "/x/y")
            _ = try done("mv", "/a.txt", "/x/y")
            _ = try done("cp", "/x/y/a.txt", "/x/b.txt")
            #expect(try done("cat", "/x/b.txt") == "one")
            try "two!".write(toFile: folder + "/a.txt", atomically: true, encoding: .utf8)
            _ = try done("put", folder + "/a.txt", "/x/y/")
            #expect(try done("cat", "/x/y/a.txt") == "two!")
            _ = try done("versions", "/x/y/a.txt", "--restore", "1")
            #expect(try done("cat", "/x/y/a.txt") == "one")
            _ = try done("rm", "/x/y")
            #expect(try done("ls", "/x") == "b.txt\n")
            #expect(try done("ls", "--trash") == "y/\n")
            _ = try done("trash", "restore", "y")
            #expect(try done("ls", "/x/y") == "a.txt\n")
            #expect(try done("file", "size", "/x").contains("6 bytes"))
            #expect(try done("account", "show").hasPrefix("anna: "))
            // Local files are kept.
            let refused = try anna.cairn("get", "/x/y/a.txt", folder)
            #expect(refused.code == 1 && refused.talk.contains("--overwrite"), "\(refused.talk)")
            let missing = try anna.cairn("cat", "/x/z")
            #expect(missing.talk.contains("no such file or folder"), "\(missing.talk)")
            _ = try done("rm", "/x")
            _ = try done("trash", "empty")
            #expect(try done("ls", "--trash") == "")
            let elsewhere = try anna.cairn("ls", "--url", "http://127.0.0.1:1")
            #expect(elsewhere.code == 1, "the login is for another server")
            _ = try done("logout")
            #expect(try anna.cairn("ls").talk.contains("cairn login"))
            #expect(server.stop() == 0)
        }
    }

    @Test func `a new quota applies at once, and a deleted account's drive is gone`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let film = try write(2_000_000, to: folder + "/film")
            #expect(try anna.cairn("put", folder + "/film").code == 0)
            func isFull() throws -> Bool {
                try anna.cairn("put", folder + "/film", "/again").talk.contains("quota")
            }
            #expect(try server.cairn("admin", "user", "set", "anna", "--quota", "3MB").code == 0)
            for _ in 0..<40 where try !anna.cairn("account", "show").output.contains("3.0 MB") {
                usleep(250_000)
            }
            #expect(try isFull())
            #expect(try server.cairn("admin", "user", "set", "anna", "--quota", "9MB").code == 0)
            for _ in 0..<40 where try isFull() { usleep(250_000) }
            #expect(try !isFull())

            let chunk = unsafe SHA256.digest(of: Array(film).span.bytes).hex
            func isInUse() throws -> Bool {
                try server.cairn("admin", "chunk", "locate", chunk).output.contains("Files refer")
            }
            #expect(try isInUse())
            let unconfirmed = try server.cairn("admin", "user", "delete", "anna")
            #expect(unconfirmed.code == 64 && unconfirmed.talk.contains("--yes"), "\(unconfirmed)")
            #expect(try server.cairn("admin", "user", "delete", "anna", "-y").code == 0)
            #expect(try anna.cairn("ls").code == 1)
            for _ in 0..<40 where try isInUse() { usleep(250_000) }
            #expect(try !isInUse())
            #expect(server.stop() == 0)
        }
    }

    @Test func `a folder is downloaded as of an earlier time, including deleted files`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            func put(_ name: String, _ content: String) throws {
                try content.write(
                    toFile: "\(folder)/\(name)", atomically: true, encoding: .utf8)
                #expect(try anna.cairn("put", "\(folder)/\(name)", "/x/y/").code == 0)
            }
            try put("a.txt", "one")
            try put("b.txt", "gone")
            sleep(2)
            let moment = WallTime(
                nanosecondsSince1970: Int64(Date().timeIntervalSince1970) * 1_000_000_000
            ).text
            sleep(2)
            try put("a.txt", "two!")
            try put("c.txt", "new")
            #expect(try anna.cairn("rm", "/x/y/b.txt").code == 0)
            #expect(try anna.cairn("rm", "/x").code == 0)
            let get = try anna.cairn("get", "/x/y", "--at", moment, folder)
            #expect(get.code == 0, "\(get.talk)")
            let names = try FileManager.default.contentsOfDirectory(atPath: folder + "/y")
            #expect(names.sorted() == ["a.txt", "b.txt"])
            #expect(try String(contentsOfFile: folder + "/y/a.txt", encoding: .utf8) == "one")
            let early = try anna.cairn("get", "/x", "--at", "2001-01-01", folder)
            #expect(early.code == 1 && early.talk.contains("no /x at that time"), "\(early.talk)")
            #expect(
                try anna.cairn("get", "/x", "--at", "tomorrow").talk.contains("2026-11-21T20:15"))
            #expect(server.stop() == 0)
        }
    }

    private func order(_ name: String, _ hashes: [String], _ sizes: [Int]) -> JSONValue {
        object([
            ("name", .string(name)), ("size", number(sizes.reduce(0, +))),
            ("chunk_hashes", array(hashes.map { JSONValue(.string($0)) })),
            ("chunk_sizes", array(sizes.map { JSONValue(number($0)) })),
        ])
    }

    @Test func `oversized requests are refused, and the server keeps running`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let client = try TestUser("anna", of: server).client()
            let made = try client.ask("POST", "folders", object([("name", .string("x"))]))
            let id = try #require(made["file_id"]?.string)
            let long = String(repeating: "é", count: 70_000)
            let bodies: [(String, String, JSONValue)] = [
                ("PATCH", "files/\(id)", object([("tags", array([JSONValue(.string(long))]))])),
                ("PATCH", "files/\(id)", object([("description", .string(long))])),
                ("PATCH", "files/\(id)", object([("name", .string(long))])),
                ("POST", "files/\(id)/comments", object([("text", .string(long))])),
                ("POST", "me/tokens", object([("name", .string(long))])),
                ("POST", "login", object([("name", .string(long)), ("password", .string("x"))])),
            ]
            for (method, path, body) in bodies {
                let refused = #expect(throws: APIClient.Refused.self, "\(path)") {
                    try client.ask(method, path, body)
                }
                #expect(400..<500 ~= refused?.status ?? 0, "\(path): \(refused?.description ?? "")")
            }
            let search = #expect(throws: APIClient.Refused.self) {
                try client.ask("GET", "search?q=" + String(repeating: "x", count: 6_000))
            }
            #expect(400..<500 ~= search?.status ?? 0, "\(search?.description ?? "")")
            #expect(server.stop() == 0)
        }
    }

    /// Returns fake hashes, whose chunks are never sent.
    private func hashes(_ count: Int, _ start: Int) -> [String] {
        (0..<count).map { place in
            let digits = String(start + place, radix: 16)
            return String(repeating: "0", count: 64 - digits.count) + digits
        }
    }

    @Test func `only one of two uploads starts if both together exceed the quota`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            func begin(_ name: String, _ megabyteCount: Int, _ start: Int) -> Bool {
                let sizes = [Int](repeating: 10_000_000, count: megabyteCount / 10)
                let order = order(name, hashes(sizes.count, start), sizes)
                return (try? anna.client().ask("POST", "files/upload/init", order)) != nil
            }
            // 14.4 of 15 GB are reserved.
            #expect(begin("first", 14_400, 1))
            let areBegun = [begin("one device", 500, 5_000), begin("another", 500, 9_000)]
            #expect(areBegun == [true, false])
            // The metadata of the two uploads takes a little of the last 100 MB.
            #expect(!begin("too much", 100, 20_000))
            #expect(begin("what is left", 90, 20_000))
            #expect(server.stop() == 0)
        }
    }

    @Test func `an upload of 512 chunks resumes after the server died`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let parts = (0..<512).map { place in
                [UInt8](repeating: UInt8(place % 251), count: 2_000 + place)
            }
            let hashes = parts.map { "\(unsafe SHA256.digest(of: $0.span.bytes))" }
            let order = order("film", hashes, parts.map(\.count))
            let client = try anna.client()
            let upload = try #require(
                try client.ask("POST", "files/upload/init", order)["upload_id"]?.string)
            func send(_ range: Range<Int>, _ client: APIClient) throws {
                for place in range {
                    _ = try client.send(
                        "PUT", "files/upload/\(upload)/chunks/\(hashes[place])",
                        .bytes(parts[place]))
                }
            }
            try send(0..<300, client)
            let port = try server.port(of: "clients")
            server.signal(SIGKILL)
            _ = server.exitCode()
            let again = try RunningServer(
                ["--client-listen", "127.0.0.1:\(port)"], folder: folder)
            let missing = try client.ask("POST", "files/upload/init", order)
            #expect(missing["upload_id"]?.string == upload)
            #expect(missing["missing_chunks"]?.items.compactMap(\.string) == Array(hashes[300...]))
            try send(300..<512, client)
            // The response is lost, and the client retries.
            let end = Array(object([("upload_id", .string(upload))]).text.utf8)
            var ids: Set<String> = []
            for _ in 0..<2 {
                let response = try client.send(
                    "POST", "files/upload/complete", .bytes(end), ["Idempotency-Key: the end"])
                let file = try APIClient.value(of: response)
                ids.insert(try #require(file["file_id"]?.string))
                #expect(file["version"]?.integer == 1 && file["is_conflict"] == nil)
            }
            #expect(ids.count == 1)
            #expect(try anna.cairn("cat", "/film").code == 0)
            #expect(again.stop() == 0)
        }
    }

    @Test func `a chunked upload sends only missing chunks, and reuses only the user's own`() throws
    {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let (anna, bert) = (try TestUser("anna", of: server), try TestUser("bert", of: server))
            let content = try write(9_000_000, to: folder + "/film")
            let parts = stride(from: 0, to: content.count, by: 4 << 20).map {
                [UInt8](content[$0..<min($0 + 4 << 20, content.count)])
            }
            let hashes = parts.map { "\(unsafe SHA256.digest(of: $0.span.bytes))" }
            func begin(_ name: String, _ client: APIClient) throws -> (
                id: String, missing: [String]
            ) {
                let order = object([
                    ("name", .string(name)), ("size", number(content.count)),
                    ("chunk_hashes", array(hashes.map { JSONValue(.string($0)) })),
                ])
                let begun = try client.ask("POST", "files/upload/init", order)
                return (
                    try #require(begun["upload_id"]?.string),
                    (begun["missing_chunks"]?.items ?? []).compactMap(\.string)
                )
            }
            func send(_ part: Int, _ upload: String, _ client: APIClient) throws {
                _ = try client.send(
                    "PUT", "files/upload/\(upload)/chunks/\(hashes[part])", .bytes(parts[part]))
            }
            func end(_ upload: String, _ client: APIClient) throws -> JSONValue {
                try client.ask(
                    "POST", "files/upload/complete", object([("upload_id", .string(upload))]))
            }
            let client = try anna.client()
            let first = try begin("film", client)
            #expect(first.missing == hashes)
            try send(1, first.id, client)
            // The client has crashed, and has forgotten the upload.
            let second = try begin("film", client)
            #expect(second.id == first.id && second.missing == [hashes[0], hashes[2]])
            #expect(throws: APIClient.Refused.self) { try end(first.id, client) }
            #expect(throws: APIClient.Refused.self) {
                _ = try client.send(
                    "PUT", "files/upload/\(first.id)/chunks/\(hashes[0])", .bytes(parts[2]))
            }
            try send(0, first.id, client)
            try send(2, first.id, client)
            let file = try end(first.id, client)
            #expect(file["size"]?.integer == content.count)
            #expect(try begin("same film", client).missing == [])
            let cut = object([
                ("name", .string("cut")), ("size", number(1)),
                ("chunk_hashes", array([JSONValue(.string(hashes[0]))])),
            ])
            let upload = try #require(
                client.ask("POST", "files/upload/init", cut)["upload_id"]?.string)
            let refused = #expect(throws: APIClient.Refused.self) { try end(upload, client) }
            #expect(refused?.status == 400, "the stored chunk has another length")
            // Knowing the hashes of another user's file doesn't give access to its bytes.
            #expect(try begin("film", try bert.client()).missing == hashes)
            #expect(server.stop() == 0)
        }
    }

    @Test func `bad requests are refused with a reason, and leave nothing behind`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let client = try anna.client()
            let text = HTTPConnection.Body.bytes(Array("text".utf8))
            func refusal(
                _ method: String, _ path: String, _ body: HTTPConnection.Body = .none,
                _ headers: [String] = []
            ) -> String {
                do {
                    _ = try client.send(method, path, body, headers)
                    return "done"
                } catch let error as APIClient.Refused {
                    return "\(error.status) \(error.code)"
                } catch { return "\(error)" }
            }
            let zeros = String(repeating: "0", count: 64)
            let file = "folders/root/files"
            #expect(refusal("PUT", "\(file)/a?sha256=\(zeros)", text) == "400 checksum_mismatch")
            #expect(refusal("PUT", "\(file)/a?sha256=12", text) == "400 bad_query")
            #expect(refusal("PUT", "\(file)/a%2Fb", text) == "400 name_slash")
            #expect(refusal("PUT", "\(file)/%2E%2E", text) == "400 bad_path")
            #expect(refusal("PUT", "\(file)/a%00b", text).hasPrefix("400 "))
            #expect(refusal("PUT", "\(file)/%FF", text).hasPrefix("400 "))
            let long = String(repeating: "a", count: 300)
            #expect(refusal("PUT", "\(file)/\(long)", text) == "400 name_too_long")
            #expect(refusal("PUT", "folders/17/files/a", text) == "404 no_item")
            #expect(refusal("GET", "files/\(String(repeating: "9", count: 40))") == "404 no_item")
            #expect(refusal("PATCH", "files") == "405 method_not_allowed")
            #expect(refusal("GET", "nothing") == "404 not_found")
            let deep = String(repeating: "[", count: 1_000)
            #expect(refusal("POST", "folders", .bytes(Array(deep.utf8))) == "400 bad_json")
            let number = HTTPConnection.Body.bytes(Array(#"{"name":7}"#.utf8))
            #expect(refusal("POST", "folders", number) == "400 bad_field")
            #expect(refusal("POST", "files/batch", text) == "400 bad_batch")
            #expect(refusal("POST", "files/upload", text) == "400 bad_form")
            #expect(refusal("GET", "trash?limit=0") == "400 bad_query")
            #expect(try client.items(in: client.item(at: "/")).isEmpty)

            _ = try client.send("PUT", "\(file)/a", text)
            let id = try client.item(at: "/a").id
            #expect(
                refusal("GET", "files/\(id)/download", .none, ["Range: bytes=4-"])
                    == "416 bad_range"
            )
            let old = ["If-Match: \"\(id.split(separator: "-")[1])-7\""]
            #expect(refusal("PUT", "files/\(id)/content", text, old) == "412 changed")
            #expect(refusal("PUT", "\(file)/a", text, ["If-None-Match: *"]) == "412 changed")
            let part = try client.send("GET", "files/\(id)/download", .none, ["Range: bytes=1-2"])
            #expect(part.status == 206 && part.body == Array("ex".utf8))
            let rest = ["Range: bytes=1-\(UInt64.max)"]
            #expect(try client.send("GET", "files/\(id)/download", .none, rest).body.count == 3)
            let hashes = self.hashes(2, 0)
            let negative = #"{"name":"b","size":\#(Int.min),"chunk_hashes":\#(hashes)}"#
            #expect(try client.status("POST", "files/upload/init", negative) == 400)

            let stranger = try APIClient(
                Login(gateway: anna.url, token: "cairn_nobody", name: nil, authority: nil))
            #expect(throws: APIClient.Refused.self) { try stranger.item(at: "/") }
            #expect(server.stop() == 0)
        }
    }
}
