import APIModel
import Client
import Crypto
import Foundation  // Files and folders.
import Glibc
import RealNodes
import Synchronization
import TestSupport
import Testing

/// Signed URLs, and the clients that use them, with real nodes.
@Suite(.ownThread) struct DirectTransferTests {
    private let folder: ScratchFolder

    init() throws { folder = try ScratchFolder() }

    private func count(of operation: String, _ status: Int = 200, at server: RunningServer) throws
        -> Int
    {
        let name = #"cairn_api_requests_total{operation="\#(operation)",status="\#(status)"} "#
        let line = try server.metricsAnswer(to: "GET /metrics").split(whereSeparator: \.isNewline)
            .first { $0.hasPrefix(name) }
        return line.flatMap { Int($0.dropFirst(name.count)) } ?? 0
    }

    private func send(
        _ method: String, _ url: String, _ body: [UInt8]? = nil, headers: [String] = []
    ) throws -> HTTPConnection.Response {
        var request = HTTPConnection.Request(method, url)
        (request.body, request.headers) = (body.map { .bytes($0) } ?? .none, headers)
        return try HTTPConnection(authority: nil, progress: .init()).send(request)
    }

    /// Starts an upload of one chunk until its URL is on the node.
    private func waitForURL(on node: String, _ client: APIClient) throws {
        for attempt in 0..<1_200 {
            let begun = try client.call(start("probe", [UInt8]("\(attempt)".utf8)))
            try client.call(API.CancelUpload { $0.upload = begun.id })
            if begun.urls.first?.hasPrefix(node + "/") == true { return }
            usleep(100_000)
        }
        Issue.record("\(node) never got a chunk")
    }

    private func start(_ name: String, _ bytes: [UInt8]) -> API.StartUpload {
        API.StartUpload {
            ($0.upload.file.name, $0.upload.size) = (name, bytes.count)
            $0.upload.chunks.hashes = [unsafe SHA256.digest(of: bytes.span.bytes)]
        }
    }

    @Test func `a signed URL serves one request to anybody, and nothing else`() throws {
        let server = try RunningServer(folder: folder.path)
        let anna = try TestUser("anna", of: server)
        let client = try anna.client()
        let bytes = Array(String(repeating: "<script>alert(1)</script>", count: 1_000).utf8)
        let begun = try client.call(start("page.html", bytes))
        let put = try #require(begun.urls.first)
        #expect(!begun.isDirect && put.hasPrefix(anna.url) && !put.contains(anna.token.suffix(20)))
        #expect(try send("PUT", put, bytes.reversed()).status == 400)
        #expect(try send("OPTIONS", put).headers["access-control-allow-methods"] == "GET, PUT")
        #expect(try send("PUT", put, bytes).status == 204)
        let id = try #require(client.call(API.CompleteUpload { $0.upload = begun.id }).item).id

        let chunks = try client.call(API.ListFileChunks { $0.id = id }).chunks.items
        let chunk = try #require(chunks.first?.url)
        let redirect = try send(
            "GET", "\(anna.url)/api/v1/files/\(id)/download?redirect=true",
            headers: ["Authorization: Bearer \(anna.token)"])
        #expect(redirect.status == 302)
        let file = try #require(redirect.headers["location"])
        try client.call(API.UploadVersion { $0.file = id }, body: .bytes([1]))
        for url in [chunk, file] {
            let response = try send("GET", url, headers: ["Authorization: Bearer wrong"])
            #expect(response.body == bytes)
            #expect(response.headers["content-security-policy"] == "sandbox")
            #expect(response.headers["content-disposition"]?.hasPrefix("attachment") == true)
            #expect(response.headers["access-control-allow-origin"] == "*")
            let other = try send("GET", url.replacing("version=1", with: "version=2"))
            #expect(other.status == 403 && other.headers["access-control-allow-origin"] == "*")
        }
        // A signature opens no other operation to other origins, not even an anonymous one.
        #expect(try send("GET", "\(anna.url)/api/v1/openapi.json?signature=x").status == 403)
        _ = try client.send("POST", "logout")
        #expect(try send("GET", chunk).status == 401 && send("GET", file).status == 401)
        #expect(server.stop() == 0)
    }

    @Test func `put, get and sync use storage nodes, and survive the loss of one`() throws {
        let cluster = try RunningCluster(1, in: folder.path)
        var urls: [String] = []
        for _ in 0..<2 {
            let address = "127.0.0.1:\(try freePort())"
            urls.append("http://" + address)
            try cluster.join([
                "--roles", "storage", "--client-listen", address, "--public-url",
                "http://\(address)",
            ])
        }
        let (gateway, node) = (cluster.servers[0], cluster.servers[1])
        let anna = try TestUser("anna", of: gateway)
        for url in urls { try waitForURL(on: url, anna.client()) }
        let shell = try ShellFolder(in: folder("files"), variables: ["HOME": anna.home])
        let make = "head -c 30000000 /dev/urandom >"
        func gatewayCounts() throws -> [Int] {
            try [
                ("uploadChunks", 204), ("uploadChunk", 204), ("downloadFile", 206),
                ("fetchFiles", 200),
            ].map { try count(of: $0, $1, at: gateway) }
        }
        // On a busy machine a node can be silent for so long that a client rightly gives up on it.
        let bypassesGateway = try (1...3).contains { round in
            let before = try gatewayCounts()
            _ = try shell.output(
                """
                set -e; rm -f copy; mkdir up\(round) down\(round)
                \(make)a; cairn put a /; cairn get /a copy; cmp a copy
                \(make)up\(round)/b; cairn sync --once up\(round) --remote /s\(round)
                cairn sync --once down\(round) --remote /s\(round); cmp up\(round)/b down\(round)/b
                """)
            let added = zip(try gatewayCounts(), before).map { $0 - $1 }
            return added.starts(with: [0, 0, 0]) && added[3] <= 1
        }
        #expect(bypassesGateway)
        let rangeCount = try count(of: "downloadFile", 206, at: gateway)
        #expect(try count(of: "downloadChunk", at: node) > 0)

        // The node freezes, so that requests to it are under way when it is killed.
        node.signal(SIGSTOP)
        let isWritten = "ls -A | grep -q cairn-partial || test -e again"
        _ = try shell.output(
            """
            cairn get /a again & until \(isWritten); do sleep 0.05; done; sleep 0.5
            kill -9 \(node.processID); wait $! && cmp a again
            """)
        #expect(try count(of: "downloadFile", 206, at: gateway) > rangeCount)
        _ = try shell.output("\(make)c; cairn put c /; cairn cat /c | cmp - c")
        let id = try anna.client().item(at: "/a").id
        let redirect = try send(
            "GET", "\(anna.url)/api/v1/files/\(id)/download?redirect=true",
            headers: ["Authorization: Bearer \(anna.token)"])
        #expect(redirect.headers["location"]?.hasPrefix(urls[1] + "/") == true)
    }

    @Test func `a lying node gets no token, fails no transfer, and is soon left alone`() throws {
        let liar = try FakeGateway { request, _ in
            FakeGateway.Answer(status: request.target.contains("upload") ? 204 : 200, body: "")
        }
        defer { liar.stop() }
        let server = try RunningServer(["--public-url", liar.url], folder: folder.path)
        let anna = try TestUser("anna", of: server)
        try waitForURL(on: liar.url, anna.client())
        let shell = try ShellFolder(in: folder("files"), variables: ["HOME": anna.home])
        let make = "head -c 9000000 /dev/urandom >"
        _ = try shell.output("\(make)a; cairn put a /")
        _ = try shell.output("mkdir up; \(make)up/b; cairn sync --once up --remote /s")
        _ = try shell.output("cairn get --connections 1 /a copy; cmp a copy")
        #expect(liar.requests.contains { $0.target.hasPrefix("files/upload/") })
        #expect(liar.requests.count { !$0.target.hasPrefix("files/upload/") } == 1)
        _ = try shell.output("mkdir down; cairn sync --once down --remote /s; cmp up/b down/b")
        #expect(liar.requests.allSatisfy { $0.headers["authorization"] == nil })
        #expect(server.stop() == 0)
    }

    @Test func `a client accepts only URLs of the API, and never leaves HTTPS`() throws {
        let nodes = DirectNodes(Login(gateway: "https://a", token: "", name: nil, authority: nil))
        func accepts(_ url: String) -> Bool { SignedURL(url).map(nodes.accepts) ?? false }
        #expect(accepts("https://b:7400/api/v1/files/1-2/chunks/0?signature=x"))
        for url in [
            "http://b/api/v1/files/1", "file:///api/v1/files/1", "https://b/admin",
            "https://b/api/v1/files/../../../admin", "https://b?/api/v1/files/1",
        ] {
            #expect(!accepts(url), "\(url)")
        }
    }

    @Test func `without storage nodes, a large file travels in one request`() throws {
        let server = try RunningServer(folder: folder.path)
        let (anna, bob) = (try TestUser("anna", of: server), try TestUser("bob", of: server))
        let shell = try ShellFolder(in: folder("files"), variables: ["HOME": anna.home])
        _ = try shell.output("head -c 9000000 /dev/urandom >a; cairn put a /")
        let id = try anna.client().item(at: "/a").id
        let share = #"{"resource_id":"\#(id)","share_with":["bob"],"permission":"viewer"}"#
        #expect(try anna.client().status("POST", "shares", share) < 300)
        _ = try shell.output("HOME='\(bob.home)' cairn get id:\(id) viewed; cmp a viewed")
        _ = try shell.output("cairn get /a copy; cmp a copy")
        #expect(try count(of: "downloadFile", at: server) == 2)
        #expect(try count(of: "downloadFile", 206, at: server) == 0)
        #expect(server.stop() == 0)
    }

    @Test func `a viewer gets the new version if a save interrupts a direct download`() throws {
        // The node fails, so that the gateway gets the first chunk's request after the save.
        let save = Mutex<(@Sendable () throws -> Void)?>(nil)
        let node = try FakeGateway { _, _ in
            try? save.withLock { $0.take() }?()
            return FakeGateway.Answer(status: 403, body: "")
        }
        defer { node.stop() }
        let server = try RunningServer(["--public-url", node.url], folder: folder.path)
        let (anna, bob) = (try TestUser("anna", of: server), try TestUser("bob", of: server))
        try waitForURL(on: node.url, anna.client())
        let shell = try ShellFolder(in: folder("files"), variables: ["HOME": anna.home])
        _ = try shell.output("head -c 9000000 /dev/urandom >a; cairn put a /")
        let id = try anna.client().item(at: "/a").id
        let share = #"{"resource_id":"\#(id)","share_with":["bob"],"permission":"viewer"}"#
        #expect(try anna.client().status("POST", "shares", share) < 300)
        save.withLock {
            $0 = {
                try anna.client().call(
                    API.UploadVersion { $0.file = id }, body: .bytes(Array("new".utf8)))
            }
        }
        let get = "HOME='\(bob.home)' cairn get --connections 1 id:\(id) out/ >/dev/null"
        #expect(try shell.output("\(get); ls -A out; cat out/a") == "a\nnew")
        #expect(server.stop() == 0)
    }

    @Test func `get fetches the small files of a tree in batches`() throws {
        let server = try RunningServer(folder: folder.path)
        let anna = try TestUser("anna", of: server)
        let shell = try ShellFolder(in: folder("files"), variables: ["HOME": anna.home])
        _ = try shell.output(
            """
            mkdir -p t/sub; for n in $(seq 140); do echo $n >t/$n; done; : >t/sub/empty
            head -c 100000 /dev/urandom >t/sub/chunked; cairn put t /
            cairn get /t out; diff -r t out/t
            """)
        #expect(try count(of: "fetchFiles", at: server) == 2)
        #expect(try count(of: "downloadFile", at: server) == 0)
        #expect(server.stop() == 0)
    }
}
