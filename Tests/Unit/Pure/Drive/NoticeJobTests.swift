import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct NoticeJobTests {
    private static let minute = 60 * Shard.second

    @Test func `notifications share one digest job, and each has a push job`() throws {
        var shard = try Shard()
        try shard.enable(.mail, .push)
        try shard.add(.shared, .commented, .security)
        #expect(try shard.leaseAll(.mail).map(\.subject) == [MailSubject.digest, 3])
        #expect(try shard.leaseAll(.push).map(\.subject) == [1, 2, 3])
        #expect(try shard.problems() == [])
    }

    @Test func `one sender's flood displaces nothing, and causes five push messages`() throws {
        var limits = Limits()
        limits.noticeCountMax = 25
        var shard = try Shard(limits: limits)
        try shard.enable(.push)
        for user in [21] + Array(repeating: 20, count: 30) + [21] as [UInt64] {
            try shard.change(.add(NoticeRow(kind: .shared, time: 0, user: user)))
        }
        #expect(try shard.notices().notices.first?.sequence == 1 && shard.notices().last == 22)
        #expect(try shard.leaseAll(.push).map(\.subject) == [1, 2, 3, 4, 5, 6, 22])
        _ = try shard.done(.seeNotices(SeeNotices(last: 22)))
        try shard.change(.add(NoticeRow(kind: .shared, time: 0, user: 20)))
        #expect(try shard.notices().last == 23)
    }

    @Test func `a muted kind gets no job, but security mail can't be muted`() throws {
        var shard = try Shard()
        try shard.enable(.mail, .push)
        try shard.change(.mute(MuteNotices(mail: .max)))
        try shard.change(.mute(MuteNotices(push: NoticeKind.security.bit)))
        try shard.add(.shared, .security)
        #expect(try shard.leaseAll(.mail).map(\.subject) == [2])
        #expect(try shard.leaseAll(.push).map(\.subject) == [1])
        shard.actor = Actor(user: 20)
        let forged = ChangeNotices(step: .add(NoticeRow(kind: .security, time: 0)))
        #expect(try shard.refused(.changeNotices(forged)) == .noDrive)
    }

    @Test func `a notification that arrives while a digest is being sent gets the next one`() throws
    {
        var shard = try Shard()
        try shard.enable(.mail)
        try shard.add(.shared)
        let first = try #require(try shard.leaseAll(.mail).first)
        try shard.add(.commented)
        try shard.finish(first, upTo: 1)
        let second = try #require(try shard.leaseAll(.mail).first)
        try shard.finish(second, upTo: 2)
        #expect(try shard.row()?.jobQueues.map(\.count) == [0])
        #expect(try shard.problems() == [])
    }

    @Test func `a flood of security notifications gets ten mails an hour, and a digest`() throws {
        var shard = try Shard()
        try shard.enable(.mail)
        for _ in 0..<12 { try shard.add(.security) }
        #expect(try shard.leaseAll(.mail).map(\.subject).sorted() == Array(0...10))
        #expect(
            NoticeDigest(try shard.notices(), delay: Self.minute, interval: 0).notices.count == 2)
        shard.time += 61 * Self.minute
        try shard.add(.security)
        #expect(try shard.notices().notices.last?.row.hasOwnMail == true)
    }

    @Test func `enabling mail sends recent notifications, and no old ones`() throws {
        var shard = try Shard()
        try shard.add(.security, .shared)
        shard.time += 11 * Self.minute
        try shard.add(.security, .commented)
        try shard.enable(.mail)
        #expect(try shard.leaseAll(.mail).map(\.subject).sorted() == [MailSubject.digest, 3])
        #expect(try shard.notices().mailed == 2)
        #expect(try shard.problems() == [])
    }

    @Test func `a digest waits for its delay and its interval, and takes what came until then`() {
        let rows: [(NoticeKind, UInt64)] = [
            (.shared, 0), (.quota, 1), (.shared, 10), (.commented, 15), (.conflict, 16),
        ]
        var page = NoticesAnswer(
            notices: rows.enumerated().map {
                Notice(sequence: UInt64($0 + 1), row: NoticeRow(kind: $1.0, time: $1.1))
            }, seen: 1, last: 5, muted: MutedNotices(mail: NoticeKind.quota.bit, push: 0))
        var digest = NoticeDigest(page, delay: 5, interval: 15)
        #expect(digest.notices.map(\.kind) == [.shared, .commented])
        #expect(digest.due == 15 && digest.last == 4)
        page.digestTime = 9
        digest = NoticeDigest(page, delay: 5, interval: 15)
        #expect(digest.notices.count == 3 && digest.due == 24 && digest.last == 5)
        page.seen = 5
        digest = NoticeDigest(page, delay: 5, interval: 15)
        #expect(digest.notices.isEmpty && digest.last == 5)
    }

    @Test func `a guest's uploads notify once per folder, and of ten folders at most`() throws {
        var shard = try Shard()
        let top = try shard.folder("top")
        let folders = try (0..<12).map { try shard.folder("\($0)", in: top) }
        let token = FixedBytes<32> { _ in 1 }
        _ = try shard.done(
            .putLink(PutLink(item: .item(top), token: token, role: .editor, isDisabled: false)))
        func upload(_ name: String, into folders: [UInt64]) throws -> [UInt64?] {
            shard.actor = Actor(user: 0, link: ActorLink(token: token))
            for folder in folders { _ = try shard.file(name, in: folder) }
            shard.actor = Actor(user: Shard.owner)
            return try shard.notices().notices.map(\.row.item)
        }
        #expect(try upload("b", into: [top]) == [top])
        #expect(try upload("c", into: [top] + folders) == [top] + folders[..<9])
        _ = try shard.done(.seeNotices(SeeNotices(last: 10)))
        #expect(try upload("d", into: [top]).count == 11)
    }
}

extension Shard {
    fileprivate mutating func enable(_ kinds: JobKind...) throws {
        for kind in kinds {
            let step = JobCommandStep.enable(EnableJobs(isEnabled: true))
            _ = try apply(.job(JobCommand(drive: Self.drive, kind: kind, step: step)))
        }
    }

    fileprivate mutating func change(_ step: ChangeNoticesStep) throws {
        _ = try done(.changeNotices(ChangeNotices(step: step)))
    }

    fileprivate mutating func add(_ kinds: NoticeKind...) throws {
        for kind in kinds { try change(.add(NoticeRow(kind: kind, time: 0))) }
    }

    fileprivate mutating func leaseAll(_ kind: JobKind) throws -> [JobInfo] {
        let step = JobCommandStep.lease(LeaseJobs(countMax: 64))
        return try apply(.job(JobCommand(drive: Self.drive, kind: kind, step: step))).job?.jobs
            ?? []
    }

    fileprivate mutating func finish(_ job: JobInfo, upTo last: UInt64) throws {
        let step = ChangeNoticesStep.finishDigest(FinishDigest(last: last, isSent: true))
        var transaction = DriveTransaction(
            drive: Self.drive, actor: actor,
            operations: [DriveOperation(action: .changeNotices(ChangeNotices(step: step)))])
        transaction.job = JobLease(kind: .mail, subject: job.subject, number: job.row.lease ?? 0)
        #expect(try apply(transaction).refused == nil)
    }
}
