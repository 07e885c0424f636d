import Chunking
import Client
import Crypto
import Reconcile
import Sync
import SyncClient
import TestSupport
import Testing
import World

@Suite(.ownThread) struct RESTSyncServerTests {
    @Test func `an editor of a shared folder can use every method`() async throws {
        try await withFolder { (folder: String) async throws in
            let node = try RunningServer(folder: folder)
            let (anna, ben) = (try TestUser("anna", of: node), try TestUser("ben", of: node))
            let id = try RESTSyncServer.resolveFolder("/a/b", creating: true, anna.syncLogin)
            let share = #"{"resource_id":"\#(id)","share_with":["ben"],"permission":"write"}"#
            #expect(try anna.client().status("POST", "shares", share) == 201)
            #expect(try RESTSyncServer.resolveFolder(id, creating: false, ben.syncLogin) == id)
            let device = try RESTSyncServer.registerDevice(named: "laptop", ben.syncLogin)
            let server = try RESTSyncServer(ben.syncLogin, folder: id, device: device)
            let cursor = try await server.tree(below: server.root, page: nil).cursor
            try await checkCommits(server, cursor)
            try await checkUploads(server, cursor, device)
            let latest = try await server.changes(since: cursor, wait: .zero).cursor
            try await server.reportSynced(cursor: latest)
            async let waiting = server.changes(since: latest, wait: .seconds(400))
            server.interruptWaiting()
            #expect(try await waiting.items.isEmpty)
            #expect(try anna.client().status("DELETE", "files/\(id)") < 300)
            #expect(
                await kind { try await server.changes(since: latest, wait: .zero) } == .folderGone)
            #expect(node.stop() == 0)
            #expect(await kind { try await server.versions(of: server.root) } == .unavailable)
        }
    }

    /// The small contents need several log entries, and the last content becomes a chunk.
    private func checkCommits(_ server: RESTSyncServer, _ cursor: String) async throws {
        let contents = (0..<64).map {
            [UInt8](repeating: UInt8($0), count: $0 < 63 ? 16_000 : 99_000)
        }
        let changes = contents.map {
            ServerChange(.create(file("f\($0[0])", server), source: .bytes($0), restoring: nil))
        }
        let outcomes = try await server.commit(changes, key: "1", cursor: cursor)
        #expect(try await server.commit(changes, key: "1", cursor: cursor) == outcomes)
        #expect(try await server.outcomes(ofCommit: "1", cursor: cursor) == outcomes)
        let ranges = outcomes.compactMap(\.item).map {
            VersionRange(id: $0.id, version: $0.version, range: 0..<$0.item.content.byteCount)
        }
        let areEqual = try await server.fetch(ranges).map { try $0.get() } == contents
        #expect(areEqual)
        #expect(try await server.outcomes(ofCommit: "2", cursor: cursor) == nil)
        let late = try await server.commit([changes[0]], key: "2", cursor: cursor)
        let taken = try await server.commit([changes[0]], key: "3", cursor: cursor)
        #expect((late + taken).map(\.refusal) == [.unavailable, .conflict])
    }

    private func checkUploads(_ server: RESTSyncServer, _ cursor: String, _ device: String)
        async throws
    {
        let parts = (1...3).map { [UInt8](repeating: $0, count: 1_000) }
        let chunks = parts.map {
            ChunkInfo(hash: SyncItem.Content(of: $0).digest, byteCount: 1_000)
        }
        let two = Array(chunks[..<2])
        let upload = try await server.beginUpload(of: two, replacing: nil)
        try await server.uploadChunk(parts[0], chunks[0], at: 0, of: upload.id)
        let resumed = try await server.beginUpload(of: two, replacing: nil)
        #expect(resumed.id == upload.id && resumed.missing == [1])
        try await server.uploadChunk(parts[1], chunks[1], at: 1, of: upload.id)
        let creates = ["big", "twin"].map {
            ServerChange(.create(file($0, server), source: .upload(upload.id), restoring: nil))
        }
        let made = try await server.commit(creates, key: "4", cursor: cursor).compactMap(\.item)
        #expect(made.map(\.item.content.digest) == [Digest(ofChunks: two), Digest(ofChunks: two)])
        let big = try #require(made.first)
        let delta = try await server.beginUpload(of: chunks, replacing: big.id)
        #expect(delta.missing == [2])
        try await server.uploadChunk(parts[2], chunks[2], at: 2, of: delta.id)
        var copy = big.item
        copy.place.name = "copy"
        let pair = [
            ServerChange(
                .update(big.id, revision: big.revision, to: big.item, source: .upload(delta.id))),
            ServerChange(
                .create(copy, source: .version(of: big.id, 1), restoring: nil),
                isJoined: true),
        ]
        let kept = try await server.commit(pair, key: "5", cursor: cursor)
        #expect(kept.map { $0.item?.item.content.byteCount } == [3_000, 2_000])
        #expect(try await server.chunks(of: big.id, version: 2) == chunks)
        #expect(try await server.versions(of: big.id).map(\.device.id) == [device, device])
        let unused = try await server.beginUpload(of: [chunks[2]], replacing: nil)
        try await server.cancelUpload(unused.id)
        let gone = await kind {
            try await server.uploadChunk(parts[2], chunks[2], at: 0, of: unused.id)
        }
        #expect(gone == .notFound)
    }

    @Test(arguments: [(404, "Not Found"), (410, "Gone"), (401, "{}"), (200, #"{"items":7}"#)])
    func `a response that isn't from Cairn says nothing about the folder`(
        status: Int, body: String
    ) async throws {
        let proxy = try FakeGateway { _, _ in FakeGateway.Answer(status: status, body: body) }
        defer { proxy.stop() }
        let login = Login(gateway: proxy.url, token: "t", name: nil, authority: nil)
        let server = try RESTSyncServer(login, folder: "a-1", device: nil)
        #expect(await kind { try await server.tree(below: server.root, page: nil) } == .unavailable)
    }

    private func file(_ name: String, _ server: RESTSyncServer) -> SyncItem {
        SyncItem(
            kind: .file, place: .init(parent: server.root, name: name), content: .empty,
            mode: 0o644, modified: WallTime(nanosecondsSince1970: 5))
    }

    private func kind<Value>(of body: () async throws -> Value) async -> ServerError.Kind? {
        do { _ = try await body() } catch { return (error as? ServerError)?.kind }
        return nil
    }
}

extension TestUser {
    fileprivate var syncLogin: Login {
        Login(gateway: url, token: token, name: name, authority: nil)
    }
}

extension ChangeOutcome {
    fileprivate var item: ServerItem? { if case .applied(let item) = self { item } else { nil } }
    fileprivate var refusal: ServerError.Kind? {
        if case .refused(let error) = self { error.kind } else { nil }
    }
}
