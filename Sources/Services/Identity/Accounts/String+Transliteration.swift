@_spi(_Unicode) internal import Swift

extension String {
    private static let spellings: [Character: String] = [
        "ä": "ae", "ö": "oe", "ü": "ue", "ß": "ss", "æ": "ae", "œ": "oe", "ø": "o", "ð": "d",
        "þ": "th", "đ": "d", "ħ": "h", "ı": "i", "ł": "l", "ĳ": "ij",
    ]

    /// The start of a name in lower case, with its Latin letters in ASCII: "aerzte" for "Ärzte".
    var transliterated: String {
        let start = String(UnicodeScalarView(unicodeScalars.prefix(255))).lowercased()
        let spelled = start.map { Self.spellings[$0] ?? String($0) }.joined()
        let accents: ClosedRange<UInt32> = 0x300...0x36f
        return String(UnicodeScalarView(spelled._nfd.filter { !accents.contains($0.value) }))
    }
}
