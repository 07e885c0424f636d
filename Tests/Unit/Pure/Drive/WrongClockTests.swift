import Drive
import DriveModel
import Schema
import Testing

@Suite struct WrongClockTests {
    private static let year = 365 * 86_400 * Shard.second

    private func changed(_ shard: Shard, since time: UInt64) throws -> [UInt64] {
        let query = ChangesQuery(after: ChangesQuery.end.after, countMax: 0, since: time)
        guard case .changes(let position) = try shard.ask(.changes(query)) else { return [] }
        return try shard.changes(after: position.sequenceSeen).map(\.change.item)
    }

    private func jump(_ shard: inout Shard) {
        shard.time += Self.year
        shard.machine = shard.machine.with(DateContext(unprovenTime: Self.year))
    }

    private func setBack(_ shard: inout Shard) throws {
        shard.time -= Self.year
        shard.machine = shard.machine.with(DateContext(offset: Self.year))
        _ = try shard.apply(.setRetention(SetRetention(drive: Shard.drive)))
        try shard.sweep()
        #expect(try shard.problems() == [])
    }

    @Test func `only a proven date empties the trash and drops deleted data`() throws {
        var shard = try Shard()
        _ = try shard.apply(.setRetention(SetRetention(drive: Shard.drive, time: Self.year / 50)))
        let files = try ["trashed", "deleted", "deleted later"].map { try shard.file($0) }
        _ = try shard.done(
            .trash(TrashItem(item: .item(files[0]))), .trash(TrashItem(item: .item(files[1]))),
            .deleteItem(DeleteItem(item: .item(files[1])))
        )
        try shard.sweep()
        let oldest = try #require(try shard.row()?.retention?.oldest)
        jump(&shard)
        _ = try shard.done(
            .trash(TrashItem(item: .item(files[2]))), .deleteItem(DeleteItem(item: .item(files[2])))
        )
        try shard.sweep()
        #expect(try shard.row()?.retention?.oldest == oldest)
        #expect(try shard.stat(files[0]) != nil)

        shard.machine = shard.machine.with(DateContext())
        try shard.sweep()
        #expect(try shard.row()?.retention?.oldest != oldest)
        #expect(try shard.stat(files[0]) == nil)
    }

    @Test func `changes and audit rows stay in order when the date is set back`() throws {
        var shard = try Shard()
        jump(&shard)
        let during = try (0..<9).map { try shard.file("during \($0)") }
        for file in during {
            _ = try shard.done(
                .grantAccess(
                    GrantAccess(
                        item: .item(file), principal: Principal(kind: .user, number: 8),
                        role: .viewer)))
        }
        let moment = shard.time - Self.year + 1
        let last = try shard.file("last")
        try setBack(&shard)
        let after = try shard.file("after")
        #expect(after > last)
        guard
            case .audit(let audit) = try shard.ask(.audit(DriveAuditQuery(countMax: 99)))
        else { throw DriveError(code: .malformed) }
        #expect(try changed(shard, since: moment) == [last, after])
        #expect(!audit.items.isEmpty && audit.items.allSatisfy { $0.row.time <= shard.time })
    }

    @Test func `changes are dated right if the clock was two hours ahead for three`() throws {
        var shard = try Shard()
        let (hour, start) = (3_600 * Shard.second, shard.time)
        shard.machine = shard.machine.with(DateContext(unprovenTime: 2 * hour))
        let files = try [0, 1, 2, 3].map { (hours: UInt64) in
            shard.time = start + (hours + 2) * hour
            return try shard.file("\(hours)")
        }
        shard.time -= 2 * hour
        shard.machine = shard.machine.with(DateContext(offset: 2 * hour))
        _ = try shard.apply(.setRetention(SetRetention(drive: Shard.drive)))
        #expect(try changed(shard, since: start + hour + hour / 2) == Array(files[2...]))
    }

    @Test func `a purge reaches what was deleted in the wrong year`() throws {
        var shard = try Shard()
        _ = try shard.apply(.setRetention(SetRetention(drive: Shard.drive, time: Self.year / 50)))
        let file = try shard.file("secret")
        jump(&shard)
        _ = try shard.done(
            .trash(TrashItem(item: .item(file))), .deleteItem(DeleteItem(item: .item(file))))
        try shard.sweep()
        try setBack(&shard)
        #expect(try shard.row()?.retention?.oldest != nil)
        _ = try shard.apply(.setRetention(SetRetention(drive: Shard.drive, purged: shard.time)))
        try shard.sweep()
        #expect(try shard.row()?.retention?.oldest == nil)
    }

    @Test func `jobs don't wait for the wrong date`() throws {
        var shard = try Shard()
        func run(_ step: JobCommandStep) throws -> Int? {
            try shard.apply(.job(JobCommand(drive: Shard.drive, kind: .maintenance, step: step)))
                .job?.jobs.count
        }
        jump(&shard)
        for subject in 1...100 as ClosedRange<UInt64> {
            _ = try run(.put(PutJob(subject: subject, delay: 0)))
        }
        try setBack(&shard)
        for _ in 0..<10 { #expect(try run(.lease(LeaseJobs(countMax: 10))) == 10) }
    }

    @Test func `locks and uploads don't last until the wrong date`() throws {
        var shard = try Shard()
        let (locked, other) = try (shard.file("locked"), shard.file("other"))
        jump(&shard)
        _ = try shard.done(
            .beginUpload(BeginUpload(byteCount: 1, item: .item(other))),
            .lock(
                LockItem(
                    item: .item(locked), token: FixedBytes { _ in 1 }, isShared: false,
                    isDeep: false, duration: .max, owner: "")))
        try setBack(&shard)
        #expect(try shard.refused(.trash(TrashItem(item: .item(locked)))) == .locked)
        #expect(try shard.row()?.byteCountReserved != 0)

        shard.time += 3 * 86_400 * Shard.second
        try shard.sweep()
        #expect(try shard.row()?.byteCountReserved == 0)
        _ = try shard.done(.trash(TrashItem(item: .item(locked))))
    }
}
