import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct JobTests {
    private static let second = Shard.second

    @Test func `a save makes a job only where its kind is enabled, and older files get theirs`()
        throws
    {
        var limits = Limits()
        (limits.jobs.backfillItemCount, limits.jobs.backfillJobCount) = (4, 2)
        var shard = try Shard(limits: limits)
        let old = try (0..<9).map { try shard.image("\($0).png") }
        _ = try shard.file("empty")
        #expect(try shard.row()?.jobQueues == [])
        try shard.enable()
        let new = try shard.image("new.png")
        #expect(try shard.drain().sorted() == old + [new])
        #expect(try shard.dueDrives() == [])
        #expect(try shard.problems() == [])
    }

    @Test func `only the latest lease stores a result, and only once`() throws {
        var shard = try Shard.withJobs()
        let file = try shard.image("a.png")
        let first = try #require(try shard.lease())
        #expect(try shard.lease() == nil)
        shard.time += 301 * Self.second
        #expect(try shard.lease() == nil)  // The lapse counts as a failure, which delays the job.
        shard.time += 13 * Self.second
        let second = try #require(try shard.lease())
        let changes = try shard.changes()
        #expect(try shard.finish(first) == .leaseLost)
        shard.actor = Actor(user: 8)
        #expect(try shard.finish(second) == .forbidden)
        shard.actor = Actor(user: Shard.owner)
        #expect(try shard.finish(second) == nil)
        #expect(try shard.finish(second) == .leaseLost)
        #expect(try shard.stat(file)?.info.entry.blurHash == "blur")
        #expect(try shard.changes() == changes)
        #expect(try shard.problems() == [])
    }

    @Test func `a new version ends the lease, and a renewal extends it`() throws {
        var shard = try Shard.withJobs()
        let file = try shard.image("a.png")
        let old = try #require(try shard.lease())
        _ = try shard.done(.save(SaveFile(item: .item(file), baseVersion: 1, content: .pixel)))
        #expect(try shard.finish(old) == .leaseLost)
        let new = try #require(try shard.lease())
        #expect(new.row.version == 2)
        for _ in 0..<3 {
            shard.time += 200 * Self.second
            #expect(try shard.lease() == nil)
            #expect(try shard.send(.renew(RenewJob(lease: new.lease))).refused == nil)
        }
        #expect(try shard.finish(new) == nil)
    }

    @Test func `failures wait twice as long each time, and the eighth makes the job dead`() throws {
        var shard = try Shard.withJobs()
        let file = try shard.image("a.png")
        for attempt in 0..<8 {
            let released = try #require(try shard.lease())
            try shard.send(.release(ReleaseJob(lease: released.lease, delay: 0)))
            let job = try #require(try shard.lease())
            #expect(job.row.attemptCount == attempt)
            try shard.send(.fail(FailJob(lease: job.lease, error: "broken")))
            let delay = (10 * Self.second) << attempt
            shard.time += delay - 1
            #expect(try shard.lease() == nil)
            shard.time += delay / 4 + 1
        }
        shard.time += 1_000_000 * Self.second
        #expect(try shard.lease() == nil)
        let dead = try shard.jobs(.dead(DeadJobsQuery(drive: Shard.drive, kind: .thumbnail))).dead
        #expect(dead.map(\.subject) == [file] && dead.first?.row.error == "broken")
        #expect(try shard.problems() == [])
        var dropping = try Shard(opening: nil)
        let store = MemoryStore(on: InMemoryDisk())
        try shard.rows.copy(to: store)
        dropping.rows = PendingWrites(on: store)
        dropping.time = shard.time
        #expect(try dropping.send(.drop(DropJobs())).job?.count == 1)
        #expect(try dropping.dueDrives() == [])
        #expect(try shard.send(.retry(RetryJobs())).job?.count == 1)
        #expect(try shard.drain() == [file])
    }

    @Test func `a full queue refuses no save, and loses no file`() throws {
        var limits = Limits()
        limits.jobs.countMax = 2
        var shard = try Shard(limits: limits)
        try shard.enable()
        let files = try (0..<7).map { try shard.image("\($0).png") }
        #expect(try shard.row()?.jobQueues.first?.count == 2)
        #expect(try shard.send(.put(PutJob(subject: 0, delay: 0))).refused?.code == .tooManyJobs)
        #expect(try shard.drain() == files)
    }

    @Test func `jobs go with their files and their drive, but stay in the trash`() throws {
        var shard = try Shard.withJobs()
        let (trashed, deleted) = (try shard.image("a.png"), try shard.image("b.png"))
        for file in [trashed, deleted] { _ = try shard.done(.trash(TrashItem(item: .item(file)))) }
        _ = try shard.done(.deleteItem(DeleteItem(item: .item(deleted))))
        try shard.sweep()
        #expect(try shard.problems() == [])
        #expect(try shard.drain() == [trashed])
        _ = try shard.image("c.png")
        _ = try shard.apply(.deleteDrive(DeleteDrive(drive: Shard.drive)))
        #expect(try shard.problems() == [])
        try shard.sweep()
        #expect(try ConsistencyChecker.drives(in: shard.rows) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `the jobs of a disabled kind are dropped`() throws {
        var shard = try Shard.withJobs()
        _ = try shard.image("a.png")
        try shard.send(.enable(EnableJobs(isEnabled: false)))
        #expect(try shard.lease() == nil)
        #expect(try shard.row()?.jobQueues == [])
        #expect(try shard.problems() == [])
    }

    @Test func `a schedule runs once after an outage, and keeps its times`() throws {
        var shard = try Shard()
        let (start, period) = (shard.time, 100 * Self.second)
        let put = PutJob(subject: 5, delay: period, interval: period)
        try shard.send(.put(put))
        shard.time += 50 * Self.second
        try shard.send(.put(put))
        #expect(try shard.row()?.jobQueues.first?.due == start + period)
        shard.time += 10 * period
        let job = try #require(try shard.lease())
        #expect(try shard.finish(job) == nil)
        #expect(try shard.lease() == nil)
        #expect(try shard.row()?.jobQueues.first?.due == start + 11 * period)
    }

    @Test func `drives take turns`() throws {
        var shard = try Shard()
        let other = Shard.drive + 1
        _ = try shard.create(CreateDrive(drive: other, owner: 8, byteCountMax: 0))
        for drive in [Shard.drive, other] {
            for subject in 0..<3 as Range<UInt64> {
                shard.time += 1
                try shard.send(.put(PutJob(subject: subject, delay: 0)), to: drive)
            }
        }
        for expected in [Shard.drive, other, Shard.drive, other] {
            shard.time += 1
            #expect(try shard.dueDrives().first == expected)
            try shard.send(.lease(LeaseJobs(countMax: 1)), to: expected)
        }
        let all = try shard.jobs(.drives(JobDrivesQuery(first: 0, countMax: .max)))
        #expect(all.drives.map(\.owner) == [Shard.owner, 8] && all.next == nil)
    }

    @Test func `extreme values trap nothing`() throws {
        var shard = try Shard.withJobs()
        for time in [shard.time, .max] {
            shard.time = time
            for value in [0, 1, UInt64.max] {
                try shard.send(.put(PutJob(subject: value, delay: value, interval: value)))
                try shard.send(.put(PutJob(subject: 9, delay: 0, interval: value)))
                for job in try shard.send(.lease(LeaseJobs(countMax: .max))).job?.jobs ?? [] {
                    try shard.send(.release(ReleaseJob(lease: job.lease, delay: value)))
                }
                try shard.send(.retry(RetryJobs(subject: value)))
                _ = try shard.jobs(.drives(JobDrivesQuery(first: value, countMax: 0)))
                _ = try shard.jobs(
                    .dead(DeadJobsQuery(drive: Shard.drive, kind: .ocr, after: value)))
                _ = try shard.jobs(
                    .queues(JobQueuesQuery(kind: .thumbnail, countMax: 0, cursor: [255])))
            }
            #expect(try shard.problems() == [])
        }
    }
}

extension Content {
    fileprivate static let pixel = Content(source: .small(SmallContent(data: [1])))
}

extension JobInfo {
    fileprivate var lease: JobLease {
        JobLease(kind: .thumbnail, subject: subject, number: row.lease ?? 0)
    }
}

extension Shard {
    fileprivate static func withJobs() throws -> Shard {
        var shard = try Shard()
        try shard.enable()
        return shard
    }

    fileprivate mutating func enable() throws { try send(.enable(EnableJobs(isEnabled: true))) }

    fileprivate mutating func image(_ name: String) throws -> UInt64 {
        let create = CreateItem(
            parent: .item(WellKnownItem.root), name: name, kind: .file, onClash: .refuse,
            type: "image/png", content: .pixel)
        return try #require(try done(.create(create)).item)
    }

    @discardableResult
    fileprivate mutating func send(_ step: JobCommandStep, to drive: UInt64 = Shard.drive) throws
        -> DriveAnswer
    {
        try apply(.job(JobCommand(drive: drive, kind: .thumbnail, step: step)))
    }

    fileprivate mutating func lease() throws -> JobInfo? {
        try send(.lease(LeaseJobs(countMax: 1))).job?.jobs.first
    }

    fileprivate mutating func finish(_ job: JobInfo) throws -> DriveErrorCode? {
        var transaction = DriveTransaction(drive: Self.drive, actor: actor)
        transaction.job = job.lease
        if let version = job.row.version {
            let set = SetBlurHash(item: .item(job.subject), version: version, blurHash: "blur")
            transaction.operations = [DriveOperation(action: .setBlurHash(set))]
        }
        return try apply(transaction).refused?.code
    }

    /// Runs jobs until the drive has no more work, and returns their subjects.
    fileprivate mutating func drain() throws -> [UInt64] {
        var subjects: [UInt64] = []
        for _ in 0..<100 where try !dueDrives().isEmpty {
            guard let job = try lease() else { continue }
            #expect(try finish(job) == nil)
            subjects.append(job.subject)
        }
        return subjects
    }

    fileprivate func dueDrives() throws -> [UInt64] {
        try jobs(.queues(JobQueuesQuery(kind: .thumbnail, countMax: 10))).drives.map(\.drive)
    }

    fileprivate func jobs(_ question: JobsQueryQuestion) throws -> JobsAnswer {
        let answer = try machine.answer(
            ShardQuery(question: .jobs(JobsQuery(question: question))), from: rows)
        guard case .jobs(let found) = answer else {
            Issue.record("\(answer)")
            return JobsAnswer()
        }
        return found
    }
}
