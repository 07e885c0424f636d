/// The price of storing 1 GB for a month.
package struct Price: Sendable {
    private let millionths: UInt64

    /// Parses a number such as 0.02, with at most six digits on each side of the point.
    package init?(_ text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count <= 2, parts.allSatisfy({ (1...6).contains($0.utf8.count) }),
            text.first?.isNumber == true,
            let number = UInt64(parts[0] + (parts.dropFirst().joined() + "000000").prefix(6))
        else { return nil }
        millionths = number
    }

    /// The cost as a number with two decimals, rounded to the nearest.
    package func cost(ofByteDays byteDays: UInt128, in month: Month) -> String {
        let unit = UInt128(month.days.count) * 1_000_000_000 * 10_000
        let cents = (min(byteDays, 1 << 80) * UInt128(millionths) + unit / 2) / unit
        return "\(cents / 100).\(cents / 10 % 10)\(cents % 10)"
    }
}
