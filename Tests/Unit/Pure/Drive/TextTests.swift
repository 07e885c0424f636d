import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct TextTests {
    private var shard: Shard
    private let file: UInt64

    init() throws {
        shard = try Shard()
        let content = ContentTests.content(ContentTests.chunk(1, byteCount: 100_000))
        file = try #require(try shard.done(ContentTests.make("a.pdf", content)).item)
    }

    private func set(
        _ text: String? = nil, chunk: [UInt8]? = nil, of item: UInt64? = nil,
        awaitsRecognition: Bool? = nil
    ) throws -> DriveOperationAction {
        let entry = try #require(try shard.stat(item ?? file)).info.entry
        let tag = FileTag(item: entry.item, version: entry.version ?? 0, saved: entry.saved ?? 0)
        return .setText(
            SetText(
                file: tag, summary: TextSummary(awaitsRecognition: awaitsRecognition),
                data: text.map { Array($0.utf8) }, chunks: chunk))
    }

    private func text(of item: UInt64) throws -> String? {
        let query = ManifestQuery(item: item, page: 0, prefersText: true)
        guard case .manifest(let page) = try shard.ask(.manifest(query)), page.text != nil else {
            return nil
        }
        return String(decoding: page.data ?? [], as: UTF8.self)
    }

    /// Reads the log of arrivals as an index does that has seen the whole feed.
    private func arrivals(after: UInt64 = 0) throws -> (
        items: [UInt64], last: UInt64, hasMore: Bool
    )? {
        guard case .indexChanges(var page) = try shard.ask(.indexChanges(IndexChangesQuery()))
        else { return nil }
        page.position.text = after
        let answer = try shard.ask(.indexChanges(IndexChangesQuery(position: page.position)))
        guard case .indexChanges(let found) = answer else { return nil }
        return (found.entries.map(\.item), found.position.text, found.hasMore)
    }

    private mutating func delete(_ item: UInt64) throws {
        _ = try shard.done(
            .trash(TrashItem(item: .item(item))), .deleteItem(DeleteItem(item: .item(item))))
        try shard.sweep()
    }

    @Test mutating func `a text costs no quota, and changes neither the feed nor a revision`()
        throws
    {
        let (before, revision) = (try shard.row(), try shard.stat(file)?.info.entry.revision)
        _ = try shard.done(set("hello"))
        let after = try shard.row()
        #expect(try text(of: file) == "hello")
        #expect(after?.changeNext == before?.changeNext && after?.fees == before?.fees)
        #expect(after?.byteCountUsed == before?.byteCountUsed)
        #expect(try shard.stat(file)?.info.entry.revision == revision)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a text's chunk is referenced until the last copy is deleted`() throws {
        let action = try set(chunk: ContentTests.chunk(9, byteCount: 50_000))
        let command = DriveTransaction(
            drive: Shard.drive, actor: shard.actor, operations: [DriveOperation(action: action)])
        let bytes = try DriveCommand(body: .transaction(command)).encoded()
        #expect(Drive.chunks(in: bytes[...]) == ContentTests.id(9))
        #expect(try shard.apply(command).refused?.code == .checkTooOld)
        _ = try shard.done(action)
        let copy = try #require(try shard.done(.copy(file, to: WellKnownItem.root, "b.pdf")).item)
        #expect(try shard.stat(copy)?.info.entry.wantsText(name: "b.pdf") == false)
        try delete(file)
        #expect(try shard.areReferenced([ContentTests.id(9)], byFiles: true) == [true])
        #expect(try shard.problems() == [])
        try delete(copy)
        #expect(try shard.areReferenced([ContentTests.id(9)]) == [false])
        #expect(try arrivals()?.items == [])
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a text stays with its version`() throws {
        let outdated = try set("late", awaitsRecognition: nil)
        _ = try shard.done(set("first", awaitsRecognition: true))
        _ = try shard.done(
            ContentTests.save(file, base: 1, ContentTests.content(ContentTests.chunk(2))))
        _ = try shard.done(outdated)
        #expect(try text(of: file) == nil)
        #expect(try arrivals()?.items == [])
        _ = try shard.done(.restoreVersion(RestoreVersion(item: .item(file), version: 1)))
        #expect(try text(of: file) == "first")
        let content = Content(source: .version(VersionReference(item: file, version: 1)))
        let other = try #require(try shard.done(ContentTests.make("c", content)).item)
        try delete(file)
        #expect(try text(of: other) == "first")
        #expect(try shard.problems() == [])
    }

    @Test mutating func `versions that cost no quota keep no text`() throws {
        let same = ContentTests.content(ContentTests.chunk(1, byteCount: 100_000))
        for version in 1...4 as ClosedRange<UInt8> {
            _ = try shard.done(set(chunk: ContentTests.chunk(10 + version, byteCount: 1 << 20)))
            _ = try shard.done(ContentTests.save(file, base: UInt64(version), same))
        }
        try shard.sweep()
        let texts = (11...14).map { ContentTests.id($0) }
        #expect(try shard.areReferenced(texts, byFiles: true) == [true, false, false, false])
        _ = try shard.done(.restoreVersion(RestoreVersion(item: .item(file), version: 2)))
        #expect(try shard.stat(file)?.info.entry.wantsText(name: "a.pdf") == true)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `only character recognition replaces a text`() throws {
        _ = try shard.done(set("embedded", awaitsRecognition: true))
        _ = try shard.done(set("again", awaitsRecognition: true))
        #expect(try text(of: file) == "embedded")
        #expect(try shard.stat(file)?.info.entry.wantsOCR(name: "a.pdf") == true)
        let cursor = try #require(try arrivals()).last
        _ = try shard.done(set("recognized"))
        _ = try shard.done(set("again"))
        #expect(try text(of: file) == "recognized")
        #expect(try arrivals(after: cursor)?.items == [file])
        #expect(try arrivals()?.items.count == 1)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a lost text is discarded once, and the file wants its text again`() throws
    {
        _ = try shard.done(set(chunk: ContentTests.chunk(9, byteCount: 100)))
        let lost = try #require(try shard.stat(file)?.info.entry.text).extracted
        let discard = DriveOperationAction.discardText(DiscardText(item: file, extracted: lost))
        _ = try shard.done(discard)
        #expect(try shard.stat(file)?.info.entry.wantsText(name: "a.pdf") == true)
        #expect(try shard.problems() == [])
        _ = try shard.done(set("again"))
        _ = try shard.done(discard)
        #expect(try text(of: file) == "again")
        shard.actor = Actor(user: 8)
        #expect(try shard.refused(discard) == .noDrive)
    }

    @Test mutating func `arrivals of one command come in pages, each once`() throws {
        var limits = Limits()
        limits.pageCountMax = 2
        shard = try Shard(limits: limits)
        let content = ContentTests.content(ContentTests.chunk(1))
        let files = try ["a", "b", "c", "d", "e"].compactMap {
            try shard.done(ContentTests.make($0, content)).item
        }
        #expect(try shard.apply(files.map { try set("x", of: $0) }).refused == nil)
        var (cursor, seen) = (0 as UInt64, [] as [[UInt64]])
        for _ in 0..<4 {
            let page = try #require(try arrivals(after: cursor))
            seen.append(page.items)
            #expect(page.hasMore == (seen.count < 3))
            cursor = page.last
        }
        #expect(seen.map(\.count) == [2, 2, 1, 0] && seen.flatMap(\.self) == files)
        #expect(try arrivals(after: .max)?.items == [])
    }

    @Test mutating func `a text that is too large, malformed or from an editor is refused`() throws
    {
        let small = ContentTests.content(ContentTests.chunk(2, byteCount: 100))
        let bomb = try #require(try shard.done(ContentTests.make("bomb.docx", small)).item)
        let large = ContentTests.chunk(9, byteCount: 1 << 20)
        #expect(try shard.refused(set(chunk: large, of: bomb)) == .fileTooLarge)
        #expect(try shard.refused(set(chunk: large + large)) == .fileTooLarge)
        #expect(try shard.refused(set(chunk: [1, 2, 3])) == .chunksMalformed)
        #expect(try shard.refused(set("both", chunk: large)) == .chunksMalformed)
        _ = try shard.done(set("folder", of: WellKnownItem.root))
        #expect(try shard.problems() == [])
        let editor = Principal(kind: .user, number: 8)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(file), principal: editor, role: .editor)))
        let forged = try set("forged")
        shard.actor = Actor(user: 8)
        #expect(try shard.refused(forged) == .noDrive)
        #expect(try arrivals() == nil)
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    mutating func `any sequence of changes keeps texts consistent, and leaves none behind`(
        seed: UInt64
    ) throws {
        var (state, files) = (seed, [file])
        func draw(_ count: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % count
        }
        for step in 0..<60 {
            let (item, other) = (files[draw(files.count)], files[draw(files.count)])
            guard try shard.stat(item) != nil else { continue }
            let (version, chunk) = (UInt64(draw(3) + 1), ContentTests.chunk(UInt8(draw(3) + 1)))
            let action: DriveOperationAction =
                switch draw(7) {
                case 0: try set("text", of: item, awaitsRecognition: true)
                case 1: try set(chunk: ContentTests.chunk(9), of: item)
                case 2: .copy(item, to: WellKnownItem.root, "copy \(step)")
                case 3: ContentTests.save(item, base: version, ContentTests.content(chunk))
                case 4: .restoreVersion(RestoreVersion(item: .item(item), version: version))
                case 5: .deleteVersion(DeleteVersion(item: .item(item), version: version))
                default:
                    .place(
                        PlaceItem(
                            item: .item(item), target: .item(other), isCopy: draw(2) == 0,
                            isShallow: false, epoch: 1))
                }
            if let made = try shard.apply([action]).results.first?.item { files.append(made) }
            try #require(try shard.problems() == [])
        }
        _ = try shard.apply(.deleteDrive(DeleteDrive(drive: Shard.drive)))
        try shard.sweep()
        #expect(try shard.referencedChunks() == [] && shard.problems() == [])
    }

    @Test(
        arguments: [
            ("a.PDF", nil, TextSource.pdf), ("download", "application/pdf", .pdf),
            ("a.csv", "application/vnd.ms-excel", .plain), ("a.docx", "text/plain", .officeXML),
            ("a.rtf", "text/rtf", .legacyOffice), ("a", "Text/HTML; charset=utf-8", .html),
            ("main.ts", "video/mp2t", .plain), ("Makefile", nil, .plain),
            ("a.mp4", "video/mp4", nil),
            ("a.txt", "inode/symlink", nil), ("a.bin", nil, nil), (".", "", nil),
        ] as [(String, String?, TextSource?)])
    func `the name and the media type choose the source of a text`(
        name: String, type: String?, source: TextSource?
    ) {
        #expect(TextSource(name: name, mediaType: type) == source)
    }
}
