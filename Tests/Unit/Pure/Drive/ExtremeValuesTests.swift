import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// Users choose names, sizes and the stored rows. None of them may trap or stall a shard.
@Suite struct ExtremeValuesTests {
    enum Clash: CaseIterable {
        case create, copy, rename, restore
    }

    @Test(arguments: Clash.allCases)
    func `a free name is found although every power of two is taken`(_ clash: Clash) throws {
        var shard = try Shard()
        let trashed = try shard.file("a")
        _ = try shard.done(.trash(TrashItem(item: .item(trashed))))
        let (original, other) = (try shard.file("a"), try shard.file("b"))
        for power in 0..<64 { _ = try shard.file("a (\((1 as UInt64) << power))") }
        let action: DriveOperationAction =
            switch clash {
            case .create: .make("a", in: WellKnownItem.root, .file, .rename)
            case .copy: .copy(original, to: WellKnownItem.root, nil, .rename)
            case .rename: .rename(other, "a", .rename)
            case .restore: .restore(RestoreItem(item: .item(trashed)))
            }
        #expect(try shard.done(action).name == "a (4194305)")
        #expect(try shard.problems() == [])
    }

    @Test func `a name is refused only for the moment that a user has predicted`() throws {
        var shard = try Shard()
        _ = try shard.file("a")
        for power in 0...22 { _ = try shard.file("a (\(1 << power))") }
        _ = try shard.file("a (\(1 << 22 + 1 + shard.time + 2 * Shard.second))")
        let create = DriveOperationAction.make("a", in: WellKnownItem.root, .file, .rename)
        #expect(try shard.refused(create) == .nameTaken)
        #expect(try shard.done(create).name == "a (4194305)")
    }

    @Test func `the latest possible time overflows no expiry`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        shard.time = .max - 10 * Shard.second
        _ = try shard.done(.beginUpload(BeginUpload(byteCount: 1, item: .item(file))))
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
    }

    @Test(arguments: [Limits.fileByteCountMax + 1, 1 << 63, .max])
    func `an upload that is too large is refused under any quota`(_ size: UInt64) throws {
        var shard = try Shard(byteCountMax: .max)
        let begin = BeginUpload(byteCount: size, item: .item(WellKnownItem.root))
        #expect(try shard.refused(.beginUpload(begin)) == .fileTooLarge)
    }

    @Test func `an upload of unknown size ends at the size limit of a file`() throws {
        var shard = try Shard(byteCountMax: .max)
        let begun = try shard.done(.beginUpload(BeginUpload(item: .item(WellKnownItem.root))))
        let upload = try #require(begun.upload)
        // Naming a million chunks would take too long, so the row is changed instead.
        let table = KeyRange(prefix: DriveKeys(drive: Shard.drive).table(.manifest))
        let pair = try #require(try shard.rows.pairs(in: table).first)
        var manifest = try ManifestRow(decoding: pair.value)
        manifest.byteCount = Limits.fileByteCountMax
        manifest.upload?.byteCountReserved = Limits.fileByteCountMax
        shard.rows.put(pair.key, try manifest.encoded())
        let add = AddChunks(upload: upload, page: 0, chunks: Workload.chunkIDs[0] + [1, 0, 0, 0])
        #expect(try shard.refused(.addChunks(add)) == .fileTooLarge)
    }

    @Test func `the permission checks of a transaction have a budget`() throws {
        var limits = Limits()
        limits.lookupCountMax = 2_000
        var shard = try Shard(limits: limits)
        let guest = Principal(kind: .group, number: 1)
        let folders = try (0..<10).map { try shard.folder("\($0)") }
        for folder in folders {
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(folder), principal: guest, role: .editor)))
        }
        shard.actor = Actor(user: 20, groups: (1...256).map { ActorGroup(group: $0) })
        let creates = folders.map { DriveOperationAction.make("a", in: $0) }
        #expect(try shard.apply(creates).refused?.code == .readLimit)
        for create in creates { _ = try shard.done(create) }
        // The grants of one folder are looked up once.
        #expect(try shard.apply((0..<10).map { .make("\($0)", in: folders[0]) }).refused == nil)
    }

    @Test func `a sweep isn't refused for the number of rows that it changes`() throws {
        var limits = Limits()
        limits.changedRowCountMax = 30
        var shard = try Shard(limits: limits)
        let file = try shard.file("a")
        for _ in 0..<40 {
            _ = try shard.done(.putComment(PutComment(item: .item(file), text: "t")))
        }
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        _ = try shard.done(.emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.row()?.itemCount == 0)
    }

    @Test func `the auditor accepts a deleted drive after each of its sweeps`() throws {
        var shard = try Shard()
        _ = try shard.file("a")
        _ = try shard.apply(.deleteDrive(DeleteDrive(drive: Shard.drive)))
        for _ in 0..<5 {
            _ = try shard.apply(.sweep(SweepDrives()))
            #expect(try shard.problems() == [])
        }
        #expect(try shard.due() == nil)
    }

    @Test func `unfinished uploads don't prolong the search for a known chunk`() throws {
        var limits = Limits()
        limits.searchedRowCountMax = 3
        var shard = try Shard(limits: limits)
        let chunk = Workload.chunkIDs[0]
        var upload: UInt64 = 0
        for _ in 0..<4 {
            let begun = try shard.done(.beginUpload(BeginUpload(item: .item(WellKnownItem.root))))
            upload = try #require(begun.upload)
            let add = AddChunks(upload: upload, page: 0, chunks: chunk + [1, 0, 0, 0])
            _ = try shard.done(.addChunks(add))
        }
        var create = CreateItem(
            parent: .item(WellKnownItem.root), name: "a", kind: .file, onClash: .refuse)
        create.content = Content(source: .upload(UploadReference(number: upload)))
        _ = try shard.done(.create(create))
        let answer = try shard.ask(.knownChunks(KnownChunksQuery(chunks: chunk)))
        #expect(answer == .knownChunks(KnownChunksAnswer(areKnown: [0])))
    }
}
