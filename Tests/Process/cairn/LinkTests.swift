import APIModel
import Client
import Foundation  // Sleeping.
import JSON
import TestSupport
import Testing
import World

/// Tests of public links, of updates to shares, and of the trails that record them.
@Suite(.ownThread) struct LinkTests {
    private struct Fixture {
        let anna: TestUser
        let owner: APIClient
        let bob: APIClient
        let guest: APIClient

        func file(_ name: String) throws -> String {
            let response = try owner.send("PUT", "folders/root/files/\(name)", .bytes([1, 2, 3]))
            return try #require(try APIClient.value(of: response)["file_id"]?.string)
        }
    }

    @Test func `links keep their settings, close when used up, and leave a trail`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server, displayName: "Anna Owner")
            let fixture = Fixture(
                anna: anna, owner: try anna.client(), bob: try TestUser("bob", of: server).client(),
                guest: try anna.anonymousClient())
            try updatesKeepOtherFields(fixture)
            try aUsedUpLinkOpensNothing(fixture)
            try guestsSeeNoNames(fixture)
            try trailsAreForTheOwner(fixture)
            try sharedItemsComeInPages(fixture, server)
            try othersPlantNoSymbolicLinks(fixture, in: folder)
            #expect(server.stop() == 0)
        }
    }

    private func updatesKeepOtherFields(_ fixture: Fixture) throws {
        let (owner, id) = (fixture.owner, try fixture.file("kept"))
        let expiry = WallTime(text: "2100-01-31T00:00:00Z")
        let link = try owner.call(
            API.CreateLink {
                ($0.item, $0.password, $0.downloadLimit, $0.expires) = (
                    id, "open sesame", 5, expiry
                )
            })
        let open = API.OpenLink { ($0.code, $0.password) = (link.code, "open sesame") }
        let path = "files/\(id)?link=\(link.code)&key=\(try fixture.guest.call(open).key)"
        for (isDisabled, status) in [(true, 404), (false, 200)] {
            let share = try owner.call(
                API.UpdateShare { ($0.id, $0.isDisabled) = (link.share.id, isDisabled) })
            #expect(share.hasPassword == true && share.downloadLimit == 5)
            #expect(share.expires == expiry && share.isDisabled == isDisabled)
            #expect(try fixture.guest.status("GET", path) == status)
        }
        let cleared = try owner.call(
            API.UpdateShare {
                ($0.id, $0.password, $0.expires) = (link.share.id, .some(nil), .some(nil))
            })
        #expect(cleared.hasPassword == false && cleared.expires == nil)
        #expect(cleared.downloadLimit == 5)

        let grant = try owner.call(
            API.CreateShares { ($0.item, $0.recipients, $0.expires) = (id, ["bob"], expiry) }
        ).first
        let route = "shares/\(grant.id)"
        #expect(try owner.status("PATCH", route, #"{"permission":"editor"}"#) == 200)
        let changed = try owner.call(API.GetShare { $0.id = grant.id })
        #expect(changed.permission == .write && changed.expires == expiry)
        #expect(try owner.status("PATCH", route, #"{"password":"not for users"}"#) == 400)
        try owner.call(API.RevokeShare { $0.id = grant.id })
        #expect(try owner.status("PATCH", route, #"{"permission":"read"}"#) == 404)
    }

    private func othersPlantNoSymbolicLinks(_ fixture: Fixture, in local: String) throws {
        let owner = fixture.owner
        let id = try owner.call(API.CreateFolder { ($0.name, $0.parent) = ("inbox", "root") }).id
        let code = try owner.call(API.CreateLink { ($0.item, $0.permission) = (id, .upload) }).code
        func plant(_ name: String, _ target: String, by client: APIClient) throws -> Int {
            try client.send(
                "PUT", "folders/\(id)/files/\(name)", .bytes(Array(target.utf8)),
                ["Content-Type: inode/symlink"]
                    + (client === fixture.guest ? ["Cairn-Link: \(code)"] : [])
            ).status
        }
        let refusal = #expect(throws: APIClient.Refused.self) {
            try plant("guest", "/etc", by: fixture.guest)
        }
        #expect(refusal?.status == 403)
        let begin = """
            {"name":"x","size":1,"parent_folder_id":"\(id)","mime_type":"inode/symlink",
            "chunk_hashes":["\(String(repeating: "ab", count: 32))"]}
            """
        #expect(try fixture.guest.status("POST", "files/upload/init?link=\(code)", begin) == 403)

        try owner.call(
            API.CreateShares { ($0.item, $0.recipients, $0.permission) = (id, ["bob"], .write) })
        for (name, target) in [("root", "/etc"), ("up", "../x"), ("via", "dot/.."), ("dot", ".")] {
            #expect(try plant(name, target, by: fixture.bob) == 201)
        }
        #expect(try plant("own", "/etc", by: owner) == 201)
        let shell = try ShellFolder(in: local + "/work", variables: ["HOME": fixture.anna.home])
        let get = try shell.run("cairn mv /inbox/up /inbox/renamed; cairn get /inbox")
        #expect(get.code == 1 && get.talk.contains("--unsafe-links"), "\(get)")
        #expect(try shell.output("ls inbox") == "dot\nown\n")
        #expect(try shell.output("cairn get -q --unsafe-links /inbox; ls inbox | wc -l") == "5\n")
    }

    private func aUsedUpLinkOpensNothing(_ fixture: Fixture) throws {
        let id = try fixture.file("once")
        let link = try fixture.owner.call(API.CreateLink { ($0.item, $0.downloadLimit) = (id, 1) })
        let paths =
            ["", "/thumbnail", "/chunks", "/download"].map { "files/\(id)\($0)?link=\(link.code)" }
            + ["links/\(link.code)"]
        #expect(try fixture.guest.status("GET", paths[3]) == 200)
        for path in paths { #expect(try fixture.guest.status("GET", path) == 403, "\(path)") }
        try fixture.owner.call(API.UpdateShare { ($0.id, $0.downloadLimit) = (link.share.id, 2) })
        #expect(try fixture.guest.status("GET", paths[0]) == 200)
        // The command line needs no further request after the last download.
        let last = try fixture.anna.cairn("get", link.url, fixture.anna.home + "/once")
        #expect(last.code == 0, "\(last.talk)")
    }

    private func guestsSeeNoNames(_ fixture: Fixture) throws {
        let id = try fixture.file("named")
        #expect(try fixture.owner.status("POST", "files/\(id)/comments", #"{"text":"a"}"#) < 300)
        let link = try fixture.owner.call(API.CreateLink { $0.item = "root" })
        let root = link.share.item
        for path in [
            "files/\(id)", "files/\(id)/comments", "files/\(id)/activity", "files/\(id)/versions",
            "folders/\(root)/contents",
        ] {
            let body = try? fixture.guest.send("GET", "\(path)?link=\(link.code)").body
            #expect(!String(decoding: body ?? [], as: UTF8.self).contains("Anna"), "\(path)")
        }
        #expect(try fixture.guest.status("GET", "files/\(id)?link=\(link.code)") == 200)
        #expect(try fixture.owner.ask("GET", "files/\(id)")["owner_name"]?.string == "Anna Owner")
        try fixture.owner.call(API.RevokeShare { $0.id = link.share.id })
    }

    private func trailsAreForTheOwner(_ fixture: Fixture) throws {
        let (owner, id) = (fixture.owner, try fixture.file("logged"))
        let links = try (0..<2).map { _ in try owner.call(API.CreateLink { $0.item = id }) }
        for place in [0, 1, 0, 0] {
            _ = try fixture.guest.send("GET", "files/\(id)/download?link=\(links[place].code)")
        }
        var request = API.ListLinkLog { ($0.id, $0.paging.limit) = (links[0].share.id, 2) }
        let first = try owner.call(request)
        request.paging.cursor = first.cursor
        let last = try owner.call(request)
        #expect(first.items.count == 2 && last.items.count == 1 && !last.hasMore)
        #expect(last.items.first?.address == "127.0.0.1" && last.items.first?.user == "0")

        let shared = try fixture.anna.cairn(
            "share", "/logged", "--with", "bob", "--permission", "editor")
        #expect(shared.output.contains("write (editor)"), "\(shared.talk)")
        #expect(try fixture.bob.status("GET", "shares/\(links[0].share.id)/log") == 403)
        let trail = try owner.list(API.ListAuditTrail(), limit: 3)
        #expect(trail.map(\.action) == [.shared, .linkSaved, .linkSaved])
        #expect(trail.first?.recipient == "bob" && trail.first?.userName == "Anna Owner")
        #expect(try fixture.bob.list(API.ListAuditTrail()).isEmpty)
        #expect(
            try fixture.anna.cairn("account", "audit", "list").output.contains(
                "bob, write (editor)"))
        let log = try fixture.anna.cairn("account", "audit", "list", "--link", links[1].share.id)
            .output
        #expect(log.ranges(of: "link downloaded").count == 1, "\(log)")

        let folderLink = try owner.call(API.CreateLink { $0.item = "root" })
        _ = try fixture.guest.send("GET", "files/\(id)/download?link=\(folderLink.code)")
        let folderLog = try fixture.anna.cairn(
            "account", "audit", "list", "--link", folderLink.share.id
        ).output
        #expect(folderLog.contains("logged"), "\(folderLog)")
        _ = try owner.send("DELETE", "shares/\(folderLink.share.id)")
    }

    /// Bob already has the shared item `logged`. Another item is shared with him through a group,
    /// and a third both directly and through the group.
    private func sharedItemsComeInPages(_ fixture: Fixture, _ server: RunningServer) throws {
        for words in [["create", "team"], ["member", "add", "team", "bob"]] {
            try #require(try server.cairn(["admin", "group"] + words).code == 0)
        }
        for (name, recipients) in [("both", ["bob", "group:team"]), ("team", ["group:team"])] {
            let id = try fixture.file(name)
            try fixture.owner.call(API.CreateShares { ($0.item, $0.recipients) = (id, recipients) })
        }
        var names: [String] = []
        // Shares reach their recipients' lists a moment later.
        for _ in 0..<200 where names.last != "team" {
            names = []
            var request = API.ListSharedWithMe { $0.paging.limit = 1 }
            repeat {
                let page = try fixture.bob.call(request)
                names += page.items.map(\.name)
                request.paging.cursor = page.cursor
            } while request.paging.cursor != nil
            Thread.sleep(forTimeInterval: 0.05)
        }
        #expect(names == ["logged", "both", "team"])
    }
}
