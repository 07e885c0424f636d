internal import KeyValue
internal import Schema

// What gateways read to keep their search indexes current.
//
// 1. An index holds the folders and the files with text, including those in the trash.
// 2. Answers have each item's current state, so applying one twice does no harm.
// 3. A file's stamp changes whenever its text may have changed, even across a rollback.
extension Transaction {
    func indexChanges(_ query: IndexChangesQuery) throws(Failure) -> IndexChangesAnswer {
        guard isOwner else { throw refusal(.noDrive) }
        let head = try feedHead()
        guard let start = query.position else {
            let latest = IndexPosition(feed: head, text: drive.textLast ?? 0, head: head)
            return IndexChangesAnswer(
                position: latest, hasMore: false, language: drive.searchLanguage)
        }
        try requireFollowable(start)
        let arrivals = try textArrivals(after: start.text)
        var position = start.feed
        var numbers = Set(arrivals.items)
        for _ in 0..<limits.pageCountMax where position.sequence < head.sequence {
            let change = try storedChange(position.sequence + 1)
            position = FeedPosition(sequence: position.sequence + 1, time: change.time)
            numbers.insert(change.item)
        }
        var entries: [IndexEntry] = []
        for number in numbers.sorted() { entries.append(try indexEntry(of: number)) }
        return IndexChangesAnswer(
            entries: entries,
            position: IndexPosition(feed: position, text: arrivals.last, head: head),
            hasMore: arrivals.hasMore || position.sequence < head.sequence,
            language: drive.searchLanguage)
    }

    func setSearchLanguage(_ set: SetSearchLanguage) throws(Failure) -> DriveResult {
        guard isOwner else { throw refusal(.noDrive) }
        drive.searchLanguage = set.language
        return DriveResult()
    }

    func indexItems(_ query: IndexItemsQuery) throws(Failure) -> IndexItemsAnswer {
        guard isOwner else { throw refusal(.noDrive) }
        try requireHistory(query.position.head)
        var answer = IndexItemsAnswer(head: try feedHead())
        var start: [UInt8] = []
        start.append(ordered: query.after)
        let prefix = keys.table(.item)
        var (last, seenCount) = (query.after, 0)
        try scan(prefix, after: start[...]) { (rest, _) throws(Failure) in
            guard seenCount == 0 || seenCount < limits.pageCountMax && hasPageBudget else {
                answer.last = last
                return false
            }
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("an item", prefix + rest) }
            let entry = try indexEntry(of: number)
            if entry.parent != nil { answer.entries.append(entry) }
            (last, seenCount) = (number, seenCount + 1)
            return true
        }
        return answer
    }

    /// Refuses a position unless the feed has all changes after it, and no rollback has discarded a
    /// state that the index may have.
    func requireFollowable(_ position: IndexPosition) throws(Failure) {
        try requireHistory(position.head)
        try requireHistory(position.feed)
        guard position.feed.sequence + 1 >= drive.changeFirst,
            position.text >= drive.retention?.reindexed ?? 0
        else {
            throw refusal(.resync, value: position.feed.sequence, limit: drive.changeFirst)
        }
    }

    private func indexEntry(of number: UInt64) throws(Failure) -> IndexEntry {
        guard try item(number) != nil, case let walk = try walk(from: number), !walk.isDoomed,
            !walk.isWellKnown
        else { return IndexEntry(item: number) }
        let entry = try entry(of: walk)
        guard entry.kind == .file else { return IndexEntry(item: number, parent: walk.item.parent) }
        guard let stamp = entry.textStamp(name: walk.item.name) else {
            return IndexEntry(item: number)
        }
        return IndexEntry(
            item: number, parent: walk.item.parent, stamp: stamp, version: entry.version,
            model: entry.embeddingModel(name: walk.item.name))
    }
}

extension EntryRow {
    /// Identifies the text of the file's current version (invariant 3). Nil if it has none.
    func textStamp(name: String) -> UInt64? {
        guard let version, byteCount != nil else { return nil }
        let source = TextSource(name: name, mediaType: type)
        guard text.map({ $0.manifest != nil }) ?? (source?.isDecodedDirectly == true) else {
            return nil
        }
        return [version, saved ?? 0, text?.extracted ?? 0, source == .html ? 1 : 0].reduce(0) {
            let product = ($0 ^ $1) &* 0x9E37_79B9_7F4A_7C15
            return product ^ product >> 32
        }
    }
}
