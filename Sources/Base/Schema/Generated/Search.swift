// Made from search.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// The progress of one drive's search index. It is stored in the index, together with its rows.
package struct IndexCursor: Message {
    package var position: IndexPosition
    /// Set while the index is compared with all items of the drive: the last item that was compared.
    package var compared: UInt64?
    /// The running comparison fills a new index, or repairs one that has lost its place in the feed.
    package var isIncomplete: Bool
    /// The running comparison may still find rows that are older than `position`.
    package var isStale: Bool
    /// A folder was deleted, so a comparison has to remove its descendants.
    package var hasOrphans: Bool
    /// A text couldn't be read, so a comparison has to try again.
    package var lacksText: Bool

    package init(
        position: IndexPosition, compared: UInt64? = nil, isIncomplete: Bool, isStale: Bool,
        hasOrphans: Bool, lacksText: Bool
    ) {
        self.position = position
        self.compared = compared
        self.isIncomplete = isIncomplete
        self.isStale = isStale
        self.hasOrphans = hasOrphans
        self.lacksText = lacksText
    }

    package static let layout = unsafe Layout(cairn__index_cursor__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexCursor.self)
        position = unsafe try IndexPosition(Native(c.pointee.position))
        compared = unsafe c.pointee.has_compared != 0 ? c.pointee.compared : nil
        isIncomplete = unsafe c.pointee.is_incomplete != 0
        isStale = unsafe c.pointee.is_stale != 0
        hasOrphans = unsafe c.pointee.has_orphans != 0
        lacksText = unsafe c.pointee.lacks_text != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_cursor__init, for: "IndexCursor")
        unsafe c.pointee.position = try position.fill(arena).bound(to: Cairn__IndexPosition.self)
        if let compared {
            unsafe c.pointee.has_compared = 1
            unsafe c.pointee.compared = compared
        }
        unsafe c.pointee.is_incomplete = isIncomplete ? 1 : 0
        unsafe c.pointee.is_stale = isStale ? 1 : 0
        unsafe c.pointee.has_orphans = hasOrphans ? 1 : 0
        unsafe c.pointee.lacks_text = lacksText ? 1 : 0
        return unsafe Native(c)
    }
}

package enum IndexRequestQuestion: Equatable, Sendable {
    case matches(IndexMatchesQuery)
    case snippets(IndexSnippetsQuery)
}

/// A gateway's request to a node that has an index of the drive.
package struct IndexRequest: Message {
    package var drive: UInt64
    /// The search text. At most 1 KiB.
    package var text: String
    package var question: IndexRequestQuestion

    package init(drive: UInt64, text: String, question: IndexRequestQuestion) {
        self.drive = drive
        self.text = text
        self.question = question
    }

    package static let layout = unsafe Layout(cairn__index_request__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexRequest.self)
        drive = unsafe c.pointee.drive
        text = unsafe try readText(c.pointee.text, max: 1024, "IndexRequest.text")
        switch unsafe c.pointee.question_case.rawValue {
        case 3:
            question = unsafe try .matches(IndexMatchesQuery(Native(c.pointee.matches)))
        case 4:
            question = unsafe try .snippets(IndexSnippetsQuery(Native(c.pointee.snippets)))
        default: throw .missing(field: "IndexRequest.question")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_request__init, for: "IndexRequest")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.text = try arena.text(text, max: 1024, "IndexRequest.text")
        switch question {
        case .matches(let value):
            unsafe c.pointee.question_case = .init(rawValue: 3)
            unsafe c.pointee.matches = try value.fill(arena).bound(
                to: Cairn__IndexMatchesQuery.self)
        case .snippets(let value):
            unsafe c.pointee.question_case = .init(rawValue: 4)
            unsafe c.pointee.snippets = try value.fill(arena).bound(
                to: Cairn__IndexSnippetsQuery.self)
        }
        return unsafe Native(c)
    }
}

package enum IndexResponseAnswer: Equatable, Sendable {
    case matches(IndexMatches)
    case snippets(IndexSnippets)
}

package struct IndexResponse: Message {
    package var answer: IndexResponseAnswer

    package init(answer: IndexResponseAnswer) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__index_response__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexResponse.self)
        switch unsafe c.pointee.answer_case.rawValue {
        case 1:
            answer = unsafe try .matches(IndexMatches(Native(c.pointee.matches)))
        case 2:
            answer = unsafe try .snippets(IndexSnippets(Native(c.pointee.snippets)))
        default: throw .missing(field: "IndexResponse.answer")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_response__init, for: "IndexResponse")
        switch answer {
        case .matches(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 1)
            unsafe c.pointee.matches = try value.fill(arena).bound(to: Cairn__IndexMatches.self)
        case .snippets(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 2)
            unsafe c.pointee.snippets = try value.fill(arena).bound(to: Cairn__IndexSnippets.self)
        }
        return unsafe Native(c)
    }
}

package struct IndexMatchesQuery: Message {
    package var actor: Actor
    /// Searches only below this folder.
    package var folder: UInt64?
    /// Items of the drive that are listed as shared with the actor. At most 256 items.
    package var sharedItems: [ItemNumber]
    package var hitCountMax: UInt32
    /// Also asks for the texts with a similar meaning.
    package var meaning: IndexMeaning?

    package init(
        actor: Actor, folder: UInt64? = nil, sharedItems: [ItemNumber] = [], hitCountMax: UInt32,
        meaning: IndexMeaning? = nil
    ) {
        self.actor = actor
        self.folder = folder
        self.sharedItems = sharedItems
        self.hitCountMax = hitCountMax
        self.meaning = meaning
    }

    package static let layout = unsafe Layout(cairn__index_matches_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexMatchesQuery.self)
        actor = unsafe try Actor(Native(c.pointee.actor))
        folder = unsafe c.pointee.has_folder != 0 ? c.pointee.folder : nil
        sharedItems = unsafe try readList(
            c.pointee.shared_items, count: c.pointee.n_shared_items, max: 256,
            "IndexMatchesQuery.shared_items"
        ) { item throws(SchemaError) in unsafe try ItemNumber(Native(item)) }
        hitCountMax = unsafe c.pointee.hit_count_max
        meaning =
            unsafe try c.pointee.meaning != nil ? IndexMeaning(Native(c.pointee.meaning)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_matches_query__init, for: "IndexMatchesQuery")
        unsafe c.pointee.actor = try actor.fill(arena).bound(to: Cairn__Actor.self)
        if let folder {
            unsafe c.pointee.has_folder = 1
            unsafe c.pointee.folder = folder
        }
        unsafe (c.pointee.shared_items, c.pointee.n_shared_items) = try arena.list(
            sharedItems, max: 256, "IndexMatchesQuery.shared_items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ItemNumber.self)
        }
        unsafe c.pointee.hit_count_max = hitCountMax
        if let meaning {
            unsafe c.pointee.meaning = try meaning.fill(arena).bound(to: Cairn__IndexMeaning.self)
        }
        return unsafe Native(c)
    }
}

package struct IndexMeaning: Message {
    /// Only the vectors of this model are compared.
    package var model: UInt64
    /// One signed byte for each dimension. At most 4096 bytes.
    package var vector: [UInt8]
    /// The lowest `IndexSimilarText.similarity` of a hit.
    package var similarityMin: UInt32

    package init(model: UInt64, vector: [UInt8], similarityMin: UInt32) {
        self.model = model
        self.vector = vector
        self.similarityMin = similarityMin
    }

    package static let layout = unsafe Layout(cairn__index_meaning__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexMeaning.self)
        model = unsafe c.pointee.model
        vector = unsafe try readBytes(c.pointee.vector, max: 4096, "IndexMeaning.vector")
        similarityMin = unsafe c.pointee.similarity_min
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_meaning__init, for: "IndexMeaning")
        unsafe c.pointee.model = model
        unsafe c.pointee.vector = try arena.bytes(vector, max: 4096, "IndexMeaning.vector")
        unsafe c.pointee.similarity_min = similarityMin
        return unsafe Native(c)
    }
}

package struct IndexSimilarText: Message {
    package var file: StampedItem
    /// The cosine between the query and the text's closest passage, in millionths.
    package var similarity: UInt32

    package init(file: StampedItem, similarity: UInt32) {
        self.file = file
        self.similarity = similarity
    }

    package static let layout = unsafe Layout(cairn__index_similar_text__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexSimilarText.self)
        file = unsafe try StampedItem(Native(c.pointee.file))
        similarity = unsafe c.pointee.similarity
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_similar_text__init, for: "IndexSimilarText")
        unsafe c.pointee.file = try file.fill(arena).bound(to: Cairn__StampedItem.self)
        unsafe c.pointee.similarity = similarity
        return unsafe Native(c)
    }
}

/// The hits of one drive, and the statistics of the texts that were searched.
package struct IndexMatches: Message {
    /// At most 1000 items.
    package var hits: [IndexHit]
    /// There were more hits than requested.
    package var isCut: Bool
    package var textCount: UInt64
    package var wordCount: UInt64
    /// For each term, the number of texts that have it, 8 bytes each. At most 8 KiB.
    package var textCountsByTerm: [UInt8]
    /// If false, the statistics may count files that the actor can't read, and must not be used.
    package var isExact: Bool
    package var pendingCount: UInt64
    /// The index is still being built, so its other copy may know more.
    package var isIncomplete: Bool
    /// The most similar texts, best first. At most 1000 items.
    package var similar: [IndexSimilarText]
    /// There was no time to compare the vectors.
    package var lacksSimilar: Bool?

    package init(
        hits: [IndexHit] = [], isCut: Bool, textCount: UInt64, wordCount: UInt64,
        textCountsByTerm: [UInt8], isExact: Bool, pendingCount: UInt64, isIncomplete: Bool,
        similar: [IndexSimilarText] = [], lacksSimilar: Bool? = nil
    ) {
        self.hits = hits
        self.isCut = isCut
        self.textCount = textCount
        self.wordCount = wordCount
        self.textCountsByTerm = textCountsByTerm
        self.isExact = isExact
        self.pendingCount = pendingCount
        self.isIncomplete = isIncomplete
        self.similar = similar
        self.lacksSimilar = lacksSimilar
    }

    package static let layout = unsafe Layout(cairn__index_matches__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexMatches.self)
        hits = unsafe try readList(
            c.pointee.hits, count: c.pointee.n_hits, max: 1000, "IndexMatches.hits"
        ) { item throws(SchemaError) in unsafe try IndexHit(Native(item)) }
        isCut = unsafe c.pointee.is_cut != 0
        textCount = unsafe c.pointee.text_count
        wordCount = unsafe c.pointee.word_count
        textCountsByTerm = unsafe try readBytes(
            c.pointee.text_counts_by_term, max: 8192, "IndexMatches.text_counts_by_term")
        isExact = unsafe c.pointee.is_exact != 0
        pendingCount = unsafe c.pointee.pending_count
        isIncomplete = unsafe c.pointee.is_incomplete != 0
        similar = unsafe try readList(
            c.pointee.similar, count: c.pointee.n_similar, max: 1000, "IndexMatches.similar"
        ) { item throws(SchemaError) in unsafe try IndexSimilarText(Native(item)) }
        lacksSimilar = unsafe c.pointee.has_lacks_similar != 0 ? c.pointee.lacks_similar != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_matches__init, for: "IndexMatches")
        unsafe (c.pointee.hits, c.pointee.n_hits) = try arena.list(
            hits, max: 1000, "IndexMatches.hits"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__IndexHit.self)
        }
        unsafe c.pointee.is_cut = isCut ? 1 : 0
        unsafe c.pointee.text_count = textCount
        unsafe c.pointee.word_count = wordCount
        unsafe c.pointee.text_counts_by_term = try arena.bytes(
            textCountsByTerm, max: 8192, "IndexMatches.text_counts_by_term")
        unsafe c.pointee.is_exact = isExact ? 1 : 0
        unsafe c.pointee.pending_count = pendingCount
        unsafe c.pointee.is_incomplete = isIncomplete ? 1 : 0
        unsafe (c.pointee.similar, c.pointee.n_similar) = try arena.list(
            similar, max: 1000, "IndexMatches.similar"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__IndexSimilarText.self)
        }
        if let lacksSimilar {
            unsafe c.pointee.has_lacks_similar = 1
            unsafe c.pointee.lacks_similar = lacksSimilar ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct IndexHit: Message {
    package var file: StampedItem
    package var wordCount: UInt32
    /// How often the text has each term, 4 bytes each. At most 4 KiB.
    package var termCounts: [UInt8]

    package init(file: StampedItem, wordCount: UInt32, termCounts: [UInt8]) {
        self.file = file
        self.wordCount = wordCount
        self.termCounts = termCounts
    }

    package static let layout = unsafe Layout(cairn__index_hit__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexHit.self)
        file = unsafe try StampedItem(Native(c.pointee.file))
        wordCount = unsafe c.pointee.word_count
        termCounts = unsafe try readBytes(c.pointee.term_counts, max: 4096, "IndexHit.term_counts")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_hit__init, for: "IndexHit")
        unsafe c.pointee.file = try file.fill(arena).bound(to: Cairn__StampedItem.self)
        unsafe c.pointee.word_count = wordCount
        unsafe c.pointee.term_counts = try arena.bytes(
            termCounts, max: 4096, "IndexHit.term_counts")
        return unsafe Native(c)
    }
}

package struct IndexSnippetsQuery: Message {
    /// At most 100 items.
    package var files: [StampedItem]

    package init(files: [StampedItem] = []) {
        self.files = files
    }

    package static let layout = unsafe Layout(cairn__index_snippets_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexSnippetsQuery.self)
        files = unsafe try readList(
            c.pointee.files, count: c.pointee.n_files, max: 100, "IndexSnippetsQuery.files"
        ) { item throws(SchemaError) in unsafe try StampedItem(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_snippets_query__init, for: "IndexSnippetsQuery")
        unsafe (c.pointee.files, c.pointee.n_files) = try arena.list(
            files, max: 100, "IndexSnippetsQuery.files"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__StampedItem.self)
        }
        return unsafe Native(c)
    }
}

/// Files whose text the index no longer has are left out.
package struct IndexSnippets: Message {
    /// At most 100 items.
    package var snippets: [IndexSnippet]

    package init(snippets: [IndexSnippet] = []) {
        self.snippets = snippets
    }

    package static let layout = unsafe Layout(cairn__index_snippets__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexSnippets.self)
        snippets = unsafe try readList(
            c.pointee.snippets, count: c.pointee.n_snippets, max: 100, "IndexSnippets.snippets"
        ) { item throws(SchemaError) in unsafe try IndexSnippet(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_snippets__init, for: "IndexSnippets")
        unsafe (c.pointee.snippets, c.pointee.n_snippets) = try arena.list(
            snippets, max: 100, "IndexSnippets.snippets"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__IndexSnippet.self)
        }
        return unsafe Native(c)
    }
}

package struct IndexSnippet: Message {
    package var item: UInt64
    /// At most 4 KiB.
    package var text: String
    /// At most 300 items.
    package var highlights: [IndexHighlight]
    package var page: UInt32?

    package init(item: UInt64, text: String, highlights: [IndexHighlight] = [], page: UInt32? = nil)
    {
        self.item = item
        self.text = text
        self.highlights = highlights
        self.page = page
    }

    package static let layout = unsafe Layout(cairn__index_snippet__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexSnippet.self)
        item = unsafe c.pointee.item
        text = unsafe try readText(c.pointee.text, max: 4096, "IndexSnippet.text")
        highlights = unsafe try readList(
            c.pointee.highlights, count: c.pointee.n_highlights, max: 300, "IndexSnippet.highlights"
        ) { item throws(SchemaError) in unsafe try IndexHighlight(Native(item)) }
        page = unsafe c.pointee.has_page != 0 ? c.pointee.page : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_snippet__init, for: "IndexSnippet")
        unsafe c.pointee.item = item
        unsafe c.pointee.text = try arena.text(text, max: 4096, "IndexSnippet.text")
        unsafe (c.pointee.highlights, c.pointee.n_highlights) = try arena.list(
            highlights, max: 300, "IndexSnippet.highlights"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__IndexHighlight.self)
        }
        if let page {
            unsafe c.pointee.has_page = 1
            unsafe c.pointee.page = page
        }
        return unsafe Native(c)
    }
}

/// A range of a snippet, in UTF-16 code units.
package struct IndexHighlight: Message {
    package var start: UInt32
    package var end: UInt32

    package init(start: UInt32, end: UInt32) {
        self.start = start
        self.end = end
    }

    package static let layout = unsafe Layout(cairn__index_highlight__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__IndexHighlight.self)
        start = unsafe c.pointee.start
        end = unsafe c.pointee.end
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__index_highlight__init, for: "IndexHighlight")
        unsafe c.pointee.start = start
        unsafe c.pointee.end = end
        return unsafe Native(c)
    }
}
