import Backup
import Client
import Foundation  // Folders and the time.
import JSON
import TestSupport
import Testing

/// Gives a stopped node an empty disk for its chunks.
func replaceChunkDisk(in data: String) throws {
    try FileManager.default.removeItem(atPath: data + "/chunks")
    let run = try Run([
        "admin", "disk", "remove", data + "/chunks", "--dead", "--yes", "--data", data,
    ])
    try #require(run.code == 0, "\(run.talk)")
}

/// Tests how lost chunks are reported to users and administrators.
@Suite(.ownThread) struct LostChunksTests {
    private static func save(
        _ bytes: [UInt8], as name: String, _ client: APIClient
    ) throws -> String {
        let response = try client.send("PUT", "folders/root/files/\(name)", .bytes(bytes))
        return try #require(try APIClient.value(of: response)["file_id"]?.string)
    }

    /// Stops the node, and starts it again without its chunks.
    private static func emptied(_ server: RunningServer) throws -> RunningServer {
        let port = try server.port(of: "clients")
        #expect(server.stop() == 0)
        try replaceChunkDisk(in: server.folder + "/data")
        return try RunningServer(["--client-listen", "127.0.0.1:\(port)"], folder: server.folder)
    }

    @Test func `a download of lost chunks answers 503, and no status reports health`() throws {
        try withFolder { folder in
            var server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let client = try anna.client()
            let (head, photo) = (
                [UInt8](repeating: 1, count: 4_500_000), [UInt8](repeating: 2, count: 50_000)
            )
            let id = try Self.save(photo, as: "photo", client)
            let film = try Self.save(head + [3], as: "film", client)
            let order = try JSONValue(
                parsing: Array(#"{"resource_id":"\#(id)","download_limit":1}"#.utf8),
                limits: JSONLimits(byteCountMax: 1_000, depthMax: 4))
            let link = try client.ask("POST", "shares/public", order)
            let shared = "files/\(id)/download?link=\(try #require(link["short_code"]?.string))"
            let healthy = try server.cairn("admin", "storage", "status", "--json")
            #expect(healthy.code == 0 && healthy.output.contains(#""state":"healthy""#))

            server = try Self.emptied(server)
            // While the node still searches for lost chunks, the status must not be healthy either.
            let isReported = try eventually {
                let lost = try server.cairn("admin", "storage", "status")
                try #require(lost.code == 1, "\(lost)")
                return lost.output.contains("3 chunks of files have no readable replica")
            }
            #expect(isReported)
            #expect(try server.cairn("admin", "status").code == 1)
            // Saving this file restores the film's first chunk. The second chunk is still lost.
            _ = try Self.save(head + [4], as: "other", client)
            for path in [
                "files/\(id)/download", "files/\(id)/download?version=1", "files/\(film)/download",
                "files/zip?ids=\(id)", "files/zip?ids=root", shared,
            ] {
                let token = path == shared ? nil : anna.token
                let answer = try server.answer(to: "GET /api/v1/\(path)", token: token)
                #expect(answer.hasPrefix("HTTP/1.1 503"), "\(path): \(answer.prefix(200))")
                #expect(answer.contains("no storage node has an intact replica"), "\(path)")
            }
            let part = try client.send("GET", "files/\(film)/download", .none, ["Range: bytes=5-6"])
            #expect(part.status == 206 && part.body == [1, 1])

            // The failed download has not used up the link.
            _ = try Self.save(photo, as: "photo-again", client)
            #expect(try server.answer(to: "GET /api/v1/\(shared)").hasPrefix("HTTP/1.1 200"))
            #expect(try server.answer(to: "GET /api/v1/\(shared)").hasPrefix("HTTP/1.1 403"))
            #expect(server.stop() == 0)
        }
    }

    @Test func `a restore names a deleted file whose chunks were gone before the backup`() throws {
        try withFolder { folder in
            let backups = folder + "/backups"
            try FileManager.default.createDirectory(
                atPath: backups, withIntermediateDirectories: false)
            let create = ["admin", "backup", "create", "--backups", backups]
            var server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            #expect(try server.cairn(create + ["--new"]).code == 0)
            _ = try Self.save([UInt8](repeating: 1, count: 50_000), as: "photo", anna.client())
            for byte in [2, 3] as [UInt8] {
                _ = try Self.save(
                    [UInt8](repeating: byte, count: 50_000), as: "draft", anna.client())
            }
            #expect(try anna.cairn("rm", "/draft").code == 0)
            let moment = BackupTime.name(of: UInt64(Date().timeIntervalSince1970 * 1e9))
            #expect(try anna.cairn("rm", "/photo", "--permanent").code == 0)
            try anna.client().ask("DELETE", "trash")
            server = try Self.emptied(server)
            // The drive releases the chunk shortly after the deletion.
            var backup = try server.cairn(create + ["--log-only"])
            for _ in 0..<10 where backup.code != 0 {
                backup = try server.cairn(create + ["--log-only"])
            }
            #expect(backup.output.contains("because no node had them: 3."), "\(backup.talk)")
            #expect(server.stop() == 0)

            let restore = ["admin", "backup", "restore", "--backups", backups, "--data"]
            let earlier = try Run(restore + [folder + "/earlier", "--at", moment])
            #expect(earlier.code == 1 && earlier.output.contains("but files are lost"))
            let lost = """
                lost: anna: /photo
                lost: anna: /draft (in the trash)
                lost: anna: /draft (earlier version 1) (in the trash)
                The backup
                """
            #expect(earlier.talk.hasPrefix(lost), "\(earlier.talk)")
            let newest = try Run(restore + [folder + "/newest"])
            #expect(newest.code == 0, "\(newest.talk)")
        }
    }
}
