import Foundation  // Searching in texts.
import Glibc
import TestSupport
import Testing

@Suite(.ownThread) struct ShardsSlowTests {
    @Test func `shards follow a node that joins, until an operator takes over`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(4, in: folder)
            // The drive of the third account is in the upper half of the slots, which moves.
            _ = try TestUser("ben", of: cluster.servers[0])
            let anna = try TestUser("anna", of: cluster.servers[0])
            func ask(_ request: String) throws -> String {
                try cluster.servers[3].answer(to: request, token: anna.token)
            }
            func waitForStatus(_ part: String) throws {
                var status = ""
                for _ in 0..<600 where !status.contains(part) {
                    usleep(500_000)
                    status = try cluster.cairn("admin", "status", "--json").output
                }
                try #require(status.contains(part), "\(status)")
            }
            #expect(try ask("PUT /api/v1/folders/root/files/first").hasPrefix("HTTP/1.1 201"))
            let cursor = try value(of: "cursor", in: ask("GET /api/v1/sync/changes"))

            #expect(
                try cluster.cairn("admin", "settings", "set", "shard.settle-time", "1s").code == 0)
            try waitForStatus(#""count":2,"target":2,"automatic":true,"settled":true"#)
            try waitForStatus(#""failure_tolerance":{"metadata":1,"file_data":1}"#)
            let shards = try cluster.cairn("admin", "shard", "list", "--json").output
            #expect(shards.ranges(of: #""slots":2048"#).count == 2, "\(shards)")

            #expect(try ask("PUT /api/v1/folders/root/files/second").hasPrefix("HTTP/1.1 201"))
            let changes = try ask("GET /api/v1/sync/changes?cursor=\(cursor)")
            #expect(changes.hasPrefix("HTTP/1.1 200") && changes.contains("second"), "\(changes)")
            #expect(try ask("GET /api/v1/folders/root/contents").contains("first"))

            // Two of the nodes lack a shard, and a backup through them still reaches it.
            for number in cluster.servers.indices {
                let backups = folder + "/backups-\(number)"
                try FileManager.default.createDirectory(
                    atPath: backups, withIntermediateDirectories: true)
                let backup = try cluster.cairn(
                    at: [number], "admin", "backup", "create", "--backups", backups, "--new")
                #expect(backup.code == 0, "\(backup.talk)")
            }

            #expect(try cluster.cairn("admin", "shard", "create").code == 0)
            try waitForStatus(#""count":3,"target":2,"automatic":false,"settled":true"#)
        }
    }
}
