import Client
import Foundation  // The arguments of another process.
import JSON
import TestSupport
import Testing

@Suite(.ownThread) struct CredentialTests {
    @Test func `tokens are managed from the command line, and fail as they should`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            func create() throws -> (id: String, token: String) {
                let made = try anna.cairn("token", "create", "backup", "--json").output
                return (try value(of: "token_id", in: made), try value(of: "token", in: made))
            }
            func run(_ token: String, _ words: String...) throws -> Run {
                try Run(
                    words, variables: ["HOME": folder, "CAIRN_URL": anna.url, "CAIRN_TOKEN": token])
            }
            let (id, token) = try create()
            #expect(
                try anna.cairn("token", "list").output.contains("\(id)  backup (API token, "))
            #expect(try run(token, "account", "show").output.hasPrefix("anna: "))
            #expect(try run(token, "token", "create", "more").talk.contains("log in instead"))
            #expect(try anna.cairn("token", "revoke", "other").talk.contains("have no token"))
            #expect(try anna.cairn("token", "revoke", "backup").code == 0)
            #expect(try run(token, "account", "show").code == 1)
            #expect(try anna.client().status("DELETE", "me/tokens/\(id)") == 404)

            // Requests with invalid links don't throttle a valid link. A stale cookie is ignored if
            // the request has a link.
            let client = try anna.client()
            let made = try client.ask("POST", "folders", object([("name", .string("a"))]))
            let item = try #require(made["file_id"]?.string)
            let link = try client.ask(
                "POST", "shares/public", object([("resource_id", .string(item))]))
            let code = try #require(link["short_code"]?.string)
            let guest = try anna.anonymousClient()
            for number in 10..<22 {
                #expect(try guest.status("GET", "links/\(code.dropLast(4))xx\(number)") == 404)
            }
            let path = "folders/\(item)/contents?link=\(code)"
            #expect(
                try guest.send("GET", path, .none, ["Cookie: cairn_session=\(token)"]).status == 200
            )
            #expect(
                try server.answer(to: "GET /api/v1/\(path)", token: token).hasPrefix("HTTP/1.1 401")
            )

            #expect(
                try guest.status("POST", "login", #"{"name":"anna","password":"guess"}"#) == 401)
            #expect(server.line(with: "login failed", #""user":"anna""#, "127.0.0.1") != nil)
            let last = try create().token
            #expect(try server.cairn("admin", "user", "reset-password", "anna").code == 0)
            #expect(try run(last, "account", "show").code == 1)
            #expect(server.stop() == 0)
        }
    }

    @Test func `secret flags disappear from the list of processes`() throws {
        try withFolder { folder in
            // Without a server, the command keeps trying for a few seconds.
            let url = "http://127.0.0.1:1"
            let child = try Child(
                builtProgram("cairn"),
                ["ls", "--token", "SECRET", "--link-password=SECRET", "--url", url],
                variables: ["HOME": folder], reading: .errors)
            defer {
                child.signal(SIGKILL)
                child.exitCode()
            }
            let isHidden = try (0..<1_000).contains { _ in
                usleep(10_000)
                let file = FileHandle(forReadingAtPath: "/proc/\(child.number)/cmdline")
                let text = String(decoding: try file?.readToEnd() ?? Data(), as: UTF8.self)
                return text.contains(url) && !text.contains("SECRET")
            }
            #expect(isHidden)
        }
    }
}
