package import Cluster
internal import Control
package import JSON
package import Schema
internal import World

/// The storage, downloads and cost of one month.
///
/// 1. A drive is charged for its full size. Deduplication benefits the cluster, because a discount
///    would reveal that another drive has the same file.
/// 2. A day without a measurement counts like the last measured day before it.
/// 3. A group is the sum of its current members, so a user counts in each of their groups.
package struct UsageReport: Sendable {
    package enum Grouping: String, CaseIterable, Sendable { case user, team, group }

    package struct Row: Sendable {
        package fileprivate(set) var name = ""
        /// The sizes on the month's last measured day, and the downloads of the whole month.
        package fileprivate(set) var usage = UsageRow.zero
        package fileprivate(set) var byteDays: UInt128 = 0

        fileprivate mutating func add(_ other: Row) {
            usage.byteCount &+= other.usage.byteCount
            usage.itemCount &+= other.usage.itemCount
            usage.addDownloads(of: other.usage)
            byteDays += other.byteDays
        }
    }

    package let month: Month
    package let grouping: Grouping
    package let currency: String
    package let priceText: String
    /// The last measurement that the report includes.
    package let latest: ClusterUsageRow?
    /// The most expensive rows come first.
    package private(set) var rows: [Row] = []
    /// The sum of all drives, whatever the grouping.
    package private(set) var total = Row(name: "all drives")

    /// Without `month`, the report covers the month of the latest measurement.
    package init(month: Month?, by grouping: Grouping, from control: some ControlClient)
        async throws
    {
        let history = try await control.usageHistory()
        let settings = try await control.settings()
        let lastDay = history.days.first?.day ?? ClusterUsageRow.day(at: history.due)
        let month = month ?? Month(containing: lastDay)
        (self.month, self.grouping) = (month, grouping)
        currency = settings[.costCurrency]
        priceText = settings[.costPerGigabyteMonth]
        let sources = month.days.filter { $0 <= lastDay }.compactMap { day in
            history.days.first { $0.day <= day }
        }
        latest = sources.last
        let accounts = try await sums(measuredDays: sources.map(\.day), control)
        for row in accounts.values { total.add(row) }
        rows =
            try await grouping == .group
            ? groupRows(accounts, control) : accountRows(accounts, control)
        rows.sort { ($1.byteDays, $0.name) < ($0.byteDays, $1.name) }
    }

    /// Adds up each account's days. A measured day is listed once for each day that it stands for.
    private func sums(measuredDays: [UInt32], _ control: some ControlClient) async throws
        -> [UInt64: Row]
    {
        var sums: [UInt64: Row] = [:]
        for day in Set(month.days).union(measuredDays).sorted() {
            let weight = UInt128(measuredDays.count { $0 == day })
            for item in try await control.usage(on: day) {
                var part = Row(byteDays: UInt128(item.row.byteCount) * weight)
                if month.days.contains(day) { part.usage.addDownloads(of: item.row) }
                if day == measuredDays.last {
                    part.usage.byteCount = item.row.byteCount
                    part.usage.itemCount = item.row.itemCount
                }
                sums[item.account, default: Row()].add(part)
            }
        }
        return sums
    }

    private func accountRows(_ sums: [UInt64: Row], _ control: some ControlClient) async throws
        -> [Row]
    {
        var (rest, rows) = (sums, [Row]())
        try await control.forEachPageOfAccounts { accounts in
            for account in accounts where account.row.status != .deleted {
                var row = rest.removeValue(forKey: account.account) ?? Row()
                row.name = account.row.name
                if (account.row.team != nil) == (grouping == .team) { rows.append(row) }
            }
        }
        guard grouping == .user, !rest.isEmpty else { return rows }
        return rows + [rest.values.reduce(into: Row(name: "deleted accounts")) { $0.add($1) }]
    }

    private func groupRows(_ sums: [UInt64: Row], _ control: some ControlClient) async throws
        -> [Row]
    {
        var rows: [Row] = []
        for group in try await control.allGroups() {
            var row = Row(name: group.row.name)
            try await control.forEachPageOfAccounts(in: group.group) { members in
                for member in members { row.add(sums[member.account] ?? Row()) }
            }
            rows.append(row)
        }
        return rows
    }

    // MARK: Output

    /// Empty if the setting isn't a price.
    package func cost(of row: Row) -> String {
        Price(priceText)?.cost(ofByteDays: row.byteDays, in: month) ?? ""
    }

    package func json(rowCountMax: Int = .max) -> JSONValue {
        func describe(_ row: Row) -> JSONValue {
            object([
                ("name", .string(row.name)), ("bytes", number(row.usage.byteCount)),
                ("items", number(row.usage.itemCount)),
                ("bytes_served", number(row.usage.servedByteCount)),
                ("bytes_downloaded", number(row.usage.downloadedByteCount)),
                ("byte_days", number(row.byteDays)), ("cost", .string(cost(of: row))),
            ])
        }
        let measured = latest.map { WallTime(stored: $0.measured) }
        return object([
            ("month", .string("\(month)")), ("by", .string(grouping.rawValue)),
            ("measured_at", measured.map { .string($0.text) } ?? .null),
            ("price", .string(priceText)), ("currency", .string(currency)),
            ("rows", array(rows.prefix(rowCountMax).map(describe))),
            ("row_count", number(rows.count)), ("total", describe(total).content),
        ])
    }

    /// Names have no commas or quotes, and begin with a letter or digit, so none needs escaping.
    package var csv: String {
        let header = "month,\(grouping),bytes,items,bytes_served,bytes_downloaded,byte_days,cost\n"
        return rows.reduce(into: header) { text, row in
            text += "\(month),\(row.name),\(row.usage.byteCount),\(row.usage.itemCount),"
            text += "\(row.usage.servedByteCount),\(row.usage.downloadedByteCount),"
            text += "\(row.byteDays),\(cost(of: row))\n"
        }
    }
}
