package import Cluster
package import JSON
package import Schema

/// Predicts when the disks fill up.
///
/// The growth is the median of the slopes between all pairs of the last 30 days (the Theil–Sen
/// estimator). So a few unusual days, such as those of a repair, don't change it.
package struct Forecast: Sendable {
    package static let percentages = [70, 90]
    private static let dayCountMin = 3
    private static let windowDayCount: UInt32 = 30
    private static let warningDayCount = 30
    private static let horizonDayCount = 3_650

    /// The measured days, newest first.
    private let days: [ClusterUsageRow]
    package let latest: (day: UInt32, disks: DiskUsage)?
    /// The growth in bytes per day. Nil until enough days are measured.
    package let growth: Int?

    package init(from control: some ControlClient) async throws {
        self.init(newestFirst: try await control.usageHistory().days)
    }

    package init(newestFirst days: [ClusterUsageRow]) {
        self.days = days
        let all = days.compactMap { row in row.disks.map { (day: row.day, disks: $0) } }
        let recent = all.prefix { all[0].day - $0.day < Self.windowDayCount }
        var slopes: [Int] = []
        for later in recent {
            for earlier in recent where earlier.day < later.day {
                let rise =
                    Int(clamping: later.disks.byteCount) - Int(clamping: earlier.disks.byteCount)
                slopes.append(rise / Int(later.day - earlier.day))
            }
        }
        latest = all.first
        growth = recent.count < Self.dayCountMin ? nil : slopes.sorted()[slopes.count / 2]
    }

    /// The days from the latest measurement until the disks are this full: 0 if they already are,
    /// and nil if that isn't expected within ten years.
    package func dayCount(until percentage: Int) -> Int? {
        guard let disks = latest?.disks else { return nil }
        let limit = Int(clamping: disks.capacity) / 100 * percentage
        let rest = limit - Int(clamping: disks.byteCount)
        guard rest > 0 else { return 0 }
        guard let growth, growth > 0, (rest - 1) / growth < Self.horizonDayCount else { return nil }
        return (rest - 1) / growth + 1
    }

    package func date(of percentage: Int) -> String? {
        dayCount(until: percentage).map { dateText((latest?.day ?? 0) + UInt32($0)) }
    }

    /// Names the highest percentage that has been reached, or will be within 30 days.
    package var warning: String? {
        for percentage in Self.percentages.reversed() {
            guard let count = dayCount(until: percentage), count <= Self.warningDayCount,
                let date = date(of: percentage)
            else { continue }
            return count == 0
                ? "the disks were more than \(percentage)% full on \(date)"
                : "the disks will be \(percentage)% full around \(date)"
        }
        return nil
    }

    package var json: JSONValue {
        let thresholds = Self.percentages.map { percentage in
            object([
                ("percent", number(percentage)),
                ("days", dayCount(until: percentage).map { number($0) } ?? .null),
                ("date", date(of: percentage).map { .string($0) } ?? .null),
            ])
        }
        let history = days.reversed().map { row in
            object([
                ("date", .string(dateText(row.day))), ("bytes", number(row.byteCount)),
                ("disk_bytes", row.disks.map { number($0.byteCount) } ?? .null),
                ("capacity", row.disks.map { number($0.capacity) } ?? .null),
            ])
        }
        return object([
            ("bytes_per_day", growth.map { number($0) } ?? .null),
            ("thresholds", array(thresholds)), ("warning", warning.map { .string($0) } ?? .null),
            ("history", array(history)),
        ])
    }
}

extension DiskUsage {
    /// Combines the nodes' disks. Each keeps its share of the data, so the fullest one sets the
    /// capacity.
    package init(of disks: [(used: UInt64, free: UInt64)]) {
        let used = disks.reduce(UInt64(0)) { $0 &+ $1.used }
        var free = UInt128(disks.reduce(UInt64(0)) { $0 &+ $1.free })
        for disk in disks where disk.used > 0 {
            free = min(free, UInt128(used) * UInt128(disk.free) / UInt128(disk.used))
        }
        self.init(byteCount: used, capacity: used &+ UInt64(free))
    }
}
