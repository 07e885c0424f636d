import APIModel
import Client
import Crypto
import Foundation  // Files and time.
import JSON
import TestSupport
import Testing

/// Uploads are admitted before they take space or memory. One server serves all checks.
@Suite(.ownThread) struct UploadTests {
    @Test func `uploads are checked first, bounded, listed, and of any size`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let client = try anna.client()
            let inbox = try client.call(API.CreateFolder { $0.name = "inbox" }).id
            try checkRefusalsComeFirst(server, anna, inbox)
            try checkReservations(server, anna, inbox)
            try checkSlowSenders(server, anna, inbox)
            try checkFormForAnotherDrive(anna, TestUser("bob", of: server), inbox)
            try checkFormWithoutFile(client)
            try checkLengths(client)
            try checkHashes(client)
            try checkSeveralChunksAtOnce(client)
            try checkLargeMetadata(client)
            try checkDeviceName(client)
            try checkTerabyte(server, client)
            #expect(server.stop() == 0)
        }
    }

    private func link(to folder: String, _ fields: String, _ user: TestUser) throws -> JSONValue {
        let body = Array(#"{"resource_id":"\#(folder)",\#(fields)}"#.utf8)
        return try APIClient.value(of: user.client().send("POST", "shares/public", .bytes(body)))
    }

    private func hash(_ bytes: [UInt8]) -> Digest { unsafe SHA256.digest(of: bytes.span.bytes) }

    private func refusal(_ request: () throws -> Void) rethrows -> String? {
        do { try request() } catch let error as APIClient.Refused {
            return "\(error.status) \(error.code)"
        }
        return nil
    }

    private func start(_ name: String, _ chunks: [(Digest, Int)], in folder: String = "root")
        -> API.StartUpload
    {
        API.StartUpload {
            ($0.upload.file.name, $0.upload.file.parent) = (name, folder)
            $0.upload.size = chunks.reduce(0) { $0 + $1.1 }
            ($0.upload.chunks.hashes, $0.upload.chunks.sizes) = (chunks.map(\.0), chunks.map(\.1))
        }
    }

    @discardableResult
    private func put(_ name: String, _ bytes: [UInt8], _ client: APIClient) throws -> API.Item? {
        let request = API.UploadFile { ($0.folder, $0.name) = ("root", name) }
        return try client.call(request, body: .bytes(bytes)).item
    }

    private func checkFormWithoutFile(_ client: APIClient) throws {
        let chunk = hash([4, 5, 6]).hex
        for fields in [
            [("name", "a"), ("size", "3"), ("chunk_hashes[]", chunk)],
            [("name", "b"), ("size", "3"), ("chunk_hashes", #"["\#(chunk)"]"#)],
            [("metadata", #"{"name":"c","size":3,"chunk_hashes":["\#(chunk)"]}"#)],
        ] {
            let parts = fields.map {
                "--x\r\nContent-Disposition: form-data; name=\"\($0)\"\r\n\r\n\($1)\r\n"
            }
            let response = try client.send(
                "POST", "files/upload", .bytes(Array((parts.joined() + "--x--\r\n").utf8)),
                ["Content-Type: multipart/form-data; boundary=x"])
            let upload = try API.ResumableUpload(json: APIClient.value(of: response), .ignore)
            #expect(upload.missing.map(\.hex) == [chunk])
            #expect(
                upload.chunkURL?.hasSuffix("/v1/files/upload/\(upload.id)/chunks/{hash}") == true)
            _ = try client.send("DELETE", "uploads/\(upload.id)")
        }
        let sizes = Array(repeating: "1", count: 3_001).joined(separator: ",")
        let long =
            "--cut\r\nContent-Disposition: form-data; name=\"metadata\"\r\n\r\n"
            + #"{"name":"d","size":3001,"chunk_sizes":[\#(sizes)]}"# + "\r\n--cut--\r\n"
        let outcome = try refusal {
            _ = try client.send("POST", "files/upload", .bytes(Array(long.utf8)), Self.formType)
        }
        #expect(outcome == "400 bad_form")
    }

    /// A form whose folder comes after its file.
    private func form(_ content: [UInt8], to folder: String) -> HTTPConnection.Body {
        let start = "--cut\r\nContent-Disposition: form-data; name="
        let end = "\r\n\(start)\"parent_folder_id\"\r\n\r\n\(folder)\r\n--cut--\r\n"
        return .bytes(
            Array("\(start)\"file\"; filename=\"form\"\r\n\r\n".utf8) + content + end.utf8)
    }

    private static let formType = ["Content-Type: multipart/form-data; boundary=cut"]

    private func checkRefusalsComeFirst(_ server: RunningServer, _ anna: TestUser, _ inbox: String)
        throws
    {
        let code = try #require(
            try link(to: inbox, #""permission":"read""#, anna)["short_code"]?.string)
        // These requests never send their bodies.
        for (path, token, header, status) in [
            ("123-1/files/n?link=\(code)", nil, "Content-Length: 50000000", 404),
            ("\(inbox)/files/n?link=\(code)", nil, "Transfer-Encoding: chunked", 403),
            ("root/files/n", anna.token, "Content-Length: 50000000000", 403),
            ("root/files/n", anna.token, "Content-Length: 50000000\r\nIf-Match: *", 412),
        ] {
            let answer = try server.begin(
                "PUT /api/v1/folders/\(path)", token: token,
                headers: [header, "Expect: 100-continue"])()
            #expect(answer.hasPrefix("HTTP/1.1 \(status)"), "\(path): \(answer)")
        }
        let (guest, marker) = (try anna.anonymousClient(), "never stored ")
        let content = Array(String(repeating: marker, count: 4_000).utf8)
        #expect(
            try refusal {
                _ = try guest.send(
                    "POST", "files/upload?link=\(code)", form(content, to: inbox), Self.formType)
            } == "403 forbidden")
        let batch = #"{"name":"n","parent_folder_id":"\#(inbox)","size":\#(content.count)}"# + "\n"
        let results = try guest.call(
            API.UploadBatch(), body: .bytes(batch.utf8 + content), headers: ["Cairn-Link: \(code)"])
        #expect(results.results.first?.error?.status == 403)
        let search = try Child(
            "/bin/grep", ["-rqF", marker, server.folder + "/data"], variables: [:], reading: .errors
        )
        #expect(search.exitCode() == 1)
    }

    private func checkReservations(_ server: RunningServer, _ anna: TestUser, _ inbox: String)
        throws
    {
        let (client, guest) = (try anna.client(), try anna.anonymousClient())
        let link = try link(to: inbox, #""permission":"upload","upload_limit":3000000"#, anna)
        let headers = ["Cairn-Link: \(link["short_code"]?.string ?? "")"]
        let sent = [UInt8](repeating: 1, count: 1_000)
        #expect(
            try refusal {
                try guest.call(start("big", [(.zero, 3_000_001)], in: inbox), headers: headers)
            } == "403 link_byte_limit")
        let upload = try guest.call(
            start("gift", [(hash(sent), 1_000), (.zero, 2_000_000)], in: inbox), headers: headers)
        try guest.call(
            API.UploadChunk { ($0.upload, $0.hash) = (upload.id, hash(sent)) }, body: .bytes(sent),
            headers: headers)
        #expect(try client.list(API.ListUploads()).map(\.reserved) == [1_000])
        let share = "shares/\(link["share_id"]?.string ?? "")"
        let changed = try APIClient.value(
            of: client.send("PATCH", share, .bytes(Array(#"{"upload_file_limit":5}"#.utf8))))
        #expect(changed["upload_limit"]?.integer == 3_000_000)
        #expect(changed["uploaded_bytes"]?.integer == 1_000)
        _ = try client.send("DELETE", share)
        for _ in 0..<100 where try !client.list(API.ListUploads()).isEmpty { usleep(100_000) }
        #expect(try client.call(API.GetMe()).quota?.reserved == 0)

        try client.call(start("forgotten.bin", [(.zero, 6_000_000)]))
        #expect(try anna.cairn("account", "show").output.contains("reserved 6.0 MB"))
        #expect(try anna.cairn("account", "upload", "list").output.contains("forgotten.bin"))
        #expect(
            try anna.cairn("account", "upload", "cancel", "all").output.contains(
                "Cancelled 1 upload."))
        #expect(try client.call(API.GetMe()).quota?.reserved == 0)
    }

    /// Announced chunks take no memory, so they block neither other users nor their own link.
    private func checkSlowSenders(_ server: RunningServer, _ anna: TestUser, _ inbox: String) throws
    {
        let guest = try anna.anonymousClient()
        let link = try link(to: inbox, #""permission":"upload""#, anna)
        let headers = ["Cairn-Link: \(link["short_code"]?.string ?? "")"]
        let bytes = [UInt8](repeating: 2, count: 1 << 20)
        let slow = (0..<20 as Range<UInt8>).map { (hash([$0]), 16 << 20) }
        let upload = try guest.call(
            start("slow", slow + [(hash(bytes), bytes.count)], in: inbox), headers: headers)
        let waiting = try slow.map { hash, byteCount in
            try server.begin(
                "PUT /api/v1/files/upload/\(upload.id)/chunks/\(hash)",
                headers: headers + ["Content-Length: \(byteCount)"])
        }
        let began = Date()
        try guest.call(
            API.UploadChunk { ($0.upload, $0.hash) = (upload.id, hash(bytes)) },
            body: .bytes(bytes),
            headers: headers)
        #expect(Date().timeIntervalSince(began) < 15)
        withExtendedLifetime(waiting) {}
        try anna.client().call(API.CancelUpload { $0.upload = upload.id })
    }

    private func checkSeveralChunksAtOnce(_ client: APIClient) throws {
        let parts = [5, 70_000, 65_536, 1, 600_000].map { count in
            (0..<count).map { _ in UInt8.random(in: 1...255) }
        }
        let begin = start("several", parts.map { (hash($0), $0.count) })
        let upload = try client.call(begin).id
        func send(_ places: Range<Int>, _ body: [UInt8], page: Int = 0) throws {
            let request = API.UploadChunks {
                ($0.upload, $0.page, $0.first, $0.count) = (
                    upload, page, places.lowerBound, places.count
                )
            }
            try client.call(request, body: .bytes(body))
        }
        let middle = Array(parts[1..<4].joined())
        for body in [middle + [0], middle.dropLast(), middle.dropLast() + [0]] as [[UInt8]] {
            #expect(try refusal { try send(1..<4, body) }?.hasSuffix("checksum_mismatch") == true)
        }
        #expect(try refusal { try send(4..<6, parts[4]) } == "404 no_chunk")
        #expect(try refusal { try send(0..<1, parts[0], page: 1) } == "404 no_chunk")
        #expect(try client.call(begin).missing == parts.map(hash))
        try send(1..<4, middle)
        #expect(try client.call(begin).missing == [hash(parts[0]), hash(parts[4])])
        try send(0..<5, Array(parts.joined()))
        let file = try #require(try client.call(API.CompleteUpload { $0.upload = upload }).item).id
        #expect(try client.send("GET", "files/\(file)/download").body == Array(parts.joined()))
        _ = try client.send("DELETE", "files/\(file)?permanent=true")
    }

    private func checkFormForAnotherDrive(_ anna: TestUser, _ bob: TestUser, _ inbox: String) throws
    {
        let share = #"{"resource_id":"\#(inbox)","share_with":["bob"],"permission":"write"}"#
        #expect(try anna.client().status("POST", "shares", share) == 201)
        // The larger file has more chunks than a command lists.
        for byteCount in [100_000, 38 << 20] {
            let content = [UInt8](repeating: 3, count: byteCount)
            let saved = try bob.client().call(
                API.UploadFromForm(), body: form(content, to: inbox), headers: Self.formType)
            #expect(saved.item?.checksum == hash(content))
            #expect(saved.item?.size == byteCount)
        }
        for user in [anna, bob] { #expect(try user.client().list(API.ListUploads()).isEmpty) }
    }

    private func checkLengths(_ client: APIClient) throws {
        let known = [UInt8](repeating: 4, count: 20_000)
        try put("known", known, client)
        for lengths in [[19_999], [20_001], [16 << 20], [20_000, 30_000]] {
            let upload = try client.call(start("wrong", lengths.map { (hash(known), $0) }))
            #expect(
                try refusal { try client.call(API.CompleteUpload { $0.upload = upload.id }) }
                    == "400 checksum_mismatch", "\(lengths)")
        }
        #expect(try client.list(API.ListUploads()).isEmpty)
    }

    private func checkHashes(_ client: APIClient) throws {
        for byteCount in [0, 4, 100_000, 9 << 20] {
            let bytes = [UInt8](repeating: 5, count: byteCount)
            let check = API.CheckHash { $0.checksum = hash(bytes) }
            #expect(try client.call(check).exists == false)
            try put("hashed \(byteCount)", bytes, client)
            #expect(try client.call(check).exists == true, "\(byteCount)")
        }
        let unknown = (1..<512).map { hash(Array("\($0)".utf8)) }
        let known = hash([UInt8](repeating: 5, count: 100_000))
        #expect(try client.call(API.CheckHash { $0.chunks = unknown + [known] }).missing == unknown)
    }

    private func checkLargeMetadata(_ client: APIClient) throws {
        let tags = (0..<16).map { "\"\(UInt64.max)-\(UInt64.max)-\($0)\"" }.joined(separator: ",")
        var body: [UInt8] = []
        for index in 0..<128 {
            let entry = API.BatchEntry {
                $0.file.name = "\(index)" + String(repeating: "n", count: index == 0 ? 1 : 1_000)
                $0.file.conditions.ifNoneMatch = tags
                $0.size = 2_000
            }
            body += Array((entry.body.text + "\n").utf8) + [UInt8](repeating: 6, count: 2_000)
        }
        let results = try client.call(API.UploadBatch(), body: .bytes(body)).results
        #expect(results.map(\.error?.code) == [nil] + Array(repeating: "name_too_long", count: 127))
    }

    private func checkDeviceName(_ client: APIClient) throws {
        let register = Array(#"{"device_name":"laptop"}"#.utf8)
        let device = try APIClient.value(
            of: client.send("POST", "devices/register", .bytes(register)))
        try put("v.txt", [1], client)
        let request = API.UploadFile {
            ($0.folder, $0.name) = ("root", "v.txt")
            $0.content.conditions.headers.ifNoneMatch = "*"
            $0.content.conditions.onConflict = .copy
        }
        let headers = ["Cairn-Device: \(device["device_id"]?.string ?? "")"]
        let copy = try client.call(request, body: .bytes([2]), headers: headers).item
        #expect(copy?.name.hasPrefix("v (conflicted copy, laptop, ") == true)
    }

    /// The file repeats one chunk, and ends with another.
    private func checkTerabyte(_ server: RunningServer, _ client: APIClient) throws {
        #expect(try server.cairn("admin", "user", "set", "anna", "--quota", "2TB").code == 0)
        let (chunk, last) = ([UInt8](repeating: 7, count: 16 << 20), Array("the end".utf8))
        let page = Array(repeating: (hash(chunk), chunk.count), count: 1_024)
        var first = start("terabyte", page)
        (first.upload.size, first.upload.hasMore) = (1 << 40 + last.count, true)
        // The new quota reaches the drive in the background.
        for _ in 0..<100 where try refusal({ try client.call(first) }) != nil { usleep(100_000) }
        let upload = try client.call(first)
        #expect(upload.missing == [hash(chunk)])
        func declare(_ number: Int, _ chunks: [(Digest, Int)]) throws -> [Digest] {
            try client.call(
                API.DeclareChunks {
                    ($0.upload, $0.page) = (upload.id, number)
                    ($0.chunks.hashes, $0.chunks.sizes) = (chunks.map(\.0), chunks.map(\.1))
                }
            ).missing
        }
        func send(_ bytes: [UInt8]) throws {
            let request = API.UploadChunk { ($0.upload, $0.hash) = (upload.id, hash(bytes)) }
            try client.call(request, body: .bytes(bytes))
        }
        try send(chunk)
        for number in 1..<64 { #expect(try declare(number, page) == []) }
        var complete = API.CompleteUpload { $0.upload = upload.id }
        #expect(try refusal { try client.call(complete) } == "400 chunks_missing")
        #expect(try declare(64, [(hash(last), last.count)]) == [hash(last)])
        #expect(try refusal { _ = try declare(64, [(.zero, last.count)]) } == "409 other_chunks")
        #expect(try refusal { _ = try declare(65, [(.zero, 1)]) } == "400 bad_chunks")
        try send(last)
        var response = try client.send(complete)
        #expect(response.status == 202)
        // With this cursor, another upload would skip the check of its pages.
        let other = try client.call(start("other", [(hash(last), last.count)])).id
        try client.call(
            API.UploadChunk { ($0.upload, $0.hash) = (other, hash(last)) }, body: .bytes(last))
        let cursor = try APIClient.value(of: response)["cursor"]?.string
        let skipping = API.CompleteUpload { ($0.upload, $0.cursor) = (other, cursor) }
        #expect(try refusal { try client.call(skipping) } == "400 cursor_invalid")
        for _ in 0..<5 where response.status == 202 {
            complete.cursor = try APIClient.value(of: response)["cursor"]?.string
            response = try client.send(complete)
        }
        let file = try API.Item(json: APIClient.value(of: response), .ignore)
        #expect(file.size == 1 << 40 + last.count)
        let tail = try client.send("GET", "files/\(file.id)/download", .none, ["Range: bytes=-8"])
        #expect(tail.body == [7] + last)
    }
}
