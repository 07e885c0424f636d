// Formatting and parsing of RFC 3339 dates in UTC, such as 2026-12-21T20:15:00Z.
extension WallTime {
    package var text: String {
        var text = wholeSeconds
        text.append("Z")
        return text.string
    }

    /// The time in RFC 3339 format, with the fraction of the second in 3, 6 or 9 digits unless it
    /// is zero.
    package var preciseText: String { preciseShortText.string }

    /// The same as `preciseText`, without an allocation.
    package var preciseShortText: ShortText {
        var text = wholeSeconds
        var fraction = UInt64(max(0, nanosecondsSince1970) % 1_000_000_000)
        if fraction > 0 {
            var digitCount = 9
            while fraction % 1_000 == 0 {
                fraction /= 1_000
                digitCount -= 3
            }
            text.append(".")
            text.append(decimal: fraction, digitCount: digitCount)
        }
        text.append("Z")
        return text
    }

    private var wholeSeconds: ShortText {
        let seconds = max(0, nanosecondsSince1970) / 1_000_000_000
        let date = CalendarDate(daysSince1970: Int(seconds / 86_400))
        let time = seconds % 86_400
        var text = ShortText()
        func append(_ separator: Unicode.Scalar, _ number: Int64) {
            text.append(separator)
            text.append(decimal: UInt64(number), digitCount: 2)
        }
        text.append(decimal: UInt64(date.year), digitCount: 4)
        append("-", Int64(date.month))
        append("-", Int64(date.day))
        append("T", time / 3600)
        append(":", time / 60 % 60)
        append(":", time % 60)
        return text
    }

    /// Parses a date from 1970 on, with `Z` or an offset from UTC. Digits beyond nanoseconds
    /// are dropped.
    package init?(text: String) {
        let bytes = Array(text.utf8)
        func number(_ range: Range<Int>) -> Int64? {
            guard range.upperBound <= bytes.count else { return nil }
            return bytes[range].reduce(0 as Int64?) { number, byte in
                guard let number, (48...57).contains(byte) else { return nil }
                return number * 10 + Int64(byte) - 48
            }
        }
        guard bytes.count >= 20, bytes[4] == 45, bytes[7] == 45, bytes[10] | 32 == 116,
            bytes[13] == 58, bytes[16] == 58,
            let year = number(0..<4), let month = number(5..<7), let day = number(8..<10),
            let hour = number(11..<13), let minute = number(14..<16), let second = number(17..<19),
            (1970...9999).contains(year), (1...12).contains(month), (1...31).contains(day),
            hour < 24, minute < 60, second < 61
        else { return nil }
        var place = 19
        var fraction: Int64 = 0
        if bytes[place] == 46 {
            var unit: Int64 = 100_000_000
            place += 1
            while let digit = number(place..<place + 1) {
                fraction += digit * unit
                unit /= 10
                place += 1
            }
        }
        guard place < bytes.count else { return nil }
        var offset: Int64 = 0
        switch bytes[place] {
        case 90, 122: guard place + 1 == bytes.count else { return nil }
        case 43, 45:
            guard place + 6 == bytes.count, bytes[place + 3] == 58,
                let hours = number(place + 1..<place + 3),
                let minutes = number(place + 4..<place + 6)
            else { return nil }
            offset = (hours * 60 + minutes) * (bytes[place] == 43 ? 60 : -60)
        default: return nil
        }
        let date = CalendarDate(year: Int(year), month: Int(month), day: Int(day))
        let days = Int64(date.daysSince1970)
        // Reject a day that the month doesn't have, such as February 30.
        guard CalendarDate(daysSince1970: Int(days)) == date else { return nil }
        let seconds = days * 86_400 + hour * 3600 + minute * 60 + second - offset
        // 64-bit nanoseconds overflow in the year 2262.
        guard 0..<Int64.max / 1_000_000_000 ~= seconds else { return nil }
        self.init(nanosecondsSince1970: seconds * 1_000_000_000 + fraction)
    }
}
