import Files
import Identity
import Testing
import VirtualWorld

private let shared = "Shared with me"

private func split(_ path: String) -> [String] { path.split(separator: "/").map(String.init) }

extension Files {
    @discardableResult
    fileprivate func put(_ path: String, _ text: String, _ caller: Caller) async throws -> ItemID {
        let file = UploadRequest(try await uploadTarget(at: split(path), for: caller))
        return try await uploads.upload(
            file, from: InMemoryByteSource(Array(text.utf8)), for: caller
        ).id
    }

    fileprivate func text(_ path: String, _ caller: Caller) async throws -> String {
        let download = try await download(content(at: split(path), for: caller), for: caller)
        return String(decoding: download.inlineBytes ?? [], as: UTF8.self)
    }

    fileprivate func names(_ path: String, _ caller: Caller) async throws -> [String] {
        let listing = try await listing(at: split(path), including: .properties, for: caller)
        var names: [String] = []
        while let page = try await listing.next() { names += page.map(\.item.name) }
        return names
    }
}

/// Anna shares the folder "team" with Bob.
@Suite struct UserTreeTests {
    private let node: VirtualFiles
    private let anna: Caller
    private let bob: Caller
    private let team: ItemID

    init() throws {
        node = try VirtualFiles()
        _ = try node.addUser("root")
        (anna, bob) = (try node.addUser("anna"), try node.addUser("bob"))
        team = try node.run { [anna] in try await $0.createFolder(at: ["team"], for: anna).id }
        #expect(try names("") == [])
        try share(team, .editor)
    }

    private func share(_ id: ItemID, _ role: Role) throws {
        try node.run { [anna] in try await $0.sharing.share(id, with: ["bob"], as: role, for: anna)
        }
        node.simulator.run(for: .seconds(3))
    }

    private func names(_ path: String) throws -> [String] {
        try node.run { [bob] in try await $0.names(path, bob) }
    }

    private func text(_ path: String, for caller: Caller) throws -> String {
        try node.run { try await $0.text(path, caller) }
    }

    private func refusal<Value: Sendable>(
        _ request: @escaping @Sendable (Files, Caller) async throws -> Value
    ) -> String? {
        node.refusal { [bob] in try await request($0, bob) }
    }

    private func entry(_ path: String, _ details: TreeDetails = []) throws -> TreeEntry {
        try node.run { [bob] in try await $0.entry(at: split(path), including: details, for: bob) }
    }

    @discardableResult
    private func put(_ path: String, _ text: String, by caller: Caller) throws -> ItemID {
        try node.run { try await $0.put(path, text, caller) }
    }

    @discardableResult
    private func folder(_ path: String, by caller: Caller) throws -> ItemID {
        try node.run { try await $0.createFolder(at: split(path), for: caller).id }
    }

    @Test func `a share keeps its name when it is renamed, or another share has the same`() throws {
        try node.run { [anna] in try await $0.move(from: ["team"], to: ["old"], for: anna) }
        let second = try folder("TEAM", by: anna)
        try share(second, .viewer)
        let names = try names(shared)
        #expect(names.count == 2 && names[0] == "team" && names[1].hasPrefix("TEAM ("))
        #expect(try entry("\(shared)/team").item.id == team)
        #expect(try entry("\(shared)/\(names[1])").role == .viewer)
        try node.run { [anna] in try await $0.trash(at: ["old"], for: anna) }
        #expect(try self.names(shared) == [names[1]])
        #expect(refusal { try await $0.names("\(shared)/team", $1) } == "no_item")
    }

    @Test func `the folder of shares makes way for an item with its name`() throws {
        let id = try entry(shared).item.id
        try node.run { [bob] in
            try await $0.createFolder(shared, in: .root(of: bob.drive), for: bob)
        }
        #expect(try names("") == [shared, "\(shared) (1)"])
        #expect(try entry("\(shared) (1)").item.id == id)
        #expect(try entry(shared).place == .own)
    }

    @Test func `the folder of shares and the top of a share can't be changed`() throws {
        try put("x", "x", by: bob)
        let attempts: [@Sendable (Files, Caller) async throws -> Void] = [
            { try await $0.trash(at: [shared], for: $1) },
            { try await $0.trash(at: [shared, "team"], for: $1) },
            { _ = try await $0.move(from: [shared, "team"], to: ["mine"], for: $1) },
            { _ = try await $0.move(from: ["x"], to: [shared, "x"], for: $1) },
            { _ = try await $0.createFolder(at: [shared, "new"], for: $1) },
            { try await $0.put("\(shared)/new", "", $1) },
        ]
        for attempt in attempts {
            #expect(refusal(attempt) == "forbidden")
        }
        let slashed = node.refusal { [bob] in try await $0.entry(at: ["x/"], for: bob) }
        #expect(slashed == "no_item")
    }

    @Test func `the tags up to the root follow a share's content and role`() throws {
        try folder("team/inner", by: anna)
        let paths = ["", shared, "\(shared)/team", "\(shared)/team/inner"]
        func tags() throws -> [EntityTag] { try paths.map { try entry($0).tag } }
        let first = try tags()
        try put("private", "x", by: anna)
        #expect(try tags() == first)
        try put("team/inner/x", "x", by: anna)
        let second = try tags()
        #expect(zip(first, second).allSatisfy { $0 != $1 })
        try share(team, .viewer)
        #expect(try zip(second, tags()).allSatisfy { $0 != $1 })
        #expect(second.allSatisfy { EntityTag($0.description) == $0 })
    }

    @Test func `a listing has each child once, although they are renamed between its pages`() throws
    {
        for name in ["b", "c", "d", "e", "f"] { try put("team/\(name)", name, by: anna) }
        let names = try node.run { [anna] files in
            var files = files
            files.settings.tree.pageItemCount = 2
            let listing = try await files.listing(at: ["team"], for: anna)
            _ = try await files.move(from: ["team", "f"], to: ["team", "a"], for: anna)
            _ = try await files.move(from: ["team", "b"], to: ["team", "z"], for: anna)
            _ = try await files.move(from: ["team"], to: ["elsewhere"], for: anna)
            var names: [String] = []
            while let page = try await listing.next() { names += page.map(\.item.name) }
            return names
        }
        #expect(names == ["b", "c", "a", "d", "e"])
    }

    @Test func `a share whose drive doesn't answer is an error, and never a missing entry`() throws
    {
        try put("own", "x", by: bob)
        try node.stall(anna.drive)
        #expect(try text("own", for: bob) == "x")
        for path in ["", shared, "\(shared)/team"] {
            let kind = try node.run { [bob] files -> ServiceError.Kind? in
                do { _ = try await files.names(path, bob) } catch {
                    return ServiceError(error)?.kind
                }
                return nil
            }
            #expect(kind == .unavailable, "\(path)")
        }
    }

    @Test func `a folder's size follows its files, and is absent if it has too many`() throws {
        try folder("team/inner", by: anna)
        try put("team/x", "12", by: anna)
        try put("team/inner/y", "345", by: anna)
        #expect(try entry("\(shared)/team", .folderSizes).byteCount == 5)
        try put("team/inner/y", "3", by: anna)
        #expect(try entry("\(shared)/team", .folderSizes).byteCount == 3)
        let size = try node.run { [anna] files in
            var files = files
            files.settings.tree.summedEntryCountMax = 1
            return try await files.entry(at: ["team"], including: .folderSizes, for: anna).byteCount
        }
        #expect(size == nil)
    }

    @Test func `a file that is moved over a file of another drive becomes its next version`() throws
    {
        let id = try put("team/doc", "old", by: anna)
        try put("draft", "new", by: bob)
        let placed = try node.run { [bob] in
            try await $0.move(from: ["draft"], to: [shared, "team", "doc"], for: bob)
        }
        #expect(placed.isReplacement && placed.item?.id == id && placed.item?.file?.version == 2)
        #expect(try text("team/doc", for: anna) == "new")
        #expect(try names("") == [shared] && names("\(shared)/team") == ["doc"])
    }

    @Test func `a file that is itself a share can be saved and replaced`() throws {
        let id = try put("note.txt", "one", by: anna)
        try share(id, .editor)
        #expect(try put("\(shared)/note.txt", "two", by: bob) == id)
        try put("draft", "three", by: bob)
        try node.run { [bob] in
            try await $0.move(from: ["draft"], to: [shared, "note.txt"], for: bob)
        }
        #expect(try text("\(shared)/note.txt", for: bob) == "three")
        #expect(try names("") == [shared])
    }

    @Test func `a folder is copied over a folder of another drive with its properties`() throws {
        try folder("mine", by: bob)
        try put("mine/x", "x", by: bob)
        try folder("team/target", by: anna)
        try put("team/target/old", "old", by: anna)
        let property = ItemProperty(name: "colour", value: "red")
        @Sendable func copy(_ files: Files, _ caller: Caller, overwrites: Bool) async throws {
            var (update, options) = (TreeUpdate(), PlacementOptions())
            (update.properties, options.overwrites) = ([property], overwrites)
            try await files.update(at: ["mine", "x"], update, for: caller)
            _ = try await files.copy(
                from: ["mine"], to: [shared, "team", "target"], options, for: caller)
        }
        #expect(refusal { try await copy($0, $1, overwrites: false) } == "changed")
        try node.run { [bob] in try await copy($0, bob, overwrites: true) }
        #expect(try names("\(shared)/team") == ["target"])
        #expect(try names("\(shared)/team/target") == ["x"])
        #expect(try entry("\(shared)/team/target/x", .properties).properties == [property])
        let trash = try node.run { [anna] in try await $0.listTrash(for: anna) }
        #expect(trash.elements.map(\.name) == ["target"])
    }

    @Test func `a copy that is too large for one transaction replaces its target at the end`()
        throws
    {
        try node.run { [bob] files in
            _ = try await files.createFolder(at: ["big"], for: bob)
            _ = try await files.createFolder(at: ["big", "0"], for: bob)
            // Each round doubles the tree, up to 1,024 folders.
            for round in 1...9 {
                _ = try await files.copy(from: ["big"], to: ["half"], for: bob)
                _ = try await files.move(from: ["half"], to: ["big", "\(round)"], for: bob)
            }
        }
        try put("target", "replaced", by: bob)
        let placed = try node.run { [bob] in
            try await $0.copy(from: ["big"], to: ["target"], for: bob)
        }
        #expect(placed.isReplacement)
        #expect(try names("") == ["big", "target", shared])
        #expect(try names("target/9/8/7/6/5/4/3/2/1") == ["0"])
    }

    @Test func `items are found by their ids and numbers`() throws {
        let (inside, hidden) = (try put("team/x", "x", by: anna), try put("y", "y", by: anna))
        let own = try put("z", "z", by: bob)
        let paths = try node.run { [bob, team] in
            try await $0.entries(of: [inside, hidden, own, team], for: bob).map(\.path)
        }
        #expect(paths == [[shared, "team", "x"], ["z"], [shared, "team"]])
        let found = try node.run { [bob] in try await $0.entry(numbered: inside.number, for: bob) }
        #expect(found?.path == [shared, "team", "x"])
    }
}
