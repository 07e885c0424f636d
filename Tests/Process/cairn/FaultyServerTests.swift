import Crypto
import Foundation  // Files.
import Synchronization
import TestSupport
import Testing

/// `put` and `get` against a server that is hostile or fails.
@Suite(.ownThread) struct FaultyServerTests {
    private typealias Answer = FakeGateway.Answer

    /// Every file claims to have this content.
    private static let content = "0123456789"

    /// `name` is written as in JSON.
    private static func file(_ name: String, id: String = "good", hasChecksum: Bool = true)
        -> String
    {
        let bytes = Array(content.utf8)
        let hex = unsafe SHA256.digest(of: bytes.span.bytes).hex
        let checksum = hasChecksum ? "\"\(hex)\"" : "null"
        return #"{"type":"file",\#(fields(name, id)),"size":10,"version":1,"#
            + #""etag":"\"1\"","checksum":\#(checksum)}"#
    }

    private static func folder(_ name: String, id: String = "top", childCount: Int = 0) -> String {
        #"{"type":"folder",\#(fields(name, id)),"checksum":null,"child_count":\#(childCount)}"#
    }

    /// The fields that every item has.
    private static func fields(_ name: String, _ id: String) -> String {
        #""id":"\#(id)","file_id":"\#(id)","name":"\#(name)","parent_folder_id":null,"#
            + #""owner_id":"1","modified_by":"1","is_shared":false,"starred":false,"comment_count":0,"#
            + #""created_at":"2026-01-01T00:00:00Z","modified_at":"2026-01-01T00:00:00Z""#
    }

    private static func listing(_ items: [String]) -> Answer {
        Answer(
            body: #"{"items":[\#(items.joined(separator: ","))],"has_more":false,"cursor":null}"#)
    }

    private func withGateway(
        answering answer: @escaping @Sendable (FakeGateway.Request, Int) -> Answer,
        _ body: (ShellFolder, FakeGateway) throws -> Void
    ) throws {
        try withFolder { folder in
            let gateway = try FakeGateway { request, count in
                request.target == "gateways" ? Answer(body: "{}") : answer(request, count)
            }
            defer { gateway.stop() }
            let variables = ["HOME": folder, "CAIRN_URL": gateway.url, "CAIRN_TOKEN": "token"]
            try body(ShellFolder(in: folder + "/work", variables: variables), gateway)
        }
    }

    @Test func `a cluster without a quorum is reported as such, not as a dead node`() throws {
        try withFolder { folder in
            let gateway = try FakeGateway { request, _ in
                request.target == "gateways"
                    ? Answer(body: #"{"gateways":["http://127.0.0.1:1"]}"#)
                    : Answer(status: 503, body: #"{"error":{"code":"no_leader"}}"#)
            }
            defer { gateway.stop() }
            let variables = ["HOME": folder, "CAIRN_URL": gateway.url, "CAIRN_TOKEN": "token"]
            let list = try Run(["ls"], variables: variables)
            #expect(list.code == 1 && list.talk.contains("the cluster has no quorum"), "\(list)")
        }
    }

    @Test func `ls says that it waits, and gives up after one timeout of the server`() throws {
        try withGateway(answering: { _, _ in
            Thread.sleep(forTimeInterval: 8.5)
            return Answer(status: 503, body: #"{"error":{"code":"no_leader"}}"#)
        }) { shell, gateway in
            let list = try shell.run("cairn ls")
            #expect(list.talk.contains("waiting for \(gateway.url)"), "\(list)")
            #expect(list.code == 1 && list.talk.contains("the cluster has no quorum"), "\(list)")
            #expect(gateway.requests.count { $0.target != "gateways" } == 1)
        }
    }

    @Test func `no name from the server leaves the target or reaches a partial file`() throws {
        let names = [
            "../../escaped", "..", ".", "", "/absolute", #"a/\u0301b"#, #"nul\u0000"#,
            ".cairn-partial-0", ".CAIRN-partial-0", "twice", "twice", #"\u001b[2J/"#, "good",
        ]
        let items =
            names.map { Self.file($0) } + [Self.folder("..", id: "up"), Self.folder("loop")]
        try withGateway(answering: { request, _ in
            if request.target.hasPrefix("files/root?") {
                return Answer(body: Self.folder("../other"))
            }
            return request.target.hasPrefix("folders/")
                ? Self.listing(items) : Answer(body: Self.content)
        }) { shell, _ in
            let get = try shell.run("mkdir -p a/b; cairn get /inbox a/b")
            #expect(get.code == 1, "\(get)")
            #expect(get.talk.contains("1 file downloaded (10 bytes), 14 failed"), "\(get)")
            #expect(!get.talk.contains("\u{1b}"))
            #expect(try shell.output("find .") == ".\n./a\n./a/b\n./a/b/inbox\n./a/b/inbox/good\n")
        }
    }

    @Test func `a read-only partial file is taken over, unless another run holds it`() throws {
        try withGateway(answering: { request, _ in
            Answer(body: request.target.hasPrefix("files/root") ? Self.file("a") : Self.content)
        }) { shell, _ in
            let partial = ".cairn-partial-$(printf a | sha256sum | head -c 32)"
            _ = try shell.output(": >\(partial); chmod 444 \(partial)")
            let busy = try shell.run("flock \(partial) cairn get /a")
            #expect(busy.talk.contains("another program is downloading"), "\(busy)")
            #expect(try shell.output("stat -c %a \(partial)") == "444\n")
            // Root could open it anyway, but the permissions show that anybody could.
            #expect(try shell.output("cairn get /a >/dev/null; ls -A; stat -c %a a") == "a\n644\n")
        }
    }

    @Test func `the version that replaces a refused one needs its own permission to overwrite`()
        throws
    {
        try withGateway(answering: { request, _ in
            switch request.target.prefix(while: { $0 != "?" }) {
            case "files/root": Answer(body: Self.file("a", hasChecksum: false))
            case "files/good":
                Answer(body: Self.file("a").replacing(#""version":1"#, with: #""version":2"#))
            default:
                request.target.contains("version=1")
                    ? Answer(status: 403, body: #"{"error":{"code":"forbidden"}}"#)
                    : Answer(body: Self.content)
            }
        }) { shell, _ in
            let get = try shell.run("printf 9876543210 >a; cairn get /a")
            #expect(get.code == 1 && get.talk.contains("--overwrite"), "\(get)")
            #expect(try shell.output("cat a") == "9876543210")
            #expect(try shell.output("cairn get --overwrite /a >/dev/null; cat a") == Self.content)
        }
    }

    @Test func `wrong bytes never get the file's name`() throws {
        let items = [
            Self.file("wrong", id: "d-wrong"), Self.file("long", id: "long", hasChecksum: false),
            Self.file("good", id: "d-good"),
        ]
        try withGateway(answering: { request, _ in
            switch request.target.prefix(while: { $0 != "?" }) {
            case "files/root": Answer(body: Self.folder("d"))
            case "files/d-wrong/download": Answer(body: "9876543210")
            case "files/long/download": Answer(body: Self.content + "more")
            case "files/d-good/download": Answer(body: Self.content)
            case "files/fetch":
                // Each file of the batch has the status 200, and ten wrong bytes.
                Answer(
                    bytes: (0..<2).flatMap { _ in [0, 200, 0, 0, 0, 10] + Array("9876543210".utf8) }
                )
            default: Self.listing(items)
            }
        }) { shell, gateway in
            let get = try shell.run("cairn get /d")
            #expect(gateway.requests.contains { $0.target == "files/fetch" })
            #expect(get.code == 1 && get.talk.contains("d/wrong: the downloaded bytes don't match"))
            #expect(get.talk.contains("d/long: the server sent more bytes"), "\(get)")
            #expect(try shell.output("ls -A d") == "good\n")
        }
    }

    @Test func `an interrupted download resumes in the next run`() throws {
        try withGateway(answering: { request, count in
            if request.target.hasPrefix("files/root?") { return Answer(body: Self.file("f")) }
            return switch count {
            case 0: Answer(body: "0123", declaredByteCount: 10)
            case 1: Answer(status: 500, body: "{}")
            default: Answer(status: 206, body: "456789")
            }
        }) { shell, gateway in
            let interrupted = try shell.run("cairn get /f")
            #expect(interrupted.code == 1, "\(interrupted)")
            #expect(try shell.output("cairn get /f >/dev/null; ls -A; cat f") == "f\n0123456789")
            #expect(gateway.requests.last?.headers["range"] == "bytes=4-")
        }
    }

    @Test func `a download waits while the user's share of the server is used up`() throws {
        try withGateway(answering: { request, count in
            if request.target.hasPrefix("files/root?") { return Answer(body: Self.file("f")) }
            return count == 0
                ? Answer(status: 429, body: #"{"error":{"code":"too_many_requests"}}"#)
                : Answer(body: Self.content)
        }) { shell, _ in
            let content = try shell.output("cairn get /f >/dev/null; cat f")
            #expect(content == Self.content)
        }
    }

    @Test(arguments: [502, 504]) func `a command retries after a proxy's error`(status: Int) throws
    {
        try withGateway(answering: { request, count in
            if request.target.hasPrefix("files/root?") { return Answer(body: Self.file("f")) }
            return count == 0 ? Answer(status: status) : Answer(body: Self.content)
        }) { shell, _ in
            let content = try shell.output("cairn get /f >/dev/null; cat f")
            #expect(content == Self.content)
        }
    }

    @Test func `a local file that is edited during its download is kept`() throws {
        let path = Mutex("")
        try withGateway(answering: { request, _ in
            if request.target.hasPrefix("files/root?") { return Answer(body: Self.file("f")) }
            // The edit keeps the inode and the size of the file.
            try? "new".write(toFile: path.withLock { $0 }, atomically: false, encoding: .utf8)
            return Answer(body: Self.content)
        }) { shell, _ in
            path.withLock { $0 = shell.folder + "/f" }
            let get = try shell.run(
                "printf old >f; touch -d 2020-01-01 f; cairn get /f --overwrite")
            #expect(get.code == 1 && get.talk.contains("changed during the download"), "\(get)")
            #expect(try shell.output("ls -A; cat f") == "f\nnew")
        }
    }

    @Test func `a file without a checksum is compared by downloading it`() throws {
        try withGateway(answering: { request, _ in
            let isLookup = request.target.hasPrefix("files/root?")
            return Answer(body: isLookup ? Self.file("f", hasChecksum: false) : Self.content)
        }) { shell, _ in
            let same = try shell.run("printf 0123456789 >f; cairn get /f")
            #expect(same.code == 0 && same.talk.contains("1 unchanged"), "\(same)")
            #expect(try shell.run("printf 9876543210 >f; cairn get /f").code == 1)
            #expect(try shell.output("ls -A; cat f") == "f\n9876543210")
        }
    }

    @Test func `retries keep their key, and a large folder is not listed for a few files`() throws {
        try withGateway(answering: { request, count in
            if request.target == "files/root" {
                return Answer(body: Self.folder("", childCount: 20_000))
            }
            if request.target.hasPrefix("files/root?") { return Answer(status: 404, body: "{}") }
            guard request.target == "files/batch" else {
                return Answer(status: count == 0 ? 503 : 201, body: Self.file("c"))
            }
            let busy = #"{"name":"b","error":{"status":503,"code":"no_leader","message":""}}"#
            let second = count == 0 ? busy : Self.file("b")
            return Answer(body: #"{"results":[\#(Self.file("a")),\#(second)]}"#)
        }) { shell, gateway in
            _ = try shell.output("printf 0123456789 | tee a b >c; cairn put a b /; cairn put c")
            let keys = gateway.requests.compactMap { $0.headers["idempotency-key"] }
            try #require(keys.count == 4)
            #expect(keys[0] == keys[1] && keys[1] != keys[2] && keys[2] == keys[3])
            #expect(!gateway.requests.contains { $0.target.contains("contents") })
            // The server confirms a checksum that differs from the one sent.
            #expect(try shell.run("echo other >c; cairn put c").code == 1)
        }
    }
}
