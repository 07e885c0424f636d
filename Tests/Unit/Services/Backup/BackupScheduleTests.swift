import Backup
import Schema
import Testing

/// The rules of scheduled backups. Times are in seconds, to keep the numbers short.
@Suite struct BackupScheduleTests {
    private static let policy = BackupPolicy(
        interval: 60, fullInterval: 3600, verifyInterval: 86_400, grace: 900, leaseTime: 60,
        keepLast: 24, keepHourly: 48, keepDaily: 30, keepMonthly: 0)
    private static let start: UInt64 = 1_000_000

    private static func timetable() -> BackupTimetable {
        let row = BackupScheduleRow(
            destination: BackupDestination(location: "/b", isEncrypted: false, secrets: []),
            revision: 1, since: start, sequence: 0, history: BackupHistory(), backupRequest: 0,
            verificationRequest: 0)
        return BackupTimetable(BackupScheduleAnswer(row: row, policy: policy))
    }

    /// A timetable after a full backup and its verification.
    private static func running() -> BackupTimetable {
        var table = timetable()
        table.backedUp("first", .full, lostCount: 0, from: start, to: start + 1)
        table.verified("first", at: start + 2)
        return table
    }

    private static func state(_ table: BackupTimetable, after time: UInt64) -> BackupHealth.State {
        BackupHealth(table.schedule, at: start + time).state
    }

    @Test func `a day has a backup each minute, a full one each hour, and one verification`() {
        var table = Self.timetable()
        #expect(Self.state(table, after: 0) == .starting)
        var (kinds, verifiedCount): ([BackupTimetable.Kind], Int) = ([], 0)
        for now in stride(from: Self.start, to: Self.start + 86_400, by: 20) {
            if let name = table.verificationDue(at: now) {
                table.verified(name, at: now)
                verifiedCount += 1
            }
            guard let kind = table.backupDue(at: now) else { continue }
            table.backedUp("\(now)", kind, lostCount: 0, from: now, to: now + 5)
            kinds.append(kind)
        }
        #expect(kinds.count == 1440 && kinds.count { $0 == .full } == 24 && kinds[0] == .full)
        #expect(verifiedCount == 1 && Self.state(table, after: 86_400) == .healthy)
    }

    @Test func `a failure is retried after an interval, and backups become overdue`() {
        var table = Self.running()
        table.backupFailed("down", from: Self.start + 60, to: Self.start + 61)
        #expect(table.backupDue(at: Self.start + 119) == nil)
        #expect(table.backupDue(at: Self.start + 120) == .logOnly)
        #expect(table.verificationDue(at: Self.start + 100_000) == nil && !table.mayPrune)
        #expect(Self.state(table, after: 961) == .failing)
        #expect(Self.state(table, after: 962) == .overdue)
        #expect(Self.state(Self.timetable(), after: 961) == .overdue)
        table.backedUp("next", .logOnly, lostCount: 0, from: Self.start + 999, to: Self.start + 999)
        #expect(Self.state(table, after: 1000) == .healthy && table.mayPrune)
    }

    @Test func `after chunks were missed, only a whole full backup counts as good`() {
        var table = Self.running()
        table.backedUp("a", .logOnly, lostCount: 2, from: Self.start + 60, to: Self.start + 61)
        table.backedUp("b", .logOnly, lostCount: 0, from: Self.start + 120, to: Self.start + 121)
        #expect(table.history.backup?.text == "first" && !table.mayPrune)
        #expect(table.backupDue(at: Self.start + 180) == .logOnly)
        #expect(table.backupDue(at: Self.start + 600) == .full)
        table.backedUp("c", .full, lostCount: 1, from: Self.start + 600, to: Self.start + 601)
        #expect(table.history.backup?.text == "first")
        table.backedUp("d", .full, lostCount: 0, from: Self.start + 1200, to: Self.start + 1201)
        #expect(table.history.backup?.text == "d" && table.mayPrune)
    }

    @Test func `damage stops pruning until a new full backup was verified`() {
        var table = Self.running()
        table.verificationFailed("damaged", at: Self.start + 10)
        #expect(Self.state(table, after: 11) == .unverified)
        #expect(table.backupDue(at: Self.start + 60) == .full)
        #expect(table.verificationDue(at: Self.start + 5000) == nil)
        table.backedUp("new", .full, lostCount: 0, from: Self.start + 60, to: Self.start + 61)
        #expect(table.verificationDue(at: Self.start + 62) == nil && !table.mayPrune)
        #expect(table.verificationDue(at: Self.start + 3610) == "new")
        table.verified("new", at: Self.start + 3611)
        #expect(table.mayPrune)
    }

    @Test func `a clock that was ahead doesn't stop backups, and a request needn't wait`() {
        var table = Self.running()
        #expect(table.backupDue(at: Self.start - 5) == nil)
        #expect(table.backupDue(at: Self.start - 500_000) == .full)
        var latest = Self.timetable().schedule
        (latest.row.backupRequest, latest.row.verificationRequest) = (1, 1)
        table.follow(latest)
        #expect(table.backupDue(at: Self.start + 3) == .full)
        #expect(table.verificationDue(at: Self.start + 3) == "first")
    }

    // MARK: Retention

    private static func name(hour: Int, minute: Int = 0) -> String {
        BackupTime.name(of: UInt64(hour * 3600 + minute * 60) * 1_000_000_000)
    }

    @Test func `pruning each hour leaves a day of logs, two days of hours, and thirty days`() {
        var chains: [[String]] = []
        let hourCount = 33 * 24
        for hour in 0..<hourCount {
            chains.append([0, 30, 59].map { Self.name(hour: hour, minute: $0) })
            guard hour % 7 == 0 || hour == hourCount - 1 else { continue }
            let gone = Set(BackupRetention(Self.policy).removals(from: chains, keeping: []))
            chains = chains.map { $0.filter { !gone.contains($0) } }.filter { !$0.isEmpty }
        }
        let daily = (3..<31).map { [Self.name(hour: 24 * $0 + 23)] }
        let hourly = (31 * 24..<32 * 24).map { [Self.name(hour: $0)] }
        let logged = (32 * 24..<hourCount).map {
            [Self.name(hour: $0), Self.name(hour: $0, minute: 59)]
        }
        #expect(chains == daily + hourly + logged)
    }

    @Test func `the newest and the protected backups always stay, and fallbacks don't count`() {
        var policy = Self.policy
        (policy.keepLast, policy.keepHourly, policy.keepDaily) = (0, 0, 0)
        let names = (0..<4).map { Self.name(hour: $0) }
        let chains = names.map { [$0] } + [[Self.name(hour: 4) + "-fallback"]]
        #expect(
            BackupRetention(policy).removals(from: chains, keeping: [names[1]])
                == [names[0], names[2]])
    }
}
