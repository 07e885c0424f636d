import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// No request keeps the state thread busy for long, whatever users have stored.
@Suite struct ReadBudgetTests {
    private static let bob = Principal(kind: .user, number: 20)

    private static func grant(_ role: AccessRole, on item: UInt64) -> DriveOperationAction {
        .grantAccess(GrantAccess(item: .item(item), principal: bob, role: role))
    }

    private func page(_ question: DriveQueryQuestion, of shard: Shard) throws -> ListAnswer {
        let answer = try shard.ask(question)
        guard case .list(let page) = answer else { throw StoreError(.failed, "\(answer)") }
        return page
    }

    @Test func `a sorted folder of hidden children is read once`() throws {
        let count = 200
        var limits = Limits()
        // The budget allows an entry, an item and a grant per child. Sorting the folder once per
        // child would read 40,000 rows.
        limits.readRowCountMax = 3 * count + 10
        var shard = try Shard(limits: limits)
        let folder = try shard.folder("shared")
        _ = try shard.done(Self.grant(.viewer, on: folder))
        for index in 0..<count {
            _ = try shard.done(Self.grant(.denied, on: shard.file("\(index)", in: folder)))
        }
        shard.actor = Actor(user: 20)
        var query = ListQuery(folder: folder, order: .size, isDescending: false, countMax: 1)
        let first = try page(.list(query), of: shard)
        #expect(first.items == [] && first.cursor != nil && first.visibleCount == nil)
        (query.cursor, query.countMax) = (first.cursor, 1_000)
        let rest = try page(.list(query), of: shard)
        #expect(rest.items == [] && rest.cursor == nil)
        query.cursor = nil
        #expect(try page(.list(query), of: shard).visibleCount == 0)
    }

    @Test func `queries and commands over the budget are refused`() throws {
        var limits = Limits()
        limits.readRowCountMax = 50
        var shard = try Shard(limits: limits)
        let folder = try shard.folder("folder")
        for index in 0..<60 { _ = try shard.file("\(index)", in: folder) }
        let list = ListQuery(folder: folder, order: .name, isDescending: false, countMax: 60)
        #expect(try shard.ask(.list(list)) == .refused(DriveError(code: .readLimit, limit: 50)))
        #expect(try shard.names(in: folder, countMax: 20).count == 60)
        let copy = CopyItem(
            item: .item(folder), parent: .item(WellKnownItem.root), onClash: .rename)
        #expect(try shard.refused(.copy(copy)) == .readLimit)
        // The sweep reads more rows than the budget allows, but sweeps are exempt.
        _ = try shard.done(.trash(TrashItem(item: .item(folder))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.row()?.itemCount == 0)
    }

    @Test func `the search of another user's trash returns a cursor at the budget`() throws {
        var limits = Limits()
        limits.readRowCountMax = 100
        var shard = try Shard(limits: limits)
        let folder = try shard.folder("shared")
        _ = try shard.done(Self.grant(.editor, on: folder))
        let files = try (0..<70).map { try shard.file("\($0)", in: folder) }
        for file in files {
            shard.actor = Actor(user: file == files[0] ? 20 : Shard.owner)
            _ = try shard.done(.trash(TrashItem(item: .item(file))))
        }
        shard.actor = Actor(user: 20)
        var query = TrashedQuery(countMax: 1_000)
        var pages: [[UInt64]] = []
        repeat {
            let found = try page(.trashed(query), of: shard)
            pages.append(found.items.map(\.entry.item))
            query.cursor = found.cursor
        } while query.cursor != nil && pages.count < 50
        #expect(pages.count > 1 && pages.flatMap(\.self) == [files[0]])
    }

    @Test func `a search and the feed continue after the budget`() throws {
        var limits = Limits()
        limits.readRowCountMax = 100
        var shard = try Shard(limits: limits)
        let files = try (0..<60).map { try shard.file("plan \($0)") }
        _ = try shard.done(.setStar(SetStar(item: .item(files[7]), isStarred: true)))
        let found = try shard.found(SearchQuery(text: "plan", countMax: 1_000))
        #expect(found.map(\.entry.item) == files)
        #expect(found.filter { $0.isStarred == true }.map(\.entry.item) == [files[7]])
        let first = try shard.changes().count
        #expect(try first < 60 && first + shard.changes(after: UInt64(first)).count == 60)
    }

    @Test func `a drive that waits for its slot's copy doesn't block other sweeps`() throws {
        var limits = Limits()
        limits.noteCountMax = 5
        var shard = try Shard(limits: limits, opening: 0..<HashSlots.count)
        let files = try (0..<2).map { try shard.file("\($0)") }
        for file in files { _ = try shard.done(.trash(TrashItem(item: .item(file)))) }
        // The other drive's sweep is due later.
        let other = HashSlots.firstDrive(of: 5)
        _ = try shard.create(CreateDrive(drive: other, owner: Shard.owner, byteCountMax: 1 << 30))
        let made = ItemReference(operation: 0)
        let actions: [DriveOperationAction] = [.make("a"), .trash(TrashItem(item: made))]
        let answer = try shard.apply(
            DriveTransaction(
                drive: other, actor: shard.actor,
                operations: actions.map { DriveOperation(action: $0) }))
        #expect(answer.refused == nil)
        _ = try shard.step(.leave, 1, on: HashSlots.slot(of: Shard.drive), other: 2)
        shard.time += 2 * limits.trashTime
        try shard.sweep()
        #expect(try shard.due() == nil)
    }
}
