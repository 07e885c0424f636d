import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct QuotaTests {
    private static func chunks(_ names: UInt8...) -> Content {
        ContentTests.content(names.flatMap { ContentTests.chunk($0) })
    }

    private static func small(_ byte: UInt8) -> Content {
        Content(source: .small(SmallContent(data: [UInt8](repeating: byte, count: 50))))
    }

    @Test func `a version costs its new bytes, and its deletion frees what no other needs`() throws
    {
        var shard = try Shard()
        let file = try #require(try shard.done(ContentTests.make("a", Self.chunks(1, 2, 3))).item)
        let saves: [(Content, used: UInt64)] = [
            (Self.chunks(1, 2, 3), 300), (Self.chunks(1, 4, 3), 400), (Self.chunks(5, 5), 600),
            (Self.chunks(2, 4), 600), (Self.small(1), 650), (Self.small(2), 700),
            (Self.small(1), 700),
        ]
        for (base, (content, used)) in zip(UInt64(1)..., saves) {
            _ = try shard.done(ContentTests.save(file, base: base, content))
            #expect(try shard.row()?.byteCountUsed == used, "version \(base + 1)")
        }
        let deletions: [(UInt64, used: UInt64)] = [
            (1, 700), (4, 500), (2, 500), (3, 300), (6, 300), (5, 100), (7, 50),
        ]
        for (version, used) in deletions {
            _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: version)))
            #expect(try shard.row()?.byteCountUsed == used, "without version \(version)")
            #expect(try shard.problems() == [])
        }
        // Another file never shares bytes, so its charge reveals nothing about this one.
        _ = try shard.done(ContentTests.make("b", Self.small(1)))
        #expect(try shard.row()?.byteCountUsed == 100)
    }

    @Test func `versions that expire on both sides of a kept one pass their charge on`() throws {
        var limits = Limits()
        (limits.comparedVersionCount, limits.versionAgeMax) = (1, 100 * Shard.second)
        var shard = try Shard(limits: limits)
        let file = try #require(try shard.done(ContentTests.make("a", Self.chunks(1))).item)
        for (base, chunk) in zip(UInt64(1)..., [2, 3, 3] as [UInt8]) {
            _ = try shard.done(ContentTests.save(file, base: base, Self.chunks(chunk)))
        }
        _ = try shard.done(.keepVersion(KeepVersion(item: .item(file), version: 2, isKept: true)))
        shard.time += 101 * Shard.second
        try shard.sweep()
        #expect(try shard.versions(of: file).map(\.number) == [4, 2])
        #expect(try shard.row()?.byteCountUsed == 200)
        #expect(try shard.problems() == [])
    }

    @Test func `a full drive saves known content, refuses new content, and deletes`() throws {
        var shard = try Shard()
        let chunks = ContentTests.chunk(1, byteCount: 50_000)
        let file = try #require(
            try shard.done(ContentTests.make("a", ContentTests.content(chunks))).item)
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 50_000)))
        func upload(_ chunks: [UInt8]) throws -> DriveOperationAction {
            let begin = BeginUpload(
                byteCount: 50_000, item: .item(file), draft: FileDraft(), declaresChunks: true)
            let number = try #require(try shard.done(.beginUpload(begin)).upload)
            _ = try shard.done(.addChunks(AddChunks(upload: number, page: 0, chunks: chunks)))
            let content = Content(source: .upload(UploadReference(number: number)))
            return .write(WriteFile(item: .item(file), content: content))
        }
        let (known, new) = (
            try upload(chunks), try upload(ContentTests.chunk(2, byteCount: 50_000))
        )
        #expect(try shard.done(known).version == 2)
        #expect(try shard.refused(new) == .quotaExceeded)
        #expect(try shard.row()?.byteCountUsed == 50_000)

        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 0)))
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 1)))
        _ = try shard.done(.trash(TrashItem(item: .item(file))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        let row = try #require(try shard.row())
        #expect(row.byteCountUsed == 0 && row.byteCountOfMetadata == 0)
    }

    @Test func `the comparison stops at its limit of chunks, also after a deletion`() throws {
        var limits = Limits()
        limits.comparedChunkCount = 2
        var shard = try Shard(limits: limits)
        let file = try #require(try shard.done(ContentTests.make("a", Self.chunks(1, 1))).item)
        let saves = [Self.chunks(2, 3), Self.chunks(1, 1, 1, 2), Self.chunks(1, 4)]
        for (base, content) in zip(UInt64(1)..., saves) {
            _ = try shard.done(ContentTests.save(file, base: base, content))
        }
        #expect(try shard.row()?.byteCountUsed == 800 && shard.problems() == [])
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 2)))
        #expect(try shard.row()?.byteCountUsed == 500 && shard.problems() == [])
    }

    @Test func `metadata costs quota`() throws {
        var shard = try Shard(limits: Limits(), byteCountMax: 20_000)
        let folder = try shard.folder("a")
        for number in 0..<30 { _ = try shard.file("\(number)", in: folder) }
        let copy = DriveOperationAction.copy(
            CopyItem(item: .item(folder), parent: .item(WellKnownItem.root), onClash: .rename))
        _ = try shard.done(copy)
        #expect(try shard.refused(copy) == .quotaExceeded)

        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 0)))
        let item = ItemReference.item(folder)
        let link = PutLink(
            item: item, token: FixedBytes { _ in 1 }, role: .viewer, isDisabled: false)
        for action in [
            .make("b"), .putComment(PutComment(item: item, text: "text")), .putLink(link),
            .setDetails(SetDetails(item: item, description: "text")),
            .grantAccess(GrantAccess(item: item, principal: AccessTests.ann, role: .viewer)),
            .beginUpload(BeginUpload(item: item)),
        ] as [DriveOperationAction] {
            #expect(try shard.refused(action) == .quotaExceeded, "\(action)")
        }
    }
}
