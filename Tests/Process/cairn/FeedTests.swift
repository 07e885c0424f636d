import Client
import Foundation  // Sleeping.
import JSON
import TestSupport
import Testing

/// The feed, search, stars and recent files of a user with whom another user shares a folder.
@Suite(.ownThread) struct FeedTests {
    private struct Scene {
        let server: RunningServer
        let (annaUser, bobUser): (TestUser, TestUser)
        let (anna, bob): (APIClient, APIClient)
        /// A folder that the user anna owns.
        let folder: String

        var drive: Substring { folder.prefix { $0 != "-" } }

        init(in path: String) throws {
            server = try RunningServer(folder: path)
            (annaUser, bobUser) = (
                try TestUser("anna", of: server), try TestUser("bob", of: server)
            )
            (anna, bob) = (try annaUser.client(), try bobUser.client())
            folder = try #require(
                try anna.json("POST", "folders", #"{"name":"team"}"#)["id"]?.string)
        }

        /// Returns the share's id, once the share has reached the recipient's list.
        func share(_ item: String, with name: String = "bob") throws -> String {
            let body = #"{"resource_id":"\#(item)","share_with":["\#(name)"],"permission":"write"}"#
            let made = try anna.json("POST", "shares", body)
            for _ in 0..<300 where name == "bob" {
                if try bob.ask("GET", "shared-with-me").text.contains(item) { break }
                usleep(50_000)
            }
            return try value(of: "share_id", in: made.text)
        }
    }

    @Test func `shared content is part of a user's own feed and search, and nothing else is`()
        throws
    {
        try withFolder { folder in
            let scene = try Scene(in: folder)
            try followsShares(scene)
            try findsSharedItems(scene)
            try waitsForVisibleChanges(scene)
            try startsAtTimesAndRecordsDevices(scene)
            try followsGroupsAndManyShares(scene)
            try limitsWatchers(scene)
            #expect(scene.server.stop() == 0)
        }
    }

    private func followsShares(_ scene: Scene) throws {
        var feed = try Feed(scene.bob)
        _ = try scene.share(scene.folder)
        #expect(try feed.next() == ["share /team"])
        try scene.anna.save("private.txt", in: "root")
        try scene.anna.save("plan.txt", in: scene.folder)
        try scene.bob.save("own.txt", in: "root")
        #expect(
            try feed.next(limit: 1).filter { $0.hasPrefix("create") } == [
                "create /own.txt", "create /team/plan.txt",
            ])
        #expect(try feed.next() == [])

        // A cursor serves one user and one drive.
        #expect(try scene.anna.status("GET", "sync/changes?cursor=\(feed.cursor)") == 400)
        #expect(
            try scene.bob.status("GET", "sync/changes?drive=\(scene.drive)&cursor=\(feed.cursor)")
                == 400)

        let file = try scene.bob.save("late.txt", in: scene.folder)
        _ = try feed.next()
        try scene.anna.ask("DELETE", "shares/\(try scene.share(scene.folder))")
        #expect(
            try scene.bob.paths("search?q=late") == [] && scene.bob.paths("recent") == ["/own.txt"])
        #expect(try scene.bob.status("GET", "sync/changes?drive=\(scene.drive)") == 404)
        #expect(try feed.next() == ["delete \(scene.folder)"])
        #expect(try feed.next() == [])
        try scene.anna.ask("DELETE", "files/\(file)")
        // Otherwise `share` would mistake the revoked share for the new one.
        for _ in 0..<300 {
            if try !scene.bob.ask("GET", "shared-with-me").text.contains(scene.folder) { break }
            usleep(50_000)
        }
        _ = try scene.share(scene.folder)
    }

    private func findsSharedItems(_ scene: Scene) throws {
        let (anna, bob) = (scene.anna, scene.bob)
        try anna.save("report secret.pdf", in: "root")
        try bob.save("report.txt", in: "root")
        let file = try bob.save("report.PDF", in: scene.folder)
        #expect(try bob.paths("search?q=report") == ["/report.txt", "/team/report.PDF"])
        for filter in ["type=pdf&modified_after=2024-01-01", "type=application/pdf", "owner=anna"] {
            #expect(try bob.paths("search?q=report&\(filter)") == ["/team/report.PDF"], "\(filter)")
        }
        #expect(try bob.paths("search?owner=me") == ["/report.txt", "/own.txt"])

        let first = try bob.ask("GET", "search?q=report&limit=1")
        #expect(first["total"]?.integer == 1 && first["total_is_exact"]?.boolean == false)
        let cursor = try #require(first["cursor"]?.string)
        let second = try bob.ask("GET", "search?q=report&cursor=\(cursor)")
        #expect(second["total"]?.integer == 2 && second["total_is_exact"]?.boolean == true)
        #expect(try bob.status("GET", "search?q=secret&cursor=\(cursor)") == 400)
        #expect(try anna.status("GET", "search?q=report&cursor=\(cursor)") == 400)

        _ = try bob.json("PATCH", "files/\(file)", #"{"starred":true}"#)
        #expect(try bob.paths("starred") == ["/team/report.PDF"] && anna.paths("starred") == [])
        #expect(try bob.paths("recent?limit=2") == ["/team/report.PDF", "/report.txt"])

        let line = "id:\(file)  team/report.PDF (owned by anna)\n"
        #expect(try scene.bobUser.cairn("search", "--type", "pdf").output == line)
        #expect(try scene.bobUser.cairn("file", "list", "--starred").output == line)
        #expect(try scene.bobUser.cairn("file", "list", "--limit", "1").output.hasSuffix(line))
        #expect(
            try scene.bobUser.cairn("search", "report", "--limit", "1").talk.contains("more than 1")
        )
        #expect(
            try scene.annaUser.cairn("file", "activity", "list", "/team").output.contains(
                "report.PDF"))
        #expect(
            try scene.bobUser.cairn("account", "notification", "list", "--mark-read").output
                .contains("unread"))
        #expect(
            try !scene.bobUser.cairn("account", "notification", "list").output.contains("unread"))
        let newest = try bob.ask("GET", "notifications?limit=1")
        let older = try bob.ask(
            "GET", "notifications?cursor=\(try #require(newest["cursor"]?.string))")
        #expect(older["items"]?.items.count == 1 && older["has_more"]?.boolean == false)
    }

    private func waitsForVisibleChanges(_ scene: Scene) throws {
        for (number, drive) in ["", "drive=\(scene.drive)&"].enumerated() {
            let cursor = try #require(
                try scene.bob.ask("GET", "sync/changes?\(drive)")["cursor"]?.string)
            let answer = try scene.server.begin(
                "GET /api/v1/sync/changes/wait?\(drive)timeout=120&cursor=\(cursor)",
                token: scene.bobUser.token)
            for name in ["hidden", "unseen"] {
                usleep(200_000)
                try scene.anna.save("\(name) \(number)", in: "root")
            }
            try scene.anna.save("awaited \(number)", in: scene.folder)
            #expect(try answer().contains(#""path":"/team/awaited \#(number)""#))
        }
        let idle = try scene.bob.ask(
            "GET", "sync/changes/wait?timeout=1&cursor=\(try Feed(scene.bob).cursor)")
        #expect(idle["changes"]?.items.isEmpty == true)
    }

    private func limitsWatchers(_ scene: Scene) throws {
        let wait = "GET /api/v1/sync/changes/wait?cursor=\(try Feed(scene.anna).cursor)&timeout="
        func isAdmitted() throws -> Bool {
            try scene.server.answer(to: wait + "1", token: scene.annaUser.token).hasPrefix(
                "HTTP/1.1 200")
        }
        var polls = try (0..<70).map { _ in
            try scene.server.begin(wait + "480", token: scene.annaUser.token)
        }
        // A probe may take a place that a poll would have got, so each round adds a poll.
        let isRefused = try (0..<30).contains { _ in
            polls.append(try scene.server.begin(wait + "480", token: scene.annaUser.token))
            return try !isAdmitted()
        }
        #expect(isRefused)
        #expect(try scene.anna.status("GET", "me") == 200)
        // Closing a connection ends its wait.
        polls.removeAll()
        #expect(
            try (0..<100).contains { _ in
                usleep(100_000); return try isAdmitted()
            })
    }

    private func startsAtTimesAndRecordsDevices(_ scene: Scene) throws {
        let bob = scene.bob
        let all = try bob.ask("GET", "sync/changes?since=2024-01-01")["changes"]?.items ?? []
        let last = try #require(all.last?["timestamp"]?.string)
        #expect(all.first?["path"]?.string == "/own.txt")
        #expect(try bob.ask("GET", "sync/changes?since=\(last)").text.contains("awaited 1"))
        #expect(
            try bob.ask("GET", "sync/changes?since=2200-01-01")["changes"]?.items.isEmpty == true)

        let device = try #require(
            try bob.json("POST", "devices/register", #"{"device_name":"phone"}"#)["device_id"]?
                .string)
        #expect(try bob.ask("GET", "devices")["items"]?.items.first?["last_sync_at"]?.string == nil)
        var feed = try Feed(bob)
        _ = try bob.send("PUT", "folders/root/files/mine", .bytes([1]), ["Cairn-Device: \(device)"])
        #expect(try feed.next(device: device) == [])
        let shown = try bob.ask("GET", "devices")["items"]?.items.first
        #expect(shown?["last_sync_at"]?.string != nil)
        feed.cursor = try #require(shown?["sync_cursor"]?.string)
        #expect(try feed.next().first == "create /mine")
    }

    private func followsGroupsAndManyShares(_ scene: Scene) throws {
        func group(_ words: String...) throws {
            let run = try scene.server.cairn(["admin", "group"] + words)
            try #require(run.code == 0, "\(run.talk)")
        }
        try group("create", "staff")
        let file = try scene.anna.save("rules", in: "root")
        _ = try scene.share(file, with: "group:staff")
        var feed = try Feed(scene.bob)
        try group("member", "add", "staff", "bob")
        #expect(try feed.next(waiting: true) == ["share /rules"])
        try group("member", "remove", "staff", "bob")
        #expect(try feed.next() == ["delete \(file)"])

        // The cursor has no space to list this many shares.
        for number in 0..<33 { _ = try scene.share(scene.anna.save("\(number)", in: "root")) }
        #expect(try feed.next().last == "rescan \(scene.drive)-1")
        #expect(try feed.next() == [] && feed.cursor.count < 300)
    }
}

/// Follows a user's feed.
private struct Feed {
    private let client: APIClient
    var cursor: String

    init(_ client: APIClient) throws {
        self.client = client
        cursor = try #require(try client.ask("GET", "sync/changes")["cursor"]?.string)
    }

    /// Returns the type of each new change, with its path or else its id.
    mutating func next(limit: Int = 500, device: String = "", waiting: Bool = false) throws
        -> [String]
    {
        var changes: [JSONValue] = []
        for number in 0..<100 {
            let route = waiting && number == 0 ? "sync/changes/wait" : "sync/changes"
            let page = try client.ask(
                "GET", "\(route)?cursor=\(cursor)&limit=\(limit)&device_id=\(device)")
            changes += page["changes"]?.items ?? []
            cursor = try #require(page["cursor"]?.string)
            if page["has_more"]?.boolean == false { break }
        }
        return changes.map {
            "\($0["type"]?.string ?? "") \($0["path"]?.string ?? $0["file_id"]?.string ?? "")"
        }
    }
}

extension APIClient {
    fileprivate func json(_ method: String, _ path: String, _ body: String) throws -> JSONValue {
        try Self.value(of: send(method, path, .bytes(Array(body.utf8))))
    }

    @discardableResult
    fileprivate func save(_ name: String, in folder: String) throws -> String {
        let path = "folders/\(folder)/files/\(name.replacing(" ", with: "%20"))"
        return try #require(try json("PUT", path, "text")["id"]?.string)
    }

    fileprivate func paths(_ path: String) throws -> [String] {
        let page = try ask("GET", path)
        return ((page["results"] ?? page["items"])?.items ?? []).compactMap { $0["path"]?.string }
    }
}
