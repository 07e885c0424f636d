internal import SQLite

/// The vectors that searches have read, by item. Reading them takes far longer than comparing them.
struct VectorCache {
    static let byteCountMax = 256 << 20

    private var entries: [UInt64: PassageVectors] = [:]
    private(set) var byteCount = 0

    subscript(item: UInt64) -> PassageVectors? { entries[item] }

    /// A full cache keeps its entries, because each search reads all vectors in the same order.
    mutating func offer(_ vectors: PassageVectors, of item: UInt64) {
        guard byteCount + vectors.byteCount <= Self.byteCountMax else { return }
        entries[item] = vectors
        byteCount += vectors.byteCount
    }

    mutating func remove(_ item: UInt64) {
        byteCount -= entries.removeValue(forKey: item)?.byteCount ?? 0
    }
}

extension DriveIndex {
    /// Compares the meaning with each text that the query's phrases and exclusions allow.
    func texts(
        like meaning: Meaning, _ query: TextQuery, among scoped: ScopedTexts, countMax: Int
    ) throws -> [SimilarText] {
        var places = scoped.texts.indices.filter { scoped.models[$0] == meaning.model }
        for term in query.terms where term.isRequired && !places.isEmpty {
            let counts = try occurrences(of: term, among: scoped)
            places.removeAll { counts[$0] == 0 }
        }
        for term in query.exclusions where !places.isEmpty {
            let counts = try occurrences(of: term, among: scoped)
            places.removeAll { counts[$0] > 0 }
        }
        let wanted = PassageVectors(meaning.vector, dimensionCount: meaning.vector.count)
        var found: [SimilarText] = []
        for (count, place) in places.enumerated() {
            if count % 1_024 == 0, vfs.isPastDeadline() { throw TextIndexError.timedOut }
            let (item, version, _) = scoped.texts[place]
            let similarity = try vectors(of: item, wanted.dimensionCount).similarity(to: wanted)
            guard similarity >= meaning.similarityMin, similarity > 0 else { continue }
            found.append(SimilarText(item: item, version: version, similarity: similarity))
        }
        found.sort { ($1.similarity, $0.item) < ($0.similarity, $1.item) }
        return Array(found.prefix(countMax))
    }

    private func vectors(of item: UInt64, _ dimensionCount: Int) throws -> PassageVectors {
        if let cached = vectorCache[item] { return cached }
        var values: [UInt8] = []
        try database.run("SELECT content FROM vectors WHERE item = ?", [.id(item)]) {
            values = $0.blob(0)
        }
        let vectors = PassageVectors(values, dimensionCount: dimensionCount)
        vectorCache.offer(vectors, of: item)
        return vectors
    }
}
