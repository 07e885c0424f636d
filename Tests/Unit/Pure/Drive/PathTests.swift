import Drive
import DriveModel
import Schema
import Testing

extension ItemReference {
    fileprivate static func path(_ path: String) -> ItemReference {
        ItemReference(number: WellKnownItem.root, path: path)
    }
}

extension Shard {
    fileprivate func browse(
        _ path: String, countMax: UInt32 = 0, after position: BrowsePosition? = nil,
        epoch: UInt64 = 1
    ) throws -> BrowseAnswer? {
        let query = BrowseQuery(
            item: .path(path), epoch: epoch, countMax: countMax, wantsProperties: true,
            position: position)
        guard case .browse(let answer) = try ask(.browse(query)) else { return nil }
        return answer
    }

    fileprivate func tag(_ path: String, epoch: UInt64 = 1) throws -> FileTag {
        let item = try #require(try browse(path, epoch: epoch)).item
        return item.info.entry.tag(stamp: item.stamp)
    }

    @discardableResult
    fileprivate mutating func write(_ name: String, _ text: String) throws -> UInt64 {
        let content = Content(source: .small(SmallContent(data: Array(text.utf8))))
        return try #require(
            try done(.write(WriteFile(item: .path(""), name: name, content: content))).item)
    }
}

extension DriveOperationAction {
    fileprivate static func place(
        _ source: String, in folder: String = "", as name: String, isCopy: Bool = false
    ) -> DriveOperationAction {
        .place(
            PlaceItem(
                item: .path(source), target: .path(folder), name: name, isCopy: isCopy,
                isShallow: false, epoch: 1))
    }
}

@Suite struct PathTests {
    @Test func `a path sees the earlier operations of its transaction, and not refused ones`()
        throws
    {
        var shard = try Shard()
        let outer = try shard.folder("a")
        _ = try shard.file("x", in: shard.folder("b", in: outer))
        #expect(try shard.browse("a/b/x") != nil)
        let stale = DriveOperationAction.trash(TrashItem(item: .path("a/b/x")))
        #expect(try shard.refused(.rename(outer, "c"), stale) == .noItem)
        let fresh = DriveOperationAction.trash(TrashItem(item: .path("c/b/x")))
        #expect(try shard.refused(.rename(outer, "c"), fresh, stale) == .noItem)
        #expect(try shard.browse("c/b/x") == nil)
        _ = try shard.done(.rename(outer, "c"), fresh)
        #expect(try shard.problems() == [])
    }

    @Test(arguments: [
        "..", "a/../a", "a/x/y", "\0", String(repeating: "a/", count: 16_000),
        "a" + String(repeating: "\u{301}", count: 15_000),
    ])
    func `a hostile path finds nothing`(path: String) throws {
        var shard = try Shard()
        _ = try shard.file("x", in: shard.folder("a"))
        #expect(try shard.browse(path) == nil)
        #expect(try shard.refused(.trash(TrashItem(item: .path(path)))) == .noItem)
    }

    @Test func `a path doesn't lead into the trash, or start where the actor has no access`() throws
    {
        var shard = try Shard()
        let folder = try shard.folder("a")
        let file = try shard.file("x", in: folder)
        let grant = GrantAccess(
            item: .item(file), principal: Principal(kind: .user, number: 8), role: .editor)
        _ = try shard.done(.grantAccess(grant))
        shard.actor = Actor(user: 8)
        #expect(try shard.browse("a/x") == nil)
        shard.actor = Actor(user: Shard.owner)
        _ = try shard.done(.trash(TrashItem(item: .item(folder))))
        guard
            case .refused(let error) = try shard.ask(
                .manifest(ManifestQuery(item: folder, page: 0, path: "x")))
        else { throw DriveError(code: .malformed) }
        #expect(error.code == .noItem)
    }

    @Test func `a folder's tag changes with anything below it, and only then`() throws {
        var limits = Limits()
        limits.raisedChangeCount = 5
        var shard = try Shard(limits: limits)
        let (top, other) = (try shard.folder("a"), try shard.folder("other"))
        let inner = try shard.folder("b", in: top)
        let file = try shard.file("x", in: inner)
        let below: [DriveOperationAction] = [
            ContentTests.save(file, base: 0, ContentTests.content(ContentTests.chunk(1))),
            .rename(file, "y"), .setDetails(SetDetails(item: .item(file), modified: 5)),
            .trash(TrashItem(item: .item(file))), .restore(RestoreItem(item: .item(file))),
            .move(file, to: other), .copy(file, to: inner), .move(file, to: inner, .rename),
        ]
        let paths = ["", "a", "a/b"]
        var seen = try paths.map { try shard.tag($0) }
        for (round, action) in below.enumerated() {
            _ = try shard.done(action)
            let tags = try paths.map { try shard.tag($0) }
            #expect(!tags.contains(where: seen.contains), "\(action)")
            seen += tags
            // These changes elsewhere also make the drive raise its changes to the folders' rows.
            for number in 0..<round { _ = try shard.file("\(round) \(number)", in: other) }
            _ = try shard.done(.rename(top, "moved"), .rename(top, "a"))
            #expect(try [shard.tag("a"), shard.tag("a/b")] == Array(tags[1...]), "\(action)")
        }
        #expect(try shard.tag("a", epoch: 2) != shard.tag("a"))
    }

    @Test func `a condition on a folder's tag fails after a change below it`() throws {
        var shard = try Shard()
        let folder = try shard.folder("a")
        let old = try shard.tag("a")
        _ = try shard.file("x", in: folder)
        let current = try shard.tag("a")
        func trash(if tag: FileTag, epoch: UInt64?) throws -> DriveErrorCode? {
            let condition = FileCondition(isNegated: false, isAny: false, tags: [tag])
            let operation = DriveOperation(
                expectations: [
                    Expectation(item: .path("a"), conditions: [condition], epoch: epoch)
                ],
                action: .trash(TrashItem(item: .path("a"))))
            return try shard.apply(
                DriveTransaction(drive: Shard.drive, actor: shard.actor, operations: [operation])
            ).refused?.code
        }
        #expect(try trash(if: old, epoch: 1) == .changed)
        #expect(try trash(if: current, epoch: 2) == .changed)
        #expect(try trash(if: current, epoch: nil) == .changed)
        #expect(try trash(if: current, epoch: 1) == nil)
    }

    @Test func `a page is refused if the feed no longer says what was renamed`() throws {
        var limits = Limits()
        limits.changeCountMax = 6
        var shard = try Shard(limits: limits)
        for name in ["b", "c", "d"] { _ = try shard.file(name) }
        let position = try shard.browse("", countMax: 1)?.position
        _ = try shard.done(.place("d", as: "a"))
        #expect(try shard.browse("", countMax: 5, after: position)?.moved.map(\.info.name) == ["a"])
        for number in 0..<7 { _ = try shard.file("z\(number)") }
        #expect(try shard.browse("", countMax: 5, after: position) == nil)
        let future = BrowsePosition(after: [], sequence: .max)
        #expect(try shard.browse("", countMax: 5, after: future)?.moved == [])
    }

    @Test func `a temporary file that is moved over a file becomes its next version`() throws {
        var shard = try Shard(byteCountMax: 10)
        let file = try shard.write("doc", "old")
        try shard.write("tmp", "")
        try shard.write("tmp", "newer!")
        let result = try shard.done(.place("tmp", as: "doc"))
        #expect(result.item == file && result.version == 2 && result.isReplacement == true)
        #expect(try shard.problems() == [])
        try shard.sweep()
        #expect(try shard.versions(of: file).map(\.version.byteCount) == [6, 3])
        #expect(try shard.names() == ["doc"] && shard.names(in: WellKnownItem.trash) == [])
        #expect(try shard.row()?.byteCountUsed == 9)
        #expect(try shard.problems() == [])
    }

    enum Reason: CaseIterable { case history, age, author }

    @Test(arguments: Reason.allCases)
    func `any other file that is moved over a file goes to the trash`(reason: Reason) throws {
        var shard = try Shard()
        try shard.write("doc", "old")
        try shard.write("source", "one")
        switch reason {
        case .history: try shard.write("source", "two")
        case .age: shard.time += 3_600 * Shard.second
        case .author:
            let grant = GrantAccess(
                item: .path(""), principal: Principal(kind: .user, number: 8), role: .editor)
            _ = try shard.done(.grantAccess(grant))
            shard.actor = Actor(user: 8)
        }
        _ = try shard.done(.place("source", as: "doc"))
        shard.actor = Actor(user: Shard.owner)
        #expect(try shard.names(in: WellKnownItem.trash) == ["source"])
        #expect(try shard.problems() == [])
    }

    @Test func `a refused move or copy leaves its target alone`() throws {
        var shard = try Shard()
        _ = try shard.folder("c", in: shard.folder("b", in: shard.folder("a")))
        try shard.write("x", "x")
        #expect(try shard.refused(.place("a", in: "a/b", as: "c")) == .cycle)
        #expect(try shard.refused(.place("a/b", as: "a")) == .cycle)
        #expect(try shard.refused(.place("a", as: "a", isCopy: true)) == .sameItem)
        #expect(try shard.refused(.place("a", in: "x", as: "y")) == .parentMissing)
        #expect(try shard.refused(.place("a", in: "none", as: "y")) == .parentMissing)
        #expect(try shard.refused(.place("none", as: "x")) == .noItem)
        #expect(try shard.refused(.place("", in: "a", as: "b")) == .root)
    }

    @Test
    func `a copy by path has the properties of its originals, and an older kind of copy none`()
        throws
    {
        var shard = try Shard()
        let folder = try shard.folder("a")
        let file = try shard.file("x", in: folder)
        let properties = [Property(name: "colour", value: "red")]
        _ = try shard.done(.setDetails(SetDetails(item: .item(file), properties: properties)))
        try shard.write("b", "replaced")
        _ = try shard.done(.place("a", as: "b", isCopy: true), .copy(folder, to: 1, "c"))
        #expect(try shard.browse("b/x")?.item.properties == properties)
        #expect(try shard.browse("c/x")?.item.properties == [])
        #expect(try shard.names(in: WellKnownItem.trash) == ["b"])
        #expect(try shard.problems() == [])
    }
}
