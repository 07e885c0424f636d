import Drive
import DriveModel
import Schema
import Testing

/// Who may hold how much of a drive's quota, and for how long.
@Suite struct UploadTests {
    private static let quota: UInt64 = 100_000_000
    private static let token = FixedBytes<32> { _ in 1 }
    private static let owner = Actor(user: Shard.owner)
    private static let guest = Actor(user: 0, link: ActorLink(token: token))
    private static let editor = Actor(user: 8)
    private static let hour = 3_600 * Shard.second

    private var shard: Shard
    private let inbox: UInt64

    init() throws {
        shard = try Shard(byteCountMax: Self.quota)
        inbox = try shard.folder("inbox")
        _ = try shard.done(link())
        let user = Principal(kind: .user, number: Self.editor.user)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(inbox), principal: user, role: .editor)))
    }

    private func link(byteCount: UInt64? = nil, fileCount: UInt64? = nil) -> DriveOperationAction {
        .putLink(
            PutLink(
                item: .item(inbox), token: Self.token, role: .editor, isDisabled: false,
                isUploadOnly: true, uploadByteCountMax: byteCount, uploadFileCountMax: fileCount))
    }

    private func begin(_ byteCount: UInt64?, stored: UInt64 = 0) -> DriveOperationAction {
        .beginUpload(BeginUpload(byteCount: byteCount, item: .item(inbox), byteCountStored: stored))
    }

    private func write(_ source: ContentSource) -> DriveOperationAction {
        .write(WriteFile(item: .item(inbox), name: "file", content: Content(source: source)))
    }

    /// Applies an action as the actor, and returns its upload.
    @discardableResult
    private mutating func run(_ action: DriveOperationAction, as actor: Actor) throws -> UInt64 {
        shard.actor = actor
        defer { shard.actor = Self.owner }
        return try shard.done(action).upload ?? 0
    }

    private mutating func refusal(_ action: DriveOperationAction, as actor: Actor) throws
        -> DriveErrorCode?
    {
        shard.actor = actor
        defer { shard.actor = Self.owner }
        return try shard.refused(action)
    }

    private mutating func reservedAfterSweep() throws -> UInt64? {
        try shard.sweep()
        #expect(try shard.problems() == [])
        return try shard.row()?.byteCountReserved
    }

    @Test mutating func `other users hold only the bytes that they have sent`() throws {
        for actor in [Self.guest, Self.editor] {
            let upload = try run(begin(Self.quota / 2), as: actor)
            try run(.reserveSpace(ReserveSpace(upload: upload, byteCount: 10)), as: actor)
        }
        #expect(try reservedAfterSweep() == 20)
        #expect(try refusal(begin(Self.quota), as: Self.editor) == .quotaExceeded)
    }

    @Test mutating func `an idle reservation lapses, and is renewed when the upload resumes`()
        throws
    {
        let upload = try run(begin(60_000_000, stored: 10), as: Self.owner)
        let refused = try #require(try shard.apply([begin(60_000_000)]).refused)
        #expect(refused.description.contains("unfinished uploads have reserved 60.0 MB"))
        let open = try run(begin(nil, stored: 5), as: Self.owner)
        let more = try shard.apply([
            .reserveSpace(ReserveSpace(upload: open, byteCount: Self.quota))
        ])
        #expect(more.refused?.reserved == 60_000_000)
        try run(.cancelUpload(CancelUpload(upload: open)), as: Self.owner)
        shard.time += Self.hour / 10
        #expect(try reservedAfterSweep() == 10)
        try run(.reserveSpace(ReserveSpace(upload: upload, byteCount: 0)), as: Self.owner)
        #expect(try reservedAfterSweep() == 60_000_000)
        shard.time += 25 * Self.hour
        #expect(try reservedAfterSweep() == 0)
    }

    @Test(arguments: [true, false])
    mutating func `idle uploads can't list chunks without limit`(isOwner: Bool) throws {
        let (actor, other) = isOwner ? (Self.owner, Self.editor) : (Self.editor, Self.owner)
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 11_000_000)))
        func list(_ upload: UInt64) -> DriveOperationAction {
            let chunk = ContentTests.chunk(1, byteCount: 10_000_000)
            return .addChunks(AddChunks(upload: upload, page: 0, chunks: chunk))
        }
        var uploads: [UInt64] = []
        for _ in 0..<4 {
            let upload = try run(begin(10_000_000), as: actor)
            uploads.append(try run(list(upload), as: actor))
            shard.time += Self.hour / 10
            #expect(try reservedAfterSweep() == 0)
        }
        let others = try run(begin(10_000_000), as: other)
        try run(list(others), as: other)
        try run(.cancelUpload(CancelUpload(upload: others)), as: other)
        let fifth = try run(begin(10_000_000), as: actor)
        #expect(try refusal(list(fifth), as: actor) == .tooManyUploads)
        try run(.cancelUpload(CancelUpload(upload: uploads[0])), as: actor)
        try run(list(fifth), as: actor)
    }

    @Test mutating func `an upload ends with its uploader's right`() throws {
        // The guest has more uploads than one sweep checks.
        for _ in 0..<120 { try run(begin(nil, stored: 1), as: Self.guest) }
        try run(begin(nil, stored: 1_000), as: Self.editor)
        try run(begin(10_000), as: Self.owner)
        try run(.removeLink(RemoveLink(token: Self.token)), as: Self.owner)
        #expect(try reservedAfterSweep() == 11_000)
        try run(.trash(TrashItem(item: .item(inbox))), as: Self.owner)
        #expect(try reservedAfterSweep() == 10_000)
        try run(.deleteItem(DeleteItem(item: .item(inbox))), as: Self.owner)
        #expect(try reservedAfterSweep() == 0)
    }

    @Test mutating func `a link limits bytes and files, also those of abandoned uploads`() throws {
        #expect(try refusal(begin(Self.quota / 2 + 1), as: Self.guest) == .linkByteLimit)
        try run(link(byteCount: 100, fileCount: 2), as: Self.owner)
        let abandoned = try run(begin(nil, stored: 60), as: Self.guest)
        try run(.cancelUpload(CancelUpload(upload: abandoned)), as: Self.guest)
        #expect(try refusal(begin(nil, stored: 41), as: Self.guest) == .linkByteLimit)
        let upload = try run(begin(30, stored: 30), as: Self.guest)
        let chunks = ContentTests.chunk(1, byteCount: 30)
        try run(.addChunks(AddChunks(upload: upload, page: 0, chunks: chunks)), as: Self.guest)
        try run(write(.upload(UploadReference(number: upload))), as: Self.guest)
        let data = [UInt8](repeating: 1, count: 10)
        #expect(
            try refusal(write(.small(SmallContent(data: data + [1]))), as: Self.guest)
                == .linkByteLimit)
        try run(write(.small(SmallContent(data: data))), as: Self.guest)
        #expect(
            try refusal(write(.small(SmallContent(data: []))), as: Self.guest) == .linkFileLimit)
    }

    @Test mutating func `aborting again and again stops the uploader, but not the owner`() throws {
        for _ in 0..<8 {
            let upload = try run(begin(nil, stored: Self.quota / 2), as: Self.editor)
            try run(.cancelUpload(CancelUpload(upload: upload)), as: Self.editor)
        }
        #expect(try refusal(begin(nil, stored: 1), as: Self.editor) == .tooManyAbandoned)
        try run(begin(nil, stored: 1), as: Self.owner)
        shard.time += 12 * Self.hour
        try run(begin(nil, stored: 1), as: Self.editor)
    }

    /// Distinct chunks of one length.
    private static func chunks(_ numbers: Range<Int>, byteCount: Int) -> [UInt8] {
        numbers.flatMap { number in
            (0..<36).map {
                UInt8(
                    truncatingIfNeeded: $0 < 32 ? number >> (8 * $0) : byteCount >> (8 * ($0 - 32)))
            }
        }
    }

    /// Uploads a file of 96 % of the quota, whose chunks are listed in a manifest or in its version.
    private mutating func fill(_ round: Int, as actor: Actor, isListed: Bool) throws -> UInt64 {
        let chunks = Self.chunks(8 * round..<8 * round + 8, byteCount: 12_000_000)
        let upload = try run(begin(96_000_000, stored: 96_000_000), as: actor)
        if isListed {
            try run(.cancelUpload(CancelUpload(upload: upload, isSaved: true)), as: actor)
            try run(write(.inlineChunks(ShortContent(chunks: chunks))), as: actor)
        } else {
            try run(.addChunks(AddChunks(upload: upload, page: 0, chunks: chunks)), as: actor)
            try run(write(.upload(UploadReference(number: upload))), as: actor)
        }
        return try #require(try shard.info("inbox/file")).entry.item
    }

    private mutating func purge(_ file: UInt64) throws {
        _ = try shard.done(.trash(TrashItem(item: .item(file))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.problems() == [])
    }

    @Test(arguments: [false, true])
    mutating func `uploading and deleting again and again stops the uploader`(isListed: Bool) throws
    {
        try run(link(byteCount: 10 * Self.quota), as: Self.owner)
        // The guest comes first, and leaves the owner's budget untouched.
        for actor in [Self.guest, Self.owner] {
            for round in 0..<5 { try purge(fill(round, as: actor, isListed: isListed)) }
            #expect(try refusal(begin(1), as: actor) == .tooManyAbandoned)
        }
        let refused = try #require(try shard.apply([begin(1)]).refused)
        #expect(refused.description.contains("upload again in 720 minutes"))
        shard.time += 12 * Self.hour
        try run(begin(1), as: Self.owner)
    }

    @Test(arguments: [false, true])
    mutating func `a chunk is abandoned once, with its last version`(isListed: Bool) throws {
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 3 * Self.quota)))
        let file = try fill(0, as: Self.owner, isListed: isListed)
        try purge(#require(try shard.done(.copy(file, to: inbox, "copy")).item))
        for round in [0, 1, 1] { _ = try fill(round, as: Self.owner, isListed: isListed) }
        for (version, byteCount) in [(1, nil), (2, 96_000_000)] as [(UInt64, UInt64?)] {
            _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: version)))
            try shard.sweep()
            #expect(try shard.row()?.abandonedByOwner?.byteCount == byteCount)
        }
        // Listing the chunks in another upload doesn't keep them from counting as abandoned bytes.
        let upload = try run(begin(96_000_000), as: Self.owner)
        let chunks = Self.chunks(8..<16, byteCount: 12_000_000)
        try run(.addChunks(AddChunks(upload: upload, page: 0, chunks: chunks)), as: Self.owner)
        try purge(file)
        #expect(try shard.row()?.abandonedByOwner?.byteCount == 192_000_000)
    }

    @Test mutating func `declared chunks count for a link, unless their bytes do`() throws {
        try run(link(byteCount: 10_000), as: Self.owner)
        func add(_ upload: UInt64, byteCount: Int) -> DriveOperationAction {
            let chunks = Self.chunks(0..<116, byteCount: byteCount)
            return .addChunks(AddChunks(upload: upload, page: 0, chunks: chunks))
        }
        // A hundred chunks have a fee, of 3,600 bytes. Neither cancelling nor saving refunds it.
        let cancelled = try run(add(run(begin(116), as: Self.guest), byteCount: 1), as: Self.guest)
        try run(.cancelUpload(CancelUpload(upload: cancelled)), as: Self.guest)
        let saved = try run(add(run(begin(116), as: Self.guest), byteCount: 1), as: Self.guest)
        try run(write(.upload(UploadReference(number: saved))), as: Self.guest)
        let third = try run(begin(116), as: Self.guest)
        #expect(try refusal(add(third, byteCount: 1), as: Self.guest) == .linkByteLimit)
        // A file of ordinary chunks may use all that the link has left.
        try run(link(byteCount: 7_200 + 116_000), as: Self.owner)
        let last = try run(begin(116_000), as: Self.guest)
        try run(add(last, byteCount: 1_000), as: Self.guest)
        try run(.reserveSpace(ReserveSpace(upload: last, byteCount: 116_000)), as: Self.guest)
        try run(write(.upload(UploadReference(number: last))), as: Self.guest)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `declared chunks cost quota until their upload ends`() throws {
        shard = try Shard(limits: Limits(), byteCountMax: 20_000)
        let begin = BeginUpload(byteCount: 2_048, item: .item(WellKnownItem.root))
        let upload = try run(.beginUpload(begin), as: Self.owner)
        var add = AddChunks(upload: upload, page: 0, chunks: Self.chunks(0..<1_000, byteCount: 1))
        try run(.addChunks(add), as: Self.owner)
        add.page = 1
        #expect(try refusal(.addChunks(add), as: Self.owner) == .quotaExceeded)
        shard.time += Self.hour
        #expect(try reservedAfterSweep() == 0 && shard.row()?.fees == 984 * 36)
        shard.time += 24 * Self.hour
        #expect(try reservedAfterSweep() == 0 && shard.row()?.byteCountOfMetadata == 0)
    }

    @Test mutating func `an upload with all its pages takes no further page`() throws {
        let upload = try run(begin(100), as: Self.editor)
        var add = AddChunks(upload: upload, page: 0, chunks: ContentTests.chunk(1))
        try run(.addChunks(add), as: Self.editor)
        add.page = 1
        #expect(try refusal(.addChunks(add), as: Self.editor) == .uploadTooLong)
    }
}
