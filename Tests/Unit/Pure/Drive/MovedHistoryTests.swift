import Drive
import DriveModel
import Schema
import Testing

/// The steps of a move to another drive.
@Suite struct MovedHistoryTests {
    private static func content(_ text: String) -> Content {
        Content(source: .small(SmallContent(data: Array(text.utf8))))
    }

    private static func arrival(_ number: UInt64) -> DriveOperationAction {
        .create(
            CreateItem(
                parent: .item(WellKnownItem.root), name: "moved", kind: .file, onClash: .refuse,
                content: content("current"), moved: MovedVersion(number: number)))
    }

    private static func earlier(_ number: UInt64, of file: UInt64) -> DriveOperationAction {
        let version = EarlierVersion(
            number: number, content: content("version \(number)"), modified: 1, isKept: number == 2,
            isSymlink: false)
        return .carry(CarryHistory(item: file, step: .version(version)))
    }

    @Test func `earlier versions are added once, and the current one stays`() throws {
        var shard = try Shard()
        let file = try #require(try shard.done(Self.arrival(5)).item)
        for number in [4, 2] as [UInt64] { _ = try shard.done(Self.earlier(number, of: file)) }
        for number in [4, 5, 6] as [UInt64] {
            #expect(try shard.refused(Self.earlier(number, of: file)) == .changed)
        }
        #expect(try shard.versions(of: file).map(\.number) == [5, 4, 2])
        #expect(try shard.versions(of: file).map(\.isKept) == [false, false, true])
        #expect(try shard.stat(file)?.info.entry.byteCount == 7)
        #expect(try shard.problems() == [])
        shard.actor = Actor(user: 99)
        #expect(try shard.refused(Self.earlier(3, of: file)) == .noItem)
    }

    @Test func `a new comment follows the moved ones, whatever their numbers`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        func carry(_ number: UInt64) -> DriveOperationAction {
            let comment = Schema.Comment(
                number: number, comment: CommentRow(user: 9, created: 1, text: "a"))
            return .carry(
                CarryHistory(item: file, step: .comments(EarlierComments(comments: [comment]))))
        }
        for _ in 0..<2 { _ = try shard.done(carry(1 << 60)) }
        let new = try shard.done(.putComment(PutComment(item: .item(file), text: "b"))).comment
        #expect(try shard.stat(file)?.info.entry.commentCount == 2 && new ?? 0 > 1 << 60)
        #expect(try shard.refused(carry(.max)) == .malformed)
        #expect(try shard.refused(Self.arrival(.max)) == .malformed)
        #expect(try shard.problems() == [])
    }

    @Test func `an address is forwarded only while the original is out of the tree`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        let target = ForwardRow(drive: 1, item: 20)
        _ = try shard.done(
            .carry(CarryHistory(item: file, step: .forward(ForwardItem(to: target)))))
        let question = DriveQueryQuestion.forward(ForwardQuery(item: file))
        #expect(try shard.ask(question) != .forward(target))
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        #expect(try shard.ask(question) == .forward(target))
        _ = try shard.done(.deleteItem(DeleteItem(item: .item(file))))
        try shard.sweep()
        #expect(try shard.ask(question) == .forward(target))
        #expect(try shard.problems() == [])
    }

    @Test func `a child is forwarded only once the move of its folder has succeeded`() throws {
        var shard = try Shard()
        let (folder, child) = (try shard.file("folder"), try shard.file("child"))
        func forward(_ item: UInt64, to row: ForwardRow) throws {
            _ = try shard.done(
                .carry(CarryHistory(item: item, step: .forward(ForwardItem(to: row)))))
        }
        let target = ForwardRow(drive: 1, item: 21, folder: folder, folderCopy: 20)
        try forward(child, to: target)
        _ = try shard.done(.trash(TrashItem(item: .item(child))))
        let question = DriveQueryQuestion.forward(ForwardQuery(item: child))
        #expect(try shard.ask(question) != .forward(target))
        try forward(folder, to: ForwardRow(drive: 1, item: 30))
        #expect(try shard.ask(question) != .forward(target))
        try forward(folder, to: ForwardRow(drive: 1, item: 20))
        #expect(try shard.ask(question) == .forward(target))
    }
}
