// Formatting and parsing of HTTP dates, such as Mon, 21 Dec 2026 20:15:00 GMT.
extension WallTime {
    /// The names have three letters each. The first day of 1970 was a Thursday.
    private static let dayNames = Array("ThuFriSatSunMonTueWed".unicodeScalars)
    private static let monthNames = Array("JanFebMarAprMayJunJulAugSepOctNovDec".unicodeScalars)

    package var secondsSince1970: Int64 { nanosecondsSince1970 / 1_000_000_000 }

    package var httpText: String { httpShortText.string }

    /// The same as `httpText`, without an allocation.
    package var httpShortText: ShortText {
        let (days, time) = max(0, secondsSince1970).quotientAndRemainder(dividingBy: 86_400)
        let date = CalendarDate(daysSince1970: Int(days))
        var text = ShortText()
        func append(_ separator: Unicode.Scalar, _ number: Int64, digitCount: Int = 2) {
            text.append(separator)
            text.append(decimal: UInt64(number), digitCount: digitCount)
        }
        for index in 0..<3 { text.append(Self.dayNames[3 * Int(days % 7) + index]) }
        text.append(",")
        append(" ", Int64(date.day))
        text.append(" ")
        for index in 0..<3 { text.append(Self.monthNames[3 * (date.month - 1) + index]) }
        append(" ", Int64(date.year), digitCount: 4)
        append(" ", time / 3600)
        append(":", time / 60 % 60)
        append(":", time % 60)
        for letter in " GMT".unicodeScalars { text.append(letter) }
        return text
    }

    /// Parses the form of `httpText`. The two obsolete forms of HTTP dates aren't supported.
    package init?(httpText: String) {
        let words = httpText.split(separator: " ")
        guard words.count == 6, ["GMT", "UTC", "+0000"].contains(words[5]),
            let month = (1...12).first(where: {
                Self.monthNames[3 * $0 - 3..<3 * $0].elementsEqual(words[2].unicodeScalars)
            })
        else { return nil }
        func padded(_ number: String) -> String { number.count == 1 ? "0" + number : number }
        self.init(text: "\(words[3])-\(padded("\(month)"))-\(padded("\(words[1])"))T\(words[4])Z")
    }
}
