@_spi(_Unicode) internal import Swift

// Unicode normalisation and case folding.
//
// Uses the standard library's normalisation through its SPI, because it is not public API yet;
// Foundation's would pull in ICU. Unicode guarantees that both give the same result for every
// character up to `unicodeVersionMax`, also in later versions.
extension Names {
    /// The text in Unicode normalisation form C.
    package static func normalized(_ text: String) -> String {
        guard !isASCII(text) else { return text }
        var scalars = String.UnicodeScalarView()
        for scalar in text._nfc { scalars.append(scalar) }
        return String(scalars)
    }

    /// The text, case-folded and normalised.
    package static func folded(_ text: String) -> String {
        if isASCII(text) {
            guard text.utf8.contains(where: { 0x41...0x5a ~= $0 }) else { return text }
            return String(
                decoding: text.utf8.map { 0x41...0x5a ~= $0 ? $0 + 0x20 : $0 }, as: UTF8.self)
        }
        // Convert to upper case first, so that "ß" and "SS" fold to the same text.
        let upper = text.unicodeScalars.reduce(into: "") { $0 += $1.properties.uppercaseMapping }
        return normalized(
            upper.unicodeScalars.reduce(into: "") { $0 += $1.properties.lowercaseMapping })
    }

    /// The text in lower case and without accents, as searches compare it.
    package static func unaccented(_ text: String) -> String {
        guard !isASCII(text) else { return folded(text) }
        var plain = ""
        var base: UInt32 = 0
        for scalar in text._nfd {
            switch scalar.value {
            case 0x306 where base == 0x418 || base == 0x438:
                // The Cyrillic "й" is a letter of its own.
                plain.unicodeScalars.append(scalar)
            // These are accents, and the optional vowels of Hebrew and Arabic.
            case 0x300...0x36f, 0x591...0x5c7, 0x64b...0x652: continue
            // These are the full-width forms of ASCII.
            case 0xff10...0xff5a:
                plain.unicodeScalars.append(Unicode.Scalar(UInt8(scalar.value - 0xfee0) | 0x20))
            case 0xc6, 0xe6: plain += "ae"
            case 0x152, 0x153: plain += "oe"
            case 0xd8, 0xf8: plain += "o"
            case 0x110, 0x111: plain += "d"
            case 0x141, 0x142: plain += "l"
            case 0x1e9e: plain += "ss"
            // Going through upper case turns "ß" into "ss", and the ligature "ﬁ" into "fi".
            default: plain += scalar.properties.uppercaseMapping.lowercased()
            }
            base = scalar.value
        }
        return normalized(plain)
    }

    /// Whether the character is Chinese, Japanese or Korean. A word may begin at any of these.
    package static func isCJK(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x3005...0x3007, 0x3041...0x309f, 0x30a1...0x30fa, 0x30fc...0x30ff, 0x3400...0x4dbf,
            0x4e00...0x9fff, 0xac00...0xd7a3, 0xf900...0xfaff, 0xff66...0xff9f, 0x20000...0x3ffff:
            true
        default: false
        }
    }

    /// Bytes that sort names as people do: without case and accents, and "2" before "10". They
    /// contain no zero unless the name does.
    ///
    /// A number loses its leading zeros, and follows a digit that gives its length. The digit 9
    /// stands for all longer numbers, and is followed by a byte with the length.
    package static func sortKey(_ name: String) -> [UInt8] {
        let zero = UInt8(ascii: "0")
        var key: [UInt8] = []
        key.reserveCapacity(2 * name.utf8.count + 4)
        var numberStart: Int?
        func endNumber() {
            guard let start = numberStart.take() else { return }
            let length = key.count - start - 1
            key[start] += UInt8(min(length, 9))
            if length >= 9 { key.insert(UInt8(clamping: length), at: start + 1) }
        }
        for byte in unaccented(name).utf8 {
            if byte &- zero >= 10 {
                endNumber()
            } else if numberStart == nil {
                numberStart = key.count
                key.append(zero)
            }
            if byte != zero || numberStart != key.count - 1 { key.append(byte) }
        }
        endNumber()
        return key
    }

    package static func hasTooNewCharacter(_ text: String) -> Bool {
        guard !isASCII(text) else { return false }
        return text.unicodeScalars.contains { scalar in
            guard let age = scalar.properties.age else { return true }
            return (age.major, age.minor) > unicodeVersionMax
        }
    }

    private static func isASCII(_ text: String) -> Bool {
        text.utf8.allSatisfy { $0 < 0x80 }
    }
}
