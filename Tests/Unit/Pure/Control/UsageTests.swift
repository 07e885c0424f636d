import Cluster
import Control
import Schema
import Testing
import Usage

@Suite struct UsageTests {
    /// `@unchecked Sendable`: a report sends one query at a time.
    private struct Client: ControlClient, @unchecked Sendable {
        let group: ControlGroup
        func ask(_ question: ControlQueryQuestion) throws -> ControlQueryAnswerAnswer {
            try group.ask(question)
        }
    }

    private static let gigabyte: UInt64 = 1_000_000_000
    private var group: ControlGroup
    private let april: Month
    private let anna: UInt64
    private let ben: UInt64

    init() throws {
        var limits = ControlLimits()
        limits.pageCountMax = 3
        var group = ControlGroup(empty: limits)
        try group.done(.initCluster(ControlGroup.initial))
        try group.done(
            .createAccount(CreateAccount(name: "root", displayName: "root", isAdministrator: true)))
        (anna, ben) = (try group.account("anna"), try group.account("ben"))
        april = try #require(Month("2040-04"))
        self.group = group
        go(to: 1)
    }

    private var today: UInt32 { ClusterUsageRow.day(at: group.time) }

    private mutating func go(to dayOfApril: UInt32) {
        group.time = UInt64(april.days.lowerBound + dayOfApril - 1) * ClusterUsageRow.dayLength
    }

    private func finish(_ day: UInt32, _ disks: DiskUsage? = nil) -> ControlCommandBody {
        .recordUsage(
            RecordUsage(
                step: .cluster(ClusterUsageRow(day: day, measured: 0, byteCount: 0, disks: disks))))
    }

    private mutating func measure(_ gigabytes: [UInt64: UInt64], isComplete: Bool = true) throws {
        let accounts = gigabytes.map { account, size in
            var row = UsageRow.zero
            (row.byteCount, row.itemCount) = (size * Self.gigabyte, size)
            return AccountUsage(account: account, row: row)
        }
        try group.done(
            .recordUsage(RecordUsage(step: .sizes(RecordSizes(day: today, accounts: accounts)))))
        if isComplete { try group.done(finish(today)) }
    }

    private mutating func download(_ byteCount: UInt64) throws {
        let row = UsageRow(
            byteCount: 0, itemCount: 0, servedByteCount: 1, downloadedByteCount: byteCount)
        let downloads = AddDownloads(accounts: [AccountUsage(account: anna, row: row)])
        try group.done(.recordUsage(RecordUsage(step: .downloads(downloads))))
    }

    private func alerts() throws -> [UInt64?] {
        guard case .alerts(let found) = try group.ask(.alerts(AlertsQuery(after: 0))) else {
            return []
        }
        return found.alerts.filter { $0.alert.account == anna }.map(\.alert.count)
    }

    private func report(_ month: Month?, by grouping: UsageReport.Grouping = .user) async throws
        -> [Substring]
    {
        let report = try await UsageReport(month: month, by: grouping, from: Client(group: group))
        return Array(report.csv.split(separator: "\n").dropFirst())
    }

    @Test mutating func `a month costs its byte-days, and a gap counts like the day before`()
        async throws
    {
        try group.done(
            .putSetting(PutSetting(name: "cost.per-gb-month", value: SettingValue(text: "0.5"))))
        try download(3)
        try measure([anna: 99, ben: 30])
        try measure([anna: 10, ben: 30])
        try download(4)
        go(to: 11)
        try measure([anna: 99], isComplete: false)
        go(to: 16)
        try measure([anna: 40])
        try download(5)
        go(to: 32)
        try measure([anna: 22])
        #expect(
            try await report(april).prefix(2) == [
                "2040-04,anna,40000000000,40,3,12,750000000000,12.50",
                "2040-04,ben,0,0,0,0,450000000000,7.50",
            ])
        #expect(try await report(nil).first == "2040-05,anna,22000000000,22,0,0,62000000000,1.00")
        #expect(try group.problems() == [])
    }

    @Test mutating func `groups add up their members, and deleted accounts have no name`()
        async throws
    {
        try measure([1: 4, anna: 1, ben: 2, try group.account("carl"): 9])
        let staff = try #require(
            try group.done(.createGroup(CreateGroup(name: "staff", notes: ""))).number)
        try group.done(
            .addMembers(
                AddMembers(group: staff, accounts: [anna, ben].map { AccountNumber(account: $0) })))
        #expect(
            try await report(nil, by: .group) == ["2040-04,staff,3000000000,3,0,0,3000000000,0.00"])
        try group.done(.setAccountStatus(SetAccountStatus(account: ben, status: .deleted)))
        #expect(
            try await report(nil).map { $0.split(separator: ",")[1] } == [
                "carl", "root", "deleted accounts", "anna",
            ])
        #expect(try await report(nil, by: .team) == [])
    }

    @Test mutating func `rows are kept for 400 days`() throws {
        try measure([anna: 1])
        for (day, count) in [(400, 1), (401, 0)] as [(UInt32, Int)] {
            go(to: day)
            try download(1)
            guard
                case .usage(let rows) = try group.ask(
                    .usage(UsageQuery(day: april.days.lowerBound, after: 0))),
                case .clusterUsage(let cluster) = try group.ask(
                    .clusterUsage(ClusterUsageQuery(countMax: 9)))
            else { throw ControlError(code: .malformed) }
            #expect(rows.accounts.count == count && cluster.days.count == count)
        }
    }

    @Test mutating func `only the cluster records usage, for recent days`() throws {
        #expect(try group.refused(finish(today + 1)) == .malformed)
        #expect(try group.refused(finish(today - 2)) == .malformed)
        try group.done(finish(today - 1))
        group.actor = 1
        #expect(try group.refused(finish(today)) == .forbidden)
    }

    @Test mutating func `a measurement without disks keeps those of the same day`() throws {
        let disks = DiskUsage(byteCount: 1, capacity: 2)
        try group.done(finish(today, disks))
        try group.done(finish(today))
        let day = ClusterUsageRow(day: today, measured: group.time, byteCount: 0, disks: disks)
        let expected = ClusterUsageAnswer(
            days: [day], due: group.time + ControlGroup.hour, interval: ControlGroup.hour)
        #expect(
            try group.ask(.clusterUsage(ClusterUsageQuery(countMax: 1))) == .clusterUsage(expected))
    }

    @Test(arguments: [([], 5), ([1, 4, 2], 20)] as [([UInt64], UInt64)])
    mutating func `downloads above 5 GB and ten times the median raise one alert`(
        history: [UInt64], limit: UInt64
    ) throws {
        for (week, size) in history.enumerated() {
            go(to: UInt32(1 + 7 * week))
            try download(size * Self.gigabyte)
        }
        for day in 20...29 as ClosedRange<UInt32> {
            go(to: day)
            try measure([anna: 1])
        }
        try download(limit * Self.gigabyte)
        #expect(try alerts() == [])
        try download(1)
        group.time += 2 * ControlGroup.hour
        try download(.max)
        #expect(try alerts() == [limit * Self.gigabyte + 1])
    }

    // MARK: The forecast

    private func forecast(_ sizes: [UInt64]) -> Forecast {
        let days = sizes.reversed().enumerated().map { age, size in
            ClusterUsageRow(
                day: today - UInt32(age), measured: 0, byteCount: 0,
                disks: size == 0 ? nil : DiskUsage(byteCount: size, capacity: 1_000))
        }
        return Forecast(newestFirst: days)
    }

    @Test func `the growth ignores outliers, gaps and days before the last 30`() {
        #expect(forecast([500, 110, 0, 130, 140, 150, 160]).growth == 10)
        #expect(forecast(Array(repeating: 100, count: 99) + Array(100..<130)).growth == 1)
        #expect(forecast([100, 0, 110]).growth == nil)
        #expect(forecast([]).warning == nil)
    }

    @Test func `the warning comes 30 days before a threshold`() {
        #expect(forecast([379, 389, 399]).warning == nil)
        #expect(
            forecast([380, 390, 400]).warning == "the disks will be 70% full around 2040-05-01")
        #expect(
            forecast([580, 590, 600]).warning == "the disks will be 90% full around 2040-05-01")
        #expect(
            forecast([720, 710, 700]).warning == "the disks were more than 70% full on 2040-04-01")
        #expect(forecast([600, 600, 600]).date(of: 70) == nil)
    }

    @Test func `the fullest disk sets the capacity`() {
        #expect(
            DiskUsage(of: [(10, 10), (10, 990), (0, 50)]) == DiskUsage(byteCount: 20, capacity: 40))
        #expect(DiskUsage(of: [(0, 10), (0, 20)]).capacity == 30)
    }

    @Test func `prices and months are parsed strictly`() {
        for text in ["", ".", "1.", "-0", "+1", "0,5", "1e3", "1.2.3", "0.1234567", "1234567"] {
            #expect(Price(text) == nil, "\(text)")
        }
        #expect(Price("0.005")?.cost(ofByteDays: 30_000_000_000, in: april) == "0.01")
        #expect(
            ["2028-02", "2027-12", "2027-13", "2027-1", "9999-01"].map { Month($0)?.days.count }
                == [29, 31, nil, nil, nil])
    }
}
