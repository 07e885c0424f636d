/// The answer of one drive's index. It has counts instead of scores, because scores of different
/// drives can be compared only if they come from the same statistics.
package struct DriveMatches: Equatable, Sendable {
    package var statistics: TextStatistics
    /// The best hits by the drive's own statistics. Those with all words come first.
    package var hits: [TextHit]
    /// The number of matching texts, including those for which `hits` had no space.
    package var matchCount: Int

    package init(statistics: TextStatistics, hits: [TextHit], matchCount: Int = 0) {
        self.statistics = statistics
        self.hits = hits
        self.matchCount = matchCount
    }
}

/// Describes the texts in the scope of a search, and no others.
package struct TextStatistics: Equatable, Sendable {
    package var textCount: UInt64
    /// The sum of the texts' lengths.
    package var wordCount: UInt64
    /// For each term of the query, the number of texts that contain it.
    package var textCountsByTerm: [UInt64]

    package init(textCount: UInt64, wordCount: UInt64, textCountsByTerm: [UInt64]) {
        self.textCount = textCount
        self.wordCount = wordCount
        self.textCountsByTerm = textCountsByTerm
    }
}

package struct TextHit: Equatable, Sendable {
    package var item: UInt64
    package var version: UInt64
    /// The length of the text.
    package var wordCount: UInt32
    /// How often each term of the query occurs in the text, up to 255.
    package var termCounts: [UInt32]

    package init(item: UInt64, version: UInt64, wordCount: UInt32, termCounts: [UInt32]) {
        self.item = item
        self.version = version
        self.wordCount = wordCount
        self.termCounts = termCounts
    }
}

/// The part of a drive that a search may see: the roots and everything below them, without the
/// excluded items and everything below those. A root below an excluded folder is included.
package struct IndexScope: Equatable, Sendable {
    package var roots: [UInt64]
    package var excluded: [UInt64]

    package init(roots: [UInt64], excluded: [UInt64] = []) {
        self.roots = roots
        self.excluded = excluded
    }
}
