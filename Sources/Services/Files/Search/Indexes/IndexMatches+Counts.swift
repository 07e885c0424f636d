internal import Schema
internal import TextIndex

// Converts an index's answer to and from the form in which it travels between nodes.
extension IndexMatches {
    static let empty = IndexMatches(
        DriveMatches(
            statistics: TextStatistics(textCount: 0, wordCount: 0, textCountsByTerm: []), hits: []))

    init(_ found: DriveMatches) {
        let hits = found.hits.map { hit in
            IndexHit(
                file: StampedItem(item: hit.item, stamp: hit.version), wordCount: hit.wordCount,
                termCounts: packed(hit.termCounts))
        }
        self.init(
            hits: hits, isCut: found.matchCount > hits.count, textCount: found.statistics.textCount,
            wordCount: found.statistics.wordCount,
            textCountsByTerm: packed(found.statistics.textCountsByTerm), isExact: true,
            pendingCount: 0, isIncomplete: false)
    }
}

extension DriveMatches {
    init(_ matches: IndexMatches) {
        let statistics = TextStatistics(
            textCount: matches.textCount, wordCount: matches.wordCount,
            textCountsByTerm: unpacked(matches.textCountsByTerm))
        let hits = matches.hits.map { hit in
            TextHit(
                item: hit.file.item, version: hit.file.stamp, wordCount: hit.wordCount,
                termCounts: unpacked(hit.termCounts))
        }
        self.init(statistics: statistics, hits: hits)
    }
}

extension DriveMatches {
    /// The hits, best first, in an order that uses no statistics of other texts.
    var hitsByOwnCounts: [TextHit] {
        let ranked = hits.map { hit in
            let total = hit.termCounts.reduce(0) { $0 + Double($1) }
            let density = total / (Double(hit.wordCount) + 1)
            return (rank: (hit.termCounts.count { $0 > 0 }, density, hit.item), hit: hit)
        }
        return ranked.sorted { $0.rank > $1.rank }.map(\.hit)
    }
}

extension Meaning {
    init(_ asked: IndexMeaning) {
        self.init(model: asked.model, vector: asked.vector, similarityMin: asked.similarityMin)
    }
}

extension IndexSimilarText {
    init(_ text: SimilarText) {
        self.init(
            file: StampedItem(item: text.item, stamp: text.version), similarity: text.similarity)
    }
}

extension TextStatistics {
    /// The statistics of a drive that has no other texts than these hits.
    init(of hits: [TextHit]) {
        let terms = 0..<(hits.first?.termCounts.count ?? 0)
        self.init(
            textCount: UInt64(hits.count), wordCount: hits.reduce(0) { $0 + UInt64($1.wordCount) },
            textCountsByTerm: terms.map { term in
                UInt64(hits.count { $0.termCounts.dropFirst(term).first ?? 0 > 0 })
            })
    }
}

/// Encodes the numbers in little-endian order.
private func packed<Number: FixedWidthInteger>(_ numbers: [Number]) -> [UInt8] {
    numbers.flatMap { number in
        stride(from: 0, to: Number.bitWidth, by: 8).map { UInt8(truncatingIfNeeded: number >> $0) }
    }
}

private func unpacked<Number: FixedWidthInteger & UnsignedInteger>(_ bytes: [UInt8]) -> [Number] {
    let size = Number.bitWidth / 8
    return stride(from: size, through: bytes.count, by: size).map { end in
        bytes[end - size..<end].reversed().reduce(0) { $0 << 8 | Number($1) }
    }
}
