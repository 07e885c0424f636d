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
            if let whole = wholeUTF8(text) {
                text = whole
            } else {
                text = Array(String(decoding: text.map { UInt16($0) }, as: UTF16.self).utf8)
            }
        }
        for index in text.indices where text[index] < 0x20 && text[index] != 0x0A {
            text[index] = 0x20
        }
        return text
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
