import Client
import Foundation  // Folders.
import JSON
import TestSupport
import Testing

/// Clients that remember ids, ETags and cursors while their cluster is rolled back to an earlier
/// state.
@Suite(.ownThread) struct RollbackTests {
    /// The ids, ETags and cursors that one series of changes has issued.
    private struct Issued {
        var ids: Set<String> = []
        var etag = ""
        var cursor = ""
    }

    private func save(_ name: String, _ text: String, _ client: APIClient) throws -> JSONValue {
        try APIClient.value(
            of: client.send("PUT", "folders/root/files/\(name)", .bytes(Array(text.utf8))))
    }

    private func cursor(_ client: APIClient) throws -> String {
        try #require(try client.ask("GET", "sync/changes")["cursor"]?.string)
    }

    /// Makes a fixed number of changes, so that the histories before and after a rollback are
    /// equally long.
    private func work(
        _ word: String, _ client: APIClient, admin: (String...) throws -> Run
    ) throws -> Issued {
        var issued = Issued()
        let file = try #require(try save(word, word, client)["file_id"]?.string)
        issued.etag = try #require(try save("report", word, client)["etag"]?.string)
        func id(_ name: String, _ path: String, _ body: String) throws -> String {
            let answer = try APIClient.value(
                of: client.send("POST", path, .bytes(Array(body.utf8))))
            return try #require(answer[name]?.string, "\(answer.text)")
        }
        issued.ids = [
            file, try id("comment_id", "files/\(file)/comments", #"{"text":"hello"}"#),
        ]
        try client.ask("POST", "me/tokens", object([("name", .string(word))]))
        let tokens = try client.ask("GET", "me/tokens")["items"]?.items
        let token = tokens?.first { $0["name"]?.string == word }
        issued.ids.insert(try #require(token?["token_id"]?.string))
        #expect(try admin("admin", "user", "create", word).code == 0)
        let users = try client.ask("GET", "users?q=\(word)")["items"]?.items
        issued.ids.insert(try #require(users?.first?["user_id"]?.string))
        issued.cursor = try cursor(client)
        return issued
    }

    private func expectRewound(_ cursor: String, _ client: APIClient) {
        for route in ["sync/changes?", "sync/changes/wait?timeout=400&"] {
            let refusal = #expect(throws: APIClient.Refused.self) {
                try client.ask("GET", "\(route)cursor=\(cursor)")
            }
            #expect(refusal?.status == 410 && refusal?.code == "rewound")
        }
    }

    private func expectNothingReused(
        of lost: Issued, _ client: APIClient, admin: (String...) throws -> Run
    ) throws {
        expectRewound(lost.cursor, client)
        let new = try work("new", client, admin: admin)
        expectRewound(lost.cursor, client)
        #expect(new.ids.isDisjoint(with: lost.ids))
        #expect(new.etag != lost.etag)
        let stale = #expect(throws: APIClient.Refused.self) {
            try client.send(
                "PUT", "folders/root/files/report", .bytes([1]), ["If-Match: \(lost.etag)"])
        }
        #expect(stale?.status == 412)
    }

    private func login(at server: RunningServer) throws -> APIClient {
        let url = "http://127.0.0.1:\(try server.port(of: "clients"))"
        let body = #"{"name":"anna","password":"correct horse anna"}"#
        let answer = try APIClient(Login(gateway: url, token: "", name: "anna", authority: nil))
            .send("POST", "login", .bytes(Array(body.utf8)))
        let token = try #require(try APIClient.value(of: answer)["token"]?.string)
        return try APIClient(Login(gateway: url, token: token, name: "anna", authority: nil))
    }

    @Test
    func `after a rollback or a restore old cursors are refused, and no id or ETag is reused`()
        throws
    {
        try withFolder { folder in
            let files = FileManager.default
            let cluster = try RunningCluster(3, in: folder)
            func admin(_ words: String...) throws -> Run {
                try Run(words, variables: cluster.variables())
            }
            func whileStopped(_ body: (_ data: String) throws -> Void) throws -> APIClient {
                for node in 0..<3 { cluster.kill(node) }
                for server in cluster.servers { try body(server.folder + "/data") }
                for node in 0..<3 { try cluster.restart(node, awaiting: #""message":"started""#) }
                #expect(try cluster.status().code == 0)
                return try login(at: cluster.servers[1])
            }
            #expect(try cluster.status().code == 0)
            var client = try TestUser("anna", of: cluster.servers[0]).client()
            _ = try save("report", "first", client)
            let common = try cursor(client)
            let backups = folder + "/backups"
            try files.createDirectory(atPath: backups, withIntermediateDirectories: true)
            #expect(try admin("admin", "backup", "create", "--backups", backups, "--new").code == 0)

            client = try whileStopped { try files.copyItem(atPath: $0, toPath: $0 + ".copy") }
            let lost = try work("lost", client, admin: admin)
            client = try whileStopped {
                try files.removeItem(atPath: $0)
                try files.moveItem(atPath: $0 + ".copy", toPath: $0)
            }
            try expectNothingReused(of: lost, client, admin: admin)
            // A cursor from before the rollback point still returns every change.
            let changes = try client.ask("GET", "sync/changes?cursor=\(common)")["changes"]?.items
            #expect(changes?.first?["name"]?.string == "new")

            let home = folder + "/restored"
            try files.createDirectory(atPath: home, withIntermediateDirectories: true)
            let restore = try Run([
                "admin", "backup", "restore", "--backups", backups, "--data", home + "/data",
                "--json",
            ])
            try restore.output.write(toFile: home + "/made", atomically: true, encoding: .utf8)
            let restored = try RunningServer(folder: home)
            client = try login(at: restored)
            expectRewound(common, client)
            try expectNothingReused(of: lost, client) { try restored.cairn($0) }
        }
    }
}
