import Crypto
import Files
import Identity
import Testing
import VirtualWorld
import World

@Suite struct FolderFeedTests {
    private let node: VirtualFiles
    private let anna: Caller
    private let bob: Caller
    /// A folder that anna shares with bob.
    private let team: ItemID

    init() throws {
        node = try VirtualFiles()
        _ = try node.addUser("root")
        let anna = try node.addUser("anna")
        (self.anna, bob) = (anna, try node.addUser("bob"))
        team = try node.run {
            let team = try await $0.createFolder("team", in: .root(of: anna.drive), for: anna).id
            _ = try await $0.sharing.share(team, with: ["bob"], as: .viewer, for: anna)
            return team
        }
    }

    private func create(_ name: String, in parent: ItemID) throws {
        try node.run { [anna] in try await $0.createFolder(name, in: parent, for: anna) }
    }

    private func wait(as caller: Caller) throws -> VirtualFiles.Call<FolderChanges> {
        let cursor = try node.run { [team] in try await $0.subtree(of: team, for: caller).cursor }
        return try node.begin { [team] in
            try await $0.changes(below: team, since: cursor, wait: .seconds(30), for: caller)
        }
    }

    @Test func `a wait ends at once for a change in the folder, and not for one elsewhere`() throws
    {
        var call = try wait(as: bob)
        try create("private", in: .root(of: anna.drive))
        node.simulator.run(for: .seconds(5))
        #expect(call.result == nil)
        try create("plans", in: team)
        node.simulator.run(for: .milliseconds(20))
        #expect(try call.result?.get().items.map(\.name) == ["plans"])

        call = try wait(as: bob)
        node.simulator.run(for: .seconds(26))
        #expect(call.result == nil)
        node.simulator.run(for: .seconds(5))
        #expect(try call.result?.get().items.isEmpty == true)
    }

    @Test func `a wait fails when the folder is trashed, and a restored cluster refuses cursors`()
        throws
    {
        let (team, anna, restored) = (team, anna, try #require(node.restored))
        let cursor = try node.run { try await $0.subtree(of: team, for: anna).cursor }
        let refusal = node.refusal { _ in
            try await restored.changes(below: team, since: cursor, for: anna)
        }
        #expect(refusal == "rewound")
        let call = try wait(as: bob)
        try node.run { try await $0.trash(team, for: anna) }
        node.simulator.run(for: .seconds(1))
        let error = #expect(throws: (any Error).self) { try call.result?.get() }
        #expect(error.flatMap { ServiceError($0) }?.code == "folder_gone")
    }

    @Test func `a device that waits for a shared folder shows as synced`() throws {
        var laptop = bob
        laptop.device = try node.run { [bob] in
            try await $0.feed.registerDevice("laptop", kind: "desktop", system: nil, for: bob)
        }
        var times: [WallTime] = []
        for _ in 0..<2 {
            _ = try wait(as: laptop)
            node.simulator.run(for: .seconds(61))
            let devices = try node.run { [bob] in try await $0.feed.devices(for: bob) }
            times.append(try #require(devices.first?.lastSync?.time))
        }
        #expect(times[0] < times[1])
    }

    private func save(_ text: String) throws -> ItemID {
        try node.run { [anna] in
            let file = UploadRequest(try await $0.uploadTarget(at: ["team", "f"], for: anna))
            return try await $0.uploads.upload(
                file, from: InMemoryByteSource(Array(text.utf8)), for: anna
            )
            .id
        }
    }

    @Test func `a file has a feed of its own, and is recognized in the trash`() throws {
        let (file, anna, bob, team) = (try save("one"), anna, bob, team)
        let tree = try node.run { try await $0.subtree(of: file, for: bob) }
        #expect(tree.items.isEmpty && tree.root.parent == file && tree.root.byteCount == 3)
        let call = try node.begin {
            try await $0.changes(below: file, since: tree.cursor, wait: .seconds(30), for: bob)
        }
        try create("other", in: team)
        node.simulator.run(for: .seconds(1))
        #expect(call.result == nil)
        _ = try save("other")
        node.simulator.run(for: .seconds(1))
        let root = try #require(try call.result?.get().root)
        try node.run { try await $0.trash(file, for: anna) }
        let deleted = try [anna, bob].map { caller in
            try node.run { try await $0.deletedFiles(below: team, PageRequest(), for: caller) }
        }
        let expected = ["\(root.modified.nanosecondsSince1970)", root.digest?.hex ?? ""].map {
            let text = Array("f/5/\($0)".utf8)
            return unsafe SHA256.digest(of: text.span.bytes)
        }
        #expect(deleted.map { $0.elements.map(\.fingerprints) } == [[expected], [[expected[0]]]])
    }

    @Test(arguments: ["nothing", "change", "trash", "share", "stall"])
    func `one wait covers the shares and their folders`(event: String) throws {
        let (anna, bob, team) = (anna, bob, team)
        node.simulator.run(for: .seconds(5))
        let root = ItemID.root(of: bob.drive)
        let first = try node.run {
            try await $0.watch([root: nil], shareList: nil, wait: .seconds(30), for: bob) { bob }
        }
        #expect(first.name == "Shared with me" && first.shares.map(\.name) == ["team"])
        #expect(first.changed == [root])
        let cursor = try node.run { try await $0.subtree(of: team, for: bob).cursor }
        if event == "stall" { try node.stall(anna.drive) }
        let call = try node.begin { files in
            try await files.watch(
                [team: cursor], shareList: first.fingerprint, wait: .seconds(60), for: bob
            ) { bob }
        }
        guard event != "stall" else {
            node.simulator.run(for: .seconds(45))
            let found = try #require(try call.result?.get())
            #expect(found.changed == [team] && found.fingerprint == first.fingerprint)
            return
        }
        try create("private", in: .root(of: anna.drive))
        node.simulator.run(for: .seconds(12))
        #expect(call.result == nil)
        switch event {
        case "change": try create("plans", in: team)
        case "trash": try node.run { try await $0.trash(team, for: anna) }
        case "share":
            try node.run {
                let other = try await $0.createFolder("other", in: .root(of: anna.drive), for: anna)
                    .id
                _ = try await $0.sharing.share(other, with: ["bob"], as: .viewer, for: anna)
            }
        default: break
        }
        node.simulator.run(for: .seconds(event == "nothing" ? 50 : event == "share" ? 5 : 1))
        let found = try #require(try call.result?.get())
        #expect(found.changed == (event == "change" || event == "trash" ? [team] : []))
        #expect(event == "trash" || found.shares.count == (event == "share" ? 2 : 1))
    }
}
