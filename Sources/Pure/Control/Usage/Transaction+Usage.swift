internal import KeyValue
package import Schema

// Daily records of storage and downloads.
//
// 1. A day's last measurement replaces its earlier ones. Downloads add up.
// 2. Rows are kept for `ClusterUsageRow.dayCountMax` days. Each command removes more expired rows
//    than it can add.
// 3. A day's downloads are unusual above `usage.download-alert` and ten times the account's median.
//    Only the command that passes this limit raises an alert.
// 4. Rows have no names, so an erased account leaves only numbers. They aren't in the audit trail.
extension Transaction {
    private static let removedUsageCountMax = 200
    private static let medianDayCount: UInt32 = 30

    private var today: UInt32 { ClusterUsageRow.day(at: time) }

    func recordUsage(_ command: RecordUsage) throws(Failure) -> ControlAnswer {
        try removeExpiredRows(of: .usage)
        try removeExpiredRows(of: .clusterUsage)
        switch command.step {
        case .sizes(let sizes): try recordSizes(sizes)
        case .downloads(let downloads): try addDownloads(downloads)
        case .cluster(var new):
            try requireRecent(new.day)
            let key = ControlKeys.clusterUsage(on: new.day)
            if new.disks == nil { new.disks = try row(ClusterUsageRow.self, at: key)?.disks }
            new.measured = time
            try put(new, at: key)
        }
        return ControlAnswer()
    }

    /// A measurement may have begun before midnight.
    private func requireRecent(_ day: UInt32) throws(Failure) {
        guard day <= today, today - day <= 1 else { throw refusal(.malformed) }
    }

    private func recordSizes(_ sizes: RecordSizes) throws(Failure) {
        try requireRecent(sizes.day)
        for item in sizes.accounts {
            let key = ControlKeys.usage(of: item.account, on: sizes.day)
            let old = try row(UsageRow.self, at: key) ?? .zero
            var new = old
            (new.byteCount, new.itemCount) = (item.row.byteCount, item.row.itemCount)
            if new != old { try put(new, at: key) }
        }
    }

    private func addDownloads(_ downloads: AddDownloads) throws(Failure) {
        let alertSize = try value(of: .downloadAlertSize)
        for item in downloads.accounts {
            let key = ControlKeys.usage(of: item.account, on: today)
            let old = try row(UsageRow.self, at: key) ?? .zero
            var new = old
            new.addDownloads(of: item.row)
            try put(new, at: key)
            guard new.downloadedByteCount > alertSize else { continue }
            let limit = max(alertSize, 10 * min(try medianDownloads(of: item.account), .max / 10))
            if old.downloadedByteCount <= limit, limit < new.downloadedByteCount {
                var alert = Alert(kind: .unusualDownloads, time: time, account: item.account)
                alert.count = new.downloadedByteCount
                alert.since = UInt64(today) * ClusterUsageRow.dayLength
                try raise(alert)
            }
        }
    }

    /// Days without downloads are left out. Otherwise a weekly backup would always be unusual.
    private func medianDownloads(of account: UInt64) throws(Failure) -> UInt64 {
        var sizes: [UInt64] = []
        for day in today - min(today, Self.medianDayCount)..<today {
            let row = try row(UsageRow.self, at: ControlKeys.usage(of: account, on: day))
            if let size = row?.downloadedByteCount, size > 0 { sizes.append(size) }
        }
        return sizes.isEmpty ? 0 : sizes.sorted()[(sizes.count - 1) / 2]
    }

    private func removeExpiredRows(of table: ControlKeys.Table) throws(Failure) {
        let today = ClusterUsageRow.day(at: provenTime)
        guard today >= ClusterUsageRow.dayCountMax else { return }
        let prefix = ControlKeys.table(table)
        var expired: [[UInt8]] = []
        try scan(prefix) { (key, _) throws(Failure) in
            guard try Self.number(key.prefix(8)) <= today - ClusterUsageRow.dayCountMax else {
                return false
            }
            expired.append(prefix + key)
            return expired.count < Self.removedUsageCountMax
        }
        for key in expired { remove(key) }
    }

    // MARK: Queries

    func usage(_ query: UsageQuery) throws(Failure) -> UsageAnswer {
        let prefix = ControlKeys.usage(on: query.day)
        let page = try page(of: prefix, after: [UInt8](fixed: query.after), countMax: 1_000) {
            (key, value) throws(Failure) in
            AccountUsage(
                account: try Self.number(key),
                row: try decode(UsageRow.self, value, at: prefix + key))
        }
        return UsageAnswer(accounts: page.items, hasMore: page.hasMore)
    }

    func clusterUsage(_ query: ClusterUsageQuery) throws(Failure) -> ClusterUsageAnswer {
        let days = try numberedPage(
            of: .clusterUsage, after: nil, countMax: query.countMax, descending: true
        ) { (_, row: ClusterUsageRow) in row }.items
        let interval = try nanoseconds(of: .usageInterval)
        return ClusterUsageAnswer(
            days: days, due: (days.first?.measured ?? cluster.created) &+ interval,
            interval: interval)
    }
}

extension ClusterUsageRow {
    package static let dayCountMax: UInt32 = 400
    /// The length of a day, in nanoseconds.
    package static let dayLength: UInt64 = 86_400_000_000_000

    package static func day(at time: UInt64) -> UInt32 { UInt32(time / dayLength) }
}

extension UsageRow {
    package static let zero = UsageRow(
        byteCount: 0, itemCount: 0, servedByteCount: 0, downloadedByteCount: 0)

    package mutating func addDownloads(of other: UsageRow) {
        servedByteCount += min(other.servedByteCount, .max - servedByteCount)
        downloadedByteCount += min(other.downloadedByteCount, .max - downloadedByteCount)
    }
}
