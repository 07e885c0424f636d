import APIModel
import Client
import Crypto
import Foundation  // Files.
import JSON
import TestSupport
import Testing
import World

/// The requests with which a sync client reads a folder, on one node.
@Suite(.ownThread) struct SyncReadingTests {
    private struct Fixture {
        let shell: ShellFolder
        let anna: APIClient
        let bob: APIClient
        let folder: String
        let device: String

        @discardableResult
        func save(_ bytes: [UInt8], as name: String, type: String = "a/b") throws -> String {
            let response = try anna.send(
                "PUT", "folders/\(folder)/files/\(name)", .bytes(bytes),
                ["Content-Type: \(type)", "Cairn-Device: \(device)"])
            return try #require(try APIClient.value(of: response)["id"]?.string)
        }

        /// The status and the bytes of each range.
        func fetch(_ ranges: [(id: String, offset: Int, size: Int)]) throws -> [(Int, [UInt8])] {
            var request = API.FetchFiles()
            request.ranges = ranges.map { range in
                API.FileRange {
                    ($0.id, $0.version, $0.offset, $0.size) = (
                        range.id, 1, range.offset, range.size
                    )
                }
            }
            var (rest, parts) = (try anna.send(request).body[...], [] as [(Int, [UInt8])])
            while let header = API.FetchHeader(rest) {
                rest = rest.dropFirst(API.FetchHeader.encodedByteCount)
                parts.append((header.status, Array(rest.prefix(header.byteCount))))
                rest = rest.dropFirst(header.byteCount)
            }
            return parts
        }
    }

    private static let time = "2020-02-03T04:05:07.123456789Z"

    private static func hash(_ bytes: [UInt8]) -> Digest {
        unsafe SHA256.digest(of: bytes.span.bytes)
    }

    @Test func `a client lists a folder, follows it and fetches its files`() throws {
        try withFolder { path in
            let server = try RunningServer(folder: path)
            let user = try TestUser("anna", of: server)
            let anna = try user.client()
            let fixture = Fixture(
                shell: try ShellFolder(in: path + "/work", variables: [:]), anna: anna,
                bob: try TestUser("bob", of: server).client(),
                folder: try anna.call(API.CreateFolder { ($0.name, $0.parent) = ("top", "root") })
                    .id,
                device: try anna.call(API.RegisterDevice { $0.name = "laptop" }).id)
            try attributesSurviveCopiesAndArchives(fixture)
            try feedDescribesSaves(fixture)
            try fetchSpansChunksAndPages(fixture)
            #expect(server.stop() == 0)
        }
    }

    private func attributesSurviveCopiesAndArchives(_ fixture: Fixture) throws {
        let (anna, bob) = (fixture.anna, fixture.bob)
        let script = try fixture.save([1, 2], as: "run")
        let link = try fixture.save(Array("run".utf8), as: "link", type: "inode/symlink")
        for id in [script, link] {
            let body = #"{"mode":"0750","modified_at":"\#(Self.time)"}"#
            #expect(try anna.status("PATCH", "files/\(id)", body) == 200)
        }
        let inbox = try bob.call(API.CreateFolder { ($0.name, $0.parent) = ("inbox", "root") }).id
        let share = #"{"resource_id":"\#(inbox)","share_with":["anna"],"permission":"write"}"#
        #expect(try bob.status("POST", "shares", share) < 300)
        let own = try anna.call(API.CreateFolder { ($0.name, $0.parent) = ("own", "root") }).id
        for target in [own, inbox] {
            let body = #"{"parent_folder_id":"\#(target)"}"#
            #expect(try anna.status("POST", "files/\(fixture.folder)/copy", body) < 300)
            let files = try anna.call(API.GetSubtree { $0.folder = target }).items.dropFirst()
            #expect(files.map(\.kind) == [.symlink, .file])
            #expect(files.map(\.mode.bits) == [0o777, 0o750])
            #expect(files.map(\.modified.json.string) == [Self.time, Self.time])
            #expect(files.map(\.digest) == [Self.hash(Array("run".utf8)), Self.hash([1, 2])])
        }
        let zip = try anna.send(API.DownloadZip { $0.ids = [fixture.folder] })
        try Data(zip.body).write(to: URL(filePath: fixture.shell.folder + "/top.zip"))
        let archived = try fixture.shell.output(
            """
            python3 -c 'import zipfile; z = zipfile.ZipFile("top.zip"); assert not z.testzip()
            for i in z.infolist()[1:]: print("%o" % (i.external_attr >> 16), int.from_bytes(i.extra[-8:], "little"))'
            """)
        #expect(archived == "120777 132251763071234567\n100750 132251763071234567\n")
    }

    private func feedDescribesSaves(_ fixture: Fixture) throws {
        let anna = fixture.anna
        var request = API.ListChanges { ($0.folder, $0.wait) = (fixture.folder, 30) }
        request.selection.cursor = try anna.call(API.GetSubtree { $0.folder = fixture.folder })
            .cursor
        let id = try fixture.save([1], as: "notes")
        try fixture.save([2], as: "notes")
        #expect(try anna.status("POST", "files/\(id)/versions/1/restore") == 200)
        var page = try anna.call(request)
        #expect(page.items?.map(\.version) == [3] && page.items?[0].digest == Self.hash([1]))
        let item = try anna.ask("GET", "files/\(id)")
        #expect(item["revision"]?.integer == page.items?.first?.revision)
        #expect(item["digest"]?.string == Self.hash([1]).hex)
        let versions = try anna.call(API.ListVersions { $0.file = id }).page.items
        #expect(versions.map(\.deviceName) == [nil, "laptop", "laptop"])
        #expect(versions.map(\.digest) == [[1], [2], [1]].map(Self.hash))

        #expect(try anna.status("DELETE", "files/\(id)") < 300)
        (request.selection.cursor, request.selection.device) = (page.cursor, fixture.device)
        page = try anna.call(request)
        #expect(page.gone == [id])
        #expect(try anna.call(API.ListDevices()).items.first?.lastSync != nil)
        let refusal = #expect(throws: APIClient.Refused.self) {
            try fixture.bob.call(API.GetSubtree { $0.folder = fixture.folder })
        }
        #expect(refusal?.status == 410 && refusal?.code == "folder_gone")
    }

    private func fetchSpansChunksAndPages(_ fixture: Fixture) throws {
        let anna = fixture.anna
        let chunk = (0..<20_000).map { UInt8($0 % 251) }
        let (hash, count) = (Self.hash(chunk), 1_030)
        func post(_ path: String, _ body: String) throws -> JSONValue {
            try APIClient.value(of: anna.send("POST", path, .bytes(Array(body.utf8))))
        }
        let hashes = [Digest](repeating: hash, count: count)
        let sizes = [Int](repeating: chunk.count, count: count).json.text
        let begun = try post(
            "files/upload/init",
            #"{"name":"long","size":\#(count * chunk.count),"chunk_hashes":\#(hashes.json.text),"#
                + #""chunk_sizes":\#(sizes)}"#)
        let upload = try #require(begun["upload_id"]?.string)
        _ = try anna.send("PUT", "files/upload/\(upload)/chunks/\(hash.hex)", .bytes(chunk))
        let file = try post("files/upload/complete", #"{"upload_id":"\#(upload)"}"#)
        #expect(file["digest"]?.string == Self.hash(hashes.flatMap(\.array)).hex)
        let long = try #require(file["id"]?.string)
        let small = try fixture.save(Array(chunk.prefix(16_000)), as: "small")
        let parts = try fixture.fetch(
            [
                (long, 1_024 * chunk.count - 3, chunk.count + 5), (small + "0", 0, 1),
                (long, count * chunk.count - 2, 9), (long, 0, 20 * chunk.count),
            ] + Array(repeating: (small, 0, 16_000), count: 200))
        try #require(parts.map(\.0) == [200, 404] + Array(repeating: 200, count: 202))
        #expect(parts[0].1 == Array(chunk.suffix(3) + chunk + chunk.prefix(2)))
        #expect(parts[2].1 == Array(chunk.suffix(2)))
        #expect(parts[3].1 == (0..<20).flatMap { _ in chunk })
        #expect(parts[4...].allSatisfy { $0.1 == Array(chunk.prefix(16_000)) })
        let refusal = #expect(throws: APIClient.Refused.self) {
            try fixture.fetch([(long, 0, Int.max)])
        }
        #expect(refusal?.status == 413)
    }
}
