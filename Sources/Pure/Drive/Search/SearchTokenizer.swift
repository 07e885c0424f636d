internal import Names

/// Splits names into the words that a search finds, without case and accents.
///
/// A search matches the beginnings of words. So a name also has a word from each place at which a
/// part begins: "QuarterlyReport2027" has itself, "report2027" and "2027". In Chinese, Japanese and
/// Korean, a part begins at each character.
enum SearchTokenizer {
    private enum Kind { case lower, upper, digit, cjk }

    /// Shorter parts are mostly noise, as in the hexadecimal names that programs choose.
    private static let partLengthMin = 3

    /// The words of a search text, sorted and without duplicates.
    static func words(ofQuery text: String) -> [String] {
        let runs = runs(of: text).prefix(Limits.queryWordCountMax)
        return words(from: runs.map { plain($0.prefix(2 * Limits.wordByteCountMax))[...] })
    }

    /// The words of a name, sorted and without duplicates. If there are too many, whole words are
    /// kept before parts.
    static func words(of name: String) -> [String] {
        var (wholes, parts): ([ArraySlice<UInt8>], [ArraySlice<UInt8>]) = ([], [])
        for run in runs(of: name) {
            let kinds = run.map(kind(of:))
            // Removing accents is slow, so each character goes through it only once.
            var (bytes, offsets, start) = ([] as [UInt8], [] as [Int], 0)
            for place in kinds.indices.dropFirst() where beginsPart(at: place, of: kinds) {
                bytes += plain(run.prefix(place).dropFirst(start))
                offsets.append(bytes.count)
                start = place
            }
            bytes += plain(run.dropFirst(start))
            wholes.append(bytes[...])
            parts += offsets.map { bytes[$0...] }
        }
        return words(from: wholes + parts)
    }

    private static func runs(of text: String) -> [ArraySlice<Unicode.Scalar>] {
        Array(text.unicodeScalars).split { !isInWord($0) }
    }

    private static func plain(_ scalars: ArraySlice<Unicode.Scalar>) -> [UInt8] {
        Array(Names.unaccented(String(String.UnicodeScalarView(scalars))).utf8)
    }

    private static func words(from starts: [ArraySlice<UInt8>]) -> [String] {
        var words: [ArraySlice<UInt8>] = []
        for start in starts where words.count < Limits.wordCountMax {
            var word = start.prefix(Limits.wordByteCountMax)
            while word.endIndex < start.endIndex, UTF8.isContinuation(start[word.endIndex]) {
                word.removeLast()
            }
            if !word.isEmpty, !words.contains(word) { words.append(word) }
        }
        return words.sorted { $0.lexicographicallyPrecedes($1) }
            .map { String(decoding: $0, as: UTF8.self) }
    }

    private static func beginsPart(at place: Int, of kinds: [Kind]) -> Bool {
        let (before, first) = (kinds[place - 1], kinds[place])
        if before == .cjk || first == .cjk { return true }
        let part = kinds[place...].prefix(partLengthMin)
        guard part.count == partLengthMin,
            part.allSatisfy({ ($0 == .digit) == (first == .digit) })
        else { return false }
        if before == .digit || first == .digit { return before != first }
        // The last capital of an abbreviation begins the next part, as in "PDFReader".
        return first == .upper && (before == .lower || kinds[place + 1] == .lower)
    }

    private static func kind(of scalar: Unicode.Scalar) -> Kind {
        switch scalar.value {
        case 0x30...0x39: .digit
        case 0x41...0x5a: .upper
        case ..<0x80: .lower
        case _ where Names.isCJK(scalar): .cjk
        // As with `Names.folded`, the mappings of existing characters don't change.
        default: scalar.properties.lowercaseMapping.unicodeScalars.first == scalar ? .lower : .upper
        }
    }

    /// The ranges are fixed here, because Unicode's categories may change, and all replicas must
    /// always agree.
    private static func isInWord(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x30...0x39, 0x41...0x5a, 0x61...0x7a, 0x3005...0x3007: true
        case 0...0xa9, 0xab...0xb4, 0xb6...0xb9, 0xbb...0xbf: false  // ASCII and Latin-1 signs
        // Punctuation, also of East Asia, and in full width.
        case 0x2000...0x206f, 0x3000...0x303f, 0x30fb: false
        case 0xff00...0xff0f, 0xff1a...0xff20, 0xff3b...0xff40, 0xff5b...0xff65: false
        default: true
        }
    }
}
