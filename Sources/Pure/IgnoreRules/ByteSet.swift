/// The bytes that one position of a pattern accepts.
struct ByteSet: Sendable {
    private var bits = SIMD4<UInt64>()

    /// The POSIX character classes. Each pair of characters is a range.
    private static let classes = [
        "alnum": "09AZaz", "alpha": "AZaz", "blank": "  \t\t", "cntrl": "\0\u{1F}\u{7F}\u{7F}",
        "digit": "09", "graph": "!~", "lower": "az", "print": " ~", "punct": "!/:@[`{~",
        "space": "\t\n\r\r  ", "upper": "AZ", "xdigit": "09AFaf",
    ]

    init(_ range: ClosedRange<UInt8>) { insert(from: range.lowerBound, through: range.upperBound) }

    /// Consumes an expression such as `[!a-z[:digit:]]`, whose opening bracket is already consumed.
    /// Returns nil if it is malformed.
    init?(parsingBrackets rest: inout ArraySlice<UInt8>) {
        let isNegated = rest.first == UInt8(ascii: "!") || rest.first == UInt8(ascii: "^")
        if isNegated { rest.removeFirst() }
        // A closing bracket in the first place is an ordinary member.
        repeat {
            if let name = Self.popClassName(&rest) {
                guard let bounds = Self.classes[name].map({ Array($0.utf8) }) else { return nil }
                for index in stride(from: 0, to: bounds.count, by: 2) {
                    insert(from: bounds[index], through: bounds[index + 1])
                }
                continue
            }
            guard let low = Self.popMember(&rest) else { return nil }
            insert(from: low, through: low)
            if rest.first == UInt8(ascii: "-"), rest.dropFirst().first != UInt8(ascii: "]") {
                rest.removeFirst()
                guard let high = Self.popMember(&rest) else { return nil }
                insert(from: low, through: high)
            }
        } while rest.first != UInt8(ascii: "]")
        rest.removeFirst()
        if isNegated { bits = ~bits }
    }

    func contains(_ byte: UInt8) -> Bool { bits[Int(byte >> 6)] >> UInt64(byte & 63) & 1 == 1 }

    private mutating func insert(from low: UInt8, through high: UInt8) {
        guard low <= high else { return }
        for byte in low...high { bits[Int(byte >> 6)] |= 1 << UInt64(byte & 63) }
    }

    private static func popMember(_ rest: inout ArraySlice<UInt8>) -> UInt8? {
        if rest.first == UInt8(ascii: "\\") { rest.removeFirst() }
        return rest.popFirst()
    }

    private static func popClassName(_ rest: inout ArraySlice<UInt8>) -> String? {
        guard rest.starts(with: "[:".utf8),
            let end = rest.prefix(32).firstIndex(of: UInt8(ascii: "]")),
            end >= rest.startIndex + 3, rest[end - 1] == UInt8(ascii: ":")
        else { return nil }
        defer { rest = rest[(end + 1)...] }
        return String(decoding: rest[rest.startIndex + 2..<end - 1], as: UTF8.self)
    }
}
