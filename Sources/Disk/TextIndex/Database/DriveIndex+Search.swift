internal import SQLite

/// The texts in the scope of a search.
struct ScopedTexts {
    /// This bounds the memory of a search to about 200 MB.
    static let countMax = 1_000_000

    private(set) var texts: [(item: UInt64, version: UInt64, wordCount: UInt32)] = []
    /// For each of `texts`, the model whose vectors the index has.
    private(set) var models: [UInt64?] = []
    /// The index into `texts` for the number of each text.
    private(set) var places: [Int64: Int32] = [:]
    private(set) var wordCount: UInt64 = 0

    mutating func add(_ row: DriveIndex.Row) {
        guard row.item.hasText, texts.count <= Self.countMax else { return }
        let length = UInt32(clamping: row.wordCount)
        places[row.text] = Int32(texts.count)
        texts.append((row.item.id, row.item.version, length))
        models.append(row.item.model)
        wordCount += UInt64(length)
    }
}

extension DriveIndex {
    /// Walks down from the roots. Parents may form a cycle while the index catches up. The walk can
    /// enter a cycle only at a root, and it never enters a root from above.
    func texts(in scope: IndexScope) throws -> ScopedTexts {
        var found = ScopedTexts()
        var folders: [UInt64] = []
        var skipped = Set(scope.excluded)
        for root in scope.roots where skipped.insert(root).inserted {
            if let row = try row(of: root), !row.item.isFolder {
                found.add(row)
            } else {
                folders.append(root)
            }
        }
        while let folder = folders.popLast() {
            try database.run(
                "SELECT * FROM items INDEXED BY children WHERE parent = ? AND (is_folder OR text > 0)",
                [.id(folder)]
            ) {
                let row = Row($0)
                guard !skipped.contains(row.item.id) else { return }
                if row.item.isFolder { folders.append(row.item.id) } else { found.add(row) }
            }
            guard found.texts.count <= ScopedTexts.countMax else {
                throw TextIndexError(
                    kind: .tooLarge,
                    description: "a search covers at most a million texts of a drive; give a folder"
                )
            }
        }
        return found
    }

    func search(_ query: TextQuery, among scoped: ScopedTexts, hitCountMax: Int) throws
        -> DriveMatches
    {
        let counts = try query.terms.map { try occurrences(of: $0, among: scoped) }
        let statistics = TextStatistics(
            textCount: UInt64(scoped.texts.count), wordCount: scoped.wordCount,
            textCountsByTerm: counts.map { UInt64($0.count(where: { $0 > 0 })) })
        var places = scoped.texts.indices.filter { place in counts.contains { $0[place] > 0 } }
        for (term, counts) in zip(query.terms, counts) where term.isRequired {
            places.removeAll { counts[$0] == 0 }
        }
        for term in query.exclusions where !places.isEmpty {
            let counts = try occurrences(of: term, among: scoped)
            places.removeAll { counts[$0] > 0 }
        }

        let formula = BM25([statistics])
        var best = BestHits(countMax: hitCountMax)
        var hit = TextHit(item: 0, version: 0, wordCount: 0, termCounts: counts.map { _ in 0 })
        for place in places {
            (hit.item, hit.version, hit.wordCount) = scoped.texts[place]
            for term in counts.indices { hit.termCounts[term] = UInt32(counts[term][place]) }
            best.offer(hit, rank: formula.ranked(hit, in: 0))
        }
        return DriveMatches(statistics: statistics, hits: best.sorted(), matchCount: places.count)
    }

    /// How often the term occurs in each of the texts.
    func occurrences(of term: TextQuery.Term, among scoped: ScopedTexts) throws -> [UInt8] {
        var counts = [UInt8](repeating: 0, count: scoped.texts.count)
        guard !counts.isEmpty else { return counts }
        // Matching a phrase in cached pages takes time, but SQLite doesn't look at the clock then.
        guard !vfs.isPastDeadline() else { throw TextIndexError.timedOut }
        try database.run(
            "SELECT rowid, occurrences(words) FROM words WHERE words MATCH ?",
            [.text(String(decoding: term.expression, as: UTF8.self))]
        ) { row in
            guard let place = scoped.places[row.integer(0)] else { return }
            counts[Int(place)] = UInt8(clamping: row.integer(1))
        }
        return counts
    }
}

/// Keeps the best of many hits, without storing or sorting all of them.
private struct BestHits {
    let countMax: Int
    private var entries: [(hit: TextHit, rank: RankedHit)] = []
    /// The best hit that was dropped. Only a better hit can be among the best.
    private var threshold: RankedHit?

    init(countMax: Int) { self.countMax = countMax }

    mutating func offer(_ hit: TextHit, rank: RankedHit) {
        if let threshold, !rank.precedes(threshold) { return }
        entries.append((hit, rank))
        if entries.count / 2 > countMax { trim() }
    }

    mutating func sorted() -> [TextHit] {
        trim()
        return entries.map(\.hit)
    }

    private mutating func trim() {
        entries.sort { $0.rank.precedes($1.rank) }
        guard entries.count > countMax else { return }
        threshold = entries[countMax].rank
        entries.removeSubrange(countMax...)
    }
}
