internal import KeyValue
internal import Names
internal import Schema

// Search by the words of names and by tags.
//
// 1. Each item that isn't deleted has a row for each word of its name. These rows change when the
//    item is linked or unlinked, so a search is never out of date.
// 2. A search finds only items in the tree that the actor may see, and none twice.
// 3. A sorted search first collects all results, up to a bound, and reports if there are more.
// 4. With several words, the rarest is looked up, and the resulting names are checked for the
//    others.
// 5. Each image, video and audio file has a row for its type. So a few photos among a million other
//    files are found at once.
// 6. The index is that of the whole drive. Neither the order of the results nor the presence of a
//    cursor may tell whether a word is in a name that the actor can't see.
extension Transaction {
    /// Updates an item's words in the search index. `before` is nil for a new item, `after` for a
    /// deleted one.
    func index(_ number: UInt64, _ before: ItemRow?, _ after: ItemRow?) throws(Failure) {
        let (old, new) = (indexedWords(of: before), indexedWords(of: after))
        for word in old where !new.contains(word) { try remove(keys.word(word, number)) }
        for word in new where !old.contains(word) {
            try put(bytes: [], at: keys.word(word, number), isNew: true)
        }
    }

    private func indexedWords(of item: ItemRow?) -> [String] {
        guard let item, item.parent != WellKnownItem.doomed else { return [] }
        return SearchTokenizer.words(of: item.name)
    }

    /// Updates an item's row in the media type index (invariant 5).
    func indexType(of number: UInt64, _ before: String?, _ after: String?) throws(Failure) {
        let (old, new) = (before.flatMap(Self.indexedStart), after.flatMap(Self.indexedStart))
        guard old != new else { return }
        if let old { try remove(keys.typed(old, number)) }
        if let new { try put(bytes: [], at: keys.typed(new, number), isNew: true) }
    }

    /// The part of a media type before the slash; nil if that type isn't indexed.
    static func indexedStart(of type: String) -> String? {
        ["audio", "image", "video"].first { start in
            type.utf8.starts(with: start.utf8)
                && [nil, UInt8(ascii: "/")].contains(type.utf8.dropFirst(start.utf8.count).first)
        }
    }

    /// Adds the paths, and ends the page early if they are long. `cursors` has, for each item, the
    /// cursor that continues after it.
    private func withPaths(_ answer: SearchAnswer, cursors: [[UInt8]]) throws(Failure)
        -> SearchAnswer
    {
        var answer = answer
        var paths: [UInt64: String] = [:]
        var byteCount = 0
        for place in answer.items.indices {
            guard byteCount < limits.pathsByteCountMax else {
                answer.items = Array(answer.items.prefix(place))
                answer.cursor = cursors[place - 1]
                break
            }
            let above = try path(of: answer.items[place].parent, &paths)
            answer.items[place].path = above
            byteCount += above.utf8.count
        }
        return answer
    }

    /// The path of a folder in the tree, from the topmost folder that the actor may see.
    func path(
        of folder: UInt64, _ known: inout [UInt64: String]
    ) throws(Failure) -> String {
        if let path = known[folder] { return path }
        guard folder != WellKnownItem.root, let item = try item(folder, isOnTheWay: true),
            try isVisible(folder)
        else { return "" }
        let above = try path(of: item.parent, &known)
        let path = above.isEmpty ? item.name : above + "/" + item.name
        known[folder] = path
        return path
    }

    func search(_ query: SearchQuery) throws(Failure) -> SearchAnswer {
        if let folder = query.folder { _ = try visible(folder) }
        guard let order = query.order else { return try found(query) }
        var all = query
        all.cursor = nil
        all.countMax = UInt32(limits.pageCountMax)
        var sorted: [(key: [UInt8], info: ItemInfo)] = []
        var pageCount = 0
        repeat {
            let page = try found(all)
            for info in page.items {
                let place = order.place(NameKey(info.name), info.entry)
                sorted.append((place + Self.ordered(info.entry.item), info))
            }
            all.cursor = page.cursor
            pageCount += 1
        } while all.cursor != nil && pageCount < limits.sortedPageCountMax
        func isBefore(_ left: [UInt8], _ right: [UInt8]) -> Bool {
            query.isDescending == true
                ? right.lexicographicallyPrecedes(left) : left.lexicographicallyPrecedes(right)
        }
        if let cursor = query.cursor {
            sorted.removeAll { !isBefore(cursor, $0.key) }
        }
        sorted.sort { isBefore($0.key, $1.key) }
        let page = sorted.prefix(min(max(1, Int(query.countMax)), limits.pageCountMax))
        var answer = SearchAnswer(items: page.map(\.info), isCut: all.cursor == nil ? nil : true)
        if page.count < sorted.count, let last = page.last {
            answer.cursor = last.key
        }
        return try withPaths(answer, cursors: page.map(\.key))
    }

    /// Returns results in the order of the index rows.
    private func found(_ query: SearchQuery) throws(Failure) -> SearchAnswer {
        let words = SearchTokenizer.words(ofQuery: query.text ?? "")
        if !words.isEmpty {
            return try found(query, words)
        }
        if let tag = query.tag, !tag.isEmpty {
            return try page(
                keys.table(.tagged) + Names.folded(tag).utf8 + [0], query,
                info: { (_, number, item) throws(Failure) in try found(number, item, query) })
        }
        guard query.hasFilter else { throw refusal(.searchEmpty) }
        // A search that has filters but no words returns the newest items first.
        if let start = query.type.flatMap(Self.indexedStart) {
            return try page(
                keys.typed(start), query, descending: true,
                info: { (_, number, item) throws(Failure) in try found(number, item, query) })
        }
        return try page(
            keys.table(.item), query, descending: true,
            info: { (_, number, item) throws(Failure) in
                item.parent == 0 ? nil : try found(number, item, query)
            })
    }

    /// Searches by words. The cursor begins with the index of the query word whose rows are being
    /// scanned.
    private func found(_ query: SearchQuery, _ words: [String]) throws(Failure) -> SearchAnswer {
        var query = query
        let place: Int
        if let cursor = query.cursor {
            guard let first = cursor.first, first < words.count else {
                throw refusal(.cursorInvalid)
            }
            place = Int(first)
            query.cursor = Array(cursor.dropFirst())
        } else {
            place = try rarest(of: words)
        }
        let start = words[place]
        var answer = try page(
            keys.table(.word) + start.utf8, query,
            info: { (rest, number, item) throws(Failure) in
                let own = try searchedWords(of: item)
                // To avoid duplicate results, an item counts only under its first word that has
                // this prefix.
                guard let first = own.first(where: { begins($0, with: start) }),
                    rest.elementsEqual(
                        Self.indexed(first.utf8.dropFirst(start.utf8.count), number)),
                    words.allSatisfy({ word in own.contains { begins($0, with: word) } })
                else { return nil }
                return try found(number, item, query)
            })
        answer.cursor = answer.cursor.map { [UInt8(place)] + $0 }
        return answer
    }

    /// Splitting a name costs as much as reading several rows, and users choose the names.
    func searchedWords(of item: ItemRow) throws(Failure) -> [String] {
        try countReads(item.name.utf8.count / Limits.nameByteCountPerReadRow)
        return SearchTokenizer.words(of: item.name)
    }

    /// The index of the query word with the fewest matches (invariant 4). Counts at most
    /// `countedRowCountMax` rows per word. Hidden matches count only if there are that many.
    private func rarest(of words: [String]) throws(Failure) -> Int {
        guard words.count > 1 else { return 0 }
        var (place, fewest) = (0, limits.countedRowCountMax)
        for (other, word) in words.enumerated() {
            var (count, hiddenCount) = (0, 0)
            try scan(keys.table(.word) + word.utf8) { (rest, _) throws(Failure) in
                if !isOwner, let number = Self.lastNumber(rest), try !isVisible(number) {
                    hiddenCount += 1
                } else {
                    count += 1
                }
                if hiddenCount == limits.countedRowCountMax || !hasPageBudget { count = fewest }
                return count < fewest
            }
            if count < fewest { (place, fewest) = (other, count) }
        }
        return place
    }

    func stars(_ query: StarsQuery) throws(Failure) -> SearchAnswer {
        guard actor.user != 0 else { throw refusal(.forbidden) }
        let all = SearchQuery(countMax: query.countMax, cursor: query.cursor)
        return try page(
            keys.stars(of: actor.user), all,
            info: { (_, number, item) throws(Failure) in try found(number, item, all) })
    }

    // MARK: Pages

    private static func ordered(_ number: UInt64) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(ordered: number)
        return bytes
    }

    private static func indexed(_ text: some Sequence<UInt8>, _ number: UInt64) -> [UInt8] {
        Array(text) + [0] + ordered(number)
    }

    /// Reads a page from rows whose keys end with an item's number. The cursor is the last key that
    /// was read. It may name an item that the actor can't see, so gateways encrypt it.
    private func page(
        _ prefix: [UInt8], _ query: SearchQuery, descending: Bool = false,
        info: (_ rest: ArraySlice<UInt8>, _ number: UInt64, _ item: ItemRow) throws(Failure)
            -> ItemInfo?
    ) throws(Failure) -> SearchAnswer {
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        var answer = SearchAnswer()
        var seenCount = 0
        var last: [UInt8]?
        var cursors: [[UInt8]] = []
        try scan(prefix, after: query.cursor?[...], descending: descending) {
            (rest, _) throws(Failure) in
            guard answer.items.count < countMax, seenCount < limits.searchedRowCountMax,
                seenCount == 0 || hasPageBudget
            else {
                answer.cursor = last
                return false
            }
            seenCount += 1
            guard let number = Self.lastNumber(rest),
                let item = try row(ItemRow.self, at: keys.item(number))
            else { throw damaged("an index row", prefix + rest) }
            if let info = try info(rest, number, item) {
                answer.items.append(info)
                cursors.append(Array(rest))
            }
            last = Array(rest)
            return true
        }
        // Invariant 6: whether further rows follow is a secret.
        if !isOwner, answer.items.count == countMax { answer.cursor = last }
        // A sorted search adds the paths after sorting.
        guard query.order == nil else { return answer }
        return try withPaths(answer, cursors: cursors)
    }

    /// Parses the item number at the end of an index key. The number stands alone, or follows a
    /// zero-terminated text.
    private static func lastNumber(_ rest: ArraySlice<UInt8>) -> UInt64? {
        var alone = KeyReader(rest)
        if let number = alone.ordered(), alone.isAtEnd { return number }
        guard let end = rest.firstIndex(of: 0) else { return nil }
        var reader = KeyReader(rest[(end + 1)...])
        guard let number = reader.ordered(), reader.isAtEnd else { return nil }
        return number
    }

    /// The item as a result, if the actor may see it and the filters let it through.
    func found(
        _ number: UInt64, _ item: ItemRow, _ query: SearchQuery
    ) throws(Failure) -> ItemInfo? {
        let entry = try entry(of: number, item)
        func isOutside(_ value: UInt64, _ low: UInt64?, _ high: UInt64?) -> Bool {
            value < low ?? 0 || value > high ?? .max
        }
        if let kind = query.kind, entry.kind != kind { return nil }
        if let type = query.type, !begins(entry.type ?? "", with: type) { return nil }
        if let ending = query.nameExtension.map({ Names.folded("." + $0) }),
            !Names.folded(item.name).utf8.reversed().starts(with: ending.utf8.reversed())
        {
            return nil
        }
        if let user = query.user, entry.user != user { return nil }
        if isOutside(entry.modified, query.modifiedMin, query.modifiedMax) { return nil }
        if isOutside(entry.byteCount ?? 0, query.byteCountMin, query.byteCountMax) { return nil }
        if let tag = query.tag {
            guard try bytes(at: keys.tagged(tag, number)) != nil else { return nil }
        }
        let walk = try walk(from: number)
        guard walk.isInTree, try role(on: walk) != nil else { return nil }
        if let folder = query.folder, folder == number || !walk.contains(folder) { return nil }
        return try listed(item.parent, item.name, entry)
    }

    /// Compares bytes, because `String` compares by canonical equivalence.
    private func begins(_ text: String, with start: String) -> Bool {
        text.utf8.starts(with: start.utf8)
    }

}

extension SearchQuery {
    fileprivate var hasFilter: Bool {
        kind != nil || type != nil || user != nil || modifiedMin != nil || modifiedMax != nil
            || byteCountMin != nil || byteCountMax != nil || folder != nil || nameExtension != nil
    }
}
