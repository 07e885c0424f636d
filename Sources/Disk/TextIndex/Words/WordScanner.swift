internal import Names

/// Splits UTF-8 text into words, folded in case and accents. Invalid bytes separate words.
///
/// Chinese, Japanese and Korean are cut into overlapping pairs of characters. The last character of
/// a run also stands alone, so that every character begins a word and a prefix query finds it.
struct WordScanner {
    enum Kind {
        case word
        case pair
        /// The last character of a run of pairs.
        case lastCharacter
        /// A run of only one character.
        case singleCharacter
    }

    /// A longer word is cut. A SHA-256 in hexadecimal just fits.
    static let wordByteCountMax = 64
    static let pageBreak: UInt8 = 0x0c

    private let text: [UInt8]
    private var position = 0
    /// The current word. It is never empty, and its only ASCII characters are letters and digits.
    var word: [UInt8] = []
    private(set) var kind = Kind.word
    /// The place of the current word in the text.
    private(set) var range = 0..<0
    /// The number of page breaks before the current word.
    private(set) var pageBreakCount = 0

    init(_ text: [UInt8]) { self.text = text }

    /// Moves to the next word, or returns false at the end of the text.
    mutating func advance() -> Bool {
        word.removeAll(keepingCapacity: true)
        while position < text.count {
            let (scalar, length) = text.scalar(at: position)
            switch CharacterClass(scalar) {
            case .letter:
                scanWord()
                if !word.isEmpty { return true }
            case .paired:
                scanPair(firstLength: length)
                return true
            case .separator, .mark, .invisible:
                if text[position] == Self.pageBreak { pageBreakCount += 1 }
                position += length
            }
        }
        return false
    }

    private mutating func scanWord() {
        let start = position
        var isASCII = true
        while position < text.count {
            let byte = text[position]
            if byte < 0x80 {
                guard byte.isLetterOrDigit else { break }
                // Digits already have the bit that makes a letter lowercase.
                if word.count < Self.wordByteCountMax { word.append(byte | 0x20) }
                position += 1
                continue
            }
            let (scalar, length) = text.scalar(at: position)
            let type = CharacterClass(scalar)
            if type == .separator || type == .paired { break }
            if type != .invisible, word.count < Self.wordByteCountMax {
                word += text[position..<position + length]
                isASCII = false
            }
            position += length
        }
        if !isASCII { word = Self.folded(word) }
        (kind, range) = (.word, start..<position)
    }

    private mutating func scanPair(firstLength: Int) {
        var end = position + firstLength
        let second = end < text.count ? text.scalar(at: end) : nil
        if let second, CharacterClass(second.scalar) == .paired {
            end += second.length
            kind = .pair
        } else {
            kind = kind == .pair ? .lastCharacter : .singleCharacter
        }
        range = position..<end
        word += text[range]
        position += firstLength
    }

    /// The folded form of each Latin, Greek and Cyrillic character, which spares most words the
    /// slow normalisation. Combining marks have no entry.
    private static let foldedCharacters: [[UInt8]?] = (0..<0x530 as Range<UInt32>).map { value in
        guard let scalar = Unicode.Scalar(value), CharacterClass(scalar) == .letter else {
            return nil
        }
        return normalizedAndFolded(Array(scalar.utf8))
    }

    private static func folded(_ word: [UInt8]) -> [UInt8] {
        var result: [UInt8] = []
        result.reserveCapacity(wordByteCountMax)
        var position = 0
        while position < word.count {
            let (scalar, length) = word.scalar(at: position)
            guard scalar.value < foldedCharacters.count,
                let folded = foldedCharacters[Int(scalar.value)]
            else { return normalizedAndFolded(word) }
            result += folded
            position += length
        }
        return result
    }

    private static func normalizedAndFolded(_ word: [UInt8]) -> [UInt8] {
        Names.unaccented(String(decoding: word, as: UTF8.self)).utf8.filter {
            $0 >= 0x80 || $0.isLetterOrDigit
        }
    }
}

private enum CharacterClass {
    /// A letter or a digit.
    case letter
    /// A character of a script that is cut into pairs.
    case paired
    /// A combining mark, which continues a word but begins none.
    case mark
    /// A character that is skipped inside a word, such as a soft hyphen.
    case invisible
    case separator

    init(_ scalar: Unicode.Scalar) {
        switch scalar.value {
        case 0..<0x80: self = UInt8(scalar.value).isLetterOrDigit ? .letter : .separator
        case 0xe0...0xf6, 0x3b1...0x3c9, 0x400...0x481:
            // These common letters need no slow look at their category.
            self = .letter
        case 0xad, 0x200c, 0x200d, 0x2060, 0xfe00...0xfe0f: self = .invisible
        case _ where Names.isCJK(scalar): self = .paired
        default:
            switch scalar.properties.generalCategory {
            case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter,
                .otherLetter, .decimalNumber, .letterNumber:
                self = .letter
            case .nonspacingMark, .spacingMark: self = .mark
            default: self = .separator
            }
        }
    }
}

extension UInt8 {
    fileprivate var isLetterOrDigit: Bool { (self | 0x20) &- 0x61 < 26 || self &- 0x30 < 10 }

    /// Whether this byte of UTF-8 is not the first of its character.
    var isContinuation: Bool { self & 0xc0 == 0x80 }
}

extension [UInt8] {
    /// Decodes the character at `position`. An invalid byte reads as a space.
    func scalar(at position: Int) -> (scalar: Unicode.Scalar, length: Int) {
        let first = self[position]
        if first < 0x80 { return (Unicode.Scalar(first), 1) }
        let length = (~first).leadingZeroBitCount
        guard length >= 2, length <= 4, position + length <= count else { return (" ", 1) }
        var value = UInt32(first & (0x7f >> UInt8(length)))
        for next in position + 1..<position + length {
            guard self[next].isContinuation else { return (" ", 1) }
            value = value << 6 | UInt32(self[next] & 0x3f)
        }
        guard let scalar = Unicode.Scalar(value), UTF8.width(scalar) == length else {
            return (" ", 1)
        }
        return (scalar, length)
    }
}
