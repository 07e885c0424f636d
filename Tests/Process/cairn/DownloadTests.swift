import APIModel
import Client
import Crypto
import Foundation  // Files and the time.
import JSON
import TestSupport
import Testing

/// Downloads, archives, chunk lists and thumbnails, on one node.
@Suite(.ownThread) struct DownloadTests {
    private struct Fixture {
        let server: RunningServer
        let anna: TestUser
        let client: APIClient
        let shell: ShellFolder

        func save(
            _ bytes: [UInt8], as name: String, in folder: String = "root", type: String = "a/b"
        ) throws -> String {
            let response = try client.send(
                "PUT", "folders/\(folder)/files/\(name)", .bytes(bytes), ["Content-Type: \(type)"])
            return try #require(try APIClient.value(of: response)["id"]?.string)
        }

        func folder(_ name: String, in parent: String = "root") throws -> String {
            try client.call(API.CreateFolder { ($0.name, $0.parent) = (name, parent) }).id
        }

        func link(to id: String, limit: Int? = nil) throws -> String {
            try client.call(API.CreateLink { ($0.item, $0.downloadLimit) = (id, limit) }).code
        }

        func memoryInUse() throws -> Int { try metric("used", of: "memory") }

        func metric(_ name: String, of resource: String) throws -> Int {
            let text = try shell.output(
                "curl -s 127.0.0.1:\(try server.port(of: "metrics"))/metrics"
                    + #" | sed -n 's/^cairn_admission_\#(name){resource="\#(resource)"} //p'"#)
            return try #require(Int(text.dropLast()))
        }
    }

    @Test func `downloads are safe, bounded and complete`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            // This test counts the renderers and the memory that requests hold, and jobs use both.
            for setting in ["thumbnails.pregenerate", "search.enabled"] {
                try #require(
                    try server.cairn("admin", "settings", "set", setting, "false").code == 0)
            }
            let anna = try TestUser("anna", of: server)
            let fixture = Fixture(
                server: server, anna: anna, client: try anna.client(),
                shell: try ShellFolder(in: folder + "/work", variables: ["HOME": anna.home]))
            try scriptsAreServedAsText(fixture)
            try archivesHaveEachItemOnce(fixture)
            try chunksSpanManifestPages(fixture)
            try thumbnailsRespectLinksAndRememberFailures(fixture)
            try repeatedDownloadsAreEqual(fixture)
            try stalledDownloadsCostOneShare(fixture)
            let malformed = try server.cairn("admin", "settings", "set", "cluster.url", "cairn/x")
            #expect(malformed.code != 0 && malformed.talk.contains("without a path"))
        }
    }

    private func repeatedDownloadsAreEqual(_ fixture: Fixture) throws {
        for version in 1...2 {
            let bytes = (0..<100_000).map { UInt8(truncatingIfNeeded: $0 % 251 + version) }
            let path = "files/\(try fixture.save(bytes, as: "cached-\(version)"))"
            func download(_ headers: String...) throws -> [UInt8] {
                try fixture.client.send("GET", path + "/download", .none, headers).body
            }
            for _ in 0..<4 { #expect(try download().elementsEqual(bytes)) }
            #expect(try download("Range: bytes=70000-70009") == Array(bytes[70_000..<70_010]))
        }
    }

    private func scriptsAreServedAsText(_ fixture: Fixture) throws {
        for type in ["text/javascript", "a/b, Application/EcmaScript", "text/css"] {
            let id = try fixture.save([1], as: "script", type: type)
            let headers = try fixture.client.send(API.DownloadFile { $0.id = id }).headers
            #expect(headers["content-type"] == "text/plain", "\(type)")
            #expect(headers["cache-control"]?.hasPrefix("private") == true)
        }
    }

    private func archivesHaveEachItemOnce(_ fixture: Fixture) throws {
        let top = try fixture.folder("top")
        let inner = try fixture.folder("inner", in: top)
        let nested = try fixture.save([UInt8](repeating: 7, count: 50_000), as: "a", in: inner)
        _ = try fixture.save([], as: "..%5C%CC%81x", in: top)
        let twins = [
            try fixture.save([1], as: "twin"),
            try fixture.save([2], as: "twin", in: try fixture.folder("other")),
        ]
        let ids = [nested, inner, top, top] + twins
        let zip = try fixture.client.send(API.DownloadZip { $0.ids = ids })
        try Data(zip.body).write(to: URL(filePath: fixture.shell.folder + "/all.zip"))
        let names = try fixture.shell.output(
            """
            python3 -c 'import zipfile; z = zipfile.ZipFile("all.zip"); assert not z.testzip()
            print(ascii(sorted(z.namelist())), len(z.read("top/inner/a")))'
            """)
        #expect(
            names
                == #"['(2) twin', 'top/', 'top/.._\u0301x', 'top/inner/', 'top/inner/a', 'twin'] "#
                + "50000\n")
    }

    private func chunksSpanManifestPages(_ fixture: Fixture) throws {
        let client = fixture.client
        let chunk = (0..<20_000).map { UInt8($0 % 251) }
        let (hash, count) = (unsafe SHA256.digest(of: chunk.span.bytes), 2_100)
        let hashes = [Digest](repeating: hash, count: count).json.text
        let sizes = [Int](repeating: chunk.count, count: count).json.text
        func post(_ path: String, _ body: String) throws -> JSONValue {
            try APIClient.value(of: client.send("POST", path, .bytes(Array(body.utf8))))
        }
        let begun = try post(
            "files/upload/init",
            #"{"name":"long","size":\#(count * chunk.count),"chunk_hashes":\#(hashes),"#
                + #""chunk_sizes":\#(sizes)}"#)
        let upload = try #require(begun["upload_id"]?.string)
        _ = try client.send("PUT", "files/upload/\(upload)/chunks/\(hash.hex)", .bytes(chunk))
        let file = try post("files/upload/complete", #"{"upload_id":"\#(upload)"}"#)
        let id = try #require(file["id"]?.string)

        var list = API.ListFileChunks { ($0.id, $0.paging.limit) = (id, 700) }
        var offsets: [Int] = []
        repeat {
            let page = try client.call(list)
            #expect(page.version == 1 && page.chunks.items.allSatisfy { $0.hash == hash })
            offsets += page.chunks.items.map(\.offset)
            list.paging.cursor = page.chunks.cursor
        } while list.paging.cursor != nil && offsets.count <= count
        #expect(offsets == (0..<count).map { $0 * chunk.count })
        for boundary in [1_024, 2_048].map({ $0 * chunk.count }) {
            let range = "bytes=\(boundary - 3)-\(boundary + chunk.count + 1)"
            let part = try client.send(API.DownloadFile { ($0.id, $0.range) = (id, range) })
            #expect(part.body == Array(chunk.suffix(3) + chunk + chunk.prefix(2)))
        }
    }

    private func thumbnailsRespectLinksAndRememberFailures(_ fixture: Fixture) throws {
        let guest = try fixture.anna.anonymousClient()
        let damaged = try fixture.save([1, 2, 3], as: "damaged", type: "image/png")
        let link = try fixture.link(to: damaged, limit: 1)
        func statuses() throws -> [Int] {
            try ["thumbnail", "chunks", "download"].map {
                try guest.status("GET", "files/\(damaged)/\($0)?link=\(link)")
            }
        }
        #expect(try statuses() == [404, 200, 200])
        #expect(try statuses() == [403, 403, 403])

        // The programs are optional, and a container may forbid the sandbox.
        let made = try fixture.shell.run(
            "bwrap --unshare-all --ro-bind / / true && vips gaussnoise a.png 90 60")
        guard made.code == 0 else { return }
        let png = try Data(contentsOf: URL(filePath: fixture.shell.folder + "/a.png"))
        let image = try fixture.save(Array(png), as: "image", type: "image/png")
        let answers = try (0..<6).map { _ in
            try fixture.server.begin(
                "GET /api/v1/files/\(image)/thumbnail", token: fixture.anna.token)
        }
        for answer in answers { #expect(try answer().contains("WEBP")) }
        let svg = Array(#"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>"#.utf8)
        let disguised = try fixture.save(svg, as: "disguised", type: "application/pdf")
        #expect(try fixture.client.status("GET", "files/\(disguised)/thumbnail") == 404)
        #expect(try fixture.client.status("GET", "files/\(damaged)/thumbnail") == 404)
        #expect(try fixture.client.status("GET", "files/\(image)/thumbnail") == 200)
    }

    private func stalledDownloadsCostOneShare(_ fixture: Fixture) throws {
        let bytes = [UInt8](repeating: 9, count: 32 << 20)
        let id = try fixture.save(bytes, as: "film", type: "image/png")
        let link = try fixture.link(to: id)
        var stalled = try (0..<100).map { _ in
            try fixture.server.begin("GET /api/v1/files/\(id)/download?link=\(link)")
        }
        func waitForMemory(_ isReached: (Int) -> Bool) throws -> Bool {
            for _ in 0..<300 {
                if isReached(try fixture.memoryInUse()) { return true }
                Thread.sleep(forTimeInterval: 0.1)
            }
            return false
        }
        #expect(try waitForMemory { $0 > 40 << 20 })
        #expect(try fixture.memoryInUse() <= 48 << 20)
        // A thumbnail that waits for memory holds no renderer.
        stalled.append(try fixture.server.begin("GET /api/v1/files/\(id)/thumbnail?link=\(link)"))
        Thread.sleep(forTimeInterval: 0.5)
        #expect(try fixture.metric("used", of: "thumbnails") == 0)
        #expect(try fixture.shell.output("cairn cat /film | wc -c") == "\(bytes.count)\n")
        stalled.removeAll()
        #expect(try waitForMemory { $0 == 0 })
    }

    @Test func `a client never fails over from HTTPS to HTTP`() {
        let urls = ["https://a", "http://b", "https://c"]
        #expect(APIClient.alternatives(to: "https://a", in: urls) == ["https://c"])
        #expect(APIClient.alternatives(to: "http://b", in: urls) == ["https://a", "https://c"])
    }
}
