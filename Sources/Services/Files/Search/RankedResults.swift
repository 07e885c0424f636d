package import Identity
internal import World

/// One page of a search in names and content.
package struct RankedResults: Sendable {
    package struct Result: Sendable {
        package let item: Item
        /// The BM25 score of the file's text, or its fused score if there are hits by meaning.
        /// Nil if only the name matches.
        package internal(set) var score: Double?
        package internal(set) var passage: Passage?
    }

    /// The part of a text that matches best.
    package struct Passage: Sendable {
        package let text: String
        /// The matching words, as ranges of UTF-16 code units.
        package let highlights: [Range<Int>]
        /// The page's number, counted from 1. Nil if the file has no pages.
        package let page: Int?
    }

    /// A reason why results may be missing.
    package enum Omission: CaseIterable, Sendable {
        case indexUnavailable, meaningUnavailable, tooManyDrives, tooManyHits
    }

    package internal(set) var results: [Result] = []
    /// The cursor for requesting the next page. Nil on the last page.
    package internal(set) var cursor: String?
    /// The number of results in this page and all earlier ones.
    package internal(set) var countSoFar = 0
    /// Only the first page of a search for words has facets.
    package internal(set) var facets: SearchFacets?
    /// The changes and texts that the indexes lack. Another user's drive counts 1 at most.
    package internal(set) var pendingCount = 0
    package internal(set) var omissions: Set<Omission> = []
}

extension RankedResults {
    /// Presents the results of a search in names.
    package init(_ names: SearchResults) {
        self.init(
            results: names.items.map { Result(item: $0) }, cursor: names.cursor,
            countSoFar: names.countSoFar)
    }
}

/// How many results have each value of a property. The most frequent value comes first.
package struct SearchFacets: Sendable {
    /// The media types without their parameters, and `folder`.
    package let types: [(value: String, count: Int)]
    package let owners: [(value: AccountID, count: Int)]
    /// The years of the modification times, in UTC.
    package let years: [(value: String, count: Int)]

    init(of items: some Collection<Item>) {
        types = Self.counts(
            items.map { item in
                item.file.map { String($0.mediaType.prefix { $0 != ";" }) } ?? "folder"
            })
        owners = Self.counts(items.map(\.id.drive.owner.rawValue))
            .map { (AccountID(rawValue: $0.value), $0.count) }
        years = Self.counts(items.map { String($0.modified.text.prefix(4)) })
    }

    private static func counts<Value: Hashable & Comparable>(_ values: [Value])
        -> [(value: Value, count: Int)]
    {
        Dictionary(values.map { ($0, 1) }, uniquingKeysWith: +)
            .sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map { ($0.key, $0.value) }
    }
}
