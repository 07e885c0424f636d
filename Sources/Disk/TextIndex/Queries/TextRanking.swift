internal import Glibc

package struct RankedHit: Equatable, Sendable {
    package var drive: UInt64
    package var item: UInt64
    package var version: UInt64
    package var score: Double
    package var hasAllWords: Bool

    package init(drive: UInt64, item: UInt64, version: UInt64, score: Double, hasAllWords: Bool) {
        self.drive = drive
        self.item = item
        self.version = version
        self.score = score
        self.hasAllWords = hasAllWords
    }

    func precedes(_ other: RankedHit) -> Bool {
        if hasAllWords != other.hasAllWords { return hasAllWords }
        if score != other.score { return score > other.score }
        return (drive, item) < (other.drive, other.item)
    }
}

/// Orders the hits of several drives as if their texts were in one index.
package enum TextRanking {
    /// Hits with only some of the words are shown while fewer than this many have all words.
    private static let fullHitCountMin = 10

    /// Puts the hits with all words first, and orders both groups by score.
    package static func rank(_ drives: [(drive: UInt64, matches: DriveMatches)]) -> [RankedHit] {
        let formula = BM25(drives.map(\.matches.statistics))
        return drives.flatMap { drive, matches in
            matches.hits.map { formula.ranked($0, in: drive) }
        }.sorted { $0.precedes($1) }
    }

    /// Drops the hits with only some of the words, if enough have all. Pass only hits that the user
    /// may read, or the result would reveal that there are others.
    package static func trimmed(_ checked: [RankedHit]) -> [RankedHit] {
        let full = checked.filter(\.hasAllWords)
        return full.count < fullHitCountMin ? checked : full
    }

    /// Merges rankings by reciprocal rank fusion, with scores of up to 1 from each. Earlier rankings
    /// win ties. Pass only hits that the user may read, or the scores would reveal the others.
    package static func fused<ID: Hashable>(_ rankings: [[ID]]) -> [(id: ID, score: Double)] {
        var scores: [ID: (score: Double, order: Int)] = [:]
        for ranking in rankings {
            for (place, id) in ranking.enumerated() {
                let order = scores.count
                scores[id, default: (0, order)].score += 61 / Double(61 + place)
            }
        }
        return scores.sorted { ($1.value.score, $0.value.order) < ($0.value.score, $1.value.order) }
            .map { ($0.key, $0.value.score) }
    }
}

/// Okapi BM25 with the usual parameters. Any statistics give finite scores, as they may come from
/// another node.
struct BM25 {
    private static let k1 = 1.2
    private static let b = 0.75

    /// The inverse document frequency of each term.
    private let weights: [Double]
    private let meanWordCount: Double

    init(_ parts: [TextStatistics]) {
        func sum(_ value: (TextStatistics) -> UInt64) -> Double {
            parts.reduce(0) { $0 + Double(value($1)) }
        }
        let textCount = sum { $0.textCount }
        let termCount = parts.map(\.textCountsByTerm.count).max() ?? 0
        weights = (0..<termCount).map { term in
            let count = sum { $0.textCountsByTerm.dropFirst(term).first ?? 0 }
            return log(1 + (max(0, textCount - count) + 0.5) / (count + 0.5))
        }
        meanWordCount = max(1, sum { $0.wordCount } / max(1, textCount))
    }

    func ranked(_ hit: TextHit, in drive: UInt64) -> RankedHit {
        let damping = Self.k1 * (1 - Self.b + Self.b * Double(hit.wordCount) / meanWordCount)
        var score = 0.0
        for (weight, count) in zip(weights, hit.termCounts) {
            score += weight * Double(count) * (Self.k1 + 1) / (Double(count) + damping)
        }
        return RankedHit(
            drive: drive, item: hit.item, version: hit.version, score: score,
            hasAllWords: !hit.termCounts.contains(0))
    }
}
