import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// Search, stars, comments and devices.
@Suite struct SearchTests {
    static func names(_ shard: Shard, _ query: SearchQuery) throws -> [String] {
        var query = query
        var names: [String] = []
        repeat {
            guard case .found(let page) = try shard.ask(.search(query)) else { return ["refused"] }
            names += page.items.map(\.name)
            query.cursor = page.cursor
        } while query.cursor != nil
        return names
    }

    static func names(_ shard: Shard, _ text: String, countMax: UInt32 = 100) throws -> [String] {
        try names(shard, SearchQuery(text: text, countMax: countMax))
    }

    @Test func `words are found by prefix, ignoring case`() throws {
        var shard = try Shard()
        for name in [
            "Annual Report 2026.pdf", "report-draft.txt", "Großer Bericht", "reporter reports",
        ] {
            _ = try shard.file(name)
        }
        #expect(
            try Self.names(shard, "REP").sorted()
                == ["Annual Report 2026.pdf", "report-draft.txt", "reporter reports"])
        #expect(try Self.names(shard, "rep an") == ["Annual Report 2026.pdf"])
        #expect(try Self.names(shard, "GROSSER") == ["Großer Bericht"])
        #expect(try Self.names(shard, "eport") == [])
        #expect(try Self.names(shard, "rep", countMax: 1).count == 3)
        #expect(try Self.names(shard, " - ") == ["refused"])
        #expect(try shard.problems() == [])
    }

    @Test(arguments: [
        ("Report", "QuarterlyReport.pptx"), ("quarterlyrep", "QuarterlyReport.pptx"),
        ("2027", "Budget2027.xlsx"), ("reader", "PDFReader"), ("ubersicht", "Übersicht.txt"),
        ("zoe RESUME", "Résumé Zoë.bin"), ("U\u{308}ber", "Übersicht.txt"), ("预算", "年度预算计划表.bin"),
        ("議事録", "第3回定例議事録.bin"), ("отчет", "ГодовойОтчёт"),
        ("cluster", "Lee et al. - 2014 - " + String(repeating: "how to ", count: 30) + "cluster"),
        ("storage", (1...40).map { "w\($0) " }.joined() + "CloudStorage.pdf"),
    ])
    func `a name is found by its parts, without accents`(text: String, name: String) throws {
        var shard = try Shard()
        for name in [name, "eporter 12027", "预计算"] { _ = try shard.file(name) }
        #expect(try Self.names(shard, text) == [name])
        #expect(try shard.problems() == [])
    }

    @Test func `names are listed in their natural order`() throws {
        let names = [
            "0", "00", "a", "Ä", "ab", "note 02.txt", "note 2.txt", "Note 10.txt", "note 99999999",
            "note 100000000", "note 999999999", "note 1000000000", "note a", "Zoo",
        ]
        var shard = try Shard()
        for name in names.reversed() { _ = try shard.file(name) }
        #expect(try shard.names(countMax: 3) == names)
    }

    @Test func `a page that ends at a name found already is followed by the next`() throws {
        var limits = Limits()
        limits.searchedRowCountMax = 3
        var shard = try Shard(limits: limits)
        for _ in 0..<4 {
            _ = try shard.done(.make("reporter reports", in: WellKnownItem.root, .file, .rename))
        }
        #expect(try Self.names(shard, "rep").count == 4)
    }

    @Test func `splitting long names counts against the work of a page`() throws {
        var limits = Limits()
        limits.readRowCountMax = 2_000
        var shard = try Shard(limits: limits)
        for number in 100..<140 {
            _ = try shard.file("a " + String(repeating: "각", count: 80) + "\(number)")
        }
        guard case .found(let page) = try shard.ask(.search(SearchQuery(text: "a", countMax: 100)))
        else { throw DriveError(code: .malformed) }
        #expect(page.items.count < 20)
        #expect(try Self.names(shard, "a").count == 40)
    }

    @Test func `long paths end a page early, and nothing is skipped`() throws {
        var shard = try Shard()
        var parent = WellKnownItem.root
        for _ in 0..<40 {
            parent = try shard.folder(String(repeating: "x", count: 255), in: parent)
        }
        let names = (100..<160).map { "zq \($0)" }
        for name in names { _ = try shard.folder(name, in: parent) }
        for order in [nil, ListOrder.name] {
            let query = SearchQuery(text: "zq", countMax: 1_000, order: order)
            guard case .found(let page) = try shard.ask(.search(query)) else {
                Issue.record("the search was refused")
                return
            }
            #expect(page.items.count < names.count && page.cursor != nil)
            #expect(try Self.names(shard, query) == names)
        }
    }

    @Test func `the rarest of several words is looked up, page by page`() throws {
        var limits = Limits()
        limits.searchedRowCountMax = 3
        var shard = try Shard(limits: limits)
        for number in 0..<10 { _ = try shard.file("usual \(number)") }
        for number in 0..<5 { _ = try shard.file("usual rare \(number)") }
        var query = SearchQuery(text: "usual rare", countMax: 10)
        guard case .found(let page) = try shard.ask(.search(query)) else { return }
        #expect(page.items.map(\.name) == ["usual rare 0", "usual rare 1", "usual rare 2"])
        #expect(try Self.names(shard, query).count == 5)
        query.cursor = [9, 0]
        #expect(try Self.names(shard, query) == ["refused"])
    }

    @Test func `images are found by their type alone`() throws {
        var limits = Limits()
        limits.searchedRowCountMax = 3
        var shard = try Shard(limits: limits)
        func make(_ name: String, _ type: String) throws -> UInt64 {
            var create = CreateItem(
                parent: .item(WellKnownItem.root), name: name, kind: .file, onClash: .refuse)
            create.type = type
            return try #require(try shard.done(.create(create)).item)
        }
        let photo = try make("photo", "image/png")
        _ = try make("film", "video/mp4")
        for number in 0..<10 { _ = try make("notes \(number)", "text/plain") }
        let query = SearchQuery(type: "image/", countMax: 10)
        guard case .found(let page) = try shard.ask(.search(query)) else { return }
        #expect(page.items.map(\.name) == ["photo"] && page.cursor == nil)
        _ = try shard.done(.setDetails(SetDetails(item: .item(photo), type: "text/plain")))
        #expect(try Self.names(shard, query) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `ASCII and non-ASCII names are split into the same words`() throws {
        var shard = try Shard()
        let long = String(repeating: "x", count: 60)
        let many = (0..<50).map { "w\($0)" }.joined(separator: " ")
        for name in ["A-b_b.C", long + " " + long + "1", many] {
            _ = try shard.file(name)
            _ = try shard.file(name + " é")
        }
        for text in ["a", "b", "c", String(long.prefix(48)), "w0", "w47"] {
            #expect(try Self.names(shard, text).count == 2, "\(text)")
        }
        #expect(try Self.names(shard, "w48") == [])
        #expect(try shard.problems() == [])
    }

    @Test func `a search sees renames and deletions at once`() throws {
        var shard = try Shard()
        let folder = try shard.folder("old")
        let file = try shard.file("inside", in: folder)
        _ = try shard.done(.rename(folder, "new"))
        #expect(try Self.names(shard, "old") == [])
        #expect(try Self.names(shard, "new") == ["new"])
        _ = try shard.done(.trash(TrashItem(item: .item(folder))))
        #expect(try Self.names(shard, "inside") == [])
        _ = try shard.done(.restore(RestoreItem(item: .item(folder))))
        #expect(try Self.names(shard, "inside") == ["inside"])
        _ = try shard.done(
            .trash(TrashItem(item: .item(file))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try Self.names(shard, "inside") == [])
        #expect(try shard.problems() == [])
    }

    @Test func `filters narrow the results`() throws {
        var shard = try Shard()
        let create = CreateItem(
            parent: .item(WellKnownItem.root), name: "a song", kind: .file, onClash: .refuse,
            modified: 50, type: "audio/ogg",
            content: ContentTests.content(ContentTests.chunk(1)))
        let song = try #require(try shard.done(.create(create)).item)
        _ = try shard.folder("a folder")
        _ = try shard.done(.setDetails(SetDetails(item: .item(song), tags: ["Loud"])))
        func isFound(_ change: (inout SearchQuery) -> Void) throws -> Bool {
            var query = SearchQuery(text: "a", countMax: 10)
            change(&query)
            return try Self.names(shard, query) == ["a song"]
        }
        #expect(try isFound { $0.kind = .file })
        #expect(try isFound { $0.type = "audio/" })
        #expect(try isFound { ($0.modifiedMin, $0.modifiedMax) = (50, 50) })
        #expect(try isFound { $0.byteCountMin = 100 })
        #expect(try isFound { $0.tag = "loud" })
        #expect(try isFound { ($0.text, $0.tag) = (nil, "LOUD") })
        #expect(try !isFound { $0.byteCountMin = 101 })
        #expect(try !isFound { $0.modifiedMax = 49 })
    }

    @Test func `results come in the requested order, page by page`() throws {
        var limits = Limits()
        limits.searchedRowCountMax = 3
        limits.sortedPageCountMax = 4
        var shard = try Shard(limits: limits)
        let folder = try shard.folder("folder")
        let places = ["a 3", "A 1", "a 4", "a 2"]
        for name in places { _ = try shard.file(name, in: folder) }
        _ = try shard.file("a 0")
        var query = SearchQuery(text: "a", countMax: 3, folder: folder, order: .name)
        #expect(try Self.names(shard, query) == ["A 1", "a 2", "a 3", "a 4"])
        query.isDescending = true
        #expect(try Self.names(shard, query) == ["a 4", "a 3", "a 2", "A 1"])
        query.order = .time
        query.isDescending = nil
        #expect(try Self.names(shard, query) == places)
        guard case .found(let page) = try shard.ask(.search(query)) else { return }
        #expect(page.isCut == nil)
        for number in 5..<20 { _ = try shard.file("a \(number)", in: folder) }
        guard case .found(let page) = try shard.ask(.search(query)) else { return }
        #expect(page.isCut == true)
        shard.actor = AccessTests.asAnn
        #expect(try Self.names(shard, query) == ["refused"])
    }

    @Test func `a search finds only items that its caller may see`() throws {
        var shard = try Shard()
        let open = try shard.folder("open")
        _ = try shard.file("plan a", in: open)
        _ = try shard.file("plan b")
        _ = try shard.done(
            .grantAccess(
                GrantAccess(item: .item(open), principal: AccessTests.ann, role: .viewer)))
        #expect(try Self.names(shard, "plan").count == 2)
        shard.actor = AccessTests.asAnn
        #expect(try Self.names(shard, "plan") == ["plan a"])
        shard.actor = Actor(user: 99)
        #expect(try Self.names(shard, "plan") == [])
    }

    @Test func `comments belong to their authors, and are removed with the file`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        _ = try shard.done(
            .grantAccess(
                GrantAccess(item: .item(file), principal: AccessTests.ann, role: .commenter)))
        shard.actor = AccessTests.asAnn
        let first = try shard.done(.putComment(PutComment(item: .item(file), text: "one"))).comment
        shard.actor = AccessTests.owner
        let change = DriveOperationAction.putComment(
            PutComment(item: .item(file), comment: first, text: "two"))
        #expect(try shard.refused(change) == .noComment)
        _ = try shard.done(
            .putComment(PutComment(item: .item(file), replyTo: first, text: "answer")))
        guard
            case .comments(let answer) = try shard.ask(
                .comments(CommentsQuery(item: file, countMax: 1)))
        else {
            Issue.record("no comments")
            return
        }
        #expect(answer.comments.map(\.comment.text) == ["one"] && answer.hasMore)
        shard.actor = Actor(user: 21)
        #expect(
            try shard.refused(.putComment(PutComment(item: .item(file), text: "x"))) == .noItem)
        shard.actor = AccessTests.owner
        _ = try shard.done(.trash(TrashItem(item: .item(file))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.problems() == [])
    }

    @Test func `a drive records a limited number of its owner's devices`() throws {
        var limits = Limits()
        limits.deviceCountMax = 1
        var shard = try Shard(limits: limits)
        _ = try shard.done(
            .putDevice(PutDevice(device: 5, name: "Ann's laptop", kind: "desktop")))
        #expect(
            try shard.refused(.putDevice(PutDevice(device: 6, name: "x", kind: "y")))
                == .tooManyDevices)
        _ = try shard.done(.removeDevice(RemoveDevice(device: 5)))
        #expect(try shard.refused(.removeDevice(RemoveDevice(device: 5))) == .noDevice)
    }

    @Test func `stars are listed`() throws {
        var shard = try Shard()
        for name in ["a", "b", "c"] {
            let file = try shard.file(name)
            _ = try shard.done(.setStar(SetStar(item: .item(file), isStarred: name != "b")))
        }
        guard case .found(let page) = try shard.ask(.stars(StarsQuery(countMax: 10))) else {
            Issue.record("no stars")
            return
        }
        #expect(page.items.map(\.name) == ["a", "c"])
    }
}
