import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct ScanTests {
    private static let editor: UInt64 = 8
    private var shard: Shard
    private let folder: UInt64

    init() throws {
        shard = try Shard()
        folder = try shard.folder("shared")
        let editor = Principal(kind: .user, number: Self.editor)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(folder), principal: editor, role: .editor)))
    }

    private static func content(_ chunk: UInt8, byteCount: Int = 100) -> Content {
        ContentTests.content(ContentTests.chunk(chunk, byteCount: byteCount))
    }

    /// Creates a file with one version for each chunk.
    private mutating func upload(_ name: String, _ chunks: UInt8..., byteCount: Int = 100) throws
        -> UInt64
    {
        var file: UInt64?
        for chunk in chunks {
            let content = Self.content(chunk, byteCount: byteCount)
            file = try shard.done(
                .write(WriteFile(item: .item(folder), name: name, content: content))
            ).item
        }
        return try #require(file)
    }

    private func refusal(of file: UInt64, version: UInt64? = nil) throws -> DriveErrorCode? {
        let answer = try shard.ask(.manifest(ManifestQuery(item: file, version: version, page: 0)))
        return if case .refused(let error) = answer { error.code } else { nil }
    }

    private static func verdict(_ state: ScanState, _ file: UInt64, _ version: UInt64) -> SetScan {
        SetScan(
            item: file, verdicts: [ScanVerdict(version: version, scan: VersionScan(state: state))])
    }

    @discardableResult
    private mutating func store(_ set: SetScan, finishing job: JobInfo? = nil) throws
        -> DriveErrorCode?
    {
        var transaction = DriveTransaction(
            drive: Shard.drive, actor: Actor(user: Shard.owner, ignoresScan: true),
            operations: [DriveOperation(action: .setScan(set))])
        transaction.job = job.map {
            JobLease(kind: .scan, subject: $0.subject, number: $0.row.lease ?? 0)
        }
        return try shard.apply(transaction).refused?.code
    }

    @discardableResult
    private mutating func send(_ step: JobCommandStep) throws -> DriveAnswer {
        try shard.apply(.job(JobCommand(drive: Shard.drive, kind: .scan, step: step)))
    }

    private mutating func lease() throws -> JobInfo? {
        try send(.lease(LeaseJobs(countMax: 1))).job?.jobs.first
    }

    private mutating func review(_ action: QuarantineAction, _ file: UInt64, _ version: UInt64)
        throws
        -> DriveErrorCode?
    {
        let review = ReviewVersion(action: action, item: file, version: version, administrator: 1)
        return try send(.review(review)).refused?.code
    }

    private func knows(_ chunk: UInt8) throws -> Bool {
        let answer = try shard.ask(.knownChunks(KnownChunksQuery(chunks: ContentTests.id(chunk))))
        return answer == .knownChunks(KnownChunksAnswer(areKnown: [1]))
    }

    @Test mutating func `a new version is held for all but its uploader, in a drive without jobs`()
        throws
    {
        let old = try upload("old", 1)
        let policy = ScanPolicy(heldSince: shard.time + 1, byteCountMax: 1_000)
        shard.actor = Actor(user: Self.editor, scan: policy)
        let (new, large) = (try upload("new", 2), try upload("large", 3, byteCount: 1_001))
        #expect(try refusal(of: new) == nil)

        shard.actor = Actor(user: Shard.owner, scan: policy)
        #expect(try [old, new, large].map { try refusal(of: $0) } == [nil, .scanPending, nil])
        #expect(
            try [new, large].map { try shard.stat($0)?.info.entry.scan } == [.pending, .notScanned])
        #expect(try shard.refused(.copy(new, to: WellKnownItem.root)) == .scanPending)
        #expect(try knows(1) && !knows(2))
        shard.actor.scan?.heldSince = nil
        #expect(try refusal(of: new) == nil)

        shard.actor.scan = policy
        try store(Self.verdict(.clean, new, 1))
        let copy = try #require(try shard.done(.copy(new, to: folder, "copy")).item)
        shard.actor.user = Self.editor
        #expect(try refusal(of: copy) == nil)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `nobody reads an infected version, or makes another one from it`() throws {
        let (file, other) = (try upload("a", 1, 2), try upload("b", 3))
        #expect(try shard.refused(.setScan(Self.verdict(.clean, file, 2))) == .forbidden)
        try store(Self.verdict(.infected, file, 2))
        try store(Self.verdict(.clean, file, 2))
        #expect(try refusal(of: file) == .infected)
        #expect(try refusal(of: file, version: 1) == nil)
        #expect(try knows(1) && !knows(2))

        let version = Content(source: .version(VersionReference(item: file, version: 2)))
        let place = PlaceItem(
            item: .item(file), target: .item(other), isCopy: false, isShallow: false, epoch: 0)
        for action in [
            .copy(file, to: WellKnownItem.root), .copy(folder, to: WellKnownItem.root, "all"),
            .place(place), ContentTests.make("c", version),
        ] {
            #expect(try shard.refused(action) == .infected)
        }
        _ = try upload("a", 4)
        #expect(try refusal(of: file) == nil)
        let restore = RestoreVersion(item: .item(file), version: 2)
        #expect(try shard.refused(.restoreVersion(restore)) == .infected)
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 2)))
        #expect(try shard.row()?.infectedCount == nil)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a file has a job until all its versions are scanned`() throws {
        try send(.enable(EnableJobs(isEnabled: true)))
        let file = try upload("a", 1, 2)
        let first = try #require(try lease())
        #expect(try store(Self.verdict(.clean, file, 2), finishing: first) == nil)
        var last = Self.verdict(.clean, file, 1)
        last.through = 2
        let second = try #require(try lease())
        #expect(try store(last, finishing: second) == nil)
        _ = try shard.done(.copy(file, to: folder, "copy"))
        #expect(try lease() == nil)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a rescan keeps a version blocked until it is found clean`() throws {
        try send(.enable(EnableJobs(isEnabled: true)))
        let file = try upload("a", 1)
        for (state, expected) in [
            (ScanState.infected, DriveErrorCode.infected), (.notScanned, .infected), (.clean, nil),
        ] as [(ScanState, DriveErrorCode?)] {
            let job = try #require(try lease())
            var set = Self.verdict(state, file, 1)
            set.through = 1
            #expect(try store(set, finishing: job) == nil)
            #expect(try lease() == nil)
            #expect(try review(.rescan, file, 1) == nil)
            #expect(try refusal(of: file) == expected)
        }
        #expect(try shard.problems() == [])
    }

    @Test mutating func `deleting an infected version loses no other version`() throws {
        let (file, single) = (try upload("a", 1, 2, 3), try upload("b", 4))
        for (item, version) in [(file, 2), (file, 3), (single, 1)] as [(UInt64, UInt64)] {
            try store(Self.verdict(.infected, item, version))
        }
        #expect(try review(.delete, file, 1) == .notInfected)
        #expect(try review(.delete, file, 3) == nil)
        let versions = try shard.versions(of: file)
        #expect(versions.map(\.number) == [4, 2, 1])
        #expect(versions[0].version.chunks == ContentTests.chunk(1))
        #expect(try review(.release, file, 2) == nil)
        #expect(try refusal(of: file, version: 2) == nil)
        #expect(try review(.delete, single, 1) == nil)
        try shard.sweep()
        #expect(try shard.names(in: folder) == ["a"])
        #expect(try shard.row()?.infectedCount == nil)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `reports from other drives are neither repeated nor unbounded`() throws {
        for item in [1, 1] + Array(1...30) as [UInt64] {
            let notice = NoticeRow(kind: .infected, time: 0, drive: 9, item: item)
            _ = try shard.done(.changeNotices(ChangeNotices(step: .add(notice))))
        }
        guard
            case .notices(let page) = try shard.ask(.notices(NoticesQuery(after: 0, countMax: 99)))
        else { throw DriveError(code: .malformed) }
        #expect(page.notices.compactMap(\.row.item) == Array(1...20))
    }

    @Test mutating func `a flood of infected uploads can't displace other notifications`() throws {
        for number in 0..<25 {
            let file = try upload("\(number)", 1)
            try store(Self.verdict(.infected, file, 1))
            #expect(try refusal(of: file) == .infected)
        }
        guard
            case .notices(let page) = try shard.ask(.notices(NoticesQuery(after: 0, countMax: 99)))
        else { throw DriveError(code: .malformed) }
        #expect(page.notices.count == 20)
    }
}
