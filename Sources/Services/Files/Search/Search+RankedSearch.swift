package import Identity
internal import KeyValue
internal import Names
internal import Schema

// Search in names and content. Items whose names match come first, in the shards' order. The files
// whose text matches follow, best first. Without any index, names are still found.
extension Search {
    package func searchNamesAndContent(
        _ filter: SearchFilter, _ page: PageRequest, for caller: Caller
    ) async throws -> RankedResults {
        guard let text = filter.text else {
            return RankedResults(try await find(filter, page, for: caller))
        }
        try Feed.require(text, "the search text", byteCountMax: 1_024)
        let nameQuery = NameQuery(text)
        let scope = CursorScope("ranked-search", filter.parameters, for: caller)
        let start = try await files.position(of: page.cursor, in: scope)
        var place = try start.map(RankedPosition.init) ?? RankedPosition()
        var names: [Item] = []
        if place.contentOffset == nil {
            let request = PageRequest(limit: page.limit, cursor: place.namesCursor)
            (names, place.namesCursor) = try await find(nameQuery, filter, request, for: caller)
            if place.namesCursor == nil { place.contentOffset = 0 }
        }
        var content = try await ContentSearch(
            text, nameText: nameQuery.text, filter, files, for: caller)
        try await content.findHits(usesMeaning: place.usesMeaning)
        place.usesMeaning = content.hasMeaning
        let others = content.hits.filter { !$0.isNameMatch }
        let shown = try await content.itemsWithPaths(
            of: others.dropFirst(place.contentOffset ?? .max).prefix(page.limit - names.count))
        var found = RankedResults()
        found.results = try await content.results(for: names + shown.items)
        (found.pendingCount, found.omissions) = (content.pendingCount, content.omissions)
        if start == nil {
            if place.namesCursor != nil {
                let request = PageRequest(limit: ContentSearch.hitCountMax)
                names = try await find(nameQuery, filter, request, for: caller).items
            }
            let items = names + others.map(\.item)
            found.facets = SearchFacets(of: items.prefix(ContentSearch.hitCountMax))
        }
        place.count += found.results.count
        place.contentOffset? += shown.count
        found.countSoFar = place.count
        let isLast = place.contentOffset.map { $0 >= others.count } ?? false
        found.cursor = try await files.cursor(at: isLast ? nil : place.bytes, in: scope)
        return found
    }

    private func find(
        _ query: NameQuery, _ filter: SearchFilter, _ page: PageRequest, for caller: Caller
    )
        async throws -> (items: [Item], cursor: String?)
    {
        var filter = filter
        filter.text = query.text
        let found = try await find(filter, page, for: caller)
        return (found.items.filter { !query.excludes($0.name) }, found.cursor)
    }
}

/// A search text as it applies to names, where a phrase is just its words.
private struct NameQuery {
    let text: String
    private let exclusions: [[Substring]]

    init(_ original: String) {
        var parts = [""]
        var isQuoted = false
        for character in original {
            if "\"“”„".contains(character) { isQuoted.toggle() }
            if character.isWhitespace, !isQuoted {
                parts.append("")
            } else {
                parts[parts.count - 1].append(character)
            }
        }
        func isExcluded(_ part: String) -> Bool { part.hasPrefix("-") && !part.hasPrefix("--") }
        let wanted = parts.filter { !isExcluded($0) }.joined(separator: " ")
        // Exclusions alone find nothing, so such a text must be part of a name.
        let isLiteral = Self.words(of: wanted).isEmpty
        text = isLiteral ? original : wanted
        exclusions =
            isLiteral ? [] : parts.filter(isExcluded).map(Self.words).filter { !$0.isEmpty }
    }

    func excludes(_ name: String) -> Bool {
        guard !exclusions.isEmpty else { return false }
        let words = Self.words(of: name)
        return exclusions.contains { phrase in
            words.indices.contains { words[$0...].starts(with: phrase) }
        }
    }

    private static func words(of text: String) -> [Substring] {
        Names.unaccented(text).split { !$0.isLetter && !$0.isNumber }
    }
}

/// The position at which a search in names and content resumes.
private struct RankedPosition {
    /// The number of results that earlier pages have returned.
    var count = 0
    var namesCursor: String?
    /// The number of hits in content that earlier pages have covered. Nil while names are listed.
    var contentOffset: Int?
    /// If one page did without meaning, so do the next ones. Otherwise their order would differ.
    var usesMeaning = true

    var bytes: [UInt8] {
        [UInt8](fixed: UInt64(count)) + [UInt8](fixed: UInt64(contentOffset ?? 0))
            + [UInt8](fixed: usesMeaning ? 1 : 0) + (namesCursor ?? "").utf8
    }
}

extension RankedPosition {
    init(_ bytes: [UInt8]) throws {
        var reader = KeyReader(bytes[...])
        guard let count = reader.fixed(), let offset = reader.fixed(), let meaning = reader.fixed()
        else {
            throw DriveError(code: .cursorInvalid)
        }
        self.init(count: Int(clamping: count), usesMeaning: meaning != 0)
        if reader.isAtEnd {
            contentOffset = Int(clamping: offset)
        } else {
            namesCursor = String(decoding: bytes.dropFirst(24), as: UTF8.self)
        }
    }
}
