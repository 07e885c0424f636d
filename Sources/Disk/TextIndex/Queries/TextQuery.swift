/// What a user searches for: words, `"required phrases"`, and `-excluded` words or phrases. All
/// other characters only separate words, so every text is a valid query.
package struct TextQuery: Equatable, Sendable {
    /// The rest of a longer query is ignored.
    static let byteCountMax = 1024
    /// Terms beyond this number are ignored, and phrases come first. Exclusions count separately.
    static let termCountMax = 32
    /// The rest of a longer phrase is ignored.
    static let phraseWordCountMax = 32

    /// A word or a phrase.
    struct Term: Equatable, Sendable {
        var stems: [[UInt8]]
        /// Whether the last stem is a single character, which matches each pair that it begins.
        var endsWithPrefix: Bool
        var isRequired: Bool

        /// The term in the syntax of FTS5. Stems contain no quotes.
        var expression: [UInt8] {
            let quote = [UInt8(ascii: "\"")]
            let words = [UInt8](stems.joined(separator: " ".utf8))
            return quote + words + quote + (endsWithPrefix ? [UInt8(ascii: "*")] : [])
        }
    }

    package let text: String
    /// The terms that count for the score.
    private(set) var terms: [Term] = []
    private(set) var exclusions: [Term] = []

    package var termCount: Int { terms.count }
    /// Whether there is nothing to look for. Exclusions alone find nothing.
    package var isEmpty: Bool { terms.isEmpty }

    /// The text without its exclusions and quotes, whose meaning is searched for.
    package var wantedText: String {
        Self.parts(of: text).filter { !$0.isExcluded && !$0.bytes.isEmpty }
            .map { String(decoding: $0.bytes, as: UTF8.self) }.joined(separator: " ")
    }

    package init(_ text: String, language: String = "english") {
        self.text = text
        let stemmer = Stemmer(language: language)
        var (phrases, words, stopWords) = ([Term](), [Term](), [Term]())
        for part in Self.parts(of: text) {
            if part.isExcluded {
                Self.add(Self.phrase(part.bytes, stemmer), to: &exclusions)
            } else if part.isQuoted {
                Self.add(Self.phrase(part.bytes, stemmer), to: &phrases)
            } else {
                var scanner = WordScanner(part.bytes)
                while scanner.advance() {
                    guard scanner.kind != .lastCharacter else { continue }
                    let isStopWord = StopWords.contains(scanner.word, language: language)
                    stemmer.stem(&scanner)
                    let term = Term(
                        stems: [scanner.word], endsWithPrefix: scanner.kind == .singleCharacter,
                        isRequired: false)
                    if isStopWord { stopWords.append(term) } else { words.append(term) }
                }
            }
        }
        terms = phrases
        for term in phrases.isEmpty && words.isEmpty ? stopWords : words {
            Self.add(term, to: &terms)
        }
    }

    private static func add(_ term: Term, to terms: inout [Term]) {
        guard !term.stems.isEmpty, terms.count < termCountMax,
            !terms.contains(where: { $0.stems == term.stems })
        else { return }
        terms.append(term)
    }

    private static func phrase(_ bytes: [UInt8], _ stemmer: Stemmer) -> Term {
        var scanner = WordScanner(bytes)
        var stems: [[UInt8]] = []
        var last = WordScanner.Kind.word
        while stems.count < phraseWordCountMax, scanner.advance() {
            stemmer.stem(&scanner)
            stems.append(scanner.word)
            last = scanner.kind
        }
        // The run of characters may continue in the text that is searched.
        if last == .lastCharacter { stems.removeLast() }
        return Term(stems: stems, endsWithPrefix: last == .singleCharacter, isRequired: true)
    }

    private struct Part {
        var bytes: [UInt8] = []
        var isQuoted = false
        var isExcluded = false
    }

    /// Splits at quotes, and at white space outside them. An unclosed quote runs to the end.
    private static func parts(of text: String) -> [Part] {
        var parts: [Part] = []
        var part = Part()
        for scalar in String(decoding: text.utf8.prefix(byteCountMax), as: UTF8.self).unicodeScalars
        {
            if "\"“”„".unicodeScalars.contains(scalar) {
                let opens = !part.isQuoted
                parts.append(part)
                part = Part(
                    isQuoted: opens, isExcluded: opens && part.isExcluded && part.bytes.isEmpty)
            } else if !part.isQuoted, scalar.properties.isWhitespace {
                parts.append(part)
                part = Part()
            } else if !part.isQuoted, scalar == "-", part.bytes.isEmpty {
                // Two hyphens begin the option of a command, which users search for.
                part = part.isExcluded ? Part(bytes: [UInt8(ascii: "-")]) : Part(isExcluded: true)
            } else {
                part.bytes += scalar.utf8
            }
        }
        return parts + [part]
    }
}
