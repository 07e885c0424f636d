import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct TreeTests {
    @Test func `a new item is found by its path and listed in its folder`() throws {
        var shard = try Shard()
        let photos = try shard.folder("Photos")
        let file = try shard.file("a.jpg", in: photos)
        #expect(try shard.info("Photos/a.jpg")?.entry.item == file)
        #expect(try shard.info("/Photos//a.jpg/")?.entry.item == file)
        #expect(try shard.info("photos/a.jpg") == nil)
        #expect(try shard.names() == ["Photos"])
        #expect(try shard.names(in: photos) == ["a.jpg"])
        #expect(try shard.problems() == [])
    }

    @Test func `composed and decomposed accents give the same name`() throws {
        var shard = try Shard()
        let file = try shard.file("e\u{301}te\u{301}.txt")
        let name = try #require(try shard.info("\u{e9}t\u{e9}.txt")?.name)
        #expect(Array(name.utf8) == Array("\u{e9}t\u{e9}.txt".utf8))
        #expect(try shard.refused(.make("\u{e9}t\u{e9}.txt")) == .nameTaken)
        #expect(try shard.done(.rename(file, "Été.txt")).name == "Été.txt")
    }

    @Test func `names that differ in case are distinct, and adjacent in a listing`() throws {
        var shard = try Shard()
        for name in ["b", "README", "a", "readme", "Z", "Readme"] { _ = try shard.file(name) }
        #expect(try shard.names() == ["a", "b", "readme", "README", "Readme", "Z"])
    }

    @Test(arguments: [
        ("", DriveErrorCode.nameEmpty), (".", .nameReserved), ("..", .nameReserved),
        ("a/b", .nameSlash), (String(repeating: "é", count: 128), .nameTooLong),
        ("\u{378}", .nameTooNew),
    ])
    func `a bad name is refused`(_ name: String, _ code: DriveErrorCode) throws {
        var shard = try Shard()
        let file = try shard.file("x")
        #expect(try shard.refused(.make(name)) == code)
        #expect(try shard.refused(.rename(file, name)) == code)
    }

    @Test func `a name of 255 bytes with dots and spaces is valid`() throws {
        var shard = try Shard()
        for name in [String(repeating: "x", count: 255), "...", " ", "a\nb", "~", "-rf *", "👩‍👩‍👧"] {
            let file = try shard.file(name)
            #expect(try shard.info(name)?.entry.item == file)
        }
        #expect(try shard.problems() == [])
    }

    @Test func `a name conflict gets the next free number on request`() throws {
        var shard = try Shard()
        var names: [String] = []
        for _ in 0..<12 {
            names.append(try shard.done(.make("a.tar.gz", .rename)).name ?? "")
        }
        #expect(names == ["a.tar.gz"] + (1..<12).map { "a.tar (\($0)).gz" })
        #expect(try shard.done(.make(".profile", .rename)).name == ".profile")
        #expect(try shard.done(.make(".profile", .rename)).name == ".profile (1)")
        let long = String(repeating: "é", count: 125) + ".text"
        #expect(try shard.done(.make(long, .rename)).name == long)
        let cut = try #require(try shard.done(.make(long, .rename)).name)
        #expect(cut.utf8.count <= 255 && cut.hasSuffix(" (1).text"))
    }

    @Test func `moving a folder with its contents changes few rows`() throws {
        var shard = try Shard()
        let (from, to) = (try shard.folder("from"), try shard.folder("to"))
        for number in 0..<100 { _ = try shard.file("\(number)", in: from) }
        let before = try shard.rows.pairs()
        _ = try shard.done(.move(from, to: to))
        let after = try shard.rows.pairs()
        // The old and the new entry, the change, and the count for the alert on mass changes.
        #expect(Set(after.map(\.key)).symmetricDifference(before.map(\.key)).count <= 4)
        #expect(try shard.info("to/from/99") != nil)
        #expect(try shard.info("from") == nil)
        #expect(try shard.problems() == [])
    }

    @Test func `a folder can't be moved into itself`() throws {
        var shard = try Shard()
        let a = try shard.folder("a")
        let b = try shard.folder("b", in: a)
        let c = try shard.folder("c", in: b)
        #expect(try shard.refused(.move(a, to: c)) == .cycle)
        #expect(try shard.refused(.move(a, to: a)) == .cycle)
        #expect(try shard.refused(.copy(a, to: c)) == .cycle)
        #expect(try shard.refused(.move(WellKnownItem.root, to: a)) == .root)
        #expect(try shard.refused(.rename(WellKnownItem.trash, "x")) == .root)
    }

    @Test func `an emptied folder has the height of a new one`() throws {
        var limits = Limits()
        limits.depthMax = 4
        var shard = try Shard(limits: limits)
        let (a, b) = (try shard.folder("a"), try shard.folder("b"))
        for _ in 0..<limits.depthMax {
            _ = try shard.done(.move(a, to: b), .move(a, to: WellKnownItem.root))
            _ = try shard.done(.move(b, to: a), .move(b, to: WellKnownItem.root))
        }
        #expect(try shard.problems() == [])
    }

    @Test func `a move that changes nothing leaves no trace`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        let before = try shard.rows.pairs()
        _ = try shard.done(.rename(file, "a"))
        _ = try shard.done(.move(file, to: WellKnownItem.root))
        #expect(try shard.rows.pairs() == before)
    }

    @Test func `a copy is an independent tree`() throws {
        var shard = try Shard()
        let a = try shard.folder("a")
        let b = try shard.folder("b", in: a)
        _ = try shard.file("c", in: b)
        let copied = try shard.done(.copy(a, to: WellKnownItem.root, "copy"))
        _ = try shard.done(.rename(b, "renamed"))
        #expect(try shard.info("copy/b/c") != nil)
        #expect(copied.name == "copy")
        #expect(try shard.problems() == [])
    }

    @Test func `operations see the effects of earlier operations`() throws {
        var shard = try Shard()
        _ = try shard.done(
            .make("a", .folder),
            .create(CreateItem(parent: .made(0), name: "b", kind: .folder, onClash: .refuse)),
            .create(CreateItem(parent: .made(1), name: "c", kind: .file, onClash: .refuse)))
        #expect(try shard.info("a/b/c") != nil)
    }

    @Test func `one refusal undoes the whole transaction, and says which operation`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        let before = try shard.rows.pairs()
        let answer = try shard.apply([.make("b"), .rename(file, "c"), .make("b")])
        #expect(answer.refused?.code == .nameTaken)
        #expect(answer.refused?.operation == 2)
        #expect(answer.results.isEmpty)
        #expect(try shard.rows.pairs() == before)
    }

    @Test func `a transaction based on an outdated revision is refused`() throws {
        var shard = try Shard()
        let made = try shard.done(.make("a"))
        let number = try #require(made.item)
        _ = try shard.done(.rename(number, "b"))
        var rename = DriveOperation(action: .rename(number, "c"))
        rename.expectations = [Expectation(item: .item(number), revision: made.revision)]
        let transaction = DriveTransaction(
            drive: Shard.drive, actor: shard.actor, operations: [rename])
        #expect(try shard.apply(transaction).refused?.code == .changed)
        rename.expectations[0].revision = try shard.stat(number)?.info.entry.revision
        let again = DriveTransaction(drive: Shard.drive, actor: shard.actor, operations: [rename])
        #expect(try shard.apply(again).refused == nil)
    }

    @Test func `a user without access finds nothing`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        shard.actor = Actor(user: 8)
        #expect(try shard.info("a") == nil)
        #expect(try shard.refused(.rename(file, "b")) == .noItem)
        #expect(try shard.refused(.make("b")) == .noItem)
    }

    // MARK: Details

    @Test func `details are set, replaced and removed`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        _ = try shard.done(
            .setDetails(
                SetDetails(
                    item: .item(file), description: "about",
                    properties: [Property(name: "k", value: "1"), Property(name: "j", value: "2")],
                    tags: ["Blue", "red"], type: "text/plain")))
        _ = try shard.done(
            .setDetails(
                SetDetails(
                    item: .item(file), properties: [Property(name: "k", value: "3")],
                    propertiesRemoved: ["j"], tags: ["blue"], tagsRemoved: ["RED"])))
        let answer = try #require(try shard.stat(file))
        #expect(
            answer.details
                == DetailsRow(
                    description: "about", properties: [Property(name: "k", value: "3")],
                    tags: ["blue"]))
        #expect(answer.info.entry.type == "text/plain")
        #expect(try shard.problems() == [])
    }

    @Test func `stars are private to each user`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        _ = try shard.done(.setStar(SetStar(item: .item(file), isStarred: true)))
        #expect(try shard.stat(file)?.isStarred == true)
        _ = try shard.done(.setStar(SetStar(item: .item(file), isStarred: false)))
        #expect(try shard.stat(file)?.isStarred == false)
        #expect(try shard.problems() == [])
    }

    // MARK: Limits

    @Test func `each limit of the tree has its error`() throws {
        var limits = Limits()
        limits.depthMax = 3
        limits.childCountMax = 4
        limits.itemCountMax = 8
        limits.copiedCountMax = 2
        limits.propertyCountMax = 1
        limits.changedRowCountMax = 20
        var shard = try Shard(limits: limits)
        let a = try shard.folder("a")
        let b = try shard.folder("b", in: a)
        let c = try shard.folder("c", in: b)
        #expect(try shard.refused(.make("d", in: c)) == .tooDeep)
        let e = try shard.folder("e")
        #expect(try shard.refused(.move(a, to: e)) == .tooDeep)
        #expect(try shard.refused(.copy(a, to: WellKnownItem.root, "f")) == .copyTooLarge)
        let pair = [Property(name: "a", value: ""), Property(name: "b", value: "")]
        #expect(
            try shard.refused(.setDetails(SetDetails(item: .item(a), properties: pair)))
                == .detailsTooLarge)
        _ = try shard.done(.make("g"), .make("h"))
        #expect(try shard.refused(.make("i")) == .folderFull)
        _ = try shard.done(.make("i", in: a), .make("j", in: a))
        #expect(try shard.refused(.make("k", in: a)) == .driveFull)
        let renames = (0..<8).map { DriveOperationAction.rename(a, "\($0)") }
        #expect(try shard.apply(renames).refused?.code == .transactionTooLarge)
        #expect(try shard.problems() == [])
    }

    // MARK: Listing

    @Test func `the trash pages in all orders, however full it is`() throws {
        var limits = Limits()
        limits.unorderedCountMax = 3
        var shard = try Shard(limits: limits)
        for number in 0..<10 {
            let file = try shard.file("\(number)")
            _ = try shard.done(.trash(TrashItem(item: .item(file))))
        }
        for order in [ListOrder.name, .size, .time, .type] {
            let names = try shard.names(in: WellKnownItem.trash, by: order, countMax: 4)
            #expect(Set(names).count == 10 && names.count == 10)
        }
        #expect(try shard.problems() == [])
        _ = try shard.done(.emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.problems() == [])
    }

    @Test(arguments: [true, false])
    func `a folder pages the same in all orders, with and without order rows`(
        _ isOrdered: Bool
    ) throws {
        var limits = Limits()
        limits.unorderedCountMax = isOrdered ? 3 : 1_000
        var shard = try Shard(limits: limits)
        for number in 0..<25 {
            let create = CreateItem(
                parent: .item(WellKnownItem.root), name: "n\(number * 7 % 25)", kind: .file,
                onClash: .refuse, modified: UInt64(number * 11 % 25),
                type: number % 3 == 0 ? nil : "t/\(number % 3)")
            _ = try shard.done(.create(create))
        }
        for order in [ListOrder.name, .size, .time, .type] {
            let all = try shard.names(by: order)
            #expect(all.count == 25)
            #expect(try shard.names(by: order, countMax: 4) == all)
            #expect(
                try shard.names(by: order, isDescending: true, countMax: 7)
                    == Array(all.reversed()))
        }
        let times = try shard.items(
            in: WellKnownItem.root, by: .time, isDescending: false, countMax: 6)
        #expect(times.map(\.entry.modified) == (0..<25).map { UInt64($0) })
        #expect(try shard.problems() == [])
    }

    @Test(arguments: [ListOrder.name, .time], [false, true])
    func `a page begins after the skipped entries`(order: ListOrder, isDescending: Bool) throws {
        var shard = try Shard()
        for name in ["a", "b", "c", "d", "e"] { _ = try shard.file(name) }
        let all = try shard.items(
            in: WellKnownItem.root, by: order, isDescending: isDescending, countMax: 5)
        for count in [0, 1, 3, 4, 5, UInt32.max] {
            let query = ListQuery(
                folder: WellKnownItem.root, order: order, isDescending: isDescending, countMax: 2,
                skippedCount: count)
            guard case .list(let page) = try shard.ask(.list(query)) else {
                Issue.record("no list")
                return
            }
            #expect(page.items.map(\.name) == all.dropFirst(Int(count)).prefix(2).map(\.name))
            #expect((page.cursor != nil) == (count < 3))
        }
    }

    @Test func `a page continues after the previous one, despite additions and removals`() throws {
        var shard = try Shard()
        for name in ["a", "b", "d", "e"] { _ = try shard.file(name) }
        let query = ListQuery(
            folder: WellKnownItem.root, order: .name, isDescending: false, countMax: 2)
        guard case .list(let page) = try shard.ask(.list(query)) else {
            Issue.record("no list")
            return
        }
        let b = try #require(try shard.info("b")).entry.item
        _ = try shard.done(.rename(b, "z"), .make("c"), .make("aa"))
        var next = query
        next.cursor = page.cursor
        guard case .list(let rest) = try shard.ask(.list(next)) else {
            Issue.record("no list")
            return
        }
        #expect(rest.items.map(\.name) == ["c", "d"])
    }

    // MARK: The feed

    @Test func `the feed reports each change in order, with its author`() throws {
        var shard = try Shard()
        shard.actor.device = 5
        let file = try shard.file("a")
        let folder = try shard.folder("b")
        _ = try shard.done(.move(file, to: folder))
        let changes = try shard.changes()
        #expect(changes.map(\.sequence) == [1, 2, 3])
        #expect(changes.map(\.change.kind) == [.created, .created, .moved])
        #expect(changes[2].change.parentBefore == WellKnownItem.root)
        #expect(changes[2].change.parent == folder)
        #expect(changes.allSatisfy { $0.change.device == 5 && $0.change.user == Shard.owner })
    }

    @Test func `a cursor older than the feed gets resync, never a gap`() throws {
        var limits = Limits()
        limits.changeCountMax = 3
        var shard = try Shard(limits: limits)
        for number in 0..<5 { _ = try shard.file("\(number)") }
        #expect(try shard.changes(after: 2).map(\.sequence) == [3, 4, 5])
        #expect(try shard.changes(after: 5).isEmpty)
        for cursor in [0, 1, 6, UInt64.max] {
            let answer = try shard.ask(.changes(ChangesQuery(after: cursor, countMax: 10)))
            guard case .refused(let error) = answer else {
                Issue.record("\(cursor) was answered")
                continue
            }
            #expect(error.code == .resync)
        }
        #expect(try shard.problems() == [])
    }
}

extension DriveOperationAction {
    fileprivate static func make(_ name: String, _ onClash: OnClash) -> DriveOperationAction {
        make(name, in: WellKnownItem.root, .file, onClash)
    }

    fileprivate static func make(_ name: String, _ kind: ItemKind) -> DriveOperationAction {
        make(name, in: WellKnownItem.root, kind)
    }
}
