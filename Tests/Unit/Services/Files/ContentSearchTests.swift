import Files
import Identity
import Schema
import Testing
import VirtualWorld
import World

/// Search in names and content, with one gateway and its indexes.
@Suite struct ContentSearchTests {
    private let node: VirtualFiles
    private let indexer: SearchIndexer
    private let anna: Caller
    private let bob: Caller

    init() throws {
        node = try VirtualFiles()
        _ = try node.addUser("root")
        (anna, bob) = (try node.addUser("anna"), try node.addUser("bob"))
        indexer = try node.startIndexer()
        try follow(gateways: [1])
    }

    private func follow(gateways: [UInt64], language: String = "english") throws {
        let layout = IndexLayout(gateways: gateways, unreachable: [], own: 1, language: language)
        try node.run { [indexer] _ in await indexer.follow(layout) }
    }

    private func rest() { node.simulator.run(for: .seconds(2)) }

    private func folder(_ name: String, in parent: ItemID? = nil) throws -> ItemID {
        try node.run { [anna] in
            try await $0.createFolder(name, in: parent ?? .root(of: anna.drive), for: anna).id
        }
    }

    @discardableResult
    private func save(_ name: String, _ text: String, in parent: ItemID? = nil) throws -> ItemID {
        let saved = try node.run { [anna] in
            var file = UploadRequest(.name(name, in: parent ?? .root(of: anna.drive)))
            (file.byteCount, file.mediaType) = (text.utf8.count, "text/plain")
            return try await $0.uploads.upload(
                file, from: InMemoryByteSource(Array(text.utf8)), for: anna)
        }
        return try #require(saved.item).id
    }

    private func share(_ id: ItemID, as role: Role = .viewer) throws {
        try node.run { [anna] in try await $0.sharing.share(id, with: ["bob"], as: role, for: anna)
        }
    }

    private func search(
        _ text: String, as caller: Caller? = nil, _ page: PageRequest = PageRequest()
    ) throws -> RankedResults {
        try node.run { [anna] in
            var filter = SearchFilter()
            filter.text = text
            return try await $0.search.searchNamesAndContent(filter, page, for: caller ?? anna)
        }
    }

    private func paths(_ text: String, as caller: Caller? = nil) throws -> [String] {
        try search(text, as: caller).results.map { $0.item.path ?? "" }
    }

    private func textCount() throws -> UInt64 {
        try node.run { [indexer] _ in await indexer.report().textCount }
    }

    @Test func `names come first, then the best texts, and no file twice`() throws {
        try save("long.txt", "an invoice among many other words that say nothing at all")
        try save("short.txt", "Invoices, invoices")
        try save("invoice.txt", "this invoice is paid")
        try save("other.txt", "a letter")
        rest()
        let found = try search("invoice")
        #expect(found.results.map(\.item.name) == ["invoice.txt", "short.txt", "long.txt"])
        #expect(found.results.first?.passage?.text == "this invoice is paid")
        #expect(found.results.first?.passage?.highlights == [5..<12])
        #expect(found.facets?.types.map { "\($0.value) \($0.count)" } == ["text/plain 3"])
        #expect(found.pendingCount == 0 && found.omissions.isEmpty && found.cursor == nil)
        #expect(try paths("\"other words\"") == ["/long.txt"])
    }

    @Test func `an excluded word drops names and texts`() throws {
        for name in ["plan draft.txt", "plan final.txt"] { try save(name, "x") }
        try save("a.txt", "the plan is a draft")
        try save("b.txt", "the plan is good")
        rest()
        #expect(try paths("plan -draft") == ["/plan final.txt", "/b.txt"])
    }

    @Test(arguments: [1, 2, 3, 4]) func `pages add up to the whole list`(limit: Int) throws {
        for number in 1...3 { try save("tea \(number).txt", "tea") }
        for number in 1...4 { try save("\(number).txt", "green tea") }
        rest()
        var page = try search("tea", PageRequest(limit: limit))
        #expect(page.facets?.owners.map(\.count) == [7])
        var all = page.results
        while let cursor = page.cursor, all.count < 20 {
            page = try search("tea", PageRequest(limit: limit, cursor: cursor))
            all += page.results
        }
        #expect(try all.map(\.item.path) == paths("tea") && page.countSoFar == 7)
    }

    @Test func `files that a user can't read change nothing in that user's results`() throws {
        let team = try folder("team")
        let closed = try folder("closed", in: team)
        try save("a.txt", "merger plans", in: team)
        try save("b.txt", "lunch", in: team)
        try share(team)
        try share(closed, as: .denied)
        rest()
        let before = try search("merger", as: bob)
        #expect(before.results.map(\.item.path) == ["/team/a.txt"])
        try save("private.txt", "merger merger")
        try save("denied.txt", "the merger is off", in: closed)
        for _ in 0..<2 {
            let after = try search("merger", as: bob)
            #expect(after.results.map(\.score) == before.results.map(\.score))
            #expect(after.pendingCount == 0 && after.facets?.years.map(\.count) == [1])
            rest()
        }
        #expect(try paths("merger").count == 3)
    }

    @Test func `a denied file's conflicted copy displaces no other hit`() throws {
        let team = try folder("team")
        let open = try save("a.txt", "a merger among many other words", in: team)
        let denied = try save("b.txt", "lunch", in: team)
        let copy = try node.run { [anna] in
            var file = UploadRequest(.name("b.txt", in: team))
            (file.byteCount, file.mediaType) = (6, "text/plain")
            (file.precondition.ifMatch, file.copiesOnConflict) = (.tags([]), true)
            return try await $0.uploads.upload(
                file, from: InMemoryByteSource(Array("merger".utf8)), for: anna)
        }
        #expect(copy.item?.id != denied)
        try share(team)
        try share(denied, as: .denied)
        rest()
        let question = IndexMatchesQuery(actor: bob.actor, folder: team.number, hitCountMax: 1)
        let request = try IndexRequest(
            drive: anna.drive.rawValue, text: "merger", question: .matches(question)
        ).encoded()
        let response = try node.run { [indexer] _ in await indexer.answer(request) }
        guard case .matches(let matches) = decoded(IndexResponse.self, response ?? [])?.answer
        else {
            Issue.record("the index hasn't answered")
            return
        }
        #expect(!matches.isExact && matches.hits.map(\.file.item) == [open.number])
    }

    @Test func `a move out of a share ends hits and their weight before the index knows`() throws {
        let team = try folder("team")
        try save("a.txt", "merger plans", in: team)
        let moved = try save("b.txt", "merger", in: team)
        try share(team)
        rest()
        #expect(try paths("merger", as: bob).count == 2)
        let update = ItemUpdate(parent: .root(of: anna.drive))
        try node.run { [anna] in try await $0.update(moved, update, for: anna) }
        let early = try search("merger", as: bob)
        rest()
        #expect(early.results.map(\.item.name) == ["a.txt"])
        #expect(try early.results.map(\.score) == search("merger", as: bob).results.map(\.score))
    }

    @Test func `a replaced or trashed text is gone at once, and pending counts the lag`() throws {
        let team = try folder("team")
        try save("a.txt", "old", in: team)
        let trashed = try save("b.txt", "old", in: team)
        try share(team)
        // Bob's own drive counts as pending until it has been used and indexed.
        _ = try search("old", as: bob)
        rest()
        try save("a.txt", "new", in: team)
        try save("c.txt", "more", in: team)
        let shared = try search("old", as: bob)
        #expect(shared.results.map(\.item.name) == ["b.txt"] && shared.pendingCount == 1)
        rest()
        try save("c.txt", "even more", in: team)
        try node.run { [anna] in try await $0.trash(trashed, for: anna) }
        let own = try search("old")
        #expect(own.results.isEmpty && own.pendingCount == 2)
        try node.run { [anna] in try await $0.restore(trashed, for: anna) }
        rest()
        #expect(try paths("new") + paths("old") == ["/team/a.txt", "/team/b.txt"])
    }

    @Test func `deleting a folder removes the texts below it from the index`() throws {
        let top = try folder("top")
        try save("a.txt", "secret", in: folder("inner", in: top))
        try save("b.txt", "kept")
        rest()
        #expect(try textCount() == 2)
        try node.run { [anna] in try await $0.delete(top, for: anna) }
        // An index is compared with its drive at most once a minute.
        node.simulator.run(for: .seconds(62))
        #expect(try textCount() == 1)
    }

    @Test func `removing many texts lets other requests in`() throws {
        let saved = try (1...20).map { try save("\($0).txt", "text") }
        rest()
        try node.run { [anna, indexer] files in
            await indexer.stop()
            for id in saved { try await files.delete(id, for: anna) }
        }
        node.simulator.run(for: .seconds(12))
        try follow(gateways: [1])
        let counts = try node.run { [indexer] _ in
            var counts: Set<UInt64> = []
            for _ in 0..<100_000 where !counts.contains(0) {
                counts.insert(await indexer.report().textCount)
            }
            return counts
        }
        #expect(counts.contains(0) && counts.contains { 0 < $0 && $0 < 20 })
    }

    @Test func `indexes follow the layout, the language and a rebuild`() throws {
        try save("a.txt", "Häuser")
        try follow(gateways: [])
        node.simulator.run(for: .seconds(12))
        #expect(try textCount() == 0 && search("Häuser").omissions.isEmpty)
        try follow(gateways: [1])
        node.simulator.run(for: .seconds(12))
        #expect(try textCount() == 1 && paths("Haus") == [])
        try follow(gateways: [1], language: "german")
        node.simulator.run(for: .seconds(12))
        #expect(try paths("Haus") == ["/a.txt"])
        try node.run { [indexer] _ in try await indexer.rebuild(nil) }
        rest()
        #expect(try textCount() == 1)
    }

    @Test func `names are found without any index`() throws {
        try save("report.txt", "x")
        try save("a.txt", "report")
        try follow(gateways: [2])
        let found = try search("report")
        #expect(found.results.map(\.item.name) == ["report.txt"])
        #expect(found.omissions == [.indexUnavailable])
    }
}
