internal import World

/// One log event. It is written as JSON on a single line, wrapped here for reading:
///
///     {"time":"2026-01-31T23:59:59.000000001Z","level":"info","component":"raft","node":3,
///      "group":7,"trace":"00000000000000010000000000000002","message":"became leader",
///      "fields":{"term":12}}
///
/// `node`, `group`, `trace` and `fields` are omitted if they are empty. A string longer than
/// `textByteCountMax` is truncated. Fields that would make the line longer than `byteCountMax` are
/// omitted, and counted in `fields_left_out`.
struct LogLine {
    static let textByteCountMax = 4 << 10
    static let byteCountMax = 32 << 10

    var component: LogComponent
    var level: LogSeverity
    var group: UInt64?
    var trace: TraceID?
    var message: StaticString
    var fields: LogFields

    func write(to output: inout [UInt8], at time: WallTime, node: UInt64?) {
        let start = output.count
        output.append(utf8: "{\"time\":\"")
        output.append(time)
        output.append(utf8: "\",\"level\":\"")
        output.append(utf8: level.name)
        output.append(utf8: "\",\"component\":")
        output.append(json: component.name.utf8)
        if let node {
            output.append(utf8: ",\"node\":")
            output.append(decimal: node)
        }
        if let group {
            output.append(utf8: ",\"group\":")
            output.append(decimal: group)
        }
        if let trace {
            output.append(utf8: ",\"trace\":\"")
            output.append(hexadecimal: trace.high)
            output.append(hexadecimal: trace.low)
            output.append(UInt8(ascii: "\""))
        }
        output.append(utf8: ",\"message\":")
        message.withUTF8Buffer { unsafe output.append(json: $0) }
        writeFields(to: &output, lineStart: start)
        output.append(utf8: "}\n")
    }

    private func writeFields(to output: inout [UInt8], lineStart: Int) {
        guard !fields.items.isEmpty else { return }
        output.append(utf8: ",\"fields\":{")
        let first = output.count
        for (index, (key, value)) in fields.items.enumerated() {
            let before = output.count
            if before > first { output.append(UInt8(ascii: ",")) }
            output.append(json: key.utf8)
            output.append(UInt8(ascii: ":"))
            output.append(json: value)
            if output.count - lineStart > Self.byteCountMax {
                output.removeSubrange(before...)
                if before > first { output.append(UInt8(ascii: ",")) }
                output.append(utf8: "\"fields_left_out\":")
                output.append(decimal: UInt64(fields.items.count - index))
                break
            }
        }
        output.append(UInt8(ascii: "}"))
    }
}

extension LogSeverity {
    /// The level's name in log lines and in the configuration.
    package var name: String {
        switch self {
        case .debug: "debug"
        case .info: "info"
        case .warning: "warning"
        case .error: "error"
        }
    }
}

private let hexDigits = Array("0123456789abcdef".utf8)

extension [UInt8] {
    mutating func append(utf8 text: String) {
        append(contentsOf: text.utf8)
    }

    mutating func append(decimal number: UInt64) {
        append(utf8: String(number))
    }

    mutating func append(hexadecimal number: UInt64) {
        for shift in stride(from: 60, through: 0, by: -4) {
            append(hexDigits[Int(number >> UInt64(shift) & 15)])
        }
    }

    /// Appends exactly `width` digits.
    mutating func append(decimal number: Int, width: Int) {
        var divisor = 1
        for _ in 1..<width { divisor *= 10 }
        while divisor > 0 {
            append(UInt8(ascii: "0") + UInt8(number / divisor % 10))
            divisor /= 10
        }
    }

    /// Appends the time in UTC, in RFC 3339 format. 64-bit nanoseconds can't reach years outside 0
    /// to 9999.
    mutating func append(_ time: WallTime) {
        let (second, nanosecond) = time.nanosecondsSince1970.floorDivided(by: 1_000_000_000)
        let (day, secondOfDay) = second.floorDivided(by: 86_400)
        let date = CalendarDate(daysSince1970: day)
        append(decimal: date.year, width: 4)
        append(UInt8(ascii: "-"))
        append(decimal: date.month, width: 2)
        append(UInt8(ascii: "-"))
        append(decimal: date.day, width: 2)
        append(UInt8(ascii: "T"))
        append(decimal: secondOfDay / 3_600, width: 2)
        append(UInt8(ascii: ":"))
        append(decimal: secondOfDay / 60 % 60, width: 2)
        append(UInt8(ascii: ":"))
        append(decimal: secondOfDay % 60, width: 2)
        append(UInt8(ascii: "."))
        append(decimal: nanosecond, width: 9)
        append(UInt8(ascii: "Z"))
    }

    mutating func append(json value: LogValue) {
        switch value {
        case .text(let text): append(json: text.utf8)
        case .bytes(let bytes):
            // Keep one byte more than the limit, so that an overlong text is detected and
            // truncated.
            let cut = bytes.prefix(LogLine.textByteCountMax + 1)
            append(json: String(decoding: cut, as: UTF8.self).utf8)
        case .signed(let number): append(utf8: String(number))
        case .unsigned(let number): append(decimal: number)
        case .real(let number):
            append(utf8: number.isFinite ? "\(number)" : "\"\(number)\"")
        case .flag(let flag): append(utf8: flag ? "true" : "false")
        }
    }

    /// Appends UTF-8 text as a JSON string, truncated if it is too long.
    mutating func append(json text: some Collection<UInt8>) {
        append(UInt8(ascii: "\""))
        var byteCount = 0
        for byte in text {
            // Truncate only between characters, never before a continuation byte.
            if byteCount >= LogLine.textByteCountMax, byte & 0xc0 != 0x80 {
                append(utf8: "…")
                break
            }
            byteCount += 1
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"):
                append(UInt8(ascii: "\\"))
                append(byte)
            case UInt8(ascii: "\n"): append(utf8: "\\n")
            case 0..<0x20, 0x7f:
                append(utf8: "\\u00")
                append(hexDigits[Int(byte >> 4)])
                append(hexDigits[Int(byte & 15)])
            default: append(byte)
            }
        }
        append(UInt8(ascii: "\""))
    }
}

extension Int64 {
    /// Divides and rounds down, so that the remainder is never negative.
    fileprivate func floorDivided(by divisor: Int64) -> (quotient: Int, remainder: Int) {
        Int(self).floorDivided(by: Int(divisor))
    }
}

extension Int {
    fileprivate func floorDivided(by divisor: Int) -> (quotient: Int, remainder: Int) {
        let (quotient, remainder) = quotientAndRemainder(dividingBy: divisor)
        return remainder < 0 ? (quotient - 1, remainder + divisor) : (quotient, remainder)
    }
}
