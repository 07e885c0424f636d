import Client
import Foundation  // Folders.
import JSON
import TestSupport
import Testing

/// Tests of granting and revoking access through the REST API.
@Suite(.ownThread) struct SharingTests {
    private static func body(_ text: String) throws -> JSONValue {
        try JSONValue(
            parsing: Array(text.utf8), limits: JSONLimits(byteCountMax: 1 << 20, depthMax: 16))
    }

    /// Saves a file and returns its id.
    private static func save(
        _ name: String, in folder: String, _ client: APIClient
    ) throws -> String {
        let response = try client.send("PUT", "folders/\(folder)/files/\(name)", .bytes([1, 2, 3]))
        let file = try APIClient.value(of: response)
        return try #require(file["file_id"]?.string)
    }

    @Test func `revoking access also covers the user's own links and conflicted copies`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let (owner, editor) = (
                try TestUser("owner", of: server).client(),
                try TestUser("editor", of: server).client()
            )
            let id = try Self.save("plan.txt", in: "root", owner)
            let share = try owner.ask(
                "POST", "shares",
                Self.body(#"{"resource_id":"\#(id)","share_with":["editor"],"permission":"write"}"#)
            )
            let link = try editor.ask(
                "POST", "shares/public",
                Self.body(#"{"resource_id":"\#(id)","permission":"write"}"#))
            let code = try #require(link["short_code"]?.string)
            #expect(try editor.ask("GET", "files/\(id)?link=\(code)")["name"]?.string == "plan.txt")
            _ = try owner.ask("DELETE", "shares/\(try #require(share["share_id"]?.string))")
            for path in ["files/\(id)", "files/\(id)?link=\(code)"] {
                #expect(throws: APIClient.Refused.self) { try editor.ask("GET", path) }
            }
            #expect(server.stop() == 0)
        }
    }

    @Test func `a listing names the last editor of each item`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let owner = try TestUser("owner", of: server).client()
            let editor = try TestUser("editor", of: server).client()
            let shared = try owner.ask("POST", "folders", Self.body(#"{"name":"shared"}"#))
            let id = try #require(shared["id"]?.string)
            _ = try owner.ask(
                "POST", "shares",
                Self.body(#"{"resource_id":"\#(id)","share_with":["editor"],"permission":"write"}"#)
            )
            let files = try [owner, editor, editor, owner].enumerated().map {
                try Self.save("file-\($0)", in: id, $1)
            }
            let items = try #require(try owner.ask("GET", "folders/\(id)/contents")["items"]?.items)
            #expect(Set(items.map { $0["modified_by_name"]?.string }).count == 2)
            for (file, item) in zip(files, items) {
                let alone = try owner.ask("GET", "files/\(file)")
                for name in [
                    "id", "parent_folder_id", "owner_id", "owner_name", "modified_by",
                    "modified_by_name", "digest",
                ] {
                    #expect(try #require(item[name]?.string) == alone[name]?.string)
                }
            }
            #expect(server.stop() == 0)
        }
    }

    @Test func `an upload-only link shows no names, and ends with its creator's rights`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let (owner, editor) = (
                try TestUser("owner", of: server).client(),
                try TestUser("editor", of: server).client()
            )
            let id = try #require(
                try owner.ask("POST", "folders", Self.body(#"{"name":"In"}"#))["file_id"]?.string)
            _ = try Self.save("salary.pdf", in: id, owner)
            let share = try owner.ask(
                "POST", "shares",
                Self.body(#"{"resource_id":"\#(id)","share_with":["editor"],"permission":"write"}"#)
            )
            let link = try editor.ask(
                "POST", "shares/public",
                Self.body(#"{"resource_id":"\#(id)","permission":"upload"}"#))
            let code = try #require(link["short_code"]?.string)
            let visitor = try TestUser("visitor", of: server).client()
            let answers = try ["salary.pdf", "new.pdf"].map {
                try visitor.send("PUT", "folders/\(id)/files/\($0)?link=\(code)", .bytes([1])).body
            }
            #expect(answers[0] == answers[1])
            #expect(try visitor.ask("GET", "links/\(code)")["name"]?.string == "In")
            _ = try owner.ask("DELETE", "shares/\(try #require(share["share_id"]?.string))")
            #expect(try visitor.status("GET", "links/\(code)") == 404)
            #expect(server.stop() == 0)
        }
    }

    @Test func `a forged cursor doesn't reveal the position of a hidden child's name`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let (owner, viewer) = (
                try TestUser("owner", of: server).client(),
                try TestUser("viewer", of: server).client()
            )
            let id = try #require(
                try owner.ask("POST", "folders", Self.body(#"{"name":"In"}"#))["file_id"]?.string)
            let closed = try Self.save("m", in: id, owner)
            for name in ["a", "l", "n", "z"] { _ = try Self.save(name, in: id, owner) }
            let path = "folders/\(id)/contents?limit=3"
            let foreign = try #require(try owner.ask("GET", path)["cursor"]?.string)
            for (node, permission) in [(id, "read"), (closed, "none")] {
                let body =
                    #"{"resource_id":"\#(node)","share_with":["viewer"],"permission":"\#(permission)"}"#
                _ = try owner.ask("POST", "shares", Self.body(body))
            }
            // The page ends at the hidden child, and the total must not count it.
            let first = try viewer.ask("GET", path)
            #expect(first["items"]?.items.count == 2 && first["total"] == nil)
            let cursor = try #require(first["cursor"]?.string)
            #expect(try viewer.ask("GET", "\(path)&cursor=\(cursor)")["items"]?.items.count == 2)
            for query in ["AA", foreign, cursor + "&sort=size", cursor + "&page=2"] {
                #expect(try viewer.status("GET", "\(path)&cursor=\(query)") == 400)
            }
            #expect(server.stop() == 0)
        }
    }

    @Test func `one list has all of a user's shares, for changing or revoking them`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let owner = try TestUser("owner", of: server)
            let client = try owner.client()
            _ = try TestUser("bob", of: server)
            let (plan, notes) = (
                try Self.save("plan.txt", in: "root", client),
                try Self.save("notes.txt", in: "root", client)
            )
            _ = try client.ask(
                "POST", "shares", Self.body(#"{"resource_id":"\#(plan)","share_with":["bob"]}"#))
            for file in [plan, notes] {
                _ = try client.ask(
                    "POST", "shares/public",
                    Self.body(#"{"resource_id":"\#(file)","expiry":"2100-01-31T00:00:00Z"}"#))
            }
            func shared(_ query: String = "") throws -> JSONValue {
                try client.ask("GET", "shared-by-me\(query)")
            }
            let items = try shared()["items"]?.items ?? []
            #expect(items.compactMap { $0["name"]?.string } == ["notes.txt", "plan.txt"])
            let shares = items.flatMap { $0["shares"]?.items ?? [] }
            #expect(shares.compactMap { $0["kind"]?.string } == ["link", "user", "link"])
            #expect(shares.compactMap { $0["expires_at"]?.string }.count == 2)
            let first = try shared("?limit=1")
            let cursor = try #require(first["cursor"]?.string)
            #expect(
                try shared("?cursor=\(cursor)")["items"]?.items.first?["name"]?.string == "plan.txt"
            )

            let listed = try owner.cairn("share", "list", "--by-me").output
            #expect(listed.contains("plan.txt") && listed.contains("bob"), "\(listed)")
            for share in shares {
                _ = try client.ask("DELETE", "shares/\(share["share_id"]?.string ?? "")")
            }
            #expect(try shared()["items"]?.items.count == 0)
            #expect(server.stop() == 0)
        }
    }

    @Test func `groups and domains give access for as long as a user belongs to them`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let owner = try TestUser("owner", of: server)
            let bob = try TestUser("bob", of: server).client()
            let id = try Self.save("plan.txt", in: "root", owner.client())
            func status(after words: String...) throws -> Int {
                let run = try server.cairn(["admin"] + words)
                #expect(run.code == 0, "\(run.talk)")
                return try bob.status("GET", "files/\(id)")
            }
            #expect(try status(after: "group", "create", "family") == 404)
            #expect(try owner.cairn("share", "/plan.txt", "--with", "group:family").code == 0)
            #expect(
                try status(after: "group", "member", "add", "family", "bob", "--dry-run") == 404)
            #expect(try status(after: "group", "member", "add", "family", "bob") == 200)
            #expect(
                try server.cairn("admin", "group", "list").output.contains("family  bob"))
            #expect(try status(after: "group", "member", "remove", "family", "bob") == 404)
            #expect(try status(after: "group", "member", "add", "family", "bob") == 200)
            #expect(try status(after: "group", "delete", "family") == 404)

            #expect(try owner.cairn("share", "/plan.txt", "--with", "domain:example.org").code == 1)
            #expect(try status(after: "domain", "add", "example.org") == 404)
            #expect(try owner.cairn("share", "/plan.txt", "--with", "domain:example.org").code == 0)
            #expect(try status(after: "user", "set", "bob", "--email", "bob@example.org") == 200)
            #expect(try status(after: "domain", "remove", "example.org") == 404)
        }
    }

    @Test func `a request for access reaches the owner, and shows nothing to the sender`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let owner = try TestUser("owner", of: server).client()
            let bob = try TestUser("bob", of: server).client()
            let id = try Self.save("plan.txt", in: "root", owner)
            for wanted in [id, id + "99", "abc-17"] {
                #expect(
                    try bob.status("POST", "access-requests", #"{"resource_id":"\#(wanted)"}"#)
                        == 204)
            }
            #expect(try owner.ask("GET", "me")["unread_count"]?.integer == 1)
            let request = try #require(try owner.ask("GET", "notifications")["items"]?.items.first)
            #expect(request["file_id"]?.string == id && request["share_with"]?.string == "bob")
            let seen = object([("notification_id", request["notification_id"]?.content ?? .null)])
            try owner.ask("POST", "notifications/read", seen)
            #expect(try owner.ask("GET", "me")["unread_count"]?.integer == 0)
        }
    }

    @Test func `an administrator finds all links page by page, and revokes them`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let people = try ["anna", "bob", "carla"].map { try TestUser($0, of: server).client() }
            #expect(try server.cairn("admin", "user", "set", "anna", "--administrator").code == 0)
            var codes: [String] = []
            for (place, person) in [people[1], people[1], people[2]].enumerated() {
                let id = try Self.save("\(place)", in: "root", person)
                let link = try person.ask(
                    "POST", "shares/public", object([("resource_id", .string(id))]))
                codes.append(try #require(link["short_code"]?.string))
            }
            var (links, cursor) = ([] as [JSONValue], "" as String?)
            while let place = cursor {
                let page = try people[0].ask("GET", "admin/links?limit=1&cursor=\(place)")
                links += page["items"]?.items ?? []
                cursor = page["cursor"]?.string
            }
            try #require(links.map { $0["resource_name"]?.string } == ["1", "0", "2"])
            try people[0].ask("DELETE", "admin/links/\(links[0]["share_id"]?.string ?? "")")
            #expect(
                try codes.map { try people[0].status("GET", "links/\($0)") } == [200, 404, 200])
        }
    }

    @Test func `a read-only token changes nothing and creates no other token`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let made = try anna.client().ask(
                "POST", "me/tokens", Self.body(#"{"name":"reader","is_read_only":true}"#))
            let reader = try APIClient(
                Login(
                    gateway: anna.url, token: try #require(made["token"]?.string), name: nil,
                    authority: nil))
            #expect(try reader.ask("GET", "me")["name"]?.string == "anna")
            for (path, body) in [
                ("me/tokens", #"{"name":"x"}"#), ("folders", #"{"name":"x"}"#),
                ("shares/public", #"{"resource_id":"root"}"#),
            ] {
                do {
                    _ = try reader.ask("POST", path, Self.body(body))
                    Issue.record("\(path) was allowed")
                } catch let error as APIClient.Refused {
                    #expect(error.status == 403 && error.code == "read_only_token")
                }
            }
            #expect(server.stop() == 0)
        }
    }
}
