internal import Control
internal import Schema
internal import World

/// A month of the calendar, in UTC.
package struct Month: CustomStringConvertible, Sendable {
    /// The month's days, counted from 1970.
    package let days: Range<UInt32>

    package init(containing day: UInt32) {
        func first(_ day: UInt32) -> UInt32 { day + 1 - (UInt32(dateText(day).suffix(2)) ?? 1) }
        days = first(day)..<first(first(day) + 31)
    }

    /// Parses a text such as 2027-01.
    package init?(_ text: String) {
        guard text.utf8.count == 7, text < "2200", let time = WallTime(text: text + "-01T00:00:00Z")
        else { return nil }
        self.init(containing: ClusterUsageRow.day(at: UInt64(time.nanosecondsSince1970)))
    }

    package var description: String { String(dateText(days.lowerBound).prefix(7)) }
}

/// Formats a day such as 2027-01-31.
package func dateText(_ day: UInt32) -> String {
    let time = Int64(clamping: UInt64(day) * ClusterUsageRow.dayLength)
    return String(WallTime(nanosecondsSince1970: time).text.prefix(10))
}
