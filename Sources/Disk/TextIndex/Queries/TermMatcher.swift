/// Finds the terms of a query in a text, in the order in which they end. It stops early in a text
/// that repeats the query's words without end, because each word then costs hundreds of steps.
struct TermMatcher {
    struct Match {
        /// The index into the query's terms.
        let term: Int
        let range: Range<Int>
        let pageBreakCount: Int
    }

    private static let matchCountMax = 20_000
    /// The limit on comparisons that continue a phrase.
    private static let continuationCountMax = 500_000

    private var (matchCount, continuationCount) = (0, 0)
    private var scanner: WordScanner
    private let terms: [TextQuery.Term]
    private let stemmer: Stemmer
    /// For each byte, whether a word that begins with it can match. Other words need no stemming.
    private var isFirstByte: [Bool]
    /// For each term, bit `n` is set if the latest words equal its first `n + 1` stems.
    private var progress: [UInt64]
    /// The start and the page of the latest words, in a ring.
    private var recent = [(start: Int, pageBreakCount: Int)](
        repeating: (0, 0), count: TextQuery.phraseWordCountMax)
    private var wordCount = 0
    private var found: [Match] = []
    private var isWithinMatch = false

    init(_ text: [UInt8], _ query: TextQuery, _ stemmer: Stemmer) {
        scanner = WordScanner(text)
        terms = query.terms
        self.stemmer = stemmer
        progress = terms.map { _ in 0 }
        isFirstByte = Array(repeating: !stemmer.keepsFirstByte, count: 256)
        for stem in terms.flatMap(\.stems) { isFirstByte[Int(stem[0])] = true }
    }

    mutating func next() -> Match? {
        while found.isEmpty, matchCount < Self.matchCountMax,
            continuationCount < Self.continuationCountMax, scanner.advance()
        {
            guard isWithinMatch || isFirstByte[Int(scanner.word[0])] else { continue }
            stemmer.stem(&scanner)
            recent[wordCount % recent.count] = (scanner.range.lowerBound, scanner.pageBreakCount)
            wordCount += 1
            for term in terms.indices { advance(term) }
            isWithinMatch = progress.contains { $0 != 0 }
        }
        return found.popLast()
    }

    private mutating func advance(_ index: Int) {
        let term = terms[index]
        let last = term.stems.count - 1
        var candidates = progress[index] << 1 | 1
        continuationCount += progress[index].nonzeroBitCount
        progress[index] = 0
        while candidates != 0 {
            let place = candidates.trailingZeroBitCount
            candidates &= candidates - 1
            let stem = term.stems[place]
            let isPrefix = place == last && term.endsWithPrefix
            guard isPrefix ? scanner.word.starts(with: stem) : scanner.word == stem else {
                continue
            }
            guard place == last else {
                progress[index] |= 1 << place
                continue
            }
            let first = recent[(wordCount - term.stems.count) % recent.count]
            let range = scanner.range
            let end = isPrefix ? range.prefix(stem.count).upperBound : range.upperBound
            matchCount += 1
            found.append(
                Match(term: index, range: first.start..<end, pageBreakCount: first.pageBreakCount))
        }
    }
}
