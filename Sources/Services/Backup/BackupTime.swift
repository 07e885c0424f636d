internal import Schema
internal import World

/// Converts between group times, in nanoseconds since 1970, and readable text.
package enum BackupTime {
    /// A backup's name, such as `20261121T201503.123456789Z`. Names sort in the order of their
    /// times.
    package static func name(of time: UInt64) -> String {
        let (date, clock) = parts(time)
        return digits(date.year, 4) + digits(date.month, 2) + digits(date.day, 2) + "T"
            + digits(clock / 3600, 2) + digits(clock / 60 % 60, 2) + digits(clock % 60, 2) + "."
            + digits(Int(time % 1_000_000_000), 9) + "Z"
    }

    /// After the date was set back, names get a prefix such as `r001_`, and so still sort last.
    static func name(ofBackup manifest: BackupManifest) -> String {
        (manifest.clockResetCount.map { "r\(digits(Int($0), 3))_" } ?? "") + name(of: manifest.date)
    }

    static func withoutPrefix(_ name: String) -> Substring { name.split(separator: "_").last ?? "" }

    /// The time in whole seconds, such as `2026-11-21T20:15:03Z`.
    package static func text(of time: UInt64) -> String {
        let (date, clock) = parts(time)
        return digits(date.year, 4) + "-" + digits(date.month, 2) + "-" + digits(date.day, 2) + "T"
            + digits(clock / 3600, 2) + ":" + digits(clock / 60 % 60, 2) + ":"
            + digits(clock % 60, 2) + "Z"
    }

    /// Parses the output of `name` or `text`, with or without a fraction of a second.
    package static func parse(_ text: String) -> UInt64? {
        guard text.last == "Z" else { return nil }
        let halves = withoutPrefix(text).dropLast().split(
            separator: ".", omittingEmptySubsequences: false)
        guard let head = halves.first, halves.count <= 2 else { return nil }
        let numbers = head.filter { $0 != "-" && $0 != ":" }
        guard numbers.utf8.count == 15, numbers.utf8.dropFirst(8).first == UInt8(ascii: "T") else {
            return nil
        }
        func number(_ start: Int, _ count: Int) -> Int? {
            let part = numbers.dropFirst(start).prefix(count)
            return part.utf8.allSatisfy { 48...57 ~= $0 } ? Int(part) : nil
        }
        guard let year = number(0, 4), let month = number(4, 2), let day = number(6, 2),
            let hour = number(9, 2), let minute = number(11, 2), let second = number(13, 2),
            1970...2500 ~= year, 1...12 ~= month, 1...31 ~= day, hour < 24, minute < 60,
            second < 60
        else { return nil }
        var nanoseconds: UInt64 = 0
        if halves.count == 2 {
            let fraction = halves[1]
            guard 1...9 ~= fraction.utf8.count, let value = UInt64(fraction) else { return nil }
            nanoseconds = value
            for _ in fraction.utf8.count..<9 { nanoseconds *= 10 }
        }
        let clock = hour * 3600 + minute * 60 + second
        let seconds =
            CalendarDate(year: year, month: month, day: day).daysSince1970 * 86_400 + clock
        return UInt64(seconds) * 1_000_000_000 + nanoseconds
    }

    private static func digits(_ number: Int, _ count: Int) -> String {
        let text = String(number)
        return String(repeating: "0", count: max(0, count - text.utf8.count)) + text
    }

    private static func parts(_ time: UInt64) -> (CalendarDate, Int) {
        let seconds = Int(time / 1_000_000_000)
        return (CalendarDate(daysSince1970: seconds / 86_400), seconds % 86_400)
    }
}
