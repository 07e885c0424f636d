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
