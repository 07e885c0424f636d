/// The passage of a text that shows best why it was found.
package struct Snippet: Equatable, Sendable {
    /// One line of at most 300 UTF-16 code units. An ellipsis marks where the page was cut.
    package var text: String
    /// The matches as UTF-16 offsets into `text`. They ascend and don't overlap.
    package var highlights: [Range<Int>]
    /// The page, counted from 1, or nil if the text has no page breaks.
    package var page: Int?

    package init(text: String, highlights: [Range<Int>], page: Int?) {
        self.text = text
        self.highlights = highlights
        self.page = page
    }
}

extension Snippet {
    private static let lengthMax = 300
    /// The matches of one passage begin within this many bytes.
    private static let passageByteCountMax = 200
    /// At most this many bytes are shown before the first match.
    private static let leadByteCountMax = 60

    init(of content: [UInt8], for query: TextQuery, _ stemmer: Stemmer) {
        let first = Self.bestPassage(of: content, for: query, stemmer)
        let line = Self.line(of: content, around: first?.range.lowerBound ?? 0)
        let bytes = [UInt8](line.utf8)
        var ranges: [Range<Int>] = []
        var matcher = TermMatcher(bytes, query, stemmer)
        while let match = matcher.next() { ranges.append(match.range) }
        func offset(_ position: Int) -> Int {
            String(decoding: bytes[..<position], as: UTF8.self).utf16.count
        }
        self.init(
            text: line,
            highlights: Self.merged(ranges).map { offset($0.lowerBound)..<offset($0.upperBound) },
            page: content.contains(WordScanner.pageBreak) ? (first?.pageBreakCount ?? 0) + 1 : nil)
    }

    /// The first match of the earliest passage that has the most different terms.
    private static func bestPassage(
        of content: [UInt8], for query: TextQuery, _ stemmer: Stemmer
    ) -> TermMatcher.Match? {
        var matcher = TermMatcher(content, query, stemmer)
        // The passage has only the latest match of each term.
        var passage: [TermMatcher.Match] = []
        var best: [TermMatcher.Match] = []
        while best.count < query.termCount, let match = matcher.next() {
            passage.removeAll {
                $0.term == match.term || $0.pageBreakCount != match.pageBreakCount
                    || match.range.lowerBound - $0.range.lowerBound > passageByteCountMax
            }
            passage.append(match)
            if passage.count > best.count { best = passage }
        }
        return best.min { $0.range.lowerBound < $1.range.lowerBound }
    }

    /// The text from shortly before `match`, within its page, and with white space collapsed.
    private static func line(of content: [UInt8], around match: Int) -> String {
        var (position, isCut) = start(of: content, before: match)
        var line = String.UnicodeScalarView((isCut ? "…" : "").unicodeScalars)
        var length = line.count
        var needsSpace = false
        while position < content.count, content[position] != WordScanner.pageBreak {
            let (scalar, byteCount) = content.scalar(at: position)
            position += byteCount
            if scalar.properties.isWhitespace || scalar.properties.generalCategory == .control {
                needsSpace = length > (isCut ? 1 : 0)
                continue
            }
            length += UTF16.width(scalar) + (needsSpace ? 1 : 0)
            guard length < lengthMax else {
                // Drop the incomplete word, unless the script has no spaces.
                if !needsSpace, let space = line.suffix(30).lastIndex(of: " ") {
                    line.removeSubrange(space...)
                }
                return String(line) + "…"
            }
            if needsSpace { line.append(" ") }
            line.append(scalar)
            needsSpace = false
        }
        return String(line)
    }

    private static func start(of content: [UInt8], before match: Int) -> (Int, isCut: Bool) {
        let lead = content[max(0, match - leadByteCountMax)..<match]
        if let pageBreak = lead.lastIndex(of: WordScanner.pageBreak) {
            return (pageBreak + 1, false)
        }
        if lead.startIndex == 0 { return (0, false) }
        let start = lead.firstIndex { $0 <= 0x20 } ?? lead.firstIndex { !$0.isContinuation }
        return (start ?? match, true)
    }

    private static func merged(_ ranges: [Range<Int>]) -> [Range<Int>] {
        var merged: [Range<Int>] = []
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let last = merged.last, range.lowerBound <= last.upperBound {
                merged[merged.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
            } else {
                merged.append(range)
            }
        }
        return merged
    }
}
