import Client
import Glibc
import JSON
import TestSupport
import Testing

/// Gateways on nodes that have no replica of a shard, and gateways that refuse requests.
@Suite(.ownThread) struct GatewaySlowTests {
    /// Starts a long poll. The returned function waits for its response.
    private func waitForChange(at server: RunningServer, _ person: TestUser) throws -> () throws ->
        String
    {
        let cursor = try #require(try person.client().ask("GET", "sync/changes")["cursor"]?.string)
        let answer = try server.begin(
            "GET /api/v1/sync/changes/wait?timeout=120&cursor=\(cursor)", token: person.token)
        // The test can't observe when the poll starts waiting. If this sleep is too short, the test
        // is weaker but still passes.
        usleep(300_000)
        return answer
    }

    @Test func `a node outside the shard serves its drives, until it is drained`() throws {
        try withFolder { folder in
            let cluster = try RunningCluster(4, in: folder)
            let (anna, outside) = (try TestUser("anna", of: cluster.servers[0]), cluster.servers[3])
            func ask(_ request: String) throws -> String {
                try outside.answer(to: request, token: anna.token)
            }
            #expect(try cluster.cairn("admin", "settings", "set", "shard.auto", "false").code == 0)
            #expect(try cluster.cairn("admin", "shard", "place", "1", "--on", "1,2,3").code == 0)
            try #require(
                try eventually {
                    try cluster.cairn("admin", "raft", "list", "--json").output.contains(
                        #""voters":[1,2,3],"#)
                })
            #expect(try ask("PUT /api/v1/folders/root/files/first").hasPrefix("HTTP/1.1 201"))
            #expect(try ask("GET /api/v1/folders/root/contents").contains(#""name":"first""#))

            var answer = try waitForChange(at: outside, anna)
            #expect(try anna.cairn("mkdir", "/second").code == 0)
            #expect(try ContinuousClock().measure { _ = try answer() } < .seconds(60))

            // So far the requests were forwarded to the first node.
            cluster.kill(0)
            #expect(try ask("PUT /api/v1/folders/root/files/third").hasPrefix("HTTP/1.1 201"))
            try cluster.restart(0)

            let cursor = try value(of: "cursor", in: ask("GET /api/v1/sync/changes"))
            answer = try outside.begin(
                "GET /api/v1/sync/changes/wait?timeout=480&cursor=\(cursor)", token: anna.token)
            #expect(try eventually { try cluster.cairn("admin", "node", "drain", "4").code == 0 })
            #expect(try ContinuousClock().measure { _ = try answer() } < .seconds(60))
            #expect(try eventually { try ask("GET /api/v1/me").contains("node_drained") })
            #expect(try cluster.cairn("admin", "node", "undrain", "4").code == 0)
            #expect(
                try eventually { try ask("GET /api/v1/folders/root/contents").contains("third") })
        }
    }

    @Test func `a long poll reveals nothing after its token was revoked`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let other = try anna.client().ask(
                "POST", "me/tokens", object([("name", .string("other"))]))
            let answer = try waitForChange(at: server, anna)
            try anna.client().ask("POST", "logout")
            _ = try server.answer(
                to: "PUT /api/v1/folders/root/files/secret", token: other["token"]?.string)
            #expect(try answer().hasPrefix("HTTP/1.1 401"))
        }
    }

    @Test func `the settings limit requests and passwords`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let (anna, bob) = (try TestUser("anna", of: server), try TestUser("bob", of: server))
            func isLimited(_ token: String?) throws -> Bool {
                try server.answer(to: "GET /api/v1/me", token: token).hasPrefix("HTTP/1.1 429")
            }
            func set(_ name: String, _ value: String) throws {
                #expect(try server.cairn("admin", "settings", "set", name, value).code == 0)
            }
            try set("account.password-length", "20")
            let change = #"{"password":"correct horse bob","new_password":"nineteen characters"}"#
            #expect(try bob.client().status("PUT", "me/password", change) == 400)

            try set("requests.per-minute-account", "20")
            #expect(try eventually { try (0..<10).contains { _ in try isLimited(anna.token) } })
            #expect(try !isLimited(bob.token) && !isLimited(nil))
            #expect(try anna.client().status("GET", "me") == 200)  // waits for its turn
            try set("requests.per-minute-address", "2")
            #expect(try eventually { try isLimited("cairn_wrong") })
            #expect(try !isLimited(bob.token))
        }
    }
}
