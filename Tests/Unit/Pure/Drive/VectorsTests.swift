import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct VectorsTests {
    private static let content = Content(source: .small(SmallContent(data: [65])))
    private var shard: Shard
    private let file: UInt64

    init() throws {
        shard = try Shard()
        file = try #require(try shard.done(ContentTests.make("a.txt", Self.content)).item)
        try send(.enable(EnableJobs(isEnabled: true, generation: 1)))
    }

    @discardableResult
    private mutating func send(_ step: JobCommandStep) throws -> [JobInfo] {
        try shard.apply(.job(JobCommand(drive: Shard.drive, kind: .embed, step: step))).job?.jobs
            ?? []
    }

    private mutating func lease() throws -> JobInfo? {
        try send(.lease(LeaseJobs(countMax: 1))).first
    }

    private func stored() throws -> VectorsAnswer? {
        let answer = try shard.ask(.vectors(VectorsQuery(item: file)))
        return if case .vectors(let found) = answer { found } else { nil }
    }

    private mutating func finish(_ job: JobInfo?, model: UInt64, stamp: UInt64? = nil) throws {
        let origin = VectorsOrigin(stamp: try #require(try stamp ?? stored()?.stamp), model: model)
        let set = SetVectors(item: file, vectors: VectorsRow(origin: origin, values: [1, 2]))
        var transaction = DriveTransaction(
            drive: Shard.drive, actor: shard.actor,
            operations: [DriveOperation(action: .setVectors(set))])
        transaction.job = JobLease(
            kind: .embed, subject: file, number: try #require(job?.row.lease))
        #expect(try shard.apply(transaction).refused == nil)
    }

    @Test mutating func `a new model embeds again, even if it comes while the job runs`() throws {
        try finish(lease(), model: 1)
        #expect(try lease() == nil)
        try send(.enable(EnableJobs(isEnabled: true, generation: 2)))
        let job = try lease()
        try send(.enable(EnableJobs(isEnabled: true, generation: 3)))
        try finish(job, model: 2)
        try finish(lease(), model: 3)
        #expect(try stored()?.vectors?.origin.model == 3)
        #expect(try lease() == nil)
    }

    @Test mutating func `vectors of an outdated text are ignored, and the job starts over`() throws
    {
        let (job, stamp) = (try lease(), try stored()?.stamp)
        _ = try shard.done(.move(MoveItem(item: .item(file), name: "a.html", onClash: .refuse)))
        try finish(job, model: 1, stamp: stamp)
        #expect(try stored()?.vectors == nil)
        // Queries hide outdated vectors, so only the rows show that none were stored.
        let prefix = DriveKeys(drive: Shard.drive).table(.vectors)
        #expect(try shard.rows.pairs().count { $0.key.starts(with: prefix) } == 0)
        #expect(try lease() != nil)
    }

    @Test mutating func `vectors cost no quota, and go with their version and their file`() throws {
        func rowCount() throws -> Int {
            let prefix = DriveKeys(drive: Shard.drive).table(.vectors)
            #expect(try shard.problems() == [])
            return try shard.rows.pairs().count { $0.key.starts(with: prefix) }
        }
        let used = try shard.row()?.byteCountUsed
        try finish(lease(), model: 1)
        #expect(try rowCount() == 1 && shard.row()?.byteCountUsed == used)
        _ = try shard.done(
            .save(SaveFile(item: .item(file), baseVersion: 1, content: Self.content)))
        #expect(try rowCount() == 0)
        try finish(lease(), model: 1)
        _ = try shard.done(
            .trash(TrashItem(item: .item(file))), .deleteItem(DeleteItem(item: .item(file))))
        try shard.sweep()
        #expect(try rowCount() == 0)
    }
}
