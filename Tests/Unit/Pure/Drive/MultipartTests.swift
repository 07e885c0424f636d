import Drive
import DriveModel
import Schema
import Testing

/// The quota, the references and the lifetime of multipart uploads.
@Suite struct MultipartTests {
    private static let hour = 3_600 * Shard.second

    private var shard: Shard
    private let upload: UInt64

    init() throws {
        shard = try Shard(byteCountMax: 1_000)
        upload = try #require(try shard.done(Self.begin("a")).upload)
    }

    private static func begin(_ name: String, isUnique: Bool = true) -> DriveOperationAction {
        .multipart(MultipartChange(step: .begin(BeginMultipart(name: name, isUnique: isUnique))))
    }

    private static func put(_ number: UInt64, _ content: Content, in upload: UInt64)
        -> DriveOperationAction
    {
        let put = PutPart(upload: upload, number: number, content: content)
        return .multipart(MultipartChange(step: .put(put)))
    }

    private func put(_ number: UInt64, _ chunk: UInt8, _ byteCount: Int) -> DriveOperationAction {
        let content = ContentTests.content(ContentTests.chunk(chunk, byteCount: byteCount))
        return Self.put(number, content, in: upload)
    }

    private func finish(revision: UInt64, saved: UInt64) -> DriveOperationAction {
        let finish = FinishMultipart(upload: upload, revision: revision, byteCountSaved: saved)
        return .multipart(MultipartChange(step: .finish(finish)))
    }

    private func areReferenced(_ chunks: UInt8...) throws -> [Bool] {
        try shard.areReferenced(chunks.map(ContentTests.id))
    }

    @Test mutating func `a file that fills the quota is charged once`() throws {
        _ = try shard.done(put(2, 2, 400), put(1, 1, 600))
        #expect(try shard.refused(put(3, 3, 1)) == .quotaExceeded)
        let begin = BeginUpload(byteCount: 1_000, item: .item(1), multipart: upload)
        let joined = try #require(try shard.done(.beginUpload(begin)).upload)
        let chunks = ContentTests.chunk(1, byteCount: 600) + ContentTests.chunk(2, byteCount: 400)
        _ = try shard.done(.addChunks(AddChunks(upload: joined, page: 0, chunks: chunks)))
        let save = ContentTests.make("f", Content(source: .upload(UploadReference(number: joined))))
        #expect(try shard.refused(save) == .quotaExceeded)
        _ = try shard.done(finish(revision: 3, saved: 1_000), save)
        try shard.sweep()
        let row = try #require(try shard.row())
        #expect(row.byteCountUsed == 1_000 && row.byteCountReserved == 0 && row.uploadCount == 0)
        #expect(row.abandonedByOwner == nil)
        #expect(try areReferenced(1, 2) == [true, true])
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a part that is sent again replaces the first, and its quota`() throws {
        _ = try shard.done(put(1, 1, 900), put(1, 1, 900))
        #expect(try shard.row()?.abandonedByOwner == nil)
        _ = try shard.done(put(1, 2, 800))
        let row = try #require(try shard.row())
        #expect(row.byteCountReserved == 800 && row.abandonedByOwner?.byteCount == 900)
        #expect(try areReferenced(1, 2) == [false, true])
        #expect(try shard.refused(finish(revision: 3, saved: 900)) == .partsChanged)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `parts stay for a day at least, and then expire with their name`() throws {
        _ = try shard.done(put(1, 1, 100))
        shard.time += 46 * Self.hour
        try shard.sweep()
        #expect(try areReferenced(1) == [true])
        #expect(try shard.refused(Self.begin("a")) == .nameTaken)
        shard.time += 3 * Self.hour
        try shard.sweep()
        #expect(try areReferenced(1) == [false])
        #expect(try shard.row()?.byteCountReserved == 0)
        #expect(try shard.refused(put(2, 2, 100)) == .noUpload)
        _ = try shard.done(Self.begin("a"))
        #expect(try shard.problems() == [])
    }

    @Test mutating func `other users and other operations can't use a multipart upload`() throws {
        let add = AddChunks(upload: upload, page: 0, chunks: ContentTests.chunk(1))
        let content = Content(source: .upload(UploadReference(number: upload)))
        #expect(try shard.refused(.addChunks(add)) == .noUpload)
        #expect(try shard.refused(ContentTests.make("f", content)) == .noUpload)
        #expect(try shard.refused(Self.put(1, content, in: upload)) == .noUpload)
        let editor = Principal(kind: .user, number: 8)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(1), principal: editor, role: .editor)))
        shard.actor = Actor(user: 8)
        #expect(try shard.refused(put(1, 1, 100)) == .noDrive)
        #expect(try shard.refused(.cancelUpload(CancelUpload(upload: upload))) == .noUpload)
        let answer = try shard.ask(.parts(PartsQuery(name: "a", first: 0, countMax: 1)))
        #expect(answer == .refused(DriveError(code: .noUpload, value: 0)))
    }

    @Test func `an upload with the most parts ends in one command, and is swept`() throws {
        var limits = Limits()
        (limits.partCountMax, limits.changedRowCountMax) = (60, 100)
        var shard = try Shard(limits: limits)
        let upload = try #require(try shard.done(Self.begin("a")).upload)
        func put(_ number: UInt8) -> DriveOperationAction {
            Self.put(UInt64(number), ContentTests.content(ContentTests.chunk(number)), in: upload)
        }
        for number in 0..<60 as Range<UInt8> { _ = try shard.done(put(number)) }
        #expect(try shard.refused(put(60)) == .tooManyParts)
        _ = try shard.done(put(59), .cancelUpload(CancelUpload(upload: upload)))
        #expect(try shard.row()?.byteCountOfMetadata == 0)
        try shard.sweep()
        #expect(try shard.referencedChunks() == [])
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a copy onto itself changes the headers, and costs no content`() throws {
        var content = ContentTests.content(ContentTests.chunk(1, byteCount: 1_000))
        let hashes = VersionHashes(md5: FixedBytes { _ in 5 })
        content.hashes = hashes
        let file = try #require(try shard.done(ContentTests.make("f", content)).item)
        var copy = Content(source: .version(VersionReference(item: file, version: 1)))
        copy.headers = [VersionHeader(name: "x-amz-meta-mtime", value: "1")]
        _ = try shard.done(ContentTests.save(file, base: 1, copy))
        let answer = try shard.ask(.manifest(ManifestQuery(item: file, page: 0)))
        guard case .manifest(let read) = answer else { throw CancellationError() }
        #expect(read.version == 2 && read.hashes == hashes && read.headers == copy.headers)
        #expect(try shard.info("f")?.entry.hashes == hashes)
        #expect(try shard.refused(ContentTests.make("g", copy)) == .quotaExceeded)
        // A save without hashes must not leave those of other bytes in the listing.
        _ = try shard.done(ContentTests.save(file, base: 2, ContentTests.content()))
        #expect(try shard.info("f")?.entry.hashes == nil)
        #expect(try shard.problems() == [])
    }

    @Test func `a user can't copy a version that they can't download`() throws {
        var shard = try Shard()
        let inbox = try shard.folder("inbox")
        let make = ContentTests.make("f", ContentTests.content(ContentTests.chunk(1)))
        let file = try #require(try shard.done(make).item)
        _ = try shard.done(ContentTests.save(file, base: 1, ContentTests.content()))
        func grant(_ role: AccessRole, on item: UInt64) throws {
            shard.actor = Actor(user: Shard.owner)
            let user = Principal(kind: .user, number: 8)
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(item), principal: user, role: role)))
            shard.actor = Actor(user: 8)
        }
        func copy(_ version: UInt64) -> DriveOperationAction {
            let content = Content(source: .version(VersionReference(item: file, version: version)))
            return .write(WriteFile(item: .item(inbox), name: "copy", content: content))
        }
        try grant(.editor, on: inbox)
        #expect(try shard.refused(copy(2)) == .noItem)
        try grant(.viewer, on: file)
        #expect(try shard.refused(copy(1)) == .forbidden)
        _ = try shard.done(copy(2))
    }
}
