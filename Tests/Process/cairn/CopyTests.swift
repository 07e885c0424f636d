import APIModel
import Chunking
import Client
import Crypto
import Foundation  // Threads and sleeping.
import JSON
import Synchronization
import TestSupport
import Testing

/// Copies and moves within and between drives, and the quota of versions. One server serves all
/// checks.
@Suite(.ownThread) struct CopyTests {
    @Test func `copies and moves of any size lose nothing, and versions cost their new bytes`()
        throws
    {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let users = try Users(
                anna: TestUser("anna", of: server), bob: TestUser("bob", of: server), server: server
            )
            try checkVersions(users, in: folder)
            try checkSmallTransfers(users)
            try checkLargeTransfers(users)
            try checkManyChunks(users)
            try checkSavesDuringCopy(users)
            #expect(server.stop() == 0)
        }
    }

    private struct Users {
        let anna: TestUser
        let bob: TestUser
        let server: RunningServer

        /// Returns when the quota has reached the user's drive.
        func setQuota(of user: TestUser, _ byteCount: Int) throws {
            let set = try server.cairn(
                "admin", "user", "set", user.name, "--quota", "\(byteCount)B")
            try #require(set.code == 0, "\(set.talk)")
            let client = try user.client()
            for _ in 0..<200 where try client.usage("total") != byteCount { usleep(50_000) }
            try #require(try client.usage("total") == byteCount)
        }
    }

    private func checkVersions(_ users: Users, in folder: String) throws {
        let (anna, client) = (users.anna, try users.anna.client())
        let shell = try ShellFolder(in: folder, variables: ["HOME": anna.home])
        func run(_ script: String) throws {
            let run = try shell.run("set -e; " + script)
            #expect(run.code == 0, "\(script): \(run.talk)")
        }
        try run("head -c 40000000 /dev/urandom > big; echo text > small; cairn put big small /")
        try users.setQuota(of: users.anna, 40_000_000)
        try run("touch -d tomorrow big small; cairn put big small /; cairn put --force big /")
        #expect(try client.usage("used") == 40_000_005)
        #expect(try client.usage("metadata") > 0)
        let edit = "echo edit | dd of=big conv=notrunc; touch -d '2 days' big; cairn put big /"
        #expect(try shell.run(edit).talk.contains("quota"))
        try users.setQuota(of: users.anna, 45_000_000)
        try run(edit)
        let file = try client.item(at: "big").id
        let changed = try #require(try client.chunkList(ofFile: file, version: 1).first).byteCount
        #expect(try client.usage("used") == 40_000_005 + changed)

        let edited = try #require(try client.versions(ofFile: file).first).id
        try run("cairn versions big --restore 1; cairn versions big --keep 1")
        #expect(try client.usage("used") == 40_000_005 + changed)
        #expect(try anna.cairn("versions", "big").output.contains("forever"))
        #expect(try anna.cairn("versions", "big", "--delete", "1").talk.contains("--unkeep 1"))
        try run("cairn versions big --delete \(edited); cairn versions big --unkeep 1")
        #expect(try client.usage("used") == 40_000_005)
        #expect(try client.versions(ofFile: file).allSatisfy { !$0.isKept && $0.id != edited })
        let wrong = refusal {
            try client.call(API.RestoreVersion { ($0.file, $0.version) = (file, "v1") })
        }
        #expect(wrong?.status == 404 && wrong?.description.contains("v1 is not a version") == true)
        try users.setQuota(of: users.anna, 1_000_000_000)
    }

    private func checkSmallTransfers(_ users: Users) throws {
        let (anna, bob) = (try users.anna.client(), try users.bob.client())
        let team = try anna.makeFolders(at: "team").id
        let docs = try anna.makeFolders(at: "team/docs").id
        let note = try anna.put("note", Array("hello".utf8), in: docs)
        _ = try anna.put("photo", [UInt8](repeating: 7, count: 100_000), in: docs)
        let secret = try anna.put("secret", [1], in: docs)
        try anna.call(API.UpdateItem { ($0.id, $0.tags) = (note, ["red"]) })
        #expect(try users.anna.cairn("mv", "big", "team/docs").code == 0)
        #expect(refusal { try bob.call(API.CopyItem { $0.item = docs }) }?.status == 404)
        try anna.share(team, "read")
        #expect(refusal { try bob.call(move(docs, to: "root")) }?.status == 403)
        try anna.share(team, "write")
        try anna.share(secret, "none")
        #expect(try users.bob.cairn("mv", "id:\(team)", "taken").talk.contains("copy it instead"))

        try users.setQuota(of: users.bob, 1_000_000)
        #expect(refusal { try bob.call(API.CopyItem { $0.item = docs }) }?.code == "quota_exceeded")
        try users.setQuota(of: users.bob, 1_000_000_000)
        #expect(refusal { try bob.call(move(docs, to: "root")) }?.code == "hidden_items")
        #expect(try bob.names(in: "/").isEmpty)
        #expect(try bob.complete(API.CopyItem { $0.item = docs }) { _ in }?.name == "docs")
        #expect(try bob.names(in: "docs") == ["big", "note", "photo"])
        for name in ["big", "note", "photo"] {
            #expect(try bob.content("docs/\(name)") == anna.content("team/docs/\(name)"), "\(name)")
        }
        #expect(try bob.usage("reserved") == 0)

        // A retry gets the moved file, although its original is in the trash by then.
        let moved = try bob.call(move(note, to: "root"), key: "note")
        #expect(try bob.call(move(note, to: "root"), key: "note").id == moved.id)
        #expect(try moved.tags == ["red"] && anna.itemIfExists(at: "team/docs/note") == nil)
        let back = try users.bob.cairn("mv", "docs", "id:\(team)/from bob")
        #expect(back.code == 0, "\(back.talk)")
        #expect(try anna.names(in: "team/from bob") == ["big", "note", "photo"])
        #expect(try bob.names(in: "/") == ["note"])
    }

    private func checkLargeTransfers(_ users: Users) throws {
        let (anna, bob) = (try users.anna.client(), try users.bob.client())
        let tree = try anna.makeFolders(at: "team/tree").id
        let first = try anna.makeFolders(at: "team/tree/part").id
        for number in 0..<110 { _ = try anna.put("f\(number)", [UInt8(number)], in: first) }
        for _ in 1..<20 { try anna.call(API.CopyItem { ($0.item, $0.parent) = (first, tree) }) }
        let count = 20 * 111

        // The command is killed once the copy exists, unless it is faster. A rerun completes it.
        let shell = try ShellFolder(in: users.anna.home, variables: ["HOME": users.anna.home])
        let copied = try shell.run(
            """
            cairn cp team/tree copy &
            for try in $(seq 500); do cairn file show copy && break; done; kill -KILL $!
            wait $! || cairn cp team/tree copy
            """)
        #expect(copied.code == 0, "\(copied.talk)")
        #expect(try anna.count(below: "copy") == count)

        // A file that was copied already is edited during the move, so the original stays.
        var token = try bob.interrupted(move(tree, to: "root"), key: "edited")
        #expect(refusal { try anna.finish(token) }?.code == "token_invalid")
        for part in try anna.names(in: "team/tree") {
            _ = try anna.put("f0", [9, 9], in: anna.item(at: "team/tree/\(part)").id)
        }
        #expect(refusal { try bob.finish(token) }?.code == "transfer_incomplete")
        #expect(try anna.count(below: "team/tree") == count)
        #expect(try users.bob.cairn("rm", "tree").code == 0)

        // The quota interrupts the move. It continues with the same key, and with an old token.
        token = try bob.interrupted(move(tree, to: "root"), key: "whole")
        try users.setQuota(of: users.bob, 1_000)
        #expect(refusal { try bob.finish(token) }?.code == "quota_exceeded")
        try users.setQuota(of: users.bob, 1_000_000_000)
        _ = try bob.interrupted(move(tree, to: "root"), key: "whole")
        let moved = try bob.finish(token)
        #expect(try bob.finish(token)?.id == moved?.id)
        #expect(try bob.names(in: "/") == ["note", "tree"] && bob.count(below: "tree") == count)
        #expect(try bob.content("tree/part/f0") == [9, 9])
        #expect(try anna.itemIfExists(at: "team/tree") == nil)
    }

    /// The chunks of three files take more than one request to declare.
    private func checkManyChunks(_ users: Users) throws {
        let (anna, bob) = (try users.anna.client(), try users.bob.client())
        for user in [users.anna, users.bob] { try users.setQuota(of: user, 10_000_000_000) }
        let folder = try anna.makeFolders(at: "team/disks").id
        let count = 9_000
        let file = try anna.putDisk(of: 3, chunkCount: count, in: folder)
        for _ in 0..<2 {
            try anna.call(API.CopyItem { ($0.item, $0.parent) = (file, folder) })
        }

        let used = try bob.usage("used")
        var stepCount = 0
        _ = try bob.complete(API.CopyItem { $0.item = folder }) { _ in stepCount += 1 }
        #expect(try stepCount > 0 && bob.usage("reserved") == 0)
        #expect(try bob.usage("used") == used + 3 * (count << 16))
        let path = "files/\(try bob.item(at: "disks/disk").id)/download"
        #expect(try bob.send("GET", path, .none, ["Range: bytes=-3"]).body == [3, 3, 3])
    }

    /// A copy has the pages of one version, although its source alternates between two.
    private func checkSavesDuringCopy(_ users: Users) throws {
        let (anna, bob) = (try users.anna.client(), try users.bob.client())
        let folder = try anna.item(at: "team/disks").id
        let file = try anna.putDisk(of: 4, chunkCount: 9_000, in: folder)
        let isCopied = Atomic(false)
        let stopped = DispatchSemaphore(value: 0)
        let saved = Mutex<Result<Void, any Error>>(.success(()))
        Thread.detachNewThread { [user = users.anna] in
            let result = Result {
                let client = try user.client()
                for previous in 1...200 where !isCopied.load(ordering: .relaxed) {
                    try client.call(
                        API.RestoreVersion { ($0.file, $0.version) = (file, "\(previous)") })
                }
            }
            saved.withLock { $0 = result }
            stopped.signal()
        }
        let copy = Result { try bob.complete(API.CopyItem { $0.item = file }) { _ in } }
        isCopied.store(true, ordering: .relaxed)
        stopped.wait()
        try saved.withLock { $0 }.get()
        let path = "files/\(try #require(try copy.get()).id)/download"
        let samples = try (0..<9).map { page in
            try bob.send("GET", path, .none, ["Range: bytes=\(page << 26)-\(page << 26)"]).body
        }
        #expect(Set(samples) == [[3]] || Set(samples) == [[4]], "\(samples)")
    }

    private func move(_ item: String, to folder: String) -> API.UpdateItem {
        API.UpdateItem { ($0.id, $0.parent) = (item, folder) }
    }

    private func refusal(_ body: () throws -> some Any) -> APIClient.Refused? {
        do { _ = try body() } catch { return error as? APIClient.Refused }
        return nil
    }
}

extension APIClient {
    fileprivate func put(_ name: String, _ bytes: [UInt8], in folder: String) throws -> String {
        let response = try send("PUT", "folders/\(folder)/files/\(name)", .bytes(bytes))
        return try #require(try Self.value(of: response)["id"]?.string)
    }

    /// Saves the file `disk`, which repeats one byte in chunks of 64 KiB.
    fileprivate func putDisk(of byte: UInt8, chunkCount: Int, in folder: String) throws -> String {
        let chunk = [UInt8](repeating: byte, count: 1 << 16)
        let hash = unsafe SHA256.digest(of: chunk.span.bytes).hex
        func post(_ path: String, _ members: [(String, JSONValue.Content)]) throws -> JSONValue {
            try Self.value(of: send("POST", path, .bytes(Array(object(members).text.utf8))))
        }
        let begun = try post(
            "files/upload/init",
            [
                ("name", .string("disk")), ("parent_folder_id", .string(folder)),
                ("size", number(chunkCount << 16)),
                ("chunk_hashes", array(Array(repeating: hash.json, count: chunkCount))),
                ("chunk_sizes", array(Array(repeating: chunk.count.json, count: chunkCount))),
            ])
        let upload = try #require(begun["upload_id"]?.string)
        _ = try send("PUT", "files/upload/\(upload)/chunks/\(hash)", .bytes(chunk))
        let file = try post("files/upload/complete", [("upload_id", .string(upload))])
        return try #require(file["id"]?.string)
    }

    fileprivate func share(_ item: String, _ permission: String) throws {
        let body = #"{"resource_id":"\#(item)","share_with":["bob"],"permission":"\#(permission)"}"#
        try #require(try status("POST", "shares", body) < 300)
    }

    fileprivate func usage(_ name: String) throws -> Int {
        try #require(try Self.value(of: send("GET", "me"))["quota"]?[name]?.integer)
    }

    fileprivate func content(_ path: String) throws -> [UInt8] {
        var bytes: [UInt8] = []
        _ = try send("GET", "files/\(item(at: path).id)/download") {
            bytes += $0
            return true
        }
        return bytes
    }

    fileprivate func names(in path: String) throws -> [String] {
        try items(in: item(at: path)).map(\.name)
    }

    /// Counts the subfolders of a folder, and their children.
    fileprivate func count(below path: String) throws -> Int {
        let id = try item(at: path).id
        return try list(API.ListFolder { $0.id = id }).reduce(0) { $0 + 1 + ($1.childCount ?? 0) }
    }

    /// Runs a transfer until its first files are copied, and returns its token.
    fileprivate func interrupted(_ operation: some APIOperation, key: String) throws -> String {
        let response = try send(operation, key: key)
        try #require(response.status == 202)
        var transfer = try API.Transfer(json: Self.value(of: response), .ignore)
        while transfer.itemCount < 100, let token = transfer.token {
            transfer = try call(API.ContinueTransfer { $0.token = token })
        }
        return try #require(transfer.token)
    }

    fileprivate func finish(_ first: String) throws -> API.Item? {
        var transfer = API.Transfer { $0.token = first }
        while let token = transfer.token {
            transfer = try call(API.ContinueTransfer { $0.token = token })
        }
        return transfer.item
    }
}
