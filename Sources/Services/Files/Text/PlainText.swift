/// Decodes text files whose encoding isn't known.
package enum PlainText {
    /// The number of bytes that decide whether a file is binary.
    static let probedByteCount = 8 << 10

    /// Reads UTF-8, UTF-16 with a byte order mark, or else Latin-1. Returns nil for binary data.
    /// The bytes may end within a character. Control characters become spaces.
    package static func utf8(of bytes: [UInt8]) -> [UInt8]? {
        guard !isBinary(bytes) else { return nil }
        var text: [UInt8]
        if hasUTF16Mark(bytes) {
            let (high, low) = bytes[0] == 0xFE ? (0, 1) : (1, 0)
            let units = stride(from: 2, to: bytes.count - 1, by: 2).map {
                UInt16(bytes[$0 + high]) << 8 | UInt16(bytes[$0 + low])
            }
            text = Array(String(decoding: units, as: UTF16.self).utf8)
        } else {
            text = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(bytes.dropFirst(3)) : bytes
            text = wholeUTF8(text) ?? utf8(ofLatin1: text)
        }
        return blankingControls(text)
    }

    /// Returns the text in each encoding that it may have, because a false byte order mark or one
    /// stray byte misleads `utf8(of:)`.
    static func readings(of bytes: [UInt8]) -> [String] {
        guard let likeliest = utf8(of: bytes) else { return [] }
        var readings = [likeliest]
        if wholeUTF8(bytes) == nil { readings.append(bytes) }
        if hasUTF16Mark(bytes) { readings.append(utf8(ofLatin1: bytes)) }
        return readings.map { String(decoding: blankingControls($0), as: UTF8.self) }
    }

    private static func utf8(ofLatin1 bytes: [UInt8]) -> [UInt8] {
        Array(String(decoding: bytes.map { UInt16($0) }, as: UTF16.self).utf8)
    }

    private static func blankingControls(_ text: [UInt8]) -> [UInt8] {
        text.map { $0 < 0x20 && $0 != 0x0A ? 0x20 : $0 }
    }

    /// Cuts valid UTF-8 between two characters.
    package static func prefix(_ text: [UInt8], _ countMax: Int) -> ArraySlice<UInt8> {
        var end = min(countMax, text.count)
        while end > 0, end < text.count, text[end] & 0xC0 == 0x80 { end -= 1 }
        return text[..<end]
    }

    static func isBinary(_ bytes: [UInt8]) -> Bool {
        !hasUTF16Mark(bytes) && bytes.prefix(probedByteCount).contains(0)
    }

    private static func hasUTF16Mark(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
    }

    /// Returns the bytes if they are UTF-8. Only a long text can have been cut, so only there an
    /// incomplete last character is dropped.
    private static func wholeUTF8(_ bytes: [UInt8]) -> [UInt8]? {
        if String(validating: bytes, as: UTF8.self) != nil { return bytes }
        guard bytes.count > probedByteCount else { return nil }
        let shorter = prefix(bytes, bytes.count - 1)
        return String(validating: shorter, as: UTF8.self) == nil ? nil : Array(shorter)
    }
}
