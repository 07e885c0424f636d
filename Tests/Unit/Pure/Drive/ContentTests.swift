import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// Versions, uploads, quota, trash and references.
@Suite struct ContentTests {
    /// A chunk whose id is derived from one byte.
    static func chunk(_ name: UInt8, byteCount: Int = 100) -> [UInt8] {
        [UInt8](repeating: name, count: 32)
            + (0..<4).map { UInt8(truncatingIfNeeded: byteCount >> (8 * $0)) }
    }

    static func id(_ name: UInt8) -> [UInt8] { [UInt8](repeating: name, count: 32) }

    static func content(_ chunks: [UInt8]...) -> Content {
        Content(source: .inlineChunks(ShortContent(chunks: chunks.flatMap { $0 })))
    }

    static func make(_ name: String, _ content: Content) -> DriveOperationAction {
        .create(
            CreateItem(
                parent: .item(WellKnownItem.root), name: name, kind: .file, onClash: .refuse,
                content: content))
    }

    static func save(_ item: UInt64, base: UInt64, _ content: Content) -> DriveOperationAction {
        .save(SaveFile(item: .item(item), baseVersion: base, content: content))
    }

    @Test func `a save on the current version creates the next version`() throws {
        var shard = try Shard()
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        let saved = try shard.done(
            Self.save(file, base: 1, Self.content(Self.chunk(2), Self.chunk(3))))
        #expect(saved.item == file && saved.version == 2 && saved.isConflict == nil)
        #expect(try shard.stat(file)?.info.entry.byteCount == 200)
        #expect(try shard.versions(of: file).map(\.number) == [2, 1])
        #expect(try shard.row()?.byteCountUsed == 300)
        #expect(try shard.problems() == [])
    }

    @Test func `two saves on one version both survive, and the conflict is reported`() throws {
        var shard = try Shard()
        shard.time = 1_782_864_000 * Shard.second  // 2026-07-01
        let file = try #require(
            try shard.done(Self.make("a.txt", Self.content(Self.chunk(1)))).item)
        shard.actor.device = 1
        _ = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(2))))
        (shard.actor.device, shard.actor.deviceName) = (2, "Ann's laptop")
        let copy = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(3))))
        #expect(copy.isConflict == true && copy.item != file)
        #expect(copy.name == "a (conflicted copy, Ann's laptop, 2026-07-01).txt")
        #expect(try shard.stat(file)?.info.entry.version == 2)
        #expect(try shard.changes().map(\.change.kind) == [.created, .content, .created])
        #expect(try shard.areReferenced([1, 2, 3, 4].map(Self.id)) == [true, true, true, false])
        #expect(try shard.problems() == [])
    }

    @Test func `an overwritten version can be restored although the drive is full`() throws {
        var shard = try Shard(byteCountMax: 200)
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        _ = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(2))))
        #expect(
            try shard.refused(Self.save(file, base: 2, Self.content(Self.chunk(3))))
                == .quotaExceeded)
        _ = try shard.done(.restoreVersion(RestoreVersion(item: .item(file), version: 1)))
        #expect(try shard.chunks(of: file) == Self.chunk(1))
        #expect(try shard.row()?.byteCountUsed == 200)
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 2)))
        #expect(try shard.problems() == [])
    }

    @Test func `only the owner restores past the quota, and never the current version`() throws {
        // Compare each version with one predecessor only, so that the restored version gets no
        // quota discount.
        var limits = Limits()
        (limits.comparedVersionCount, limits.chargesMetadata) = (1, false)
        var shard = try Shard(limits: limits, byteCountMax: 200)
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        _ = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(2))))
        _ = try shard.done(
            .grantAccess(
                GrantAccess(item: .item(file), principal: AccessTests.ann, role: .editor)))
        for actor in [AccessTests.asAnn, AccessTests.owner] {
            shard.actor = actor
            let current = RestoreVersion(item: .item(file), version: 2)
            #expect(try shard.done(.restoreVersion(current)).version == 2)
        }
        shard.actor = AccessTests.asAnn
        let older = RestoreVersion(item: .item(file), version: 1)
        #expect(try shard.refused(.restoreVersion(older)) == .quotaExceeded)
        shard.actor = AccessTests.owner
        #expect(try shard.done(.restoreVersion(older)).version == 3)
        #expect(try shard.row()?.byteCountUsed == 300)
        #expect(try shard.problems() == [])
    }

    @Test func `an older version is restored as a new version, and can be read`() throws {
        var shard = try Shard()
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        _ = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(2))))
        let restored = try shard.done(
            .restoreVersion(RestoreVersion(item: .item(file), version: 1)))
        #expect(restored.version == 3)
        #expect(try shard.chunks(of: file) == Self.chunk(1))
        #expect(
            try shard.refused(.restoreVersion(RestoreVersion(item: .item(file), version: 9)))
                == .noVersion)
        #expect(
            try shard.refused(.deleteVersion(DeleteVersion(item: .item(file), version: 3)))
                == .versionCurrent)
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 2)))
        #expect(try shard.areReferenced([Self.id(1), Self.id(2)]) == [true, false])
        #expect(try shard.problems() == [])
    }

    @Test func `old versions are removed unless they are kept forever`() throws {
        var limits = Limits()
        limits.versionCount = 2
        limits.versionAge = 10 * Shard.second
        var shard = try Shard(limits: limits)
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        for base in 1..<6 as Range<UInt64> {
            _ = try shard.done(Self.save(file, base: base, Self.content(Self.chunk(2))))
        }
        _ = try shard.done(
            .keepVersion(KeepVersion(item: .item(file), version: 2, isKept: true)))
        shard.time += 11 * Shard.second
        _ = try shard.done(Self.save(file, base: 6, Self.content(Self.chunk(3))))
        #expect(try shard.versions(of: file).map(\.number) == [7, 6, 2])
        #expect(try shard.areReferenced([Self.id(1)]) == [false])
        #expect(try shard.problems() == [])
    }

    @Test func `a viewer sees only the current version`() throws {
        var story = try AccessTests.AccessFixture()
        for version in 0..<2 as Range<UInt64> {
            let content = Self.content(Self.chunk(UInt8(1 + version)))
            _ = try story.shard.done(Self.save(story.file, base: version, content))
        }
        _ = try story.grant(story.file, AccessTests.ann, .viewer)
        story.shard.actor = AccessTests.asAnn
        #expect(try story.shard.chunks(of: story.file) == Self.chunk(2))
        #expect(try story.shard.chunks(of: story.file, version: 2) == Self.chunk(2))
        #expect(try story.shard.chunks(of: story.file, version: 1) == nil)
        #expect(try story.shard.versions(of: story.file) == [])
        _ = try story.grant(story.file, AccessTests.ann, .editor)
        story.shard.actor = AccessTests.asAnn
        #expect(try story.shard.chunks(of: story.file, version: 1) == Self.chunk(1))
        #expect(try story.shard.versions(of: story.file).count == 2)
    }

    // MARK: Uploads and quota

    @Test func `a user who lost edit access can't add to an upload, and the owner cancels it`()
        throws
    {
        var story = try AccessTests.AccessFixture()
        _ = try story.grant(story.middle, AccessTests.ann, .editor)
        story.shard.actor = AccessTests.asAnn
        let begin = BeginUpload(byteCount: 300, item: .item(story.middle))
        let upload = try #require(try story.shard.done(.beginUpload(begin)).upload)
        func add(_ page: UInt32) -> DriveOperationAction {
            .addChunks(AddChunks(upload: upload, page: page, chunks: Self.chunk(1)))
        }
        _ = try story.shard.done(add(0))
        #expect(try story.shard.uploads() == [upload])
        _ = try story.revoke(story.middle, AccessTests.ann)
        story.shard.actor = AccessTests.asAnn
        #expect(try story.shard.refused(add(1)) == .noItem)
        story.shard.actor = Actor(user: 21)
        #expect(try story.shard.uploads() == [])
        story.shard.actor = AccessTests.owner
        #expect(try story.shard.uploads() == [upload])
        _ = try story.shard.done(.cancelUpload(CancelUpload(upload: upload)))
        #expect(try story.shard.row()?.byteCountReserved == 0)
        #expect(try story.shard.problems() == [])
    }

    @Test func `exactly as many uploads begin as fit the quota, and each can finish`() throws {
        var shard = try Shard(byteCountMax: 1_000)
        let first = try #require(
            try shard.done(
                .beginUpload(BeginUpload(byteCount: 600, item: .item(WellKnownItem.root)))
            )
            .upload)
        #expect(
            try shard.refused(
                .beginUpload(BeginUpload(byteCount: 500, item: .item(WellKnownItem.root))))
                == .quotaExceeded)
        #expect(
            try shard.refused(Self.make("x", Self.content(Self.chunk(1, byteCount: 401))))
                == .quotaExceeded)
        _ = try shard.done(
            .addChunks(
                AddChunks(
                    upload: first, page: 0,
                    chunks: Self.chunk(1, byteCount: 300) + Self.chunk(2, byteCount: 300))))
        let upload = Content(source: .upload(UploadReference(number: first)))
        _ = try shard.done(Self.make("a", upload))
        #expect(
            try shard.areReferenced([1, 2, 3].map(Self.id), byFiles: true) == [true, true, false])
        #expect(try shard.row()?.byteCountUsed == 600)
        #expect(try shard.row()?.byteCountReserved == 0)
        #expect(try shard.refused(Self.make("b", upload)) == .noUpload)
        #expect(try shard.problems() == [])
    }

    @Test func `an upload of unknown size reserves space with each page`() throws {
        var shard = try Shard(byteCountMax: 250)
        let begin = BeginUpload(item: .item(WellKnownItem.root), label: "film.mkv")
        let upload = try #require(try shard.done(.beginUpload(begin)).upload)
        func add(_ page: UInt32) -> DriveOperationAction {
            .addChunks(AddChunks(upload: upload, page: page, chunks: Self.chunk(1)))
        }
        for page in 0..<2 as Range<UInt32> {
            _ = try shard.done(add(page))
            #expect(try shard.row()?.byteCountReserved == UInt64(page + 1) * 100)
        }
        #expect(try shard.refused(add(2)) == .quotaExceeded)
        let query = UploadQuery(upload: upload, page: 1)
        guard case .upload(let answer) = try shard.ask(.upload(query)) else {
            Issue.record("no upload")
            return
        }
        #expect(answer.chunks == Self.chunk(1) && answer.upload.upload?.label == "film.mkv")
        #expect(try shard.problems() == [])
    }

    @Test func `all referenced chunks are listed once, sorted by hash`()
        throws
    {
        var shard = try Shard()
        _ = try shard.done(Self.make("a", Self.content(Self.chunk(3), Self.chunk(1))))
        _ = try shard.done(Self.make("b", Self.content(Self.chunk(255), Self.chunk(3))))
        let all = [1, 3, 255].map(Self.id)
        #expect(try shard.referencedChunks() == all)
        #expect(try shard.referencedChunks(after: all[0]) == Array(all[1...]))
        #expect(try shard.referencedChunks(after: all[2]) == [])
    }

    @Test func `a byte of a file is found without reading the pages before it`() throws {
        var shard = try Shard()
        let begin = BeginUpload(item: .item(WellKnownItem.root))
        let upload = try #require(try shard.done(.beginUpload(begin)).upload)
        for page in 0..<5 as Range<UInt32> {
            let chunks = Self.chunk(UInt8(page), byteCount: 100 + Int(page))
            _ = try shard.done(
                .addChunks(AddChunks(upload: upload, page: page, chunks: chunks)))
        }
        let content = Content(source: .upload(UploadReference(number: upload)))
        let file = try #require(try shard.done(Self.make("a", content)).item)
        for (offset, page, start) in [(0, 0, 0), (99, 0, 0), (100, 1, 100), (510, 4, 406)] {
            let query = ManifestQuery(item: file, page: 0, offset: UInt64(offset))
            guard case .manifest(let answer) = try shard.ask(.manifest(query)) else { continue }
            #expect(answer.page == page && answer.start == start, "byte \(offset)")
            #expect(answer.chunks.prefix(32) == Self.id(UInt8(page))[...])
        }
    }

    @Test func `a small file needs no chunk, and its copies share the bytes`() throws {
        var shard = try Shard()
        let data = Array("hello".utf8)
        let file = try #require(
            try shard.done(Self.make("a", Content(source: .small(SmallContent(data: data))))).item)
        let copy = try #require(try shard.done(.copy(file, to: WellKnownItem.root, "b")).item)
        #expect(try shard.row()?.byteCountUsed == 10)
        let large = Content(
            source: .small(SmallContent(data: [UInt8](repeating: 0, count: (64 << 10) + 1))))
        #expect(try shard.refused(Self.make("c", large)) == .fileTooLarge)
        for item in [file, copy] {
            let query = ManifestQuery(item: item, page: 0)
            guard case .manifest(let answer) = try shard.ask(.manifest(query)) else { continue }
            #expect(answer.data == data && answer.chunks == [] && answer.byteCount == 5)
            _ = try shard.done(
                .trash(TrashItem(item: .item(item))), .deleteItem(DeleteItem(item: .item(item))))
            try shard.sweep()
            #expect(try shard.problems() == [])
        }
        let rows = try shard.rows.pairs().filter { $0.key.count > 9 && $0.key[9] == 33 }
        #expect(rows.isEmpty)
    }

    @Test func `a save comes at most half an hour after its chunks were checked`() throws {
        var shard = try Shard()
        func save(_ name: String, checked: UInt64?) throws -> DriveErrorCode? {
            let action = Self.make(name, Self.content(Self.chunk(1)))
            return try shard.apply(
                DriveTransaction(
                    drive: Shard.drive, actor: shard.actor,
                    operations: [DriveOperation(action: action)], checked: checked)
            ).refused?.code
        }
        shard.time += 3_600 * Shard.second
        #expect(try save("a", checked: nil) == .checkTooOld)
        #expect(try save("a", checked: shard.time - 1_800 * Shard.second) == .checkTooOld)
        #expect(try save("a", checked: shard.time + 1_000 * Shard.second) == .checkTooOld)
        #expect(try save("a", checked: shard.time - 1_700 * Shard.second) == nil)
    }

    @Test func `a repeated request gets its first answer, and changes nothing`() throws {
        var limits = Limits()
        limits.requestCountMax = 3
        var shard = try Shard(limits: limits)
        func make(_ name: String, _ id: UInt8, by user: UInt64 = Shard.owner) throws -> DriveAnswer
        {
            try shard.apply(
                DriveTransaction(
                    drive: Shard.drive, actor: Actor(user: user),
                    operations: [DriveOperation(action: .make(name))],
                    request: FixedBytes { _ in id }))
        }
        let first = try make("a", 1)
        #expect(first.refused == nil)
        #expect(try make("a", 1) == first)
        #expect(try make("a", 2).refused?.code == .nameTaken)
        // A refused request may succeed later, and request ids are separate for each user.
        _ = try shard.done(.trash(TrashItem(item: .item(try #require(first.results[0].item)))))
        #expect(try make("a", 2).refused == nil)
        #expect(try make("c", 1, by: 99).refused?.code == .noItem)
        for id in 3..<6 as Range<UInt8> { _ = try make("more \(id)", id) }
        #expect(try shard.row()?.requestCount == 3)
        #expect(try make("a", 1).refused?.code == .nameTaken)
        shard.time += 25 * 3_600 * Shard.second
        #expect(try make("more 5", 5).refused?.code == .nameTaken)
        #expect(try shard.problems() == [])
    }

    @Test func `a user's requests don't displace the stored answers of others`() throws {
        var limits = Limits()
        limits.requestCountMax = 3
        var shard = try Shard(limits: limits)
        /// Returns the memo of the first attempt.
        func send(_ id: UInt8, by user: UInt64, memo: UInt8) throws -> [UInt8]? {
            try shard.apply(
                DriveTransaction(
                    drive: Shard.drive, actor: Actor(user: user), operations: [],
                    request: FixedBytes { _ in id }, memo: [memo])
            ).memo
        }
        for user in [Shard.owner, 98] { _ = try send(1, by: user, memo: 1) }
        for id in 1...8 as ClosedRange<UInt8> { _ = try send(id, by: 99, memo: 1) }
        for user in [Shard.owner, 98] { #expect(try send(1, by: user, memo: 2) == [1]) }
        #expect(try send(8, by: 99, memo: 2) == [1])
        #expect(try send(1, by: 99, memo: 2) == [2])
        #expect(try shard.problems() == [])
    }

    @Test func `only the owner learns which chunks saved files contain`() throws {
        var shard = try Shard()
        _ = try shard.done(Self.make("a", Self.content(Self.chunk(1))))
        let begin = BeginUpload(byteCount: 100, item: .item(WellKnownItem.root))
        let upload = try #require(try shard.done(.beginUpload(begin)).upload)
        _ = try shard.done(.addChunks(AddChunks(upload: upload, page: 0, chunks: Self.chunk(2))))
        func known() throws -> [UInt8]? {
            let query = KnownChunksQuery(chunks: Self.id(1) + Self.id(2) + Self.id(3))
            guard case .knownChunks(let answer) = try shard.ask(.knownChunks(query)) else {
                return nil
            }
            return answer.areKnown
        }
        #expect(try known() == [1, 0, 0])
        let content = Content(source: .upload(UploadReference(number: upload)))
        _ = try shard.done(Self.make("b", content))
        #expect(try known() == [1, 1, 0])
        shard.actor = Actor(user: 99)
        #expect(try known() == [0, 0, 0])
    }

    @Test func `a deleted file with kept versions is consistent between two sweeps`() throws {
        var limits = Limits()
        limits.sweptItemCount = 1
        var shard = try Shard(limits: limits)
        let file = try #require(try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        _ = try shard.done(.keepVersion(KeepVersion(item: .item(file), version: 1, isKept: true)))
        _ = try shard.done(.trash(TrashItem(item: .item(file))), .emptyTrash(EmptyTrash()))
        _ = try shard.apply(.sweep(SweepDrives()))
        #expect(try shard.problems() == [])
    }

    @Test func `a chunk is pinned from when an upload names it until that is swept`() throws {
        var shard = try Shard()
        let upload = try #require(
            try shard.done(
                .beginUpload(BeginUpload(byteCount: 100, item: .item(WellKnownItem.root)))
            )
            .upload)
        let begun = shard.time
        let add = AddChunks(upload: upload, page: 0, chunks: Self.chunk(1))
        _ = try shard.done(.addChunks(add))
        #expect(try shard.areReferenced([Self.id(1)]) == [true])
        #expect(try shard.areReferenced([Self.id(1)], byFiles: true) == [false])
        #expect(try shard.refused(.addChunks(add)) == .uploadPage)
        let more = AddChunks(upload: upload, page: 1, chunks: Self.chunk(2))
        #expect(try shard.refused(.addChunks(more)) == .uploadTooLong)
        shard.time = begun + 24 * 3_600 * Shard.second
        try shard.sweep()
        #expect(try shard.areReferenced([Self.id(1)]) == [true])
        shard.time += Shard.second
        try shard.sweep()
        #expect(try shard.areReferenced([Self.id(1)]) == [false])
        #expect(try shard.row()?.byteCountReserved == 0)
        #expect(try shard.due() == nil)
        #expect(try shard.problems() == [])
    }

    @Test func `an upload has no time limit, but expires a day after its last chunks`()
        throws
    {
        var shard = try Shard()
        let hour = 3_600 * Shard.second
        let begin = BeginUpload(byteCount: 300, item: .item(WellKnownItem.root))
        let upload = try #require(try shard.done(.beginUpload(begin)).upload)
        for page in 0..<3 as Range<UInt32> {
            shard.time += 20 * hour
            try shard.sweep()
            _ = try shard.done(
                .addChunks(AddChunks(upload: upload, page: page, chunks: Self.chunk(1))))
            #expect(try shard.problems() == [])
        }
        shard.time += 24 * hour
        try shard.sweep()
        #expect(try shard.areReferenced([Self.id(1)]) == [true])
        shard.time += 1
        try shard.sweep()
        #expect(try shard.areReferenced([Self.id(1)]) == [false])
        #expect(try shard.due() == nil)
        #expect(try shard.problems() == [])
    }

    @Test func `a copy shares its chunks, which live as long as either does`() throws {
        var shard = try Shard()
        let upload = try #require(
            try shard.done(
                .beginUpload(BeginUpload(byteCount: 100, item: .item(WellKnownItem.root)))
            )
            .upload)
        _ = try shard.done(
            .addChunks(AddChunks(upload: upload, page: 0, chunks: Self.chunk(1))))
        let file = try #require(
            try shard.done(
                Self.make("a", Content(source: .upload(UploadReference(number: upload))))
            ).item)
        let copy = try #require(try shard.done(.copy(file, to: WellKnownItem.root, "b")).item)
        #expect(try shard.row()?.byteCountUsed == 200)
        for item in [file, copy] {
            #expect(try shard.areReferenced([Self.id(1)]) == [true])
            _ = try shard.done(
                .trash(TrashItem(item: .item(item))), .deleteItem(DeleteItem(item: .item(item))))
            try shard.sweep()
            #expect(try shard.problems() == [])
        }
        #expect(try shard.areReferenced([Self.id(1)]) == [false])
        #expect(try shard.row()?.byteCountUsed == 0)
    }

    @Test(arguments: [35, 37, 36 * 2 - 1]) func `a truncated chunk list is refused`(_ count: Int)
        throws
    {
        var shard = try Shard()
        let chunks = Array((Self.chunk(1) + Self.chunk(2) + [1]).prefix(count))
        #expect(try shard.refused(Self.make("a", Self.content(chunks))) == .chunksMalformed)
        #expect(
            try shard.refused(Self.make("a", Self.content(Self.chunk(1, byteCount: 0))))
                == .chunksMalformed)
    }

    // MARK: Trash

    @Test func `the trash keeps a folder whole, and restores it to its former location`() throws {
        var shard = try Shard()
        let a = try shard.folder("a")
        let b = try shard.folder("b", in: a)
        let c = try shard.file("c", in: b)
        _ = try shard.done(.trash(TrashItem(item: .item(b))))
        #expect(try shard.info("a/b") == nil)
        let trashed = try shard.items(
            in: WellKnownItem.trash, by: .name, isDescending: false, countMax: 9)
        let mark = TrashMark(time: shard.time, user: Shard.owner, parent: a)
        #expect(trashed.map(\.name) == ["b"] && trashed.map(\.trashed) == [mark])
        #expect(try shard.names(in: b) == ["c"])
        #expect(try shard.refused(.rename(c, "d")) == .noItem)
        #expect(try shard.refused(.restore(RestoreItem(item: .item(c)))) == .notInTrash)
        _ = try shard.folder("b", in: a)
        let restored = try shard.done(.restore(RestoreItem(item: .item(b))))
        #expect(restored.name == "b (1)")
        #expect(try shard.info("a/b (1)/c") != nil)
        #expect(try shard.problems() == [])
    }

    @Test func `an item whose folder is gone is restored to the root`() throws {
        var shard = try Shard()
        let a = try shard.folder("a")
        let b = try shard.file("b", in: a)
        _ = try shard.done(.trash(TrashItem(item: .item(b))), .trash(TrashItem(item: .item(a))))
        _ = try shard.done(.restore(RestoreItem(item: .item(b))))
        #expect(try shard.info("b") != nil)
    }

    @Test func `a conflicted copy is visible to exactly the users who may see the file`() throws {
        var story = try AccessTests.AccessFixture()
        let bob = Principal(kind: .user, number: 21)
        _ = try story.grant(story.top, bob, .viewer)
        _ = try story.grant(story.file, bob, .denied)
        _ = try story.grant(story.file, AccessTests.ann, .editor)
        story.shard.actor = AccessTests.asAnn
        _ = try story.shard.done(Self.save(story.file, base: 0, Self.content(Self.chunk(1))))
        let saved = try story.shard.done(
            Self.save(story.file, base: 0, Self.content(Self.chunk(2))))
        let copy = try #require(saved.item)
        #expect(saved.isConflict == true)
        #expect(try story.role(copy, AccessTests.asAnn) == .editor)
        #expect(try story.role(copy, Actor(user: 21)) == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test(arguments: [true, false])
    func `a file's shares don't open a conflicted copy in another folder`(
        _ movesCopy: Bool
    ) throws {
        var story = try AccessTests.AccessFixture()
        let copy = try story.conflictedCopy()
        _ = try story.grant(story.file, AccessTests.ann, .editor)
        #expect(try story.role(copy, AccessTests.asAnn) == .editor)
        story.shard.actor = AccessTests.owner
        _ = try story.shard.done(
            .move(
                MoveItem(
                    item: .item(movesCopy ? copy : story.file), parent: .item(story.top),
                    onClash: .refuse)))
        #expect(try story.role(copy, AccessTests.asAnn) == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test func `the trash is emptied of files with conflicted copies and many grants`() throws {
        var limits = Limits()
        limits.comparedGrantCountMax = 1_500
        var shard = try Shard(limits: limits)
        for index in 0..<8 {
            let file = try shard.file("\(index)")
            for byte in [1, 2] as [UInt8] {
                let content = Content(source: .small(SmallContent(data: [byte])))
                _ = try shard.done(Self.save(file, base: 0, content))
            }
            for user in 100..<300 as Range<UInt64> {
                let principal = Principal(kind: .user, number: user)
                _ = try shard.done(
                    .grantAccess(
                        GrantAccess(item: .item(file), principal: principal, role: .viewer)))
            }
            _ = try shard.done(.trash(TrashItem(item: .item(file))))
        }
        #expect(try (0..<2).map { _ in try shard.done(.emptyTrash(EmptyTrash())).count } == [3, 0])
        #expect(try shard.problems() == [])
    }

    @Test func `an editor can't open a hidden conflicted copy by sharing its original`() throws {
        var story = try AccessTests.AccessFixture()
        let (bob, asBob) = (Principal(kind: .user, number: 21), Actor(user: 21))
        let copy = try story.conflictedCopy()
        _ = try story.grant(story.top, AccessTests.ann, .editor)
        #expect(try story.grant(story.file, bob, .viewer, by: AccessTests.asAnn) == nil)
        #expect(try story.role(copy, asBob) == .viewer)
        _ = try story.grant(copy, AccessTests.ann, .denied)
        #expect(try story.role(copy, asBob) == nil)
        #expect(try story.grant(story.file, bob, .viewer, by: AccessTests.asAnn) == .forbidden)
        #expect(try story.shard.problems() == [])
    }

    @Test func `a denied editor's share doesn't open a new copy of the hidden file`() throws {
        var story = try AccessTests.AccessFixture()
        let (bob, asBob) = (Principal(kind: .user, number: 21), Actor(user: 21))
        let folder = try story.shard.folder("shared", in: story.top)
        _ = try story.grant(story.top, AccessTests.ann, .editor)
        _ = try story.grant(story.file, AccessTests.ann, .denied)
        #expect(try story.grant(folder, bob, .viewer, by: AccessTests.asAnn) == nil)
        story.shard.actor = AccessTests.owner
        let copy = try #require(try story.shard.done(.copy(story.file, to: folder)).item)
        #expect(try story.role(copy, asBob) == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test func `a user who is denied a file sees no copy of it, even after it is deleted`()
        throws
    {
        var story = try AccessTests.AccessFixture()
        let (bob, asBob) = (Principal(kind: .user, number: 21), Actor(user: 21))
        _ = try story.grant(story.top, bob, .editor)
        _ = try story.grant(story.top, AccessTests.ann, .editor)
        let copy = try story.conflictedCopy()
        #expect(try story.role(copy, asBob) == .editor)
        _ = try story.grant(story.file, bob, .denied)
        _ = try story.grant(story.file, AccessTests.ann, .viewer)
        _ = try story.grant(story.file, Principal(kind: .user, number: 22), .editor)
        _ = try story.grant(story.file, Principal(kind: .link), .denied)
        story.shard.actor = AccessTests.owner
        _ = try story.shard.done(AccessTests.link(story.top))
        // The same holds for a copy of the copy.
        let second = try story.shard.done(.copy(copy, to: story.top)).item ?? 0
        func check() throws {
            for copy in [copy, second] {
                #expect(try story.role(copy, asBob) == nil)
                #expect(try story.role(copy, AccessTests.byLink) == nil)
            }
            #expect(try story.role(copy, AccessTests.asAnn) == .viewer)
            #expect(try story.shard.problems() == [])
            story.shard.actor = AccessTests.owner
        }
        try check()
        _ = try story.shard.done(
            .trash(TrashItem(item: .item(story.file))), .emptyTrash(EmptyTrash()))
        try story.shard.sweep()
        try check()
        // Grants on the file alone ended with the file.
        #expect(try story.role(copy, Actor(user: 22)) == nil)
        // The owner can grant access again.
        _ = try story.grant(copy, bob, .viewer)
        #expect(try story.role(copy, asBob) == .viewer)
        story.shard.actor = AccessTests.owner
        _ = try story.shard.done(
            .trash(TrashItem(item: .item(copy))), .trash(TrashItem(item: .item(second))),
            .emptyTrash(EmptyTrash()))
        try story.shard.sweep()
        #expect(try story.shard.row()?.grantCount == 2)
        #expect(try story.shard.problems() == [])
    }

    @Test func `a deleted folder is removed in batches, with all its contents`() throws {
        var limits = Limits()
        limits.sweptItemCount = 4
        var shard = try Shard(limits: limits)
        let empty = try shard.rows.pairs().count
        let folder = try shard.folder("a")
        for number in 0..<20 {
            let create = CreateItem(
                parent: .item(folder), name: "\(number)", kind: .file, onClash: .refuse,
                content: Self.content(Self.chunk(UInt8(number))))
            let file = try #require(try shard.done(.create(create)).item)
            _ = try shard.done(
                .setDetails(SetDetails(item: .item(file), description: "d", tags: ["t"])),
                .setStar(SetStar(item: .item(file), isStarred: true)))
        }
        _ = try shard.done(.trash(TrashItem(item: .item(folder))))
        #expect(try shard.due() == shard.time + limits.trashTime + 1)
        _ = try shard.done(.emptyTrash(EmptyTrash()))
        #expect(try shard.due() == shard.time)
        #expect(try shard.stat(folder) == nil)
        try shard.sweep()
        #expect(try shard.row()?.itemCount == 0)
        #expect(try shard.row()?.byteCountUsed == 0)
        let changeCount = try shard.changes().count
        // The record of the deletion remains too, and the count for the alert on mass changes.
        #expect(try shard.rows.pairs().count == empty + changeCount + 2)
        #expect(try shard.problems() == [])
    }

    @Test func `a sweep stays within one command's limit on changed rows`() throws {
        var limits = Limits()
        limits.changedRowCountMax = 400
        var shard = try Shard(limits: limits)
        let folder = try shard.folder("a")
        for name in 0..<30 {
            let file = try shard.file("\(name)", in: folder)
            for version in 0..<20 as Range<UInt64> {
                _ = try shard.done(Self.save(file, base: version, Self.content(Self.chunk(1))))
            }
        }
        _ = try shard.done(.trash(TrashItem(item: .item(folder))))
        _ = try shard.done(.emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.row()?.itemCount == 0)
        #expect(try shard.areReferenced([Self.id(1)]) == [false])
        #expect(try shard.problems() == [])
    }

    @Test func `a version that an editor overwrites can always be restored`() throws {
        var story = try AccessTests.AccessFixture()
        let link = PutLink(
            item: .item(story.file), token: AccessTests.token, role: .editor, isDisabled: false)
        _ = try story.shard.done(
            Self.save(story.file, base: 0, Self.content(Self.chunk(1))),
            .keepVersion(KeepVersion(item: .item(story.file), version: 1, isKept: true)),
            .putLink(link))
        story.shard.actor = AccessTests.byLink
        _ = try story.shard.done(Self.save(story.file, base: 1, Self.content(Self.chunk(2))))
        let delete = DeleteVersion(item: .item(story.file), version: 1)
        #expect(try story.shard.refused(.deleteVersion(delete)) == .forbidden)
        let letGo = KeepVersion(item: .item(story.file), version: 1, isKept: false)
        #expect(try story.shard.refused(.keepVersion(letGo)) == .forbidden)
        story.shard.actor = AccessTests.owner
        _ = try story.shard.done(.keepVersion(letGo), .deleteVersion(delete))
    }

    @Test func `old versions expire on time without another save`() throws {
        var limits = Limits()
        limits.versionAgeMax = 100 * Shard.second
        var shard = try Shard(limits: limits)
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        #expect(try shard.due() == nil)
        _ = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(2))))
        let replaced = shard.time
        #expect(try shard.due() == replaced + limits.versionAgeMax + 1)
        shard.time = replaced + limits.versionAgeMax
        try shard.sweep()
        #expect(try shard.versions(of: file).map(\.number) == [2, 1])
        shard.time += 1
        try shard.sweep()
        #expect(try shard.versions(of: file).map(\.number) == [2])
        #expect(try shard.areReferenced([Self.id(1)]) == [false])
        #expect(try shard.due() == nil)
        #expect(try shard.problems() == [])
    }

    @Test func `a version ages from when it was replaced, however old it is`() throws {
        var limits = Limits()
        limits.versionCount = 0
        limits.versionAge = 10 * Shard.second
        limits.versionAgeMax = 100 * Shard.second
        var shard = try Shard(limits: limits)
        let file = try #require(
            try shard.done(Self.make("a", Self.content(Self.chunk(1)))).item)
        shard.time += 1_000 * Shard.second
        _ = try shard.done(Self.save(file, base: 1, Self.content(Self.chunk(2))))
        try shard.sweep()
        #expect(try shard.versions(of: file).map(\.number) == [2, 1])
        shard.time += 11 * Shard.second
        _ = try shard.done(Self.save(file, base: 2, Self.content(Self.chunk(3))))
        #expect(try shard.versions(of: file).map(\.number) == [3, 2])
        #expect(try shard.problems() == [])
    }

    @Test func `items are deleted after thirty days in the trash`() throws {
        var shard = try Shard()
        let a = try shard.file("a")
        _ = try shard.done(.trash(TrashItem(item: .item(a))))
        shard.time += 30 * 24 * 3_600 * Shard.second
        try shard.sweep()
        #expect(try shard.names(in: WellKnownItem.trash) == ["a"])
        shard.time += Shard.second
        try shard.sweep()
        #expect(try shard.names(in: WellKnownItem.trash) == [])
        #expect(try shard.changes().last?.change.kind == .deleted)
    }
}

extension Shard {
    /// Nil if the actor may not see the chunks.
    fileprivate func chunks(of file: UInt64, version: UInt64? = nil) throws -> [UInt8]? {
        let query = ManifestQuery(item: file, version: version, page: 0)
        guard case .manifest(let answer) = try ask(.manifest(query)) else { return nil }
        return answer.chunks
    }

    /// The uploads from all pages.
    fileprivate func uploads() throws -> [UInt64] {
        var (query, uploads) = (UploadsQuery(countMax: 1), [] as [UInt64])
        repeat {
            guard case .uploads(let page) = try ask(.uploads(query)) else { return uploads }
            uploads += page.uploads.map(\.number)
            query.cursor = page.cursor
        } while query.cursor != nil
        return uploads
    }
}

extension AccessTests.AccessFixture {
    /// Creates a conflicted copy of the file with two concurrent saves.
    mutating func conflictedCopy() throws -> UInt64 {
        shard.actor = AccessTests.owner
        let saves = try (0..<2 as Range<UInt8>).map { number in
            try shard.done(
                .save(
                    SaveFile(
                        item: .item(file), baseVersion: 0,
                        content: Content(source: .small(SmallContent(data: [number]))))))
        }
        #expect(saves[1].isConflict == true)
        return try #require(saves[1].item)
    }
}
